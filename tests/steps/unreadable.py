"""Two nodes run the real status script on a VM in each state of folders.py, and statusjudge judges their rows.

The LUN "vm" has those VMs, and its reads fail or hang. The LUN "b" works, and has faults that must stay in sight.
What is found without a failed read is the truth: a status with one may know less, but nothing else.
"""
import fcntl
import os
import re
import shutil
import subprocess
import sys
import time
import unittest
from pathlib import Path
from typing import NamedTuple

import folders

sys.path.insert(0, str(folders.TOP / 'tests/soak'))
import generator  # noqa: E402

WORK = Path(os.environ['WORK'])
AS_NOBODY = os.environ['AS_NOBODY'].split()
SITE = WORK / 'site'
LUNS = {'vm': SITE / 'vm', 'b': SITE / 'vm-b'}
NODES = ('hv-1', 'hv-2')  # the first runs the guests, and has the failures
CHANGES_DATA = re.compile(r'blockcommit|blockcopy|qemu-img|--delete|--revert|--abandon|bascule restore'
                          r'|[Dd]elete (it|that)')
SAYS_UNKNOWN = re.compile('could not be read|cannot be read|does not answer may be working')
DAY = 24 * 60 * 60

# What differs from a healthy cluster. Reads fail on both nodes, unless `readers` says otherwise.
OUTAGES = {
    'none': {},
    'power': dict(member='unclean', reach='silent'), 'cut': dict(member='unclean'),
    'corosync': dict(member='unclean', service=False), 'heartbeat': dict(link='disconnected'),
    'ssh': dict(reach='silent'), 'slowssh': dict(reach='alive'),
    'libvirt': dict(virsh='exit 1'), 'hang': dict(virsh='flock -s "$LIBVIRT_GATE" false', seconds=8),
    'storage': {}, 'lun': dict(readers=NODES[:1]), 'slowlun': dict(readers=NODES[:1], slow=True),
    'qemu': dict(guests=False), 'pause': dict(state='paused'), 'unmanage': dict(managed='false'),
    'stray': dict(stray=True), 'overlay': dict(overlay=True), 'snapshot': dict(record=True),
    'medium': dict(medium=True),
}


class Vm(NamedTuple):
    name: str
    state: str
    lun: str
    runs: bool

    @property
    def folder(self):
        return LUNS[self.lun] / self.name


# Besides the states of the table: what an administrator, or a job that was cut off, may leave.
OTHER_STATES = ('foreign', 'stacked', 'outdated', 'copied', 'linked', 'leftover', 'emptied', 'no-disk', 'no-bridge',
                'missed')
VMS = [Vm(f'{lun}-{state}-{"on" if runs else "off"}', state, lun, runs)
       for lun, states in (('vm', (*folders.TABLE, *OTHER_STATES)), ('b', ('foreign', 'changed', 'no-disk', 'missed')))
       for state in states for runs in (True, False)]


def put(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    return path


def overlay_create(path, base, kind='raw'):
    subprocess.run(['qemu-img', 'create', '-q', '-f', 'qcow2', '-F', kind, '-b', base, path], check=True)


def folder_create(vm):
    folders.prepare(vm.state if vm.state in folders.TABLE else 'unfinished' if vm.state == 'emptied' else 'plain')
    shutil.copytree(folders.FOLDER, vm.folder, symlinks=True)
    for path in vm.folder.glob('web.*'):
        path.rename(path.with_stem(vm.name))
    if vm.state in folders.JOBS:
        shutil.copytree(folders.RUNNING_JOB, SITE / NODES[0] / 'run/bascule-job' / vm.name)
    disk = vm.folder / 'disk.img'
    os.utime(put(vm.folder / '.booted/disk.img', ''), (2, 2))
    put(vm.folder / 'applied.section', f'name={vm.name}\nlun={vm.lun}\n')
    put(vm.folder / 'backup.last', f'{int(time.time()) - (9 * DAY if vm.state == "missed" else 0)} 0\n')
    if vm.state in ('foreign', 'stacked', 'outdated'):
        overlay_create(vm.folder / 'disk.hand', disk)
    if vm.state == 'stacked':
        overlay_create(vm.folder / 'disk.top', vm.folder / 'disk.hand', 'qcow2')
    if vm.state == 'outdated':
        os.utime(vm.folder / 'disk.hand', (1, 1))
    if vm.state in ('copied', 'linked'):
        shutil.copy2(disk, vm.folder / 'copy.raw')
    if vm.state in ('linked', 'no-disk', 'emptied'):
        disk.unlink()
    if vm.state == 'linked':
        disk.symlink_to('copy.raw')
    if vm.state in ('leftover', 'emptied'):
        put(vm.folder / 'restore.part/.receipt', 'abc restore\n')


def chain_of(vm):
    """The files that its guest has open, from the top down."""
    if vm.state in ('foreign', 'stacked'):
        return [*['disk.top'] * (vm.state == 'stacked'), 'disk.hand', 'disk.img']
    if vm.state in ('copied', 'linked'):
        return ['copy.raw']
    return [*['snapshot/disk.img.qcow2'] * (vm.folder / 'snapshot').exists(), 'disk.img']


def domain(vm, chain, devices=''):
    below = ''.join(f'<backingStore><source file="{vm.folder / file}"/>' for file in chain[1:])
    bridge = '<interface><source bridge="br9"/></interface>' * (vm.state == 'no-bridge')
    return (f'<domain><name>{vm.name}</name><memory>65536</memory><devices>{bridge}{devices}<disk type="file">'
            f'<source file="{vm.folder / chain[0]}"/><target dev="vda"/>{below}{"</backingStore>" * len(chain[1:])}'
            '</disk></devices></domain>')


def cib(root):
    def primitive(name, kind, **values):
        pairs = ''.join(f'<nvpair name="{key}" value="{value}"/>\n' for key, value in values.items())
        return f'<primitive id="{name}" type="{kind}">\n{pairs}</primitive>\n'

    return (''.join(f'<node uname="{node}">\n<nvpair name="bascule-level" value="3"/>\n</node>\n' for node in NODES)
            + ''.join(primitive(f'fs-{lun}', 'Filesystem', directory=point) for lun, point in LUNS.items())
            + ''.join(primitive(f'vm-{vm.name}', 'vm', config=f'{root}/etc/bascule/vm/{vm.name}.xml',
                                snapshot=vm.folder, **{'target-role': 'Started' if vm.runs else 'Stopped'})
                      for vm in VMS))


def crm_mon(viewer, outage):
    lost = {NODES[0] if viewer != NODES[0] else NODES[1]} if 'member' in outage else set()
    quorate = str(not lost or viewer != NODES[0]).lower()
    lines = [f'<current_dc present="true" with_quorum="{quorate}"/>', '<cluster_options stonith-enabled="true"/>']
    lines += [f'<node name="{node}" online="{node not in lost}" unclean="{node in lost}"/>' for node in NODES]
    for lun in LUNS:
        lines += [f'<clone id="fs-{lun}-clone">']
        for node in NODES:
            lines += [f'<resource id="fs-{lun}" resource_agent="ocf:heartbeat:Filesystem">', f'<node name="{node}"/>']
        lines += ['</clone>']
    for vm in VMS:
        lines += [f'<resource id="vm-{vm.name}" resource_agent="ocf:bascule:vm" active="{str(vm.runs).lower()}" '
                  f'target_role="{"Started" if vm.runs else "Stopped"}" managed="{outage.get("managed", "true")}">',
                  *[f'<node name="{NODES[0]}"/>'] * vm.runs, '</resource>']
    return '\n'.join(lines) + '\n'


def node_create(name):
    root = SITE / name
    shutil.copytree(WORK / 'root', root, symlinks=True, dirs_exist_ok=True)
    put(root / 'var/lib/pacemaker/cib/cib.xml', cib(root))
    put(root / 'proc/meminfo', 'MemTotal: 64000000 kB\n')
    (root / 'proc/uptime').unlink()
    put(root / 'proc/uptime', '500.00 0\n')
    put(root / 'proc/77/stat', '77 (qemu) S 1 0 0 0 0 0 0 0 0 0 3 5 0 0 20 0 3 0 200 0 10\n')
    put(root / 'etc/bascule/backup/password', 'only for tests\n')
    for file, text in dict(LEVEL='3\n', FILES='', LINKS='').items():
        put(root / 'usr/local/lib/bascule/current' / file, text)
    put(root / 'etc/libvirt/hooks/qemu.d/bascule', '').chmod(0o755)
    for vm in VMS:
        put(root / f'etc/bascule/vm/{vm.name}.xml', domain(vm, ['disk.img']))
        os.utime(put(root / f'etc/bascule/backup/vms/{vm.name}', f'name = {vm.name}\nlun = {vm.lun}\n'), (1, 1))


def setUpModule():
    shutil.rmtree(SITE, ignore_errors=True)
    for vm in VMS:
        folder_create(vm)
    for name in NODES:
        node_create(name)
    for path in SITE.glob('vm*/*'):
        os.utime(path, (1, 1))  # a folder that has just changed is searched by every status
    for program, script in dict(crm_mon='cat "$NODE/crm_mon"', pidof='[ ! -e "$NODE/no-service" ] && echo 1',
                                virsh='. "$NODE/virsh"', mountpoint='grep -qF " $2 " "$NODE/proc/self/mountinfo"',
                                crm_simulate='exit 1', date='exec /bin/date "$@"', stonith_admin='',
                                **{'corosync-cfgtool': 'cat "$NODE/links"',
                                   'corosync-quorumtool': 'echo Total votes: 2'}).items():
        put(WORK / 'bin' / program, f'#!/bin/sh\n{script}\n').chmod(0o755)
    example = (folders.TOP / 'etc/tutorial.ini').read_text().partition('\n[vm ')[0]
    put(SITE / 'cluster.ini', f'{example}\n[lun b]\ntarget = nas\nnumber = 7\nsize = 4 GiB\n'
        + '[backup]\nrepository = /backup\n'
        + ''.join(f'[vm {vm.name}]\nlun = {vm.lun}\nimage = /srv/a.qcow2\nmemory = 64 MiB\n' for vm in VMS))


def guests_put(root, outage):
    run = root / 'run/libvirt/qemu'
    for folder in run, root / 'var/lib/libvirt':
        shutil.rmtree(folder, ignore_errors=True)
    guests = [vm for vm in VMS if vm.runs and outage.get('guests', True)]
    for vm in guests + [Vm('stray', 'plain', 'vm', True)] * outage.get('stray', False):
        chain, devices = chain_of(vm), ''
        if outage.get('overlay'):
            chain.insert(0, 'disk.virsh')
        if outage.get('medium'):
            devices = f'<disk device="cdrom"><source file="{root}/cd.iso"/><target dev="sda"/></disk>'
        put(run / f'{vm.name}.pid', '77')
        put(run / f'{vm.name}.xml', f'<domstatus state="{outage.get("state", "running")}" reason="user">'
                                    f'{domain(vm, chain, devices)}</domstatus>')
        if outage.get('record'):
            put(root / f'var/lib/libvirt/qemu/snapshot/{vm.name}/one.xml', '<domainsnapshot/>')


def node_begin(name, outage, reads):
    root, own = SITE / name, outage if name == NODES[0] else {}
    put(root / 'crm_mon', crm_mon(name, outage))
    put(root / 'virsh', own.get('virsh', ''))
    put(root / 'links', f'LINK ID 0\nnodeid: 2: connected\nLINK ID 1\nnodeid: 2: {outage.get("link", "connected")}\n')
    put(root / 'proc/self/mountinfo',
        ''.join(f'1 1 8:0 / {point} rw\n' for point in LUNS.values() if any(point.iterdir())))
    put(root / 'run/bascule/lun-vm/slow', '499 9\n' if own.get('slow') else '')
    (root / 'no-service').unlink(missing_ok=True)
    if not own.get('service', True):
        put(root / 'no-service', '')
    guests_put(root, own if name == NODES[0] else dict(guests=False))
    values = dict(bascule_nonce='N', bascule_task='operate/status', node_name=name, hypervisor_path=LUNS['vm'],
                  action_text=outage.get('seconds', 120), cluster_adopted='no', backup_at='02:00')
    values |= dict.fromkeys('task_undo cluster_address luns targets resources action_option nodes addresses'.split(),
                            '')
    script = put(root / 'status.sh', (WORK / 'status.sh').read_text().replace(f'{WORK}/root', str(root))
                 + ''.join(f"\n{key}='{value}'" for key, value in values.items()) + '\nbascule_run check\n')
    if AS_NOBODY:
        subprocess.run(['chown', '-hR', '65534:65534', root], check=True)
    environment = dict(os.environ, NODE=str(root), LIBVIRT_GATE=str(SITE / 'gate'))
    if reads and name in outage.get('readers', NODES):
        environment.update(reads, LD_PRELOAD=str(WORK / 'failing-reads.so'))
    with (root / 'out').open('w') as out:
        return subprocess.Popen([*AS_NOBODY, 'sh', script], env=environment, stdin=subprocess.DEVNULL, stdout=out,
                                stderr=subprocess.DEVNULL)


def findings(outage, reads=None):
    """The lines of statusjudge. Each node may have found what it says about a stopped VM."""
    answering = NODES['reach' in outage:]
    rows = [f'{NODES[0]}\tunreached\t{outage["reach"]}\tno answer'] if 'reach' in outage else []
    if AS_NOBODY:
        subprocess.run(['chown', '65534:65534', WORK, put(WORK / 'called', '')], check=True)
    with put(SITE / 'gate', '').open() as gate:
        fcntl.flock(gate, fcntl.LOCK_EX)
        for process in [node_begin(name, outage, reads) for name in answering]:
            assert process.wait(300) == 0
    for name in answering:
        rows += [f'{name}\t{row}' for row in re.findall('^@N row\t(.*)', (SITE / name / 'out').read_text(), re.M)]
        for lock in (SITE / name / 'run/bascule/status').iterdir():  # the reads that have hung end now
            with lock.open() as file:
                fcntl.flock(file, fcntl.LOCK_SH)
    lines = subprocess.run([os.environ['JUDGE'], SITE / 'cluster.ini'], input='\n'.join(rows) + '\n', text=True,
                           stdout=subprocess.PIPE, check=True).stdout.replace(str(SITE), '')
    lines = re.sub('Merge them on hv-.', 'Merge them', lines)
    return {(vm, kind, part) for vm, kind, text in (line.split('\t') for line in lines.splitlines())
            for part in (text.split('; ') if kind == 'note' else [text])
            if vm != '-' or kind in ('remark', 'files-read')}


def failing(pattern='', **more):
    return dict(FAILING_PATHS=f'{LUNS["vm"]}{pattern}', **more)


FAIL, HANG = failing(), failing(FAILING_GATE=str(SITE / 'gate'))


def remedies(found):
    return {one for one in found if CHANGES_DATA.search(one[2])}


class Case(unittest.TestCase):
    maxDiff = None

    def assert_no_more(self, found, truth, whole_lun=True):
        """Nothing new is claimed, apart from what is unknown; and all that needs no read of the LUN is still said."""
        new = {one for one in found - truth if one[1] != 'files-read'}
        self.assertEqual(remedies(new), set())
        self.assertEqual({one for one in new if not SAYS_UNKNOWN.search(one[2])}, set())
        self.assertEqual({one for one in truth - found if one[0].startswith('vm-b-') or 'br9' in one[2]}, set())
        if whole_lun:
            self.assertRegex(str(found), 'Files in /vm could not be read')

    def assert_holds(self, name):
        outage = OUTAGES[name]
        truth = findings(outage)
        for mode, reads in ('fail', FAIL), ('hang', HANG):
            with self.subTest(outage=name, reads=mode):
                found = findings(outage, reads)
                self.assert_no_more(found, truth)
                if 'readers' not in outage:
                    self.assertEqual({one for one in remedies(found) if 'vm-b' not in str(one)}, set())
                    self.assertIn(('-', 'files-read', 'no'), found)
        return truth

    def assert_file_holds(self, pattern, truth, **more):
        with self.subTest(file=pattern, **more):
            for name in NODES:  # an answer from the cache would need no read
                for cache in (SITE / name / 'run/bascule/facts').glob('overlays-*'):
                    cache.unlink()
            self.assert_no_more(findings({}, failing(pattern, **more)), truth, whole_lun=False)


class Storage(Case):
    def test_truth(self):
        """The faults that the other tests expect to keep, or to lose, are found in the first place."""
        found = '\n'.join(map(' '.join, findings({})))
        for wanted in ('b-foreign-on wrong-disk .*virsh blockcommit', 'b-foreign-off wrong-disk .*qemu-img commit',
                       'b-changed-off no-start', 'b-no-disk-off lacks', 'b-missed-on backup .*missed',
                       'vm-saved-off saved', 'vm-copied-on wrong-disk',
                       'vm-half-on snapshot .*--delete', 'vm-snapshot-on snapshot ready',
                       'vm-outdated-on outdated-disk', 'vm-no-bridge-on lacks hv-2 br9', 'vm-emptied-off restore',
                       'has left /vm/vm-leftover-off/restore.part', 'files-read yes'):
            self.assertRegex(found, wanted)
        self.assertNotRegex(found, 'vm-(snapshot|linked)-on wrong-disk|has left /vm/vm-emptied|not be read')

    def test_outage(self):
        truth = self.assert_holds('storage')
        self.assertEqual(findings({}), truth, 'no failed read stays in a cache')
        self.assertIn('wrong-disk', [kind for vm, kind, _ in findings({}, FAIL) if vm == 'vm-vm-foreign-on'])

    def test_cached_lookups(self):
        self.assert_file_holds('/*/*', findings({}), FAILING_DATA_ONLY='1')

    def test_unfinished_restore(self):
        truth = findings({})
        self.assert_file_holds('/*/restore.unfinished', truth)
        reads = failing('/*/restore.unfinished', FAILING_DATA_ONLY='1')
        found = findings({}, reads)
        self.assert_no_more(found, truth)
        self.assertRegex(str(found), "'vm-vm-emptied-off', 'restore', '[^']*backup could not be read")
        self.assertEqual(remedies(findings(OUTAGES['lun'], reads)), remedies(truth), 'the other node can read it')

    def test_unmounted(self):
        truth = findings({})
        away = LUNS['vm'].rename(SITE / 'away')
        self.addCleanup(away.rename, LUNS['vm'])
        LUNS['vm'].mkdir()
        self.assert_no_more(findings({}), truth, whole_lun=False)


class Outages(Case):
    def test_each(self):
        self.assertEqual({*OUTAGES}, {'none', *generator.FAILURES})
        healthy = findings({})
        for name in OUTAGES.keys() - {'none'}:
            truth = self.assert_holds(name)
            if name not in ('overlay', 'qemu'):  # these change which files the guests use
                with self.subTest(outage=name):
                    self.assertEqual(remedies(truth) - healthy, set())


class Files(Case):
    def test_each(self):
        truth = findings({})
        names = {re.sub('^vm-[a-z-]*', '*', str(path.relative_to(vm.folder)))
                 for vm in VMS if vm.lun == 'vm' for path in vm.folder.rglob('*')}
        self.assertGreater(len(names), 20)
        for pattern in '/*', *(f'/*/{name}' for name in sorted(names)):
            self.assert_file_holds(pattern, truth)
        for pattern in '', '/*', '/*/snapshot', '/*/disk.top':
            self.assert_file_holds(pattern, truth, FAILING_DATA_ONLY='1')


if __name__ == '__main__':
    unittest.main()
