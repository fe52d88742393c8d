"""What `bascule check` says about the backups: the room for a restore, and when each night's backups end."""
import collections
import contextlib
import json
import time
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from xml.etree import ElementTree

import access
import incremental
import node
import repository
import schedule
import take
from node import DAY, MIB, Failure, Record

Rows = Iterator[tuple[object, ...]]
USUAL_RATE = 110 * MIB  # of one link with 1 Gbit/s
USUAL_CHANGE = 0.07  # the part of a disk that changes in a day


@dataclass
class Load:
    """What the backup of one VM takes."""
    domain: str
    lun: Path
    owner: str
    size_bytes: int
    measured_seconds: int
    changes_seconds: int = 0
    is_running: bool = True

    def of_changes(self) -> 'Load':
        """If it reads only the changed pieces, and those that are due again."""
        part = USUAL_CHANGE + 1 / int(node.setting('check_days') or 30)
        part *= len(schedule.WEEKDAYS) / len(schedule.days_of(self.domain))
        if not self.is_running or part >= 1:
            return self
        return replace(self, size_bytes=int(self.size_bytes * part),
                       measured_seconds=self.changes_seconds)


def backed_up_bytes(domain: str, folder: Path) -> int:
    """A VM that cannot be backed up at all is a trouble of `status`."""
    with contextlib.suppress(Failure, OSError, ElementTree.ParseError):
        disks = take.disks_of(ElementTree.parse(folder / f'{domain}.xml').getroot(), folder)
        return sum(disk.size_bytes for disk in disks if not take.is_excluded(domain, disk))
    return 0


def all_loads() -> Iterator[Load]:
    cluster = ElementTree.fromstring(node.run('crm_mon', '-1', '--output-as=xml'))
    for domain, folder in schedule.covered().items():
        owner = node.attribute(cluster, f'resources//resource[@id="vm-{domain}"]/node', 'name')
        last = Record.load(folder)
        yield Load(domain, folder.parent, owner or node.setting('node'),
                   backed_up_bytes(domain, folder),
                   last.seconds, last.changes_seconds, bool(owner))


def night_seconds(loads: list[Load]) -> int:
    """Each node takes its VMs in turn. Those that have no measured time yet share one link to the server."""
    rate = int(node.setting('rate_limit') or 0)
    by_node: collections.Counter[str] = collections.Counter()
    for load in loads:
        by_node[load.owner] += max(load.measured_seconds or load.size_bytes // USUAL_RATE,
                                   load.size_bytes // rate if rate else 0)
    return max([sum(load.size_bytes for load in loads if not load.measured_seconds) // USUAL_RATE, *by_node.values()])


def end_of(seconds: int) -> str:
    """The time of day, rounded up to a minute, with the days that have passed: "03:20+1"."""
    hour, minute = map(int, node.setting('at').split(':'))
    end = 60 * (60 * hour + minute + seconds // 60 + 1)
    return time.strftime('%H:%M', time.gmtime(end)) + (f'+{end // DAY}' if end >= DAY else '')


def forecast(loads: list[Load]) -> tuple[str, int]:
    """When the backups end on each day, and the seconds of the longest night."""
    days_by_end: dict[str, list[str]] = {}
    longest = 0
    for day in schedule.WEEKDAYS:
        if due := [load for load in loads if day in schedule.days_of(load.domain)]:
            days_by_end.setdefault(end_of(night_seconds(due)), []).append(day)
            longest = max(longest, night_seconds(due))
    return ', '.join(end if days == schedule.WEEKDAYS else f'{end} ({" ".join(days)})'
                     for end, days in days_by_end.items()), longest


def nights(loads: list[Load]) -> Rows:
    ordinary = [load.of_changes() for load in loads] if incremental.is_on() else loads
    ends, longest = forecast(ordinary)
    if ends and incremental.is_on():
        yield 'nights', node.setting('at'), ends, forecast(loads)[0]
    elif ends:
        yield 'night', node.setting('at'), ends
    if longest > DAY:
        yield 'long-night', -(-longest // 3600)


def advice() -> Rows:
    """Messages of the step cluster/repository. One node gives them for all."""
    if node.is_read_only() or not schedule.is_elected():
        return
    loads = list(all_loads())
    for lun in sorted({load.lun for load in loads}):
        spare = max(0, node.spare_bytes(lun))
        if large := [load.domain for load in loads if load.lun == lun and load.size_bytes > spare]:
            yield 'no-second-copy', lun, ', '.join(large)
    yield from nights(loads)


def lacking_room() -> Rows:
    """The repository's free and needed MiB, if it cannot take each VM's data again, as the first
    pieces may. One node answers for all."""
    if not schedule.is_elected():
        return
    newest = {backup.domain: backup for backup in reversed(repository.backups()) if backup.own}
    snapshots = [snapshot for domain, backup in newest.items() if domain in node.domains()
                 for file, snapshot in backup.disks.items() if file not in backup.in_pieces]
    if not snapshots:
        return
    if not (free := access.free_space()):
        raise Failure('the backup server does not report its free space', 'repository')
    stats = repository.restic('--no-lock', 'stats', '--json', '--mode=raw-data', *snapshots)
    if (stored_bytes := json.loads(stats)['total_size']) > free[0]:
        yield free[0] // MIB, -(-stored_bytes // MIB)
