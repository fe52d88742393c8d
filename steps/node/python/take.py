"""Takes a backup. The guest comes first: whatever goes wrong, release() lets it go on."""
import contextlib
import fcntl
import json
import os
import re
import select
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

import access
import incremental
import node
import outcome
import overlay
import pieces
import qemu
import repository
from folder import SNAPSHOT, Folder, Use
from node import MIB, RUN, Failure, Job, Record, attribute, run, succeeds
from pieces import NoView
from repository import POLL_SECONDS, STALL_SECONDS, Backup
from stamps import Tracker

SCRATCH = 'backup.scratch'
MARGIN_BYTES = 256 * MIB  # more than a guest overwrites between two polls
FREEZE_SECONDS = 120  # Windows gives its VSS writers 60
THAW_SECONDS = 120
SMALL_BYTES = 256 * MIB
MUST_RESTART = 'reading the disks of {0} would crash its QEMU: run bascule restart FILE {0} first'


@dataclass
class Disk:
    file: str
    target: str
    source: str  # for nbdcopy
    size_bytes: int


def disks_of(definition: Element, folder: Path) -> list[Disk]:
    """The disks that the guest can write to."""
    disks = []
    for disk in definition.findall('devices/disk'):
        path, target = Path(attribute(disk, 'source', 'file')), attribute(disk, 'target', 'dev')
        if disk.get('device') in ('cdrom', 'floppy') or path.name == 'disk.seed':
            continue
        is_raw = attribute(disk, 'driver', 'type') in ('raw', '') or overlay.disk_under(path) != path
        path = overlay.disk_under(path)
        if path.parent.resolve() != folder.resolve() or not is_raw:
            raise Failure(f'the disk {target} is not a raw file in {folder}')
        disks.append(Disk(path.name, target, str(path), path.stat().st_size))
    if not disks:
        raise Failure('the VM has no disk')
    return disks


def is_excluded(domain: str, disk: Disk) -> bool:
    """The name "data" stands for disk.data.raw, and "vdb" for an imported disk.vdb.img."""
    names = node.section(domain).get('backup_exclude', '').replace(',', ' ').split()
    return any(disk.file in (f'disk.{name}.raw', f'disk.{name}.img') for name in names)


def copy_small_files(job: Job, disks: list[Disk], destination: Path) -> None:
    """Without extended attributes: with them, libvirt would take a restored file for one that is in use."""
    destination.mkdir()
    for path in Folder(job.folder).files(Use.BACKUP):
        if path.name in (disk.file for disk in disks):
            continue
        if path.name == 'disk.tpm':
            run('cp', '-RLp', path, destination)
        elif path.is_file() and path.stat().st_size <= SMALL_BYTES:
            shutil.copy(path, destination)


def series_of(folder: Path, backup: Backup) -> str:
    """A restore brings this file back. A new VM with an old name begins a series of its own."""
    if not node.read(folder / 'backup.series'):
        node.replace(folder / 'backup.series', backup.id)
    return node.read(folder / 'backup.series').split()[0]


# ---- the guest ----

def require_readable(domain: str, status: Element | None) -> None:
    """Fails if serving the disks of this running guest could crash its QEMU. The thread may be a SCSI controller's."""
    if status is None or status.find('domain/devices/*/driver[@iothread]') is None:
        return
    if qemu.has_nbd_thread_fault(qemu.running_version(domain)):
        raise Failure(MUST_RESTART.format(node.section(domain).get('name', domain)), 'input')


def mark(domain: str, what: str) -> Path:
    """It is set before the request, since libvirt carries out a request whose sender has died."""
    return RUN / f'{domain}.{what}'


def freeze(domain: str, status: Element) -> bool:
    """Only an agent that can thaw is asked to freeze, and not again right after that has cost a backup."""
    if node.section(domain).get('backup_freeze') == 'no' or mark(domain, 'tried').exists():
        return False
    agent = attribute(status, 'domain/devices/channel/target[@name="org.qemu.guest_agent.0"]', 'state')
    if agent != 'connected' or not succeeds('virsh', 'domfsthaw', domain, seconds=10):
        return False
    mark(domain, 'frozen').touch()
    mark(domain, 'tried').touch()
    return succeeds('virsh', 'domfsfreeze', domain, seconds=FREEZE_SECONDS)


def thaw(domain: str, seconds: int) -> None:
    if mark(domain, 'frozen').exists() and succeeds('virsh', 'domfsthaw', domain, seconds=seconds):
        mark(domain, 'frozen').unlink(missing_ok=True)


def keep_thawing(domain: str) -> None:
    """Runs in a unit of its own, beside the backup and after it."""
    began = time.monotonic()
    while mark(domain, 'frozen').exists() and node.live_status(domain) is not None:
        if time.monotonic() - began > THAW_SECONDS:
            outcome.fail(f'thaw.{domain}', 'the guest agent did not thaw the file systems')
        thaw(domain, THAW_SECONDS)
        time.sleep(5)
    mark(domain, 'frozen').unlink(missing_ok=True)
    outcome.clear(f'thaw.{domain}')


def thaw_later(domain: str) -> None:
    succeeds('systemd-run', '--collect', f'--unit=bascule-thaw-{domain}', node.PROGRAM, 'thaw', domain)


def end_freeze(domain: str, frozen: bool) -> str:
    """Returns the consistency of what was taken meanwhile."""
    mark(domain, 'tried').unlink(missing_ok=True)
    thaw(domain, 15)
    if mark(domain, 'frozen').exists():
        frozen = False  # this is also how Windows reports that its freeze has ended too early
        thaw_later(domain)
    return 'frozen' if frozen else 'crash'


def begin(job: Job, status: Element, disks: list[Disk]) -> str:
    """Has QEMU serve all disks as they are at this instant. Returns the backup's consistency."""
    # QEMU may create a socket in its own folder, also under AppArmor.
    socket = Path(attribute(status, 'libDir', 'path'), 'backup.sock')
    request = Element('domainbackup', mode='pull')
    SubElement(request, 'server', transport='unix', socket=str(socket))
    listed = SubElement(request, 'disks')
    for disk in disks:
        entry = SubElement(listed, 'disk', name=disk.target, backup='yes', type='file')
        SubElement(entry, 'scratch', file=str(job.folder / SCRATCH / f'{disk.target}.qcow2'))
        disk.source = f'nbd+unix:///{disk.target}?socket={socket}'
    file = RUN / job.token / 'request.xml'
    file.write_bytes(ElementTree.tostring(request))
    if not re.search(r'Job type: *None', run('virsh', 'domjobinfo', job.domain)):
        raise Failure('libvirt is running another job on the VM', 'busy')
    frozen = freeze(job.domain, status)
    mark(job.domain, 'begun').touch()
    run('virsh', 'backup-begin', job.domain, file, seconds=15 if frozen else 120)
    return end_freeze(job.domain, frozen)


def is_paused_by_storage(domain: str) -> bool:
    status = node.live_status(domain)
    return status is not None and (status.get('state'), status.get('reason')) == ('paused', 'ioerror')


def end_libvirt_job(domain: str) -> None:
    # The job is asked for again, because it may only just have begun.
    while re.search(r'Operation: *Backup', run('virsh', 'domjobinfo', domain, seconds=15)):
        run('virsh', 'domjobabort', domain, seconds=15)
    if is_paused_by_storage(domain):
        run('virsh', 'resume', domain, seconds=15)
    mark(domain, 'begun').unlink(missing_ok=True)


def release(domain: str, seconds: int) -> bool:
    """Thaws the guest, ends libvirt's job, and resumes a guest that a full LUN has paused. False if the job stays."""
    deadline = time.monotonic() + seconds
    marks = mark(domain, 'frozen'), mark(domain, 'begun')
    while node.live_status(domain) is not None:
        thaw(domain, 6)
        if mark(domain, 'begun').exists():
            with contextlib.suppress(Failure):
                end_libvirt_job(domain)
        if not any(path.exists() for path in marks):
            break
        if time.monotonic() > deadline:
            thaw_later(domain)
            return not mark(domain, 'begun').exists()
        time.sleep(1)
    for path in marks:
        path.unlink(missing_ok=True)
    return True


# ---- the data ----

def pump(job: Job, source: int, sink: int, watch: Callable[[], None]) -> None:
    """Moves one pipe into another until either is closed, and calls watch() at each poll."""
    moved_at = watched_at = allowed_at = time.monotonic()
    rate = int(node.setting('rate_limit') or 0)
    for pipe in source, sink:
        with contextlib.suppress(PermissionError):
            fcntl.fcntl(pipe, fcntl.F_SETPIPE_SZ, MIB)
    while True:
        now = time.monotonic()
        if now - watched_at >= POLL_SECONDS:
            watched_at = now
            watch()
            job.report_progress()
        if now - moved_at > STALL_SECONDS:
            raise Failure(f'no data could be stored for {STALL_SECONDS} s', 'repository')
        if now < allowed_at:
            time.sleep(min(allowed_at - now, POLL_SECONDS))
        elif select.select([source], [], [], POLL_SECONDS)[0] and select.select([], [sink], [], POLL_SECONDS)[1]:
            count = os.splice(source, sink, MIB)  # type: ignore[attr-defined]
            if not count:
                return
            job.done_bytes += count
            moved_at = now
            allowed_at = max(allowed_at, now - 1) + count / rate if rate else now


def await_end(process: subprocess.Popen[bytes], watch: Callable[[], None]) -> int:
    for _ in range(int(STALL_SECONDS / POLL_SECONDS)):
        with contextlib.suppress(subprocess.TimeoutExpired):
            return process.wait(POLL_SECONDS)
        watch()
    raise Failure(f'no data could be stored for {STALL_SECONDS} s', 'repository')


def store_disk(job: Job, backup: Backup, disk: Disk, watch: Callable[[], None]) -> repository.Manifest:
    """restic takes the end of its input for success. So it only gets that end after the whole disk."""
    store = repository.command(*backup.store_options('disk'), '--stdin', '--stdin-filename', disk.file)
    expected_bytes = job.done_bytes + disk.size_bytes
    source = [disk.source]
    if Path(disk.source).with_name(SNAPSHOT).exists():
        source = ['[', 'qemu-nbd', '--read-only', overlay.image_name(Path(disk.source)), ']']
    with contextlib.ExitStack() as stack:
        output, errors = (stack.enter_context(tempfile.TemporaryFile('w+', dir=RUN)) for _ in range(2))
        reader = stack.enter_context(subprocess.Popen(['nbdcopy', f'--request-size={MIB}', '--', *source, '-'],
                                                      stdout=subprocess.PIPE, stderr=subprocess.PIPE))
        stack.callback(reader.kill)
        writer = stack.enter_context(subprocess.Popen(store, stdin=subprocess.PIPE, stdout=output, stderr=errors))
        stack.callback(writer.kill)
        assert reader.stdout and reader.stderr and writer.stdin
        with contextlib.suppress(BrokenPipeError):
            pump(job, reader.stdout.fileno(), writer.stdin.fileno(), watch)
            if reader.wait() or job.done_bytes != expected_bytes:
                raise Failure(f'{disk.file} could not be read to its end. {os.fsdecode(reader.stderr.read())}')
        writer.stdin.close()
        if await_end(writer, watch):
            errors.seek(0)
            raise repository.failure(errors.read())
        output.seek(0)
        summary = repository.summary_of(output.read(), disk.file, disk.size_bytes)
    return summary


def store_changes(job: Job, backup: Backup, disk: Disk, tracker: Tracker,
                  watch: Callable[[], None]) -> repository.Manifest:
    """A node that has lost FUSE still takes its backups."""
    source = Path(disk.source)
    name = overlay.image_name(source) if source.with_name(SNAPSHOT).exists() else disk.source
    try:
        return incremental.store(job, backup, tracker, name, watch)
    except NoView as error:
        cause = error
    try:
        pieces.try_view()
    except NoView as error:
        incremental.report(job, disk.file, disk.size_bytes, incremental.NO_VIEW.format(error))
        return store_disk(job, backup, disk, watch)
    raise Failure(f'{disk.file} could not be read. {cause}')


def prepare_scratch(job: Job, status: Element | None) -> Callable[[], None]:
    """QEMU keeps there what the guest overwrites. Returns a function that fails before that fills the LUN."""
    floor_bytes = 0 if status is None else node.reserved_bytes(job.folder.parent) + MARGIN_BYTES

    def watch() -> None:
        nonlocal floor_bytes
        if node.free_bytes(job.folder.parent) < floor_bytes:  # a copy may have taken what it had reserved
            floor_bytes = node.reserved_bytes(job.folder.parent) + MARGIN_BYTES
        node.require_room(job.folder.parent, floor_bytes)
        if is_paused_by_storage(job.domain):
            raise Failure('the VM was paused by an I/O error', 'room')

    watch()
    (job.folder / SCRATCH).mkdir()
    (job.folder / SCRATCH).chmod(0o711)
    return watch


def track(job: Job, status: Element | None, disks: list[Disk]) -> list[Tracker]:
    trackers = [Tracker(job.domain, disk.file, disk.target) for disk in disks]
    for tracker in trackers:
        if status is not None:
            tracker.start(status)
    return trackers


def choose_instant(job: Job, status: Element | None, disks: list[Disk],
                   trackers: list[Tracker]) -> str:
    """Returns the backup's consistency."""
    if status is not None:
        consistency = begin(job, status, disks)
        for disk in disks:
            disk.size_bytes = int(run('nbdinfo', '--size', disk.source))
    else:  # A saved guest has not unmounted its file systems.
        consistency = 'crash' if (job.folder / f'{job.domain}.state').exists() else 'stopped'
    for disk, tracker in zip(disks, trackers):
        tracker.renew(disk.source, disk.size_bytes)
    return consistency


def record(job: Job, backup: Backup, summaries: list[repository.Manifest]) -> None:
    last, seconds = Record.load(job.folder), int(time.time()) - backup.time
    is_partial = any(summary.get('skipped') for summary in summaries)
    times = (last.seconds, max(seconds, 1)) if is_partial else (seconds, last.changes_seconds)
    Record(backup.time, last.drill_time, '', *times).save(job.folder)


def take(job: Job, label: str) -> list[object]:
    """Returns the backup's row, and how many bytes were new."""
    if node.is_read_only():
        raise Failure('the repository is read-only for this cluster', 'input')
    access.require_known(locking=True)
    status = node.live_status(job.domain)
    require_readable(job.domain, status)
    definition = ElementTree.parse(job.folder / f'{job.domain}.xml').getroot() if status is None \
        else status.findall('domain')[0]
    attached = disks_of(definition, job.folder)
    disks = [disk for disk in attached if not is_excluded(job.domain, disk)]
    watch = prepare_scratch(job, status)
    trackers = track(job, status, disks) if incremental.is_on() else []
    backup = Backup(job.domain, repository.new_id())
    consistency = choose_instant(job, status, disks, trackers)
    series = series_of(job.folder, backup)
    files = job.folder / SCRATCH / f'files-{backup.origin}'  # a group of its own for `restic forget`
    copy_small_files(job, attached, files)
    job.total_bytes = sum(disk.size_bytes for disk in disks)
    if trackers:
        summaries = [store_changes(job, backup, disk, tracker, watch)
                     for disk, tracker in zip(disks, trackers)]
    else:
        summaries = [store_disk(job, backup, disk, watch) for disk in disks]
    release(job.domain, 15)
    job.require_valid()

    section = node.section(job.domain)
    stored = [{'file': disk.file, 'bytes': disk.size_bytes, 'snapshot': summary['snapshot_id'],
               **summary.get('layout', {})} for disk, summary in zip(disks, summaries)]
    manifest = {
        'version': repository.version_for(stored),
        'id': backup.id, 'vm': job.domain, 'label': label,
        'consistency': consistency, 'folder': str(job.folder), 'section': section,
        'disks': stored,
        'omitted': [{'file': disk.file, 'bytes': disk.size_bytes} for disk in attached if disk not in disks],
    }
    (files / 'manifest.json').write_text(json.dumps(manifest, indent=2) + '\n')
    backup.tags = {'label': label, 'consistency': consistency, 'bytes': str(job.total_bytes),
                   'memory': str(node.size_bytes(section['memory'])), 'series': series, 'disks': str(len(disks)),
                   'name': section.get('name', '')}
    repository.restic(*backup.store_options('manifest', **backup.tags), '.', folder=files)
    record(job, backup, summaries)
    return [*backup.fields(), sum(summary['data_added'] for summary in summaries)]
