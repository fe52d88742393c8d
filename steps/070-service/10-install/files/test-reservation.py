#!/usr/bin/python3 -IBS
"""Written by bascule (service/install). Proves that this node cannot write to a LUN while its peer reserves it.

usage: bascule-test-reservation prove PEER DEVICE...   records each result, and prints it with its device
       bascule-test-reservation hold DEVICE            the peer's part

A write returns to a block what was just read from it. Neither GFS2 nor SBD uses that block.
"""
import contextlib
import errno
import mmap
import os
import shlex
import subprocess
import sys
import time
from collections.abc import Iterator

sys.path.insert(0, "/usr/local/lib/bascule-cluster")
import lunbar  # noqa: E402
import scsi  # noqa: E402
from lunbar import ANY_KEY, Due, Lun, Proof  # noqa: E402
from scsi import Refusal  # noqa: E402

BLOCK = 4096
GFS2_AT, GFS2_MAGIC, GFS2_SPARE = 65536, b"\x01\x16\x19\x70", 16384
SBD_MAGIC, SBD_SPARE = b"SBD_SBD_", 512 * 4096  # behind 255 slots of the largest sectors
HOLD_SECONDS, BAR_SECONDS = 60, 20
# These tell something about the storage. After any other refusal, the test may pass the next time.
VERDICTS = ("unsupported", "no-reset", "not-barred", "locked-out", "not-released", "foreign", "not-ours")


@contextlib.contextmanager
def opened(path: str, flags: int) -> Iterator[int]:
    handle = os.open(path, flags | os.O_DIRECT)
    try:
        yield handle
    finally:
        os.close(handle)


def block_read(handle: int, offset: int) -> mmap.mmap:
    page = mmap.mmap(-1, BLOCK)  # direct I/O needs aligned memory
    if os.preadv(handle, [page], offset) != BLOCK:
        raise Refusal("not-ours", "the LUN is too small")
    return page


def spare_block(lun: Lun) -> int:
    with opened(lun.device, os.O_RDONLY) as handle:
        if block_read(handle, 0)[:len(SBD_MAGIC)] == SBD_MAGIC:
            return SBD_SPARE
        if block_read(handle, GFS2_AT)[:len(GFS2_MAGIC)] == GFS2_MAGIC:
            return GFS2_SPARE
    raise Refusal("not-ours", f"{lun.device} has neither GFS2 nor SBD")


def can_write(path: str, offset: int) -> bool:
    with opened(path, os.O_RDWR) as handle:
        page = block_read(handle, offset)
        try:
            os.pwrite(handle, page, offset)
        except OSError as error:
            if error.errno != errno.EBADE:  # a reservation conflict
                raise
            return False
    return True


def require_writes(lun: Lun, offset: int, why: str) -> None:
    for path in lun.paths:
        if not can_write(path, offset):
            raise Refusal(why, f"{path} refuses a write")


def hold(lun: Lun) -> str:
    lun.require_paths()
    offset, key, known = spare_block(lun), lunbar.key_new(), lunbar.proofs().get(lun.device)
    if not known or known.result != "passed":
        Proof(known.result if known else "untested", len(lun.paths), lun.device, "-").write()
    with lunbar.locked():
        Due(time.monotonic() + HOLD_SECONDS, key, lun.device).write()
        try:
            lunbar.bounded(lambda: lunbar.bar([lun], key), BAR_SECONDS)
            require_writes(lun, offset, "locked-out")
        except (Refusal, OSError):
            lun.release(key)
            raise
    return key


def peer_hold(peer: str, lun: Lun) -> str:
    """Returns the peer's key."""
    done = subprocess.run(["ssh", "-n", "-o", "BatchMode=yes", "-o", "StrictHostKeyChecking=yes", "-o",
                           "ConnectTimeout=20", "-o", "ServerAliveInterval=10", "root@" + peer,
                           shlex.join([sys.argv[0], "hold", lun.device])], capture_output=True, text=True, check=False)
    for line in done.stdout.splitlines():
        match line.split(maxsplit=2):
            case ["holds", key]:
                return key
            case ["refuses", why, text] if why in (*VERDICTS, "path-down", "silent"):
                raise Refusal(why, f"on {peer}, {text}")
    raise Refusal("no-peer", f"{peer} has not reserved {lun.device}: {done.stderr.strip()[-200:]}")


def trial(lun: Lun, offset: int, held: str) -> None:
    """As the victim, and then with a key on each path, as the winner has them."""
    def require_barred() -> None:
        wrote = [path for path in lun.paths if can_write(path, offset)]
        if wrote or set(map(scsi.holder, lun.paths)) != {held}:
            raise Refusal("not-barred", f"{' '.join(wrote or lun.paths)} is not barred")

    require_barred()
    scsi.reset(lun.paths[-1])
    require_barred()
    key = lunbar.key_new()
    for path in lun.paths:
        scsi.register(path, key)
    if any(scsi.change(path, scsi.RESERVE, key) for path in lun.paths):
        raise Refusal("not-barred", "both nodes could reserve the LUN")
    require_writes(lun, offset, "locked-out")


def prove(peer: str, lun: Lun) -> None:
    offset = spare_block(lun)
    if foreign := {key for key in scsi.keys(lun.paths[0]) if not key.startswith(lunbar.KEY_PREFIX)}:
        raise Refusal("foreign", "it has the keys " + " ".join(sorted(foreign)))
    # Nothing can mount the LUN while it is open like this.
    with opened(lun.device, os.O_RDONLY | (os.O_EXCL if offset == GFS2_SPARE else 0)):
        if lun.device not in lunbar.proofs():
            Proof("untested", len(lun.paths), lun.device, "-").write()
        lun.release(ANY_KEY)
        began = time.monotonic()
        Due(began + HOLD_SECONDS, ANY_KEY, lun.device).write()
        try:
            trial(lun, offset, peer_hold(peer, lun))
        except Refusal as refusal:
            if time.monotonic() > began + HOLD_SECONDS:
                raise Refusal("silent", "the test has outlasted the reservation") from refusal
            raise
        finally:
            lunbar.settle(lunbar.dues().get(lun.device) or Due(0, ANY_KEY, lun.device))
        require_writes(lun, offset, "not-released")


def prove_all(peer: str, devices: list[str]) -> int:
    """The SBD device comes first. If the storage bars the wrong node, it shows there, where no guest writes."""
    for device in devices:
        lun, result, revision = Lun(device), "passed", "-"
        try:
            lun.require_paths()
            revision = scsi.revision(lun.paths[0])
            prove(peer, lun)
        except Refusal as refusal:
            result = refusal.why
            print(refusal, file=sys.stderr)
        except OSError as error:
            result = "mounted" if error.errno == errno.EBUSY else "silent"
            print(error, file=sys.stderr)
        if result in ("passed", *VERDICTS):
            Proof(result, len(lun.paths), device, revision).write()
        print(result, device, flush=True)
        if result != "passed":
            return 0 if result in VERDICTS else 1
    return 0


def main() -> int:
    match sys.argv[1:]:
        case ["prove", peer, *devices]:
            return prove_all(peer, devices)
        case ["hold", device]:
            try:
                print("holds", hold(Lun(device)))
            except (Refusal, OSError) as error:
                print("refuses", getattr(error, "why", "silent"), error)
            return 0
    print("usage: bascule-test-reservation prove PEER DEVICE... | hold DEVICE", file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main())
