"""For sbd-message.test: SBD devices in files whose names give their faults, and the installed program on them."""
import errno
import os
import runpy
import signal
import struct
import sys
import syslog
import time
from pathlib import Path

HERE = Path(__file__).parent
WAITED = HERE / "waited"
SLOT = 3  # of hv-2, after an unused one
RECORDS = {"paired": b"bascule 1 paired", "alone": b"bascule 1 alone", "later": b"bascule 2 anything"}


def devices(kinds):
    return [(HERE / f"{number}-{kind}", kind, 4096 if kind == "large" else 512) for number, kind in enumerate(kinds)]


def create(*kinds):
    WAITED.write_text("-")
    for path, kind, size in devices(kinds):
        magic = b"LABELONE" if kind == "foreign" else b"SBD_SBD_"
        sectors = [magic + struct.pack(">BB2x5I", 2, 255, size, 15, 2, 1, 60 if kind == "patient" else 30)]
        for owner in b"\1hv-1", b"\1hv-22", b"\0hv-2", b"\1HV-2":
            sectors += [owner, b""]
        sectors[1 + 2 * SLOT] = sectors[1 + 2 * SLOT].ljust(128, b"\0") + RECORDS.get(kind, b"")
        if kind != "missing":
            path.write_bytes(b"".join(sector.ljust(size, b"\0") for sector in sectors).ljust(511 * size, b"\0"))
    print('SBD_DEVICE="%s"' % ";".join(str(path) for path, _, _ in devices(kinds)))


def show(*kinds):
    for marker in HERE.glob("running-*"):
        marker.unlink()
    print(WAITED.read_text(),
          *(path.read_bytes()[size * (2 + 2 * SLOT)] if path.exists() else "-" for path, _, size in devices(kinds)))


def run(*arguments):
    read, write, kill = os.preadv, os.pwrite, os.kill

    def kind(device):
        return os.readlink(f"/proc/self/fd/{device}").rpartition("-")[2]

    def faulty_read(device, *rest):
        if kind(device) == "away":
            # Like a process that waits for a disk, this one outlives the plugin.
            for _ in range(600):
                if not marker.exists():
                    os._exit(0)
                pause(0.1)
            WAITED.write_text("for-the-absent-device")
            os._exit(0)
        return read(device, *rest)

    def faulty_write(device, page, offset):
        if kind(device) == "readonly":
            raise OSError(errno.EROFS, os.strerror(errno.EROFS))
        return len(page) if kind(device) == "forgetful" else write(device, page, offset)

    marker, pause = HERE / f"running-{os.getpid()}", time.sleep
    marker.touch()
    os.preadv, os.pwrite, os.O_DIRECT = faulty_read, faulty_write, 0
    os.kill = lambda pid, _: kill(pid, signal.SIGCONT)
    syslog.syslog = lambda *_: None
    time.sleep = lambda seconds: WAITED.write_text(str(seconds))
    sys.argv[1:] = arguments
    runpy.run_path(str(HERE / "installed.py"), run_name="__main__")


{"create": create, "show": show, "run": run}[sys.argv[1]](*sys.argv[2:])
