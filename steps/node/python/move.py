#!/usr/bin/python3
"""Moves a VM's folder to another LUN, as a job of bascule-job: move.py run|clean DOMAIN OLD NEW [begin|abandon].

Every node's definition names OLD, and this node may die at any moment. So each path in OLD always leads to the data
that the guest has written last.
"""
import ctypes
import filecmp
import os
import re
import shutil
import sys
from hashlib import sha256
from pathlib import Path

import blockjob
import fua
import node
from blockjob import CHUNK_BYTES, Drives
from folder import MOVING, Folder, Task, Use, disk_sizes
from node import Failure, Job, attribute, remove, sync

AT_FDCWD, RENAME_EXCHANGE = -100, 2

verb, domain = sys.argv[1:3]
old, new = map(Path, sys.argv[3:5])
kept = old.with_name(domain + ".moved")
# It outlives the job, so that the next one resumes a guest that this one could not.
paused = Path(f"/run/bascule-job/{domain}.paused")


def create(name: str) -> None:
    """An empty file in NEW with the size and the owner of that in OLD."""
    source = (old / name).stat()
    with open(new / name, "wb") as file:
        os.fchown(file.fileno(), source.st_uid, source.st_gid)
        os.fchmod(file.fileno(), source.st_mode & 0o777)
        file.truncate(source.st_size)


def allocate(name: str) -> None:
    if name.startswith("disk.") and not blockjob.is_sparse(old / name):
        blockjob.allocate(new / name)


# --- the disks of a running guest


def runs() -> bool:
    return node.live_status(domain) is not None


def own_disks(drives: Drives) -> Drives:
    return {path: one for path, one in drives.items() if path.parent in (old, new) and not one.findall("readonly")}


def link(name: str) -> None:
    sync(new / name, new)
    for ending in ".moved", ".link":
        remove(old / (name + ending))
    os.link(old / name, old / f"{name}.moved")
    os.symlink(new / name, old / f"{name}.link")
    os.rename(old / f"{name}.link", old / name)


def settle(now: Drives) -> None:
    """Ends all mirrors. The guest goes on only once OLD leads to the files that QEMU has open."""
    now = blockjob.abort(domain, now, lambda drive: Path(attribute(drive, "mirror", "file")).parent == new)
    for path in own_disks(now):
        if path.parent == new and not old.is_symlink() and not (old / path.name).is_symlink():
            link(path.name)
            sync(old)
    if paused.exists():
        sync(old)  # an earlier job may have died before that
        blockjob.resume(domain, paused)


def mirror(job: Job, name: str, target: str) -> None:
    create(name)
    fua.settle(new / name)
    blockjob.start(domain, old / name, paused,
                   "blockcopy", domain, target, new / name, "--format=raw", "--reuse-external", "--transient-job")
    blockjob.wait(job, old / name)
    allocate(name)
    sync(new / name, new)
    settle(blockjob.pivot(domain, target, paused))
    if not (old / name).is_symlink():
        raise Failure(f"QEMU has not switched to {new / name}")


# --- files that no guest is writing to


def listing() -> dict[str, tuple[int, int, int]]:
    """The size, time and inode of all that is still to be moved."""
    found = {}
    for path in Folder(old).files(Use.MOVE):
        if not path.is_symlink():
            status = path.stat()
            found[path.name] = status.st_size, status.st_mtime_ns, status.st_ino
    return found


def differs(name: str) -> bool:
    """An unchanged time proves nothing. Of a large file, the record of boots tells."""
    is_small = (old / name).is_file() and (old / name).stat().st_size <= CHUNK_BYTES
    return is_small and not filecmp.cmp(old / name, new / name, shallow=False)


def copy(job: Job, name: str) -> None:
    """Reads each part back from the LUN. Parts are synced one by one, so that the job can be cancelled quickly."""
    if (old / name).is_dir():
        node.run("cp", "-a", old / name, new, seconds=node.DAY)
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
                raise Failure(f"{new / name} differs from its original after byte {offset}")
            job.done_bytes = min(job.total_bytes, job.done_bytes + len(data))
            job.report_progress()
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


def exchange(job: Job) -> None:
    """Turns OLD into a link to NEW in one step. A start on another node deletes that link, and this then fails."""
    sync(new, new.parent)
    kept.symlink_to(new)
    job.require_valid()
    if ctypes.CDLL(None, use_errno=True).renameat2(AT_FDCWD, bytes(old), AT_FDCWD, bytes(kept), RENAME_EXCHANGE):
        raise Failure(f"cannot exchange {old} and {kept}: {os.strerror(ctypes.get_errno())}")
    sync(old.parent)
    remove(kept / MOVING)
    for path in kept.glob("*.moved"):
        path.rename(path.with_suffix(""))


def clean() -> None:
    """After the exchange libvirt is not asked: on a busy node, that could outlast the time for cleaning up."""
    if runs() and (paused.exists() or not old.is_symlink()):
        settle(blockjob.drives(domain))
    remove(paused)
    if kept.is_symlink():
        kept.unlink()


def discard() -> None:
    """Nothing of an earlier attempt is trusted, but the disks that OLD leads to."""
    for path in new.glob("*"):
        if path.name != MOVING and not (old / path.name).is_symlink():
            remove(path)


def abandon() -> None:
    if any(path.name != MOVING for path in new.glob("*")):
        raise Failure(f"a disk is in {new} already")
    remove(new)


def begin() -> None:
    node.admit(domain, old, Task.MOVE)
    node.replace(old / MOVING, f"{old}\n{new}\n")
    sync(old)


def move(job: Job) -> None:
    os.chdir(new.parent)  # so that an unmount ends this job first
    new.mkdir(exist_ok=True)
    shutil.copymode(old, new)
    shutil.chown(new, old.stat().st_uid, old.stat().st_gid)
    if not (new / MOVING).exists() or not (new / MOVING).stat().st_size:
        rewrite(new / MOVING, (old / MOVING).read_bytes())
    first, boots = listing(), Folder(old).boots()
    drives = own_disks(blockjob.drives(domain)) if runs() else {}
    live = {path.name: drive for path, drive in drives.items() if path.name in first}
    job.total_bytes = sum(size for size, _, _ in first.values())
    for name in sorted(first.keys() - live.keys()):
        copy(job, name)
    for name, drive in live.items():
        mirror(job, name, blockjob.target_of(drive))
    # UEFI variables or the definition may have changed in the hours since.
    last = listing()
    for name in (first.keys() | last.keys()) - live.keys():
        if first.get(name) != last.get(name) or differs(name):
            remove(new / name)
            if name in last:
                copy(job, name)
    if not drives and Folder(old).boots() != boots:
        raise Failure("the VM was started meanwhile")
    relocate_definition()
    renew_disk_record()
    exchange(job)


with node.step_job(domain, old) as own:
    clean()
    if verb == "run" and sys.argv[5:] == ["begin"]:
        begin()
    elif verb == "run":
        node.admit(domain, old, Task.END_MOVE)
        if old.is_symlink() or new.is_symlink() or (old / MOVING).read_text() != f"{old}\n{new}\n":
            raise Failure(f"no move from {old} to {new} is under way")
        discard()
        if sys.argv[5:] == ["abandon"]:
            abandon()
        else:
            sizes = [size for folder in (old, new) for size, _ in disk_sizes(folder)]
            with node.claim(new.parent, new.name, sum(sizes)):
                move(own)
