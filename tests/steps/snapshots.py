"""The nodes' program on a stopped VM with two disks, UEFI variables and a TPM."""
import contextlib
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
import jobs  # noqa: E402
import node  # noqa: E402
import overlay  # noqa: E402
import snapshot  # noqa: E402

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
        self.assertEqual(len((FOLDER / 'moving').read_text().splitlines()), 2)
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
            with mock.patch('snapshot.run', virsh), mock.patch('blockjob.run', virsh), self.assertRaises(Crash):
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
