"""Gets a file or a folder out of a backup. libguestfs reads the guest's file systems in a VM of its own, so this node's
kernel never sees them. A folder becomes a tar archive, so that nothing of the guest is unpacked here."""
import contextlib
import importlib
import os
import posixpath
import re
import shutil
import subprocess
import tarfile
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import download
import node
import pieces
import repository
import restore
from node import RUN, Failure, Job
from repository import Backup

Guest = Any  # guestfs.GuestFS
MEMORY_MIB = 768
NAMES_SHOWN = 20
# ntfs-3g shows a file whose data it cannot read as a link to this text: deduplicated, compacted or in a cloud.
NO_CONTENT = 'unsupported reparse '


@contextlib.contextmanager
def mounted_repository(backup: Backup, locking: bool) -> Iterator[list[Path]]:
    """Yields the backup's disks, of which restic then fetches only what is read. Yields none if that fails."""
    point = Path(tempfile.mkdtemp(dir=RUN))
    mount = repository.command(f'--no-lock={not locking}', 'mount', f'--tag=backup={backup.id}', str(point))
    with tempfile.NamedTemporaryFile(dir=RUN) as errors:
        process = subprocess.Popen(mount, stdout=subprocess.DEVNULL, stderr=errors)
        try:
            while process.poll() is None and not point.is_mount():
                if download.NO_LOCK.search(node.read(Path(errors.name))):
                    break
                time.sleep(0.1)
            disks = [point / 'ids' / snapshot[:8] / file for file, snapshot in backup.disks.items()]
            yield disks if point.is_mount() else []
        finally:
            repository.interrupt(process)
            node.succeeds('umount', '--lazy', point)
            point.rmdir()


def join_pieces(stack: contextlib.ExitStack, backup: Backup, disks: list[Path]) -> list[Path]:
    """Replaces each disk that is in pieces by a view of it. Returns no disks if that fails."""
    if not disks or not backup.in_pieces:
        return disks
    text = repository.restic('--no-lock', 'dump', backup.manifest, '/manifest.json')
    manifest = repository.parse_manifest(text)
    sizes, joined = {disk['file']: disk['bytes'] for disk in manifest['disks']}, {}
    for disk in (disk for disk in disks if disk.name in backup.in_pieces):
        point = Path(tempfile.mkdtemp(dir=RUN))
        stack.callback(point.rmdir)
        try:
            stack.enter_context(pieces.View(point, 'join', disk.name, sizes[disk.name],
                                            f'{disk}{pieces.SUFFIX}'))
        except pieces.NoView:
            return []
        joined[disk] = point / disk.name
    return [joined.get(disk, disk) for disk in disks]


@contextlib.contextmanager
def disks_of(job: Job, backup: Backup, part: Path) -> Iterator[list[Path]]:
    """Without FUSE, the whole disks have to be fetched."""
    for locking in not node.is_read_only(), False:
        with mounted_repository(backup, locking) as stored, contextlib.ExitStack() as views:
            if disks := join_pieces(views, backup, stored):
                yield disks
                return
    download.sparse_copy(job, backup, part / 'disks')
    yield [part / 'disks' / file for file in backup.disks]


def layouts(guest: Guest, wanted: str) -> list[tuple[dict[str, str], str]]:
    """The ways to read the path: what to mount where, and the path below that."""
    if device := re.fullmatch(r'(/dev/[^:]+):(.*)', wanted):
        return [({'/': device[1]}, device[2] or '/')]
    drive = re.fullmatch(r'([A-Za-z]):(.*)', wanted)
    path = '/' + drive[2].replace('\\', '/').lstrip('/') if drive else wanted
    found = []
    for root in guest.inspect_os():
        letters = {'C': root, **{key.upper(): name for key, name in guest.inspect_get_drive_mappings(root).items()}}
        if not drive:
            found.append((guest.inspect_get_mountpoints(root), path))
        elif drive[1].upper() in letters:
            found.append(({'/': letters[drive[1].upper()]}, path))
    if drive and not found:
        devices = ', '.join(name for name, kind in guest.list_filesystems().items() if kind in ('ntfs', 'vfat'))
        raise Failure(f'the backup has no known drive {drive[1]}:. Its Windows volumes are: {devices or "-"}', 'drive')
    return found or [({'/': name}, path) for name in guest.list_filesystems()]


def lacking_content(count: int, first: str) -> Failure:
    return Failure(f'only Windows can read {count} of these files, such as {first}', 'content')


def require_readable(guest: Guest, path: str) -> None:
    """For a path that was not found: it, or a folder above it, may be one of those links."""
    for part in Path(path), *Path(path).parents:
        with contextlib.suppress(RuntimeError):
            if guest.readlink(guest.case_sensitive_path(str(part))).startswith(NO_CONTENT):
                raise lacking_content(1, str(part))


def require_whole(file: Path) -> None:
    """tar takes such links for ordinary ones, and succeeds."""
    count, first = 0, ''
    try:
        with tarfile.open(file, 'r:', errors='replace') as archive:
            while member := archive.next():
                if member.issym() and member.linkname.startswith(NO_CONTENT):
                    count, first = count + 1, first or member.name
                archive.members.clear()  # type: ignore[attr-defined]  # millions of them would fill the memory
    except tarfile.TarError as error:
        raise Failure(f'libguestfs: {error}') from None
    if count:
        raise lacking_content(count, first)


def open_path(guest: Guest, mounts: dict[str, str], path: str) -> str:
    """Returns the path as its file system spells it. A journal is replayed into a temporary overlay."""
    guest.umount_all()
    for point in sorted(mounts, key=len):
        try:
            guest.mount_ro(mounts[point], point)
        except RuntimeError as error:
            if Path(path).is_relative_to(point) or Path(point).is_relative_to(path):
                raise Failure(f'{mounts[point]} cannot be read: {error}', 'input') from None
    with contextlib.suppress(RuntimeError):
        return str(guest.realpath(guest.case_sensitive_path(path) if guest.vfs_type(mounts['/']) == 'ntfs' else path))
    require_readable(guest, path)
    folder = next(str(parent) for parent in Path(path).parents if guest.is_dir(str(parent), followsymlinks=True))
    raise Failure(f'the backup has no {path}. {folder} has: {", ".join(guest.ls(folder)[:NAMES_SHOWN])}', 'path')


def locate(guest: Guest, wanted: str) -> str:
    """Mounts the one file system or installed system that has the path."""
    matches, errors = [], [Failure('no file system was found in the backup', 'input')]
    for mounts, path in layouts(guest, wanted):
        try:
            open_path(guest, mounts, path)
            matches.append((mounts, path))
        except Failure as error:
            if error.kind == 'content':
                raise
            errors.append(error)
    if len(matches) > 1:
        names = ', '.join(f'{mounts["/"]}:{path}' for mounts, path in matches)
        raise Failure(f'several file systems have that path. Give one of {names}', 'path')
    if not matches:
        raise next((error for error in errors if error.kind == 'path'), errors[-1])
    return open_path(guest, *matches[0])


def copy_out(guest: Guest, path: str, file: Path) -> str:
    """Returns the ending of the file's name. The guest's sizes are not trusted, so `head` limits what is written."""
    is_folder, room = guest.is_dir(path), node.spare_bytes(file.parent)
    if not is_folder and not guest.is_file(path):
        raise Failure(f'{path} is neither a file nor a folder', 'path')
    size = guest.du(path) * 1024 if is_folder else guest.filesize(path)
    node.require_room(file.parent.parent, size + node.floor_bytes(file.parent))
    with file.open('xb') as sink, subprocess.Popen(['head', f'-c{room}'], stdin=subprocess.PIPE, stdout=sink) as head:
        assert head.stdin
        if is_folder:
            guest.tar_out(path, f'/dev/fd/{head.stdin.fileno()}', numericowner=True, xattrs=True, acls=True)
        else:
            guest.download(path, f'/dev/fd/{head.stdin.fileno()}')
    if head.returncode or file.stat().st_size >= room:
        raise Failure(f'{file.parent.parent} is full', 'room')
    if is_folder:
        require_whole(file)
    return '.tar' if is_folder else ''


def extract(job: Job, backup_id: str, wanted: str, destination: str) -> list[object]:
    """Returns the new file."""
    try:
        guest = importlib.import_module('guestfs').GuestFS(python_return_dict=True)
    except ImportError:
        raise Failure('libguestfs is not installed: run bascule apply', 'input') from None
    backup = repository.find(job.domain, backup_id)
    destination = destination or str(node.ROOT / f'var/lib/bascule/restored/{job.domain}-{backup_id}')
    part = restore.export_part(job, destination)
    memory = node.claim_memory(job.token, MEMORY_MIB * node.MIB)
    part.mkdir(parents=True)
    try:
        with memory, disks_of(job, backup, part) as disks, contextlib.closing(guest):
            guest.set_backend('direct')
            guest.set_memsize(MEMORY_MIB)
            guest.set_cachedir(str(repository.CACHE))
            for disk in sorted(disks, key=lambda disk: (disk.name != 'disk.img', disk.name)):
                guest.add_drive_opts(str(disk), format='raw', readonly=True)
            guest.launch()
            ending = copy_out(guest, locate(guest, wanted), part / 'file')
        name = posixpath.basename(posixpath.normpath(re.sub(r'^(\w|/dev/[^:]+):|\\', '/', wanted))) or 'root'
        file = Path(destination, name + ending)
        if os.path.lexists(file):
            raise Failure(f'{file} exists already', 'input')
        node.sync((part / 'file').rename(file))
    except RuntimeError as error:
        raise Failure(f'libguestfs: {error}') from None
    finally:
        shutil.rmtree(part)
    return [file]
