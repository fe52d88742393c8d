#!/usr/bin/python3
"""Backs up and restores the VMs of this cluster. Written by bascule (cluster/backup).

usage: bascule-backup list VM        its backups
       bascule-backup forget VM ID   delete one, even if it has a label
       bascule-backup prune          delete those that `keep` does not cover
       bascule-backup schedule       back up the VMs that are due, as the timer does
       bascule-backup restic ARG...  run restic on the repository
"""
import contextlib
import os
import re
import subprocess
import sys
import time
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from xml.etree import ElementTree

import drill
import node
import repository
import restore
import schedule
import take
from node import DAY, PROGRAM, RUN, Failure, Job, Record

TASKS: dict[str, Callable[..., list[object]]] = {
    'backup': take.take, 'fetch': restore.fetch, 'commit': restore.commit, 'export': restore.export,
    'drill': drill.drill,
}
JOB_CODES = {
    75: Failure('the VM has another job, or is starting, stopping or moving', 'busy'),
    77: Failure('the VM still runs under the resource agent VirtualDomain', 'agent'),
}
CANCELLED = Failure('the job was cancelled or killed', 'cancelled')


def row(*fields: object) -> str:
    return '\t'.join(re.sub(r'[\t\n]', ' ', str(field)) or '-' for field in fields)


# ---- inside the VM's job (bascule-job) ----

def clean(job: Job) -> None:
    """Also removes what a job has left whose node died."""
    if not take.release(job.domain, 5):
        node.succeeds('systemd-run', '--collect', f'--unit=bascule-release-{job.domain}', PROGRAM, 'release',
                      job.domain)
        raise Failure('libvirt or the guest agent does not end the previous backup', 'busy')
    drill.discard(job.domain, job.folder)
    node.remove(job.folder / take.SCRATCH)
    if not restore.is_pending(job.folder):
        node.remove(job.folder / restore.PART)


def work(job: Job, task: str, arguments: list[str]) -> None:
    try:
        if (job.folder / 'moving').exists():
            raise Failure("the VM's move to another LUN is unfinished: run bascule apply")
        clean(job)
        if job.folder.exists() and node.live_status(job.domain) is None:
            restore.swap(job.domain, job.folder)
        result = row('ok', *TASKS[task](job, *arguments))
    except Failure as error:
        result = row(error.kind, error)
    except (OSError, ValueError, KeyError, ElementTree.ParseError) as error:
        result = row('other', f'{type(error).__name__}: {error}')
    node.replace(RUN / job.token / 'outcome', result)


# ---- around it ----

def supervise(domain: str, folder: str, token: str, task: str, *arguments: str) -> str:
    """Runs a task as the VM's job, and publishes its result after the clean-up. Returns "ok", or a Failure's kind."""
    (RUN / token).mkdir(parents=True, exist_ok=True)
    folder = node.run('bascule-job', 'folder', domain).rstrip('\n') or folder
    code = subprocess.call(['bascule-job', 'run', domain, task if task in ('backup', 'drill') else 'restore', PROGRAM,
                            folder, token, task, *arguments], stdin=subprocess.DEVNULL)
    refusal = JOB_CODES.get(code, CANCELLED)
    if code and refusal is CANCELLED:
        take.release(domain, 5)  # its clean-up may have been killed too
    result = node.read(RUN / token / 'outcome') or row(refusal.kind, refusal)
    kind, _, text = result.partition('\t')
    print(f'{task} of {domain}: {kind}: {text}', flush=True)
    if task == 'backup' and kind not in ('ok', 'busy'):
        with contextlib.suppress(OSError):  # the LUN may be full, or unmounted by now
            record = Record.load(Path(folder))
            record.error = text
            record.save(Path(folder))
    node.replace(RUN / token / 'result', result + '\n')
    if 'already locked' in text:
        repository.restic('unlock')  # only the locks of dead processes
    return kind


def run_schedule() -> bool:
    """The elected node tries all VMs, and bascule-job refuses those that run elsewhere."""
    slot = schedule.last_slot(datetime.now(), node.setting('at'))
    elected, results = schedule.is_elected(), set()
    for domain, folder in schedule.due(slot).items():
        if not elected and node.live_status(domain) is None:
            continue
        if Record.load(folder).backup_time < slot and not restore.is_pending(folder):
            node.remove(RUN / 'scheduled')
            results.add(supervise(domain, str(folder), 'scheduled', 'backup', ''))
    # Pruning locks the repository, so the other nodes get half a day to finish.
    if elected and node.setting('keep') and node.read(RUN / 'pruned') != str(slot):
        if not schedule.due(slot) or time.time() - slot > DAY / 2:
            schedule.prune()
            node.replace(RUN / 'pruned', str(slot))
    return results <= {'ok', 'busy'}


def main(words: list[str]) -> int | str | None:
    match words:
        case ['list', domain]:
            for backup in repository.backups(domain):
                print(row(*backup.fields()))
        case ['forget', domain, backup_id]:
            schedule.forget([repository.find(domain, backup_id)])
        case ['prune']:
            schedule.prune()
        case ['schedule']:
            return 0 if run_schedule() else 1
        case ['restic', *arguments]:
            return subprocess.call(repository.command(*arguments))
        # The other commands are for the steps, bascule-job and the resource agent.
        case ['trust']:
            if login := repository.server():
                repository.trust_server(*login[1:])
        case ['identify', password_file]:
            print(repository.identify(password_file))
        case ['init', password_file]:
            repository.restic('init', password=password_file)
        case ['supervise', token]:
            supervise(*(RUN / token / 'request').read_text().split('\n')[:-1])
        case ['run', domain, folder, token, task, *arguments]:
            work(Job(domain, Path(folder), token), task, arguments)
        case ['clean', domain, folder, token, task, *arguments]:
            job = Job(domain, Path(folder), token)
            clean(job)
            if task == 'export':
                node.remove(restore.export_part(job, arguments[1]))
        case ['release', domain]:
            return 0 if take.release(domain, 3600) else 1
        case ['swap', domain, folder]:
            restore.swap(domain, Path(folder))
        case _:
            return __doc__
    return 0


if __name__ == '__main__':
    os.umask(0o077)
    os.environ.update(LC_ALL='C.UTF-8', LIBVIRT_DEFAULT_URI='qemu:///system')
    RUN.mkdir(parents=True, exist_ok=True)
    try:
        sys.exit(main(sys.argv[1:]))
    except Failure as failure:
        sys.exit(row(failure.kind, failure))
