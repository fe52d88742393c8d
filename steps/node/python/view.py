"""A read-only FUSE file system, in a process of its own. pieces.View runs it.

usage: view.py POINT split NAME TABLE SOURCE    shows a disk as the folder NAME, with these stamps
       view.py POINT join NAME BYTES FOLDER     shows a folder of pieces as the file NAME
       view.py POINT try                        is empty

Each line of its output is a sign of life, and counts the bytes that were read from the disk.
"""
import errno
import importlib
import os
import stat
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import node
import pieces
from pieces import PER_FOLDER, PIECE_BYTES
from stamps import Table

del sys.path[0]  # trio needs another module named outcome than the one in this folder
pyfuse3: Any = importlib.import_module('pyfuse3')
trio: Any = importlib.import_module('trio')
nbd: Any = importlib.import_module('nbd')
Operations: Any = pyfuse3.Operations

# restic compares inode numbers too, so each depends only on the name.
ROOT, TOP, FIRST_FOLDER, FIRST_PIECE = 1, 2, 3, 1 << 24
Read = Callable[[int, int], bytes]  # of a length and an offset


def say(count: int) -> None:
    print(count, flush=True)


def attributes(inode: int, size_bytes: int | None = None, stamp: int = 0) -> Any:
    """Of a file, or without a size of a folder."""
    entry = pyfuse3.EntryAttributes()
    entry.st_ino, entry.st_size = inode, size_bytes or 0
    entry.st_mode = stat.S_IFDIR | 0o700 if size_bytes is None else stat.S_IFREG | 0o600
    entry.st_atime_ns = entry.st_mtime_ns = entry.st_ctime_ns = stamp
    entry.entry_timeout = entry.attr_timeout = node.DAY
    return entry


class Tree(Operations):  # type: ignore[misc]
    def children(self, inode: int) -> range:
        return range(0)

    def name(self, inode: int) -> str:
        raise NotImplementedError

    def entry(self, inode: int) -> Any:
        return attributes(inode)

    async def getattr(self, inode: int, _: object = None) -> Any:
        return self.entry(inode)

    async def lookup(self, parent: int, name: bytes, _: object = None) -> Any:
        children = self.children(parent)
        for inode in children[int(name):int(name) + 1] if name.isdigit() else children[:1]:
            if self.name(inode) == os.fsdecode(name):
                return self.entry(inode)
        raise pyfuse3.FUSEError(errno.ENOENT)

    async def statfs(self, _: object) -> Any:
        """Without an answer, `df` would fail on the node."""
        return pyfuse3.StatvfsData()

    async def opendir(self, inode: int, _: object) -> int:
        return inode

    async def readdir(self, parent: int, start: int, token: object) -> None:
        for position, inode in enumerate(self.children(parent)[start:], start + 1):
            if not pyfuse3.readdir_reply(token, os.fsencode(self.name(inode)), self.entry(inode),
                                         position):
                return


class Split(Tree):
    """It always serves the disk's true data, whichever pieces restic chooses to read."""

    def __init__(self, top: str, table: Table, read: Read) -> None:
        super().__init__()
        self.top, self.table, self.read_disk = top, table, read
        self.loaded: dict[int, memoryview] = {}  # the pieces that are open, by inode
        self.rate, self.allowed_at = int(node.setting('rate_limit') or 0), time.monotonic()
        self.turn = trio.Lock()

    def children(self, inode: int) -> range:
        count = len(self.table.stamps)
        if inode == ROOT:
            return range(TOP, TOP + 1)
        if inode == TOP:
            return range(FIRST_FOLDER, FIRST_FOLDER - (-count // PER_FOLDER))
        first = (inode - FIRST_FOLDER) * PER_FOLDER
        return range(FIRST_PIECE + first, FIRST_PIECE + min(first + PER_FOLDER, count))

    def name(self, inode: int) -> str:
        if inode >= FIRST_PIECE:
            return pieces.name_of(inode - FIRST_PIECE).partition('/')[2]
        if inode >= FIRST_FOLDER:
            return pieces.name_of((inode - FIRST_FOLDER) * PER_FOLDER).partition('/')[0]
        return self.top

    def entry(self, inode: int) -> Any:
        if (index := inode - FIRST_PIECE) < 0:
            return attributes(inode)
        return attributes(inode, pieces.length_of(index, self.table.size_bytes),
                          self.table.stamps[index])

    def load(self, index: int) -> memoryview:
        """Runs in a thread, so that restic can work on one piece while the next arrives."""
        length, now = pieces.length_of(index, self.table.size_bytes), time.monotonic()
        if self.rate:
            self.allowed_at = max(self.allowed_at, now - 1) + length / self.rate
            time.sleep(max(0, self.allowed_at - now))
        try:
            if len(data := self.read_disk(length, index * PIECE_BYTES)) != length:
                raise OSError('the disk has become shorter')
        except (OSError, nbd.Error) as error:
            print(error, file=sys.stderr, flush=True)
            os._exit(1)
        return memoryview(data)

    async def opendir(self, inode: int, _: object) -> int:
        say(0)
        return inode

    async def open(self, inode: int, *_: object) -> Any:
        return pyfuse3.FileInfo(fh=inode, direct_io=True)

    async def read(self, inode: int, offset: int, length: int) -> memoryview:
        if (piece := self.loaded.get(inode)) is None:
            async with self.turn:
                piece = self.loaded[inode] = await trio.to_thread.run_sync(self.load,
                                                                           inode - FIRST_PIECE)
            say(len(piece))
        return piece[offset:offset + length]

    async def release(self, inode: int) -> None:
        self.loaded.pop(inode, None)


class Joined(Tree):
    def __init__(self, file: str, size_bytes: int, folder: Path) -> None:
        super().__init__()
        self.file, self.size_bytes, self.folder = file, size_bytes, folder

    def children(self, inode: int) -> range:
        return range(TOP, TOP + 1)

    def name(self, inode: int) -> str:
        return self.file

    def entry(self, inode: int) -> Any:
        return attributes(inode, self.size_bytes if inode == TOP else None)

    async def open(self, inode: int, *_: object) -> Any:
        return pyfuse3.FileInfo(fh=inode)

    def read_piece(self, index: int, offset: int, length: int) -> bytes:
        with (self.folder / pieces.name_of(index)).open('rb', buffering=0) as piece:
            data, size = os.pread(piece.fileno(), length, offset), os.fstat(piece.fileno()).st_size
        if len(data) != length or size != pieces.length_of(index, self.size_bytes):
            raise OSError('the piece has a wrong size')
        return data

    async def read(self, _: int, offset: int, length: int) -> bytes:
        data, end = b'', min(offset + length, self.size_bytes)
        while (position := offset + len(data)) < end:
            index, inside = divmod(position, PIECE_BYTES)
            try:
                data += self.read_piece(index, inside, min(end - position, PIECE_BYTES - inside))
            except OSError:
                raise pyfuse3.FUSEError(errno.EIO) from None
        return data


def open_file(path: str) -> Read:
    descriptor = os.open(path, os.O_RDONLY)

    def read(length: int, offset: int) -> bytes:
        data = os.pread(descriptor, length, offset)
        os.posix_fadvise(descriptor, offset, length, os.POSIX_FADV_DONTNEED)
        return data

    return read


def open_disk(source: str) -> Read:
    """The source is a raw file, a URI of NBD, or QEMU's name of an image."""
    if source.startswith('/'):
        return open_file(source)
    client = nbd.NBD()
    if source.startswith('json:'):
        client.connect_systemd_socket_activation(['qemu-nbd', '--read-only', source])
    else:
        client.connect_uri(source)
    read: Read = client.pread
    return read


def tree_of(words: list[str]) -> Tree:
    match words:
        case ['split', name, table, source]:
            return Split(name, Table.load(Path(table)), open_disk(source))
        case ['join', name, size, folder]:
            return Joined(name, int(size), Path(folder))
        case ['try']:
            return Tree()
    sys.exit(__doc__)


if __name__ == '__main__':
    tree = tree_of(sys.argv[2:])
    os.close(os.open('/dev/fuse', os.O_RDWR))  # pyfuse3 would not say why it fails
    pyfuse3.init(tree, sys.argv[1], {'ro', 'fsname=bascule-backup'})
    say(0)
    trio.run(pyfuse3.main)
