"""Fixed cases for the backups of elm, a guest that writes. hv-5, which is no member, is the SFTP server."""
import contextlib
import os
import re
import shutil
import subprocess

import clusterfile
import machines
from admin import FILE, SECRETS, Command
from machines import LIVE, on, read, until

SERVER = 'hv-5'
SFTP = 'sftp:root@192.0.2.105:/srv/vms'
# Every node has this mount.
SHARED, FOLDER = LIVE / 'packages', '/bed/packages/backups'
ELM = LIVE / 'share/elm'
RELEASE_LIMIT_S = 30

# Holds a backup in the middle of its first disk.
HELD_RESTIC = '''#!/bin/bash
[[ $* = *--stdin* && -e /bed/packages/hold ]] || exec /usr/bin/restic "$@"
cd /bed/packages
exec /usr/bin/restic "$@" < <(head -c 4M; : >held; while [ -e hold ]; do sleep 0.2; done; cat)
'''
# Puts the scratch files on a file system of their own, since the bed's LUN shares its space with the nodes.
CRAMPED_VIRSH = '''#!/bin/sh
[ "$1" != backup-begin ] || mount -t tmpfs -o size=48m,mode=711 none /vm/elm/backup.scratch
exec /usr/bin/virsh "$@"
'''


def command(run, text, code=0, saying=''):
    return ended(run, Command(text.split()), code, saying)


def ended(run, started, code, saying=''):
    started.finish(900)
    run.expect(started.code == code and saying in started.text,
               f'"{" ".join(started.words)}" exits with {started.code}: {started.errors()}')
    return started


def apply(run, code=0, saying='', **settings):
    with clusterfile.edit(FILE) as sections:
        sections['backup'] = {'incremental': 'no', 'single_files': 'no', **settings}  # the bed has no FUSE
    return command(run, 'apply --only=cluster/backup,cluster/repository', code, saying)


def use_folder(run):
    if clusterfile.load(FILE).get('backup', 'repository', fallback='') != FOLDER:
        apply(run, repository=FOLDER)


def use_on_demand(run):
    """A scheduled backup would make that of a step fail as busy. Returns True if the file had no [backup] yet."""
    if clusterfile.load(FILE).has_section('backup'):
        return False
    with clusterfile.edit(FILE) as sections:
        for vm in run.state.vms:
            sections[f'vm {vm}']['backup'] = 'no'
    use_folder(run)
    for node in run.state.nodes:  # The bed has no timers.target, which would start it after a reboot.
        on(node, 'systemctl add-wants multi-user.target bascule-backup.timer', check=True)
    return True


def start_server():
    machines.set_power(SERVER, True)
    machines.await_boot(SERVER)
    on(SERVER, 'mountpoint /srv || mount -t tmpfs -o size=64m none /srv', check=True)
    return on(SERVER, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub').split()[1]


def authorise(text):
    keys = '\n'.join(re.findall(r'ssh-ed25519 \S+ backup@hv-\d', text))
    on(SERVER, f"echo '{keys}' >/root/.ssh/authorized_keys", check=True)


def use_sftp(run):
    host_key = start_server()
    if not clusterfile.load(FILE).has_section('backup'):
        use_folder(run)
    authorise(''.join(on(node, 'cat /etc/bascule/backup/id_ed25519.pub') for node in run.state.nodes))
    if clusterfile.load(FILE)['backup']['repository'] != SFTP:
        apply(run, repository=SFTP, host_key=host_key)


def listed(run):
    return [event['id'] for event in command(run, 'restore elm --list').events('backup')]


def write(run):
    """The number of a newly confirmed write."""
    run.expect(until(lambda: run.guests.ask('elm'), 90), 'elm does not answer')
    return run.guests.confirmed['elm']


@contextlib.contextmanager
def wrapped(node, program, text):
    (SHARED / program).write_text(text)
    on(node, f'install /bed/packages/{program} /usr/local/bin', check=True)
    try:
        yield
    finally:
        on(node, f'rm /usr/local/bin/{program}')


@contextlib.contextmanager
def held_backup(run, *options):
    (SHARED / 'held').unlink(missing_ok=True)
    (SHARED / 'hold').touch()
    try:
        with wrapped(run.state.vms['elm'], 'restic', HELD_RESTIC):
            started = Command(['backup', '--vm=elm', *options])
            until(lambda: (SHARED / 'held').exists() or not started.running(), 300)
            if not started.running():
                ended(run, started, None)
        yield started
    finally:
        (SHARED / 'hold').unlink(missing_ok=True)


def released(run):
    """The guest writes, has not booted, and has no job that would keep it from migrating."""
    def free():
        return 'None' in on(run.state.vms['elm'], 'virsh domjobinfo elm') and run.guests.ask('elm')

    run.expect(until(free, RELEASE_LIMIT_S, 1) == run.state.boots['elm'], 'elm is held up by its backup, or has booted')


@contextlib.contextmanager
def failing(run):
    """The backup inside is not listed, and the next one works."""
    before = listed(run)
    yield
    new = command(run, 'backup --vm=elm').events('backup')[0]['id']
    run.expect(listed(run) == [new, *before], 'a partial backup is listed')
    run.expect(not (ELM / 'backup.scratch').exists(), 'scratch files are left')


def last_write(disk):
    return max(map(int, re.findall(rb'bascule-guest (\d+)', disk.read_bytes())))


def add_noise():
    """Writes new data to a part of the disk that the guest does not use."""
    noise = os.urandom(1 << 20)
    with (ELM / 'disk.img').open('r+b') as disk:
        os.pwrite(disk.fileno(), noise, 8 << 20)
    return noise


def round_trip(run):
    """The backup has every write before its start, and none of those during it."""
    confirmed = write(run)
    with held_backup(run, '--label=instant') as started:
        later = write(run)
    ended(run, started, 0)
    released(run)
    shutil.rmtree(SHARED / 'copy', ignore_errors=True)
    command(run, 'restore elm --to=/bed/packages/copy')
    run.expect(last_write(SHARED / 'copy/disk.img') == confirmed, f'the backup does not end with write {confirmed}')
    noise = add_noise()
    command(run, 'restore elm --from=instant --confirm=elm')
    run.expect(noise not in (ELM / 'disk.img').read_bytes(), 'the disk is not restored')
    run.expect(last_write(ELM / 'disk.img.before') > later, 'the replaced disk is lost')
    run.guests.confirmed['elm'] = confirmed
    run.state = run.look()
    run.expect(not run.state.failed_actions, 'elm has failed to start on a node')


def backup_folder(run):
    apply(run, 1, 'system disk', repository='/srv/backups')
    (SHARED / 'link').unlink(missing_ok=True)
    (SHARED / 'link').symlink_to('/vm')
    apply(run, 1, 'on a LUN', repository='/bed/packages/link/backups')
    apply(run, 1, 'not the same repository', repository='/run/backups')
    use_folder(run)
    round_trip(run)
    for node in run.state.nodes:
        password = read(SECRETS).split()[-1]
        found = on(node, f'grep -rlF {password} /etc /run/bascule* /var/log /var/lib/bascule').split()
        run.expect(found == ['/etc/bascule/backup/password'], f'{node} has the password in {found}')
        run.expect(password not in read(LIVE / 'transcript'), 'bascule has printed the password')


def backup_sftp(run):
    host_key = start_server()
    authorise('')
    shown = apply(run, 1, f'host_key = {host_key}', repository=SFTP).text
    apply(run, 1, 'which is not host_key', repository=SFTP, host_key='SHA256:' + 'A' * 43)
    apply(run, 1, 'refuses the key', repository=SFTP, host_key=host_key)
    authorise(shown)
    apply(run, repository=SFTP, host_key=host_key)
    round_trip(run)


def backup_schedule(run):
    """Without the admin host, each VM that is due gets one backup, running or not."""
    use_folder(run)
    run.take('stop oak')
    for vm in run.state.vms:
        (LIVE / 'share' / vm / 'backup.last').write_text('1000000000 0 \n')
    run.expect([trouble['id'] for trouble in run.status()['troubles']].count('backup') == 3, 'status misses no backup')
    before = listed(run)
    for node in run.state.nodes * 2:
        on(node, 'systemctl start bascule-backup', check=True)
    run.expect(listed(run)[1:] == before, 'elm has not got exactly one backup')
    run.expect(all(vm['backups_missed'] == 0 for vm in run.status()['vms']), 'a VM was left out')


def backup_drill(run):
    """elm is stopped, so a frame on the LAN with its MAC address could only be from the copy."""
    use_folder(run)
    command(run, 'backup --vm=elm')
    run.take('stop elm')
    mac = re.search(r'mac address="(.*?)"', read(ELM / 'elm.xml'))[1]
    subprocess.run(['ip', 'link', 'set', 'net1', 'type', 'bridge', 'fdb_flush'], check=True)
    disk = (ELM / 'disk.img').read_bytes()
    command(run, 'drill restore --vm=elm', saying='boot_ms')
    run.expect(mac not in subprocess.check_output(['bridge', 'fdb'], text=True), 'the copy has reached the LAN')
    run.expect((ELM / 'disk.img').read_bytes() == disk, "the copy has written to elm's disk")
    initrd = (ELM / 'initrd').read_bytes()
    (ELM / 'initrd').write_bytes(bytes(512))
    command(run, 'backup --vm=elm')
    (ELM / 'initrd').write_bytes(initrd)
    command(run, 'drill restore --vm=elm --timeout=30', 1, 'the guest')
    run.expect(not (ELM / 'restore.drill').exists(), 'the copy is left')
    run.expect('restore' in [trouble['id'] for trouble in run.status()['troubles']], 'status hides the failed drill')
    command(run, 'repository --dismiss')


def backup_drain(run):
    use_folder(run)
    with failing(run), held_backup(run) as started:
        run.take(f'drain {run.state.vms["elm"]}')
        ended(run, started, 1, 'cancelled')
        released(run)


def backup_killed(run):
    use_folder(run)
    with failing(run), held_backup(run) as started:
        on(run.state.vms['elm'], 'systemctl kill --signal=KILL bascule-job-elm')
        released(run)
        ended(run, started, 1, 'killed')


def backup_node_dies(run):
    use_folder(run)
    with failing(run), held_backup(run) as started:
        run.take(f'fail power {run.state.vms["elm"]}')
        ended(run, started, 4)


def backup_lun_full(run):
    """First the room runs low. Then it runs out between two polls, and QEMU pauses the guest."""
    use_folder(run)
    node, space = run.state.vms['elm'], shutil.disk_usage(LIVE)
    with failing(run):
        with held_backup(run) as started:
            subprocess.run(['mount', '-o', f'remount,size={space.used + (200 << 20)}', '/run'], check=True)
            try:
                released(run)
            finally:
                subprocess.run(['mount', '-o', f'remount,size={space.total}', '/run'], check=True)
            ended(run, started, 1, 'more free space')
        # Only a write to a part that the backup has not yet copied aside needs room.
        with wrapped(node, 'virsh', CRAMPED_VIRSH), held_backup(run) as started:
            on(node, 'cat /dev/zero >/vm/elm/backup.scratch/filler')
            run.guests.ask('elm')
            released(run)
            ended(run, started, 1, 'paused by an I/O error')
            on(node, 'umount /vm/elm/backup.scratch', check=True)


def backup_repository_full(run):
    use_sftp(run)
    with failing(run):
        add_noise()
        with held_backup(run) as started:
            on(SERVER, 'cat /dev/zero >/srv/filler')
        released(run)
        ended(run, started, 1, 'backup server')
        on(SERVER, 'rm /srv/filler', check=True)


def backup_repository_gone(run):
    """The guest goes on writing while SSH waits for the server."""
    use_sftp(run)
    with failing(run):
        with held_backup(run) as started:
            machines.set_cable(SERVER, 'lan', False)
        write(run)
        ended(run, started, 1, 'backup server')
        released(run)
        machines.set_cable(SERVER, 'lan', True)


def backup_restore_cut(run):
    """The node of a restore has died in the middle of the swap. The next start completes it."""
    use_folder(run)
    run.take('stop elm')
    (ELM / 'restore.ready').mkdir()
    (ELM / 'disk.img').rename(ELM / 'restore.ready/disk.img')
    run.take('start elm')


def backup_without_vm(run):
    """As on a rebuilt cluster, elm has neither a resource nor a folder."""
    use_folder(run)
    write(run)
    command(run, 'backup --vm=elm')
    with clusterfile.edit(FILE) as sections:
        sections['vm elm']['state'] = 'erased'
    command(run, 'apply --only=machines,vm,ha --confirm=elm')
    run.expect(not ELM.exists(), 'files of the erased VM are left')
    with clusterfile.edit(FILE) as sections:
        del sections['vm elm']['state']
    command(run, 'restore elm --confirm=elm')
    command(run, 'apply --only=machines,vm,ha')
    run.state = run.look()


ALL = (backup_folder, backup_sftp, backup_schedule, backup_drill, backup_drain, backup_killed, backup_node_dies,
       backup_lun_full, backup_repository_full, backup_repository_gone, backup_restore_cut, backup_without_vm)
