"""A folder in each state, as the release 05ae0c6 leaves it, against the real scripts of the nodes."""
import contextlib
import io
import os
import re
import shutil
import signal
import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / 'support'))
from backupnode import FOLDER, ROOT, TOP, definition, put, stand_in  # noqa: E402
import folder  # noqa: E402
import jobs  # noqa: E402
import main  # noqa: E402
import node  # noqa: E402

PROGRAM, RUNNING_JOB = TOP / 'steps/node', ROOT / 'run/bascule-job/web'
DISK, OVERLAY, NEW = FOLDER / 'disk.img', FOLDER / 'snapshot/disk.img.qcow2', ROOT / 'vm-b/web'
TASKS = ('start backup scheduled export snapshot snapshot-revert snapshot-delete fetch move end-move grow fill edit '
         'insert remove').split()
# A column for each task. X: refused; s: refused unless the VM runs.
TABLE = {
    'plain':      '. . . . . . . . . . . . . . .',
    'job':        '. X X X X X X X X X X . . . .',
    'backup':     '. X X X X X X . X X X . . . .',
    'scheduled':  '. X X X . . . . X X X . . . .',
    'moving':     '. X . X X X X X X . . . . X .',
    'snapshot':   '. . . . X . . X X X X . X . .',
    'half':       '. . . . X . . X X X X . X . .',
    'guard':      '. . . . X . . X X X X . X . .',
    'reverting':  '. . . . X . . X X X X . X . .',
    'newer':      'X s . . X X X X X X X . X . .',
    'changed':    'X s . . X X X X X X X . X . .',
    'lost':       'X s . . X . X X X X X . X . .',
    'two-dates':  'X . . . X . . X X X X . X . .',
    'unfinished': 'X X . . X . . . X . X X . . .',
    'swapping':   '. . . . . . . . X . X X . . .',
    'fetched':    '. . X . X . . . X . X . . . .',
    'given-up':   '. . . . . . . . . . . . . . .',
    'saved':      '. . . . s . s . . . s . . . .',
}
JOBS = {'job': ('move', 'x'), 'backup': ('backup', 'token'), 'scheduled': ('backup', 'scheduled')}
SNAPSHOT = {'snapshot/ready': '1 1798000000 crash \n65536 1000000000 disk.img\n', 'snapshot/reserve': '1 2\n',
            'snapshot/guard': 'its snapshot\na newer release of bascule\n'}
FETCHED = {'restore.part/.complete': '20270101-020000', 'restore.part/disk.img': 'restored'}
SAMPLES = {
    'moving': {'moving': f'{FOLDER}\n{NEW}\n'},
    'snapshot': SNAPSHOT, 'lost': SNAPSHOT, 'changed': {**SNAPSHOT, 'disk.img': 'other'},
    'half': {'snapshot/guard': SNAPSHOT['snapshot/guard']},
    'reverting': {**SNAPSHOT, 'snapshot/revert': ''},
    'two-dates': {**SNAPSHOT, 'snapshot/reverted': '', 'applied.definition': definition('disk.img', 'disk.old.raw')},
    'newer': {**SNAPSHOT, 'snapshot/ready': '9' + SNAPSHOT['snapshot/ready'][1:]},
    'unfinished': {'restore.unfinished': '20270101-020000\n'},
    'swapping': {'restore.unfinished': '20270101-020000\n', 'restore.ready/disk.img': 'restored'},
    'fetched': FETCHED, 'given-up': FETCHED,
    'saved': {'web.state': 'LibvirtQemudSave'},
}


def below_root(text):
    return re.sub(r'(?<![\w.}])/(run|etc|usr/local)/', rf'{ROOT}/\1/', text)


def install():
    for file, link in map(str.split, (PROGRAM / 'LINKS').read_text().splitlines()):
        text = f'#!/bin/sh\nexec {sys.executable} -B {PROGRAM / file} "$@"\n'
        put(link[1:], text if file.endswith('.py') else below_root((PROGRAM / file).read_text())).chmod(0o755)
    current = ROOT / 'usr/local/lib/bascule/current'
    node.remove(current)
    current.symlink_to(PROGRAM)
    put('resource.d/heartbeat/VirtualDomain', '#!/bin/sh\n').chmod(0o755)
    for program in 'virsh', 'logger', 'crm_mon', 'systemctl':
        stand_in(program, '')
    stand_in('sleep', 'kill $PPID')  # ends the loop that watches a job's mark
    os.environ.update(PYTHONDONTWRITEBYTECODE='1', INVOCATION_ID='1', OCF_ROOT=str(ROOT),
                      OCF_RESKEY_snapshot=str(FOLDER), OCF_RESKEY_config=f'{ROOT}/etc/bascule/vm/web.xml')


def prepare(state):
    for path in *FOLDER.parent.glob('*'), NEW, RUNNING_JOB:
        node.remove(path)
    put(FOLDER / 'web.xml', definition('disk.img', more='<genid>1</genid>'))
    put('etc/bascule/vm/web.xml', definition('disk.img'))
    os.utime(put(DISK, 'a' * 65536), (1, 1))
    for name, text in SAMPLES.get(state, {}).items():
        put(FOLDER / name, text)
    if OVERLAY.parent.exists() or state == 'guard':
        (FOLDER / 'moving').symlink_to('snapshot/guard')
    if OVERLAY.parent.exists() and state != 'lost':
        node.run('qemu-img', 'create', '-f', 'qcow2', '-F', 'raw', '-b', '../disk.img', OVERLAY)
    if state == 'given-up':
        os.utime(FOLDER / 'restore.part/.complete', (1, 1))
    if state in JOBS:
        put(RUNNING_JOB / 'kind', JOBS[state][0] + '\n')
        put(RUNNING_JOB / 'clean', f'program\0clean\0web\0{FOLDER}\0{JOBS[state][1]}\0backup\0')


def refused(state, letters='Xs'):
    return {task for task, letter in zip(TASKS, TABLE[state].split(), strict=True) if letter in letters}


def asked(*words):
    with contextlib.redirect_stdout(io.StringIO()) as output:
        folder.main([*map(str, words)])
    return output.getvalue()


def starts():
    return node.succeeds(ROOT / 'usr/lib/ocf/resource.d/bascule/vm', 'start')


class Table(unittest.TestCase):
    def test_cells(self):
        self.assertEqual([*map(folder.Task.named, TASKS)], [*folder.Task])
        for state in TABLE:
            prepare(state)
            for running, letters in ('no', 'Xs'), ('yes', 'X'):
                found = {task for task in TASKS if asked('admit', FOLDER, running, RUNNING_JOB, task)}
                self.assertEqual(found, refused(state, letters), state)
                if state not in JOBS:
                    rows = asked('status', FOLDER, running).splitlines()
                    self.assertEqual({row.split()[2] for row in rows}, found, state)

    def test_shell(self):
        """vm_admit asks the table in every state, but starts no Python for a plain VM."""
        script = below_root((TOP / 'steps/lib/vmdisks.sh').read_text()) + '''
            vm_runs() { false; }; fail() { echo "$1"; }; folder_py=$3; vm_admit "$1" "$2"'''
        for state in TABLE.keys() - {'given-up'}:
            prepare(state)
            task = min(refused(state), default='start')
            program = 'print("started")' if state == 'plain' else Path(folder.__file__).read_text()
            self.assertEqual(node.run('sh', '-c', script, 'sh', task, FOLDER, program).split(),
                             asked('admit', FOLDER, 'no', RUNNING_JOB, task).split()[:1], state)

    def test_agent(self):
        for state in TABLE:
            prepare(state)
            self.assertEqual(starts(), 'start' not in refused(state), state)

    @mock.patch.dict(jobs.VM_TASKS, dict.fromkeys(jobs.VM_TASKS, lambda *_: []))
    def test_jobs(self):
        for state in TABLE.keys() - JOBS.keys():
            for task in jobs.VM_TASKS:
                prepare(state)
                result = jobs.attempt(jobs.work, node.Job('web', FOLDER, 'token'), task, ['backup-id'])
                column = folder.Task.named(task).value.split()[0]
                self.assertEqual(result != 'ok', column in refused(state), (state, task, result))

    def test_move_and_growth(self):
        for state in TABLE.keys() - JOBS.keys():
            for task, *words in ('move', FOLDER, NEW, 'begin'), ('grow', DISK, '131072'):
                prepare(state)
                before = sorted(FOLDER.iterdir()), DISK.stat().st_size
                done = node.succeeds(sys.executable, PROGRAM / f'python/{task}.py', 'run', 'web', *words)
                changed = before != (sorted(FOLDER.iterdir()), DISK.stat().st_size)
                self.assertEqual({done, changed}, {task not in refused(state)}, (state, task))

    def test_cancelling(self):
        self.addCleanup(stand_in, 'bascule-job', '')
        stand_in('bascule-job', f'[ $1 != cancel ] || rm -r {RUNNING_JOB}')
        for state in JOBS:
            for task in jobs.VM_TASKS.keys() & TASKS:
                prepare(state)
                jobs.run_in_vm_job(node.Job('web', FOLDER, 'token'), task)
                self.assertEqual(RUNNING_JOB.exists(), task in refused(state), (state, task))

    def stopped(self, script):
        """Runs a clone whose unit systemd stops. The script stands in for bascule-job."""
        self.addCleanup(signal.signal, signal.SIGTERM, signal.signal(signal.SIGTERM, main.cancel))
        self.addCleanup(stand_in, 'bascule-job', '')
        self.addCleanup(node.remove, node.RUN / 'token/cancelled')
        stand_in('bascule-job', script)
        prepare('plain')
        job = node.Job('web', FOLDER, 'token')
        self.assertRegex(jobs.run_in_vm_job(job, 'clone'), '^cancelled')
        return job

    def test_stop_that_also_ends_the_cancel(self):
        self.stopped(f"""case $1 in
            run) mkdir -p {RUNNING_JOB} && kill $PPID ;;
            cancel) if mkdir {RUNNING_JOB}/signalled 2>/dev/null; then kill $$; else rm -r {RUNNING_JOB}; fi ;;
            esac""")
        self.assertFalse(RUNNING_JOB.exists())

    def test_stop_before_the_job_has_begun(self):
        job = self.stopped('[ $1 != run ] || kill $PPID')
        with mock.patch.dict(jobs.VM_TASKS, clone=mock.Mock()):
            self.assertRaisesRegex(node.Failure, 'cancelled', jobs.work, job, 'clone', [])

    def test_erasing(self):
        for state in TABLE.keys() - {'moving'}:
            prepare(state)
            put(FOLDER / 'own.img', '')
            left = {*FOLDER.iterdir()} - {*map(Path, asked('erasable', FOLDER).split('\0'))}
            self.assertEqual({path.name for path in left}, {'web.xml', 'own.img'}, state)


class Claims(unittest.TestCase):
    def test_room(self):
        """A claim shrinks as its copy grows, and counts only while its job lives."""
        prepare('plain')
        lun = FOLDER.parent
        before = folder.reserved_bytes(lun, {})
        for name in 'web.clone.part', 'copy/restore.part':
            (lun / name).mkdir(parents=True)
            with node.claim(lun, name, 3 << 20):
                self.assertEqual(folder.reserved_bytes(lun, {}), before + (3 << 20))
                with (lun / name / 'disk.img').open('wb') as disk:
                    disk.write(b'a' * (1 << 20))
                    disk.truncate(2 << 20)
                self.assertEqual(folder.reserved_bytes(lun, {}), before + (2 << 20))
            shutil.rmtree(lun / name.split('/')[0])
        (lun / '.claim.dead').write_text('4096 dead\n')
        self.assertEqual(folder.reserved_bytes(lun, {}), before)

    def test_memory(self):
        with node.claim_memory('small', 1), node.claim(node.RUN, 'large', 1 << 60):
            with self.assertRaisesRegex(node.Failure, 'more free memory'), node.claim_memory('next', 1):
                pass


class FullLun(unittest.TestCase):
    """No other node is asked, so these also hold while one is dead."""
    runner = ROOT / 'usr/local/sbin/bascule-job'

    def setUp(self):
        for lun in FOLDER.parent, NEW.parent:
            lun.mkdir(exist_ok=True)
        node.run('mount', '-t', 'tmpfs', '-o', 'size=8m', 'none', FOLDER.parent)
        self.addCleanup(node.run, 'umount', '--lazy', FOLDER.parent)

    def fill(self, state, spare=True):
        prepare(state)
        if OVERLAY.exists():
            node.run('qemu-io', '-c', f'write -P {ord("b")} 0 512', OVERLAY)
        if spare:
            node.run(self.runner, 'spare', 'web')
        subprocess.run(['dd', 'if=/dev/zero', f'of={FOLDER.parent}/filler', 'bs=4k'], capture_output=True)
        self.assertEqual(shutil.disk_usage(FOLDER).free, 0)

    def job(self, kind, *command):
        RUNNING_JOB.mkdir(parents=True)
        try:
            node.run(self.runner, 'unit-main', 'web', kind, *command)
        finally:
            node.run(self.runner, 'unit-end', 'web')
            shutil.rmtree(RUNNING_JOB)

    def task(self, task, *words):
        self.job(jobs.KINDS.get(task, 'restore'), ROOT / 'usr/local/sbin/bascule-backup', FOLDER, 'token', task, *words)
        self.assertRegex(node.read(node.RUN / 'token/outcome'), '^ok')

    def boots_with(self, letter):
        self.assertTrue(starts())
        node.run('qemu-io', '-r', '-c', f'read -P {ord(letter)} 0 1', OVERLAY if OVERLAY.exists() else DISK)

    def test_jobs(self):
        for state, letter, *task in (('snapshot', 'a', 'snapshot-revert'), ('lost', 'a', 'snapshot-revert'),
                                     ('snapshot', 'b', 'snapshot-delete'), ('half', 'b', 'snapshot-delete'),
                                     ('guard', 'a', 'snapshot-delete'), ('fetched', 'a', 'delete-replaced'),
                                     ('fetched', 'r', 'commit', '20270101-020000'),
                                     ('two-dates', 'b', 'snapshot-delete')):
            with self.subTest(state=state, task=task):
                self.fill(state)
                self.task(*task)
                self.boots_with(letter)

    @unittest.skipUnless(shutil.which('restic') and shutil.which('nbdcopy'), 'restic or nbdcopy is missing')
    def test_unfinished_restore(self):
        prepare('plain')
        put('etc/corosync/authkey', 'only for tests')
        node.run(ROOT / 'usr/local/sbin/bascule-backup', 'init', 'password')
        self.task('backup', '')
        backup_id = node.read(node.RUN / 'token/outcome').split()[1]
        self.fill('unfinished')
        (FOLDER / 'restore.part').mkdir()
        DISK.rename(FOLDER / 'restore.part/disk.img')
        self.task('fetch', backup_id)
        self.task('commit', backup_id)
        self.boots_with('a')

    def test_starts(self):
        for state, letter in ('reverting', 'a'), ('swapping', 'r'), ('saved', 'a'):
            with self.subTest(state=state):
                self.fill(state, spare=False)
                self.boots_with(letter)
                self.assertEqual(asked('admit', FOLDER, 'no', RUNNING_JOB, 'snapshot-delete'), '')

    def test_move(self):
        stand_in('move', f'exec {sys.executable} {PROGRAM}/python/move.py "$@"')
        self.fill('moving')
        self.job('move', 'move', FOLDER, NEW)
        self.assertEqual(FOLDER.resolve(), NEW)
        self.boots_with('a')

    def test_full_destination(self):
        stand_in('move', f'exec {sys.executable} {PROGRAM}/python/move.py "$@"')
        self.fill('moving')
        node.run('mount', '-t', 'tmpfs', '-o', 'size=32k', 'none', NEW.parent)
        self.addCleanup(node.run, 'umount', '--lazy', NEW.parent)
        with self.assertRaisesRegex(node.Failure, 'No space left'):
            self.job('move', 'move', FOLDER, NEW)
        self.boots_with('a')
        self.job('move', 'move', FOLDER, NEW, 'abandon')
        self.assertEqual([*NEW.parent.iterdir()], [])
        self.boots_with('a')


if __name__ == '__main__':
    install()
    unittest.main()
