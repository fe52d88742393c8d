#!/usr/bin/python3 -IBS
"""Written by bascule (service/install). Fences by reservation, and sees to the consequences: docs/dev/reservation.md.

usage: bascule-reserved watch             the service: fences the peer, resets this node, cuts its guests off, releases
       bascule-reserved start             before SBD: clears what earlier fencings have left
       bascule-reserved mount DEVICE      the same for a LUN that has come later
       bascule-reserved reconnect         after the service
       bascule-reserved obstacle LUN...   prints what a reservation of these would leave unprotected
"""
import contextlib
import functools
import glob
import mmap
import os
import re
import signal
import struct
import subprocess
import sys
import time
from collections.abc import Callable, Iterator

sys.path.insert(0, "/usr/local/lib/bascule-cluster")
import lunbar  # noqa: E402
import lunfence  # noqa: E402
import scsi  # noqa: E402
from cmap import Cmap  # noqa: E402
from lunbar import ANY_KEY, Due, Lun  # noqa: E402
from pair import Pacemaker, Pair, output  # noqa: E402
from sbddisk import AT_ONCE, COMMANDS, RECORD, Disk, sbd_devices  # noqa: E402
from scsi import Refusal  # noqa: E402

NETWORK, LOCKSPACES, SYSRQ = "/sys/class/net", "/sys/kernel/dlm", "/proc/sysrq-trigger"
PIPES = "/run/bascule-reserved/"  # for fence_bascule
JOURNALS = "/var/log/journal/*/system.journal"
CUT = lunbar.RUN + "/cut"
BEGUN = "stats.srp.gather_entered"
LEVELS = "//fencing-level[@devices='fencing.reservation']"
POLL_SECONDS, UPKEEP_SECONDS, STALE_SECONDS = 0.5, 2, 1.5
SYNC_SECONDS, SIGN_SECONDS, ASK_SECONDS, REVISION_SECONDS = 0.5, 20, 20, 600


def tell(text: str) -> None:
    print(text, flush=True)


class Level:
    """Its devices, the arbiter first; none while it is off. Pacemaker's file answers also when Pacemaker does not."""

    def __init__(self) -> None:
        self.version = 0
        self.found: list[str] = []

    def devices(self) -> list[str]:
        with contextlib.suppress(FileNotFoundError):
            if (version := os.stat(lunbar.CIB).st_mtime_ns) != self.version:
                text, self.version = lunbar.read(lunbar.CIB), version
                self.found = [device for name in ("arbiter", "luns") if 'devices="fencing.reservation"' in text
                              for pair in re.findall(rf'<nvpair [^>]*reservation\.attributes\.{name}"[^>]*', text)
                              for device in "".join(re.findall(r' value="([^"]*)', pair)).split()]
        return self.found


class Probe:
    """Repeats a look that may hang, in a process of its own. `at` tells when the last good one began."""

    def __init__(self, looks: Callable[[], Iterator[bool]], seconds: float) -> None:
        self.looks, self.seconds = looks, seconds
        self.shared = mmap.mmap(-1, 8)
        self.child, self.started = 0, float("-inf")

    @property
    def at(self) -> float:
        return float(struct.unpack("d", self.shared)[0])

    def age(self) -> float:
        return time.monotonic() - self.at

    def keep(self) -> None:
        if self.child and os.waitpid(self.child, os.WNOHANG)[0]:
            self.child = 0
        if self.child or time.monotonic() < self.started + UPKEEP_SECONDS:
            return
        parent, self.started = os.getpid(), time.monotonic()
        self.child = os.fork()
        if not self.child:
            self.repeat(parent)

    def repeat(self, parent: int) -> None:
        try:
            began = time.monotonic()
            for is_good in self.looks():
                if os.getppid() != parent:
                    break
                if is_good:
                    self.shared[:] = struct.pack("d", began)
                time.sleep(self.seconds)
                began = time.monotonic()
        except (OSError, ValueError):
            pass  # the device or Corosync is away
        finally:
            os._exit(0)


def links_set(names: list[str], state: str) -> None:
    subprocess.run(["ip", "-force", "-batch", "-"], input="".join(f"link set dev {name} {state}\n" for name in names),
                   text=True, check=False)


def guests_cut(why: str) -> None:
    if os.path.exists(CUT):
        return
    names = [os.path.basename(path) for path in sorted(glob.glob(NETWORK + "/*"))
             if (os.path.exists(path + "/tun_flags") and os.path.exists(path + "/master")
                 or os.path.exists(path + "/macvtap")) and int(lunbar.read(path + "/flags") or "0", 16) & 1]
    lunbar.write(CUT, *names)
    links_set(names, "down")
    tell(f"the guests are disconnected: {why}")


def guests_reconnect() -> None:
    if os.path.exists(CUT):
        links_set(lunbar.read(CUT).split(), "up")
        os.remove(CUT)
        tell("the guests are connected again")


def journal_sync() -> None:
    for path in glob.glob(JOURNALS):
        with open(path, "rb") as file:
            os.fsync(file)


def reset() -> None:
    """Without its last lines, the log of a split would look like that of a power cut."""
    with contextlib.suppress(Refusal, OSError):
        lunbar.bounded(journal_sync, SYNC_SECONDS)
    with open(SYSRQ, "w") as file:
        file.write("b")


def settle_all() -> list[str]:
    """Returns what has failed."""
    failures = []
    for due in lunbar.dues().values():
        try:
            if due.when <= time.monotonic():
                lunbar.settle(due)
        except Refusal as refusal:
            failures.append(str(refusal))
    return failures


def is_revised(lun: Lun, proof: lunbar.Proof) -> bool:
    return bool(lun.running) and lunbar.bounded(lambda: scsi.revision(lun.running[0]), ASK_SECONDS) != proof.revision


def pipe_open(name: str) -> int:
    with contextlib.suppress(FileExistsError):
        os.mkfifo(PIPES + name, 0o600)
    return os.open(PIPES + name, os.O_RDWR)


def serve(requests: int, replies: int) -> Iterator[bool]:
    """A request is "PID NODE ARBITER LUN...", and its reply "PID STATUS TEXT". A new Python would be too slow."""
    with open(requests, encoding="utf-8", errors="replace") as lines:
        for line in lines:
            asker, victim, arbiter, *luns = line.split()
            is_awaited = functools.partial(os.path.exists, "/proc/" + asker)
            if is_awaited():
                is_fenced, text = lunfence.fence(victim, arbiter, luns, is_awaited)
                os.write(replies, f"{asker} {int(not is_fenced)} {text}\n".encode())
                tell(text)
            yield True


class Service:
    def __init__(self) -> None:
        self.level = Level()
        self.message = Probe(self.message_looks, POLL_SECONDS)
        self.peer = Probe(self.peer_looks, POLL_SECONDS)
        self.sign = Probe(self.signs, 2 * POLL_SECONDS)
        self.peer_down = Probe(self.upkeep, UPKEEP_SECONDS)
        self.revised = float("-inf")

    def arbiter(self) -> list[str]:
        return [device for device in self.level.devices()[:1] if device in sbd_devices()]

    def message_looks(self) -> Iterator[bool]:
        """The peer counts this node as fenced only after it has written here. An older message is SBD's to clear."""
        for device in self.arbiter():
            disk, was_empty = Disk(device, os.getppid()), False
            sector = disk.owner(os.uname().nodename) + 1
            while self.level.devices()[:1] == [device]:
                message = disk.read(sector)
                if was_empty and message[0] == COMMANDS["reset"] and message[RECORD].startswith(AT_ONCE):
                    reset()
                was_empty |= message[0] <= COMMANDS["test"]
                yield message[0] <= COMMANDS["test"]

    def peer_looks(self) -> Iterator[bool]:
        pair = Pair(Cmap())
        while self.level.devices():
            yield pair.sees_peer()

    def signs(self) -> Iterator[bool]:
        """Writes a sign of life when Corosync begins a new membership. Nobody waits for a node that gives none."""
        for device in self.arbiter():
            disk, cmap = Disk(device, os.getppid()), Cmap()
            begun, signed = cmap.number(BEGUN), float("-inf")
            while self.level.devices()[:1] == [device]:
                before, begun = begun, cmap.number(BEGUN)
                # One loss may count several times.
                if begun != before and time.monotonic() > signed + SIGN_SECONDS:
                    disk.sign_write(lunfence.SELF)
                    signed = time.monotonic()
                yield True

    def is_settled(self) -> bool:
        """True if the peer was fenced or has left, since it was last seen."""
        return max(self.peer_down.at, lunbar.last_win()) > self.peer.at

    def audit(self) -> None:
        """A new path or firmware has not been tested."""
        is_due = time.monotonic() > self.revised + REVISION_SECONDS
        self.revised = time.monotonic() if is_due else self.revised
        for proof in lunbar.proofs().values():
            lun = Lun(proof.device)
            with contextlib.suppress(Refusal):
                if proof.result == "passed" and (len(lun.paths) > proof.paths or is_due and is_revised(lun, proof)):
                    proof._replace(result="changed").write()
        passed = [proof.device for proof in lunbar.proofs().values() if proof.result == "passed"]
        for device in [one for one in self.level.devices() if one not in passed and os.path.exists(one)][:1]:
            output("cibadmin", "--delete-all", "--force", "--xpath", LEVELS)
            tell(f"fencing by reservation is turned off: {device} has to be tested again")

    def upkeep(self) -> Iterator[bool]:
        told: list[str] = []
        asked = 0.0
        while True:
            failures = settle_all()
            for failure in set(failures) - set(told):
                tell(f"a reservation may be left: {failure}")
            told = failures
            is_lost = bool(self.level.devices()) and self.peer.age() > STALE_SECONDS and not self.is_settled()
            if not is_lost:
                self.audit()
            if is_lost and (os.path.exists(CUT) or time.monotonic() > max(asked, self.peer.at) + ASK_SECONDS):
                asked, cmap = time.monotonic(), Cmap()
                peer = Pair(cmap).peer
                cmap.close()
                yield Pacemaker(peer).peer_is_down
            else:
                yield False

    def judge(self) -> None:
        """The peer may be starting copies of the guests, unless this node has just read that it has no message."""
        if not self.level.devices() or self.peer.age() < STALE_SECONDS or self.is_settled():
            guests_reconnect()
        elif os.path.exists(lunbar.LOST):
            guests_cut("the peer has won the arbitration")
        elif self.message.age() > STALE_SECONDS:
            guests_cut("the peer is lost, and may be fencing this node")
        else:
            guests_reconnect()

    def watch(self) -> None:
        on_since = time.monotonic()
        agent = Probe(functools.partial(serve, pipe_open("request"), pipe_open("reply")), 0)
        while True:
            agent.keep()
            self.peer_down.keep()
            if self.level.devices():
                self.message.keep()
                self.peer.keep()
                self.sign.keep()
            else:
                on_since = time.monotonic()
            # The probes need a moment for their first look.
            if not self.level.devices() or time.monotonic() > on_since + 2 * UPKEEP_SECONDS:
                self.judge()
            if self.peer.age() < STALE_SECONDS and os.path.exists(lunbar.LOST):
                with contextlib.suppress(FileNotFoundError):
                    os.remove(lunbar.LOST)
            time.sleep(POLL_SECONDS if self.level.devices() else UPKEEP_SECONDS)


def start() -> None:
    """Either this node was the victim and runs no guest, or the boot's delay has outlasted the other's msgwait."""
    if glob.glob(LOCKSPACES + "/*/"):
        return
    own = [due.when for due in lunbar.dues().values() if due.key != ANY_KEY]
    time.sleep(max([0, *(when - time.monotonic() for when in own)]))
    for device in lunbar.proofs():
        Due(0, ANY_KEY, device).write()
    for failure in settle_all():
        tell(f"it is checked later: {failure}")


def mount(device: str) -> int:
    try:
        for due in lunbar.dues().values():
            if due.key == ANY_KEY and os.path.realpath(due.device) == os.path.realpath(device):
                lunbar.settle(due)
    except Refusal as refusal:
        print(f"{device} is not mounted, because it may still be reserved: {refusal}", file=sys.stderr)
        return 1
    return 0


def main() -> int:
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)  # an ended child keeps its process id
    match sys.argv[1:]:
        case ["watch"]:
            Service().watch()
        case ["start"]:
            start()
        case ["mount", device]:
            return mount(device)
        case ["reconnect"]:
            guests_reconnect()
        case ["obstacle", *luns]:
            try:
                lunfence.survey(lunfence.cib_read(), luns)
            except Refusal as refusal:
                print(refusal.why)
        case _:
            print("usage: bascule-reserved watch | start | mount DEVICE | reconnect | obstacle LUN...", file=sys.stderr)
            return 2
    return 0


if __name__ == "__main__":
    sys.exit(main())
