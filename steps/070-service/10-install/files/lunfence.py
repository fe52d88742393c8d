"""Written by bascule (service/install). Fences one of two nodes by reserving the LUNs: docs/dev/reservation.md."""
import contextlib
import os
import re
import time
from collections.abc import Callable
from xml.etree import ElementTree

import lunbar
import scsi
from lunbar import ANY_KEY, Due, Lun, bounded
from sbddisk import AT_ONCE, COMMANDS, Disk, Round, sbd_devices
from scsi import Refusal

LIMIT_SECONDS, MARGIN_SECONDS = 10, 2
HEAD_START_SECONDS, SKEW_SECONDS = 2, 5
SELF = os.uname().nodename
# Resources that store nothing.
HARMLESS = ("controld", "lun", "ping", "IPaddr2")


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


def cib_read() -> ElementTree.Element:
    return ElementTree.parse(lunbar.CIB).getroot()


def is_favoured(cib: ElementTree.Element, node: str) -> bool:
    """SBD's delay spares the node with the VMs."""
    return any(re.search(f"(^|;){re.escape(node)}:[1-9]", pair.get("value", ""))
               for pair in cib.iterfind("configuration/resources//nvpair[@id='fencing-delay']"))


def survey(cib: ElementTree.Element, proven: list[str]) -> list[str]:
    """The LUNs that the cluster mounts. Both nodes come to the same result, or to the same refusal."""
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
    def __init__(self, victim: str, arbiter: str, proven: list[str]) -> None:
        cib = cib_read()
        self.victim, self.arbiter, self.luns = victim, arbiter, survey(cib, proven)
        self.is_second = is_favoured(cib, victim)
        self.devices = sbd_devices()
        self.busy: dict[str, int] = {}
        self.end = time.monotonic() + LIMIT_SECONDS
        self.has_won = False

    def left(self) -> float:
        return max(0, self.end - time.monotonic())

    def ask(self, task: Callable[[Disk], int]) -> int:
        """Returns the longest msgwait."""
        with Round(self.devices, task, self.busy) as attempt:
            if not attempt.wait(self.left()):
                raise Refusal("sbd", "; ".join(attempt.failures.values()) or "the SBD devices do not answer")
        return max(map(int, attempt.answers.values()))

    def admit(self, disk: Disk) -> int:
        is_spared(disk)
        return disk.admit(self.victim)

    def victim_lives(self) -> bool:
        """It has noticed the loss too. A wrong answer can only change which node wins."""
        disk = Disk(self.arbiter, os.getppid())
        return disk.sign(self.victim) >= disk.sign(SELF) - SKEW_SECONDS

    def arbitrate(self, key: str) -> bool:
        """RESERVE is atomic. The loser stays registered, so that it can still fence a winner that has died."""
        paths = Lun(self.arbiter).running
        if not paths:
            raise Refusal("silent", f"{self.arbiter} has no path")
        if self.is_second and self.victim_lives():
            time.sleep(HEAD_START_SECONDS)
        for path in paths:
            scsi.register(path, key)
        scsi.change(paths[0], scsi.RESERVE, key)
        return scsi.holder(paths[0]) == key

    def run(self) -> str:
        if self.arbiter not in self.devices:
            raise Refusal("sbd", f"{self.arbiter} is no SBD device of this node")
        msgwait = self.ask(self.admit)
        # DLM may ask again for a node that was just fenced.
        standing = lunbar.dues().get(self.arbiter)
        key = standing.key if standing and standing.key != ANY_KEY else lunbar.key_new()
        Due(self.end + LIMIT_SECONDS + msgwait, key, self.arbiter).write()
        self.has_won = bounded(lambda: self.arbitrate(key), self.left()) == "True"
        if not self.has_won:
            lunbar.write(lunbar.LOST)
            raise Refusal("lost", f"{self.victim} has reserved {self.arbiter} first")
        # Only a node that is sure to reset may be barred: it does not survive the failure of its writes.
        msgwait = self.ask(lambda disk: disk.deliver(self.victim, "reset", AT_ONCE))
        release = time.monotonic() + msgwait
        Due(release, key, self.arbiter).write()
        luns, proofs = [Lun(device) for device in self.luns], lunbar.proofs()
        for lun in luns:
            lun.require_paths(proofs[lun.device].paths if lun.device in proofs else -1)
        for lun in luns:
            Due(release, key, lun.device).write()
        bounded(lambda: lunbar.bar(luns, key), self.left())
        lunbar.write(lunbar.WON, time.monotonic())
        return f"{self.victim} is fenced: it has its SBD message, and cannot write to the LUNs for {msgwait} s"

    def give_way(self, is_awaited: Callable[[], bool]) -> None:
        """The peer may have won. The next level would then leave no node, so it waits until that is ruled out."""
        time.sleep(max(0, self.end + MARGIN_SECONDS - time.monotonic()))
        while is_awaited():
            with Round(self.devices, is_spared, self.busy) as attempt:
                if attempt.wait(MARGIN_SECONDS):
                    return
            time.sleep(0.5)


def fence(victim: str, arbiter: str, proven: list[str], is_awaited: Callable[[], bool]) -> tuple[bool, str]:
    """True as soon as the node has its SBD message and cannot write."""
    fencing = None
    try:
        if victim.lower() == SELF.lower():
            raise Refusal("self", "a node cannot bar itself")
        fencing = Fencing(victim, arbiter, proven)
        with lunbar.locked():
            return True, fencing.run()
    except (Refusal, OSError, ElementTree.ParseError) as error:
        if fencing and not fencing.has_won:
            fencing.give_way(is_awaited)
        return False, f"{victim} is not fenced by reservation: {error}"
    finally:
        with contextlib.suppress(FileNotFoundError):
            os.remove(lunbar.LOST)
