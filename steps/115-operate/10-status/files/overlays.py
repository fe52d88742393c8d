"""overlays.py "KIND PATH"…: finds the qcow2 overlays on VMs' disks, also after the guest that wrote them has gone.

KIND is `disk` for a writable drive of a definition, `open` for one of a running guest, `other` for any other drive of
a definition, and `snapshot` for a file in a snapshot record. Prints the records `file` and `overlay`.
"""
import os
import struct
import sys
import time

DO_NOT_CACHE = 3
# An overlay is created empty, and its header changes no folder.
SETTLING_SECONDS = 30
# A job may hold the lock of such a file for hours.
NEVER_OVERLAYS = (".part", ".raw", ".iso", ".state", ".scratch")
CHAIN_MAX = 11  # a row has 16 fields
QCOW_HEADER = struct.Struct(">4s4xQI")


def backing_of(path: str) -> str:
    """The real path of the file's backing file, or ""."""
    if not os.path.isfile(path):
        return ""
    try:
        with open(path, "rb", buffering=0) as image:
            magic, offset, length = QCOW_HEADER.unpack(image.read(QCOW_HEADER.size).ljust(QCOW_HEADER.size))
            if magic != b"QFI\xfb" or not 0 < offset < 1 << 21 or not 0 < length < 1024:
                return ""
            name = os.fsdecode(os.pread(image.fileno(), length, offset).partition(b"\0")[0])
    except (FileNotFoundError, PermissionError):
        return ""
    return os.path.realpath(os.path.join(os.path.dirname(path), name))


def disk_under(overlay: str, disks: set[str]) -> str:
    seen: set[str] = set()
    while overlay and overlay not in disks | seen:
        seen.add(overlay)
        overlay = backing_of(overlay)
    return overlay if overlay in disks else ""


def names_in(folder: str) -> list[str]:
    try:
        return [entry.path for entry in os.scandir(folder)]
    except OSError:
        return []


def disk_state(disk: str, overlay_written: float) -> str:
    """A guest may leave the disk's time alone. So only an older record of record-boot.sh shows that it is intact."""
    folder, name = os.path.split(disk)
    booted = os.path.join(folder.removesuffix("/snapshot") if name.endswith(".qcow2") else folder, ".booted", name)
    if not os.path.isfile(disk) or os.path.getmtime(disk) > overlay_written:
        return "changed"
    if not os.path.exists(booted):
        return "unknown"
    return "changed" if os.path.getmtime(booted) > overlay_written else "intact"


def record(*fields: object) -> None:
    print(*(str(field).translate(dict.fromkeys(range(32), "?")) for field in fields), sep="\t")


def main(arguments: list[str]) -> int:
    files: dict[str, set[str]] = {"disk": set(), "open": set(), "other": set(), "snapshot": set()}
    folders = set()
    for kind, path in (argument.split(" ", 1) for argument in arguments):
        real = os.path.realpath(path)
        own = "{}/snapshot/{}.qcow2".format(*os.path.split(real))
        if own in names_in(os.path.dirname(own)):  # the agent boots this one
            real = own
        files[kind].add(real)
        if kind in ("disk", "open") and os.path.isdir(os.path.dirname(real)):  # or its LUN is not mounted
            record("file", path, real)
        if kind == "disk" and os.path.isfile(real):
            folders |= {os.path.dirname(path), os.path.dirname(real)}
    beside = {os.path.realpath(entry) for folder in folders for entry in names_in(folder)
              if not entry.endswith(NEVER_OVERLAYS)}
    candidates = (beside | files["snapshot"]) - files["disk"] - files["other"]
    overlays = {path: disk for path in candidates if (disk := disk_under(path, files["disk"]))}
    for path in sorted(overlays.keys() - set(map(backing_of, overlays))):
        written = os.path.getmtime(path)
        chain = [backing_of(path)]
        while chain[-1] in overlays and len(chain) < CHAIN_MAX:
            chain.append(backing_of(chain[-1]))
        record("overlay", overlays[path], path, max(0, int((time.time() - written) * 1000)),
               disk_state(overlays[path], written), *chain[:-1])
    settling = any(abs(time.time() - os.path.getmtime(folder)) < SETTLING_SECONDS for folder in folders)
    return DO_NOT_CACHE if overlays or settling else 0


sys.exit(main(sys.argv[1:]))
