#!/usr/bin/python3 -IBS
"""Written by bascule (service/install). Fences one of two nodes by reserving the LUNs: docs/dev/reservation.md.

usage: bascule-fence-lun fence NODE ARBITER LUN...
       bascule-fence-lun obstacle LUN...            prints what a reservation of these would leave unprotected

It succeeds as soon as the node has its SBD message and cannot write. bascule-reserved releases the LUNs after msgwait.
"""
import contextlib
import os
import signal
import sys
import syslog
import time
from xml.etree import ElementTree

sys.path.insert(0, "/usr/local/lib/bascule-cluster")
import lunbar  # noqa: E402
from lunbar import ANY_KEY, Due, Lun, Refusal  # noqa: E402
from sbddisk import AT_ONCE, COMMANDS, Disk, Round, sbd_devices  # noqa: E402

LIMIT_SECONDS, REGISTER_SECONDS, MARGIN_SECONDS = 10, 4, 2
SELF = os.uname().nodename
# Resources that store nothing.
HARMLESS = ("controld", "lun", "ping", "IPaddr2")


def tell(text: str, level: int = syslog.LOG_NOTICE) -> None:
    print(text, flush=True)
    syslog.syslog(level, text)


def parameters(resource: ElementTree.Element) -> dict[str, str]:
    return {pair.get("name", ""): pair.get("value", "") for pair in resource.iterfind("instance_attributes/nvpair")}


def stays_within(definition: str, folders: tuple[str, ...]) -> bool:
    """True if the VM writes only below these folders, and has no device of the host."""
    try:
        devices = ElementTree.parse(definition).getroot().iterfind("devices/*")
    except (OSError, ElementTree.ParseError):
        return False
    for device in devices:
        if device.tag in ("hostdev", "filesystem") or device.get("type") == "hostdev":
            return False
        if device.tag == "disk" and device.get("device") != "cdrom" and device.find("readonly") is None:
            if not all(os.path.normpath(one.get("file", "")).startswith(folders) for one in device.iterfind("source")):
                return False
    return True


def survey(proven: list[str]) -> list[str]:
    """The LUNs that the cluster mounts. Both nodes come to the same result, or to the same refusal."""
    cib = ElementTree.parse(lunbar.CIB).getroot()
    if len(cib.findall("configuration/nodes/node")) != 2:
        raise Refusal("nodes -", "the cluster does not have two nodes")
    resources = [(one.get("id", ""), one.get("type"), parameters(one))
                 for one in cib.iterfind("configuration/resources//primitive")
                 if one.get("class") != "stonith" and one.get("type") not in HARMLESS]
    mounts = {given.get("device", ""): given.get("directory", "").rstrip("/") + "/"
              for _, agent, given in resources if agent == "Filesystem" and given.get("device") in proven}
    for name, agent, given in resources:
        if agent in ("vm", "VirtualDomain"):
            if not stays_within(given.get("config", ""), tuple(mounts.values())):
                raise Refusal("vm " + name, f"{name} has a disk or device outside the tested LUNs")
        elif agent != "Filesystem" or given.get("device") not in mounts:
            raise Refusal("resource " + name, f"{name} may write outside the tested LUNs")
    return list(mounts)


def is_spared(disk: Disk) -> None:
    if disk.message(SELF) > COMMANDS["test"]:
        raise ValueError(f"{SELF} is being fenced")


class Fencing:
    def __init__(self, victim: str, arbiter: str, luns: list[str]) -> None:
        self.victim, self.arbiter, self.luns = victim, arbiter, luns
        self.devices = sbd_devices()
        self.busy: dict[str, int] = {}
        self.end = time.monotonic() + LIMIT_SECONDS
        self.has_won = False

    def ask(self, attempt: Round) -> int:
        """Returns the longest msgwait."""
        with attempt:
            if not attempt.wait(max(0, self.end - time.monotonic())):
                raise Refusal("sbd", "; ".join(attempt.failures.values()) or "the SBD devices do not answer")
        return max(map(int, attempt.answers.values()))

    def admit(self, disk: Disk) -> int:
        is_spared(disk)
        return disk.admit(self.victim)

    def arbitrate(self, key: str) -> None:
        """RESERVE is atomic. The loser stays registered, so that it can still fence a winner that has died."""
        running = Lun(self.arbiter).running
        answers = lunbar.register(running, key, min(self.end, time.monotonic() + REGISTER_SECONDS))
        path = [path for path, answer in zip(running, answers) if not answer.code][:1]
        if not path:
            raise Refusal("silent", f"no path of {self.arbiter} has registered a key")
        self.has_won = not lunbar.reserve(path, key, self.end)[0].code or lunbar.holders(path, self.end) == [key]
        if not self.has_won:
            lunbar.write(lunbar.LOST)
            raise Refusal("lost", f"{self.victim} has reserved {self.arbiter} first")

    def run(self) -> None:
        if self.arbiter not in self.devices:
            raise Refusal("sbd", f"{self.arbiter} is no SBD device of this node")
        msgwait = self.ask(Round(self.devices, self.admit, self.busy))
        # DLM may ask again for a node that was just fenced.
        standing = lunbar.dues().get(self.arbiter)
        key = standing.key if standing and standing.key != ANY_KEY else lunbar.key_new()
        Due(self.end + LIMIT_SECONDS + msgwait, key, self.arbiter).write()
        self.arbitrate(key)
        # Only a node that is sure to reset may be barred: it does not survive the failure of its writes.
        msgwait = self.ask(Round(self.devices, lambda disk: disk.deliver(self.victim, "reset", AT_ONCE), self.busy))
        release = time.monotonic() + msgwait
        Due(release, key, self.arbiter).write()
        luns, proofs = [Lun(device) for device in self.luns], lunbar.proofs()
        for lun in luns:
            lun.require_paths(proofs[lun.device].paths if lun.device in proofs else -1)
        for lun in luns:
            Due(release, key, lun.device).write()
        lunbar.bar(luns, key, self.end)
        lunbar.write(lunbar.WON, time.monotonic())
        tell(f"{self.victim} is fenced: it has its SBD message, and cannot write to the LUNs for {msgwait} s")

    def give_way(self) -> None:
        """The peer may have won. The next level would then leave no node, so it waits until that is ruled out."""
        time.sleep(max(0, self.end + MARGIN_SECONDS - time.monotonic()))
        while True:
            with Round(self.devices, is_spared, self.busy) as attempt:
                if attempt.wait(MARGIN_SECONDS):
                    return
            time.sleep(0.5)


def fence(victim: str, arbiter: str, proven: list[str]) -> bool:
    fencing = None
    try:
        if victim.lower() == SELF.lower():
            raise Refusal("self", "a node cannot bar itself")
        fencing = Fencing(victim, arbiter, survey(proven))
        with lunbar.locked():
            fencing.run()
        return True
    except (Refusal, OSError, ElementTree.ParseError) as error:
        tell(f"{victim} is not fenced by reservation: {error}", syslog.LOG_WARNING)
        if fencing and not fencing.has_won:
            fencing.give_way()
        return False
    finally:
        with contextlib.suppress(FileNotFoundError):
            os.remove(lunbar.LOST)


def main() -> int:
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    syslog.openlog("bascule-fence-lun", facility=syslog.LOG_DAEMON)
    match sys.argv[1:]:
        case ["fence", victim, arbiter, *luns] if victim:
            return 0 if fence(victim, arbiter, luns) else 1
        case ["obstacle", *luns]:
            try:
                survey(luns)
            except Refusal as refusal:
                print(refusal.why)
            return 0
    print("usage: bascule-fence-lun fence NODE ARBITER LUN... | obstacle LUN...", file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main())
