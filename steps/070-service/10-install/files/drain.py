#!/usr/bin/python3 -IBS
"""Written by bascule (service/install). Migrates the VMs away before Pacemaker stops on this node.

Pacemaker's own handover restarts a VM whose migration fails, or if it plans again meanwhile. So this does what
`bascule drain` does: pins, under a watcher (docs/dev/handover.md). What stays on the node is left to Pacemaker.
"""
import contextlib
import fcntl
import os
import shutil
import sys
import tempfile
from xml.etree.ElementTree import Element, SubElement, tostring

sys.path.insert(0, "/usr/local/lib/bascule-cluster")
from handover import GUARD, Watcher, ask, call, delete, members, must_empty, read, setting, write  # noqa: E402

FOLDER = "/run/bascule-handover"
HURRY = "/run/bascule-no-drain"  # from `bascule shutdown`
LEAVING = "bascule-leaving"
PIN = "bascule-move-"
SETTLE_SECONDS = 300


def is_leaving(cib: Element, node: str) -> bool:
    return must_empty(cib, node) or bool(setting(cib.find(f"status/node_state[@uname='{node}']"), LEAVING))


def attribute_set(node: str, name: str, value: str) -> None:
    """Pacemaker forgets it when the node has left."""
    call("crm_attribute", "--node", node, "--lifetime", "reboot", "--name", name, "--update", value)


def plan(node: str) -> tuple[dict[str, str], bool]:
    """The live migrations that would empty the node, and whether no other VM would have to stop."""
    cib = ask("cibadmin", "--query")
    if cib is None or cib.get("have-quorum") != "1" or must_empty(cib, node) or any(
            one.get("id", "").startswith((PIN, GUARD)) for one in cib.iterfind("configuration//*")):
        return {}, False
    with tempfile.NamedTemporaryFile("w") as copy:
        copy.write(tostring(cib, "unicode"))
        copy.flush()
        for one in members(cib):
            if (one == node or is_leaving(cib, one)) and call(
                    "env", f"CIB_file={copy.name}", "crm_attribute", "--type", "nodes", "--node", one, "--name",
                    "standby", "--update", "on") is None:
                return {}, False
        trial = ask("crm_simulate", "--xml-file", copy.name, "--simulate", "--output-as=xml")
    if trial is None or trial.findall(".//fencing_action"):
        return {}, False
    actions = [(one.get("op"), one.attrib["resource"], one.get("node", "")) for one in trial.iter("rsc_action")]
    stopped = {resource for op, resource, at in actions if (op, at) == ("stop", node) and resource.startswith("vm-")}
    moves = {resource: to for op, resource, to in actions if op == "migrate_from" and resource in stopped}
    return moves, stopped == set(moves)


class Drain(Watcher):
    """It sets the pins itself, and gives way when a destination begins to leave too."""

    def begin(self) -> None:
        super().begin()
        pins = Element("constraints")
        for resource, to in self.moves.items():
            SubElement(pins, "rsc_location", id=f"{PIN}{resource.removeprefix('vm-')}.by.{self.node}", rsc=resource,
                       node=to, score="INFINITY")
        if call("cibadmin", "--modify", "--allow-create", "-o", "constraints", "--xml-text",
                tostring(pins, "unicode")) is None:
            write("stop", "withdrawn\n")

    def is_needed_elsewhere(self) -> bool:
        return super().is_needed_elsewhere() or any(is_leaving(self.cib, to) for to in self.moves.values())


def migrate(node: str, moves: dict[str, str]) -> bool:
    """True if all have left."""
    folder = f"{FOLDER}/{node}"
    shutil.rmtree(folder, ignore_errors=True)
    os.makedirs(FOLDER, 0o700, exist_ok=True)
    os.mkdir(folder)
    os.chdir(folder)
    write("order", f"{node} {node} {node} qemu:///system\n" + "".join(f"{vm} {to}\n" for vm, to in moves.items()))
    with open("order") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        Drain().run()
    print(read("report"), end="", flush=True)
    call("crm_resource", "--wait", "--timeout", f"{SETTLE_SECONDS}s", limit_s=SETTLE_SECONDS + 30)
    return read("report") == "".join(f"{vm} left\n" for vm in moves)


def main() -> None:
    with contextlib.suppress(FileNotFoundError):
        os.remove(HURRY)
        return
    # systemd also calls this after Pacemaker has ended by itself.
    if not os.environ.get("MAINPID"):
        return
    os.environ["LC_ALL"] = "C"
    os.environ.pop("NOTIFY_SOCKET", None)
    node = (call("crm_node", "--name") or "").strip()
    if not node:
        return
    attribute_set(node, LEAVING, "1")
    moves, is_all = plan(node)
    if not moves:
        return
    call("logger", "-t", "bascule", f"leave {node}")
    try:
        # Under a standby, Pacemaker would begin to move the rest, and its shutdown would interrupt that.
        if migrate(node, moves) and is_all:
            attribute_set(node, "standby", "on")
    finally:
        delete(f"//rsc_location[starts-with(@id,'{PIN}') and substring-after(@id,'.by.')='{node}']")


if __name__ == "__main__":
    main()
