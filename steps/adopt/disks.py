"""iSCSI targets, their LUNs, and which of them SBD uses."""
import glob
import os
import re
from typing import Dict, List, Optional, Tuple

from cib import Cib
from host import Address, address_of, first, left, read, run, say


def iscsi() -> Tuple[List[Optional[Address]], Dict[str, str]]:
    """Reports targets and LUNs. Returns the portals, and the LUN of each disk."""
    portals: Dict[str, List[Tuple[str, str, str]]] = {}
    luns = {}
    for session in glob.glob("/sys/class/iscsi_session/session*"):
        connection = "/sys/class/iscsi_connection/connection%s:0/persistent_" % first(r"\d+$", session)
        path = read(connection + "address"), read(connection + "port"), session
        portals.setdefault(read(session + "/targetname"), []).append(path)
    short = {iqn: re.sub(r"\W", "-", iqn.split(":")[-1])[-24:].strip("-") for iqn in portals}
    taken = [name.lower() for name in short.values()]
    for number, iqn in enumerate(sorted(portals), 1):
        target = short[iqn] if taken.count(short[iqn].lower()) == 1 else "target-%d" % number
        paths = sorted(portals[iqn])
        addresses = sorted({path[0] for path in paths})
        say("target", target, kind="nas", iqn=iqn, port=paths[0][1],
            chap_user=read(paths[0][2] + "/username").replace("(null)", ""),
            portal=" ".join(addresses[:8]))
        left.extend(["other", "%s: %s" % (iqn, address)] for address in addresses[8:])
        for block in sorted(b for path in paths for b in glob.glob(path[2] + "/device/target*/*/block/*")):
            lun = first(r":(\d+)/block/", block)
            name = luns[os.path.basename(block)] = "%s-%s" % (target, lun)
            say("lun", name, target=target, number=lun, size=int(read(block + "/size")) // 8 * 4096)
    return [address_of(path[0]) for paths in portals.values() for path in paths], luns


def lun_under(device: str, luns: Dict[str, str]) -> str:
    """Looks through partitions, LVM and multipath. Returns "" unless there is exactly one LUN."""
    device = device.replace("-U ", "UUID=").replace("-L ", "LABEL=")
    device = device if device.startswith("/") else run("findfs", device).strip()
    found = {luns[disk] for disk in run("lsblk", "-nslo", "KNAME", device).split() if disk in luns}
    return found.pop() if len(found) == 1 else ""


def sbd_devices(cib: Cib) -> List[str]:
    """The same places as sbd_find in lib/sbdconfig.sh."""
    lists = [first(r"^\s*SBD_DEVICE=[\"']?([^\"'\n#]*)", read(path))
             for path in ("/etc/default/sbd", "/etc/sysconfig/sbd")]
    lists += [r.params.get(key, "") for r in cib.resources if r.is_sbd() for key in ("sbd_device", "devices")]
    return re.findall(r"[^;,\s]+", next(filter(None, lists), ""))


def sbd_luns(cib: Cib, luns: Dict[str, str]) -> List[str]:
    """Reports SBD's time-outs and LUNs. Returns the LUNs."""
    found = []
    for device in sbd_devices(cib):
        header, lun = run("sbd", "-d", device, "dump"), lun_under(device, luns)
        say("cluster", "", watchdog=first(r"\(watchdog\) *: *(\d+)", header),
            msgwait=first(r"\(msgwait\) *: *(\d+)", header))
        if not lun:
            left.append(["storage", device])
        elif lun not in found:
            found.append(lun)
    say("quorum", "", **dict(zip(("lun", "lun2", "lun3"), found)))
    return found
