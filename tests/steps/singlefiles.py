"""Single files from a backup, with real restic and libguestfs. It needs /dev/fuse, and a kernel for libguestfs."""
import os
import signal
import tarfile
import unittest
from pathlib import Path
from unittest import mock

import guestfs
from backupnode import FOLDER, ROOT, definition, put

import extract
import node
import repository
import take
from node import MIB, Failure

DISKS = 'disk.img', 'disk.data.raw'
FSTAB = b'/dev/vg/root / ext4 defaults 0 1\n/dev/vg/srv /srv xfs defaults 0 2\n'
DEDUPLICATED = '0x130000800400000000000000'  # a reparse point: its tag, its length, and four bytes


def install():
    """ext4 and XFS inside LVM, and a second disk with NTFS. The guest loses its power, so the journals are dirty."""
    guest = guestfs.GuestFS(python_return_dict=True)
    guest.set_cachedir(str(repository.CACHE))
    for name, mib in zip(DISKS, (400, 16)):
        os.truncate(put(FOLDER / name, ''), mib * MIB)
        guest.add_drive_opts(str(FOLDER / name), format='raw')
    guest.launch()
    for device in '/dev/sda', '/dev/sdb':
        guest.part_disk(device, 'gpt')
    guest.pvcreate('/dev/sda1')
    guest.vgcreate('vg', ['/dev/sda1'])
    guest.lvcreate('root', 'vg', 32)
    guest.lvcreate('srv', 'vg', 320)
    for kind, device, point in ('ext4', 'vg/root', '/'), ('xfs', 'vg/srv', '/srv'), ('ntfs', 'sdb1', '/mnt'):
        guest.mkfs(kind, f'/dev/{device}')
        if point != '/':
            guest.mkdir(point)
        guest.mount(f'/dev/{device}', point)
    for folder in '/bin', '/etc', '/srv/www', '/mnt/Users':
        guest.mkdir(folder)
    guest.write('/etc/fstab', FSTAB)
    guest.write('/srv/www/index.html', b'on XFS')
    guest.ln_s('/etc/fstab', '/srv/www/link')
    guest.write('/mnt/Users/Résumé 1.txt', b'on NTFS')
    guest.touch('/mnt/Users/old')
    guest.debug('sh', [f'setfattr -n system.ntfs_reparse_data -v {DEDUPLICATED} /sysroot/mnt/Users/old'])
    guest.sync()
    guest.set_autosync(False)
    os.kill(guest.get_pid(), signal.SIGKILL)


class Files(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        repository.restic('init')
        repository.CACHE.mkdir(parents=True, exist_ok=True)
        put(FOLDER / 'web.xml', definition(*DISKS))
        install()
        cls.backup_id = take.take(node.Job('web', FOLDER, 'token'), '')[0]

    def get(self, path):
        with mock.patch('download.sparse_copy', side_effect=AssertionError('the whole disk is fetched')):
            return Path(extract.extract(node.Job('web', FOLDER, 'token'), self.backup_id, path, str(ROOT / 'out'))[0])

    def test_link_stays_inside_the_guest(self):
        self.assertEqual(self.get('/srv/www/link').read_bytes(), FSTAB)

    def test_folder(self):
        with tarfile.open(self.get('/srv/www/')) as archive:
            self.assertEqual(archive.extractfile('./index.html').read(), b'on XFS')

    def test_ntfs(self):
        self.assertEqual(self.get('/dev/sdb1:/users/résumé 1.txt').read_bytes(), b'on NTFS')

    def test_deduplicated(self):
        for path in '/dev/sdb1:/Users', '/dev/sdb1:/Users/old':
            self.assertRaisesRegex(Failure, 'only Windows can read 1 .*old', self.get, path)

    def test_missing(self):
        self.assertRaisesRegex(Failure, '/srv/www has: index.html, link', self.get, '/srv/www/index.htm')
        self.assertEqual([*ROOT.glob('out/*.part'), *ROOT.glob('repository/locks/*')], [])


class Pieces(Files):
    """The same from an incremental backup."""

    @classmethod
    def setUpClass(cls):
        put(node.SETTINGS / 'settings',
            node.read(node.SETTINGS / 'settings') + 'incremental = yes\n')
        super().setUpClass()
        assert repository.find('web', cls.backup_id).in_pieces == set(DISKS)


unittest.main()
