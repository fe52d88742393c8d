"""Takes, reverts to and deletes a VM's snapshot. The node may die at any point (docs/dev/snapshots.md)."""
import contextlib
import os
import shutil
import time
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

import blockjob
import definition
import node
import overlay
import restore
import take
from blockjob import Drives, allocate, drives
from folder import MOVING, SNAPSHOT, SNAPSHOT_FORMAT, SNAPSHOT_READY, SNAPSHOT_REVERT, Folder, fingerprint
from node import MIB, RUN, Failure, Job, attribute, remove, run, sync
from overlay import PAUSED

PART = 'snapshot.part'
HOOK = node.ROOT / 'usr/local/lib/bascule/vm.d/15-snapshot'  # it starts window.py


def definitions(domain: str, folder: Path) -> list[Element]:
    """The running one comes first. An edit may await the next boot."""
    status = node.live_status(domain)
    return [*([] if status is None else status.findall('domain')),
            ElementTree.parse(folder / f'{domain}.xml').getroot()]


def disks_of(folder: Path, *domains: Element) -> dict[Path, str]:
    """The target of each disk that the guest can write to."""
    return {folder / disk.file: disk.target for domain in domains for disk in take.disks_of(domain, folder)
            if disk.file in definition.disk_buses(domain)}


def largest_bytes(domain: str, folder: Path) -> int:
    """What the overlays take once the guest has overwritten everything."""
    return sum(disk.stat().st_size * 1001 // 1000 + MIB for disk in disks_of(folder, *definitions(domain, folder)))


def require_possible(domain: str, folder: Path) -> None:
    for one in definitions(domain, folder):
        if one.find('devices/tpm') is not None and one.find('metadata/{urn:bascule:tpm}tpm') is None:
            raise Failure('bascule does not keep the state of its TPM', 'input')
        if (variables := one.findtext('os/nvram', '').strip()) and variables != str(folder / 'disk.nvram'):
            raise Failure(f'its UEFI variables are in {variables}, and not in {folder}/disk.nvram', 'input')


# ---- the running guest ----

def resume(job: Job) -> None:
    blockjob.resume(job.domain, job.folder / PAUSED)


def settle(job: Job, now: Drives) -> None:
    """Ends all merges. The guest goes on only once no overlay hides a disk that it writes to."""
    for disk in blockjob.abort(job.domain, now, lambda drive: attribute(drive, 'mirror', 'job') == 'active-commit'):
        if overlay.of(disk).exists():
            sync(disk)
            remove(overlay.of(disk))
    sync(job.folder / SNAPSHOT)
    resume(job)


def clean(job: Job, task: str) -> None:
    """libvirt may yet switch to the overlays of a killed `take`, so those stay."""
    remove(job.folder / PART)
    if node.live_status(job.domain) is None or not (job.folder / SNAPSHOT).exists():
        return
    if task == 'snapshot-delete':
        settle(job, drives(job.domain))
    elif node.read(job.folder / SNAPSHOT / 'token') == job.token:
        resume(job)


@contextlib.contextmanager
def exclusive(job: Job) -> Iterator[Element | None]:
    """Yields the status of a running guest. A stopped one cannot start meanwhile."""
    status = node.live_status(job.domain)
    with restore.stopped(job) if status is None else contextlib.nullcontext():
        yield status


# ---- taking it ----

def copy_firmware_state(job: Job, running: bool) -> None:
    """The LUN's copy of a running TPM lags behind."""
    local = node.ROOT / 'run/bascule-tpm' / job.domain / 'state'
    for name in overlay.FIRMWARE_FILES:
        source = local if running and name == 'disk.tpmstate' and local.exists() else job.folder / name
        if source.exists():
            shutil.copyfile(source, job.folder / SNAPSHOT / name)


def write_request(job: Job, domain: Element) -> Path:
    overlays = {target: overlay.of(disk) for disk, target in disks_of(job.folder, domain).items()}
    request, file = Element('domainsnapshot'), RUN / job.token / 'request.xml'
    listed = SubElement(request, 'disks')
    for target in (one.get('dev', '') for one in domain.findall('devices/disk/target')):
        entry = SubElement(listed, 'disk', name=target, snapshot='external' if target in overlays else 'no')
        if target in overlays:
            SubElement(entry, 'driver', type='qcow2')
            SubElement(entry, 'source', file=str(overlays[target]))
    file.write_bytes(ElementTree.tostring(request))
    return file


def switch(job: Job, status: Element) -> str:
    """QEMU switches all disks at one instant, so only UEFI and a TPM need a pause. Returns the consistency."""
    request = write_request(job, status.findall('domain')[0])
    frozen = take.freeze(job.domain, status)
    if any((job.folder / name).exists() for name in overlay.FIRMWARE_FILES):
        blockjob.pause(job.domain, job.folder / PAUSED)
    blockjob.virsh('snapshot-create', job.domain, request, '--disk-only', '--atomic', '--no-metadata',
                   '--reuse-external')
    copy_firmware_state(job, running=True)
    resume(job)
    return take.end_freeze(job.domain, frozen)


def create(job: Job, reserve_bytes: str, label: str) -> list[object]:
    """An empty overlay hides nothing. So a failover is safe from the rename on, whether QEMU has switched or not."""
    require_possible(job.domain, job.folder)
    part, disks = job.folder / PART, disks_of(job.folder, *definitions(job.domain, job.folder))
    largest = largest_bytes(job.domain, job.folder)
    remove(part)
    part.mkdir()
    part.chmod(0o711)
    for disk in disks:
        overlay.create(part / overlay.of(disk).name, disk)
    (part / 'reserve').write_text(f'{min(int(reserve_bytes) or largest, largest)} {largest}\n')
    (part / 'definition.xml').write_bytes(ElementTree.tostring(definitions(job.domain, job.folder)[0]))
    (part / 'token').write_text(job.token)
    with exclusive(job) as status:
        sync(*part.iterdir(), part, job.folder)
        part.rename(job.folder / SNAPSHOT)
        sync(job.folder)
        if status is None:
            copy_firmware_state(job, running=False)
        consistency = 'stopped' if status is None else switch(job, status)
        node.settle_times(*disks)
        sync(*(job.folder / SNAPSHOT).iterdir())
        lines = f'{SNAPSHOT_FORMAT} {int(time.time())} {consistency} {label}', *map(fingerprint, disks)
        node.replace(job.folder / SNAPSHOT_READY, '\n'.join(lines) + '\n')
        sync(job.folder / SNAPSHOT)
    if status is not None and HOOK.exists():
        node.succeeds(HOOK, 'started', job.domain, job.folder)
    return []


# ---- going back ----

def require_revertible(folder: Path) -> None:
    if not Folder(folder).snapshot_disks():
        raise Failure('the VM has no finished snapshot', 'input')


def revert(job: Job) -> list[object]:
    with restore.stopped(job):
        require_revertible(job.folder)
        overlay.require_one_date(job.folder, job.folder / f'{job.domain}.xml')
        definition.renew_generation(job.folder, job.domain)
        os.link(job.folder / SNAPSHOT_READY, job.folder / SNAPSHOT_REVERT)  # unlike a new file, it needs no room
        sync(job.folder, job.folder / SNAPSHOT)
        overlay.finish_revert(job.domain, job.folder)
    return []


# ---- deleting it ----

def drop_deny_rule(domain: str, disk: Path) -> None:
    """Before 12.1, libvirt has AppArmor deny writes to a backing file, which outranks its own grant for a merge.

    It reloads the profile with that grant, and writes it afresh after the pivot.
    """
    rules = node.ROOT / f'etc/apparmor.d/libvirt/libvirt-{run("virsh", "domuuid", domain).strip()}.files'
    text, rule = node.read(rules), f'  deny "{disk.resolve()}" w,\n'
    if rule in text:
        node.replace(rules, text.replace(rule, ''))


def merge_live(job: Job, top: Path, target: str) -> None:
    drop_deny_rule(job.domain, overlay.disk_under(top))
    blockjob.start(job.domain, top, job.folder / PAUSED, 'blockcommit', job.domain, target, '--active', '--shallow')
    blockjob.wait(job, top)
    sync(overlay.disk_under(top))
    settle(job, blockjob.pivot(job.domain, target, job.folder / PAUSED))
    if top.exists():
        raise Failure(f'QEMU has not switched from {top} to its disk')


def merge_closed(job: Job, top: Path) -> None:
    node.qemu_img(job, top.stat().st_size, 'commit', '-d', '-f', 'qcow2', top)
    sync(overlay.disk_under(top))
    remove(top)
    sync(top.parent)


def merge_all(job: Job, running: bool) -> None:
    """A merge destroys the old state, so `ready` goes first."""
    remove(job.folder / SNAPSHOT_READY)
    sync(job.folder / SNAPSHOT)
    if running:
        settle(job, drives(job.domain))
    job.total_bytes = sum(top.stat().st_size for top in overlay.all_in(job.folder))
    for top in (tops := overlay.all_in(job.folder)):
        if running and (drive := drives(job.domain).get(top)) is not None:
            merge_live(job, top, blockjob.target_of(drive))
        else:
            merge_closed(job, top)
    for top in tops:  # a full LUN has room for the holes only now
        allocate(overlay.disk_under(top))


def delete(job: Job) -> list[object]:
    with exclusive(job) as status:
        if status is not None:
            take.disks_of(status.findall('domain')[0], job.folder)  # refuses somebody else's overlay on ours
        if (job.folder / SNAPSHOT).exists():
            merge_all(job, status is not None)
        for name in SNAPSHOT, PART, MOVING:
            remove(job.folder / name)
        sync(job.folder)
    return []
