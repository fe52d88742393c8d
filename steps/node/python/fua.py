"""fua.py check|set|lacking FILE…: makes the writes to VMs' disks carry FUA (docs/dev/disks.md).

GFS2 passes no flush of a guest on to the LUN. But it sends each write with FUA if the file has the attribute S: with
any QEMU, and at once. `check` ends with 7 if `set` has work to do. `lacking` prints the files that still need it.
"""
import contextlib
import fcntl
import os
import struct
import sys
from pathlib import Path

SAFE_MARK = '.cache-safe'  # on a LUN whose target has cache = safe
FS_IOC_GETFLAGS, FS_IOC_SETFLAGS, FS_SYNC_FL = 0x80086601, 0x40086602, 8


def is_offered(file: Path) -> bool:
    """The kernel sends FUA only to a LUN that reports a write cache and accepts FUA."""
    device = file.stat().st_dev
    with contextlib.suppress(FileNotFoundError):
        return Path(f'/sys/dev/block/{os.major(device)}:{os.minor(device)}/queue/fua').read_text() == '1\n'
    return False


def is_wanted(file: Path) -> bool:
    return not any((folder / SAFE_MARK).exists() for folder in file.resolve().parents)


def flags_of(file: Path) -> int:
    with file.open('rb', buffering=0) as disk:
        return int(struct.unpack_from('I', fcntl.ioctl(disk, FS_IOC_GETFLAGS, bytes(8)))[0])


def differs(file: Path) -> bool:
    return is_offered(file) and bool(flags_of(file) & FS_SYNC_FL) != is_wanted(file)


def settle(file: Path) -> None:
    """Call it before a guest writes to a new file."""
    if not differs(file):
        return
    with file.open('rb', buffering=0) as disk:
        fcntl.ioctl(disk, FS_IOC_SETFLAGS, struct.pack('I4x', flags_of(file) ^ FS_SYNC_FL))
    for answer in Path('/run/bascule/facts').glob('fua-*'):  # which `status` has kept
        answer.unlink(missing_ok=True)


def main(verb: str, *names: str) -> int:
    files = [file for file in map(Path, names) if file.is_file()]
    if verb == 'check':
        return 7 if any(map(differs, files)) else 0
    for file in files:
        if verb == 'set':
            settle(file)
        elif differs(file) and is_wanted(file):
            print(file)
    return 0


if __name__ == '__main__':
    try:
        sys.exit(main(*sys.argv[1:]))
    except OSError as error:
        sys.exit(str(error))
