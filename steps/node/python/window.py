"""window.py FOLDER PID: allocates room ahead of a guest on overlays, while that process lives.

On GFS2, writes that extend a file go one at a time. So once QEMU has reached the end of an overlay,
the file gets a window of zeros, where QEMU puts its next clusters. That changes no data, so this
program may die at any point, and run on two nodes at once (docs/dev/snapshots.md).
"""
import ctypes
import errno
import os
import shutil
import sys
import time
from pathlib import Path

from folder import CLUSTER_BYTES, SNAPSHOT, WINDOW_END, has_window, read, window_bytes

PIECE_BYTES = 32 << 20  # the guest waits for each; Linux throttles the start of each
FREE_BYTES = 128 << 20  # stay free on the LUN
TICK_SECONDS = 0.05


def extend(top: Path, size: int, end: int) -> None:
    """With O_DSYNC, GFS2 commits the new blocks before it lets QEMU write to them. An fsync of ours
    could make QEMU's return early. os.posix_fallocate() may fall back to overwriting data."""
    fallocate = ctypes.CDLL(None, use_errno=True).fallocate64
    descriptor = os.open(top, os.O_WRONLY | os.O_DSYNC)
    try:
        if fallocate(descriptor, 0, ctypes.c_int64(size), ctypes.c_int64(end - size)):
            raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()), str(top))
    finally:
        os.close(descriptor)


def room_bytes(top: Path, size: int) -> int:
    """A window stays within the snapshot's reserve, and within what this overlay can ever use."""
    reserve = int(read(top.parent / 'reserve').partition(' ')[0] or 0)
    disk_bytes = (top.parent.parent / top.stem).stat().st_size
    return min(reserve - sum(one.stat().st_size for one in top.parent.glob('*.qcow2')),
               disk_bytes * 1001 // 1000 + (1 << 20) - size,
               shutil.disk_usage(top).free - FREE_BYTES)


class Window:
    def __init__(self, top: Path) -> None:
        self.top, self.seen, self.goal = top, 0, 0

    def tick(self) -> None:
        """Allocates one piece at most, so that the guest gets its turn."""
        size = self.top.stat().st_size
        if size != self.seen and not has_window(size):
            self.goal = size + window_bytes(self.top.parent.parent)
        self.seen = size
        if size >= self.goal:
            return
        end = min(self.goal, size + min(PIECE_BYTES, room_bytes(self.top, size)))
        end -= (end - WINDOW_END) % CLUSTER_BYTES
        if end > size:
            extend(self.top, size, end)
        else:
            self.goal = 0


def keep(folder: Path, pid: str) -> None:
    """An open file would hold up an unmount, and the freeing of a deleted overlay."""
    windows = [Window(top) for top in sorted((folder / SNAPSHOT).glob('*.qcow2'))]
    while windows and Path('/proc', pid).exists():
        for window in windows[:]:
            try:
                window.tick()
            except FileNotFoundError:
                if not window.top.exists():
                    windows.remove(window)
            except OSError as error:
                if error.errno == errno.EOPNOTSUPP:
                    return
                raise
        time.sleep(TICK_SECONDS)


if __name__ == '__main__':
    keep(Path(sys.argv[1]), sys.argv[2])
