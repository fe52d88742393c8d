"""Reads the disks of a backup out of the repository."""
import contextlib
import fcntl
import os
import re
import select
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO

import access
import node
import pieces
import repository
from folder import UNFINISHED
from node import MIB, RUN, Failure, Job, sync
from repository import Backup, Manifest

SYNC_BYTES = 256 * MIB  # a process cannot be cancelled while it waits for its writes
ZEROS = bytes(MIB)
NO_LOCK = re.compile(r'<lock/|create lock|already locked')
DAMAGE = re.compile(r'verification failed|not found in|invalid (data|hash)|wrong data|does not exist|no such file|'
                    r'loading blob|too short')


class Reader:
    """`restic dump` of one disk. It verifies the SHA-256 of every chunk, and its lock keeps any prune out."""

    def __init__(self, backup: Backup, disk: Manifest, locking: bool) -> None:
        self.disk = disk
        self.errors = tempfile.TemporaryFile(dir=RUN)
        path = '/' + disk['file'] + (pieces.SUFFIX if 'piece_bytes' in disk else '')
        self.snapshot = backup.disks[disk['file']]
        dump = repository.command(f'--no-lock={not locking}', 'dump', self.snapshot, path)
        self.process = subprocess.Popen(dump, stdout=subprocess.PIPE, stderr=self.errors)
        assert self.process.stdout
        self.pipe = self.process.stdout
        with contextlib.suppress(PermissionError):
            fcntl.fcntl(self.pipe, fcntl.F_SETPIPE_SZ, MIB)

    def said(self) -> str:
        return os.pread(self.errors.fileno(), MIB, 0).decode(errors='replace')

    def has_lock(self) -> bool:
        """Waits for the first data. restic would try for minutes to write its lock to a full repository."""
        while not select.select([self.pipe], [], [], 0.25)[0] and not NO_LOCK.search(self.said()):
            pass
        return not NO_LOCK.search(self.said())

    def failure(self) -> Failure:
        """Missing data are damage only if the repository itself is still there."""
        error = repository.failure(self.said())
        if DAMAGE.search(self.said()) and not re.search('ssh|connection lost', self.said()):
            access.require_known()
            error.kind = 'damaged'
        return error

    def lacks_tree(self) -> bool:
        """Before 0.19, `restic dump` ends an archive silently at a folder that it cannot load."""
        listing = repository.command('--no-lock', 'ls', self.snapshot)
        return subprocess.call(listing, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=self.errors) != 0

    def stream(self) -> Iterator[bytes]:
        if 'piece_bytes' in self.disk:
            return pieces.blocks(self.pipe, self.disk['file'], self.disk['bytes'])
        return iter(lambda: self.pipe.read(MIB), b'')

    def blocks(self, job: Job) -> Iterator[bytes]:
        count = 0
        stream = self.stream()
        while count <= self.disk['bytes'] and (block := next(stream, b'')):
            yield block
            count += len(block)
            job.done_bytes += len(block)
            job.report_progress()
        if count <= self.disk['bytes'] and self.process.wait():
            raise self.failure()
        if count < self.disk['bytes'] and self.lacks_tree():
            raise self.failure()
        if count != self.disk['bytes']:
            raise Failure(f'{self.disk["file"]} has {count} bytes instead of {self.disk["bytes"]}', 'repository')

    def close(self) -> None:
        repository.interrupt(self.process)
        self.pipe.close()
        self.errors.close()


def is_urgent(backup: Backup) -> bool:
    """The VM's disks are deleted already, and no prune of this cluster takes its backup."""
    return any((lun / backup.domain / UNFINISHED).exists() for lun in node.luns())


def readers(backup: Backup, manifest: Manifest) -> Iterator[Reader]:
    """Each is started before the one before it is read, so that the lock has no gap. A repository that takes no
    lock is read all the same, but not one that is being pruned."""
    locking, waiting = not node.is_read_only(), []
    with contextlib.ExitStack() as stack:
        for disk in manifest['disks']:
            reader = stack.enter_context(contextlib.closing(Reader(backup, disk, locking)))
            if locking and not reader.has_lock():
                if 'already locked' in reader.said() and not is_urgent(backup):
                    raise repository.failure(reader.said())
                reader.close()
                locking = False
                reader = stack.enter_context(contextlib.closing(Reader(backup, disk, locking)))
            waiting.append(reader)
            if len(waiting) > 1:
                yield waiting.pop(0)
        yield from waiting


def size_of(disks: list[Manifest]) -> int:
    return sum(disk['bytes'] for disk in disks)


def create_disk(path: Path, size_bytes: int, allocate: bool) -> None:
    with path.open('xb') as file:
        file.truncate(size_bytes)
        for offset in range(0, size_bytes if allocate else 0, SYNC_BYTES):
            os.posix_fallocate(file.fileno(), offset, min(SYNC_BYTES, size_bytes - offset))


def settle(file: BinaryIO, start: int, allocate: bool) -> None:
    """Syncs what was written since that offset, and fills its holes."""
    file.flush()
    os.fdatasync(file)
    if allocate and file.tell() > start:
        os.posix_fallocate(file.fileno(), start, file.tell() - start)


def write_disk(job: Job, reader: Reader, path: Path, allocate: bool) -> None:
    """Nobody knows beforehand how much room a sparse copy takes. GFS2 allocates by writing zeros, so the data go
    first, and no block is written twice."""
    floor_bytes, settled = node.floor_bytes(path.parent), 0
    create_disk(path, reader.disk['bytes'], allocate=False)
    with path.open('r+b') as file:
        for block in reader.blocks(job):
            if block == ZEROS:
                file.seek(MIB, os.SEEK_CUR)
            elif allocate or node.free_bytes(path.parent) > floor_bytes:
                file.write(block)
            else:
                missing_mib = (job.total_bytes - job.done_bytes) // MIB + 1
                raise Failure(f'{path.parent.parent} needs up to {missing_mib} MiB more free space', 'room')
            if file.tell() - settled >= SYNC_BYTES:
                settle(file, settled, allocate)
                settled = file.tell()
        settle(file, settled, allocate)


def write_disks(job: Job, backup: Backup, manifest: Manifest, folder: Path, allocate: bool) -> None:
    job.total_bytes = size_of(manifest['disks'])
    for reader in readers(backup, manifest):
        write_disk(job, reader, folder / reader.disk['file'], allocate)
    sync(*folder.rglob('*'), folder)


def verify(job: Job, backup: Backup, manifest: Manifest) -> None:
    job.total_bytes = size_of(manifest['disks'])
    for reader in readers(backup, manifest):
        for _ in reader.blocks(job):
            pass


def sparse_copy(job: Job, backup: Backup, folder: Path) -> Manifest:
    """Writes all files of the backup into a new folder. A disk that was left out is empty."""
    folder.mkdir()
    manifest = repository.fetch_files(backup, folder)
    for disk in manifest['omitted']:
        create_disk(folder / disk['file'], disk['bytes'], allocate=False)
    write_disks(job, backup, manifest, folder, allocate=False)
    return manifest
