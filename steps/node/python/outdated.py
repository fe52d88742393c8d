"""outdated.py POINT "KIND PATH"…: finds the qcow2 overlays on VMs' disks, also after their guest has gone.

KIND is `disk` for a writable drive of a definition, `open` for one of a running guest, `other` for any other drive of
a definition, and `snapshot` for a file in a snapshot record. Prints the records `file` and `overlay`. If a read fails,
it prints none for that disk, and `unchecked files POINT`. The tests of os.path would take such a file for absent.
"""
import functools
import os
import stat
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


def status_of(path: str) -> os.stat_result | None:
    """None if the file does not exist."""
    try:
        return os.stat(path)
    except (FileNotFoundError, NotADirectoryError):
        return None


def is_file(path: str) -> bool:
    return (info := status_of(path)) is not None and stat.S_ISREG(info.st_mode)


@functools.cache
def real_path(path: str) -> str:
    try:
        return os.path.realpath(path, strict=True)
    except (FileNotFoundError, NotADirectoryError):
        return os.path.realpath(path)


@functools.cache
def backing_of(path: str) -> str:
    """The real path of the file's backing file, or ""."""
    if not is_file(path):
        return ""
    try:
        with open(path, "rb", buffering=0) as image:
            magic, offset, length = QCOW_HEADER.unpack(image.read(QCOW_HEADER.size).ljust(QCOW_HEADER.size))
            if magic != b"QFI\xfb" or not 0 < offset < 1 << 21 or not 0 < length < 1024:
                return ""
            name = os.fsdecode(os.pread(image.fileno(), length, offset).partition(b"\0")[0])
    except FileNotFoundError:
        return ""
    return real_path(os.path.join(os.path.dirname(path), name))


def disk_under(overlay: str, disks: set[str]) -> str:
    seen: set[str] = set()
    while overlay and overlay not in disks | seen:
        seen.add(overlay)
        overlay = backing_of(overlay)
    return overlay if overlay in disks else ""


@functools.cache
def names_in(folder: str) -> list[str]:
    try:
        return [entry.path for entry in os.scandir(folder)]
    except (FileNotFoundError, NotADirectoryError):
        return []


def booted_since(disk: str, moment: float) -> bool | None:
    """Whether record-boot.sh has seen a guest on the disk since then. None if it has no record."""
    folder, name = os.path.split(disk)
    folder = folder.removesuffix("/snapshot") if name.endswith(".qcow2") else folder
    booted = status_of(os.path.join(folder, ".booted", name))
    return booted.st_mtime > moment if booted else None


def disk_state(disk: str, overlay_written: float) -> str:
    """A guest may leave the disk's time alone. So only an older record of its boots shows that it is intact."""
    if not is_file(disk) or os.path.getmtime(disk) > overlay_written:
        return "changed"
    return {None: "unknown", True: "changed", False: "intact"}[booted_since(disk, overlay_written)]


def record(*fields: object) -> None:
    print(*(str(field).translate(dict.fromkeys(range(32), "?")) for field in fields), sep="\t")


def file_used(path: str) -> str:
    """The agent boots the overlay of a snapshot in place of its disk."""
    real = real_path(path)
    own = "{}/snapshot/{}.qcow2".format(*os.path.split(real))
    return own if own in names_in(os.path.dirname(own)) else real


def overlays_on(disk: str, folders: set[str], files: dict[str, set[str]]) -> list[tuple[object, ...]]:
    """The record of each top overlay. A file that root may not open, as on NFS, could be a higher one."""
    beside = {real_path(entry) for folder in folders for entry in names_in(folder)
              if not entry.endswith(NEVER_OVERLAYS)}
    overlays, all_read = set(), True
    for path in (beside | files["snapshot"]) - files["disk"] - files["other"]:
        try:
            if disk_under(path, files["disk"]) == disk:
                overlays.add(path)
        except PermissionError:
            all_read = False
    found: list[tuple[object, ...]] = []
    for path in sorted(overlays - set(map(backing_of, overlays))):
        written = os.path.getmtime(path)
        chain = [backing_of(path)]
        while chain[-1] in overlays and len(chain) < CHAIN_MAX:
            chain.append(backing_of(chain[-1]))
        found.append(("overlay", disk, path, max(0, int((time.time() - written) * 1000)),
                      disk_state(disk, written) if all_read else "unknown", *chain[:-1]))
    return found


def main(point: str, *arguments: str) -> int:
    files: dict[str, set[str]] = {"disk": set(), "open": set(), "other": set(), "snapshot": set()}
    folders: dict[str, set[str]] = {}
    failed = changing = False
    for kind, path in (argument.split(" ", 1) for argument in arguments):
        try:
            real = file_used(path)
            files[kind].add(real)
            if kind in ("disk", "open") and status_of(os.path.dirname(real)):  # or its LUN is not mounted
                record("file", path, real)
            if kind == "disk" and is_file(real):
                folders.setdefault(real, set()).update(map(os.path.dirname, (path, real)))
        except OSError:
            files[kind].add(path)
            failed = True
    for disk, near in sorted(folders.items()):
        try:
            for fields in overlays_on(disk, near, files):
                record(*fields)
                changing = True
            changing |= any(abs(time.time() - os.path.getmtime(folder)) < SETTLING_SECONDS for folder in near)
        except OSError:
            failed = True
    if failed:
        record("unchecked", "files", point)
    return DO_NOT_CACHE if failed or changing else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
