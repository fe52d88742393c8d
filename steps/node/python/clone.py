"""Copies a running or stopped VM into the folder of a new one."""
from pathlib import Path
from xml.etree.ElementTree import Element

import blockjob
import definition
import node
import overlay
import snapshot
import take
from folder import RECEIPT
from node import Failure, Job, remove, sync


def part_of(job: Job, destination: str) -> Path:
    return Path(destination).with_name(f'{job.domain}.clone.part')


def disks_of(domain: str, folder: Path) -> list[take.Disk]:
    """Fails if the VM cannot be cloned."""
    take.require_readable(domain, node.live_status(domain))
    stored = snapshot.definitions(domain, folder)[-1]
    definition.require_copyable(stored)
    return take.disks_of(stored, folder)


def unpack_seed(folder: Path) -> None:
    """vm/disk makes a new seed from these user data, with the clone's own instance id, host name and network."""
    (folder / 'user-data').write_text(node.run('isoinfo', '-R', '-i', folder / 'disk.seed', '-x', '/user-data'))
    remove(folder / 'disk.seed')


def require_survived(domain: str, status: Element) -> None:
    """The process of a QEMU that aborts can stay for a while, so it has to answer too."""
    answers = node.succeeds('virsh', 'domblkstat', domain, seconds=node.DAY)
    if not answers or (now := node.live_status(domain)) is None or now.get('pid') != status.get('pid'):
        raise Failure('the VM has stopped or crashed during the copy')


def clone(job: Job, destination: str, seeded: str) -> list[object]:
    part, disks = part_of(job, destination), disks_of(job.domain, job.folder)
    lun, job.total_bytes = part.parent, sum(disk.size_bytes for disk in disks)
    remove(part)
    with node.claim(lun, part.name, job.total_bytes,
                    lambda: node.require_room(lun, job.total_bytes + node.reserved_bytes(lun))):
        return copy(job, disks, destination, seeded)


def copy(job: Job, disks: list[take.Disk], destination: str, seeded: str) -> list[object]:
    """QEMU serves the disks of a running guest as they were at one instant, as for a backup."""
    folder, part, status = Path(destination), part_of(job, destination), node.live_status(job.domain)
    served = [] if status is None else take.disks_of(status.findall('domain')[0], job.folder)
    watch = take.prepare_scratch(job, status)
    if status is not None:
        take.begin(job, status, served)
    take.copy_small_files(job, disks, part)
    if receipt := job.receipt(is_copy=True):
        node.replace(part / RECEIPT, receipt)
    for disk in disks:
        source = next((['-f', 'raw', one.source] for one in served if one.file == disk.file),
                      [overlay.image_name(job.folder / disk.file)])
        node.qemu_img(job, disk.size_bytes, 'convert', '-t', 'none', '-O', 'raw', *source, part / disk.file,
                      watch=watch)
    take.release(job.domain, 15)
    if status is not None:
        require_survived(job.domain, status)
    job.require_valid()

    for disk in disks:
        blockjob.allocate(part / disk.file)
    definition.relocate(part / f'{job.domain}.xml', str(job.folder), folder)
    definition.empty_drives(part / f'{job.domain}.xml')
    definition.make_copy(part, job.domain, folder.name)
    if seeded == 'yes':
        unpack_seed(part)
    part.chmod(0o755)
    sync(*part.iterdir(), part)
    part.rename(folder)
    sync(folder.parent)
    return []
