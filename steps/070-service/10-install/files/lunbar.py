"""Written by bascule (service/install). Bars a node from LUNs by persistent reservations: docs/dev/reservation.md.

A key belongs to the path that has registered it, so every command goes to a path, and never to a multipath map.
"""
import contextlib
import fcntl
import glob
import os
import select
import signal
from collections.abc import Callable, Iterator
from typing import NamedTuple

import scsi
from sbddisk import spawn
from scsi import Refusal

CIB = "/var/lib/pacemaker/cib/cib.xml"
BLOCK = "/sys/block"
MOUNTS = "/proc/self/mountinfo"
PROOFS = "/var/lib/bascule/proof/barred-"
RUN = "/run/bascule/reserved"
LOST, WON = RUN + "/lost", RUN + "/won"
KEY_PREFIX = "0xba5c"
ANY_KEY = "any"
RELEASE_SECONDS = 10
stuck: list[int] = []


def read(path: str) -> str:
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return file.read()
    except OSError:
        return ""


def write(path: str, *words: object, durable: bool = False) -> None:
    folder, name = os.path.split(path)
    os.makedirs(folder, exist_ok=True)
    with open(f"{folder}/.{name}", "w", encoding="utf-8") as file:
        print(*words, file=file, flush=True)
        if durable:
            os.fsync(file)
    os.replace(f"{folder}/.{name}", path)
    if durable:
        handle = os.open(folder, os.O_RDONLY)
        os.fsync(handle)
        os.close(handle)


def bounded(task: Callable[[], object], seconds: float) -> str:
    """Returns the task's result as a text."""
    def outcome() -> str:
        try:
            return f"+ {task()}"
        except (Refusal, OSError) as error:
            return f"{getattr(error, 'why', 'silent')} {error}"

    stuck[:] = [child for child in stuck if not os.waitpid(child, os.WNOHANG)[0]]
    if seconds <= 0:
        raise Refusal("silent", "the time is over")
    child, reader = spawn(outcome)
    report = os.read(reader, 4096).decode() if select.select([reader], [], [], seconds)[0] else ""
    os.close(reader)
    os.kill(child, signal.SIGKILL)
    stuck.append(child)
    why, _, text = (report or "silent the storage does not answer").partition(" ")
    if why != "+":
        raise Refusal(why, text)
    return text


def last_win() -> float:
    """When this node last fenced its peer by reservation, by the monotonic clock; or 0."""
    return float(read(WON) or 0)


def key_new() -> str:
    return KEY_PREFIX + os.urandom(6).hex()


class Proof(NamedTuple):
    """The result of a LUN's test on this node. A LUN that has one may also have a key."""
    result: str
    paths: int
    device: str
    revision: str

    def write(self) -> None:
        write(PROOFS + os.path.basename(self.device), *self, durable=True)


def proofs() -> dict[str, Proof]:
    rows = [read(path).split() for path in sorted(glob.glob(PROOFS + "*"))]
    return {row[2]: Proof(row[0], int(row[1]), row[2], row[3]) for row in rows if len(row) >= 4 and row[1].isdigit()}


class Lun:
    def __init__(self, device: str) -> None:
        self.device = device
        self.disk = os.path.basename(os.path.realpath(device))
        names = sorted(os.path.basename(one) for one in glob.glob(f"{BLOCK}/{self.disk}/slaves/*")) or [self.disk]
        folder = os.path.dirname(os.path.realpath(device))
        self.paths = [f"{folder}/{name}" for name in names if os.path.exists(device)]
        self.running = [path for path, name in zip(self.paths, names)
                        if read(f"{BLOCK}/{name}/device/state") == "running\n"]

    def require_paths(self, count: int = 0) -> None:
        """A path that returned without a key would fail this node's own writes."""
        if not self.paths or len(self.running) != len(self.paths) or count not in (0, len(self.paths)):
            raise Refusal("path-down", f"{self.device} has {len(self.running)} of {count or len(self.paths)} paths")

    def is_mounted(self) -> bool:
        number = read(f"{BLOCK}/{self.disk}/dev").strip()
        return any(line.split()[2] == number for line in read(MOUNTS).splitlines())

    def release(self, key: str) -> None:
        """Clears the LUN if it has that key. Unlike PREEMPT, CLEAR bars nobody, however late it is executed."""
        def is_left() -> bool:
            return any(one == key or key == ANY_KEY and one.startswith(KEY_PREFIX) for one in scsi.keys(path))

        if not self.running:
            raise Refusal("silent", f"{self.device} has no path")
        path = self.running[0]
        for one in self.running if key != ANY_KEY else []:
            with contextlib.suppress(Refusal):  # on a path without a key, LIO reports an error instead of a conflict
                if scsi.change(one, scsi.CLEAR, key):
                    break
        if is_left():
            own = key if key != ANY_KEY else key_new()
            scsi.register(path, own, durable=False)
            scsi.change(path, scsi.CLEAR, own)
            if is_left():
                raise Refusal("not-released", f"{self.device} keeps its reservation")


def bar(luns: list[Lun], key: str) -> None:
    """Afterwards only this node can write to the LUNs, and no earlier write of another is still on its way."""
    paths = [path for lun in luns for path in lun.paths]
    for path in paths:
        scsi.register(path, key)
    for lun in luns:
        scsi.change(lun.paths[0], scsi.RESERVE, key)
        scsi.reset(lun.paths[0])
    if set(map(scsi.holder, paths)) - {key}:
        raise Refusal("not-barred", "the reservation is not this node's on every path")
    if others := {one for lun in luns for one in scsi.keys(lun.paths[0])} - {key}:
        raise Refusal("foreign", "other keys can still write: " + " ".join(sorted(others)))


class Due(NamedTuple):
    """A release that this node owes. With ANY_KEY, the LUN has not been checked since the cluster started here."""
    when: float
    key: str
    device: str

    def path(self) -> str:
        return f"{RUN}/due-{os.path.basename(self.device)}"

    def write(self) -> None:
        write(self.path(), f"{self.when:.1f}", self.key, self.device)


def dues() -> dict[str, Due]:
    rows = [read(path).split() for path in sorted(glob.glob(RUN + "/due-*"))]
    return {row[2]: Due(float(row[0]), row[1], row[2]) for row in rows if len(row) == 3}


@contextlib.contextmanager
def locked() -> Iterator[None]:
    os.makedirs(RUN, exist_ok=True)
    with open(RUN + "/lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        try:
            yield
        finally:
            fcntl.flock(lock, fcntl.LOCK_UN)  # a process that waits for a disk may have inherited it


def settle(due: Due) -> None:
    """A node that has a LUN mounted never clears another's key there: that may be what bars its guests."""
    with locked():
        if dues().get(due.device) != due:
            return
        lun = Lun(due.device)
        try:
            if due.key != ANY_KEY or not lun.is_mounted():
                bounded(lambda: lun.release(due.key), RELEASE_SECONDS)
        except Refusal as refusal:
            if refusal.why != "unsupported":
                raise
        os.remove(due.path())
