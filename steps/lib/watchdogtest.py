"""DEVICE TIMEOUT RECORD LABEL: starts a watchdog, and records how long the machine lives on.

Nothing can be written at the moment of the reset. So RECORD is rewritten ten times a second, with
LABEL, the time since the watchdog was fed, and the longest pause between two writes, both in
hundredths of a second. The program ends only if there was no reset. The exit status is then DEAD,
or else the test itself has failed.
"""
import contextlib
import ctypes
import errno
import fcntl
import os
import signal
import struct
import sys
import time

WDIOC_SETTIMEOUT = 0xC0045706
MCL_CURRENT = 1
PAUSE_S = 0.1
DEAD = 3


def take_priority() -> None:
    """A program that has to wait for the processor would record too short a time."""
    with contextlib.suppress(OSError):
        os.sched_setscheduler(0, os.SCHED_RR, os.sched_param(99))
    ctypes.CDLL(None).mlockall(MCL_CURRENT)


def note(record: int, label: str, lived_s: float, pause_s: float) -> None:
    """The length is constant, so that only one sector is written, and no metadata."""
    os.pwrite(record, f"{label} {int(lived_s * 100):7} {int(pause_s * 100):7}\n".encode(), 0)


def outlive(record: int, label: str, fed: float, limit_s: float) -> None:
    lived_s = pause_s = 0.0
    while lived_s < limit_s:
        time.sleep(PAUSE_S)
        before_s, lived_s = lived_s, time.monotonic() - fed
        pause_s = max(pause_s, lived_s - before_s)
        note(record, label, lived_s, pause_s)


def main(device: str, timeout_s: int, path: str, label: str) -> int:
    # A shutdown must not count as a reset.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    record = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_DSYNC, 0o644)
    note(record, label, 0, 0)
    os.fsync(record)
    os.fsync(os.open(os.path.dirname(path), os.O_RDONLY))
    take_priority()
    try:
        watchdog = os.open(device, os.O_WRONLY)
    except OSError as error:
        print(error, file=sys.stderr)
        return 1 if error.errno in (errno.EBUSY, errno.ENOENT) else DEAD
    try:
        fcntl.ioctl(watchdog, WDIOC_SETTIMEOUT, struct.pack("i", timeout_s))
        fed = time.monotonic()
        os.write(watchdog, b"\0")
    except OSError as error:
        print(error, file=sys.stderr)
    else:
        outlive(record, label, fed, timeout_s * 2.5 + 5)
    finally:
        with contextlib.suppress(OSError):
            os.write(watchdog, b"V")
    return DEAD


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], int(sys.argv[2]), sys.argv[3], sys.argv[4]))
