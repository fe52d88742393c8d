"""choose.py KEY=VALUE…: chooses the hardware of a new VM. Keys win over its export, and that over what its disk shows.

The keys are os, bus, firmware, secure_boot and cards of the cluster file; iso, the installation image; and used, the
MAC addresses and UUIDs of other VMs. Rows have tabs between their fields, and "-" for an empty one.

reads   disk SOURCE FORMAT LABEL CONTROLLER, setting KEY VALUE, nic MAC MODEL NETWORK up|down, cd SOURCE LABEL,
        dropped TEXT
prints  part SOURCE FILE FORMAT LABEL, record KEY=VALUE (steps/lib/hardware.sh), note KIND DETAIL,
        or refuse KIND DETAIL with exit code 1
"""
import json
import re
import struct
import subprocess
import sys
import tempfile
import uuid
from dataclasses import dataclass, field
from typing import Iterator, NoReturn

SECTOR = 512
MAX_DISK_BYTES = 64 << 40
MAX_PROBES = 8
ISO_DESCRIPTOR = 16 * 2048
# QEMU's model for each name that exports use.
NIC_MODELS = {"vmxnet3": "vmxnet3", "e1000": "e1000", "82540em": "e1000", "82543gc": "e1000", "82545em": "e1000",
              "e1000e": "e1000e", "pcnet32": "pcnet", "vlance": "pcnet", "am79c973": "pcnet", "am79c970a": "pcnet",
              "virtio": "virtio", "virtio-net": "virtio", "rtl8139": "rtl8139"}
PRIVATE_NETWORK = re.compile(r"host-?only|internalnetwork|internal$|pvn |(/dev/)?vmnet(?![08]$)\d+$", re.IGNORECASE)
MBR_TYPES = {0x07: "data", 0x27: "data", 0x42: "data", 0xEF: "efi",
             0x82: "linux", 0x83: "linux", 0x8E: "linux", 0xFD: "linux"}
# By the first field of the type's GUID.
GPT_TYPES = {0xC12A7328: "efi", 0xEBD0A0A2: "data", 0xDE94BBA4: "data", 0xAF9B60A0: "data",
             0x21686148: "bios", 0x83BD6B9D: "bios",
             0x0FC63DAF: "linux", 0x4F68BCE3: "linux", 0xE6D6D379: "linux", 0xA19D880F: "linux", 0x0657FD6D: "linux"}
GPT_LEGACY_BOOTABLE = 4


def emit(*fields: str) -> None:
    print(*fields, sep="\t")


def refuse(kind: str, detail: str) -> NoReturn:
    emit("refuse", kind, detail)
    sys.exit(1)


@dataclass
class Disk:
    source: str
    format: str
    label: str
    controller: str
    size: int = 0
    signs: set[str] = field(default_factory=set)  # of bios, efi, linux, windows, bitlocker

    def qemu_img(self, *arguments: str) -> str:
        done = subprocess.run(["timeout", "120", "qemu-img", *arguments], capture_output=True, errors="replace")
        if done.returncode:
            refuse("invalid", f"{self.label}: {' '.join(done.stderr.split(': ')[-1].split())[:200]}")
        return done.stdout

    def read(self, sector: int, count: int = 1) -> bytes:
        if (sector + count) * SECTOR > self.size:
            return bytes(count * SECTOR)
        image = {"driver": self.format, "file": {"filename": self.source}}
        if self.source.startswith("json:"):
            image = json.loads(self.source.removeprefix("json:"))
        window = {"driver": "raw", "offset": sector * SECTOR, "size": count * SECTOR, "file": image}
        with tempfile.NamedTemporaryFile() as copy:
            self.qemu_img("convert", "json:" + json.dumps(window, separators=(",", ":")), copy.name)
            return copy.read()

    def boots(self) -> bool:
        return bool(self.signs & {"bios", "efi"})


def partitions(disk: Disk, head: bytes) -> Iterator[tuple[str, int]]:
    """The kind and first sector of each partition. One that a BIOS would boot comes again as "bios"."""
    primary = list(struct.iter_unpack("<B3xB3xI4x", head[446:510]))
    if head.startswith(b"EFI PART", SECTOR) and any(kind == 0xEE for _, kind, _ in primary):
        table, count = struct.unpack_from("<QI", head, SECTOR + 72)
        for kind, start, flags in list(struct.iter_unpack("<I28xQ8xQ72x", disk.read(table, 32)))[:count]:
            yield GPT_TYPES.get(kind, ""), start
            if flags & GPT_LEGACY_BOOTABLE:
                yield "bios", start
        return
    for active, kind, start in primary:
        yield MBR_TYPES.get(kind, ""), start
        if active == 0x80:
            yield "bios", start


def examine(disk: Disk) -> None:
    """Reads only the partition table and a few boot sectors. Nothing is mounted."""
    blank = disk.source.isdecimal()
    if blank:
        disk.size = int(disk.source)
    else:
        info = json.loads(disk.qemu_img("info", "--output=json", "--", disk.source))
        disk.size, disk.format = info["virtual-size"], info["format"]
    if disk.size > MAX_DISK_BYTES:
        refuse("limit", f"{disk.label} > 64 TiB")
    head = b"" if blank else disk.read(0, 2)
    if head[510:512] != b"\x55\xaa":
        return
    found = list(partitions(disk, head))
    disk.signs = {kind for kind, _ in found} - {"", "data"}
    # Boot code alone proves nothing: a GPT disk may have some that cannot boot it.
    if b"GRUB" in head[:440]:
        disk.signs |= {"bios", "linux"}
    elif not any(head[:440]):
        disk.signs.discard("bios")
    for start in [start for kind, start in found if kind == "data"][:MAX_PROBES]:
        name = disk.read(start)[3:11]
        disk.signs |= {b"NTFS    ": {"windows"}, b"-FVE-FS-": {"windows", "bitlocker"}}.get(name, set())


def iso_settings(keys: dict[str, str]) -> dict[str, str]:
    """Windows 11 insists on Secure Boot, a TPM and two cores, and every 64-bit Windows since 2012 runs with them."""
    with open(keys["iso"], "rb") as file:
        file.seek(ISO_DESCRIPTOR)
        descriptor = file.read(2048).upper()
    label, publisher, month = descriptor[40:72], descriptor[318:327], descriptor[813:819]
    if arm := re.search(rb"(?<![A-Z0-9])(A64FRE|ARM64|AARCH64)", label):
        refuse("arch", arm[0].decode())
    if keys.get("os", "windows" if publisher == b"MICROSOFT" else "") != "windows":
        return {}
    if b"X86" in label or b"1990" < month < b"201207" or keys.get("firmware") == "bios" or keys.get("bus") == "ide":
        return {"os": "windows"}
    return {"os": "windows", "firmware": "uefi", "secure_boot": "on", "tpm": "yes", "processors": "2"}


def put_boot_disk_first(disks: list[Disk], order_known: bool) -> None:
    bootable = [disk for disk in disks if disk.boots()]
    if not order_known and len(disks) > 1 and len(bootable) != 1:
        refuse("boot", ", ".join(disk.label for disk in bootable or disks))
    if bootable:
        disks.insert(0, disks.pop(disks.index(bootable[0])))


def choose_bus(first: Disk, chosen: dict[str, str]) -> str:
    if first.controller == "-" and chosen["os"] == "linux":
        return "virtio"
    if first.controller == "-":
        # Windows 7 disables the storage drivers that it has not used, AHCI too.
        return "sata" if chosen["machine"] == "q35" else "ide"
    usable = {"sata": True,
              "ide": chosen["secure_boot"] == "off",  # q35 has no IDE
              "sas": chosen["firmware"] == "bios",  # OVMF has no driver for these two
              "pvscsi": chosen["firmware"] == "bios"}
    return first.controller if usable.get(first.controller) else "sata"


def choose(keys: dict[str, str], export: dict[str, str], first: Disk) -> dict[str, str]:
    windows = first.signs & {"windows", "linux"} == {"windows"}
    chosen = {"os": "windows" if windows else "linux", "secure_boot": "off",
              "firmware": "uefi" if first.signs & {"efi", "bios"} == {"efi"} else "bios"}
    chosen = {key: keys.get(key) or export.get(key) or detected for key, detected in chosen.items()}
    if keys.get("secure_boot", "off") != "off":
        chosen.update(firmware="uefi", secure_boot="on")
    elif chosen["firmware"] == "bios":
        chosen["secure_boot"] = "off"
    recent_windows = chosen["os"] == "windows" and (chosen["firmware"] == "uefi" or "iso" in keys)
    chosen["machine"] = "q35" if recent_windows or chosen["secure_boot"] == "on" else "i440fx"
    chosen["bus"] = keys.get("bus") or choose_bus(first, chosen)
    if "ide_only" in export and "bus" not in keys and chosen["bus"] != first.controller:
        chosen["bus"] = "ide"
    if chosen["bus"] == "ide":
        chosen.update(machine="i440fx", secure_boot="off")
    if re.fullmatch(r"[1-9][0-9]*", export.get("processors", "")):
        chosen["processors"] = str(min(int(export["processors"]), 255))
    if chosen["os"] == "windows" or "genid" in export:
        chosen["genid"] = str(uuid.uuid4())
    return chosen | {"tpm": export.get("tpm", "no")}


def usable_macs(given: list[str], used: set[str]) -> Iterator[str]:
    """Yields "-" for a NIC that needs a new address."""
    for text in given:
        mac = ":".join(re.findall("..?", re.sub("[:-]", "", text.lower())))
        usable = re.fullmatch(r"[0-9a-f][02468ace](:[0-9a-f]{2}){5}", mac) and mac.strip("0:") and mac not in used
        if mac and not usable:
            emit("note", "mac", text)
        used.add(mac)
        yield mac if usable else "-"


def usable_uuid(text: str, used: set[str]) -> str:
    digits = re.sub(r"[-{} ]", "", text.lower())
    if re.fullmatch(r"[0-9a-f]{32}", digits) and len(set(digits)) > 1 and str(uuid.UUID(digits)) not in used:
        return str(uuid.UUID(digits))
    if text:
        emit("note", "uuid", text)
    return ""


def choose_nics(nics: list[list[str]], has_cards: bool) -> dict[str, str]:
    """Without `cards`, all NICs are on the virtual switch."""
    if not has_cards and len({network for _, _, network, link in nics if link == "up"}) > 1:
        refuse("networks", ", ".join(f"{number}: {nic[2]}" for number, nic in enumerate(nics, 1)))
    links = ["down" if not has_cards and PRIVATE_NETWORK.match(network) else link for _, _, network, link in nics]
    if down := [f"{number + 1} ({nics[number][2]})" for number, link in enumerate(links) if link == "down"]:
        emit("note", "down", ", ".join(down))
    if unknown := sorted({nic[1] for nic in nics if nic[1] != "-" and nic[1].lower() not in NIC_MODELS}):
        emit("note", "model", ", ".join(unknown))
    return {"models": " ".join(NIC_MODELS.get(nic[1].lower(), "-") for nic in nics), "links": " ".join(links)}


def main() -> None:
    keys = {key: value for key, _, value in (word.partition("=") for word in sys.argv[1:]) if value}
    rows = [line.split("\t") for line in sys.stdin.read().split("\n")]
    export = iso_settings(keys) if "iso" in keys else {row[1]: row[2] for row in rows if row[0] == "setting"}
    disks = [Disk(row[1], row[2], row[3], row[4]) for row in rows if row[0] == "disk"]
    for disk in disks:
        examine(disk)
    put_boot_disk_first(disks, "disks_only" not in export)
    first = disks[0]
    chosen = choose(keys, export, first)
    used = set(keys.get("used", "").lower().split())
    chosen["macs"] = " ".join(usable_macs([row[1] for row in rows if row[0] == "nic"], used))
    chosen["given_uuid"] = usable_uuid(export.get("uuid", ""), used)
    chosen |= choose_nics([row[1:] for row in rows if row[0] == "nic"], "cards" in keys)
    for key, value in chosen.items():
        emit("record", f"{key}={value}")
    for number, disk in enumerate(disks, 1):
        emit("part", disk.source, f"disk.{number}.img" if number > 1 else "disk.img", disk.format, disk.label)
    for _, source, label in (row for row in rows if row[0] == "cd"):
        emit("part", source, "cd.iso", "raw", label)

    notes = {"dropped": "".join(row[1] for row in rows if row[0] == "dropped"),
             "memory": "".join(re.findall(r"^[1-9][0-9]{0,8}$", export.get("memory", ""))),
             "properties": export.get("properties"),
             "disks-only": export.get("disks_only"),
             "bitlocker": ", ".join(disk.label for disk in disks if "bitlocker" in disk.signs)}
    if "bus" not in keys:
        notes["controller"] = ", ".join(sorted({disk.controller for disk in disks} - {"-", chosen["bus"]}))
    if first.boots() and ("efi" if chosen["firmware"] == "uefi" else "bios") not in first.signs:
        notes["firmware"] = chosen["firmware"]
    for kind, detail in notes.items():
        if detail:
            emit("note", kind, detail)


main()
