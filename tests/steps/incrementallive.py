"""Incremental backups with real libvirt, QEMU, FUSE and restic. Each is restored, and compared with
the disk."""
import contextlib
import itertools
import json
import os
import random
import re
import shutil
import signal
import subprocess
import time
import unittest
from pathlib import Path
from unittest import mock

from livenode import boot, guest_io, power_off, qemu_pid, virsh
from backupnode import FOLDER, ROOT, TOP, put, stand_in

import access
import advice
import blockjob
import check
import download
import extract
import incremental
import jobs
import node
import outcome
import overlay
import pieces
import qemu
import repository
import schedule
import snapshot
import stamps
import take
from node import MIB, Failure, Record
from pieces import PIECE_BYTES

REPOSITORY, DISK = ROOT / 'repository', FOLDER / 'disk.img'
SIZE = 16 * PIECE_BYTES + 3 * 512
ONE_AGAIN = PIECE_BYTES  # with check_days = 30, each backup reads one unchanged piece
noise = random.Random(1).randbytes
clock = itertools.count(int(time.time()) - 9000)


def configure(**more):
    keys = {'cluster': 'one', 'repository': REPOSITORY, 'incremental': 'yes', **more}
    put(node.SETTINGS / 'settings', ''.join(f'{key} = {text}\n' for key, text in keys.items()))


def job():
    return node.Job('web', FOLDER, 'token')


def write(*indexes):
    guest_io(*(f'write -P {next(clock) % 255 + 1} {index * PIECE_BYTES + 1024} 512'
               for index in indexes))


def current(file='disk.img'):
    """The disk as the guest has it, read without the program under test."""
    if node.live_status('web') is not None:
        guest_io('flush')
    node.run('qemu-img', 'convert', overlay.image_name(FOLDER / file), ROOT / 'current')
    return (ROOT / 'current').read_bytes()


def restored(backup_id, file='disk.img'):
    node.remove(ROOT / 'copy')
    download.sparse_copy(job(), repository.find('web', backup_id), ROOT / 'copy')
    return (ROOT / 'copy' / file).read_bytes()


def ids():
    return [backup.id for backup in repository.backups()]


def state():
    return qemu_pid(), virsh('domstate', 'web').strip()


def bitmaps():
    nodes = stamps.monitor('web', 'query-named-block-nodes')
    return [bitmap['name'] for one in nodes for bitmap in one.get('dirty-bitmaps', [])]


def views():
    return [int(path.parent.name) for path in Path('/proc').glob('[0-9]*/cmdline')
            if 'view.py' in node.read(path)]


def manual(heading, page='restore'):
    text = (TOP / f'docs/{page}.md').read_text().partition(f'# {heading}\n')[2]
    return re.findall(r'^    (\S.*)', text.partition('\n## ')[0], re.MULTILINE)


def shell(*lines, **more):
    variables = {**os.environ, 'RESTIC_REPOSITORY': REPOSITORY,
                 'RESTIC_PASSWORD_FILE': node.SETTINGS / 'password'}
    subprocess.run(['sh', '-ec', '\n'.join(lines)], cwd=ROOT, check=True, env=variables | more,
                   capture_output=True)


class Case(unittest.TestCase):
    def setUp(self):
        power_off()
        for path in REPOSITORY, ROOT / 'vm', repository.CACHE, node.RUN / 'stamps', ROOT / 'web':
            node.remove(path)
        configure()
        if not (ROOT / 'empty').exists():
            repository.restic('init', f'--repo={ROOT}/empty')
        shutil.copytree(ROOT / 'empty', REPOSITORY)
        with put(DISK, '').open('wb') as disk:
            for index in range(16):
                os.pwrite(disk.fileno(), noise(MIB // 8), index * PIECE_BYTES)
            os.pwrite(disk.fileno(), b'end', SIZE - 3)
        self.enterContext(mock.patch('repository.new_id',
                                     lambda: time.strftime(repository.ID_FORMAT,
                                                           time.gmtime(next(clock)))))
        boot()

    def take(self):
        """Sets what was read of each disk, and why."""
        node.remove(node.RUN / 'token/read')
        try:
            self.id = take.take(job(), '')[0]
        finally:
            jobs.clean(job())
            self.assertEqual((views(), 'bascule-backup' in node.read(Path('/proc/mounts'))),
                             ([], False))
        rows = [line.split('\t') for line in node.read(node.RUN / 'token/read').splitlines()]
        self.read = [(int(count), reason) for _, _, count, reason in rows]
        return self.id

    def reads(self, count):
        """Takes a backup that is right, and has read so many changed pieces, or else all for this
        reason."""
        expected = current()
        self.take()
        self.assertTrue(restored(self.id) == expected, 'the backup differs from the disk')
        if isinstance(count, str):
            self.assertEqual(self.read[0][0], len(expected))
            self.assertIn(count, self.read[0][1])
        else:
            self.assertEqual(self.read[0], (count * PIECE_BYTES + ONE_AGAIN, '-'))


class Source(Case):
    """The VM that is read."""
    TWIN = FOLDER.with_name('twin')

    def clone(self):
        try:
            jobs.work(job(), 'clone', [str(self.TWIN), 'no'])
        finally:
            jobs.clean(job())

    def survives_reading(self):
        before = state()
        self.reads(stamps.NO_TABLE)
        write(5)
        self.reads(1)
        configure(incremental='no')
        self.assertTrue(restored(self.take()) == current())
        self.clone()
        self.assertTrue((self.TWIN / 'disk.img').read_bytes() == current())
        self.assertEqual((state(), before[1]), (before, 'running'))

    def test_survives(self):
        self.survives_reading()

    def test_with_a_thread(self):
        power_off()
        boot(keeps_thread=True)
        self.assertEqual(qemu.running_version('web'), qemu.installed_version())
        if not qemu.has_nbd_thread_fault(qemu.installed_version()):
            return self.survives_reading()
        before = state(), sorted(FOLDER.iterdir())
        for task in self.take, self.clone, lambda: jobs.needed_bytes('web', FOLDER, 'clone'):
            with mock.patch('qemu.installed_version', return_value=(10, 0, 9)):
                self.assertRaisesRegex(Failure, 'run bascule restart FILE web', task)
        with mock.patch('pathlib.Path.read_bytes', side_effect=PermissionError):
            self.assertRaisesRegex(Failure, 'version of QEMU', self.clone)
        self.assertEqual(((state(), sorted(FOLDER.iterdir())), ids()), (before, []))
        power_off()
        self.reads(stamps.STOPPED)

    def test_control_without_the_refusal(self):
        """The guest of these tests does show the fault, and its clone then fails."""
        if not (7, 2, 14) <= qemu.installed_version() < (7, 3, 0):
            self.skipTest('this QEMU is not known to abort')
        power_off()
        boot(keeps_thread=True)
        with mock.patch('take.require_readable'):
            self.assertRaisesRegex(Failure, 'stopped or crashed', self.clone)
        self.assertIn('nbd_blockdev_client_closed', node.read(Path('/var/log/libvirt/qemu/web.log')))
        self.assertFalse(self.TWIN.exists())

    def test_merge_starts_under_a_pause(self):
        """The guest goes on only once the job has a total, and only a faulty QEMU pauses it."""
        def late_total(domain, top):
            seen.append(state()[1])
            return (0, 1) if len(seen) < 3 else progress(domain, top)

        progress = blockjob.progress
        for version, wanted in ((10, 0, 8), 'paused'), ((10, 0, 9), 'running'):
            seen = []
            snapshot.create(job(), '0', '')
            write(3, 9)
            expected = current()
            with mock.patch('qemu.running_version', return_value=version), \
                    mock.patch('blockjob.progress', late_total):
                snapshot.delete(job())
            self.assertEqual((seen[:3], seen[-1], state()[1]), ([wanted] * 3, 'running', 'running'))
            self.assertTrue(DISK.read_bytes() == expected)


class Changes(Case):
    def test_writes_zeros_and_trims(self):
        power_off()
        boot(edit=lambda text: text.replace('<driver ', '<driver discard="unmap" '))
        self.reads(stamps.NO_TABLE)
        guest_io(f'write -P 7 {9 * PIECE_BYTES - 512} 1k', f'write -z {11 * PIECE_BYTES} 64k',
                 f'discard {13 * PIECE_BYTES} 1M')
        self.reads(4)
        self.reads(0)
        self.assertEqual(len(bitmaps()), 1)
        self.assertTrue(Record.load(FOLDER).changes_seconds)

    def test_writes_between_all_commands(self):
        """The backup has exactly those from before its instant, and the next one has the others."""
        def write_first(*command, **options):
            if command[0] in ('virsh', 'nbdinfo'):
                write(next(indexes))
            if 'backup-begin' in command:
                instant.append(current())
            return node.run(*command, **options)

        self.take()
        indexes, instant = itertools.cycle(range(2, 16)), []
        with mock.patch('stamps.run', write_first), mock.patch('take.run', write_first):
            self.take()
        self.assertTrue([restored(self.id)] == instant)
        expected = current()
        self.assertTrue(restored(self.take()) == expected)

    def each_command(self, error):
        """Yields once for each of a backup's monitor commands, which then has its effect and
        fails."""
        def failing(*arguments):
            answer = monitor(*arguments)
            if next(calls) == last:
                struck.append(arguments[1])
                raise error
            return answer

        monitor = stamps.monitor
        self.take()
        for last in range(7):
            calls, struck = itertools.count(), []
            write(8 + last)
            with mock.patch('stamps.monitor', failing):
                yield struck
            self.assertTrue(struck)

    def test_killed_after_each_command(self):
        for _ in self.each_command(KeyboardInterrupt):
            self.assertRaises(KeyboardInterrupt, self.take)
            expected = current()
            self.assertTrue(restored(self.take()) == expected)
            self.assertEqual((self.read[0][1], len(bitmaps())), ('-', 1))

    def test_each_command_fails(self):
        for struck in self.each_command(Failure('no answer')):
            expected = current()
            self.assertTrue(restored(self.take()) == expected)
            self.assertEqual('no answer' in self.read[0][1],
                             struck != ['block-dirty-bitmap-remove'])
            self.take()

    def test_doubts(self):
        self.take()
        os.truncate(node.RUN / 'stamps/web/disk.img', 80)
        self.reads('could not be read')
        virsh('blockresize', 'web', 'vda', f'{SIZE + PIECE_BYTES + 512}B')
        self.reads(stamps.RESIZED)
        virsh('blockcopy', 'web', 'vda', FOLDER / 'moved', '--pivot', '--format=raw')
        write(5)
        virsh('blockcopy', 'web', 'vda', DISK, '--pivot', '--format=raw', '--reuse-external')
        self.reads(stamps.NO_BITMAP)
        write(6)
        virsh('save', 'web', ROOT / 'saved')
        self.reads(stamps.STOPPED)
        virsh('restore', '--running', ROOT / 'saved')  # or else QEMU leaves its disks inactive
        virsh('suspend', 'web')
        self.reads(stamps.NO_BITMAP)

    def test_control_that_trusts_a_new_qemu(self):
        """The comparison notices a lost change."""
        self.take()
        write(9)
        bitmap = stamps.Table.load(node.RUN / 'stamps/web/disk.img').bitmap
        power_off()
        boot()
        top = stamps.monitor('web', 'query-block')[0]['inserted']['node-name']
        stamps.monitor('web', 'block-dirty-bitmap-add', {'node': top, 'name': bitmap})
        self.assertRaisesRegex(AssertionError, 'differs', self.reads, 0)

    def test_a_foreign_write_heals(self):
        configure(check_days=2)
        self.take()
        with DISK.open('r+b') as disk:
            os.pwrite(disk.fileno(), b'foreign', 15 * PIECE_BYTES)
        self.assertEqual([b'foreign' in restored(self.take()) for _ in range(2)], [False, True])

    def test_snapshots(self):
        def snapshot():
            (FOLDER / 'snapshot').mkdir(exist_ok=True)
            virsh('snapshot-create-as', 'web', '--disk-only', '--no-metadata',
                  '--diskspec', f'vda,file={overlay.of(DISK)}')

        def merge():
            virsh('blockcommit', 'web', 'vda', '--active', '--pivot')
            node.remove(FOLDER / 'snapshot')

        self.take()
        snapshot()
        write(7)
        merge()
        self.reads(1)
        snapshot()
        write(8)
        self.reads(stamps.NO_BITMAP)
        write(9)
        self.reads(1)
        merge()
        self.reads(stamps.NO_BITMAP)
        self.assertEqual(len(bitmaps()), 1)

        def snapshot_first(*arguments):
            snapshot()
            write(10)
            return begin(*arguments)

        begin = take.begin
        with mock.patch('take.begin', snapshot_first):
            self.assertTrue(restored(self.take()) == current())
        power_off()
        self.reads(stamps.STOPPED)

    def test_second_disk_and_second_folder(self):
        power_off()
        with put(FOLDER / 'disk.data.raw', '').open('wb') as disk:
            disk.truncate((pieces.PER_FOLDER + 1) * PIECE_BYTES)
        boot('sata')
        self.take()
        guest_io(f'write -P 7 {pieces.PER_FOLDER * PIECE_BYTES} 512', device='sata0-0-1')
        self.take()
        self.assertEqual(self.read, [(ONE_AGAIN, '-'), (10 * PIECE_BYTES, '-')])
        restored(self.id)
        node.run('cmp', ROOT / 'copy/disk.data.raw', FOLDER / 'disk.data.raw', seconds=3600)


class Failures(Case):
    def fails_when(self, event, saying):
        def strike(view, seconds):
            if view.read_bytes and not struck:
                struck.append(event())
            return poll(view, seconds)

        poll, struck = pieces.View.poll, []
        before = ids()
        configure(rate_limit=PIECE_BYTES)
        write(*range(4, 16))
        with mock.patch('pieces.View.poll', strike):
            self.assertRaisesRegex(Failure, saying, self.take)
        configure()
        self.assertEqual(ids(), before)
        self.assertTrue(restored(self.take()) == current())

    def test_view_killed_and_export_ended(self):
        self.take()
        self.fails_when(lambda: os.kill(views()[0], signal.SIGKILL), 'view was killed')
        self.fails_when(lambda: virsh('domjobabort', 'web'), 'could not be read to its end')

    def test_view_hangs(self):
        def hang():
            os.kill(views()[0], signal.SIGSTOP)
            patience.enter_context(mock.patch('incremental.STALL_SECONDS', 1))
            patience.enter_context(mock.patch('take.release', lambda *words: patience.close()
                                              or release(*words)))

        patience, release = contextlib.ExitStack(), take.release
        self.fails_when(hang, 'no data could be stored')

    def test_clean_up_after_a_kill(self):
        view = pieces.View(pieces.point_of('web'), 'try').__enter__()
        view.process.kill()
        view.process.wait()
        jobs.clean(job())
        self.assertEqual(os.listdir(view.point), [])
        view.__exit__()

    def test_without_fuse(self):
        pieces.try_view()
        put('broken/pyfuse3.py', 'raise ImportError("no bindings")')
        with mock.patch.dict(os.environ, PYTHONPATH=str(ROOT / 'broken')):
            self.assertRaisesRegex(Failure, 'no bindings', pieces.try_view)
            self.reads('FUSE does not work on this node: ImportError: no bindings')
        self.assertEqual(json.loads(node.read(ROOT / 'copy/manifest.json'))['version'], 1)

    def test_unreachable_disk_is_not_blamed_on_fuse(self):
        def renew_and_abort(*arguments):
            renew(*arguments)
            virsh('domjobabort', 'web')

        renew = stamps.Tracker.renew
        with mock.patch('stamps.Tracker.renew', renew_and_abort):
            kind, _, text = jobs.attempt(self.take).partition('\t')
        self.assertRegex(text, '^disk.img could not be read. .*nbd_connect_uri')
        self.assertEqual(node.read(node.RUN / 'token/read'), '')
        jobs.record(job(), 'backup', kind, text)
        self.reads(incremental.RETRY)

    def test_damaged_tree(self):
        backup = repository.find('web', self.take())
        tree = backup.disks['disk.img']
        tree = json.loads(repository.restic('cat', 'snapshot', tree))['tree']
        for _ in 'disk.img.pieces', '00000':
            tree = json.loads(repository.restic('cat', 'blob', tree))['nodes'][0]['subtree']
        for index in repository.restic('list', 'index').split():
            for pack in json.loads(repository.restic('cat', 'index', index))['packs']:
                for blob in (blob for blob in pack['blobs'] if blob['id'] == tree):
                    with (REPOSITORY / 'data' / pack['id'][:2] / pack['id']).open('r+b') as file:
                        os.pwrite(file.fileno(), b'damage', blob['offset'] + 20)
        node.remove(repository.CACHE)
        with self.assertRaises(Failure) as caught:
            restored(self.id)
        self.assertEqual(caught.exception.kind, 'damaged', caught.exception)

    def test_parent_forgotten(self):
        first = self.take()
        write(9)
        schedule.forget([repository.find('web', self.take())])
        write(10)
        self.reads(3)  # also the piece that the forgotten backup has read again
        schedule.forget([repository.find('web', one) for one in (first, self.id)])
        self.reads(incremental.NO_PARENT)

    def test_damage_is_named_and_repaired(self):
        old = self.take()
        pack = max((REPOSITORY / 'data').glob('*/*'), key=lambda path: path.stat().st_size)
        new = self.take()
        pack.unlink()
        repository.restic('rebuild-index')
        self.assertRaisesRegex(Failure, f'these backups lack data: web {new}, web {old}',
                               check.check_all)
        with self.assertRaises(Failure) as caught:
            restored(old)
        self.assertEqual(caught.exception.kind, 'damaged')
        outcome.fail('check', 'lost', 'damaged')
        self.reads(incremental.DAMAGED)
        check.check_all()


class Repository(Case):
    def both_kinds(self):
        """Returns the id and the data of a whole backup, and of a later one in pieces."""
        configure(incremental='no')
        whole = self.take(), current()
        self.assertEqual((self.read, bitmaps()), ([], []))
        configure()
        self.take()
        write(3)
        return whole, (self.take(), current())

    def by_hand(self, backup_id, data, lines, **more):
        node.remove(ROOT / 'web')
        shell(*(line.replace('bascule=manifest,', f'bascule=manifest,backup={backup_id},')
                for line in lines), **more)
        self.assertTrue((ROOT / 'web/disk.img').read_bytes() == data)

    def test_restic_alone_and_off_site(self):
        whole, in_pieces = self.both_kinds()
        init, copy = (line.replace('sftp:backup@nas2:/vms', str(REPOSITORY)).replace('/srv/',
                                                                                     f'{ROOT}/')
                      for line in manual('Keep a copy off-site', 'backup')[:2])
        shell(init, copy, RESTIC_FROM_PASSWORD_FILE=node.SETTINGS / 'password')
        lines = manual('With restic alone')
        for kind, (backup_id, data) in enumerate([whole, in_pieces]):
            own, other = (lines[:3] + [lines[3 + one]] + lines[5:] for one in (kind, 1 - kind))
            self.by_hand(backup_id, data, own)
            self.by_hand(backup_id, data, own, RESTIC_REPOSITORY=ROOT / 'offsite')
            self.assertRaises(subprocess.CalledProcessError, self.by_hand, backup_id, data, other)
        configure(repository=ROOT / 'offsite')
        repository.restic('forget', '--keep-last=1')
        self.assertEqual([backup.state for backup in repository.inventory()],
                         ['sound', 'incomplete'])
        self.assertTrue(restored(in_pieces[0]) == in_pieces[1])

    def test_default_follows_the_repository(self):
        def opened_anew():
            access.PIN.unlink(missing_ok=True)
            configure(incremental='')
            access.accept(access.identify('password'))
            return incremental.is_on()

        self.addCleanup(access.IN_PIECES.unlink, missing_ok=True)
        configure(incremental='')
        access.require_known()  # as on a node of an earlier release
        access.accept(access.pinned_id())
        self.assertFalse(incremental.is_on())
        self.assertTrue(opened_anew())
        self.reads(stamps.NO_TABLE)
        self.assertTrue(opened_anew())
        configure(incremental='no')
        self.take()
        self.assertFalse(opened_anew())

    def test_keep_counts_both_kinds(self):
        whole, in_pieces = self.both_kinds()
        configure(incremental='no')
        write(4)
        last = self.take()
        self.assertTrue(restored(whole[0]) == whole[1])
        schedule.forget(schedule.expired(repository.inventory(), '2 last', time.time()))
        check.check_all()
        self.assertEqual([backup.id for backup in repository.inventory()], [last, in_pieces[0]])
        self.assertTrue(restored(in_pieces[0]) == in_pieces[1])
        configure()
        self.reads(1)

    def test_a_snapshot_that_lacks_a_piece(self):
        def without(name):
            options = repository.Backup.store_options
            return mock.patch('repository.Backup.store_options',
                              lambda *words,
                              **more: [*options(*words, **more), f'--exclude={name}'])

        with without('005'):
            self.assertRaisesRegex(Failure, 'only a part', self.take)
        self.assertEqual(repository.backups(), [])
        for name, saying in ('005', 'piece 00000/005'), ('016', 'instead of'):
            with without(name), mock.patch('repository.summary_of', lambda output,
                                           *_: json.loads(output)):
                self.assertRaisesRegex(Failure, saying, restored, self.take())
        with extract.disks_of(job(), repository.find('web', self.id), ROOT / 'part') as [disk]:
            self.assertRaises(OSError, disk.read_bytes)
        lines = manual('With restic alone')
        self.assertRaises(subprocess.CalledProcessError, self.by_hand, self.id, b'',
                          lines[:3] + lines[4:])

    def test_joined_for_single_files(self):
        backup = repository.find('web', self.take())
        with mock.patch('download.sparse_copy',
                        side_effect=AssertionError('the whole disk is fetched')), \
                extract.disks_of(job(), backup, ROOT / 'part') as [disk]:
            self.assertEqual(disk.name, 'disk.img')
            self.assertTrue(disk.read_bytes() == current())
        self.assertEqual((views(), [*REPOSITORY.glob('locks/*')]), ([], []))

    def test_room(self):
        stand_in('crm_mon', "echo '<r><summary><current_dc with_quorum=\"true\"/></summary></r>'")
        configure(incremental='no')
        self.take()
        self.assertEqual(list(advice.lacking_room()), [])
        with mock.patch('access.free_space', return_value=(MIB, 1)):
            self.assertEqual(list(advice.lacking_room()), [(1, 3)])
            configure()
            self.take()
            self.assertEqual(list(advice.lacking_room()), [])


unittest.main()
