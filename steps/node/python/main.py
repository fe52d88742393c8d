#!/usr/bin/python3
"""Backs up, restores, snapshots and clones the VMs of this cluster. Written by bascule (service/agents).

usage: bascule-backup list [VM]      its backups, or all
       bascule-backup forget VM ID   delete one, even if it has a label
       bascule-backup prune          delete those that `keep` does not cover
       bascule-backup schedule       back up the VMs that are due, as the timer does
       bascule-backup restic ARG...  run restic on the repository
"""
import signal
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

import access
import advice
import check
import clone
import expiry
import jobs
import node
import overlay
import pieces
import preview
import repository
import restore
import schedule
import snapshot
import take
from jobs import row
from node import RUN, Failure, Job


def print_rows(rows: Iterable[Iterable[object]]) -> None:
    for fields in rows:
        print(row(*fields))


def cancel(*_: object) -> None:
    raise jobs.CANCELLED


def main(words: list[str]) -> int | str | None:
    match words:
        case ['list'] | ['list', _]:
            access.require_known()
            print_rows(backup.listed() for backup in repository.backups(*words[1:]))
        case ['forget', domain, backup_id]:
            access.require_known()
            schedule.forget([repository.find(domain, backup_id, remains=True)])
        case ['prune']:
            schedule.prune()
        case ['schedule']:
            return 0 if jobs.run_schedule() else 1
        case ['restic', *arguments]:
            return subprocess.call(repository.command(*arguments))
        # The other commands are for the steps, bascule-job and the resource agent.
        case ['trust']:
            if login := repository.server():
                access.trust_server(*login[1:])
        case ['identify', password_file]:
            print(access.recognise(password_file))
        case ['pinned']:
            print(access.pinned_id())
        case ['pin']:
            access.require_known()
        case ['pin', found_id]:
            access.accept(found_id)
            check.align_records()
        case ['password', 'switch']:
            access.password_switch()
        case ['password', 'retire']:
            access.password_retire()
        case ['advice']:
            print_rows(advice.advice())
        case ['try-view']:
            pieces.try_view()
        case ['lacking-room']:
            print_rows(advice.lacking_room())
        case ['publish']:
            expiry.publish()
        case ['published']:
            return 0 if expiry.is_published() else 1
        case ['preview', domain, backup_id, target, lun, *points]:
            print_rows(preview.consequences(domain, backup_id, target, lun, dict(zip(points[::2], points[1::2]))))
        case ['init', password_file]:
            repository.restic('init', password=password_file)
        case ['supervise', token]:
            signal.signal(signal.SIGTERM, cancel)
            jobs.supervise(*(RUN / token / 'request').read_text().split('\n')[:-1])
        case ['run', domain, folder, token, task, *arguments]:
            result = jobs.attempt(jobs.work, Job(domain, Path(folder), token), task, arguments)
            node.replace(RUN / token / 'outcome', result)
        case ['clean', domain, folder, token, task, *arguments]:
            job = Job(domain, Path(folder), token)
            if task.startswith('snapshot'):
                snapshot.clean(job, task)
            jobs.clean(job)
            if task == 'clone':
                node.remove(clone.part_of(job, arguments[0]))
            if task == 'export':
                node.remove(restore.export_part(job, arguments[1]))
        case ['release', domain]:
            return 0 if take.release(domain, 3600) else 1
        case ['thaw', domain]:
            take.keep_thawing(domain)
        case ['swap', domain, folder]:
            restore.swap(domain, Path(folder))
        case ['needs', domain, folder, task]:
            print(jobs.needed_bytes(domain, Path(folder), task))
        case ['boot', domain, folder, stored]:
            node.replace(RUN / f'{domain}.xml', overlay.boot_definition(domain, Path(folder), Path(stored)))
        case _:
            return __doc__
    return 0


if __name__ == '__main__':
    node.prepare_process()
    RUN.mkdir(parents=True, exist_ok=True)
    try:
        sys.exit(main(sys.argv[1:]))
    except Failure as failure:
        sys.exit(row(failure.kind, failure))
