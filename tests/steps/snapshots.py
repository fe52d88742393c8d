"""The nodes' program on a stopped VM with two disks, UEFI variables and a TPM."""
import contextlib
import errno
import itertools
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock
from xml.etree import ElementTree

ROOT = tempfile.TemporaryDirectory()
os.environ['BASCULE_BACKUP_ROOT'] = ROOT.name
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / 'steps/node/python'))
import clone  # noqa: E402
import folder  # noqa: E402
import jobs  # noqa: E402
import node  # noqa: E402
import overlay  # noqa: E402
import snapshot  # noqa: E402
import window  # noqa: E402

FOLDER = Path(ROOT.name, 'vm/web')
XML = FOLDER / 'web.xml'
GENID = '11111111-1111-4111-8111-111111111111'
JOB = node.Job('web', FOLDER, 'token')
node.Job.require_valid = lambda _: None
(node.RUN / 'token').mkdir(parents=True)
calls_left = []


class Crash(BaseException):
    pass


def count_call(event, _):
    if calls_left and event in ('os.rename', 'os.remove', 'os.rmdir', 'os.link', 'os.symlink', 'shutil.copyfile'):
        if not calls_left.pop():
            raise Crash


def booted():
    """The format and the file of each disk that the agent would start the VM with."""
    disks = ElementTree.fromstring(overlay.boot_definition('web', FOLDER, XML)).findall('devices/disk')
    return [('-f', disk.find('driver').get('type'), disk.find('source').get('file')) for disk in disks]


def write(byte):
    for disk in booted():
        subprocess.run(['qemu-io', *disk, '-c', f'write -q -P {byte} 0 512'], check=True)
    for name in overlay.FIRMWARE_FILES:
        (FOLDER / name).write_text(str(byte))


def content():
    found = [subprocess.check_output(['qemu-io', '-r', *disk, '-c', 'read -v 0 1']).split()[1] for disk in booted()]
    return {int(text) for text in found + [(FOLDER / name).read_text() for name in overlay.FIRMWARE_FILES]}


def prepare(taken=True, devices=''):
    shutil.rmtree(FOLDER.parent, ignore_errors=True)
    FOLDER.mkdir(parents=True)
    for name in 'disk.img', 'disk.data.raw':
        (FOLDER / name).write_bytes(bytes(1 << 16))
        devices += f'<disk><driver type="raw"/><source file="{FOLDER / name}"/><target dev="{name}"/></disk>'
    XML.write_text(f'<domain><name>web</name><uuid>{GENID}</uuid><genid>{GENID}</genid><devices>{devices}'
                   '<interface><mac address="52:54:00:11:11:11"/></interface></devices></domain>')
    write(1)
    if taken:
        snapshot.create(JOB, '0', 'a label')
        write(2)


class Speed(unittest.TestCase):
    def test_only_an_io_thread_writes_natively(self):
        prepare()
        text, listed = XML.read_text(), '<iothreads>1</iothreads><iothreadids><iothread id="4"/></iothreadids>'
        for bus, cache, own, io, thread, counts in (
                ('virtio', 'none', '', 'native', '1', ['1']),
                ('virtio', 'none', '<iothreads>2</iothreads>', 'native', '1', ['2']),
                ('virtio', 'none', listed, 'native', '4', ['1']),
                ('virtio', 'writeback', '', 'threads', None, []),
                ('sata', 'none', '', 'threads', None, [])):
            XML.write_text(text.replace('<target', f'<target bus="{bus}"').replace('<devices>', own + '<devices>')
                           .replace('<driver', f'<driver cache="{cache}"'))
            domain = ElementTree.fromstring(overlay.boot_definition('web', FOLDER, XML))
            self.assertEqual({(one.get('io'), one.get('iothread')) for one in domain.iter('driver')}, {(io, thread)})
            self.assertEqual([one.text for one in domain.iter('iothreads')], counts)

    def test_the_recorded_time_is_set_for_all_nodes(self):
        prepare(taken=False)
        with mock.patch('os.utime', wraps=os.utime) as utime:
            snapshot.create(JOB, '0', '')
        self.assertEqual({f'65536 {call.kwargs["ns"][1]} {call.args[0].name}' for call in utime.mock_calls},
                         set((FOLDER / 'snapshot/ready').read_text().splitlines()[1:]))


class Window(unittest.TestCase):
    TOP = overlay.of(FOLDER / 'disk.img')

    def setUp(self):
        prepare(taken=False)
        os.truncate(FOLDER / 'disk.img', 8 << 30)
        snapshot.create(JOB, '0', '')
        self.enterContext(mock.patch('window.TICK_SECONDS', 0))

    def guest(self, *commands):
        """It flushes when it ends."""
        subprocess.run(['qemu-io', self.TOP, *(f'-c{command}' for command in commands)], check=True)

    def settled(self):
        """The size after a keeper has done all that it would, as after a migration or a boot."""
        keeper = window.Window(self.TOP)
        for _ in range(8):
            keeper.tick()
        return self.TOP.stat().st_size

    def test_it_is_renewed_only_when_it_is_used_up(self):
        size = self.settled()
        self.assertEqual(round(size / node.MIB), 64)
        self.assertGreaterEqual(self.TOP.stat().st_blocks * 512, size)
        self.guest('write -q -P 3 0 2M')
        self.assertEqual(self.settled(), size)
        self.guest('write -q -P 4 2M 63M')
        self.assertEqual(round(self.settled() / node.MIB), 129)
        self.guest('read -q -P 3 0 2M', 'read -q -P 4 2M 63M')
        subprocess.run(['qemu-img', 'check', '-q', self.TOP], check=True)

    def test_it_is_no_change(self):
        self.guest('write -q 0 1M', 'write -q 7G 4k')
        before = self.TOP.stat().st_size
        self.assertGreater(self.settled(), before)
        self.assertEqual(folder.changed_bytes(self.TOP), before)
        self.guest('write -q 1M 3M')
        self.assertEqual(folder.changed_bytes(self.TOP), before + 3 * node.MIB)
        os.truncate(self.TOP, self.TOP.stat().st_size + 100 * node.MIB)  # not flushed yet
        self.assertEqual(folder.changed_bytes(self.TOP), self.TOP.stat().st_size - 64 * node.MIB)

    def test_changes_beyond_the_first_block_of_counts(self):
        subprocess.run(['qemu-img', 'create', '-qfqcow2', '-opreallocation=metadata',
                        self.TOP, '3G'], check=True)
        before = self.TOP.stat().st_size
        self.assertGreater(self.settled(), before)
        self.assertEqual(folder.changed_bytes(self.TOP), before)

    def test_it_stays_within_the_reserve(self):
        (FOLDER / 'snapshot/reserve').write_text(f'{40 << 20} {8 << 30}\n')
        self.assertEqual(round(self.settled() / node.MIB), 2)
        os.truncate(self.TOP, 39 << 20)
        self.assertGreater(self.settled(), 39 << 20)
        self.assertLessEqual(sum(top.stat().st_size for top in overlay.all_in(FOLDER)), 40 << 20)

    def test_it_stays_within_the_disk(self):
        self.TOP = overlay.of(FOLDER / 'disk.data.raw')
        self.assertLess(self.settled(), 2 << 20)

    def test_it_leaves_room_on_the_lun(self):
        before = self.TOP.stat().st_size
        with mock.patch('shutil.disk_usage', return_value=mock.Mock(free=100 << 20)):
            self.assertEqual(self.settled(), before)

    def test_it_ends(self):
        window.keep(FOLDER, 'no process')
        with mock.patch('window.extend', side_effect=OSError(errno.EOPNOTSUPP, '')):
            window.keep(FOLDER, str(os.getpid()))
        self.assertLess(self.TOP.stat().st_size, node.MIB)
        with mock.patch('time.sleep', lambda _: snapshot.delete(JOB)):
            window.keep(FOLDER, str(os.getpid()))
        self.assertFalse((FOLDER / 'snapshot').exists())


class Crashes(unittest.TestCase):
    def outcomes(self, task, taken=True):
        """What the guest finds after a crash before each call. Deleting the snapshot must not change that."""
        for calls in itertools.count():
            prepare(taken)
            calls_left[:] = [False, *[True] * calls]
            with contextlib.suppress(Crash):
                task(JOB)
            finished, calls_left[:] = bool(calls_left), []
            found, = content()
            snapshot.delete(JOB)
            self.assertEqual(content(), {found})
            self.assertEqual([*FOLDER.glob('snapshot*'), *FOLDER.glob('moving*')], [])
            yield str(found)
            if finished:
                return

    def test_take(self):
        self.assertRegex(''.join(self.outcomes(lambda job: snapshot.create(job, '0', ''), False)), '^1{5,}$')

    def test_revert(self):
        self.assertRegex(''.join(self.outcomes(snapshot.revert)), '^2+1{5,}$')
        self.assertNotIn(f'<genid>{GENID}', (FOLDER / 'applied.definition').read_text())

    def test_delete(self):
        self.assertRegex(''.join(self.outcomes(snapshot.delete)), '^2{5,}$')


class Guards(unittest.TestCase):
    def refuses(self, words, task='snapshot'):
        self.assertRaisesRegex(node.Failure, words, jobs.needed_bytes, 'web', FOLDER, task)

    def test_two_dates(self):
        prepare()
        (FOLDER / 'snapshot/definition.xml').unlink()  # as earlier releases took it
        before = XML.read_text()
        later = before.replace('<interface>',
                               f'<disk><driver type="raw"/><source file="{FOLDER}/disk.old.raw"/></disk><interface>')
        XML.write_text(later)
        self.assertEqual(len(booted()), 3)
        self.assertRaisesRegex(node.Failure, 'lacks disk.old.raw', snapshot.revert, JOB)
        XML.write_text(before)
        snapshot.revert(JOB)
        self.assertEqual(content(), {1})
        XML.write_text(later)
        self.assertRaisesRegex(node.Failure, 'lacks disk.old.raw', booted)
        snapshot.delete(JOB)
        self.assertEqual(len(booted()), 3)

    def test_before(self):
        for name, words in ('web.state', 'saved memory'), ('moving', 'move'), ('restore.unfinished', 'restore'):
            prepare(False)
            (FOLDER / name).write_text('mark')
            self.refuses(words)
        prepare(False, '<tpm/>')
        self.refuses('TPM')
        self.refuses('no finished snapshot', 'snapshot-revert')
        XML.write_text(XML.read_text().replace('<devices><tpm/>', '<os><nvram>/vars</nvram></os><devices>'))
        self.refuses('UEFI')
        XML.write_text(re.sub('<os>.*</os>', '', XML.read_text()).replace('"raw"', '"qcow2"'))
        self.refuses('not a raw file')

    def test_meanwhile(self):
        prepare()
        self.refuses('already')
        self.assertRaisesRegex(node.Failure, 'has a snapshot', jobs.work, JOB, 'fetch', ['id'])
        self.assertGreater(node.reserved_bytes(FOLDER.parent), 1 << 20)

    def test_missing_overlay(self):
        prepare()
        overlay.of(FOLDER / 'disk.img').unlink()
        self.assertRaisesRegex(node.Failure, 'is missing', booted)
        for task in 'snapshot-delete', 'backup':
            self.assertRaisesRegex(node.Failure, 'is missing', jobs.work, JOB, task, [])
        snapshot.revert(JOB)
        self.assertEqual(content(), {1})

    def test_changed_disk(self):
        prepare()
        os.utime(FOLDER / 'disk.img', (1, 1))
        self.assertRaisesRegex(node.Failure, 'has changed', booted)
        (FOLDER / 'snapshot/ready').unlink()
        snapshot.delete(JOB)
        self.assertEqual(content(), {2})


class AppArmor(unittest.TestCase):
    def test_merge(self):
        """Each disk may be written from its own merge on. Other rules stay."""
        prepare()
        rules = node.ROOT / f'etc/apparmor.d/libvirt/libvirt-{GENID}.files'
        rules.parent.mkdir(parents=True, exist_ok=True)
        disks = FOLDER / 'disk.img', FOLDER / 'disk.data.raw', FOLDER / 'disk.img.iso'
        rules.write_text(''.join(f'  "{disk}" rk,\n  deny "{disk}" w,\n' for disk in disks))

        def virsh(*words, **_):
            if 'blockcommit' in words:
                raise Crash
            return GENID + '\n'

        for merged in 1, 2:
            with mock.patch('snapshot.run', virsh), mock.patch('blockjob.start', virsh), self.assertRaises(Crash):
                snapshot.merge_live(JOB, overlay.of(disks[merged - 1]), 'vda')
            self.assertEqual(re.findall('deny "(.*)"', rules.read_text()), [*map(str, disks[merged:])])
            self.assertEqual(rules.read_text().count(' rk,'), 3)


class Clone(unittest.TestCase):
    def test_clone(self):
        prepare()
        twin, convert = FOLDER.with_name('twin'), node.qemu_img
        # This folder's file system may have no direct I/O.
        with mock.patch('node.qemu_img', lambda *words, watch: convert(*words[:3], *words[5:])):
            clone.clone(JOB, str(twin), 'no')
        self.assertEqual({(twin / name).read_bytes()[0] for name in ('disk.img', 'disk.data.raw')}, {2})
        self.assertNotRegex((twin / 'twin.xml').read_text(), f'{GENID}|11:11:11|web')
        self.assertEqual([*twin.glob('snapshot*'), *twin.glob('moving*')], [])


sys.addaudithook(count_call)
with ROOT:
    unittest.main()
