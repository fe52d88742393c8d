"""Restores a backup. Renaming restore.part to restore.ready is the one step from the old disks to the restored ones."""
import contextlib
import itertools
import json
import os
import shutil
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

import definition
import download
import node
import repository
from folder import COMPLETE, RECEIPT, RESTORE_PART, RESTORE_READY, UNFINISHED, VERIFIED
from node import Failure, Job, Record, locked, remove, sync
from repository import Backup, Manifest

PART, READY = RESTORE_PART, RESTORE_READY
REPLACED = 'replaced'  # stands for an id if the files are those that the last restore has replaced


def export_part(job: Job, destination: str) -> Path:
    return Path(destination, f'{job.token}.part')


def export(job: Job, backup_id: str, destination: str) -> list[object]:
    folder, part = Path(destination), export_part(job, destination)
    backup = repository.find(job.domain, backup_id)
    folder.mkdir(parents=True, exist_ok=True)
    if any(folder.iterdir()):
        raise Failure(f'{folder} is not empty', 'input')
    manifest = download.sparse_copy(job, backup, part)
    definition.relocate(part / f'{job.domain}.xml', manifest['folder'], folder)
    definition.empty_drives(part / f'{job.domain}.xml')
    for path in list(part.iterdir()):
        path.rename(folder / path.name)
    sync(folder)
    return []


# ---- filling restore.part ----

def empty_disks(manifest: Manifest, folder: Path) -> list[Manifest]:
    """Those that were left out of the backup, and that the VM no longer has."""
    return [disk for disk in manifest['omitted'] if not (folder / disk['file']).exists()]


def missing_bytes(manifest: Manifest, folder: Path, deleting: bool) -> int:
    """What the LUN lacks for a second copy, or else after deleting the current disks. Their holes are reserved."""
    current = [folder / disk['file'] for disk in manifest['disks']]
    freed = sum(path.stat().st_size for path in current if deleting and path.exists())
    left = sum(path.stat().st_size for path in (folder / PART).glob('disk*') if path.stat().st_nlink == 1)
    needed = download.size_of(manifest['disks'] + empty_disks(manifest, folder))
    margin = node.MARGIN_BYTES if (folder / UNFINISHED).exists() else 0  # the VM has no other way to start
    return int(max(0, needed - freed - left - margin - node.spare_bytes(folder.parent)))


def require_room(manifest: Manifest, folder: Path, deleting: bool) -> None:
    if missing := missing_bytes(manifest, folder, deleting):
        raise Failure(f'{folder} needs {missing // node.MIB + 1} MiB more free space', 'room')


def require_all_disks(manifest: Manifest, folder: Path, current: ElementTree.Element) -> None:
    """An unfinished restore may have deleted a disk that another backup does not bring back."""
    awaited = node.read(folder / UNFINISHED).strip()
    stored = [disk['file'] for disk in manifest['disks'] + manifest['omitted']]
    for file in definition.disk_buses(current):
        if awaited and file not in stored and not (folder / file).exists():
            raise Failure(f'{file} was deleted for the backup {awaited}, and this one lacks it: restore that one',
                          'input')


def prepare(job: Job, backup: Backup, deleting: bool = False) -> Manifest:
    """Begins restore.part with all files but the disks. A VM with the backup's UUID keeps its current definition."""
    part, name = job.folder / PART, f'{job.domain}.xml'
    if not job.folder.exists():
        job.folder.mkdir()
        job.folder.chmod(0o755)
    remove(part)
    part.mkdir()
    manifest = repository.fetch_files(backup, part)
    require_room(manifest, job.folder, deleting)
    if receipt := job.receipt(is_copy=backup.domain != job.domain):
        node.replace(part / RECEIPT, receipt)
    remove(part / 'manifest.json')
    # The second word keeps another cluster's backups without an origin from counting as this one's.
    series = backup.tags.get('series', backup.id)
    (part / 'backup.series').write_text(series if backup.own and not backup.origin else f'{series} restored')
    if node.read(job.folder / 'backup.series').split()[:1] == [series]:
        remove(part / 'backup.series')
    definition.relocate(part / f'{backup.domain}.xml', manifest['folder'], job.folder)
    definition.empty_drives(part / f'{backup.domain}.xml')
    if backup.domain != job.domain:
        definition.make_copy(part, backup.domain, job.domain)
    elif definition.is_same_vm(definition.load(job.folder / name), definition.load(part / name)):
        for kept in name, f'{name}.sum', 'hardware':
            remove(part / kept)
    return manifest


def seal(part: Path, mark: str, backup_id: str) -> list[object]:
    sync(*part.iterdir())
    node.replace(part / mark, backup_id)
    sync(part)
    return []


def fill(job: Job, backup: Backup, manifest: Manifest) -> list[object]:
    def check() -> None:
        if not (job.folder / UNFINISHED).exists():  # GFS2 may free the deleted disks late
            require_room(manifest, job.folder, deleting=False)

    size = download.size_of(manifest['disks'] + empty_disks(manifest, job.folder))
    with node.claim(job.folder.parent, f'{job.folder.name}/{PART}', size, check):
        for disk in empty_disks(manifest, job.folder):
            download.create_disk(job.folder / PART / disk['file'], disk['bytes'], allocate=True)
        download.write_disks(job, backup, manifest, job.folder / PART, allocate=True)
    return seal(job.folder / PART, COMPLETE, backup.id)


def renew(job: Job, task: str, backup_id: str) -> bool:
    """True if an earlier run of the same command has done this fetch or verify. That then counts as new."""
    mark = job.folder / PART / (COMPLETE if task == 'fetch' else VERIFIED)
    if not job.receipt() or node.read(mark.with_name(RECEIPT)) != job.receipt() or node.read(mark) != backup_id:
        return False
    mark.touch()
    return True


def fetch(job: Job, backup_id: str) -> list[object]:
    """The VM may run meanwhile."""
    backup = repository.find(job.domain, backup_id)
    return fill(job, backup, prepare(job, backup))


def create(job: Job, backup_id: str, original: str) -> list[object]:
    """Makes the folder of a VM that the cluster does not have: one that was removed, or a copy of the original."""
    if original != job.domain and any(job.folder.glob('disk*')):
        raise Failure(f'{job.folder} is not empty', 'input')
    backup = repository.find(original, backup_id)
    fill(job, backup, prepare(job, backup))
    result = commit(job, backup_id)
    if original != job.domain:
        remove(job.folder / 'backup.last')
    return result


def verify(job: Job, backup_id: str) -> list[object]:
    """Reads the whole backup while the VM runs."""
    backup = repository.find(job.domain, backup_id)
    manifest = prepare(job, backup, deleting=True)
    download.verify(job, backup, manifest)
    (job.folder / PART / 'manifest.json').write_text(json.dumps(manifest))
    return seal(job.folder / PART, VERIFIED, backup_id)


def overwrite(job: Job, backup_id: str) -> list[object]:
    """Deletes the disks of a stopped VM to make room. It cannot start until a restore has been committed."""
    if node.read(job.folder / PART / VERIFIED) != backup_id:
        raise Failure(f'the backup {backup_id} has not been verified')
    backup = repository.find(job.domain, backup_id)
    manifest = repository.parse_manifest(node.read(job.folder / PART / 'manifest.json'))
    if backup.state == 'incomplete':
        raise Failure(f'the backup {backup_id} no longer exists')
    require_room(manifest, job.folder, deleting=True)
    with stopped(job):
        node.replace(job.folder / UNFINISHED, backup_id + '\n')
        sync(job.folder)
    for name in VERIFIED, 'manifest.json':
        remove(job.folder / PART / name)
    for disk in manifest['disks']:
        remove(job.folder / disk['file'])
    fill(job, backup, manifest)
    return commit(job, backup_id)


def is_awaited(backup: Backup) -> bool:
    """A VM's disks have been deleted for this backup, or are about to be."""
    return any(node.read(lun / backup.domain / mark).strip() == backup.id
               for lun in node.luns() for mark in (UNFINISHED, f'{PART}/{VERIFIED}'))


# ---- the replaced files ----

def replaced_files(folder: Path) -> list[Path]:
    return [*folder.glob('*.before'), *folder.glob('*.before.[0-9]*')]


def put_back(job: Job) -> list[object]:
    """Fills restore.part with hard links to the files that the last restore has replaced."""
    part = job.folder / PART
    if not (job.folder / 'disk.img.before').exists():
        raise Failure('the VM has no replaced disks', 'input')
    remove(part)
    part.mkdir()
    for path in job.folder.glob('*.before'):
        if path.is_dir():
            shutil.copytree(path, part / path.stem)
        else:
            os.link(path, part / path.stem)
    if receipt := job.receipt():
        node.replace(part / RECEIPT, receipt)
    return seal(part, COMPLETE, REPLACED)


def delete_replaced(job: Job) -> list[object]:
    """disk.img.before goes first, so that nobody puts back the rest of a set."""
    for path in job.folder / 'disk.img.before', *replaced_files(job.folder), job.folder / PART:
        remove(path)
    return []


# ---- the swap ----

@contextlib.contextmanager
def stopped(job: Job) -> Iterator[None]:
    """A start on another node first cancels this job, and then waits for the lock."""
    if node.live_status(job.domain) is not None:
        raise Failure('the VM is running', 'busy')
    with locked(job.folder):
        job.require_valid()
        yield


def retire(before: Path, returning: bool) -> None:
    """What an earlier restore has replaced gets a number, so that all files *.before are of one date."""
    numbered = (before.with_name(f'{before.name}.{number}') for number in itertools.count(1))
    if returning:
        remove(before)
    else:
        before.rename(next(name for name in numbered if not name.exists()))


def swap(domain: str, folder: Path) -> None:
    """Moves the files of restore.ready into place. It can be repeated after a crash at any point."""
    with locked(folder):
        ready, keeping = folder / READY, not (folder / UNFINISHED).exists()
        if not ready.exists():
            return
        backup_id = node.read(ready / COMPLETE)
        if backup_id and (keeping or backup_id == REPLACED):
            for path in list(folder.glob('*.before')):
                retire(path, backup_id == REPLACED)
            sync(folder)
        for path in ready / COMPLETE, *folder.glob(f'{domain}.state*'):
            remove(path)
        sync(ready)
        for path in sorted(ready.iterdir()):
            current, before = folder / path.name, folder / f'{path.name}.before'
            if keeping and current.exists() and path.name != RECEIPT:
                if before.exists():  # an earlier release has begun this swap
                    retire(before, False)
                current.rename(before)
            remove(current)
            path.rename(current)
        sync(folder)
        remove(folder / UNFINISHED)
        ready.rmdir()
        sync(folder)


def commit(job: Job, backup_id: str) -> list[object]:
    """Replaces the disks of a stopped VM. Returns its folder, and what became of its definition."""
    part = job.folder / PART
    fate = 'restored' if (part / f'{job.domain}.xml').exists() else 'kept'
    if node.read(part / COMPLETE) != backup_id:
        raise Failure(f'{part} does not hold the backup {backup_id}')
    with stopped(job):
        definition.renew_generation(part if fate == 'restored' else job.folder, job.domain)
        part.rename(job.folder / READY)
        sync(job.folder)
    swap(job.domain, job.folder)
    if backup_id != REPLACED and not Record.load(job.folder).backup_time:
        Record(Backup(job.domain, backup_id).time).save(job.folder)
    return [job.folder, fate]
