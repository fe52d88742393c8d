"""A disk as a folder of small files, of which restic reads only the changed ones."""
import contextlib
import os
import select
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import IO

import node
from node import MIB, RUN, Failure

PIECE_BYTES = 4 * MIB
PER_FOLDER = 256
SUFFIX = '.pieces'  # without it, `restic dump SNAPSHOT /disk.img` would write a tar archive
MOUNT_SECONDS = 120


def count_of(size_bytes: int) -> int:
    return -(-size_bytes // PIECE_BYTES)


def length_of(index: int, size_bytes: int) -> int:
    return min(PIECE_BYTES, size_bytes - index * PIECE_BYTES)


def name_of(index: int) -> str:
    return f'{index // PER_FOLDER:05}/{index % PER_FOLDER:03}'


# ---- the output of `restic dump` ----

def members(archive: IO[bytes]) -> Iterator[tarfile.TarInfo]:
    """The files of a tar stream. The caller reads their data, which tarfile would copy several
    times."""
    while len(header := archive.read(tarfile.BLOCKSIZE)) == tarfile.BLOCKSIZE:
        if not header.strip(b'\0'):  # the archive ends with such blocks
            continue
        try:
            member = tarfile.TarInfo.frombuf(header, 'utf-8', 'replace')
        except tarfile.HeaderError as error:
            raise Failure(f'restic dump: {error}', 'repository') from None
        if member.isreg():
            yield member
        else:
            archive.read(min(member.size, MIB))
        archive.read(-member.size % tarfile.BLOCKSIZE)


def blocks(archive: IO[bytes], file: str, size_bytes: int) -> Iterator[bytes]:
    """The disk, in blocks of 1 MiB. They end early if the stream does."""
    for index, member in enumerate(members(archive)):
        name, length = name_of(index), length_of(index, size_bytes)
        if member.name.split('/')[-2:] != name.split('/') or member.size != length:
            raise Failure(f'the piece {name} of {file} is missing or has a wrong size',
                          'repository')
        for offset in range(0, length, MIB):
            yield archive.read(min(MIB, length - offset))


# ---- the process of view.py ----

class NoView(Failure):
    """The node lacks FUSE or its bindings, or the view could not start."""


def point_of(domain: str) -> Path:
    """It never changes, since restic finds the previous backup by its path."""
    return RUN / 'views' / domain


def unmount(point: Path) -> None:
    """Also ends the mount of a view that was killed, which can no longer be looked at."""
    if f' {point} ' in node.read(Path('/proc/self/mounts')):
        node.succeeds('umount', '--lazy', '--no-canonicalize', point)


class View:
    """Kill whatever reads the view before the block ends, and wait for it afterwards. A process
    cannot end while the view owes it an answer."""

    def __init__(self, point: Path, *arguments: object) -> None:
        self.point, self.arguments = point, arguments
        self.read_bytes, self.unread = 0, b''

    def __enter__(self) -> 'View':
        unmount(self.point)
        self.point.mkdir(parents=True, exist_ok=True)
        command = [sys.executable, '-B', str(Path(__file__).with_name('view.py')), str(self.point),
                   *map(str, self.arguments)]
        with contextlib.ExitStack() as stack:
            self.errors = stack.enter_context(tempfile.TemporaryFile(dir=RUN))
            stack.callback(unmount, self.point)
            self.process = stack.enter_context(subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=self.errors))
            stack.callback(self.process.kill)
            try:
                if not self.poll(MOUNT_SECONDS):
                    raise Failure(f'the view did not start within {MOUNT_SECONDS} s')
            except Failure as error:
                raise NoView(str(error)) from None
            self.stack = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self.stack.close()

    def poll(self, seconds: float) -> bool:
        """True if the view has been used. Fails if it has ended, as it does after a read error."""
        assert self.process.stdout
        if not select.select([self.process.stdout], [], [], seconds)[0]:
            return False
        if not (more := os.read(self.process.stdout.fileno(), MIB)):
            said = os.pread(self.errors.fileno(), MIB, 0).decode(errors='replace').splitlines()
            raise Failure(said[-1] if said else 'the view was killed')
        *lines, self.unread = (self.unread + more).split(b'\n')
        self.read_bytes += sum(map(int, lines))
        return True


def try_view() -> None:
    """Fails unless this node can mount one."""
    with tempfile.TemporaryDirectory(dir=RUN) as point, View(Path(point), 'try'):
        os.statvfs(point)
