"""export.py read|verify PATH: reads an OVA, an OVF or VMX file, or the folder of a Hyper-V export.

`read` prints the rows that choose.py takes. `verify` compares the manifest's checksums, and prints
"progress DONE TOTAL". A refusal is the row "refuse KIND DETAIL", with exit code 1. Fields are separated by tabs.

An export is untrusted, and qemu-img would open any file that a disk image names. So every such name is checked here.
"""
import hashlib
import json
import os
import re
import resource
import struct
import sys
import tarfile
import time
from dataclasses import dataclass, field
from typing import Iterator
from urllib.parse import unquote
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

MIB = 1 << 20
SECTOR = 512
MAX_TEXT_BYTES = 4 * MIB
MAX_MEMORY_BYTES = 512 * MIB
MAX_MEMBERS = 256
MAX_DEPTH = 32
MAX_DISKS = 16
MAX_NICS = 10

# ResourceType of DMTF's CIM_ResourceAllocationSettingData
CPU, MEMORY, IDE, SCSI, NIC, DISK, OTHER_STORAGE, VIDEO, LOGICAL_DISK = "3", "4", "5", "6", "10", "17", "20", "24", "31"
CD_DRIVES, STORAGE_EXTENT = ("15", "16"), "19"
VMX_DRIVES_OF_HOST = ("cdrom", "atapi", "passthru")
VMX_DROPPED = r"(sound|usb|usb_xhci|(floppy|serial|parallel|pcipassthru|sharedfolder)\d+)"


class Refusal(Exception):
    """Its arguments are the kind, which selects the message, and what is refused."""


def emit(*fields: object) -> None:
    print(*("".join(c if c.isprintable() else "?" for c in str(one)) or "-" for one in fields), sep="\t", flush=True)


def limit(count: int, most: int, what: str) -> None:
    if count > most:
        raise Refusal("limit", f"{what} > {most}")


@dataclass
class Member:
    """A file of the export: all of `path`, or a range of it in an OVA."""
    name: str
    path: str
    offset: int
    size: int

    def read(self, start: int, length: int) -> bytes:
        with open(self.path, "rb") as file:
            file.seek(self.offset + start)
            return file.read(max(0, min(length, self.size - start)))

    def whole(self) -> bytes:
        limit(self.size, MAX_TEXT_BYTES, self.name)
        return self.read(0, self.size)

    def text(self) -> str:
        return self.whole().decode("utf-8-sig", "surrogateescape")


def relative(name: str) -> str:
    if name.startswith("/") or ".." in name.split("/") or re.search(r"[:\\]", name):
        raise Refusal("outside", name)
    return os.path.normpath(name)


class Folder:
    def __init__(self, path: str) -> None:
        self.path = os.path.realpath(path)

    def locate(self, name: str) -> str:
        path = os.path.join(self.path, relative(name))
        if os.path.realpath(path) != path:
            raise Refusal("outside", name)
        return path

    def has(self, name: str) -> bool:
        return os.path.isfile(self.locate(name))

    def member(self, name: str) -> Member:
        if not self.has(name):
            raise Refusal("missing", name)
        return Member(name, self.locate(name), 0, os.path.getsize(self.locate(name)))

    def names(self, folder: str, *endings: str) -> list[str]:
        names = os.listdir(self.locate(folder)) if os.path.isdir(self.locate(folder)) else []
        return sorted(f"{folder}/{name}" for name in names if name.lower().endswith(endings))


class Archive:
    """An OVA, which is read in place."""

    def __init__(self, path: str) -> None:
        self.members: dict[str, Member] = {}
        with tarfile.open(path, "r:") as archive:
            for count, entry in enumerate(archive, 1):
                limit(count, MAX_MEMBERS, "files")
                name = relative(entry.name)
                if entry.isdir():
                    continue
                if not entry.isfile():
                    raise Refusal("outside", name)
                if entry.issparse():
                    raise Refusal("packed", name)
                if name in self.members:
                    raise Refusal("invalid", name)
                if entry.offset_data + entry.size > os.path.getsize(path):
                    raise Refusal("cut", name)
                self.members[name] = Member(name, path, entry.offset_data, entry.size)

    def has(self, name: str) -> bool:
        return relative(name) in self.members

    def member(self, name: str) -> Member:
        if not self.has(name):
            raise Refusal("missing", name)
        return self.members[relative(name)]


Files = Folder | Archive


@dataclass
class Nic:
    mac: str
    model: str
    network: str
    connected: bool


@dataclass
class Machine:
    disks: list[tuple[Member | int, str]] = field(default_factory=list)  # an image or a size, and its controller
    nics: list[Nic] = field(default_factory=list)
    cds: list[Member] = field(default_factory=list)
    settings: dict[str, str] = field(default_factory=dict)
    dropped: list[str] = field(default_factory=list)


def beside(member: Member, name: str) -> str:
    return os.path.join(os.path.dirname(member.name), name)


def system_read(machine: Machine, description: str) -> None:
    words = description.lower()
    if re.search(r"\barm-|arm64|aarch64", words):
        raise Refusal("arch", " ".join(description.split()))
    if re.search(r"\bwin|longhorn", words):
        machine.settings["os"] = "windows"
    if re.search(r"\bwin(dows)? ?(server )?(xp|net|nt|2000|2003|9[58]|me)", words):
        machine.settings["ide_only"] = "yes"


# --- disk images


def check_vmdk_text(disk: Member, descriptor: str) -> None:
    if re.search(r'parentFileNameHint\s*=\s*"[^"]|parentCID\s*=\s*(?!f{8})\w', descriptor, re.IGNORECASE):
        raise Refusal("checkpoints", disk.name)
    if "encryption." in descriptor:
        raise Refusal("encrypted", disk.name)


def check_vmdk_sparse(disk: Member) -> None:
    magic, _, _, capacity = struct.unpack("<4sIIQ", disk.read(0, 20))
    # With a capacity of 0, QEMU follows the extents of the embedded descriptor.
    if magic != b"KDMV" or not capacity:
        raise Refusal("invalid", disk.name)
    check_vmdk_text(disk, disk.read(SECTOR, 20 * SECTOR).partition(b"\0")[0].decode("latin-1"))


def check_vmdk_extents(files: Files, disk: Member) -> None:
    descriptor = disk.text().partition("\0")[0]
    check_vmdk_text(disk, descriptor)
    if isinstance(files, Archive):
        raise Refusal("packed", disk.name)
    for line in map(str.strip, descriptor.split("\n")):
        if re.match(r"$|#|[\w.-]+\s*=", line):
            continue
        match = re.fullmatch(r'RW +(\d+) +(FLAT|VMFS|SPARSE) +"([^"]+)"(?: +(\d+))?', line)
        if not match:
            raise Refusal("invalid", f"{disk.name}: {line}")
        extent = files.member(beside(disk, match[3]))
        if match[2] == "SPARSE":
            check_vmdk_sparse(extent)
        elif extent.size < (int(match[1]) + int(match[4] or 0)) * SECTOR:
            raise Refusal("cut", extent.name)


def check_qcow2(disk: Member) -> None:
    version, backing_file, encryption, features = struct.unpack(">4xIQ16xI36xQ", disk.read(0, 80))
    external_data_file = version > 2 and features & 4
    if backing_file:
        raise Refusal("checkpoints", disk.name)
    if encryption:
        raise Refusal("encrypted", disk.name)
    if external_data_file:
        raise Refusal("outside", disk.name)


def checked_format(files: Files, disk: Member) -> str:
    """QEMU's name for the format of an image that needs nothing outside the export."""
    if disk.name.lower().endswith((".raw", ".img")) and disk.read(0, 3) != b"QFI":
        return "raw"
    head, footer = disk.read(0, SECTOR), disk.read(max(0, disk.size - SECTOR), SECTOR)
    if head.startswith(b"KDMV"):
        check_vmdk_sparse(disk)
        return "vmdk"
    if head.startswith(b"QFI\xfb"):
        check_qcow2(disk)
        return "qcow2"
    if head.startswith(b"vhdxfile"):
        return "vhdx"  # QEMU refuses one that has a parent
    if footer.startswith(b"conectix"):
        # QEMU goes by the footer's copy at the start, and would read a differencing disk without its parent.
        if any(copy.startswith(b"conectix") and copy[60:64] == b"\0\0\0\4" for copy in (head, footer)):
            raise Refusal("checkpoints", disk.name)
        return "vpc"
    if head.startswith((b"# Disk", b"version")):
        check_vmdk_extents(files, disk)
        return "vmdk"
    raise Refusal("cut" if head.startswith(b"conectix") else "invalid", disk.name)


def qemu_name(disk: Member, image_format: str) -> str:
    file: dict[str, object] = {"driver": "file", "filename": disk.path}
    if disk.offset:
        # QEMU wants whole sectors, and tar pads its members to them.
        file = {"driver": "raw", "offset": disk.offset, "size": -(-disk.size // SECTOR) * SECTOR, "file": file}
    no_parent = {"backing": None} if image_format in ("vmdk", "qcow2") else {}
    return "json:" + json.dumps({"driver": image_format, "file": file, **no_parent}, separators=(",", ":"))


# --- OVF


def parse_xml(member: Member) -> Element:
    """Names lose their namespace prefixes, which differ between products."""
    builder, parser = TreeBuilder(), expat.ParserCreate()
    open_tags: list[str] = []

    def start(tag: str, attributes: dict[str, str]) -> None:
        open_tags.append(tag.split(":")[-1])
        limit(len(open_tags), MAX_DEPTH, f"{member.name}: XML depth")
        builder.start(open_tags[-1], {name.split(":")[-1]: value for name, value in attributes.items()})

    def doctype(*_: object) -> None:
        raise Refusal("invalid", f"{member.name}: <!DOCTYPE>")

    parser.StartElementHandler = start
    parser.EndElementHandler = lambda _: builder.end(open_tags.pop())
    parser.CharacterDataHandler = builder.data
    parser.StartDoctypeDeclHandler = doctype
    try:
        parser.Parse(member.whole(), True)
    except expat.ExpatError as error:
        raise Refusal("invalid", f"{member.name}: {error}")
    return builder.close()


def text(item: Element, *tags: str) -> str:
    """The text of the first of these children that has any."""
    return next(filter(None, (item.findtext(tag, "").strip() for tag in tags)), "")


def number(item: Element, tag: str) -> int:
    return int(text(item, tag)) if text(item, tag).isdecimal() else 0


def ovf_items(root: Element) -> list[Element]:
    """The devices of the default configuration."""
    options = root.findall("DeploymentOptionSection/Configuration")
    chosen = next((n.get("id", "") for n in sorted(options, key=lambda n: n.get("default") != "true")), "")
    return [item for section in root.findall(".//ResourceType/../..")[:1] for item in section
            if text(item, "ResourceType") and item.get("bound", "normal") == "normal"
            and (not chosen or chosen in item.get("configuration", chosen).split())]


def ovf_disk(files: Files, ovf: Member, root: Element, item: Element) -> Member | int:
    reference = text(item, "HostResource")
    key = reference.split("/")[-1]
    disk = next((n for n in root.iter("Disk") if n.get("diskId") == key), Element("Disk", fileRef=key))
    if disk.get("parentRef"):
        raise Refusal("checkpoints", reference)
    if not disk.get("fileRef"):
        defaults = {"${%s}" % n.get("key"): n.get("value", "") for n in root.iter("Property")}
        capacity = disk.get("capacity", "")
        capacity = defaults.get(capacity, capacity)
        unit = re.fullmatch(r"byte(?: *\* *2\^(\d\d?))?", disk.get("capacityAllocationUnits", "byte"))
        if not unit or not re.fullmatch(r"[1-9][0-9]*", capacity):
            raise Refusal("invalid", reference or ovf.name)
        return int(capacity) << int(unit[1] or 0)
    file = next((n for n in root.iter("File") if n.get("id") == disk.get("fileRef")), None)
    if file is None:
        raise Refusal("missing", reference)
    name = beside(ovf, file.get("href", ""))
    if file.get("compression", "identity") not in ("", "identity") or file.get("chunkSize"):
        raise Refusal("packed", name)
    member = files.member(name if files.has(name) else unquote(name))
    if not member.offset and member.size < int(file.get("size") or 0):
        raise Refusal("cut", name)
    return member


def ovf_controller(item: Element) -> str:
    model = text(item, "ResourceSubType").lower()
    if text(item, "ResourceType") == IDE:
        return "ide"
    return "sata" if "ahci" in model else {"lsilogicsas": "sas", "virtualscsi": "pvscsi"}.get(model, model or "?")


def ovf_memory_mib(item: Element) -> int:
    unit = re.search(r"2\^(\d\d)\b|^(Giga)", text(item, "AllocationUnits"))
    return number(item, "VirtualQuantity") << (20 if not unit else 30 if unit[2] else int(unit[1])) >> 20


def ovf_nic(item: Element) -> Nic:
    return Nic(text(item, "Address", "MACAddress"), text(item, "ResourceSubType"), text(item, "Connection"),
               text(item, "AutomaticAllocation").lower() not in ("false", "0"))


def virtualbox_nic(adapter: Element) -> Nic:
    modes = [f"{mode.tag} {mode.get('name', '')}".strip() for mode in adapter if mode.tag != "DisabledModes"]
    return Nic(adapter.get("MACAddress", ""), adapter.get("type", ""), "".join(modes[:1]),
               adapter.get("cable") != "false" and (bool(modes) or adapter.find("DisabledModes") is None))


def ovf_cd(files: Files, ovf: Member, root: Element, item: Element) -> Member | None:
    """A drive may be empty, or name a medium that stayed behind."""
    try:
        medium = ovf_disk(files, ovf, root, item) if text(item, "HostResource") else 0
    except Refusal as refusal:
        if refusal.args[0] not in ("missing", "packed"):
            raise
        return None
    return medium if isinstance(medium, Member) else None


def ovf_settings(root: Element, machine: Machine) -> None:
    """The standard has no place for the firmware, so VMware and VirtualBox each have their own."""
    config = {n.get("key", ""): n.get("value", "").lower() for n in root.iter() if n.tag in ("Config", "ExtraConfig")}
    firmware = next((n.get("type", "").lower() for n in root.iter("Firmware")), config.get("firmware"))
    if firmware:
        machine.settings["firmware"] = "uefi" if firmware.startswith("efi") else "bios"
    if "true" in (config.get("bootOptions.efiSecureBootEnabled"), config.get("uefi.secureBoot.enabled")):
        machine.settings["secure_boot"] = "on"
    for section in root.iter("OperatingSystemSection"):
        system_read(machine, " ".join([section.get("osType", ""), *section.itertext()]))
    adapters = [virtualbox_nic(n) for n in root.iter("Adapter") if n.get("enabled") == "true"]
    if not any(nic.mac for nic in machine.nics) and adapters:
        machine.nics = adapters
    uuids = [config.get("uuid.bios"), config.get("uuid")]
    uuids += [n.get("uuid") for tag in ("Hardware", "Machine") for n in root.iter(tag)]
    properties = [n.get("key", "") for n in root.iterfind(".//ProductSection/Property")]
    found = {"uuid": next(filter(None, uuids), ""), "properties": ", ".join(properties)}
    machine.settings |= {key: value for key, value in found.items() if value}


def read_ovf(files: Files, ovf: Member) -> Machine:
    root, machine = parse_xml(ovf), Machine()
    if len(root.findall(".//VirtualSystem")) > 1:
        raise Refusal("several", ovf.name)
    if root.findall(".//EncryptionSection") or root.findall(".//Property[@name='CRYPT/KeyStore']"):
        raise Refusal("encrypted", ovf.name)
    if any(n.get("type", "None") != "None" for n in root.iter("TrustedPlatformModule")):
        raise Refusal("tpm", ovf.name)
    items = ovf_items(root)
    by_id = {text(item, "InstanceID", "InstanceId"): item for item in items}
    disks = []
    for item in items:
        kind, model = text(item, "ResourceType"), text(item, "ResourceSubType")
        if "vtpm" in model:
            raise Refusal("tpm", ovf.name)
        if kind in (DISK, LOGICAL_DISK, STORAGE_EXTENT):
            disks.append((by_id.get(text(item, "Parent"), Element("Item")), item))
        elif kind == CPU:
            machine.settings["processors"] = text(item, "VirtualQuantity")
        elif kind == MEMORY:
            machine.settings["memory"] = str(ovf_memory_mib(item))
        elif kind == NIC:
            machine.nics.append(ovf_nic(item))
        elif kind in CD_DRIVES and (medium := ovf_cd(files, ovf, root, item)):
            machine.cds.append(medium)
        elif kind not in (IDE, SCSI, OTHER_STORAGE, VIDEO) and model != "vmware.vmci":
            machine.dropped.append(text(item, "ElementName", "Caption", "ResourceType"))
    limit(len(disks), MAX_DISKS, "disks")
    disks.sort(key=lambda d: (number(d[0], "ResourceType"), number(d[0], "Address"), number(d[1], "AddressOnParent")))
    machine.disks = [(ovf_disk(files, ovf, root, item), ovf_controller(parent)) for parent, item in disks]
    attached = {text(item, "HostResource").split("/")[-1] for item in items}
    machine.dropped += [n.get("diskId", "") for n in root.iter("Disk") if n.get("diskId") not in attached]
    ovf_settings(root, machine)
    return machine


def manifest(files: Files, ovf: Member) -> Iterator[tuple[Member, str, str]]:
    """Each listed file with its algorithm and checksum. A manifest is optional."""
    names = [ovf.name[:-len("ovf")] + "mf"]
    if isinstance(files, Archive):
        names = [name for name in files.members if name.lower().endswith(".mf")][:1]
    for name in filter(files.has, names):
        lines = sorted(set(map(str.strip, files.member(name).text().splitlines())) - {""})
        limit(len(lines), MAX_MEMBERS, "files")
        for line in lines:
            match = re.fullmatch(r"SHA(?:2-)?(1|256|512) ?\((.+)\) ?= *([0-9a-fA-F]+)", line)
            if not match:
                raise Refusal("invalid", name)
            yield files.member(beside(ovf, match[2])), "sha" + match[1], match[3].lower()


def verify(sums: list[tuple[Member, str, str]]) -> None:
    done, total, reported = 0, sum(member.size for member, _, _ in sums), time.monotonic()
    for member, algorithm, expected in sums:
        digest = hashlib.new(algorithm)
        for start in range(0, member.size, MIB):
            digest.update(member.read(start, MIB))
            if time.monotonic() >= reported + 1:
                reported = time.monotonic()
                emit("progress", done + start, total)
        if digest.hexdigest() != expected:
            raise Refusal("sum", member.name)
        done += member.size


# --- VMX and Hyper-V


def vmx_nic(keys: dict[str, str], device: str) -> Nic:
    def first(*names: str) -> str:
        return next(filter(None, (keys.get(f"{device}.{name}") for name in names)), "")

    mode = first("connectiontype").lower()
    own = mode if mode in ("hostonly", "nat") else f"pvn {first('pvnid')}" if mode == "pvn" else ""
    return Nic(first("address", "generatedaddress"), first("virtualdev"),
               own or first("networkname", "dvs.portgroupid", "opaquenetwork.id", "vnet"),
               first("startconnected").lower() != "false")


def read_vmx(files: Files, vmx: Member) -> Machine:
    lines = (line.partition("=") for line in vmx.text().splitlines())
    keys = {key.strip().lower(): value.strip().strip('"') for key, _, value in lines}
    present = {key.removesuffix(".present") for key in keys if key.endswith(".present") and keys[key].lower() == "true"}
    if "vtpm" in present:
        raise Refusal("tpm", vmx.name)
    if "encryption.keysafe" in keys or "encryption.data" in keys:
        raise Refusal("encrypted", vmx.name)
    if keys.get("checkpoint.vmstate"):
        raise Refusal("checkpoints", keys["checkpoint.vmstate"])
    machine = Machine(settings={"processors": keys.get("numvcpus", "1"), "memory": keys.get("memsize", "0")})
    machine.settings["firmware"] = "uefi" if keys.get("firmware") == "efi" else "bios"
    if keys.get("uefi.secureboot.enabled", "").lower() == "true":
        machine.settings["secure_boot"] = "on"
    system_read(machine, keys.get("guestos", ""))
    machine.settings |= {ours: keys[key] for ours, key in [("uuid", "uuid.bios"), ("genid", "vm.genid")] if key in keys}
    for device in sorted(present, key=lambda name: re.sub(r"\d+", lambda digits: digits[0].zfill(4), name)):
        drive = re.fullmatch(r"((ide|sata|scsi|nvme)\d+):\d+", device)
        file = keys.get(device + ".filename", "")
        if drive and re.fullmatch(r"[^/\\:]+\.iso", file, re.IGNORECASE) and files.has(file):
            machine.cds.append(files.member(file))
        elif drive and any(word in keys.get(device + ".devicetype", "").lower() for word in VMX_DRIVES_OF_HOST):
            machine.dropped.append("CD " + device)
        elif drive:
            model = keys.get(drive[1] + ".virtualdev", drive[2]).lower()
            member = files.member(file or device)
            machine.disks.append((member, "sas" if model == "lsisas1068" else model))
        elif re.fullmatch(r"ethernet\d+", device):
            machine.nics.append(vmx_nic(keys, device))
        elif re.fullmatch(VMX_DROPPED, device):
            machine.dropped.append(device)
    return machine


def read_hyperv(files: Folder) -> Machine:
    """Its settings are in a binary format without documentation, so only the disks are taken."""
    definitions = files.names("Virtual Machines", ".vmcx", ".xml")
    if len(definitions) != 1:
        raise Refusal("several" if definitions else "unknown", "Virtual Machines")
    checkpoints = files.names("Virtual Hard Disks", ".avhd", ".avhdx") + files.names("Snapshots", ".vmcx", ".xml")
    if checkpoints:
        raise Refusal("checkpoints", checkpoints[0])
    names = files.names("Virtual Hard Disks", ".vhd", ".vhdx")
    return Machine([(files.member(name), "") for name in names], settings={"disks_only": "yes"})


def open_export(path: str) -> tuple[Files, Member]:
    """The export's files, and its OVF or VMX."""
    folder = Folder(os.path.dirname(os.path.realpath(path)))
    given = Member(os.path.basename(path), path, 0, os.path.getsize(path))
    head = given.read(0, 65536) if os.path.isfile(path) else b""
    if head.startswith(b"ustar", 257):
        archive = Archive(path)
        descriptors = [name for name in archive.members if re.search(r"(^|/)[^./][^/]*\.ovf$", name.lower())]
        if len(descriptors) != 1:
            raise Refusal("several" if descriptors else "missing", ", ".join(descriptors) or "*.ovf")
        return archive, archive.member(descriptors[0])
    if head and path.lower().endswith((".ovf", ".vmx")):
        return folder, given
    if head.startswith(b"VMA\0") or re.search(r"\.vma(\.\w+)?$", path):
        raise Refusal("vma", given.name)
    current = head.decode("latin-1").partition("\n[")[0]  # the sections are snapshots
    volumes = re.findall(r"^(?:ide|sata|scsi|virtio)\d+: (?!.*media=cdrom)([\w:./-]+)", current, re.MULTILINE)
    if volumes:
        raise Refusal("proxmox", " ".join(volumes))
    raise Refusal("packed" if head.startswith((b"\x1f\x8b", b"PK", b"\xfd7zXZ")) else "unknown", given.name)


def describe(files: Files, machine: Machine) -> None:
    limit(len(machine.disks), MAX_DISKS, "disks")
    limit(len(machine.nics), MAX_NICS, "NICs")
    if not any(isinstance(disk, Member) for disk, _ in machine.disks):
        raise Refusal("missing", "*.vmdk, *.vhdx")
    for disk, controller in machine.disks:
        if isinstance(disk, Member):
            image_format = checked_format(files, disk)
            emit("disk", qemu_name(disk, image_format), image_format, disk.name, controller[:40])
        else:
            emit("disk", disk, "", "", controller[:40])
    for key, value in machine.settings.items():
        emit("setting", key, value[:400])
    for nic in machine.nics:
        emit("nic", nic.mac[:40], nic.model[:40], nic.network[:200], "up" if nic.connected else "down")
    for medium in machine.cds[:1]:
        emit("cd", qemu_name(medium, "raw"), medium.name)
    machine.dropped += [medium.name for medium in machine.cds[1:]]
    if machine.dropped:
        emit("dropped", ", ".join(machine.dropped)[:400])


def main(mode: str, path: str) -> None:
    resource.setrlimit(resource.RLIMIT_DATA, (MAX_MEMORY_BYTES, MAX_MEMORY_BYTES))  # tarfile trusts a header's size
    files: Files
    sums = []
    if os.path.isdir(path):
        files = Folder(path)
        machine = read_hyperv(files)
    else:
        files, descriptor = open_export(path)
        if descriptor.name.lower().endswith(".vmx"):
            machine = read_vmx(files, descriptor)
        else:
            machine, sums = read_ovf(files, descriptor), list(manifest(files, descriptor))
    if mode == "verify":
        verify(sums)
    else:
        describe(files, machine)


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except Refusal as refusal:
        emit("refuse", refusal.args[0], refusal.args[1][:200])
        sys.exit(1)
    except (OSError, ValueError, LookupError, MemoryError, RecursionError, struct.error, tarfile.TarError) as error:
        emit("refuse", "invalid", str(error)[:200] or type(error).__name__)
        sys.exit(1)
