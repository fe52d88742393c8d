"""Faults of QEMU's versions that would harm a guest."""
import re

from node import Failure, run

Version = tuple[int, int, int]


def installed_version() -> Version:
    """The version that a VM gets at its next start. A running VM may have another."""
    if not (found := re.search(r'version (\d+)\.(\d+)\.(\d+)', run('qemu-system-x86_64', '--version'))):
        raise Failure('cannot read the version of QEMU')
    return int(found[1]), int(found[2]), int(found[3])


def has_nbd_thread_fault(version: Version) -> bool:
    """Such a QEMU aborts when an NBD client disconnects from a disk that has an I/O thread."""
    return version < (9, 0, 0)
