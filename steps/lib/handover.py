"""Watches the live migrations from one node, so that one that fails leaves its guest running (docs/dev/handover.md).

It works in its own folder. `order` has a line "SOURCE THIS-NODE JOB-NODE LIBVIRT-URI", and a line "RESOURCE TO" for
each VM. A word in `stop` ends the migrations. `report` gets a line "RESOURCE OUTCOME REASON" for each VM. `waiting`
has "RESOURCE NODE" after a rescue has waited long for that node.
"""
import contextlib
import copy
import fcntl
import glob
import json
import os
import re
import shlex
import signal
import socket
import subprocess
import sys
import time
from typing import Optional
from xml.etree.ElementTree import Element, ParseError, SubElement, fromstring, parse, tostring

GUARD = "bascule-guard."
BOOT_PIN = ".boot.by."
TRUE = ("true", "yes", "y", "on", "1")
NOT_RUNNING = "7"
IDLE_S = 300     # without any operation, after which no migration will come
DISPATCH_S = 2   # until a migration that Pacemaker has already ordered shows up
DOUBT_S = 60     # for which the guest may seem to be in the wrong state or place
KEEPALIVE_S = 40  # until virsh gives up a silent libvirt
ABORT_S = 10     # for a migration to end after its abort
RENEW_S = 600    # before its end, the guard of a blocked VM is extended
HEARTBEAT_SUFFIX = "-heartbeat"
# libvirt's states of a guest that cannot have switched over.
AT_HOME = ("running", "pmsuspended", "paused (I/O error)", "paused (user)")
# For the destination: kills the QEMU that was to receive the domain $1.
KILL_INCOMING = """for file in $(grep -lszF -e "guest=$1," /proc/[0-9]*/cmdline); do
    pid=${file%/*}; ! grep -qszx -e -incoming "$file" || kill -KILL "${pid##*/}"
done"""


def call(*command: str, stdin: str = "", limit_s: int = 60) -> Optional[str]:
    """The command's output, or None if it has failed."""
    try:
        done = subprocess.run(command, input=stdin, stdout=subprocess.PIPE, timeout=limit_s, errors="replace")
    except (OSError, subprocess.TimeoutExpired):
        return None
    return None if done.returncode else done.stdout


def ask(*command: str) -> Optional[Element]:
    answer = call(*command)
    return fromstring(answer) if answer else None


def read(path: str) -> str:
    with contextlib.suppress(OSError), open(path, errors="replace") as file:
        return file.read()
    return ""


def write(path: str, text: str) -> None:
    with open(path + ".new", "w") as file:
        file.write(text)
    os.rename(path + ".new", path)


def delete(xpath: str) -> bool:
    return call("cibadmin", "--delete-all", "--force", "--xpath", xpath) is not None


def identity(operation: Element) -> str:
    return f"{operation.get('transition-magic')} {operation.get('call-id')}"


def is_pending(operation: Element) -> bool:
    return operation.get("op-status") == "-1"


def is_probe(operation: Element) -> bool:
    return operation.get("operation") == "monitor" and operation.get("interval") == "0"


def has_failed(operation: Element) -> bool:
    expected = operation.get("transition-key", "::0").split(":")[2]
    return operation.get("op-status") not in ("-1", "1") and operation.get("rc-code") != expected


def setting(element: Optional[Element], name: str) -> str:
    pair = None if element is None else element.find(f".//nvpair[@name='{name}']")
    return "" if pair is None else pair.get("value", "")


def members(cib: Element) -> list[str]:
    return [node.attrib["uname"] for node in cib.iter("node_state")
            if not {node.get("in_ccm", "0"), node.get("crmd", "0")} & {"0", "false", "offline"}]


def must_empty(cib: Element, node: str) -> bool:
    places = cib.findall(f".//*[@uname='{node}']")
    return setting(cib.find(".//crm_config"), "stop-all-resources").lower() in TRUE or any(
        setting(place, "standby").lower() in TRUE or setting(place, "shutdown") not in ("", "0") for place in places)


def stopped(cib: Element) -> set[str]:
    return {one.attrib["id"] for one in cib.iter("primitive")
            if setting(one, "target-role").lower() == "stopped"}


def history(cib: Element, resource: str, node: str = "") -> list[Element]:
    place = f"[@uname='{node}']" if node else ""
    return cib.findall(f"status/node_state{place}/lrm/*/lrm_resource[@id='{resource}']/*")


def seconds(timeout: str) -> int:
    number = re.fullmatch(r"(\d+) ?(|s|sec|m|min|h|hr)", timeout)
    return int(number[1]) * {"m": 60, "h": 3600}.get(number[2][:1], 1) if number else 3600


def date_in(later_s: int) -> str:
    return time.strftime("%F %TZ", time.gmtime(time.time() + later_s))


class Guard:
    """The change of the CIB that makes Pacemaker leave a VM alone when its migration fails."""

    def __init__(self, cib: Element, owner: str) -> None:
        self.cib, self.owner = cib, owner
        self.parents = {child: parent for parent in cib.iterfind("configuration//*") for child in parent}
        self.change = Element("resources")
        self.ends: list[tuple[Element, int]] = []
        self.total_s = 0

    def name(self, part: str, resource: str) -> str:
        return f"{GUARD}{part}.{resource}.by.{self.owner}"

    def place(self, element: Element) -> Element:
        """Its counterpart in the change."""
        if element.tag == "resources":
            return self.change
        parent, key = self.place(self.parents[element]), element.get("id")
        known = [child for child in parent if (child.tag, child.get("id")) == (element.tag, key)]
        return known[0] if known else SubElement(parent, element.tag, {"id": key} if key else {})

    def add_set(self, parent: Element, name: str, values: dict[str, str], extra_s: int) -> None:
        attributes = SubElement(parent, "meta_attributes", id=name, score="INFINITY")
        rule = SubElement(attributes, "rule", id=f"rule.{name}", score="INFINITY")
        self.ends.append((SubElement(rule, "date_expression", id=f"end.{name}", operation="lt"), extra_s))
        for key, value in values.items():
            SubElement(attributes, "nvpair", id=f"{key}.{name}", name=key, value=value)

    def add_operation(self, primitive: Element, model: Element) -> Element:
        """A temporary entry for migrate_to, with the settings that it would have had."""
        resource, own = primitive.attrib["id"], primitive.find("operations")
        operation = copy.deepcopy(model)
        for element in operation.iterfind(".//*[@id]"):
            element.set("id", f"{element.get('id')}.{self.name('op', resource)}")
        operation.attrib.update(id=self.name("op", resource), name="migrate_to", interval="0s")
        if own is None:
            SubElement(self.place(primitive), "operations", id=self.name("ops", resource)).append(operation)
        else:
            self.place(own).append(operation)
        return operation

    def add(self, resource: str) -> bool:
        """False if the owner has chosen what follows a failure, or shares the operations among resources."""
        primitive = self.cib.find(f".//primitive[@id='{resource}']")
        if primitive is None:
            return False
        sources = [primitive, *self.cib.iterfind(f".//template[@id='{primitive.get('template')}']")]
        entries = [entry for name in ("migrate_to", "migrate") for source in sources
                   for entry in source.iterfind(f"operations/op[@name='{name}']")]
        entry = entries[0] if entries else Element("op")
        if (entry.get("on-fail", setting(entry, "on-fail")) not in ("", "block")
                or any(source.findall("operations[@id-ref]") for source in sources)):
            return False
        is_own = entry in primitive.findall("operations/op[@name='migrate_to']")
        operation = self.place(entry) if is_own else self.add_operation(primitive, entry)
        self.add_set(operation, self.name("block", resource), {"on-fail": "block", "record-pending": "true"}, 300)
        # A failure is dated from the operation's start, so that of a long migration would have expired already.
        self.add_set(self.place(primitive), self.name("keep", resource), {"failure-timeout": "0"}, 3900)
        self.total_s += seconds(entry.get("timeout", setting(entry, "timeout")))
        return True

    def commit(self) -> bool:
        for end, extra_s in self.ends:
            end.set("end", date_in(self.total_s + extra_s))
        text = tostring(self.change, "unicode")
        return not self.ends or call("cibadmin", "--modify", "-o", "resources", "--xml-pipe", stdin=text) is not None


class Watcher:
    """Each look decides from the CIB and from `memory`, which outlasts a crash of this program."""

    def __init__(self) -> None:
        (self.source, self.node, self.job_node, self.uri), *moves = map(str.split, read("order").splitlines())
        self.moves = {resource: to for resource, to in moves}
        self.memory = json.loads(read("memory") or "{}")
        self.cib = Element("cib")
        self.active_at = self.withdrawn_at = time.monotonic()
        self.doubted_at: dict[str, float] = {}
        self.aborted_at: dict[str, float] = {}
        self.blocked_at: dict[str, float] = {}
        self.probe_due: dict[str, float] = {}

    def begin(self) -> None:
        guard = Guard(self.cib, self.node)
        unguarded = [resource for resource in self.moves if not guard.add(resource)]
        write("unguarded", " ".join(unguarded))
        self.memory = {
            "began": int(time.time()), "members": members(self.cib), "dc": self.cib.get("dc-uuid"),
            "old": [identity(operation) for operation in self.cib.iter("lrm_rsc_op")],
            "pinned": False, "cause": "", "failed": {}, "refreshed": {},
            "stopped": sorted(stopped(self.cib)),
            "outcomes": dict.fromkeys(unguarded, "unguarded"),
        }
        write("memory", json.dumps(self.memory))
        if not guard.commit():
            sys.exit("Pacemaker has rejected the guard")

    def new(self, resource: str, node: str = "") -> list[Element]:
        return [one for one in history(self.cib, resource, node) if identity(one) not in self.memory["old"]]

    def domain(self, resource: str) -> str:
        try:
            return parse(setting(self.cib.find(f".//primitive[@id='{resource}']"), "config")).findtext("name", "")
        except (OSError, ParseError):
            return ""

    def virsh(self, resource: str, *command: str) -> str:
        domain = self.domain(resource)
        return domain and call("virsh", "-q", "-c", self.uri, *command, "--domain", domain, limit_s=20) or ""

    def agent_processes(self, resource: str) -> list[str]:
        marks = f"\0OCF_RESOURCE_INSTANCE={resource}\0", f"\0OCF_RESKEY_CRM_meta_migrate_source={self.source}\0"
        folders = glob.glob("/proc/[0-9]*") if self.node == self.source else []
        return [folder for folder in folders if all(mark in "\0" + read(folder + "/environ") for mark in marks)]

    def is_boot_due(self) -> bool:
        """True if a VM has been told to start, or its guest has shut down for a restart."""
        started = set(self.memory["stopped"]) - stopped(self.cib)
        self.memory["stopped"] = sorted(stopped(self.cib))
        return (any(one.get("id") in started for one in self.cib.iter("primitive"))
                or any(BOOT_PIN in one.get("id", "") for one in self.cib.iter("rsc_location")))

    def is_needed_elsewhere(self) -> bool:
        """Pacemaker plans nothing new while a migration runs."""
        if self.is_boot_due():
            return True
        if (set(self.memory["members"]) - set(members(self.cib)) or self.cib.get("dc-uuid") != self.memory["dc"]
                or any(must_empty(self.cib, to) for to in set(self.moves.values()))):
            return True
        # A VM without a guard that fails to migrate is still running, and can wait for its restart.
        return any(has_failed(one) and not is_probe(one) and identity(one) not in self.memory["old"]
                   and (one.get("operation") != "migrate_to" or self.is_guarded(resource.attrib["id"]))
                   for resource in self.cib.iter("lrm_resource") for one in resource)

    def is_guarded(self, resource: str) -> bool:
        sets = self.cib.iterfind(f".//primitive[@id='{resource}']//op/meta_attributes")
        return any(one.get("id", "").startswith(GUARD) for one in sets)

    def pins(self, resource: str) -> list[Element]:
        locations = self.cib.iterfind(f"configuration/constraints/rsc_location[@rsc='{resource}']")
        return [one for one in locations if one.get("id", "").startswith("bascule-move-")]

    def pin(self, resource: str, node: str) -> bool:
        """True if no pin had to be changed."""
        right = True
        for pin in self.pins(resource):
            is_ban = pin.get("score") == "-INFINITY"
            if is_ban and node == self.source:
                delete(f"//rsc_location[@id='{pin.get('id')}']")
            elif not is_ban and pin.get("node") != node:
                text = tostring(Element("rsc_location", id=pin.attrib["id"], node=node), "unicode")
                call("cibadmin", "--modify", "-o", "constraints", "--xml-text", text)
            else:
                continue
            right, self.withdrawn_at = False, time.monotonic()
        return right

    def qemu_pid(self, resource: str) -> str:
        return read(f"/run/libvirt/qemu/{self.domain(resource)}.pid").strip() if self.node == self.source else ""

    def disconnect(self, resource: str) -> None:
        """At the switch-over, QEMU takes no command until its writes to a lost destination have timed out."""
        pid = self.qemu_pid(resource)
        for line in (call("ss", "-Htnp", "dport >= :49152 and dport <= :49215") or "").splitlines():
            if f",pid={pid}," in line:
                call("ss", "-Htn", "--kill", "src", line.split()[3], "dst", line.split()[4])

    def abort(self, resource: str) -> None:
        is_lost = self.moves[resource] not in members(self.cib)
        waited_s = time.monotonic() - self.aborted_at.setdefault(f"{resource} {is_lost}", time.monotonic())
        is_stuck = is_lost or waited_s > ABORT_S
        if is_stuck:
            self.disconnect(resource)
        self.virsh(resource, "domjobabort")
        if not is_stuck:
            return
        # virsh may wait for the destination until the operation times out. Only it can resume a paused guest.
        if not (is_lost and waited_s > KEEPALIVE_S or self.virsh(resource, "domstate").startswith("running")):
            return
        for folder in self.agent_processes(resource):
            if read(folder + "/comm").strip() in ("virsh", "ssh"):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(int(os.path.basename(folder)), signal.SIGKILL)

    def reason(self, resource: str) -> str:
        """The CIB has none for a migration. VirtualDomain leaves libvirt's words only in its output."""
        log = call("journalctl", "-qo", "cat", f"--since=@{self.memory['began']}", "-u", "pacemaker") or ""
        name = re.escape(resource)
        found = (re.findall(rf" {name}_migrate_to_0.*?(?:error: |ocf-exit-reason:)(.*?)(?:\\n| \]|\n)", log)
                 or re.findall(rf"Result of migrate_to operation for {name} on \S+ (.*)", log))
        return " ".join(found[0].split()) if found else ""

    def doubt(self, resource: str, guest: str) -> None:
        """Leaves the VM to Pacemaker after a while, unless its guest runs on the source, or may do so."""
        if guest.startswith(AT_HOME) or not guest and os.path.exists(f"/proc/{self.qemu_pid(resource) or 0}"):
            self.doubted_at.pop(resource, None)
        elif time.monotonic() - self.doubted_at.setdefault(resource, time.monotonic()) > DOUBT_S:
            self.memory["outcomes"][resource] = "lost"

    def renew_guard(self, resource: str) -> None:
        ends = [one for one in self.cib.iterfind(f".//primitive[@id='{resource}']//date_expression")
                if one.attrib["id"].startswith("end." + GUARD)]
        for end in ends if any(one.attrib["end"] < date_in(RENEW_S) for one in ends) else []:
            is_block = end.attrib["id"].startswith(f"end.{GUARD}block.")
            end.set("end", date_in(2 * RENEW_S + (0 if is_block else 3600)))
            call("cibadmin", "--modify", "-o", "resources", "--xml-text", tostring(end, "unicode"))

    def kill_incoming(self, resource: str) -> None:
        """Only for a guest that is at home. A libvirt that hangs leaves this QEMU, and may resume it later."""
        to, command = self.moves[resource], ["sh", "-c", KILL_INCOMING, "sh", self.domain(resource)]
        if to == self.node:
            call(*command)
            return
        hosts = [to + HEARTBEAT_SUFFIX, to] if to + HEARTBEAT_SUFFIX in read("/etc/hosts").split() else [to]
        for host in hosts:
            if call("ssh", "-o", "BatchMode=yes", "-o", "StrictHostKeyChecking=yes", "-o", "ConnectTimeout=10",
                    f"root@{host}", shlex.join(command), limit_s=30) is not None:
                return

    def probe(self, resource: str, node: str) -> str:
        """Has the VM probed there once. Returns the agent's code, or "" until it has come."""
        operations, key = history(self.cib, resource, node), f"{resource} {node}"
        if key not in self.memory["refreshed"]:
            if call("crm_resource", "--refresh", "--resource", resource, "--node", node, limit_s=30) is not None:
                self.memory["refreshed"][key] = list(map(identity, operations))
            return ""
        return next((one.attrib["rc-code"] for one in operations if is_probe(one) and not is_pending(one)
                     and identity(one) not in self.memory["refreshed"][key]), "")

    def is_absent_elsewhere(self, resource: str, state: Element, guest: str) -> bool:
        """The record of an earlier migration has to go too: without its other half it would count as interrupted."""
        absent, now = True, time.monotonic()
        waited_s = now - self.blocked_at.setdefault(resource, now)
        for node in (one.attrib["name"] for one in state.iterfind("nodes/node[@online='true']")):
            key = f"{resource} {node}"
            migrated = any("migrate" in one.attrib["operation"] for one in history(self.cib, resource, node))
            if node == self.source or not (node == self.moves[resource] or migrated or key in self.memory["refreshed"]):
                continue
            is_due = now >= self.probe_due.get(key, 0)
            if (is_due and node == self.moves[resource] and key not in self.memory["refreshed"]
                    and guest.startswith(AT_HOME)):
                self.kill_incoming(resource)
            code = self.probe(resource, node) if is_due else ""
            if code == NOT_RUNNING:
                continue
            absent = False
            if code:
                del self.memory["refreshed"][key]
                # A probe that hangs holds up every failover, so the pauses grow.
                self.probe_due[key] = now + min(waited_s, IDLE_S)
            if waited_s > DOUBT_S:
                write("waiting", f"{resource} {node}\n")
        return absent

    def rescue(self, resource: str) -> None:
        """The source comes last, because its refresh ends the block."""
        operations = self.new(resource, self.source)
        if not any(one.get("operation") == "migrate_to" for one in operations):
            for one in operations:
                if is_probe(one) and not is_pending(one):
                    kept = one.get("rc-code") == "0"
                    self.memory["outcomes"][resource] = self.memory["failed"][resource] if kept else "lost"
            return
        self.renew_guard(resource)
        state = ask("crm_mon", "-1", "--inactive", "--output-as=xml")
        if (state is None or not state.findall(".//current_dc[@with_quorum='true']")
                or state.findall("nodes/node[@unclean='true']")
                or not state.findall(f".//resource[@id='{resource}'][@blocked='true']")):
            return
        # After a time-out of the operation, libvirt may still be copying.
        if "Unbounded" in self.virsh(resource, "domjobinfo"):
            self.abort(resource)
            return
        guest = self.virsh(resource, "domstate", "--reason")
        # A guest that a migration has left paused may have run on the destination.
        may_have_left = guest.startswith("paused") and not guest.startswith(AT_HOME)
        if self.is_absent_elsewhere(resource, state, guest) and not may_have_left:
            self.probe(resource, self.source)
        else:
            self.doubt(resource, guest)

    def follow(self, resource: str) -> bool:
        """True while its migration, or what follows from it, is under way."""
        memory = self.memory
        if any(one.get("operation") in ("start", "stop") for one in self.new(resource)) and not self.is_back(resource):
            memory["outcomes"][resource] = "lost" if resource in memory["failed"] else "left"
            return False
        attempts = [one for one in self.new(resource, self.source) if one.get("operation") == "migrate_to"]
        ended = {one.get("transition-key"): one for one in attempts if not is_pending(one)}
        if any(map(has_failed, ended.values())) and resource not in memory["failed"]:
            is_first = not memory["failed"] and memory["cause"] in ("", "withdrawn")
            memory["failed"][resource] = "failed" if is_first else memory["cause"]
            memory["cause"] = memory["cause"] or "withdrawn"
        # A new designated controller does not know what is running.
        if any(one.get("transition-key") not in ended for one in attempts) or (
                memory["cause"] and self.agent_processes(resource)):
            # With its pin anywhere else, a late success would restart the guest.
            self.pin(resource, self.moves[resource])
            if memory["cause"]:
                self.abort(resource)
            self.withdrawn_at = time.monotonic()
        elif resource in memory["failed"]:
            if self.pin(resource, self.source):
                self.rescue(resource)
        elif not ended:
            # The result of a migration that has just ended may not be in the CIB yet.
            if memory["cause"] and self.virsh(resource, "domstate"):
                self.pin(resource, self.source)
            return False
        return resource not in memory["outcomes"]

    def is_back(self, resource: str) -> bool:
        """True if a crashed VM has been recovered on the source, from where a pin may still send it away."""
        return resource not in self.memory["failed"] and any(
            one.get("operation") == "start" for one in self.new(resource, self.source))

    def look(self) -> bool:
        """True when the guard is no longer needed."""
        memory, now, order = self.memory, time.monotonic(), read("stop").strip()
        open_moves = [resource for resource in self.moves if resource not in memory["outcomes"]]
        # Pacemaker would unmount the file system under a blocked VM.
        if (must_empty(self.cib, self.source) or self.source not in members(self.cib)
                or not all(map(self.is_guarded, open_moves))):
            memory["cause"] = "lost"
            return True
        memory["pinned"] |= any(pin.get("node") == to for one, to in self.moves.items() for pin in self.pins(one))
        memory["cause"] = memory["cause"] or order
        under_way = [resource for resource in open_moves if self.follow(resource)]
        if any(map(is_pending, self.cib.iter("lrm_rsc_op"))):
            self.active_at = now
        if len(memory["outcomes"]) == len(self.moves):
            return True
        is_idle = now - self.active_at > IDLE_S
        if not memory["cause"] and (is_idle or self.is_needed_elsewhere()):
            memory["cause"] = "withdrawn" if is_idle else "yielded"
            return False
        awaits_pins = not (memory["pinned"] or order or is_idle) and self.job_node in members(self.cib)
        return bool(memory["cause"]) and not under_way and not awaits_pins and now - self.withdrawn_at > DISPATCH_S

    def end(self) -> bool:
        outcomes = {resource: self.memory["outcomes"].get(resource, self.memory["cause"]) for resource in self.moves}
        outcomes |= {one: f"failed {self.reason(one)}" for one, outcome in outcomes.items() if outcome == "failed"}
        write("report", "".join(f"{resource} {outcome}\n" for resource, outcome in outcomes.items()))
        for resource in self.memory["failed"]:
            if outcomes[resource] != "lost":
                call("logger", "-t", "bascule", f"kept {resource} {self.source} {outcomes[resource]}")
        return delete(" | ".join(f"//primitive[@id='{one}']//*[starts-with(@id,'{GUARD}')]"
                                 f"[not(starts-with(../@id,'{GUARD}'))]" for one in self.moves))

    def run(self) -> None:
        began = time.monotonic()
        while True:
            asked = time.monotonic()
            cib = ask("cibadmin", "--query")
            cost_s = time.monotonic() - asked
            if cib is not None:
                self.cib = cib
                if not self.memory:
                    self.begin()
                elif (read("report") or self.look()) and self.end():
                    return
                write("memory", json.dumps(self.memory))
            elif not self.memory or asked - self.active_at > IDLE_S:
                return
            if "NOTIFY_SOCKET" in os.environ:
                with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
                    systemd.sendto(b"READY=1", os.environ.pop("NOTIFY_SOCKET").replace("@", "\0", 1))
            time.sleep(max(3 * cost_s, 0.2 if self.memory["cause"] else min(0.2 + (asked - began) / 50, 1)))


def main() -> None:
    os.chdir(os.path.dirname(os.path.abspath(__file__)))
    os.environ["LC_ALL"] = "C"
    with open("order") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        Watcher().run()


if __name__ == "__main__":
    main()
