"""A year in the life of a repository: the nodes' backup program with real restic, on nodes that are folders."""
import contextlib
import json
import os
import random
import re
import shutil
import subprocess
import time
import unittest
from pathlib import Path
from unittest import mock

from backupnode import FOLDER, ROOT, TOP, definition, put, stand_in

import access
import advice
import check
import download
import expiry
import jobs
import main
import node
import preview
import repository
import restore
import schedule
from node import MIB, Failure, Record
from outcome import Outcome

REPOSITORY = ROOT / 'repository'
HOOK = TOP / 'steps/node/hooks/10-restore.sh'
CLUSTER = ('<r><summary><current_dc with_quorum="true"/></summary>'
           '<nodes><node name="a" online="true" standby="false"/></nodes></r>')
noise = random.Random(1).randbytes


def configure(**more):
    keys = {'cluster': 'one', 'node': 'a', 'at': '00:00', 'keep': '1 last', 'check_days': 1, 'repository': REPOSITORY}
    put('etc/bascule/backup/settings', ''.join(f'{key} = {text}\n' for key, text in {**keys, **more}.items()))


def renew_key(key):
    put('etc/corosync/authkey', key)
    repository.own_origin.cache_clear()


def become(cluster):
    node.remove(repository.ORIGIN)
    node.remove(ROOT / 'vm' / repository.SHARED_ORIGIN)
    renew_key(cluster)


def define(*files, vm='web', **parts):
    put(f'etc/bascule/backup/vms/{vm}', 'memory = 64 MiB\nlun = vm\n')
    put(f'vm/{vm}/{vm}.xml', definition(*files, **parts).replace('web', vm))
    for file in files:
        (ROOT / 'vm' / vm / file).write_bytes(noise(MIB))


def in_this_process(job, task, *arguments):
    result = jobs.attempt(jobs.work, job, task, list(arguments))
    jobs.clean(job)
    return result


def run(task, *arguments, vm='web'):
    jobs.supervise(vm, str(ROOT / 'vm' / vm), 'token', task, *arguments)
    return node.read(node.RUN / 'token/result').rstrip('\n').split('\t')


def largest_pack():
    return max((REPOSITORY / 'data').glob('*/*'), key=lambda path: path.stat().st_size)


def rot(path, offset):
    path.chmod(0o600)
    with path.open('r+b') as file:
        os.pwrite(file.fileno(), b'rot', offset)


@contextlib.contextmanager
def locked_by(*words):
    """Another restic, which runs until the block ends."""
    with subprocess.Popen(repository.command(*words), stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) as other:
        while other.poll() is None and not any(len(path.name) == 64 for path in (REPOSITORY / 'locks').iterdir()):
            time.sleep(0.05)
        yield
        repository.interrupt(other)


def ids():
    return [backup.id for backup in repository.backups()]


def disk(name='disk.img'):
    return (FOLDER / name).read_bytes()


class Case(unittest.TestCase):
    def setUp(self):
        for path in REPOSITORY, ROOT / 'vm', access.PIN, node.SETTINGS / 'vms', repository.CACHE:
            node.remove(path)
        stand_in('bascule-job', f'[ $1 != folder ] || echo {ROOT}/vm/$2')
        stand_in('crm_mon', f"echo '{CLUSTER}'")
        self.enterContext(mock.patch('jobs.run_in_vm_job', in_this_process))
        configure()
        become('production')
        if not (ROOT / 'empty').exists():
            repository.restic('init', f'--repo={ROOT}/empty')
        shutil.copytree(ROOT / 'empty', REPOSITORY)
        define('disk.img')
        expiry.publish()
        self.clock = int(time.time()) - 600
        self.enterContext(mock.patch('repository.new_id', self.next_id))

    def next_id(self):
        self.clock += 1
        return time.strftime(repository.ID_FORMAT, time.gmtime(self.clock))

    def does(self, *task, **more):
        result = run(*task, **more)
        self.assertEqual(result[0], 'ok', result)
        return result[1:]

    def back_up(self, vm='web'):
        return self.does('backup', '', vm=vm)[0]

    def restore(self, backup_id):
        self.does('fetch', backup_id)
        self.does('commit', backup_id)

    def back_up_as_released(self):
        """As 11c0932 stored it, with two disks."""
        backup_id, files = self.next_id(), ROOT / 'files'
        store = ['backup', '--json', '--quiet', '--host=one', '--tag=vm=web', f'--tag=backup={backup_id}']
        manifest = json.loads((TOP / 'tests/steps/vmbackup-manifest-1.json').read_text()) | {'disks': []}
        for name in 'disk.img', 'disk.data.raw':
            said = repository.restic(*store, '--tag=bascule=disk', '--stdin', '--stdin-filename', name, text='old')
            manifest['disks'].append({'file': name, 'bytes': 3, 'snapshot': json.loads(said)['snapshot_id']})
        put(files / 'manifest.json', json.dumps(manifest))
        put(files / 'web.xml', definition('disk.img', 'disk.data.raw'))
        for folder in files, FOLDER:
            put(folder / 'backup.series', 'first')
        repository.restic(*store, '--tag=bascule=manifest', '--tag=series=first', '.', folder=files)
        return backup_id


class Damage(Case):
    def test_found_and_repaired(self):
        old = self.back_up()
        pack = largest_pack()
        rot(pack, 5000)
        define('disk.img')
        new = self.back_up()
        self.assertEqual(jobs.maintain_repository(0.1), {'damaged'})
        self.assertRaisesRegex(Failure, 'nothing expires', schedule.prune)

        pack.unlink()
        repository.restic('rebuild-index')
        self.assertEqual(run('check'), ['damaged', f'these backups lack data: web {old}'])
        node.remove(ROOT / 'vm/.backup')
        self.assertEqual(run('fetch', old)[0], 'damaged')
        self.assertEqual((Outcome.load('check').state, Outcome.load('restore.web').state), ('damaged', 'failed'))
        schedule.forget([repository.find('web', old)])
        self.does('check')
        self.restore(new)
        self.assertEqual((Outcome.load('check').state, Outcome.load('restore.web').state), ('ok', 'ok'))

    def test_found_beside_a_backup(self):
        self.back_up()
        rot(largest_pack(), 5000)
        with locked_by('backup', '--quiet', '--stdin'):
            self.assertEqual(run('check')[0], 'damaged')

    def test_in_a_manifest(self):
        backup_id = self.back_up()
        for pack in (REPOSITORY / 'data').glob('*/*'):
            if pack.stat().st_size < 5000:
                rot(pack, 60)
        node.remove(repository.CACHE)
        self.assertRaises(Failure, preview.contents, 'web', backup_id)
        self.assertEqual(Outcome.load('check').state, 'damaged')

    def test_remains_can_be_forgotten(self):
        backup_id = self.back_up()
        repository.restic('forget', repository.find('web', backup_id).manifest)
        self.assertRaises(Failure, repository.find, 'web', backup_id)
        main.main(['forget', 'web', backup_id])
        self.assertEqual(repository.inventory(), [])

    def test_only_the_same_work_clears_a_failure(self):
        def state_after(task, kind):
            jobs.record(node.Job('web', FOLDER, 'token'), task, kind, 'why')
            return Outcome.load('restore.web').state

        results = ('extract', 'other'), ('extract', 'ok'), ('fetch', 'other'), ('extract', 'ok'), ('drill', 'ok')
        self.assertEqual([state_after(*result) for result in results], ['files', 'ok', 'failed', 'failed', 'failed'])

    def test_parts_rotate_and_catch_up(self):
        configure(check_days=3)
        with mock.patch('check.restic_check') as restic_check:
            check.check_part()
            with mock.patch('time.time', return_value=time.time() + 9 * node.DAY):
                check.check_part()
        self.assertEqual([call.args[0][-3:] for call in restic_check.mock_calls], ['1/3', '2/3', '3/3', '1/3'])

    def test_failed_prune(self):
        with mock.patch('check.restic_check'), mock.patch('schedule.forget', side_effect=Failure('no space')):
            jobs.maintain_repository(0.1)
        self.assertEqual(Outcome.load('prune').text, 'no space')


class Identity(Case):
    def test_vanished_or_different(self):
        access.require_known()
        node.remove(REPOSITORY)
        self.assertRegex(run('backup', '')[1], 'has vanished')
        repository.restic('init')
        self.assertRegex(run('backup', '')[1], 'not the repository that it was')
        self.assertEqual(Outcome.load('check').state, 'failed')

    def test_refused_key_that_restic_does_not_report(self):
        configure(repository='sftp:backup@127.0.0.1:/repository')
        self.addCleanup(node.remove, ROOT / 'bin/ssh')
        stand_in('ssh', 'grep -qx restic /proc/$PPID/comm || echo "Permission denied (publickey)." >&2; exit 255')
        with self.assertRaises(Failure) as caught:
            access.identify('password')
        self.assertEqual(caught.exception.kind, 'login')

    def test_copy_of_a_released_backup(self):
        old = self.back_up_as_released()
        configure(repository=ROOT / 'copy')
        repository.restic('init')
        repository.restic('copy', f'--from-repo={REPOSITORY}', f'--from-password-file={node.SETTINGS}/password')
        [backup] = repository.backups()
        self.assertEqual((backup.state, backup.own), ('sound', True))
        node.remove(FOLDER)
        self.restore(old)
        self.assertEqual(disk(), b'old')
        repository.restic('forget', backup.disks['disk.data.raw'])
        [backup] = repository.backups()
        self.assertEqual((backup.state, backup.own), ('incomplete', False))
        check.align_records()
        self.assertEqual(Record.load(FOLDER).backup_time, 0)

    def test_plain_forget(self):
        define('disk.img', vm='db')
        self.back_up('db')
        self.back_up()
        repository.restic('forget', '--keep-last=1')
        self.assertEqual([backup.state for backup in repository.backups()], ['sound'] * 2)

    def test_rehearsal(self):
        real = self.back_up()
        become('rehearsal')
        node.remove(FOLDER)
        configure(read_only='yes')
        self.restore(real)
        self.assertEqual(run('backup', '')[0], 'input')
        self.assertRaisesRegex(Failure, 'read-only', schedule.forget, [])
        configure()
        stale = self.back_up()
        schedule.prune()
        self.assertEqual(ids(), [stale, real])
        self.does('take-over')
        schedule.prune()
        self.assertEqual(ids(), [stale])

    def test_node_that_was_away(self):
        taken = [self.back_up() for _ in range(3)]
        configure(keep='2 last')
        expiry.publish()
        configure(keep='1 last')
        schedule.prune()
        self.assertEqual(ids(), [taken[2], taken[1]])

    def test_new_corosync_key(self):
        become('released')  # which stored no origin
        self.back_up()
        expiry.publish()
        node.remove(repository.ORIGIN)  # as on a node that joins later
        renew_key('another')
        new = self.back_up()
        schedule.prune()
        self.assertEqual(ids(), [new])

    def test_password(self):
        old = node.read(node.SETTINGS / 'password')
        self.addCleanup(put, node.SETTINGS / 'password', old)
        put(node.SETTINGS / 'old', old)
        put(node.SETTINGS / 'password.new', 'another\n')
        access.password_switch()
        self.assertTrue(access.key_of('old'))
        access.password_retire()
        self.assertEqual((access.key_of('old'), node.read(node.SETTINGS / 'password')), ('', 'another\n'))


class Restores(Case):
    def test_consequences(self):
        define('disk.img', 'disk.gone.raw', 'disk.big.raw')
        put('etc/bascule/backup/vms/web', 'memory = 64 MiB\nlun = vm\nbackup_exclude = big\n')
        backup_id, then = self.back_up(), disk()
        define('disk.img', 'disk.big.raw', more='<vcpu>4</vcpu>')
        now, big = disk(), disk('disk.big.raw')
        rows = list(preview.consequences('web', backup_id, 'web', '', {'vm': str(FOLDER.parent)}))
        self.assertEqual([f'{row[2]} {row[3].split("=")[0]}' for row in rows if row[0] == 'settings'], [
            'backup disk:disk.img', 'backup disk:disk.gone.raw', 'defined disk:disk.img', 'defined disk:disk.big.raw'])
        self.assertEqual(run('put-back')[0], 'input')
        self.restore(backup_id)
        self.assertEqual((disk(), disk('disk.big.raw')), (then, big))
        self.does('put-back')
        self.does('commit', restore.REPLACED)
        self.assertEqual((disk(), disk('disk.img.before'), len(restore.replaced_files(FOLDER))), (now, then, 2))
        self.does('delete-replaced')
        self.assertEqual((disk(), restore.replaced_files(FOLDER)), (now, []))

    def test_without_room(self):
        def spare_bytes(_):
            return MIB * 3 // 2 - sum(path.stat().st_size for path in FOLDER.rglob('disk*'))

        backup_id, then = self.back_up(), disk()
        define('disk.img')
        self.enterContext(mock.patch('node.spare_bytes', spare_bytes))
        self.assertEqual(next(advice.advice()), ('no-second-copy', FOLDER.parent, 'web'))
        self.assertEqual(run('fetch', backup_id)[0], 'room')
        self.assertRegex(run('overwrite', backup_id)[1], 'not been verified')
        self.does('verify', backup_id)
        with mock.patch('download.write_disk', side_effect=jobs.CANCELLED):
            run('overwrite', backup_id)
        self.assertEqual(subprocess.call(['sh', HOOK, 'pre-start', 'web', FOLDER]), 1)
        self.assertRegex(run('backup', '')[1], 'unfinished')
        self.assertTrue(restore.is_awaited(repository.Backup('web', backup_id)))
        self.restore(backup_id)
        self.assertEqual((disk(), subprocess.call(['sh', HOOK, 'pre-start', 'web', FOLDER])), (then, 0))

    def test_copy(self):
        define('disk.img', more='<genid>1</genid>', devices=f"""
            <interface type="bridge"><mac address="00:50:56:00:00:01"/></interface>
            <disk device="cdrom"><source file="{FOLDER}/disk.sda.img"/></disk>""")
        backup_id = self.back_up()
        self.does('create', backup_id, 'web', vm='twin')
        text = node.read(ROOT / 'vm/twin/twin.xml')
        self.assertNotRegex(text, r'\bweb\b|>1<|00:50:56:00|sda')
        self.assertIn('<link state="down"/>', text)
        self.assertIn(re.search('<uuid>(.*?)<', text)[1], node.read(ROOT / 'vm/twin/hardware'))
        self.assertEqual(disk('../twin/disk.img'), disk())
        self.assertRegex(run('create', backup_id, 'web', vm='twin')[1], 'not empty')
        self.does('export', backup_id, str(ROOT / 'export'))
        self.assertNotIn(str(FOLDER), node.read(Path(ROOT, 'export/web.xml')))

    def test_no_prune_meanwhile(self):
        (FOLDER / 'disk.img').write_bytes(bytes(8 * MIB))
        backup = repository.find('web', self.back_up())
        for _ in download.readers(backup, {'disks': [{'file': 'disk.img'}]}):
            self.assertRaisesRegex(Failure, 'already locked', schedule.forget, [backup])

    def test_not_during_a_prune(self):
        (FOLDER / 'disk.img').write_bytes(noise(4 * MIB))
        backup = repository.find('web', self.back_up())
        with locked_by('check', '--read-data', '--limit-download=16'):
            self.assertRaisesRegex(Failure, 'already locked', list, download.readers(backup, {'disks': [{
                'file': 'disk.img'}]}))

    def test_sizes_and_deleted_disks(self):
        def rows():
            return list(preview.consequences('web', older, 'web', '', {'vm': str(FOLDER.parent)}))

        older = self.back_up()
        define('disk.img', 'disk.data.raw')
        (FOLDER / 'disk.img').write_bytes(bytes(3 * MIB))
        self.assertEqual([row[2:] for row in rows()[-3:-1]],
                         [('backup', f'disk:disk.img={MIB}'), ('defined', f'disk:disk.img={3 * MIB}')])
        put(FOLDER / 'restore.unfinished', '20270101-000000\n')
        (FOLDER / 'disk.data.raw').unlink()
        self.assertRaisesRegex(Failure, 'disk.data.raw was deleted', rows)

    def test_long_night(self):
        configure(rate_limit=10)
        self.assertEqual(list(advice.advice()), [('night', '00:00', '05:08+1'), ('long-night', 30)])


unittest.main()
