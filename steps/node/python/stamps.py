"""Gives each piece of a disk a stamp, which is new whenever the piece may have changed.

A table has the stamps as of the last backup's instant. It names a dirty bitmap that QEMU has kept
since before then. See docs/dev/backups.md.
"""
import contextlib
import heapq
import json
import secrets
import time
from array import array
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element

import node
from node import DAY, RUN, Failure, attribute, run
from pieces import PIECE_BYTES, count_of

PREFIX = 'bascule-backup-'  # of our bitmaps and exports
SECOND = 10 ** 9
MONITOR_SECONDS = 30
DOUBTS = Failure, OSError, ValueError, KeyError, TypeError

# Why all pieces get a new stamp. engine/status/backupcause.c translates these.
STOPPED = 'the VM is not running'
NO_TABLE = 'this node has not recorded its changes yet'
NO_BITMAP = 'a migration, restart, snapshot or move has ended the record of its changes'
RESIZED = 'its size has changed'
UNREADABLE = 'the record of its changes could not be read: {}'


@dataclass
class Table:
    bitmap: str  # empty if none continues it
    size_bytes: int
    stamps: 'array[int]'  # nanoseconds since 1970

    @classmethod
    def load(cls, path: Path) -> 'Table':
        head, _, body = path.read_bytes().partition(b'\n')
        size, _, bitmap = head.decode().partition(' ')
        table = cls(bitmap, int(size), array('q', body))
        if len(table.stamps) != count_of(table.size_bytes):
            raise ValueError(f'{path} is incomplete')
        return table

    def save(self, path: Path) -> None:
        path.parent.mkdir(parents=True, exist_ok=True)
        part = path.with_name(f'.{path.name}')
        part.write_bytes(f'{self.size_bytes} {self.bitmap}\n'.encode() + self.stamps.tobytes())
        part.replace(path)


def new_stamp(newest: int = 0) -> int:
    """The random part keeps it unique among the nodes, and when a clock goes back."""
    return max(int(time.time()), newest // SECOND + 1) * SECOND + secrets.randbelow(SECOND)


def due_again(stamps: 'array[int]', changed: set[int]) -> list[int]:
    """The oldest pieces, so that all are read within `check_days`. No bitmap sees another program's
    writes."""
    days = max(1, round((time.time() - max(stamps, default=0) / SECOND) / DAY))
    count = -(-len(stamps) * days // int(node.setting('check_days') or 30))
    unchanged = (index for index in range(len(stamps)) if index not in changed)
    return heapq.nsmallest(count, unchanged, key=stamps.__getitem__)


def monitor(domain: str, command: str, arguments: dict[str, Any] | None = None) -> Any:
    request = json.dumps({'execute': command, 'arguments': arguments or {}})
    answer = json.loads(run('virsh', 'qemu-monitor-command', domain, request,
                            seconds=MONITOR_SECONDS))
    if 'return' not in answer:
        raise Failure(f'{command}: {answer["error"]["desc"]}')
    return answer['return']


def dirty_pieces(extents: str, size_bytes: int) -> set[int]:
    """Reads the output of `nbdinfo --map`, which has to cover the whole disk."""
    dirty: set[int] = set()
    end = 0
    for line in extents.splitlines():
        offset, length, state = map(int, line.split()[:3])
        if offset != end:
            break
        end += length
        if state:
            dirty.update(range(offset // PIECE_BYTES, count_of(end)))
    if end != size_bytes:
        raise Failure(f'the bitmap covers {end} bytes instead of {size_bytes}')
    return dirty


def drive_of(status: Element | None, target: str) -> tuple[str, str]:
    """Its device in QEMU, and the file that the guest writes to."""
    for disk in [] if status is None else status.findall('domain/devices/disk'):
        if attribute(disk, 'target', 'dev') == target:
            return attribute(disk, 'alias', 'name'), attribute(disk, 'source', 'file')
    raise Failure(f'the VM has no disk {target}')


class Tracker:
    """One disk in one backup. Call start() before the backup's instant, and renew() after it.

    Both bitmaps record in between, so a crash at any point loses no change. Any doubt renews all
    stamps.
    """

    def __init__(self, domain: str, file: str, target: str) -> None:
        self.domain, self.file, self.target = domain, file, target
        self.path = RUN / 'stamps' / domain / file
        self.drive = '', ''
        self.top = ''  # the block node that the guest writes to
        self.bitmap = ''  # the new one
        self.old: Table | None = None  # only if its bitmap is recording on that node
        self.reason = STOPPED  # empty while the old stamps count
        self.size_bytes = 0
        self.renewed = 0  # pieces

    def find_top(self) -> dict[str, Any]:
        alias = self.drive[0]
        for device in monitor(self.domain, 'query-block'):
            name = device.get('qdev', '')
            if alias and (name == alias or name.startswith(f'/machine/peripheral/{alias}/')):
                return dict(device['inserted'])
        raise Failure(f'QEMU has no disk {self.target}')

    def accept_table(self, bitmaps: list[dict[str, Any]]) -> None:
        try:
            table = Table.load(self.path)
        except FileNotFoundError:
            self.reason = NO_TABLE
        except DOUBTS as error:
            self.reason = UNREADABLE.format(error)
        else:
            recording = [one['name'] for one in bitmaps
                         if one['recording'] and not one.get('inconsistent')]
            self.old, self.reason = (table, '') if table.bitmap in recording else (None, NO_BITMAP)

    def remove(self, bitmap: str) -> None:
        """One that stays does no harm, and the next backup tries again."""
        with contextlib.suppress(*DOUBTS):
            monitor(self.domain, 'block-dirty-bitmap-remove', {'node': self.top, 'name': bitmap})

    def addition(self, bitmap: str) -> dict[str, Any]:
        return {'node': self.top, 'name': bitmap, 'granularity': PIECE_BYTES}

    def start(self, status: Element) -> None:
        try:
            self.drive = drive_of(status, self.target)
            top = self.find_top()
            self.top = top['node-name']
            ours = [one for one in top.get('dirty-bitmaps', [])
                    if one.get('name', '').startswith(PREFIX)]
            self.accept_table(ours)
            for one in ours:
                if not self.old or one['name'] != self.old.bitmap:
                    self.remove(one['name'])
            bitmap = PREFIX + secrets.token_hex(16)
            monitor(self.domain, 'block-dirty-bitmap-add', self.addition(bitmap))
            self.bitmap = bitmap
        except DOUBTS as error:
            self.reason = UNREADABLE.format(error)

    def read_bitmap(self, table: Table, socket: str) -> set[int]:
        """QEMU exports no bitmap that is recording. libvirt ends all exports with its job."""
        copy = PREFIX + secrets.token_hex(16)
        monitor(self.domain, 'transaction', {'actions': [
            {'type': 'block-dirty-bitmap-add', 'data': {**self.addition(copy), 'disabled': True}},
            {'type': 'block-dirty-bitmap-merge',
             'data': {'node': self.top, 'target': copy, 'bitmaps': [table.bitmap]}},
        ]})
        monitor(self.domain, 'block-export-add',
                {'type': 'nbd', 'id': copy, 'name': copy, 'node-name': self.top, 'bitmaps': [copy]})
        extents = run('nbdinfo', f'--map=qemu:dirty-bitmap:{copy}',
                      f'nbd+unix:///{copy}?socket={socket}')
        monitor(self.domain, 'block-export-del', {'id': copy, 'mode': 'hard'})
        self.remove(copy)
        return dirty_pieces(extents, table.size_bytes)

    def continued(self, source: str, size_bytes: int) -> 'array[int] | None':
        """The old stamps, with a new one for each piece that has to be read."""
        if self.bitmap and drive_of(node.live_status(self.domain), self.target) != self.drive:
            self.bitmap, self.reason = '', NO_BITMAP  # somebody has used virsh since start()
        if self.reason or not self.old:
            return None
        if self.old.size_bytes != size_bytes:
            self.reason = RESIZED
            return None
        stamps = self.old.stamps
        changed = self.read_bitmap(self.old, source.partition('?socket=')[2])
        changed.update(due_again(stamps, changed))
        stamp, self.renewed = new_stamp(max(stamps, default=0)), len(changed)
        for index in changed:
            stamps[index] = stamp
        return stamps

    def renew(self, source: str, size_bytes: int) -> None:
        """Writes the table for the disk as that source serves it."""
        self.size_bytes = size_bytes
        try:
            stamps = self.continued(source, size_bytes)
        except DOUBTS as error:
            stamps, self.reason = None, UNREADABLE.format(error)
        if stamps is None:
            self.renewed = count_of(size_bytes)
            stamps = array('q', [new_stamp()]) * self.renewed
        Table(self.bitmap, size_bytes, stamps).save(self.path)
        if self.old:
            self.remove(self.old.bitmap)
