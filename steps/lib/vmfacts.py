"""Prints the facts of each FILE, a VM's definition or libvirt's status file of a guest (docs/dev/vm-facts.md)."""
import hashlib
import os
import re
import sys
import zlib
from collections.abc import Iterator
from xml.etree.ElementTree import Element, ParseError, parse

Fact = tuple[str, ...]

DO_NOT_CACHE = 3
SNAPSHOTS = "/var/lib/libvirt/qemu/snapshot/"
CHARACTER_DEVICES = "serial parallel console channel redirdev smartcard".split()
ANY_HOST = ("", "127.0.0.1", "::1", "localhost", "0.0.0.0")
HOST_ELEMENTS = """memoryBacking/hugepages cputune/vcpupin cputune/emulatorpin cputune/iothreadpin cputune/cachetune
    numatune/memory numatune/memnode devices/shmem devices/memory/source/path devices/disk/auth devices/disk/source/auth
    devices/tpm/backend/encryption""".split()
HOST_TYPES = {
    "devices/interface": "ethernet vhostuser vdpa",
    "devices/disk": "dir nvme vhostuser vhostvdpa",
    "devices/input": "evdev passthrough",
    "devices/graphics": "sdl desktop egl-headless",
    "devices/tpm/backend": "passthrough external",
    "devices/tpm/backend/source": "file",
    "os/nvram": "network",
    **{"devices/" + tag: "dev pipe" for tag in CHARACTER_DEVICES},
}
UNMIGRATABLE_TYPES = ("vdpa", "nvme", "vhostvdpa", "passthrough")


def attribute(parent: Element, path: str, name: str) -> str:
    return next((node.get(name, "") for node in parent.iterfind(path)), "")


def text(parent: Element, path: str = ".") -> str:
    return parent.findtext(path, "").strip()


def label(path: str, *details: str) -> str:
    return "<%s>" % " ".join([path.removeprefix("devices/"), *filter(None, details)])


def folder_of(domain: Element) -> str:
    files = (source_of(disk)[1] for disk in domain.iterfind("devices/disk"))
    return next((os.path.dirname(file) for file in files if file.endswith(f"/{text(domain, 'name')}/disk.img")), "")


def identity(domain: Element) -> Iterator[Fact]:
    yield "name", text(domain, "name")
    yield "uuid", text(domain, "uuid").lower()
    yield "type", domain.get("type", "")
    yield "cpu-mode", attribute(domain, "cpu", "mode")
    yield "cpu-model", text(domain, "cpu/model")
    yield from (("cpu-without", one.get("name", "")) for one in domain.iterfind("cpu/feature[@policy='disable']"))
    yield "folder", folder_of(domain)
    yield "demo", text(domain, "os/cmdline").partition("bascule.address=")[2].partition("/")[0]
    yield from (("mac", mac.get("address", "").lower()) for mac in domain.iterfind("devices/interface/mac"))
    yield from (("port", port.get("dev", "")) for port in domain.iterfind("devices/interface[@type='bridge']/target"))


def source_of(disk: Element) -> tuple[str, str]:
    for kind in "file", "dev", "dir", "volume", "name":
        if path := attribute(disk, "source", kind):
            return "network" if kind == "name" else kind, path
    return "", ""


def drives(domain: Element) -> Iterator[Fact]:
    for disk in domain.iterfind("devices/disk"):
        target, use = attribute(disk, "target", "dev"), "writable"
        if disk.get("device") in ("cdrom", "floppy") or disk.findall("readonly"):
            use = "readonly"
        elif disk.findall("transient"):
            use = "transient"
        presence = "optional" if attribute(disk, "source", "startupPolicy") == "optional" else "required"
        yield "drive", target, *source_of(disk), use, presence, attribute(disk, "driver", "type"), text(disk, "serial")
        for chain in disk.iterfind("backingStore"):
            yield from (("backing", target, *source_of(one)) for one in chain.iter("backingStore") if source_of(one)[1])


def processor(domain: Element) -> str:
    """A slash and a checksum follow if it is not enough that a node has the model. Old libvirt insists on MPX."""
    model = text(domain, "cpu/model")
    features = [(one.get("policy"), one.get("name")) for one in domain.iterfind("cpu/feature")]
    if not model or domain.get("type") != "kvm" or domain.get("id") or not (features or "lake" in model):
        return model
    return f"{model}/{zlib.crc32(repr(features).encode()):x}"


def needs(domain: Element) -> Iterator[tuple[str, str]]:
    if attribute(domain, "os", "firmware") == "efi":
        yield "firmware", "efi"
    yield "machine", attribute(domain, "os/type", "machine")
    yield "file", text(domain, "os/loader")
    yield from (("data", text(domain, "os/" + tag)) for tag in ("kernel", "initrd", "dtb"))
    if attribute(domain, "cpu/model", "fallback") != "allow":
        yield "cpu", processor(domain)
    yield "file", text(domain, "devices/emulator")
    for source in domain.iterfind("devices/interface/source"):
        kind = "network" if source.get("network") else "bridge"
        yield kind, source.get(kind, "")
    for device in domain.findall("devices/graphics[@type='spice']") + domain.findall("devices/*/model[@type='qxl']"):
        yield "device", device.get("type", "")
    for backend in domain.iterfind("devices/tpm/backend[@type='emulator']"):
        yield "tpm", "emulator"
        if domain.findall("metadata/{urn:bascule:tpm}tpm") and folder_of(domain) and not domain.get("id"):
            yield "data", folder_of(domain) + "/disk.tpmstate"  # the agent starts no VM without it
        if attribute(backend, "source", "type") == "dir":
            yield "tpm", "shared"
    yield from (("nic", one.get("dev", "")) for one in domain.iterfind("devices/interface[@type='direct']/source"))
    yield from (("data", one.get("dir", "")) for one in domain.iterfind("devices/filesystem/source"))
    yield from (("data", one.get("path", "")) for one in domain.iterfind("devices/*[@type='dev']/source"))


def passed_through(domain: Element) -> Iterator[str]:
    yield from (label("hostdev", "type=" + device.get("type", "")) for device in domain.iterfind("devices/hostdev"))
    yield from ("<interface type=hostdev>" for _ in domain.iterfind("devices/interface[@type='hostdev']"))
    yield from ("<filesystem>" for _ in domain.iterfind("devices/filesystem"))


def host_bound(domain: Element) -> Iterator[str]:
    """Hardware, files and secrets of one node that an import can neither carry nor replace."""
    yield from (label(path) for path in HOST_ELEMENTS if domain.findall(path))
    for path, types in HOST_TYPES.items():
        yield from (label(path, "type=" + node.get("type", ""), attribute(node, "source", "path"))
                    for node in domain.iterfind(path) if node.get("type") in types.split())
    for tag in CHARACTER_DEVICES:
        hosts = (source.get("host", "") for source in domain.iterfind(f"devices/{tag}/source[@mode='bind']"))
        yield from (label(tag, host) for host in hosts if host not in ANY_HOST)
    yield from (label("rng", text(one)) for one in domain.iterfind("devices/rng/backend") if text(one) == "/dev/hwrng")
    if attribute(domain, "vcpu", "cpuset"):
        yield label("vcpu", "cpuset")


def blockers(domain: Element) -> Iterator[str]:
    """What libvirt's qemuMigrationSrcIsAllowed or QEMU refuses, or what would be another device on another node."""
    yield from passed_through(domain)
    for path in *HOST_TYPES, "devices/interface/actual":
        yield from (label(path, "type=" + node.get("type", ""))
                    for node in domain.iterfind(path) if node.get("type") in UNMIGRATABLE_TYPES)
    yield from ("<interface type=hostdev>" for _ in domain.iterfind("devices/interface/actual[@type='hostdev']"))
    yield from ("<shmem>" for node in domain.iterfind("devices/shmem") if node.get("role") != "master")
    yield from ("<disk/transient>" for _ in domain.iterfind("devices/disk/transient"))
    yield from ("<video accel3d>" for _ in domain.iterfind("devices/video/model/acceleration[@accel3d='yes']"))
    for feature in domain.iterfind("cpu/feature[@name='invtsc']"):
        if feature.get("policy") not in ("disable", "forbid") and not domain.findall("clock/timer[@frequency]"):
            yield "<cpu invtsc>"


def paths(domain: Element) -> list[str]:
    """Only places that cannot contain a password are searched."""
    found = {node.get(key, "") for node in domain.iter() for key in ("file", "dir", "dev", "path", "template")}
    found |= {node.get("value", "") for node in domain.iterfind("{*}commandline/{*}arg")}
    found |= {text(node) for node in domain.iterfind("os//*") if node.tag != "cmdline"}
    return sorted(path for path in found if path.startswith("/"))


def changed_at(path: str) -> float:
    return os.path.getmtime(path) if os.path.exists(path) else 0


def snapshots(name: str, running: bool) -> Iterator[Fact]:
    """A crash leaves the records behind. libvirt loads them only at its own start, for the domains that it has then."""
    started = changed_at(f"/run/libvirt/qemu/{name}.pid")
    reloaded = changed_at("/run/libvirt/qemu/driver.pid") > started or changed_at(f"/etc/libvirt/qemu/{name}.xml")
    files = os.listdir(SNAPSHOTS + name) if os.path.isdir(SNAPSHOTS + name) else []
    for snapshot in sorted(file.removesuffix(".xml") for file in files if file.endswith(".xml")):
        record = f"{SNAPSHOTS}{name}/{snapshot}.xml"
        if running and not reloaded and changed_at(record) < started:
            continue
        if running:
            yield "blocker", "snapshot " + snapshot
        try:
            disks = parse(record).findall("disks/disk[source]")
        except (OSError, ParseError):
            continue
        yield from (("snapshot", snapshot, source_of(disk)[1]) for disk in disks)


def writable_disks(domain: Element) -> Iterator[tuple[str, str]]:
    """The name and bus of each. One in the VM's folder goes by its file, also beneath our overlay."""
    for disk in domain.iterfind("devices/disk"):
        if disk.get("device", "disk") == "disk" and not disk.findall("readonly"):
            folder, file = os.path.split(re.sub(r"/snapshot/([^/]+)\.qcow2$", r"/\1", source_of(disk)[1]))
            is_own = os.path.basename(folder) == text(domain, "name")
            yield file if is_own else attribute(disk, "target", "dev"), attribute(disk, "target", "bus")


def limits(domain: Element) -> Iterator[tuple[str, int]]:
    """The target of each writable disk, and its requests of 8 KiB a second, as disk_limit sets them; or 0."""
    for disk in domain.iterfind("devices/disk"):
        if disk.get("device", "disk") == "disk" and not disk.findall("readonly"):
            count = text(disk, "iotune/total_iops_sec") if text(disk, "iotune/size_iops_sec") == "8192" else ""
            yield attribute(disk, "target", "dev"), int(count or 0)


def threaded(domain: Element) -> Iterator[str]:
    """The target of each writable disk that could use native I/O, and does not."""
    for disk in domain.iterfind("devices/disk[@type='file']"):
        is_writable = disk.get("device", "disk") == "disk" and not disk.findall("readonly")
        if is_writable and attribute(disk, "driver", "io") in ("", "threads"):
            grows = attribute(disk, "driver", "type") == "qcow2" and attribute(disk, "target", "bus") != "virtio"
            if not grows:
                yield attribute(disk, "target", "dev")


def network_of(card: Element) -> tuple[str, str]:
    """Its switch and its VLAN. The bridge of a VLAN is named after a checksum of its switch (the hook 10-vlan)."""
    name = attribute(card, "source", "network") or attribute(card, "source", "bridge")
    if not (tagged := re.fullmatch(r"vlan(\d+)-([0-9a-f]{4})", name)):
        return name, "0"
    nics = sorted(os.listdir("/sys/class/net")) if os.path.isdir("/sys/class/net") else []
    switches = (nic for nic in nics if hashlib.sha256(os.fsencode(nic) + b"\n").hexdigest().startswith(tagged[2]))
    return next(switches, ""), tagged[1]


def monitored_devices(domain: Element) -> Iterator[Fact]:
    for card in domain.iterfind("devices/interface"):
        yield ("nic", attribute(card, "mac", "address").lower(),
               network_of(card)[0] or attribute(card, "source", "dev"), attribute(card, "model", "type"),
               attribute(card, "target", "dev"), attribute(card, "actual", "type") or card.get("type", ""))
    if state := attribute(domain, "devices/channel/target[@name='org.qemu.guest_agent.0']", "state"):
        yield "agent", state
    if period := attribute(domain, "devices/memballoon/stats", "period"):
        yield "balloon", period


def memory_bytes(domain: Element) -> str:
    unit, count = attribute(domain, "memory", "unit").lower() or "k", text(domain, "memory")
    if not count.isdecimal() or unit[0] not in "bkmgt":
        return ""
    return str(int(count) * (1000 if unit[1:] == "b" else 1024) ** "bkmgt".index(unit[0]))


def yes_no(condition: object) -> str:
    return "yes" if condition else "no"


def machine_settings(domain: Element) -> Iterator[tuple[str, str]]:
    automatic = attribute(domain, "os", "firmware") == "efi"
    yield "memory", memory_bytes(domain)
    yield "processors", text(domain, "vcpu") or "1"
    if attribute(domain, "cpu", "mode") in ("", "custom") and attribute(domain, "cpu/model", "fallback") != "allow":
        yield "cpu", text(domain, "cpu/model")
    if re.search(r"\d\.\d", machine := attribute(domain, "os/type", "machine")):
        yield "machine", machine
    yield "firmware", "uefi" if automatic or attribute(domain, "os/loader", "type") == "pflash" else "bios"
    if not automatic:
        yield "secure_boot", "on" if attribute(domain, "os/loader", "secure") == "yes" else "off"
    yield "tpm", yes_no(domain.findall("devices/tpm"))
    clock = attribute(domain, "clock", "basis") or attribute(domain, "clock", "offset")
    yield "os", "windows" if clock == "localtime" else "linux"
    yield "generation_id", yes_no(domain.findall("genid"))
    yield "uuid", text(domain, "uuid").lower().replace("-", "")
    yield "address", next(fact[1] for fact in identity(domain) if fact[0] == "demo")


def device_settings(domain: Element) -> Iterator[tuple[str, str]]:
    files = {os.path.basename(source_of(disk)[1]) for disk in domain.iterfind("devices/disk")}
    cards = domain.findall("devices/interface")
    networks = [network_of(card) for card in cards]
    lists = {
        "bus": sorted({bus for _, bus in writable_disks(domain)}) + ["prepare-virtio"] * ("disk.virtio" in files),
        "cards": [switch for switch, _ in networks],
        "nic_models": [attribute(card, "model", "type") for card in cards],
    }
    yield from ((key, " ".join(words)) for key, words in lists.items() if all(words))
    # A further NIC with the defaults changes only `cards`.
    yield "vlan", re.sub(r"( 0)+$", "", " ".join(vlan for _, vlan in networks))
    links = " ".join(yes_no(attribute(card, "link", "state") != "down") for card in cards)
    yield "connected", re.sub(r"^(\w+)( \1)+$", r"\1", links)
    yield "trunk", yes_no(not any(attribute(card, "target", "dev").startswith("bvm") for card in cards))
    yield "install", "disk.iso" if "disk.iso" in files else "done"
    yield "panic_device", yes_no(domain.findall("devices/panic"))
    yield "disk_limit", str(8192 * max((count for _, count in limits(domain)), default=0))


def settings(domain: Element) -> Iterator[Fact]:
    """Under the keys of the cluster file, where it has one. What libvirt chooses at the start is left out."""
    for pairs in machine_settings(domain), device_settings(domain):
        yield "settings", *(f"{key}={value}" for key, value in pairs if value)
    yield from (("disk", name) for name, _ in writable_disks(domain))


def facts_of(root: Element) -> Iterator[Fact]:
    running = root.tag == "domstatus"
    domain = root.find("domain") if running else root
    if domain is None or domain.tag != "domain":
        raise ValueError("no <domain>")
    yield "view", "running" if running else "defined"
    yield from (fact for fact in identity(domain) if fact[1])
    if running:
        yield ("state", root.get("state", ""), root.get("reason", ""), attribute(root, "job", "async"),
               text(domain, "memory"), attribute(domain, "vcpu", "current") or text(domain, "vcpu"))
    yield from drives(domain)
    yield from monitored_devices(domain)
    yield from (("limit", target, str(count)) for target, count in limits(domain) if running)
    yield from (("threaded", target) for target in threaded(domain))
    yield from settings(domain)
    yield from (("needs", kind, name) for kind, name in needs(domain) if name)
    yield from (("passed-through", what) for what in passed_through(domain))
    yield from (("host-bound", what) for what in host_bound(domain))
    yield from (("blocker", what) for what in blockers(domain))
    yield from (("path", path) for path in paths(domain))
    if text(domain, "name"):
        yield from snapshots(text(domain, "name"), running)


def main(files: list[str]) -> int:
    code = 0
    without_controls = dict.fromkeys(range(32), "?")
    for file in files:
        try:
            facts = list(facts_of(parse(sys.stdin.buffer if file == "-" else file).getroot()))
        except FileNotFoundError:
            facts = [("missing",)]
        except (OSError, ParseError, ValueError, LookupError) as error:
            facts, code = [("unreadable", str(error))], DO_NOT_CACHE
        for kind, *fields in facts:
            print(kind, *(field.translate(without_controls) or "-" for field in (file, *fields)), sep="\t")
    return code


sys.exit(main(sys.argv[1:]))
