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

import qemu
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


def progress(domain: str, top: Path) -> tuple[int, int] | None:
    """The bytes that are copied, and their total. None once the other file has all data."""
    drive = drives(domain)[top]
    if attribute(drive, 'mirror', 'ready') == 'yes':
        return None
    if drive.find('mirror') is None:
        raise Failure(f'QEMU has given up copying {top}')
    counts = re.search(r'cur=(\d+)\s+end=(\d+)', virsh('blockjob', domain, target_of(drive), '--raw'))
    return (int(counts[1]), int(counts[2])) if counts else (0, 0)


def start(domain: str, top: Path, mark: Path, *command: str | Path) -> None:
    """Starts a mirror job with this command of virsh.

    Some versions of QEMU miss writes until they have listed the source's allocated parts, so the guest is paused until
    the job has a total. libvirt reports 1 before that. All of a raw file counts as allocated, and is copied afterwards.
    """
    is_raw = attribute(drives(domain)[top], 'driver', 'type') == 'raw'
    if is_raw or not qemu.has_mirror_start_fault(qemu.running_version(domain)):
        virsh(*command)
        return
    pause(domain, mark)
    virsh(*command)
    while (counts := progress(domain, top)) and counts[1] <= 1:
        time.sleep(0.05)
    resume(domain, mark)


def wait(job: Job, top: Path) -> None:
    """Until the other file has all data of this one."""
    before, size, began = job.done_bytes, top.stat().st_size, time.monotonic()
    while counts := progress(job.domain, top):
        if counts[1]:
            job.done_bytes = min(job.total_bytes, before + size * counts[0] // counts[1])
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
