"""late.py [12|13]: a node boots after a power cut, and its storage comes late.

One machine of the lab's image, without a NIC, is its own four storage servers. systemd, udev,
open-iscsi, multipath, SBD, Corosync, Pacemaker, DLM and GFS2 are real. It needs the image of
`bascule lab build`.
"""
import os
import sys
import tempfile
import time
from pathlib import Path

from machine import CACHE, HERE, KERNEL_LINE, TOP, Machine, call

STEPS = 'initiator+service initiator+connect service+install service+agents cluster+create ' \
        'cluster+fencing cluster+storage operate+status'
UNIT = '''[Unit]
DefaultDependencies=no
After=basic.target
[Service]
ExecStart=/bin/sh /test/late.sh
StandardInput=file:/dev/ttyS1
StandardOutput=file:/dev/ttyS1
'''
INJECT = '''busybox cp -R /test /root/
busybox cp /test/test.service /root/etc/systemd/system/
busybox rm -f /root/etc/systemd/system/multi-user.target.wants/ssh.service
busybox ln -sf ../test.service /root/etc/systemd/system/multi-user.target.wants/
exec switch_root'''
results = []


def cpio(files):
    """An archive that the kernel unpacks over the image's own. None is a folder."""
    archive = b''
    for number, (name, data) in enumerate([*files.items(), ('TRAILER!!!', b'')], 1):
        mode = 0o40755 if data is None else 0o100755
        fields = number, mode, 0, 0, 1, 0, len(data or b''), 0, 0, 0, 0, len(name) + 1, 0
        for part in (b'070701' + b'%08x' * 13 % fields + name.encode() + b'\0', data or b''):
            archive += part + bytes(-len(part) % 4)
    return archive


class Node(Machine):
    def __init__(self, debian, work):
        newest = CACHE.parent / 'lab' / ('newest' if debian == '12' else f'newest{debian}')
        if not newest.exists():
            sys.exit(f'there is no image: run BASCULE_LAB_DEBIAN={debian} bascule lab build')
        self.image, self.work, self.qemu = newest.parent / newest.read_text().strip(), work, None
        call('qemu-img', 'create', '-fqcow2', '-Fraw', '-b', self.image / 'base.img',
             work / 'system')
        self.add_programs()

    def add_programs(self):
        steps = self.work / 'steps'
        steps.mkdir(exist_ok=True)
        call(Path(os.environ.get('top_builddir', TOP), 'tests/steps/stepcompose'), steps,
             env=os.environ | {'BASCULE_DATADIR': str(TOP)})
        init = (TOP / 'lab/image/init').read_text().replace('exec switch_root', INJECT)
        files = {'init': init.encode(), 'test': None, 'test/test.service': UNIT.encode()}
        scripts = [steps / f'{step}.{part}' for step in STEPS.split() for part in ('lib', 'sh')]
        for file in (HERE / 'late.sh', HERE / 'sick.py', *scripts):
            files[f'test/{file.name}'] = file.read_bytes()
        initrd = (self.image / 'initrd').read_bytes()
        (self.work / 'initrd.img').write_bytes(initrd + bytes(-len(initrd) % 4) + cpio(files))

    def system_options(self):
        return ['-m', '1024', '-device', 'i6300esb', '-kernel', self.image / 'kernel', '-append',
                f'{KERNEL_LINE} apparmor=0 systemd.hostname=hv-1 '
                'systemd.default_timeout_start_sec=600 sysctl.kernel.sched_rt_runtime_us=700000']

    def expect(self, claim, command, wanted):
        got = self.run(command)
        results.append(got == wanted)
        print('ok' if results[-1] else 'not ok', len(results), '-', claim, flush=True)
        if not results[-1]:
            print(f'# got {got!r}, not {wanted!r}')

    def reaches(self, claim, command, wanted, seconds=500):
        end = time.monotonic() + seconds
        while self.run(command) != wanted and time.monotonic() < end:
            time.sleep(4)
        self.expect(claim, command, wanted)
        if not results[-1]:
            raise RuntimeError(self.run('journalctl -b -n 80 --no-pager'))


def build(node):
    node.boot()
    node.run('luns_make && storage_start && luns_connect')
    node.expect('only a disk without multipath tries for ever', 'tries q-a vm', '-1 5 5')
    node.expect('writes leave a sick path', 'write_while_sick', 'written, path failed')
    node.run('tries_set vm -1')
    node.expect('with the former rule they stay on it', 'write_while_sick', 'held')
    node.expect('and apply corrects the paths', 'initiator_apply && tries vm', '5 5')
    node.run('cluster_configure && sync')
    node.cut_power()


def come_back(node):
    node.boot()
    node.reaches('without storage, the node waits', 'waits', 'sbd-waits 0 2')
    node.run('server_start a')
    node.reaches('one SBD device of three is not enough', 'waits', 'sbd-waits 1 2')
    node.reaches("Debian's unit ends with success", 'units open-iscsi', 'active')
    node.run('rmmod i6300esb')
    node.expect('the cluster still waits', 'units sbd corosync pacemaker',
                'activating inactive inactive')
    node.run('server_start b')
    node.reaches('with two devices and no watchdog, SBD fails', 'waits', 'sbd-fails')
    node.expect('and nothing starts without it', 'units corosync pacemaker', 'inactive inactive')
    node.run('modprobe i6300esb')
    node.reaches('the start is repeated, and the cluster follows', 'units sbd corosync pacemaker',
                 'active active active')
    node.expect('SBD watches two devices', 'watchers', '2')
    node.run('server_start c')
    node.reaches('and the third when it comes', 'watchers', '3')
    node.reaches('the mount fails without its LUN', 'mount_failures', 'INFINITY', 900)
    node.run('target_start d 4')
    node.reaches('the node logs in to a target that has no LUN yet', 'sessions d', '1')
    node.run('lun_serve d vm')
    node.reaches('the LUN is found and mounted before the failure expires', 'mounted', 'gfs2', 300)
    node.expect('the node still tries the second path', 'units bascule-connect', 'active')
    node.run('proxy_start')
    node.reaches('which joins the map', 'tries vm', '5 5')
    node.reaches('then the service ends', 'units bascule-connect', 'inactive')
    node.expect('and no unit has failed', 'systemctl list-units --failed --no-legend', '')


def main(debian='13'):
    with tempfile.TemporaryDirectory() as work, Node(debian, Path(work)) as node:
        build(node)
        come_back(node)
    print(f'1..{len(results)}')
    return not all(results)


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))
