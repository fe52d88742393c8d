#!/usr/bin/python3 -IBS
"""Written by bascule (service/install). Lets one of two nodes run alone, where that is safe: docs/dev/node.md.

usage: bascule-alone watch|claim

Once SBD has seen both nodes, it resets a node that has neither its peer nor its storage. Fencing relies on that. So a
node records on the SBD devices that it runs alone before it gives that up, and such a node is never taken for fenced.
`claim` writes the record for an administrator who has confirmed that the peer is off.
"""
import os
import signal
import sys
import time
from collections.abc import Callable

sys.path.insert(0, "/usr/local/lib/bascule-cluster")
from cmap import Cmap  # noqa: E402
from lunbar import last_win  # noqa: E402
from pair import Pair, Pacemaker, output  # noqa: E402
from sbddisk import ALONE, COMMANDS, NO_RECORD, PAIRED, Disk, Round, sbd_devices  # noqa: E402

STATE = "/run/bascule-alone/state"  # for `bascule status`
BOOT_SECONDS = 300
POLL_SECONDS, ASK_SECONDS, RETRY_SECONDS = 1, 4, 30
DEVICE_SECONDS, PING_SECONDS = 10, 900
# Why a node that has booted alone keeps waiting. The first that any device reports is told.
PEER_RAN, PEER_LIVES, NO_PEER_RECORD, NO_DEVICES = REFUSALS = ("peer-ran", "peer-lives", "no-record", "no-devices")


def sbd_watchers() -> dict[int, int]:
    """The process id of SBD's cluster watcher on each node, by node id."""
    rows = [line.split(";") for line in output("corosync-cpgtool", "-d", ";").splitlines()]
    return {int(row[2].split()[0]): int(row[1]) for row in rows if len(row) >= 3 and row[0].startswith("sbd:cluster")}


class Node:
    def __init__(self, cmap: Cmap) -> None:
        self.cmap = cmap
        self.busy: dict[str, int] = {}
        self.state = ""
        self.situation: tuple[object, ...] = ()
        self.since = self.due = self.won = 0.0
        self.look()

    def look(self) -> None:
        pair = Pair(self.cmap)
        self.is_pair = bool(self.cmap.number("runtime.votequorum.two_node")) and pair.place < 2
        self.name, self.peer, self.id = pair.name, pair.peer, pair.id
        self.sees_peer = pair.sees_peer()
        self.peer_joins = self.cmap.number(f"runtime.members.{pair.peer_id}.join_count")
        self.paths = sbd_devices()

    def state_set(self, state: str) -> None:
        if state != self.state:
            print(state, self.peer, flush=True)
            with open(STATE + ".new", "w") as file:
                print(state, self.peer, file=file)
            os.rename(STATE + ".new", STATE)
        self.state = state

    def ask(self, task: Callable[[Disk], object], seconds: int = DEVICE_SECONDS, for_all: bool = True) -> Round:
        with Round(self.paths, task, self.busy) as attempt:
            attempt.wait(seconds, for_all)
        return attempt

    def record(self, state: str, task: Callable[[Disk], object]) -> bool:
        """True if a majority has it. A device that lacks it is tried again."""
        attempt = self.ask(task)
        self.due = float("inf") if len(attempt.answers) == len(self.paths) else time.monotonic() + RETRY_SECONDS
        if len(attempt.answers) < attempt.needed:
            print(f"'{state}' is not recorded:", attempt.failures or "the devices do not answer", flush=True)
        return len(attempt.answers) >= attempt.needed

    # ---- tasks for one device ----

    def claim(self, disk: Disk) -> None:
        """The peer is certainly down."""
        disk.record_write(self.name, ALONE)
        if disk.message(self.name) > COMMANDS["test"]:
            raise ValueError(f"{self.name} is being fenced")
        if disk.runs_alone(self.peer):
            disk.record_write(self.peer, PAIRED)

    def peer_would_reset(self, disk: Disk) -> None:
        if disk.record(self.peer) != PAIRED:
            raise ValueError(PEER_RAN if disk.runs_alone(self.peer) else NO_PEER_RECORD)

    def ping(self, disk: Disk) -> None:
        """As `sbd ping`. SBD empties its mailbox when it starts, and when it finds a test there."""
        self.peer_would_reset(disk)
        if not disk.message(self.peer):
            disk.message_write(self.peer, "test")
        for _ in range(disk.msgwait + 1):
            if not disk.message(self.peer):
                raise ValueError(PEER_LIVES)
            time.sleep(1)

    def claim_first(self, disk: Disk) -> None:
        """Of two nodes that do this at once, at least one fails."""
        self.peer_would_reset(disk)
        disk.record_write(self.name, ALONE)
        self.peer_would_reset(disk)

    # ---- the situations ----

    def pair(self) -> None:
        if self.state != "paired":
            self.state_set("joining")
        if len(sbd_watchers()) == 2 and self.record("paired", lambda disk: disk.record_write(self.name, PAIRED)):
            self.state_set("paired")

    def outlast(self) -> None:
        """SBD replaces its cluster watcher at once, and the new one has never seen the peer."""
        if not self.record("alone", self.claim) or self.state == "alone":
            return
        if watcher := sbd_watchers().get(self.id):
            os.kill(watcher, signal.SIGKILL)
            self.state_set("alone")
        else:
            self.due = time.monotonic() + ASK_SECONDS

    def refusal(self, attempt: Round) -> str:
        """Empty if there is none. One answer to a ping is enough."""
        told = set(attempt.failures.values())
        if len(attempt.answers) >= attempt.needed and PEER_LIVES not in told:
            return ""
        return next(why for why in REFUSALS if why in told or why == NO_DEVICES)

    def boot(self) -> None:
        why = self.refusal(self.ask(self.peer_would_reset))
        if not why and time.monotonic() < self.since + BOOT_SECONDS:
            why = PEER_LIVES if self.state == PEER_LIVES else "waits"
        elif not why:
            why = self.refusal(self.ask(self.ping, PING_SECONDS, for_all=False))
            self.look()
            if self.sees_peer:
                return
            if why == PEER_LIVES:
                self.since = time.monotonic()
            why = why or self.refusal(self.ask(self.claim_first))
        if why:
            self.state_set(why)
            self.due = time.monotonic() + (RETRY_SECONDS if why != "waits" else 3 * ASK_SECONDS)
            return
        self.state_set("starts")
        output("logger", "-t", "bascule", "itself -")
        output("corosync-cmapctl", "-s", "quorum.cancel_wait_for_all", "u8", "1")

    def step(self) -> None:
        self.look()
        situation = (self.is_pair, self.sees_peer, self.peer_joins, self.paths)
        if situation != self.situation:
            self.situation, self.since, self.due = situation, time.monotonic(), 0
            self.state_set("changing")
        # Until it runs alone, a stall of the storage resets this node. So it need not wait for Pacemaker's word.
        if (won := last_win()) != self.won:
            self.won, self.due = won, 0
        if time.monotonic() < self.due:
            return
        self.due = time.monotonic() + ASK_SECONDS
        if not self.is_pair:
            self.record("no pair", lambda disk: disk.record_write(self.name, NO_RECORD))
            self.state_set("no-pair")
        elif self.sees_peer:
            self.pair()
        elif self.won > self.since or (pacemaker := Pacemaker(self.peer)).peer_is_down:
            self.outlast()
        elif pacemaker.answers and not pacemaker.quorate and not pacemaker.halted:
            self.boot()
        elif self.state != "alone":
            self.state_set("changing")


def main() -> int:
    if sys.argv[1:] not in (["watch"], ["claim"]):
        print("usage: bascule-alone watch|claim", file=sys.stderr)
        return 2
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    try:
        node = Node(Cmap())
        if sys.argv[1] == "claim":
            return 0 if not node.is_pair or node.sees_peer or node.record("alone", node.claim) else 1
        while True:
            node.step()
            time.sleep(POLL_SECONDS)
    except ConnectionError as error:
        print(error, file=sys.stderr)
        return 1


if __name__ == "__main__":
    sys.exit(main())
