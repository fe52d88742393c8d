"""Switches a running guest to another file, for a move or a merge.

The guest is paused from before the pivot until the folder leads to the new file. Otherwise a power cut in between
would bring back the old file, and lose the writes since.
"""
import os
import re
import time
from collections.abc import Callable
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from node import DAY, MIB, Failure, Job, attribute, remove, run, succeeds, sync

Drives = dict[Path, Element]  # by the file that is on top
CHUNK_BYTES = 16 * MIB  # GFS2 holds up writes to a file while it allocates, so each call is short


def virsh(*words: str | Path) -> str:
    """Slow storage is waited for; the cluster can cancel the job."""
    return run('virsh', *words, seconds=7 * DAY)


def drives(domain: str, before: str = '') -> Drives:
    """The command `before` shares the connection, which shortens the guest's pause."""
    text = virsh(f'{before}dumpxml {domain}')
    found = ElementTree.fromstring(text[text.index('<domain'):]).findall('devices/disk')
    return {Path(attribute(drive, 'source', 'file')): drive for drive in found}


def target_of(drive: Element) -> str:
    return attribute(drive, 'target', 'dev')


def pause(domain: str, mark: Path) -> None:
    """A guest that was paused before gets no mark, and stays paused."""
    if 'paused' not in virsh('domstate', domain):
        mark.touch()
        virsh('suspend', domain)


def resume(domain: str, mark: Path) -> None:
    if mark.exists():
        if 'paused' in virsh(f'resume {domain}; domstate {domain}'):
            raise Failure('the guest could not be resumed')
        remove(mark)


def wait(job: Job, top: Path) -> None:
    """Until the other file has all data of this one."""
    before, size, began = job.done_bytes, top.stat().st_size, time.monotonic()
    while attribute(drive := drives(job.domain)[top], 'mirror', 'ready') != 'yes':
        if drive.find('mirror') is None:
            raise Failure(f'QEMU has given up copying {top}')
        if counts := re.search(r'cur=(\d+)\s+end=(\d+)', virsh('blockjob', job.domain, target_of(drive), '--raw')):
            job.done_bytes = min(job.total_bytes, before + size * int(counts[1]) // max(int(counts[2]), 1))
            job.report_progress()
        time.sleep(min(1, 0.1 + (time.monotonic() - began) / 20))
    job.done_bytes = min(job.total_bytes, before + size)


def pivot(domain: str, target: str, mark: Path) -> Drives:
    """Leaves the guest paused. The result shows whether QEMU has switched."""
    pause(domain, mark)
    return drives(domain, f'blockjob {domain} {target} --pivot; ')


def abort(domain: str, now: Drives, is_ours: Callable[[Element], bool]) -> Drives:
    """A pivot that has begun cannot be aborted, and is waited for."""
    while busy := [drive for drive in now.values() if is_ours(drive)]:
        succeeds('virsh', 'blockjob', domain, target_of(busy[0]), '--abort')
        now = drives(domain)
    return now


def is_sparse(disk: Path) -> bool:
    return disk.with_name(f'{disk.name}.sparse').exists()


def allocate(disk: Path) -> None:
    """Fills the holes."""
    size = disk.stat().st_size
    if disk.stat().st_blocks * 512 < size and not is_sparse(disk):
        with disk.open('r+b') as file:
            for offset in range(0, size, CHUNK_BYTES):
                os.posix_fallocate(file.fileno(), offset, min(CHUNK_BYTES, size - offset))
    sync(disk)
