"""Checks the repository, and compares the VMs' records with it."""
import contextlib
import re
import subprocess
import time

import access
import node
import outcome
import repository
from node import DAY, Failure, Record, setting
from outcome import Outcome

DAMAGE = re.compile(r'repository contains errors|LoadIndex returned errors')
FREE_MIN_PERCENT = 5


def backups_with(trees: set[str]) -> list[repository.Backup]:
    """The pieces of a disk are in trees below that of its snapshot."""
    backups, snapshots = repository.inventory(), set()
    if any(backup.in_pieces for backup in backups):
        with contextlib.suppress(Failure):
            found = repository.restic('--no-lock', 'find', '--tree', *sorted(trees))
            snapshots = set(re.findall(r'snapshot ([0-9a-f]{8})', found))
    return [backup for backup in backups
            if trees & {*backup.trees}
            or snapshots & {snapshot[:8] for snapshot in backup.snapshots}]


def describe_damage(output: str) -> str:
    """restic names the trees that lack data, but not those that use a damaged file."""
    trees = set(re.findall(r'error for tree ([0-9a-f]{8})', output))
    if trees and (hit := [f'{each.domain} {each.id}' for each in backups_with(trees)]):
        return f'these backups lack data: {", ".join(hit)}'
    errors = [line for line in output.splitlines() if re.search('error|not match|not exist', line)]
    return errors[0]


def restic_check(*options: str) -> None:
    """Its lock would keep all backups out for hours. So it is only taken to confirm a finding, which another
    cluster's prune or a lost connection may have caused. The finding of a full check stands unless it is refuted,
    since the next daily check reads other data."""
    found = ''
    for locking in False, not node.is_read_only():
        if locking:
            repository.restic('unlock')
        done = subprocess.run(repository.command(f'--no-lock={not locking}', 'check', *options),
                              capture_output=True, errors='replace')
        if not done.returncode:
            return
        print(done.stdout, done.stderr, flush=True)
        if DAMAGE.search(done.stderr):
            found = done.stderr + done.stdout
        elif not found or '--read-data' not in options:
            raise repository.failure(done.stderr)
    raise Failure(describe_damage(found), 'damaged')


def align_records() -> None:
    """A VM's last backup counts only while this repository has all of it."""
    records = {domain: (folder, Record.load(folder)) for domain, folder in node.folders().items()}
    backups = [backup for backup in repository.backups() if backup.state != 'incomplete']
    for domain, (folder, record) in records.items():
        left = [backup for backup in backups if backup.domain == domain]
        if record.backup_time not in (0, *(backup.time for backup in left)) and Record.load(folder) == record:
            Record(max((backup.time for backup in left if backup.own), default=0), 0, record.error).save(folder)


def note_space() -> None:
    free = access.free_percent()
    if free is not None and free < FREE_MIN_PERCENT:
        outcome.fail('space', str(free))
    else:
        outcome.clear('space')


def check_all() -> list[object]:
    """Only this ends known damage."""
    access.require_known()
    restic_check('--read-data')
    Outcome.load('check').save('ok')
    align_records()
    note_space()
    return []


def check_part() -> None:
    """Reads one part of the data for each day since the last check, so that all are read within `check_days`."""
    access.require_known()
    note_space()
    align_records()
    last, parts = Outcome.load('check'), int(setting('check_days') or 30)
    days = round((time.time() - last.passed) / DAY) if last.passed else 1
    for _ in range(min(max(days, 1), parts)):
        restic_check(f'--read-data-subset={last.part % parts + 1}/{parts}',
                     f'--limit-download={int(setting("rate_limit") or 0) // 1024}')
        last.part += 1
    if not outcome.is_damaged():  # a restore may have found some meanwhile
        last.save('ok')
