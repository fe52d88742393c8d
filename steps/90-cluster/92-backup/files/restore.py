"""Restores a backup. Renaming restore.part to restore.ready is the one step from the old disks to the restored ones."""
import contextlib
import fcntl
import hashlib
import itertools
import os
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree
from xml.sax.saxutils import escape

import node
import repository
import take
from node import MIB, RUN, Failure, Job, Record, remove, sync
from repository import Backup, Manifest

PART, READY = 'restore.part', 'restore.ready'
COMPLETE = '.complete'  # in PART: the id of the backup that it holds, then the names of blank disks
SYNC_BYTES = 256 * MIB  # a process cannot be cancelled while it waits for its writes
ZEROS = bytes(MIB)


def create_disk(path: Path, size_bytes: int, allocate: bool) -> None:
    with path.open('xb') as file:
        file.truncate(size_bytes)
        for offset in range(0, size_bytes if allocate else 0, SYNC_BYTES):
            os.posix_fallocate(file.fileno(), offset, min(SYNC_BYTES, size_bytes - offset))


def fetch_disk(job: Job, disk: Manifest, path: Path) -> None:
    """restic verifies the SHA-256 of every chunk that it reads."""
    dump = repository.command('--no-lock', 'dump', disk['snapshot'], '/' + disk['file'])
    with path.open('r+b') as file, tempfile.TemporaryFile('w+', dir=RUN) as errors:
        with subprocess.Popen(dump, stdout=subprocess.PIPE, stderr=errors) as reader:
            assert reader.stdout
            while file.tell() <= disk['bytes'] and (block := reader.stdout.read(MIB)):
                if block == ZEROS:
                    file.seek(MIB, os.SEEK_CUR)
                else:
                    file.write(block)
                if file.tell() % SYNC_BYTES == 0:
                    os.fdatasync(file)
                job.done_bytes += len(block)
                job.report_progress()
        if reader.returncode:
            errors.seek(0)
            raise repository.failure(errors.read())
        if file.tell() != disk['bytes']:
            raise Failure(f'{disk["file"]} has {file.tell()} bytes instead of {disk["bytes"]}', 'repository')


def download(job: Job, backup: Backup, folder: Path, allocate: bool) -> Manifest:
    """Writes all files of the backup into a new folder."""
    folder.mkdir()
    manifest = repository.fetch_files(backup, folder)
    job.total_bytes = sum(disk['bytes'] for disk in manifest['disks'])
    mount = next(path for path in folder.resolve().parents if path.is_mount())
    node.require_room(folder.parent, job.total_bytes + node.reserved_bytes(mount) + 64 * MIB)
    for disk in manifest['disks']:
        create_disk(folder / disk['file'], disk['bytes'], allocate)
        fetch_disk(job, disk, folder / disk['file'])
    sync(*folder.rglob('*'), folder)
    return manifest


def export_part(job: Job, destination: str) -> Path:
    return Path(destination, f'{job.token}.part')


def export(job: Job, backup_id: str, destination: str) -> list[object]:
    folder, part = Path(destination), export_part(job, destination)
    backup = repository.find(job.domain, backup_id)
    folder.mkdir(parents=True, exist_ok=True)
    if any(folder.iterdir()):
        raise Failure(f'{folder} is not empty')
    download(job, backup, part, allocate=False)
    for path in list(part.iterdir()):
        path.rename(folder / path.name)
    sync(folder)
    return []


def relocate(definition: Path, old: str, new: Path) -> None:
    """The checksum tells vm/define that nobody has edited the definition, so it stays as valid as it was."""
    def checksum() -> str:
        return hashlib.sha256(definition.read_bytes()).hexdigest() + '  -\n'

    record = definition.with_suffix('.xml.sum')
    unedited = node.read(record) == checksum()
    definition.write_text(definition.read_text().replace(escape(f'{old}/'), escape(f'{new}/')))
    record.write_text(checksum() if unedited else '')


def fetch(job: Job, backup_id: str) -> list[object]:
    """Fills restore.part while the VM runs. A VM with the backup's UUID keeps its current definition."""
    backup = repository.find(job.domain, backup_id)
    part, name = job.folder / PART, f'{job.domain}.xml'
    if not job.folder.exists():
        job.folder.mkdir()
        job.folder.chmod(0o755)
    remove(part)
    manifest = download(job, backup, part, allocate=True)
    remove(part / 'manifest.json')
    relocate(part / name, manifest['folder'], job.folder)
    # A disk that was added since the backup would be of another date.
    blank = [path for path in (*job.folder.glob('disk*.img'), *job.folder.glob('disk.*.raw'))
             if not (part / path.name).exists()]
    same_vm = False
    with contextlib.suppress(FileNotFoundError, ElementTree.ParseError):
        current = ElementTree.parse(job.folder / name).getroot()
        same_vm = current.findtext('uuid') == ElementTree.parse(part / name).findtext('uuid')
        blank += [job.folder / disk.file for disk in take.disks_of(current, job.folder)
                  if not (part / disk.file).exists() and job.folder / disk.file not in blank]
    for path in blank:
        node.require_room(job.folder, path.stat().st_size + node.reserved_bytes(job.folder.parent))
        create_disk(part / path.name, path.stat().st_size, allocate=True)
    if same_vm:
        for kept in name, f'{name}.sum', 'hardware':
            remove(part / kept)
    sync(*part.iterdir())
    node.replace(part / COMPLETE, ' '.join([backup_id, *(path.name for path in blank)]))
    sync(part)
    return []


def is_pending(folder: Path) -> bool:
    """A restore waits for its VM to stop. After some hours, the admin host has given it up."""
    complete = folder / PART / COMPLETE
    return complete.exists() and time.time() - complete.stat().st_mtime < 6 * 60 * 60


@contextlib.contextmanager
def locked(folder: Path) -> Iterator[None]:
    """On GFS2, this lock is cluster-wide."""
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


def put_aside(path: Path) -> None:
    """What an earlier restore has replaced gets a number."""
    before = path.with_name(f'{path.name}.before')
    if before.exists():
        numbered = (before.with_name(f'{before.name}.{number}') for number in itertools.count(1))
        before.rename(next(name for name in numbered if not name.exists()))
    path.rename(before)


def swap(domain: str, folder: Path) -> None:
    """Moves the files of restore.ready into place. It can be repeated after a crash at any point."""
    with locked(folder):
        ready = folder / READY
        if not ready.exists():
            return
        for path in ready / COMPLETE, *folder.glob(f'{domain}.state*'):
            remove(path)
        for path in sorted(ready.iterdir()):
            if (folder / path.name).exists():
                put_aside(folder / path.name)
            path.rename(folder / path.name)
        sync(folder)
        ready.rmdir()
        sync(folder)


def commit(job: Job, backup_id: str) -> list[object]:
    """Replaces the disks of a stopped VM. Returns its folder, what became of its definition, and the blank disks."""
    part, ready = job.folder / PART, job.folder / READY
    held_id, _, blank = node.read(part / COMPLETE).partition(' ')
    definition = 'restored' if (part / f'{job.domain}.xml').exists() else 'kept'
    if held_id != backup_id:
        raise Failure(f'{part} does not hold the backup {backup_id}')
    if node.live_status(job.domain) is not None:
        raise Failure('the VM is running', 'busy')
    with locked(job.folder):
        # A start on another node first cancels this job, and then waits for the lock.
        job.require_valid()
        part.rename(ready)
        sync(job.folder)
    swap(job.domain, job.folder)
    if not Record.load(job.folder).backup_time:
        Record(Backup(job.domain, backup_id).time).save(job.folder)
    return [job.folder, definition, blank]
