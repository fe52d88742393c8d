"""Faults of QEMU's versions that would harm a guest."""
import contextlib
import re
from pathlib import Path

from node import ROOT, Failure, read, run

Version = tuple[int, int, int]


def installed_version() -> Version:
    """The version that a VM gets at its next start. A running VM may have another."""
    if not (found := re.search(r'version (\d+)\.(\d+)\.(\d+)', run('qemu-system-x86_64', '--version'))):
        raise Failure('cannot read the version of QEMU')
    return int(found[1]), int(found[2]), int(found[3])


def has_nbd_thread_fault(version: Version) -> bool:
    """Such a QEMU aborts when an NBD client disconnects from a disk that has an I/O thread."""
    return version < (9, 0, 0)


def running_version(domain: str) -> Version:
    """The version of the VM's process, whose program stays readable after an update has replaced it. Asking the monitor
    would taint the VM."""
    pid = read(ROOT / f'run/libvirt/qemu/{domain}.pid').strip()
    with contextlib.suppress(OSError):
        if found := re.search(rb'QEMU emulator version (\d+)\.(\d+)\.(\d+)', Path(f'/proc/{pid}/exe').read_bytes()):
            return int(found[1]), int(found[2]), int(found[3])
    raise Failure('cannot read the version of QEMU')


def has_mirror_start_fault(version: Version) -> bool:
    """Such a QEMU misses the guest's writes while a mirror job looks for the allocated parts of its source."""
    fixed_in = {(10, 0): 9, (10, 1): 5, (10, 2): 2}
    return (8, 2, 0) <= version < (11, 0, 0) and version[2] < fixed_in.get(version[:2], version[2] + 1)
