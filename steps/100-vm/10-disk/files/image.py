"""image.py PATH FORMAT: prints why the file is not a whole disk image, or nothing if it may be one.

qemu-img takes whatever it does not recognise for a raw disk, reads a differencing VHD without its parent, and
fills a truncated VDI with zeros. FORMAT is the one that it has reported, or "iso" for an installation image.

image.py PATH FORMAT links: judges the other files that the image names. A download can name any file of the node,
which its guest could then read. With domain-links instead, it is the disk of a libvirt domain.
"""
import glob
import json
import os
import struct
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

SECTOR = 512
SAMPLE = 65536
MAX_CHAIN = 200
ARCHIVES = [
    (0, b"\x1f\x8b\x08"),  # gzip
    (4, b"1AY&SY"),  # bzip2
    (0, b"\xfd7zXZ\0"),
    (0, b"\x28\xb5\x2f\xfd"),  # zstd
    (0, b"\x50\x2a\x4d\x18"),  # pzstd
    (0, b"\x04\x22\x4d\x18"),  # lz4
    (0, b"\x89LZO"),
    (0, b"PK\x03\x04"),
    (0, b"7z\xbc\xaf\x27\x1c"),
    (0, b"Rar!\x1a\x07"),
    (0, b"07070"),  # cpio
    (0, b"MSWIM\0"),
    (257, b"ustar"),  # tar
]
NEVER_RAW = (".qcow2", ".vmdk", ".vhdx", ".vdi", ".gz", ".xz", ".zip")


def is_text(sample: bytes) -> bool:
    return not sample.translate(None, b"\t\n\r" + bytes(range(32, 255)))


def iso_bytes(head: bytes) -> int:
    blocks, block_size = struct.unpack_from("<I44xH", head.ljust(SAMPLE, b"\0"), 32768 + 80)
    return int(blocks * block_size) if head.startswith(b"\1CD001", 32768) and block_size == 2048 else 0


def judge_iso(size: int, head: bytes) -> str:
    if head[32769:32774] not in (b"CD001", b"BEA01"):
        return "no-iso"
    return "truncated" if size < iso_bytes(head) else ""


def judge_raw(path: str, size: int, head: bytes, tail: bytes) -> str:
    if head.startswith(b"VMA\0") or ".vma." in path:
        return "vma"
    if path.lower().endswith((".ova", ".ovf", ".vmx", ".vmcx", ".conf")):
        return "export"
    if any(head.startswith(magic, offset) for offset, magic in ARCHIVES):
        return "archive"
    if not size or size % SECTOR or (is_text(head) and is_text(tail)):
        return "unknown"
    if head[510:512] == b"\x55\xaa":
        # An installer that also boots from a USB stick, and not a disk that once held one.
        return "iso" if iso_bytes(head) and (size < 2 * iso_bytes(head) or path.lower().endswith(".iso")) else ""
    if head.startswith(b"CD001", 32769):
        return "iso"
    # A download that never began has the right size and only zeros.
    name = path.lower()
    return "unknown" if name.endswith(NEVER_RAW) and not name.endswith("-flat.vmdk") else ""


def judge(path: str, image_format: str) -> str:
    with open(path, "rb") as file:
        head = file.read(SAMPLE)
        size = file.seek(0, os.SEEK_END)
        file.seek(max(0, size - SAMPLE))
        tail = file.read()
    if image_format == "iso":
        return judge_iso(size, head)
    if image_format == "vpc" and head.startswith(b"conectix") and head[60:64] == b"\0\0\0\4":
        return "differencing"
    if image_format == "vdi":
        (data_offset,) = struct.unpack_from("<I", head, 0x158)
        block_size, _, _, allocated = struct.unpack_from("<4I", head, 0x178)
        return "truncated" if size < data_offset + allocated * block_size else ""
    return judge_raw(path, size, head, tail) if image_format == "raw" else ""


def linked_files(path: str, image_format: str) -> Iterator[str]:
    """Extents, data files and backing files. A backing file is yielded before it is opened."""
    for _ in range(MAX_CHAIN):
        options = ["-f", image_format] if image_format else []
        info = json.loads(subprocess.check_output(["qemu-img", "info", "--output=json", *options, "--", path]))
        details = info.get("format-specific", {}).get("data", {})
        yield from (extent["filename"] for extent in details.get("extents", []) if extent["filename"] != path)
        if "data-file" in details:
            yield details["data-file"]
        if "backing-filename" not in info:
            return
        path, image_format = info["full-backing-filename"], info.get("backing-filename-format", "")
        yield path
    sys.exit("its backing files form a loop")


def may_be_disk(path: str) -> bool:
    if not os.path.isabs(path) or not os.path.isfile(path) or os.path.realpath(path).startswith("/proc/"):
        return False
    with open(path, "rb") as file:
        head = file.read(SAMPLE)
    return head.startswith((b"QFI\xfb", b"# Disk")) or not (os.path.getsize(path) % SECTOR or is_text(head))


def belongs_to_vm(path: str) -> bool:
    real = Path(path).resolve()
    if real.with_name(real.parent.name + ".xml").exists() or real.with_name("hardware").exists():
        return True
    for definition in glob.glob("/etc/libvirt/qemu/*.xml") + glob.glob("/run/libvirt/qemu/*.xml"):
        sources = ElementTree.parse(definition).iterfind(".//disk/source[@file]")
        if any(Path(source.attrib["file"]).resolve() == real for source in sources):
            return True
    return False


def judge_domain_links(path: str, image_format: str) -> str:
    """A libvirt domain may build on devices and shared templates, but not on the disk of a VM of the cluster."""
    folder = Path(path).resolve().parent
    for link in linked_files(os.path.abspath(path), image_format):
        real = Path(link).resolve()
        if real.parent != folder and real.name.startswith("disk.") and real.with_name("hardware").exists():
            return f"taken {link}"
    return ""


def judge_links(path: str, image_format: str) -> str:
    """Returns "foreign FILE" for one that is no disk, "taken FILE" for one that is not this image's, "linked FILE…"
    for disks in other folders, or nothing. What was sent or unpacked has no other files on this node."""
    alone = "/bascule/upload/" in path or "/.unpack-" in path
    folder = os.path.dirname(os.path.realpath(path))
    elsewhere = []
    for link in linked_files(os.path.abspath(path), image_format):
        if not may_be_disk(link):
            return f"foreign {link}"
        if alone or belongs_to_vm(link):
            return f"taken {link}"
        if os.path.dirname(os.path.realpath(link)) != folder:
            elsewhere.append(link)
    return "linked " + ", ".join(elsewhere) if elsewhere else ""


JUDGES = {"": judge, "links": judge_links, "domain-links": judge_domain_links}
print(JUDGES["".join(sys.argv[3:])](sys.argv[1], sys.argv[2]))
