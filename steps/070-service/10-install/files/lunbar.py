"""Written by bascule (service/install). Bars a node from LUNs by persistent reservations: docs/dev/reservation.md.

A key belongs to the path that has registered it, so every command goes to a path, and never to a multipath map.
"""
import contextlib
import fcntl
import glob
import os
import re
import subprocess
import time
from collections.abc import Iterator
from typing import NamedTuple

CIB = "/var/lib/pacemaker/cib/cib.xml"
BLOCK = "/sys/block"
MOUNTS = "/proc/self/mountinfo"
PROOFS = "/var/lib/bascule/proof/barred-"
RUN = "/run/bascule/reserved"
LOST, WON = RUN + "/lost", RUN + "/won"
KEY_PREFIX = "0xba5c"
ANY_KEY = "any"
REGISTRANTS_ONLY = "--prout-type=5"  # write exclusive
# Exit codes of sg3_utils. Those in AGAIN follow a reset, or another node's change of the reservations.
SILENT, ILLEGAL, AGAIN = -1, (5, 9), (6, 11, 29)
TRIES, RELEASE_SECONDS = 6, 10


class Refusal(Exception):
    """`why` is a word for the steps: lib/reservation.sh."""

    def __init__(self, why: str, text: str) -> None:
        super().__init__(text)
        self.why = why


class Answer(NamedTuple):
    code: int
    text: str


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


def run_all(commands: list[list[str]], end: float, tries: int = TRIES) -> list[Answer]:
    """Runs them side by side. One that waits for a disk cannot be ended, so it is left behind."""
    if time.monotonic() >= end:
        return [Answer(SILENT, "")] * len(commands)
    children = [subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
                for command in commands]
    answers = []
    for child in children:
        try:
            text = child.communicate(timeout=max(0.05, end - time.monotonic()))[0]
            answers.append(Answer(child.returncode, text.decode("latin-1")))
        except subprocess.TimeoutExpired:
            child.kill()
            answers.append(Answer(SILENT, ""))
    again = [at for at, answer in enumerate(answers) if answer.code in AGAIN and tries > 1]
    for at, answer in zip(again, run_all([commands[at] for at in again], end, tries - 1) if again else []):
        answers[at] = answer
    return answers


def persist(paths: list[str], end: float, *options: str) -> list[Answer]:
    return run_all([["sg_persist", "--no-inquiry", "--readonly", *options, path] for path in paths], end)


def require(paths: list[str], answers: list[Answer], why: str, what: str) -> None:
    for path, answer in zip(paths, answers):
        if answer.code == SILENT:
            raise Refusal("silent", f"{path} does not answer {what}")
        if answer.code:
            raise Refusal(why, f"{path} refuses {what} (status {answer.code})")


def key_new() -> str:
    return KEY_PREFIX + os.urandom(6).hex()


def register(paths: list[str], key: str, end: float) -> list[Answer]:
    return persist(paths, end, "--out", "--register-ignore", "--param-aptpl", "--param-sark=" + key)


def reserve(paths: list[str], key: str, end: float) -> list[Answer]:
    return persist(paths, end, "--out", "--reserve", REGISTRANTS_ONLY, "--param-rk=" + key)


def holders(paths: list[str], end: float) -> list[str]:
    """For each path the key that holds the reservation, or an empty text."""
    answers = persist(paths, end, "--in", "--read-reservation")
    require(paths, answers, "unsupported", "READ RESERVATION")
    return ["".join(re.findall(r"Key=(0x[0-9a-f]+)", answer.text)[:1]) for answer in answers]


def keys(paths: list[str], end: float) -> set[str]:
    answers = persist(paths, end, "--in", "--read-keys")
    require(paths, answers, "unsupported" if all(a.code in (0, *ILLEGAL) for a in answers) else "silent", "READ KEYS")
    return {key for answer in answers for key in re.findall(r"^\s+(0x[0-9a-f]+)\s*$", answer.text, re.M)}


def reset(path: str, end: float) -> None:
    """The target finishes or drops the writes that it has accepted. An iSCSI session takes one reset at a time."""
    require([path], run_all([["sg_reset", "--device", "--no-esc", path]], end), "no-reset", "a reset")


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
        names = sorted(map(os.path.basename, glob.glob(f"{BLOCK}/{self.disk}/slaves/*"))) or [self.disk]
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

    def revision(self, end: float) -> str:
        """Of the firmware. The kernel keeps the one of its last scan."""
        answers = run_all([["sg_inq", "--only", self.running[0]]], end)
        require(self.running, answers, "silent", "INQUIRY")
        return "_".join("".join(re.findall(r"Product revision level:(.*)", answers[0].text)).split()) or "-"

    def release(self, key: str) -> None:
        """Clears the LUN if it has that key. Unlike PREEMPT, CLEAR bars nobody, however late it is executed."""
        end = time.monotonic() + RELEASE_SECONDS

        def is_left() -> bool:
            return any(one == key or key == ANY_KEY and one.startswith(KEY_PREFIX) for one in keys(paths, end))

        if not self.running:
            raise Refusal("silent", f"{self.device} has no path")
        paths = self.running[:1]
        if key != ANY_KEY:
            persist(self.running, end, "--out", "--clear", "--param-rk=" + key)
        if is_left():
            own = key if key != ANY_KEY else key_new()
            persist(paths, end, "--out", "--register-ignore", "--param-sark=" + own)
            persist(paths, end, "--out", "--clear", "--param-rk=" + own)
            if is_left():
                raise Refusal("not-released", f"{self.device} keeps its reservation")


def bar(luns: list[Lun], key: str, end: float) -> None:
    """Afterwards only this node can write to the LUNs, and no earlier write of another is still on its way."""
    paths, first = [path for lun in luns for path in lun.paths], [lun.paths[0] for lun in luns]
    require(paths, register(paths, key, end), "unsupported", "REGISTER with APTPL")
    reserve(first, key, end)
    for path in first:
        reset(path, end)
    if set(holders(paths, end)) - {key}:
        raise Refusal("not-barred", "the reservation is not this node's on every path")
    if others := keys(first, end) - {key}:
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
        yield


def settle(due: Due) -> None:
    """A node that has a LUN mounted never clears another's key there: that may be what bars its guests."""
    with locked():
        if dues().get(due.device) != due:
            return
        lun = Lun(due.device)
        try:
            if due.key != ANY_KEY or not lun.is_mounted():
                lun.release(due.key)
        except Refusal as refusal:
            if refusal.why != "unsupported":
                raise
        os.remove(due.path())
