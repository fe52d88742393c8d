"""A VM's folder: its files, its states, which task each state admits, and the room on its LUN (docs/dev/node.md).

Steps also send this module to nodes that have an older program, so it imports no other.
"""
import contextlib
import fcntl
import sys
import time
from collections.abc import Iterator
from enum import Enum, Flag, auto
from fnmatch import fnmatchcase
from pathlib import Path
from typing import NamedTuple

MOVING = 'moving'  # a file during a move; a link beside a snapshot of 0.3.0 or earlier
BOOTED = '.booted'
SNAPSHOT, SNAPSHOT_READY, SNAPSHOT_REVERT = 'snapshot', 'snapshot/ready', 'snapshot/revert'
SNAPSHOT_FORMAT = '1'
RESTORE_PART, RESTORE_READY = 'restore.part', 'restore.ready'
COMPLETE, VERIFIED = '.complete', '.verified'  # in restore.part: the id of its backup, or of one that was only read
UNFINISHED = 'restore.unfinished'  # the disks were deleted to make room for the backup with this id
RECEIPT = '.receipt'  # the id of the command that has brought these disks (docs/dev/intents.md)
FETCHED_SECONDS = 6 * 60 * 60  # after that, the admin host has given the restore up
CLAIM = '.claim.'  # on a LUN: "BYTES FOLDER", what the disks in that folder will take when a running job is done
DO_NOT_CACHE = 3
CLUSTER_BYTES = 64 << 10  # of an overlay
WINDOW_BYTES = 64 << 20
# QEMU adds whole clusters, so an overlay that ends this far into one has room left (window.py).
WINDOW_END = 60 << 10


class Use(Flag):
    BACKUP = auto()  # as a small file; the definition says which disks are backed up
    MOVE = auto()
    ERASE = auto()


# The first match counts, and @ is the VM's name. vm/define removes the definition, and nobody an administrator's file.
FILES = (
    ('disk.*.part cd.iso.part hardware*.part @.state*.part snapshot.part restore.part', Use.ERASE),
    ('backup.scratch restore.drill', Use.ERASE),
    ('*.part *.scratch *.drill *.moved *.link moving', Use(0)),
    ('disk.img disk.*.img disk.*.raw disk.iso cd.iso disk.tpmstate.previous @.state*', Use.MOVE | Use.ERASE),
    ('*.before *.before.[0-9]* restore.ready restore.unfinished snapshot .booted', Use.MOVE | Use.ERASE),
    ('applied.definition applied.section booted.hardware', Use.MOVE | Use.ERASE),
    ('backup.last job .receipt cd.iso.new hardware.new', Use.MOVE | Use.ERASE),
    ('*.img *.raw *.iso *.previous *.new *.state *.state.* manifest.json', Use.MOVE),
    ('disk.nvram disk.tpm disk.tpmstate* disk.*.sparse disk.seed disk.virtio cd.iso* user-data', ~Use(0)),
    ('kernel initrd disk.kernel disk.initrd disk.dtb disk.acpi* hardware* @.xml.kept backup.series', ~Use(0)),
    ('*', Use.BACKUP | Use.MOVE),
)


class Task(Enum):
    """The value has its names in steps and in bascule-backup."""
    START = 'start'
    BACKUP = 'backup clone'
    SCHEDULED = 'scheduled'  # the timer asks this before each of its jobs
    EXPORT = 'export drill delete-replaced'  # these leave the current disks alone
    SNAPSHOT = 'snapshot'
    REVERT = 'snapshot-revert'
    DELETE = 'snapshot-delete'
    RESTORE = 'fetch commit verify overwrite create put-back'
    MOVE = 'move'
    END_MOVE = 'end-move'  # finishes or abandons it
    GROW = 'grow'
    FILL = 'fill'  # vm/disk makes the files that are missing
    EDIT = 'edit'  # a new disk, or other firmware
    INSERT = 'insert'
    REMOVE = 'remove'

    @classmethod
    def named(cls, name: str) -> 'Task':
        return {word: task for task in cls for word in task.value.split()}[name]


class State(Enum):
    JOB = auto()
    BACKUP_JOB = auto()  # a person's backup or drill
    SCHEDULED_JOB = auto()
    MOVING = auto()
    SNAPSHOT = auto()
    NEWER_SNAPSHOT = auto()
    CHANGED_DISK = auto()
    LOST_OVERLAY = auto()
    TWO_DATES = auto()  # after a revert, the VM has got a disk that the snapshot lacks
    UNFINISHED_RESTORE = auto()
    SWAPPING = auto()  # the next start or job moves the restored files into place
    FETCHED = auto()
    SAVED = auto()


class Rule(NamedTuple):
    state: State
    forbids: set[Task]
    message: str  # of lib/messages.ini, with the way out
    text: str  # for a job, which has no admin host to translate it
    kind: str = 'input'  # of that job's Failure
    forbids_stopped: set[Task] = set()


JOBS = set(Task) - {Task.START, Task.FILL, Task.EDIT, Task.INSERT, Task.REMOVE}
BUSY = 'the VM has another job, or is starting, stopping or moving'
RESTORING = 'the restore of the VM is unfinished'

# A start, a removal or a job cancels any other job that does not forbid it.
RULES = (
    Rule(State.JOB, JOBS, message='has-job', text=BUSY, kind='busy'),
    Rule(State.BACKUP_JOB, JOBS - {Task.RESTORE}, message='has-job', text=BUSY, kind='busy'),
    Rule(State.SCHEDULED_JOB, JOBS - {Task.RESTORE, Task.SNAPSHOT, Task.REVERT, Task.DELETE},
         message='has-job', text=BUSY, kind='busy'),
    Rule(State.MOVING, JOBS - {Task.END_MOVE, Task.GROW, Task.SCHEDULED} | {Task.INSERT},
         message='lun-changing', text="the VM's move to another LUN is unfinished: run bascule apply", kind='other'),
    Rule(State.SNAPSHOT, {Task.SNAPSHOT, Task.RESTORE, Task.MOVE, Task.END_MOVE, Task.GROW, Task.EDIT},
         message='has-snapshot', text='the VM has a snapshot already: delete that first'),
    Rule(State.NEWER_SNAPSHOT, {Task.START, Task.REVERT, Task.DELETE}, forbids_stopped={Task.BACKUP},
         message='newer-snapshot', text='{} has the format of a newer release: run its bascule apply', kind='other'),
    Rule(State.CHANGED_DISK, {Task.START, Task.REVERT, Task.DELETE}, forbids_stopped={Task.BACKUP},
         message='changed-disk', text='{} has changed beneath its snapshot: see docs/snapshots.md', kind='other'),
    Rule(State.LOST_OVERLAY, {Task.START, Task.DELETE}, forbids_stopped={Task.BACKUP},
         message='lost-overlay', text='{} has the newest data, and is missing: see docs/snapshots.md', kind='other'),
    Rule(State.TWO_DATES, {Task.START}, message='two-dates',
         text='the snapshot lacks {}: detach that disk, or delete the snapshot', kind='other'),
    Rule(State.UNFINISHED_RESTORE, {Task.START, Task.BACKUP, Task.SNAPSHOT, Task.MOVE, Task.GROW, Task.FILL},
         message='restoring', text=RESTORING),
    Rule(State.SWAPPING, {Task.MOVE, Task.GROW, Task.FILL}, message='restoring', text=RESTORING),
    Rule(State.FETCHED, {Task.SCHEDULED, Task.SNAPSHOT, Task.MOVE, Task.GROW}, message='fetched', text=RESTORING),
    Rule(State.SAVED, set(), forbids_stopped={Task.SNAPSHOT, Task.DELETE, Task.GROW},
         message='has-memory', text='the VM has saved memory: start it first'),
)


def read(path: Path) -> str:
    """A missing file is empty."""
    try:
        return path.read_text(errors='replace')
    except FileNotFoundError:
        return ''


def exists(path: Path) -> bool:
    """A failed read raises its error, which newer versions of Path.exists() hide."""
    try:
        path.stat()
    except (FileNotFoundError, NotADirectoryError):
        return False
    return True


def entries(folder: Path) -> list[Path]:
    """A missing folder is empty. A failed read raises its error, which Path.glob() hides."""
    try:
        return sorted(folder.iterdir())
    except (FileNotFoundError, NotADirectoryError):
        return []


def overlay_of(disk: Path) -> Path:
    return disk.parent / SNAPSHOT / f'{disk.name}.qcow2'


def fingerprint(disk: Path) -> str:
    """Its line in snapshot/ready. A guest may leave the time alone, so record-boot.sh adds a line that never fits."""
    return f'{disk.stat().st_size} {disk.stat().st_mtime_ns} {disk.name}'


class Folder(NamedTuple):
    path: Path
    running: bool = False
    job: Path | None = None  # the VM's folder of bascule-job on this node; a job that asks for itself gives none

    def files(self, use: Use) -> list[Path]:
        def uses_of(name: str) -> Use:
            return next(uses for patterns, uses in FILES
                        if any(fnmatchcase(name, one.replace('@', self.path.name)) for one in patterns.split()))

        return [path for path in entries(self.path) if use in uses_of(path.name)]

    def snapshot_disks(self) -> dict[str, Path]:
        """By their lines in snapshot/ready. An unfinished snapshot has none."""
        return {line: self.path / line.split(' ', 2)[-1] for line in read(self.path / SNAPSHOT_READY).split('\n')[1:-1]}

    def later_disks(self, definition: Path) -> list[Path]:
        """The names of the writable disks in that definition which a finished snapshot lacks."""
        from xml.etree import ElementTree  # it is slow to load, and seldom needed
        kept = {disk.name for disk in self.snapshot_disks().values()}
        drives = ElementTree.parse(definition).findall('devices/disk') if kept and exists(definition) else []
        names = [Path(source.get('file', '')).name for drive in drives for source in drive.findall('source')
                 if drive.get('device', 'disk') == 'disk' and drive.find('readonly') is None]
        return [Path(name) for name in names if name not in kept]

    def boots(self) -> dict[str, int]:
        """When a guest has last started or stopped on each disk, as far as that is recorded."""
        return {path.name: path.stat().st_mtime_ns for path in entries(self.path / BOOTED)}

    def job_state(self) -> State | None:
        if not self.job or not self.job.is_dir():
            return None
        if read(self.job / 'kind').strip() not in ('backup', 'drill'):
            return State.JOB
        # The clean-up is "PROGRAM clean DOMAIN FOLDER TOKEN TASK".
        return State.SCHEDULED_JOB if read(self.job / 'clean').split('\0')[4:5] == ['scheduled'] else State.BACKUP_JOB

    def signs(self, state: State) -> list[Path]:
        """The files that show this state; none if the folder is not in it."""
        def existing(*names: str) -> list[Path]:
            return [self.path / name for name in names if exists(self.path / name)]

        match state:
            case State.MOVING:
                return [mark for mark in existing(MOVING) if not mark.is_symlink() and mark.stat().st_size]
            case State.SNAPSHOT:
                return [self.path / SNAPSHOT] if (self.path / MOVING).is_symlink() else existing(SNAPSHOT)
            case State.NEWER_SNAPSHOT:
                return [one for one in existing(SNAPSHOT_READY) if read(one).split()[:1] not in ([], [SNAPSHOT_FORMAT])]
            case State.CHANGED_DISK:
                return [disk for line, disk in self.snapshot_disks().items()
                        if not exists(disk) or fingerprint(disk) != line]
            case State.LOST_OVERLAY:
                overlays = [] if existing(SNAPSHOT_REVERT) else [*map(overlay_of, self.snapshot_disks().values())]
                return [top for top in overlays if not exists(top)]
            case State.TWO_DATES:
                return self.later_disks(self.path / 'applied.definition') if existing('snapshot/reverted') else []
            case State.UNFINISHED_RESTORE:
                return [] if existing(RESTORE_READY) else existing(UNFINISHED)
            case State.SWAPPING:
                return existing(RESTORE_READY)
            case State.FETCHED:
                return [mark.parent for mark in existing(f'{RESTORE_PART}/{COMPLETE}', f'{RESTORE_PART}/{VERIFIED}')
                        if time.time() - mark.stat().st_mtime < FETCHED_SECONDS]
            case State.SAVED:
                return existing(f'{self.path.name}.state')
        return [Path(read(self.job / 'kind').strip() or '-')] if self.job and self.job_state() is state else []

    def refusal(self, task: Task) -> tuple[Rule, Path] | None:
        """The first rule that forbids the task, and the file or the kind of job that it is about."""
        for rule in RULES:
            if task in rule.forbids or (task in rule.forbids_stopped and not self.running):
                for sign in self.signs(rule.state):
                    return rule, sign
        return None


def has_window(overlay_bytes: int) -> bool:
    return overlay_bytes % CLUSTER_BYTES == WINDOW_END


def window_bytes(folder: Path) -> int:
    """How far each overlay is allocated ahead, at most. Together they take no more than a tenth of
    a lowered reserve, which another disk may need."""
    reserve, largest = map(int, read(folder / SNAPSHOT / 'reserve').split() or ['0', '0'])
    overlays = [top for top in entries(folder / SNAPSHOT) if top.suffix == '.qcow2']
    share = reserve // 10 // max(len(overlays), 1)
    return min(WINDOW_BYTES, share) if reserve < largest else WINDOW_BYTES


def counted_bytes(top: Path) -> int:
    """The end of the last cluster with a reference count. QEMU stores those at each flush."""
    with top.open('rb', buffering=0) as file:
        def part(offset: int, count: int) -> bytes:
            file.seek(offset)
            return file.read(count)

        def last_used(table: bytes, width: int) -> int:
            return max(len(table.rstrip(b'\0')) - 1, 0) // width

        table_at, per_block = int.from_bytes(part(48, 8), 'big'), CLUSTER_BYTES // 2
        table = part(table_at, (top.stat().st_size // CLUSTER_BYTES // per_block + 1) * 8)
        block = last_used(table, 8)
        counts = part(int.from_bytes(table[block * 8:block * 8 + 8], 'big'), CLUSTER_BYTES)
    return (block * per_block + last_used(counts, 2) + 1) * CLUSTER_BYTES


def changed_bytes(top: Path) -> int:
    """The size of an overlay without its window. All before that is filled, flushed or not."""
    size = top.stat().st_size
    if not has_window(size):
        return size
    return min(size, max(counted_bytes(top), size - window_bytes(top.parent.parent)))


def disk_sizes(folder: Path) -> Iterator[tuple[int, int]]:
    """The size of each disk, and how much of it is allocated. A job may delete it meanwhile."""
    for disk in folder.glob('disk.*'):
        if disk.suffix in ('.img', '.raw', '.part') and not disk.is_symlink():
            with contextlib.suppress(FileNotFoundError):
                yield disk.stat().st_size, disk.stat().st_blocks * 512


def live_claims(folder: Path) -> Iterator[tuple[int, str]]:
    """A job keeps its claim locked, so it ends with that job, or when its node is fenced."""
    for path in folder.glob(CLAIM + '*'):
        with contextlib.suppress(FileNotFoundError, ValueError), path.open() as file:
            try:
                fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
            except BlockingIOError:
                size, _, subject = file.read().strip().partition(' ')
                yield int(size), subject


def claimed(lun: Path) -> Iterator[int]:
    """What the running copies have yet to take. The holes in a VM's own folder are reserved anyway."""
    for size, name in live_claims(lun):
        is_of_vm = '.' not in name.split('/')[0]
        yield size - sum(whole if is_of_vm else allocated for whole, allocated in disk_sizes(lun / name))


def reservations(folder: Path) -> Iterator[int]:
    """The growth of the snapshot, and the holes of the disks. A job may delete such a file meanwhile."""
    if reserve := read(folder / SNAPSHOT / 'reserve').split():
        with contextlib.suppress(FileNotFoundError):
            yield int(reserve[0]) - sum(top.stat().st_size for top in (folder / SNAPSHOT).glob('*.qcow2'))
    for size, allocated in *disk_sizes(folder), *disk_sizes(folder / RESTORE_PART):
        yield size - allocated


def reserved_bytes(lun: Path, saving: dict[str, int]) -> int:
    """What the VMs on this LUN may still need. `saving` has the memory of those that save it there."""
    needs = [size for folder in lun.iterdir() if folder.is_dir() and not folder.is_symlink() and '.' not in folder.name
             for size in reservations(folder)]
    for domain, size in saving.items():
        needs.append(size - sum(state.stat().st_blocks * 512 for state in Folder(lun / domain).signs(State.SAVED)))
    return sum(max(0, size) for size in (*needs, *claimed(lun)))


def main(words: list[str]) -> int:
    match words:
        case ['admit', path, running, job, name]:
            if found := Folder(Path(path), running == 'yes', Path(job)).refusal(Task.named(name)):
                print(found[0].message, found[1])
        case ['status', path, running]:
            folder = Folder(Path(path), running == 'yes')
            for task in Task:
                if found := folder.refusal(task):
                    print('refuses', f'vm-{folder.path.name}', task.value, found[0].message, found[1], sep='\t')
            return DO_NOT_CACHE if folder.signs(State.FETCHED) else 0
        case ['reserved', lun, *saving]:
            print(reserved_bytes(Path(lun), dict(zip(saving[::2], map(int, saving[1::2])))))
        case ['changed', *overlays]:
            print(sum(changed_bytes(Path(top)) for top in overlays))
        case ['erasable', path]:
            guard = [link for link in [Path(path, MOVING)] if link.is_symlink()]
            print(*Folder(Path(path)).files(Use.ERASE), *guard, f'{path}.clone.part', sep='\0', end='')
        case _:
            return 2
    return 0


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))
