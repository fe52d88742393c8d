"""image.py PATH FORMAT: prints why the file is not a whole disk image, or nothing if it may be one.

qemu-img takes whatever it does not recognise for a raw disk, reads a differencing VHD without its parent, and
fills a truncated VDI with zeros. FORMAT is the one that it has reported.
"""
import os
import struct
import sys

SECTOR = 512
SAMPLE = 65536
ARCHIVES = [
    (0, b"\x1f\x8b\x08"),  # gzip
    (4, b"1AY&SY"),  # bzip2
    (0, b"\xfd7zXZ\0"),
    (0, b"\x28\xb5\x2f\xfd"),  # zstd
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
        return ""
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
    if image_format == "vpc" and head.startswith(b"conectix") and head[60:64] == b"\0\0\0\4":
        return "differencing"
    if image_format == "vdi":
        (data_offset,) = struct.unpack_from("<I", head, 0x158)
        block_size, _, _, allocated = struct.unpack_from("<4I", head, 0x178)
        return "truncated" if size < data_offset + allocated * block_size else ""
    return judge_raw(path, size, head, tail) if image_format == "raw" else ""


print(judge(sys.argv[1], sys.argv[2]))
