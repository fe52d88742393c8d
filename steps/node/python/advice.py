"""What `bascule check` says about the backups: the room for a restore, and when each night's backups end."""
import collections
import contextlib
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

import node
import schedule
import take
from node import DAY, MIB, Failure, Record

Rows = Iterator[tuple[object, ...]]
USUAL_RATE = 110 * MIB  # of one link with 1 Gbit/s


@dataclass
class Load:
    """What the backup of one VM takes."""
    domain: str
    lun: Path
    owner: str
    size_bytes: int
    measured_seconds: int


def backed_up_bytes(domain: str, folder: Path) -> int:
    """A VM that cannot be backed up at all is a trouble of `status`."""
    with contextlib.suppress(Failure, OSError, ElementTree.ParseError):
        disks = take.disks_of(ElementTree.parse(folder / f'{domain}.xml').getroot(), folder)
        return sum(disk.size_bytes for disk in disks if not take.is_excluded(domain, disk))
    return 0


def all_loads() -> Iterator[Load]:
    cluster = ElementTree.fromstring(node.run('crm_mon', '-1', '--output-as=xml'))
    for domain, folder in schedule.covered().items():
        owner = node.attribute(cluster, f'resources//resource[@id="vm-{domain}"]/node', 'name') or node.setting('node')
        yield Load(domain, folder.parent, owner, backed_up_bytes(domain, folder), Record.load(folder).seconds)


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


def nights(loads: list[Load]) -> Rows:
    days_by_end: dict[str, list[str]] = {}
    longest = 0
    for day in schedule.WEEKDAYS:
        if due := [load for load in loads if day in schedule.days_of(load.domain)]:
            days_by_end.setdefault(end_of(night_seconds(due)), []).append(day)
            longest = max(longest, night_seconds(due))
    if days_by_end:
        yield 'night', node.setting('at'), ', '.join(end if days == schedule.WEEKDAYS else f'{end} ({" ".join(days)})'
                                                     for end, days in days_by_end.items())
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
