"""reservation.py ROOT SCENARIO: runs the programs of fencing by reservation, as installed below ROOT. Files are
the disks, and a model of a target answers SG_IO. Time passes when a program sleeps. Prints what has happened."""
import contextlib
import ctypes
import errno
import io
import os
import shutil
import struct
import subprocess
import sys
import time
import types
from pathlib import Path

ROOT = Path(sys.argv[1])
DEV, BLOCK = ROOT / "dev", ROOT / "sys/block"
os.O_DIRECT = 0
os.uname = lambda: types.SimpleNamespace(nodename=world.node)
world = types.SimpleNamespace(node="hv-1", now=1000.0, faults=set(), revision="4.0", peer_is_down=False)
seen = []


def load(name):
    module = types.ModuleType(name)
    exec((ROOT / "usr/local/sbin" / f"bascule-{name}").read_text(), vars(module))
    return module


def sleep(seconds):
    if os.path.exists(lunbar.LOST) and "lost" not in seen:
        seen.append("lost")
    world.now += seconds
    if world.now > 1100:
        raise Hangs


service, proof = map(load, ("reserved", "test-reservation"))
lunbar, lunfence, sbddisk, scsi = map(sys.modules.get, ("lunbar", "lunfence", "sbddisk", "scsi"))
ARBITER, LUN = str(DEV / "wwn-quorum"), str(DEV / "wwn-vm")
PEER_KEY, OWN_MESSAGE, PEER_MESSAGE = "0xba5c000000000002", 2 * 512, 4 * 512


class Target:
    """One LUN. An initiator is a node and a path."""

    def __init__(self, name):
        self.name, self.keys, self.holder = name, {}, None

    def may_write(self, who):
        if "one-path" in world.faults and who[1] == "sdc" and self.holder and who[0] == "hv-1":
            return who not in self.keys
        return not self.holder or who in self.keys or "ignores" in world.faults

    def reset(self, who):
        if "no-reset" in world.faults:
            raise OSError(errno.EIO, "not reset")
        if "forgets" in world.faults and who[0] == "hv-1":
            self.holder = None

    def answer(self, who, block, data):
        """Returns the status, the sense key and the data."""
        def listed(keys):
            return 0, 0, struct.pack(">II", 3, 8 * len(keys)) + b"".join(int(one, 16).to_bytes(8) for one in keys)

        if block[0] == 0x12:
            return 0, 0, bytes(32) + world.revision.encode().ljust(4)
        if "no-pr" in world.faults or "no-aptpl" in world.faults and block[0] == 0x5F and data[20]:
            return 2, 5, b""
        if block[0] == 0x5E:
            reservation = [self.keys[self.holder], "0x5"] if self.holder else []
            return listed(reservation if block[1] else self.keys.values())
        if block[1] == 6:
            if "no-sdc" in world.faults and who[1] == "sdc":
                return 2, 4, b""
            self.keys[who] = "0x" + data[8:16].hex()
        elif who not in self.keys and "lio" in world.faults:
            return 2, 2, b""  # the standard asks for a conflict
        elif self.keys.get(who) != "0x" + data[:8].hex() or block[1] == 1 and self.holder not in (None, who):
            return (0 if "shares" in world.faults else 0x18), 0, b""
        elif block[1:3] == b"\1\5":
            self.holder = who
            seen.append(f"reserve-{self.name}({pill()})")
        elif block[1] == 3 and "sticks" not in world.faults:
            self.keys, self.holder = {}, None
        return 0, 0, b""


TARGETS = {"sda": Target("quorum"), "sdb": (vm := Target("vm")), "sdc": vm}
attentions = {"sda", "sdb", "sdc"}


class Hangs(Exception):
    pass


def control(path, request, argument):
    name = os.path.basename(path)
    if f"silent-{name}" in world.faults:
        raise Hangs
    if request == scsi.SG_SCSI_RESET:
        return TARGETS[name].reset((world.node, name))
    header = list(scsi.HEADER.unpack(argument))
    block, data = ctypes.string_at(header[7], header[2]), ctypes.string_at(header[6], header[5])
    header[13], key, data = (2, 6, b"") if name in attentions else TARGETS[name].answer((world.node, name), block, data)
    attentions.discard(name)
    ctypes.memmove(header[6], data, len(data))
    ctypes.memmove(header[8], bytes([0x70, 0, key]), 3)
    return scsi.HEADER.pack(*header)


def bounded(task, seconds):
    """The target's state has to stay in this process."""
    try:
        return str(task())
    except Hangs:
        world.now += seconds
        raise scsi.Refusal("silent", "the storage does not answer") from None


def really_bounded():
    for task in lambda: 7, lambda: os.read(os.pipe()[0], 1), lambda: scsi.holder("sda"):
        world.faults = {"no-pr"}
        try:
            seen.append(REALLY_BOUNDED(task, 0.2 if seen == ["7"] else 60))
        except scsi.Refusal as refusal:
            seen.append(refusal.why)


def served():
    """The first request is that of an agent that has been killed."""
    requests, replies = os.pipe(), os.pipe()
    os.write(requests[1], f"{2 ** 22 + 1} hv-2 {ARBITER} {LUN}\n7 hv-2 {ARBITER} {LUN}\n".encode())
    os.close(requests[1])
    put(ROOT / "proc/7/stat", "")
    service.tell = lambda text: None
    list(service.serve(requests[0], replies[1]))
    seen.append(os.read(replies[0], 18).decode())


def pwrite(handle, page, offset, real=os.pwrite):
    name = os.path.basename(os.readlink(f"/proc/self/fd/{handle}"))
    if name == "sda" and "read-only" in world.faults:
        raise OSError(errno.EROFS, "read-only")
    if name in TARGETS and not TARGETS[name].may_write((world.node, name)):
        raise OSError(errno.EBADE, "reservation conflict")
    return real(handle, page, offset)


def run(words, **options):
    """ssh leads to hv-2, which has records of its own."""
    if words[0] == "ip":
        seen.append(" ".join(options["input"].replace("link set dev ", "").split()))
        return None
    said, places = io.StringIO(), (lunbar.PROOFS, lunbar.RUN)
    world.node, lunbar.PROOFS, lunbar.RUN = "hv-2", str(ROOT / "run/peer/barred-"), str(ROOT / "run/peer")
    sys.argv[1:] = words[-1].split()[1:]
    with contextlib.redirect_stdout(said):
        "no-ssh" in world.faults or proof.main()
    world.node, (lunbar.PROOFS, lunbar.RUN) = "hv-1", places
    return types.SimpleNamespace(stdout=said.getvalue(), stderr="")


def put(path, content, offset=None):
    path = Path(path)
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("wb" if offset is None else "r+b") as file:
        file.seek(offset or 0)
        file.write(content if isinstance(content, bytes) else content.encode())


def pill():
    return "pill" if (DEV / "sda").read_bytes()[PEER_MESSAGE] == 2 else "-"


def cib(nodes=2, more="", disk="/vm/db/disk.img", device="", level=True, delay="hv-1:15s;hv-2:0s"):
    put(ROOT / "etc/db.xml", f"""<domain><devices><disk device="disk"><source file="{disk}"/></disk>{device}
        <disk device="cdrom"><source file="/isos/a.iso"/></disk></devices></domain>""")
    put(lunbar.CIB, f"""<cib><configuration><nodes>{"<node/>" * nodes}</nodes><resources>
        <primitive id="fencing.reservation" class="stonith">
        <nvpair id="fencing.reservation.attributes.arbiter" name="arbiter" value="{ARBITER}"/>
        <nvpair id="fencing.reservation.attributes.luns" name="luns" value="{LUN}"/></primitive>
        <primitive class="stonith"><nvpair id="fencing-delay" value="{delay}"/></primitive>
        <clone><primitive id="fs-vm" type="Filesystem"><instance_attributes><nvpair name="device" value="{LUN}"/>
        <nvpair name="directory" value="/vm"/></instance_attributes></primitive></clone><primitive type="IPaddr2"/>
        <primitive id="vm-db" type="vm"><instance_attributes><nvpair name="config" value="{ROOT}/etc/db.xml"/>
        </instance_attributes></primitive>{more}</resources>
        {'<fencing-level devices="fencing.reservation"/>' * level}</configuration></cib>""")


def build():
    for folder in BLOCK, Path(lunbar.RUN), ROOT / "run/peer", Path(lunbar.PROOFS).parent, ROOT / "sys/kernel/dlm":
        shutil.rmtree(folder, ignore_errors=True)
    put(DEV / "sda", (b"SBD_SBD_" + struct.pack(">BB2x5I", 2, 255, 512, 15, 2, 1, 30)).ljust(3 << 20, b"\0"))
    put(DEV / "sda", b"\1hv-1", 512)
    put(DEV / "sda", b"\1hv-2", 3 * 512)
    for name in "dm-0", "sdb", "sdc":
        put(DEV / name, b"Z" * 65536 + b"\x01\x16\x19\x70".ljust(4096))
    for name in TARGETS:
        put(BLOCK / name / "device/state", "running\n")
    for name in "slaves/sdb", "slaves/sdc", "dev":
        put(BLOCK / "dm-0" / name, "254:0\n")
    for link, name, paths in (ARBITER, "sda", 1), (LUN, "dm-0", 2):
        Path(link).unlink(missing_ok=True)
        os.symlink(name, link)
        lunbar.Proof("passed", paths, link, "4.0").write()
    put(lunbar.MOUNTS, "")
    put(service.SYSRQ, "")
    put(sbddisk.SETTINGS, f'SBD_DEVICE="{ARBITER}"\n')
    cib()


def held(target):
    return "free" if not target.keys else target.holder[0] if target.holder else "keys"


def reserved_by_peer(name):
    TARGETS[name].keys[("hv-2", name)], TARGETS[name].holder = PEER_KEY, ("hv-2", name)


def fence(victim="hv-2"):
    began = world.now
    try:
        result = "fenced" if lunfence.fence(victim, ARBITER, [LUN], lambda: True)[0] else "fails"
    except Hangs:
        result = "waits"
    seen.append(f"{result}@{world.now - began:.0f}" if result != "waits" else result)


def fence_with(*faults):
    world.faults.update(faults)
    fence()


def signs(node, *counters):
    """That node's service sees these counts of memberships that have begun, 10 s apart."""
    numbers = iter(counters)
    world.node = lunfence.SELF = node
    service.Cmap = lambda: types.SimpleNamespace(number=lambda key: next(numbers))
    looks = service.Service().signs()
    for _ in counters[1:]:
        next(looks)
        world.now += 10
    world.node = lunfence.SELF = "hv-1"


def head_start(*counters, delay="hv-1:0s;hv-2:15s"):
    """The peer's counters. Its sign from an earlier loss is still there."""
    cib(delay=delay)
    signs("hv-2", 1, 2)
    signs("hv-1", 2, 3, 4)
    world.now = 1010
    signs("hv-2", *counters)
    fence()


def after(seconds):
    world.now += seconds
    service.settle_all()
    seen.append(held(vm))


def release():
    fence()
    after(29)
    after(2)


def repeated():
    fence()
    keys = set(vm.keys.values())
    fence()
    seen.append(f"{len(keys | set(vm.keys.values()))}-key")


def late_release():
    fence()
    vm.keys.clear()
    reserved_by_peer("sdb")
    after(60)


def new_login(*faults):
    fence_with(*faults)
    vm.keys, vm.holder = {("hv-1", "old"): vm.keys[vm.holder]}, ("hv-1", "old")
    after(31)


def cleared_before():
    fence_with("lio")
    vm.keys, vm.holder = {}, None
    after(31)
    seen.append(f"{len(lunbar.dues())}-due")


def stalled_release():
    fence()
    world.faults = {"silent-sdb", "silent-sdc"}
    after(31)
    world.faults = set()
    after(0)


def obstacle(**changes):
    cib(**changes)
    sys.argv[1:] = ["obstacle", LUN]
    service.main()
    fence()


def start():
    reserved_by_peer("sda")
    reserved_by_peer("sdb")
    with contextlib.redirect_stdout(io.StringIO()):
        service.start()


def restart():
    fence()
    service.start()
    seen.append(f"{world.now - 1000:.0f}")


def late_lun():
    world.faults = {"silent-sdb"}
    start()
    with contextlib.redirect_stderr(io.StringIO()):
        seen.append(str(service.mount(LUN)))
    world.faults = set()
    seen.append(str(service.mount(LUN)))


def foreign_start():
    vm.keys[("other", "sdb")] = "0x0000000000001234"
    service.start()


def watcher():
    for name, files in {"vnet0": "tun_flags master", "bvm1": "tun_flags master", "macvtap0": "macvtap",
                        "eth0": "master", "vpn": "tun_flags"}.items():
        for file in (*files.split(), "flags"):
            put(f"{service.NETWORK}/{name}/{file}", "0x1003\n")
    service.tell = lambda text: None
    service.output = lambda *words: seen.append(words[1])
    service.Cmap = service.Pair = lambda *_: types.SimpleNamespace(close=lambda: None, peer="hv-2")
    service.Pacemaker = lambda _: world
    return service.Service()


def judged(one, *good, seconds=2):
    """Only these probes have succeeded meanwhile."""
    world.now += seconds
    for probe in good:
        getattr(one, probe).shared[:] = struct.pack("d", world.now)
    one.judge()
    seen.append(".")


def guests(*moments):
    one = watcher()
    judged(one, "message", "peer")
    for moment in moments:
        if moment == "LOST":
            lunbar.write(lunbar.LOST)
        elif moment == "WON":
            lunbar.write(lunbar.WON, world.now)
        elif moment == "OFF":
            cib(level=False)
            os.utime(lunbar.CIB, ns=(1, 1))
        elif moment == "DOWN":
            world.peer_is_down = True
            judged(one, *["peer_down"] * next(one.upkeep()))
        else:
            judged(one, *moment.split())


def message(first, then):
    put(DEV / "sda", first, OWN_MESSAGE)
    looks = watcher().message_looks()
    seen.append(str(next(looks)))
    put(DEV / "sda", then, OWN_MESSAGE)
    seen.extend([str(next(looks)), Path(service.SYSRQ).read_text() or "lives"])


def last_lines(hangs):
    def fsync(file):
        seen.append("synced" if not Path(service.SYSRQ).read_text() else "late")
        if hangs:
            raise Hangs

    put(service.JOURNALS.replace("*", "id"), "")
    os.fsync = fsync
    message(b"\0", AT_ONCE)
    os.remove(service.JOURNALS.replace("*", "id"))


def audited():
    watcher().audit()
    seen.append(lunbar.proofs()[LUN].result)


def proved(*faults):
    shutil.rmtree(Path(lunbar.PROOFS).parent)
    world.faults.update(faults)
    before = [(DEV / name).read_bytes() for name in TARGETS]
    with contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
        code = proof.prove_all("hv-2", [ARBITER, LUN])
    assert before == [(DEV / name).read_bytes() for name in TARGETS]
    seen[:] = [str(code), *(lunbar.proofs()[one].result for one in (ARBITER, LUN) if one in lunbar.proofs())]


AT_ONCE = b"\2hv-2".ljust(128, b"\0") + sbddisk.AT_ONCE
time.monotonic = time.time = lambda: world.now
time.sleep, os.pwrite = sleep, pwrite
REALLY_BOUNDED = lunbar.bounded
scsi.control, subprocess.run, lunbar.bounded, lunfence.bounded = control, run, bounded, bounded
build()
exec(sys.argv[2])
print(*seen, "|", pill(), held(TARGETS["sda"]), held(vm))
