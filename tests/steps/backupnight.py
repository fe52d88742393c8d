"""The order and length of a night's backups, the settings for their expiry, and files that lack their content."""
import os
import subprocess
import time
import unittest
from unittest import mock

from backupnode import FOLDER, ROOT, put, stand_in

import advice
import download
import expiry
import extract
import node
import repository
import restore
import schedule
from node import DAY, MIB, Failure

os.environ['TZ'] = 'UTC'
time.tzset()
WEDNESDAY = repository.Backup('web', '20260401-020000').time


class Case(unittest.TestCase):
    def setUp(self):
        for path in ROOT / 'vm', ROOT / 'vm-b', node.SETTINGS / 'vms':
            node.remove(path)
        stand_in('bascule-job', f'echo {ROOT}/vm/$2')
        put(node.SETTINGS / 'settings', 'at = 02:00\nrepository = r\nkeep = 1 last\ndrill_days = 1\n')
        self.define('web')

    def define(self, vm, section='', days_ago=1):
        put(node.SETTINGS / 'vms' / vm, section)
        put(f'vm/{vm}/backup.last', f'{WEDNESDAY - days_ago * DAY + 60} 0 \n')


class Night(Case):
    def test_priority(self):
        for vm, priority in ('app', 0), ('mail', 9), ('sql', 10):
            self.define(vm, f'priority = {priority}')
        self.assertEqual(list(schedule.due(WEDNESDAY)), ['sql', 'mail', 'app', 'web'])

    def test_weekdays(self):
        for days, days_ago, due in ('sat', 4, False), ('sat', 5, True), ('sat, wed', 4, True), ('thu', 6, False):
            self.define('web', f'backup_days = {days}', days_ago)
            self.assertEqual((bool(schedule.due(WEDNESDAY)), bool(schedule.drills_due(WEDNESDAY))), (due, not due))

    def test_end_on_a_large_site(self):
        loads = [advice.Load('files', ROOT, 'a', 2048 << 30, 0), advice.Load('web', ROOT, 'b', 4124 << 30, 0)]
        self.assertEqual(list(advice.nights(loads)), [('night', '02:00', '17:58')])
        self.define('files', 'backup_days = sat')
        self.assertEqual(next(advice.nights(loads))[2], '12:40 (mon tue wed thu fri sun), 17:58 (sat)')
        loads[0].measured_seconds, loads[1].measured_seconds = 7190, 3590
        self.assertEqual(next(advice.nights(loads))[2], '03:00 (mon tue wed thu fri sun), 04:00 (sat)')

    def test_restic_dies_first(self):
        stand_in('restic', 'cat /proc/self/oom_score_adj')
        self.assertEqual(repository.restic(), '1000\n')

    def test_a_restore_writes_before_it_allocates(self):
        def blocks(_):
            allocate.assert_not_called()
            yield from data

        path, data = FOLDER / 'disk.img', [bytes(MIB), b'a' * MIB, bytes(MIB)]
        with mock.patch('download.SYNC_BYTES', 2 * MIB), mock.patch('os.posix_fallocate') as allocate:
            download.write_disk(None, mock.Mock(disk={'bytes': 3 * MIB}, blocks=blocks), path, allocate=True)
        self.assertEqual([call.args[1:] for call in allocate.mock_calls], [(0, 2 * MIB), (2 * MIB, MIB)])
        self.assertEqual(path.read_bytes(), b''.join(data))

    def test_an_interrupted_restore_leaves_room_for_the_next(self):
        os.truncate(put(FOLDER / 'restore.part/disk.img', ''), 8 * MIB)
        manifest = {'disks': [{'file': 'disk.img', 'bytes': 8 * MIB}], 'omitted': []}
        with mock.patch('node.spare_bytes', lambda lun: 9 * MIB - node.reserved_bytes(lun)):
            self.assertEqual(restore.missing_bytes(manifest, FOLDER, deleting=True), 0)


class Expiry(Case):
    def refuses(self):
        self.assertFalse(expiry.is_published())
        self.assertRaisesRegex(Failure, 'not known here', schedule.prune)

    def test_unknown_settings_delete_nothing(self):
        self.refuses()
        expiry.publish()
        self.assertTrue(expiry.is_published())
        put(f'vm-b/{expiry.FILE}', 'repository = r\nkeep = 9 last\n')
        self.refuses()
        expiry.publish()
        put(node.SETTINGS / 'settings', 'repository = another\nkeep = 1 last\n')
        self.refuses()

    def test_read_only_cluster(self):
        put(node.SETTINGS / 'settings', 'read_only = yes\n')
        expiry.publish()
        put(node.SETTINGS / 'settings', 'read_only = no\n')
        self.assertRaisesRegex(Failure, 'read-only', schedule.prune)

    def test_full_lun(self):
        expiry.publish()
        self.define('new')
        with mock.patch('outcome.folder_on', side_effect=OSError), mock.patch('node.free_bytes', return_value=0):
            expiry.publish()
            self.assertTrue(expiry.is_published())
        self.refuses()


class Files(Case):
    """libguestfs is a stand-in that shows a folder, with links like those of ntfs-3g."""

    def setUp(self):
        super().setUp()
        self.share = put('vm/Share/new.txt', 'text').parent
        (self.share / 'link').symlink_to('new.txt')
        self.guest = mock.Mock(**{
            'inspect_os.return_value': ['/dev/sda2'], 'inspect_get_drive_mappings.return_value': {},
            'list_filesystems.return_value': {'/dev/sda2': 'ntfs'}, 'vfs_type.return_value': 'ntfs',
            'du.return_value': 1, 'case_sensitive_path': str, 'readlink': os.readlink, 'tar_out': self.tar_out})
        self.enterContext(mock.patch('node.floor_bytes', return_value=0))

    def tar_out(self, path, file, **_):
        with open(file, 'wb') as sink:
            subprocess.run(['tar', '-C', path, '-cf', '-', '.'], stdout=sink, check=True)

    def test_deduplicated(self):
        self.assertEqual(extract.copy_out(self.guest, self.share, FOLDER / 'whole'), '.tar')
        for name in 'old1', 'old2':
            (self.share / name).symlink_to('unsupported reparse tag 0x80000013')
        self.assertRaisesRegex(Failure, 'read 2 of .*/old', extract.copy_out, self.guest, self.share, FOLDER / 'part')
        self.guest.realpath.side_effect = RuntimeError
        self.assertRaisesRegex(Failure, 'only Windows', extract.locate, self.guest, f'C:{self.share}/old1')

    def test_unknown_letter(self):
        self.assertRaisesRegex(Failure, 'no known drive D:.*/dev/sda2', extract.locate, self.guest, 'D:/Share')

    def test_unreadable_file_system_below(self):
        mounts = {'/': '/dev/sda1', '/srv/data': '/dev/sdb1'}
        self.guest.mount_ro.side_effect = [None, RuntimeError] * 2
        extract.open_path(self.guest, mounts, '/etc')
        self.assertRaisesRegex(Failure, '/dev/sdb1 cannot be read', extract.open_path, self.guest, mounts, '/srv')


unittest.main()
