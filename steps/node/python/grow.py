#!/usr/bin/python3
"""Grows a raw disk, as a job of bascule-job: grow.py run|clean DOMAIN FILE BYTES."""
import os
import sys
from pathlib import Path

import blockjob
import node
from blockjob import CHUNK_BYTES, virsh
from folder import Task
from node import StepJob


def allocate_ahead(job: StepJob, disk: Path, wanted_bytes: int) -> None:
    first = disk.stat().st_size
    job.total_bytes = wanted_bytes - first
    for offset in range(first, wanted_bytes, CHUNK_BYTES):
        length = min(CHUNK_BYTES, wanted_bytes - offset)
        node.run('fallocate', '--keep-size', f'--offset={offset}', f'--length={length}', disk, seconds=node.DAY)
        job.done_bytes += length
        job.report_progress()


def grow(job: StepJob, disk: Path, wanted_bytes: int) -> None:
    """Both blockresize and truncate would also shrink."""
    node.admit(job.domain, job.folder, Task.GROW)
    if not blockjob.is_sparse(disk):
        allocate_ahead(job, disk, wanted_bytes)
    drives = {} if node.live_status(job.domain) is None else blockjob.drives(job.domain)
    targets = [blockjob.target_of(drive) for path, drive in drives.items() if path.resolve() == disk.resolve()]
    if targets:
        if int(virsh('domblkinfo', job.domain, targets[0]).partition('Capacity:')[2].split()[0]) < wanted_bytes:
            virsh('blockresize', job.domain, targets[0], f'{wanted_bytes}B')
    elif disk.stat().st_size < wanted_bytes:
        os.truncate(disk, wanted_bytes)
    node.sync(disk)


if __name__ == '__main__' and sys.argv[1] == 'run':
    with node.step_job(sys.argv[2], Path(sys.argv[3]).parent) as own:
        grow(own, Path(sys.argv[3]), int(sys.argv[4]))
