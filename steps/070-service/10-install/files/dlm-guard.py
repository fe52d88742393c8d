#!/usr/bin/python3 -IBS
"""Written by bascule (service/install). Suspends locking before dlm_controld makes the kernel forget a lost node.

dlm_controld may do these two things in the wrong order. In between, each request to the lost node fails, and GFS2
panics. So the daemon is paused while Corosync forms a new membership, which takes seconds if a node is silent. A
lockspace is suspended only while the daemon is paused, and only if it lists a node that has left. The daemon then has
that change still before it, and ends it by restarting the lockspace.
"""
import contextlib
import glob
import os
import signal
import socket
import sys
import time
from typing import NamedTuple

sys.path.insert(0, "/usr/local/lib/bascule-cluster")
from cmap import Cmap  # noqa: E402

PID_FILE = "/run/dlm_controld/dlm_controld.pid"
SPACES = "/sys/kernel/config/dlm/cluster/spaces"
CONTROLS = "/sys/kernel/dlm"
WATCHING = "/run/bascule-dlm-guard/watching"  # for `bascule status`
IDLE_SECONDS, PAUSED_SECONDS = 0.3, 0.1
LIMIT_SECONDS = 60  # with the unit's watchdog, this stays below the time-out of Pacemaker's monitor of DLM


class Counters(NamedTuple):
    formed: int
    begun: int
    tokens: int


class Corosync(Cmap):
    def counters(self) -> Counters:
        """In this order, a membership that begins after a reading is also formed after it."""
        return Counters(*(self.number("stats.srp." + name)
                          for name in ("operational_entered", "gather_entered", "orf_token_rx")))

    def has_left(self, node: str) -> bool:
        return self.text(f"runtime.members.{node}.status") == "left"


def tell(text: str) -> None:
    print(text, flush=True)


def daemon_find() -> tuple[int, str]:
    """Returns the process id of dlm_controld and the letter of its state, or 0 and ""."""
    with contextlib.suppress(OSError, ValueError):
        with open(PID_FILE) as file:
            pid = int(file.read())
        with open(f"/proc/{pid}/stat") as file:
            _, name, state = file.read().split()[:3]
        if name == "(dlm_controld)":
            return pid, state
    return 0, ""


def members() -> list[tuple[str, str]]:
    """Pairs of a lockspace and a node id."""
    return [(path.split("/")[-3], path.split("/")[-1]) for path in sorted(glob.glob(SPACES + "/*/nodes/*"))]


class Guard:
    def __init__(self, corosync: Corosync) -> None:
        self.corosync = corosync
        self.last = corosync.counters()
        self.paused = 0  # a process id
        self.deadline = 0.0
        self.formed_before = -1
        self.abandoned = -1  # Counters.formed, if the next membership has taken too long

    def pause(self) -> None:
        self.paused = daemon_find()[0] if members() else 0
        if self.paused:
            self.formed_before = self.last.formed
            self.deadline = time.monotonic() + LIMIT_SECONDS
            with contextlib.suppress(ProcessLookupError):
                os.kill(self.paused, signal.SIGSTOP)
            tell("Corosync is forming a new membership: dlm_controld is paused")

    def resume(self, why: str) -> None:
        pid, self.paused = self.paused, 0
        if pid:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGCONT)
            tell(f"dlm_controld is resumed: {why}")

    def suspend(self) -> list[str]:
        """Suspends the lockspaces that have lost a node, and returns their names."""
        suspended = []
        for space in sorted({space for space, node in members() if self.corosync.has_left(node)}):
            # Once it runs, the daemon may restart the lockspace, and would not do so again.
            if daemon_find() != (self.paused, "T"):
                break
            try:
                with open(f"{CONTROLS}/{space}/control", "wb", buffering=0) as control:
                    control.write(b"0")
                suspended.append(space)
            except OSError as error:
                tell(f"locking cannot be suspended in {space}: {error.strerror}")
        return suspended

    def step(self) -> None:
        now = self.corosync.counters()
        has_begun = now.begun != self.last.begun
        if has_begun and not self.paused and self.last.formed != self.abandoned:
            self.pause()
        if self.paused and now.formed != self.formed_before:
            # A late resume would date the failure after the fencing, and DLM would ask for another.
            if spaces := self.suspend():
                self.resume("a node has left, and locking is suspended in " + ", ".join(spaces))
            elif not has_begun and now.tokens != self.last.tokens:
                self.resume("the membership is formed")
        if self.paused and time.monotonic() > self.deadline:
            self.abandoned = now.formed
            self.resume(f"no membership after {LIMIT_SECONDS} s")
        self.last = now


class Watchdog:
    """If this program hangs, systemd kills it, and the unit resumes the daemon."""

    def __init__(self) -> None:
        address = os.environ.get("NOTIFY_SOCKET", "")
        self.address = "\0" + address[1:] if address.startswith("@") else address
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        self.due = 0.0

    def feed(self) -> None:
        if self.address and time.monotonic() >= self.due:
            self.due = time.monotonic() + 3
            with contextlib.suppress(OSError):
                self.socket.sendto(b"WATCHDOG=1", self.address)


def watch(corosync: Corosync, watchdog: Watchdog) -> None:
    guard = Guard(corosync)
    open(WATCHING, "w").close()
    tell("watching Corosync")
    try:
        while True:
            watchdog.feed()
            guard.step()
            time.sleep(PAUSED_SECONDS if guard.paused else IDLE_SECONDS)
    finally:
        guard.resume("the guard has stopped watching")
        os.remove(WATCHING)


def main() -> None:
    corosync, watchdog, told = Corosync(), Watchdog(), ""
    while True:
        try:
            watch(corosync, watchdog)
        except ConnectionError as error:
            if str(error) != told:
                tell(told := str(error))
        corosync.close()
        watchdog.feed()
        time.sleep(2)


if __name__ == "__main__":
    main()
