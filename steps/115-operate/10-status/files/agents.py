"""Asks the guests' agents and balloons, and replaces FILE with lines "KIND PID TIME FIELD…", separated by tabs.

usage: agents.py FILE 'PID<tab>NAME<tab>CHANNEL<tab>BALLOON<tab>MACS'…
TIME is the node's uptime in seconds. A guest may answer anything.
"""
import ipaddress
import json
import os
import re
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

Record = list[str]

FILESYSTEMS_EVERY_S = 300
BALLOON_STALE_S = 120
SILENCE = re.compile("error: (guest agent is not responding|guest agent command timed out)", re.I)
REFUSAL = "unable to execute QEMU agent command"
MALFORMED = (ValueError, TypeError, LookupError, AttributeError, OverflowError, RecursionError)

with open("/proc/uptime") as uptime:
    NOW = int(float(uptime.read().split()[0]))


def virsh(*words: str) -> tuple[str, str]:
    try:
        result = subprocess.run(["virsh", "-c", "qemu:///system", *words], capture_output=True, text=True,
                                errors="replace", timeout=15, env={**os.environ, "LC_ALL": "C"})
    except subprocess.TimeoutExpired:
        return "", ""
    return result.stdout, result.stderr


def ask(name: str, command: str) -> tuple[str, Any]:
    """Only this command of virsh has a time limit. Without one, a hung guest would block its agent's next caller."""
    out, error = virsh("qemu-agent-command", "--timeout", "5", "--domain", name, json.dumps({"execute": command}))
    try:
        return "ok", json.loads(out)["return"]
    except MALFORMED:
        return "ok" if REFUSAL in error else "silent" if SILENCE.search(error) else "unknown", []


def addresses(nics: Any, macs: list[str]) -> list[str]:
    """Those of the VM's own NICs come before those of its containers, and IPv4 before IPv6."""
    try:
        found = [(nic.get("hardware-address", "").lower() not in macs,
                  ipaddress.ip_address(one["ip-address"].partition("%")[0]))
                 for nic in nics for one in nic.get("ip-addresses", [])]
    except MALFORMED:
        return []
    found.sort(key=lambda pair: (pair[0], pair[1].version))
    return [str(address) for _, address in found if not (address.is_loopback or address.is_link_local)][:8]


def printable(text: object) -> str:
    return "".join(letter if letter.isprintable() else "?" for letter in str(text)[:100]) or "-"


def filesystems(answer: Any) -> list[list[str]]:
    try:
        return [[printable(one[key]) for key in ("type", "mountpoint", "total-bytes", "used-bytes")]
                for one in answer if one.get("total-bytes") and one["type"] not in ("squashfs", "CDFS", "UDF")][:16]
    except MALFORMED:
        return []


def agent_records(guest: list[str], earlier: list[Record]) -> list[Record]:
    """A closed channel is silence only if it has been open. The record `agent` ends with the start of its state."""
    pid, name, channel, _, macs = guest
    last = next((record for record in earlier if record[:2] == ["agent", pid]), None)
    if channel == "busy":
        return [record for record in earlier if record[1] == pid and record[0] != "balloon"]
    if channel != "connected" and not last:
        return []
    state, nics = ask(name, "guest-network-get-interfaces") if channel == "connected" else ("silent", [])
    records = [["agent", pid, str(NOW), state, last[4] if last and last[3] == state else str(NOW)]]
    if found := addresses(nics, macs.split()):
        records.append(["ip", pid, str(NOW), *found])
    kept = [one for one in earlier if one[:2] == ["filesystem", pid] and NOW - int(one[2]) < FILESYSTEMS_EVERY_S]
    if kept or state != "ok":
        return records + kept
    return records + [["filesystem", pid, str(NOW), *one] for one in filesystems(ask(name, "guest-get-fsinfo")[1])]


def balloon_records(pids: dict[str, str]) -> list[Record]:
    """A balloon without a period of statistics reports only once, at boot."""
    records = []
    for block in virsh("domstats", "--balloon", "--nowait", "--list-running")[0].split("Domain: '")[1:]:
        name = block.partition("'\n")[0]
        value = {key: int(number) for key, number in re.findall(r"balloon\.([\w-]+)=(\d+)", block)}
        used_kib = value.get("available", -1) - value.get("usable", value.get("unused", 0))
        if name in pids and used_kib > 0 and time.time() - value.get("last-update", 0) < BALLOON_STALE_S:
            records.append(["balloon", pids[name], str(NOW), str(used_kib * 1024)])
    return records


def main(path: str, guests: list[list[str]]) -> None:
    earlier = []
    if os.path.exists(path):
        with open(path) as old:
            earlier = [line.rstrip("\n").split("\t") for line in old]
    balloons = {name: pid for pid, name, _, balloon, _ in guests if balloon == "yes"}
    with ThreadPoolExecutor(4) as pool:
        calls = [pool.submit(balloon_records, balloons)] if balloons else []
        calls += [pool.submit(agent_records, guest, earlier) for guest in guests]
    with open(path + ".new", "w") as new:
        new.writelines("\t".join(record) + "\n" for call in calls for record in call.result())
    os.replace(path + ".new", path)


main(sys.argv[1], [guest.split("\t") for guest in sys.argv[2:]])
