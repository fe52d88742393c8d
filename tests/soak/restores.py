"""Fixed cases for the repository and for the restores of elm, as docs/backup.md and docs/restore.md describe them."""
import contextlib
import os
import re
import shutil
import subprocess
from pathlib import Path

import clusterfile
import machines
from admin import FILE, SECRETS, Command
from backups import (ELM, FOLDER, SHARED, add_noise, apply, command, ended, last_write, listed, use_folder, wrapped,
                     write)
from cases import case
from machines import LIVE, on, read, until

OFFSITE = '/bed/packages/offsite'
# Stops at the disk of a VM whose current one has been deleted.
STALLED_RESTIC = """#!/bin/bash
[[ $* = *dump* && -e /vm/elm/restore.unfinished ]] && exec sleep 600
exec /usr/bin/restic "$@"
"""


def troubles(run):
    return ' '.join(trouble['text'] for trouble in run.status()['troubles'])


def nightly(run):
    """As if the last check had been yesterday's."""
    (LIVE / 'share/.backup/check').unlink(missing_ok=True)
    for node in run.state.nodes:
        on(node, 'systemctl start bascule-backup')


def packs():
    return set((SHARED / 'backups/data').glob('*/*'))


def back_up_new_data(run):
    """Returns the pack with those data."""
    before = packs()
    add_noise()
    command(run, 'backup --vm=elm')
    return max(packs() - before, key=lambda pack: pack.stat().st_size)


def damage(run, pack):
    with pack.open('r+b') as file:
        os.pwrite(file.fileno(), b'rot', pack.stat().st_size // 2)
    notify = ['status', f'--notify=printenv BASCULE_NEW >{LIVE}/alert']
    Command(notify).finish(120)
    nightly(run)
    Command(notify).finish(120)
    run.expect('DAMAGED' in read(LIVE / 'alert'), f'no alert: {troubles(run)}')


def goes_on_from(run, confirmed):
    run.guests.confirmed['elm'] = confirmed
    run.state = run.look()
    run.expect(write(run) > confirmed, 'elm has lost a write from before its backup')


@case
def repository_repair(run):
    apply(run, repository=FOLDER, keep='1 last', check_days='1')
    pack = back_up_new_data(run)
    back_up_new_data(run)
    before = listed(run)
    damage(run, pack)
    run.expect(listed(run) == before, 'a backup has expired in spite of the damage')
    run.expect(pack.name[:8] in on('hv-1', 'bascule-backup restic check --read-data 2>&1'), 'the pack is not named')
    pack.unlink()
    on('hv-1', 'bascule-backup restic rebuild-index', check=True)
    command(run, 'backup --vm=elm')
    for lost in set(re.findall(r'\w+ \d{8}-\d{6}', command(run, 'repository --check', 1, 'lack data').text)):
        on('hv-1', f'bascule-backup forget {lost}', check=True)
    command(run, 'repository --check')
    apply(run, repository=FOLDER, keep='1 last', drill_days='7')
    (LIVE / 'share/.backup/prune').unlink(missing_ok=True)
    nightly(run)
    run.expect(not troubles(run) and len(listed(run)) < len(before), f'nothing expires: {troubles(run)}')
    run.expect(any(vm['restore_drill_at'] for vm in run.status()['vms']), 'no drill has run')
    apply(run, repository=FOLDER)


@case
def repository_vanished(run):
    use_folder(run)
    command(run, 'backup --vm=elm')
    shutil.rmtree(SHARED / 'backups')
    command(run, 'backup --vm=elm', 1, 'has vanished')
    run.expect('has vanished' in troubles(run), 'status does not say so')
    refusal = Command(['apply', '--only=cluster/repository']).finish(300)
    run.expect(refusal.code and not (SHARED / 'backups').exists(), 'apply has made an empty repository')
    command(run, f'repository --replace --confirm=bed --secrets={SECRETS}')
    run.expect(not any(vm['backup_at'] for vm in run.status()['vms']), 'a lost backup still counts')
    command(run, 'backup --vm=elm')


@case
def repository_password(run):
    use_folder(run)
    old = read(SECRETS).split()[-1]
    for new, code in ('another-for-the-bed', 1), (old, 0):
        SECRETS.write_text(f'backup.password = {old}\nbackup.new_password = {new}\n')
        command(run, f'repository --change-password --secrets={SECRETS}')
        command(run, f'repository --test-password --secrets={SECRETS}', code)
        for node in run.state.nodes:
            on(node, 'bascule-backup list', check=True)
    run.expect('for-the-bed' not in read(LIVE / 'transcript'), 'bascule has printed a password')


@case
def restore_put_back(run):
    use_folder(run)
    command(run, 'backup --vm=elm')
    confirmed = write(run)
    command(run, 'restore elm')
    command(run, 'restore elm --put-back')
    goes_on_from(run, confirmed)
    command(run, 'restore elm --delete-replaced')
    run.expect(not list(ELM.glob('*.before*')), 'replaced files are left')


@case
def restore_new(run):
    """A copy beside elm, and then elm after its removal."""
    use_folder(run)
    command(run, 'apply')
    confirmed = write(run)
    command(run, 'backup --vm=elm')
    command(run, 'restore elm --as=twin')
    node = next(vm['node'] for vm in run.status()['vms'] if vm['name'] == 'twin')
    twin = on(node, 'virsh dumpxml twin')
    identity = re.findall(r'(?:<uuid>|mac address=")([^<"]+)', read(ELM / 'elm.xml'))
    run.expect("<link state='down'/>" in twin, 'the copy is connected')
    run.expect(not any(text in twin for text in (*identity, '/elm')), 'the copy shares something with elm')
    run.expect(last_write(ELM / '../twin/disk.img') >= confirmed, 'the copy lacks a write')
    command(run, 'remove twin --disks --confirm=bed')
    command(run, 'remove elm --disks')
    command(run, 'restore elm')
    run.expect(all(text in read(ELM / 'elm.xml') for text in identity), 'elm has another identity')
    goes_on_from(run, confirmed)
    command(run, 'check')


@contextlib.contextmanager
def full_lun():
    """The holes of a disk count as taken. The bed's free space varies, so elm's is made larger than that."""
    os.truncate(ELM / 'disk.img', 512 << 20)
    filler = LIVE / 'share/oak/disk.filler.raw'
    filler.touch()
    os.truncate(filler, shutil.disk_usage(LIVE).free - (896 << 20))
    try:
        yield
    finally:
        filler.unlink()


@case
def restore_overwrite(run):
    """The node loses its power after the disks were deleted."""
    use_folder(run)
    confirmed = write(run)
    run.take('stop elm')
    with full_lun():
        command(run, 'backup --vm=elm')
        command(run, 'check --only=cluster/repository', 0, 'second copy of elm')
        command(run, 'restore elm', 7, 'overwrite-elm')
        with wrapped('hv-1', 'restic', STALLED_RESTIC):
            started = Command(['restore', 'elm', '--confirm=overwrite-elm'])
            run.expect(until(lambda: not (ELM / 'disk.img').exists(), 300), 'the disk is not deleted')
        machines.set_power('hv-1', False)
        ended(run, started, 4)
        machines.set_power('hv-1', True)
        machines.await_boot('hv-1')
        run.state = run.look()
        command(run, 'start elm', 7, 'unfinished')
        on('hv-2', 'crm_resource -r vm-elm --force-start')
        Command(['apply', '--only=vm']).finish(300)
        run.expect(not (ELM / 'disk.img').exists() and 'elm' not in run.look().qemus, 'elm runs, or has a new disk')
        command(run, 'restore elm')
    os.truncate(ELM / 'disk.img', 16 << 20)
    command(run, 'start elm')
    goes_on_from(run, confirmed)


def lose_cluster(nodes):
    """Only the cluster file and the off-site copy are left. The nodes are installed anew."""
    for node in nodes:
        machines.set_power(node, False)
    for folder in LIVE / 'share', SHARED / 'backups', FILE.parent / '.local', *(LIVE / node for node in nodes):
        shutil.rmtree(folder)
    (LIVE / 'share').mkdir()
    Path(f'{FILE}.pins').unlink(missing_ok=True)
    for node in nodes:
        subprocess.run(['ssh-keygen', '-f', LIVE / 'known_hosts', '-R', f'192.0.2.10{node[-1]}'], capture_output=True)
        subprocess.run([Path(__file__).with_name('node.sh'), node[-1]], check=True)
        machines.set_power(node, True)
    for node in nodes:
        machines.await_boot(node)


@case
def disaster(run):
    apply(run, repository=FOLDER, keep='7 daily', check_days='1')
    confirmed, others = write(run), dict(run.guests.confirmed)
    pack = back_up_new_data(run)
    for vm in set(run.state.vms) - {'elm'}:
        command(run, f'backup --vm={vm}')
    write(run)
    restic = f'RESTIC_PASSWORD_FILE=$p RESTIC_FROM_PASSWORD_FILE=$p restic --no-cache -r {OFFSITE} --from-repo {FOLDER}'
    on('hv-1', f'p=/etc/bascule/backup/password; {restic} init --copy-chunker-params && {restic} copy', check=True)
    damage(run, pack)

    lose_cluster(run.state.nodes)
    with clusterfile.edit(FILE) as sections:
        sections['backup']['repository'] = OFFSITE
        sections['vm elm'].update(priority='9', apart='ash')
    command(run, 'apply', 1, 'elm would be created afresh, but has backups')
    run.expect(not list(LIVE.glob('share/*/disk.img')), 'a blank VM was created')
    found = command(run, 'repository').events('backup')
    run.expect(all('origin' in backup for backup in found), 'the new cluster takes the backups for its own')
    restored = command(run, f'restore {" ".join(sorted(run.state.vms))}')
    order = [backup['vm'] for backup in restored.events('backup')]
    run.expect(order[0] == 'elm', f'the VMs came back in the order {order}')
    before_second = re.split(r'"event": ?"backup"', restored.text)[0]
    run.expect('ha/start' in before_second, 'elm has waited for the other VMs')
    run.expect(last_write(ELM / 'disk.img') >= confirmed, 'the restored disk lacks a write')
    command(run, 'check', 0, 'should end at about')
    run.guests.confirmed.update(others)
    goes_on_from(run, confirmed)
    run.expect(set(run.state.qemus) == set(run.state.vms), 'a restored VM does not run')
    command(run, 'repository --take-over --confirm=bed')
    run.expect('"origin"' not in command(run, 'repository').text, 'the backups were not taken over')
    command(run, 'repository --check')
