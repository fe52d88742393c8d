"""Tests of steps/node/python."""
import contextlib
import itertools
import os
import random
import re
import shlex
import subprocess
import time
import unittest
from datetime import datetime
from pathlib import Path
from unittest import mock
from xml.etree import ElementTree

from backupnode import FOLDER, ROOT, TOP, definition, put, stand_in

import drill
import expiry
import jobs
import node
import qemu
import repository
import restore
import schedule
import take
from node import DAY, MIB, Failure
from repository import Backup

os.environ['TZ'] = 'UTC'
time.tzset()
NOW = Backup('web', '20260401-020000').time  # a Wednesday
SAMPLE = (TOP / 'tests/steps/vmbackup-manifest-1.json').read_text()


def job():
    return node.Job('web', FOLDER, 'token')


def aged(days, manifest='m', **more):
    return Backup('web', time.strftime(repository.ID_FORMAT, time.gmtime(NOW - days * DAY)), manifest=manifest, **more)


class Retention(unittest.TestCase):
    def kept(self, backups, keep):
        expired = schedule.expired(backups, keep, NOW)
        return [(NOW - backup.time) / DAY for backup in backups if backup not in expired]

    def test_periods(self):
        nightly = [aged(days) for days in range(100)]
        self.assertEqual(self.kept(nightly, '7 daily, 4 weekly'), [0, 1, 2, 3, 4, 5, 6, 10, 17])
        self.assertEqual(self.kept(nightly, '3 monthly 2 yearly'), [0, 1, 32, 91])
        self.assertEqual(self.kept(nightly[50:], '2 last'), [50, 51])
        self.assertEqual(len(self.kept(nightly, '')), 100)

    def test_spared(self):
        backups = [aged(0, manifest=''), aged(1, tags={'label': 'a'}), aged(2), aged(3), aged(4, drilled=True),
                   aged(5, drilled=True), aged(8, manifest=''), aged(900, tags={'label': 'b'})]
        self.assertEqual(self.kept(backups, '1 daily'), [0, 1, 2, 4, 900])

    def test_only_a_whole_backup_counts(self):
        backups = [aged(0, state='incomplete'), aged(1), aged(2), aged(8, state='incomplete'), aged(9, state='unknown')]
        self.assertEqual(self.kept(backups, '1 daily'), [0, 1, 9])

    def test_drills_due(self):
        stand_in('bascule-job', f'echo {FOLDER}')
        for days, backed_up, drilled, due in (7, 0, 7, True), (7, 0, 6, False), (7, 1, 9, False), (0, 0, 9, False):
            put('etc/bascule/backup/settings', f'drill_days = {days}')
            put(FOLDER / 'backup.last', f'{NOW - backed_up * DAY} {NOW + 60 - drilled * DAY} \n')
            self.assertEqual(bool(schedule.drills_due(NOW)), due)

    def test_other_vms_are_not_displaced(self):
        backups = [aged(days, tags={'series': series}) for days, series in enumerate(['new', 'new', 'old'])]
        backups += [Backup('removed', backup.id, manifest='m') for backup in backups]
        put('etc/bascule/backup/settings', 'keep = 1 last')
        FOLDER.mkdir(parents=True, exist_ok=True)
        expiry.publish()
        with mock.patch('repository.inventory', return_value=backups), mock.patch('schedule.forget') as forget:
            with mock.patch('access.require_known'):
                schedule.prune()
        forget.assert_called_once_with([backups[1]])

    def test_manifests_go_first(self):
        with mock.patch('repository.restic') as restic:
            schedule.forget([aged(1, snapshots=['d', 'm'])])
        self.assertEqual([call.args for call in restic.mock_calls][1:3], [('forget', 'm'), ('forget', 'd')])

    def test_slot(self):
        self.assertEqual(schedule.last_slot(datetime.fromtimestamp(NOW), '02:00'), NOW)
        self.assertEqual(schedule.last_slot(datetime.fromtimestamp(NOW - 1), '2:00'), NOW - DAY)


class Swap(unittest.TestCase):
    FILES = 'disk.img', 'disk.data.raw', 'disk.nvram'

    def setUp(self):
        node.remove(FOLDER)
        stand_in('bascule-job', '')
        for name in self.FILES:
            put(FOLDER / name, 'old')
            put(FOLDER / f'{name}.before', 'older')
            put(FOLDER / 'restore.part' / name, 'new')
        put(FOLDER / 'web.state', '')
        put(FOLDER / 'restore.part/.complete', aged(0).id)

    def texts(self, ending=''):
        return {node.read(FOLDER / (name + ending)) for name in self.FILES}

    def test_only_the_same_command_keeps_a_fetched_copy(self):
        put(FOLDER / 'restore.part/.receipt', 'abc own\n')
        for token, days, kept in ('abc_1', 0, True), ('abc_1', 1, False), ('def_1', 0, False), ('abc', 0, False):
            self.assertEqual(restore.renew(node.Job('web', FOLDER, token), 'fetch', aged(days).id), kept)

    def test_crash_before_each_rename(self):
        for survived in range(10):
            self.setUp()
            count = itertools.count()

            def rename(old, new):
                if next(count) == survived:
                    raise KeyboardInterrupt
                os.rename(old, new)

            with mock.patch.object(Path, 'rename', rename), self.assertRaises(KeyboardInterrupt):
                restore.commit(job(), aged(0).id)
            restore.swap('web', FOLDER)
            found = self.texts(), self.texts('.before'), self.texts('.before.1'), (FOLDER / 'web.state').exists()
            self.assertEqual(found, ({'new'}, {'old'}, {'older'}, False) if survived else
                             ({'old'}, {'older'}, {''}, True))

    def test_refused(self):
        self.assertRaisesRegex(Failure, 'does not hold', restore.commit, job(), aged(1).id)
        with mock.patch('node.live_status'):
            self.assertRaisesRegex(Failure, 'is running', restore.commit, job(), aged(0).id)
        stand_in('bascule-job', 'exit 1')
        self.assertRaisesRegex(Failure, 'was started', restore.commit, job(), aged(0).id)
        restore.swap('web', FOLDER)
        self.assertEqual(self.texts(), {'old'})


class Guest(unittest.TestCase):
    def orders(self, failing, state='running', reason='booted'):
        """What libvirt is told during a backup's start and clean-up, if it refuses one command."""
        agent = '<channel><target name="org.qemu.guest_agent.0" state="connected"/></channel>'
        put('run/libvirt/qemu/web.pid', str(os.getpid()))
        put('run/libvirt/qemu/web.xml',
            f'<domstatus state="{state}" reason="{reason}">{definition(devices=agent)}</domstatus>')
        log = put('orders', '')
        stand_in('systemd-run', f'echo later >>{log}')
        stand_in('virsh', f'[ $1 = domjobinfo ] && echo Job type: None || echo $1 >>{log}; [ $1 != {failing} ]')
        try:
            result = take.begin(job(), node.live_status('web'), [])
        except Failure:
            result = 'failed'
        self.assertTrue(take.release('web', 0))
        return ' '.join([*log.read_text().split(), result])

    def test_always_thawed(self):
        for failing, result in ('nothing', 'frozen'), ('domfsfreeze', 'crash'), ('backup-begin', 'failed'):
            self.assertEqual(self.orders(failing), f'domfsthaw domfsfreeze backup-begin domfsthaw {result}')
        self.assertEqual(self.orders('nothing'), 'backup-begin crash')  # the last freeze has cost a backup
        self.assertEqual(self.orders('domfsthaw'), 'domfsthaw backup-begin crash')

    def test_freezing_is_turned_off(self):
        with mock.patch('node.section', return_value={'backup_freeze': 'no'}):
            self.assertEqual(self.orders('nothing'), 'backup-begin crash')

    def test_late_thaw_costs_no_backup(self):
        with mock.patch('take.thaw'):
            self.assertEqual(self.orders('nothing'), 'domfsthaw domfsfreeze backup-begin later later crash')
        with mock.patch('time.sleep'):
            take.keep_thawing('web')
        self.assertEqual(node.read(ROOT / 'orders').split()[-1], 'domfsthaw')

    def test_rate_limit(self):
        """The clock moves only while the program sleeps."""
        slept = []
        put('etc/bascule/backup/settings', f'rate_limit = {MIB}')
        with subprocess.Popen(['head', '-c8M', '/dev/zero'], stdout=subprocess.PIPE) as source, \
                subprocess.Popen(['wc'], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) as sink, \
                mock.patch('time.sleep', slept.append), mock.patch('time.monotonic', lambda: sum(slept)):
            take.pump(job(), source.stdout.fileno(), sink.stdin.fileno(), lambda: None)
        self.assertEqual(round(sum(slept)), 8)

    def test_resumed_only_after_an_error(self):
        self.assertIn('resume', self.orders('nothing', 'paused', 'ioerror'))
        self.assertNotIn('resume', self.orders('nothing', 'paused', 'user'))

    def test_no_disk_is_left_out(self):
        for disk in '<source dev="/dev/sdc"/>', f'<driver type="qcow2"/><source file="{FOLDER}/a"/>':
            domain = ElementTree.fromstring(definition(devices=f'<disk>{disk}</disk>'))
            self.assertRaisesRegex(Failure, 'not a raw file', take.disks_of, domain, FOLDER)


class Versions(unittest.TestCase):
    def test_mirror_start(self):
        faulty = (8, 2, 0), (9, 2, 4), (10, 0, 0), (10, 0, 8), (10, 1, 4), (10, 2, 1)
        sound = (7, 2, 22), (8, 1, 5), (10, 0, 9), (10, 0, 17), (10, 1, 5), (10, 2, 2), (11, 0, 0)
        self.assertEqual(tuple(filter(qemu.has_mirror_start_fault, faulty + sound)), faulty)

    def test_timer_goes_on_after_a_refusal(self):
        def run_job(job, *_):
            status = ElementTree.fromstring(f'<s>{definition(devices=devices[job.domain])}</s>')
            return jobs.attempt(take.require_readable, job.domain, status)

        devices = {'web': '<controller type="scsi"><driver iothread="1"/></controller>', 'db': ''}
        due = {domain: put(f'vm/{domain}/backup.last', '').parent for domain in devices}
        with mock.patch.multiple('schedule', due=lambda _: due, drills_due=lambda _: {}, last_slot=lambda *_: 1,
                                 is_elected=lambda: False), \
                mock.patch.multiple('node', live_status=lambda _: True, run=lambda *words: str(due[words[-1]])), \
                mock.patch('qemu.running_version', return_value=(7, 2, 22)), \
                mock.patch('jobs.run_in_vm_job', side_effect=run_job) as ran:
            self.assertFalse(jobs.run_schedule())
        self.assertEqual((ran.call_count, node.Record.load(due['db']).error), (2, ''))
        self.assertIn('bascule restart FILE web', node.Record.load(FOLDER).error)


class Isolation(unittest.TestCase):
    def isolated(self, *files, **parts):
        domain = ElementTree.fromstring(definition(*files, **parts))
        drill.isolate(domain, 'web', FOLDER)
        return ElementTree.tostring(domain, encoding='unicode')

    def test_cut_off(self):
        text = self.isolated(devices='''
            <interface type="bridge"><mac address="52:54:00:00:00:01"/><source bridge="outside"/></interface>
            <serial type="pty"><log file="/outside"/></serial><graphics type="vnc" listen="outside"/>
            <disk device="cdrom"><source file="/outside"/></disk>
            <channel><source path="/outside"/><target name="org.qemu.guest_agent.0"/></channel>''')
        self.assertNotRegex(text, 'outside|>web<|<uuid>1<')
        self.assertRegex(text, r'(?s)52:54:00:00:00:01.*guest_agent')

    def test_refused(self):
        self.assertRaises(Failure, self.isolated, '../db/disk.img')
        for device in ('<hostdev/>', '<filesystem/>', '<disk type="block"><source dev="/dev/sdc"/></disk>',
                       '<tpm><backend type="passthrough"/></tpm>', '<input><source dev="/dev/input/event1"/></input>',
                       '<tpm><backend type="emulator"><source path="/outside"/></backend></tpm>'):
            self.assertRaises(Failure, self.isolated, devices=device)
        for more in ('<os><nvram>/outside</nvram></os>',
                     f'<commandline xmlns="{drill.QEMU[1:-1]}"><arg value="-drive"/></commandline>'):
            self.assertRaises(Failure, self.isolated, more=more)


class Manifest(unittest.TestCase):
    def test_version_1_is_restored(self):
        def fetch_files(*words):
            put(Path(words[-1], 'manifest.json'), SAMPLE)
            put(Path(words[-1], 'web.xml'), '<domain>/vm/elm/disk.img</domain>')

        FOLDER.parent.mkdir()
        backup = aged(0, disks={'disk.img': 'snapshot'})
        with mock.patch('repository.restic', fetch_files), mock.patch('repository.find', return_value=backup):
            stand_in('restic', 'head -c 15M /dev/zero')
            self.assertRaisesRegex(Failure, 'instead of', restore.fetch, job(), 'id')
            with mock.patch('node.free_bytes', return_value=MIB):
                self.assertRaisesRegex(Failure, 'more free space', restore.fetch, job(), 'id')
            self.assertRaisesRegex(Failure, 'not empty', restore.export, job(), 'id', str(ROOT))
            stand_in('restic', 'head -c 16M /dev/zero')
            restore.fetch(job(), 'id')
        self.assertIn(f'{FOLDER}/disk.img', node.read(FOLDER / 'restore.part/web.xml'))

    def test_refused(self):
        for old, new in ('"version": 1', '"version": 3'), ('"disk.img"', '"../disk.img"'):
            self.assertRaises(Failure, repository.parse_manifest, SAMPLE.replace(old, new))


class Restic(unittest.TestCase):
    def test_round_trip(self):
        data = random.Random(1).randbytes(MIB) + bytes(2 * MIB) + b'end' * 512
        put(FOLDER / 'web.xml', definition('disk.img'))
        put(FOLDER / 'disk.nvram', 'variables')
        (FOLDER / 'disk.img').write_bytes(data)
        repository.restic('init')
        stand_in('nbdcopy', 'echo only a part')
        self.assertRaisesRegex(Failure, 'to its end', take.take, job(), '')
        node.remove(ROOT / 'bin/nbdcopy')
        node.remove(FOLDER / take.SCRATCH)
        take.take(job(), 'avant été, v=2')
        [backup] = repository.inventory()
        self.assertEqual((backup.tags['label'], len(backup.snapshots)), ('avant été, v=2', 2))

        for name in 'disk.img', 'disk.nvram', 'disk.later.raw':
            put(FOLDER / name, 'later')
        with mock.patch('repository.inventory', return_value=[backup]):
            restore.fetch(job(), backup.id)
        self.assertEqual(restore.commit(job(), backup.id), [FOLDER, 'kept'])
        self.assertEqual([(FOLDER / name).read_bytes() for name in ('disk.img', 'disk.nvram', 'disk.later.raw')],
                         [data, b'variables', b'later'])

        manual = (TOP / 'docs/restore.md').read_text().partition('# With restic alone')[2]
        manual = [line for line in re.findall(r'^    (\S.*)', manual, re.MULTILINE)
                  if '| tar' not in line]
        subprocess.run(['sh', '-ec', '\n'.join(manual)], cwd=ROOT, check=True, env={
            **os.environ, 'RESTIC_REPOSITORY': 'repository', 'RESTIC_PASSWORD_FILE': node.SETTINGS / 'password'})
        self.assertEqual((ROOT / 'web/disk.img').read_bytes(), data)

    def test_off_site_expiry(self):
        """The last backup was cancelled after its first disk. The oldest one that stays is at the limit."""
        def store_first(job, backup, disk, watch):
            if (backup.id, disk.file) == ('20261231-020000', 'disk.data.raw'):
                raise Failure('cancelled')
            return store(job, backup, disk, watch)

        node.remove(ROOT / 'vm')
        put(FOLDER / 'web.xml', definition('disk.img', 'disk.data.raw'))
        for name in 'disk.img', 'disk.data.raw':
            put(FOLDER / name, 'x' * 512)
        self.addCleanup(put, node.SETTINGS / 'settings', node.read(node.SETTINGS / 'settings'))
        put(node.SETTINGS / 'settings', f'cluster = one\nrepository = {ROOT}/offsite\n')
        repository.restic('init')
        store = take.store_disk
        for when in '20251230-120000', '20251231-120000', '20261230-020000', '20261231-020000':
            with mock.patch('repository.new_id', return_value=when), mock.patch('take.store_disk', store_first), \
                    mock.patch('access.require_known'), contextlib.suppress(Failure):
                take.take(job(), '')
            node.remove(FOLDER / take.SCRATCH)
        [line] = re.findall(r'^    restic -r /srv/offsite (forget.*)', (TOP / 'docs/backup.md').read_text(), re.M)
        repository.restic(*shlex.split(line))
        self.assertEqual([(backup.id[:8], backup.state) for backup in repository.inventory()],
                         [('20261231', 'incomplete'), ('20261230', 'sound'), ('20251231', 'sound')])


unittest.main()
