#!/usr/bin/python3
"""Moves a VM's folder to another LUN, as a job of bascule-job: move run|clean DOMAIN OLD NEW [abandon].

Every node's definition names OLD, and this node may die at any moment. So each path in OLD always leads to the data
that the guest has written last. Written by bascule (vm/move).
"""
import ctypes
import os
import re
import shutil
import subprocess
import sys
import time
from hashlib import sha256
from pathlib import Path
from xml.etree import ElementTree

AT_FDCWD, RENAME_EXCHANGE = -100, 2
CHUNK_BYTES = 16 << 20
LEFT_BEHIND = (".part", ".scratch", ".drill", ".moved", ".link")

verb, domain = sys.argv[1:3]
old, new = map(Path, sys.argv[3:5])
kept = old.with_name(domain + ".moved")
# It outlives the job, so that the next one resumes a guest that this one could not.
paused = Path(f"/run/bascule-job/{domain}.paused")


class Progress:
    def __init__(self, total: int) -> None:
        self.done, self.total, self.shown_at = 0, max(total, 1), 0.0

    def show(self, more: int) -> None:
        if time.monotonic() - self.shown_at >= 1:
            self.shown_at = time.monotonic()
            done = min(self.done + more, self.total)
            Path(os.environ["JOB_PROGRESS"]).write_text(f"{done * 100 // self.total}\n")
            print("progress", done, self.total, flush=True)


def sync(*paths: Path) -> None:
    for path in paths:
        fd = os.open(path, os.O_RDONLY)
        os.fsync(fd)
        os.close(fd)


def remove(path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def create(name: str) -> None:
    """An empty file in NEW with the size and the owner of that in OLD."""
    source = (old / name).stat()
    with open(new / name, "wb") as file:
        os.fchown(file.fileno(), source.st_uid, source.st_gid)
        os.fchmod(file.fileno(), source.st_mode & 0o777)
        file.truncate(source.st_size)


def allocate(name: str) -> None:
    """Fills the holes of a disk. GFS2 holds up writes to the file meanwhile, so each call is short."""
    if name.startswith("disk.") and not (old / f"{name}.sparse").exists():
        size = (new / name).stat().st_size
        with open(new / name, "r+b") as file:
            for offset in range(0, size, CHUNK_BYTES):
                os.posix_fallocate(file.fileno(), offset, min(CHUNK_BYTES, size - offset))


# --- the disks of a running guest


def runs() -> bool:
    pid = Path(f"/run/libvirt/qemu/{domain}.pid")
    return pid.exists() and Path(f"/proc/{pid.read_text().strip()}/exe").exists()


def virsh(*words: str, check: bool = True) -> str:
    result = subprocess.run(["virsh", "--quiet", "--connect=qemu:///system", *words], capture_output=True, text=True)
    if check and result.returncode:
        sys.exit(" ".join(result.stderr.split()))
    return result.stdout


class Disk:
    def __init__(self, element: ElementTree.Element) -> None:
        parts = {child.tag: child.attrib for child in element}
        self.target = parts["target"]["dev"]
        self.path = Path(parts.get("source", {}).get("file", ""))
        self.writable = "readonly" not in parts
        self.mirrored = parts.get("mirror", {}).get("file") == str(new / self.path.name)
        self.ready = parts.get("mirror", {}).get("ready") == "yes"


def disks(before: str = "") -> dict[str, Disk]:
    """By file name. The command `before` shares the connection, which shortens the guest's pause."""
    text = virsh(f"{before}dumpxml {domain}")
    found = map(Disk, ElementTree.fromstring(text[text.index("<domain"):]).iterfind("devices/disk"))
    return {disk.path.name: disk for disk in found if disk.writable and disk.path.parent in (old, new)}


def link(name: str) -> None:
    sync(new / name, new)
    for ending in ".moved", ".link":
        remove(old / (name + ending))
    os.link(old / name, old / f"{name}.moved")
    os.symlink(new / name, old / f"{name}.link")
    os.rename(old / f"{name}.link", old / name)


def settle(now: dict[str, Disk]) -> None:
    """Ends all mirrors. The guest goes on only once OLD leads to the files that QEMU has open."""
    while mirrored := [disk for disk in now.values() if disk.mirrored]:
        virsh("blockjob", domain, mirrored[0].target, "--abort", check=False)  # a pivot cannot be aborted
        now = disks()
    for name, disk in now.items():
        if disk.path.parent == new and not old.is_symlink() and not (old / name).is_symlink():
            link(name)
    if paused.exists():
        sync(old)
        if "paused" in virsh(f"resume {domain}; domstate {domain}"):
            sys.exit(f"{domain} could not be resumed")
        paused.unlink()


def mirror(name: str, target: str, progress: Progress) -> None:
    create(name)
    size = (new / name).stat().st_size
    virsh("blockcopy", domain, target, str(new / name), "--format=raw", "--reuse-external", "--transient-job")
    began = time.monotonic()
    while not (disk := disks()[name]).ready:
        if not disk.mirrored:
            sys.exit(f"QEMU has given up the copy to {new / name}")
        if counts := re.search(r"cur=(\d+)\s+end=(\d+)", virsh("blockjob", domain, target, "--raw")):
            progress.show(size * int(counts[1]) // max(int(counts[2]), 1))
        time.sleep(min(1, 0.1 + (time.monotonic() - began) / 20))
    allocate(name)
    sync(new / name, new)
    if "paused" not in virsh("domstate", domain):
        paused.touch()
        virsh("suspend", domain)
    settle(disks(f"blockjob {domain} {target} --pivot; "))
    if not (old / name).is_symlink():
        sys.exit(f"QEMU has not switched to {new / name}")
    sync(old)
    progress.done += size


# --- files that no guest is writing to


def listing() -> dict[str, tuple[int, int, int]]:
    """The size, time and inode of all that is still to be moved."""
    found = {}
    for path in sorted(old.iterdir()):
        if path.name != "moving" and not path.name.endswith(LEFT_BEHIND) and not path.is_symlink():
            status = path.stat()
            found[path.name] = status.st_size, status.st_mtime_ns, status.st_ino
    return found


def copy(name: str, progress: Progress) -> None:
    """Reads each part back from the LUN. Parts are synced one by one, so that the job can be cancelled quickly."""
    if (old / name).is_dir():
        subprocess.run(["cp", "-a", old / name, new], check=True)
        sync(*(new / name).rglob("*"), new / name)
        return
    create(name)
    with open(old / name, "rb") as source, open(new / name, "r+b") as target:
        while data := source.read(CHUNK_BYTES):
            offset = target.seek(source.tell() - len(data))
            if data != bytes(len(data)):
                target.write(data)
                target.flush()
                os.fdatasync(target.fileno())
            for file in source, target:
                os.posix_fadvise(file.fileno(), offset, CHUNK_BYTES, os.POSIX_FADV_DONTNEED)
            if os.pread(target.fileno(), len(data), offset) != data:
                sys.exit(f"{new / name} differs from its original after byte {offset}")
            progress.done += len(data)
            progress.show(0)
    allocate(name)
    status = (old / name).stat()
    os.utime(new / name, ns=(status.st_atime_ns, status.st_mtime_ns))
    sync(new / name)


def rewrite(path: Path, data: bytes) -> None:
    path.write_bytes(data)
    sync(path)


def relocate_definition() -> None:
    """Its checksum tells vm/define that nobody has edited it."""
    definition, checksum = new / f"{domain}.xml", new / f"{domain}.xml.sum"
    if definition.exists():
        before = definition.read_bytes()
        after = re.sub(b"(?<=[\"'>])" + re.escape(bytes(old)) + b"(?=/)", lambda _: bytes(new), before)
        rewrite(definition, after)
        if checksum.exists() and checksum.read_text().startswith(sha256(before).hexdigest()):
            rewrite(checksum, f"{sha256(after).hexdigest()}  -\n".encode())


def renew_disk_record() -> None:
    """The agent uses saved memory only with the disks that it has recorded. Their copies have other inodes."""
    record = new / f"{domain}.state.disks"
    if record.exists():
        lines = [line.split(" ", 3) for line in record.read_text().splitlines()]
        for line in lines:
            path = Path(line[3])
            if path.parent == old and path.exists() and line[0] == str(path.stat().st_ino):
                line[0] = str((new / path.name).stat().st_ino)
        rewrite(record, "".join(" ".join(line) + "\n" for line in lines).encode())


# --- the folder


def exchange() -> None:
    """Turns OLD into a link to NEW in one step. A start on another node deletes that link, and this then fails."""
    sync(new, new.parent)
    kept.symlink_to(new)
    subprocess.run(["bascule-job", "valid", domain], check=True)
    if ctypes.CDLL(None, use_errno=True).renameat2(AT_FDCWD, bytes(old), AT_FDCWD, bytes(kept), RENAME_EXCHANGE):
        sys.exit(f"cannot exchange {old} and {kept}: {os.strerror(ctypes.get_errno())}")
    sync(old.parent)
    remove(kept / "moving")
    for path in kept.glob("*.moved"):
        path.rename(path.with_suffix(""))


def clean() -> None:
    """After the exchange libvirt is not asked: on a busy node, that could outlast the time for cleaning up."""
    if runs() and (paused.exists() or not old.is_symlink()):
        settle(disks())
    remove(paused)
    if kept.is_symlink():
        kept.unlink()


def discard() -> None:
    """Nothing of an earlier attempt is trusted, but the disks that OLD leads to."""
    for path in new.glob("*"):
        if path.name != "moving" and not (old / path.name).is_symlink():
            remove(path)


def abandon() -> None:
    if any(path.name != "moving" for path in new.glob("*")):
        sys.exit(f"a disk is in {new} already")
    remove(new)


def move() -> None:
    os.chdir(new.parent)  # so that an unmount ends this job first
    new.mkdir(exist_ok=True)
    shutil.copymode(old, new)
    shutil.chown(new, old.stat().st_uid, old.stat().st_gid)
    if not (new / "moving").exists() or not (new / "moving").stat().st_size:
        rewrite(new / "moving", (old / "moving").read_bytes())
    first = listing()
    live = {name: disk for name, disk in disks().items() if name in first} if runs() else {}
    progress = Progress(sum(size for size, _, _ in first.values()))
    for name in sorted(first.keys() - live.keys()):
        copy(name, progress)
    for name, disk in live.items():
        mirror(name, disk.target, progress)
    # UEFI variables or the definition may have changed in the hours since.
    last = listing()
    for name in (first.keys() | last.keys()) - live.keys():
        if first.get(name) != last.get(name):
            remove(new / name)
            if name in last:
                copy(name, progress)
    relocate_definition()
    renew_disk_record()
    exchange()


os.environ["LC_ALL"] = "C.UTF-8"
os.umask(0o077)
try:
    clean()
    if verb == "run":
        if old.is_symlink() or new.is_symlink() or (old / "moving").read_text() != f"{old}\n{new}\n":
            sys.exit(f"no move from {old} to {new} is under way")
        discard()
        if sys.argv[5:] == ["abandon"]:
            abandon()
        else:
            move()
except (OSError, subprocess.CalledProcessError) as error:
    sys.exit(str(error))
