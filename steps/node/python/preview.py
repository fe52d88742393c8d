"""What a restore would do, and advice for `bascule check`. Neither changes anything."""
import collections
import contextlib
import tempfile
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

import definition
import node
import outcome
import repository
import restore
import schedule
import take
from node import DAY, MIB, RUN, Failure, Record

Rows = Iterator[tuple[object, ...]]
USUAL_RATE = 110 * MIB  # of one link with 1 Gbit/s


def contents(domain: str, backup_id: str) -> tuple[repository.Manifest, ElementTree.Element]:
    with tempfile.TemporaryDirectory(dir=RUN) as folder:
        try:
            manifest = repository.fetch_files(repository.find(domain, backup_id), Path(folder))
        except Failure as error:
            if error.kind == 'damaged':
                outcome.fail('check', str(error), 'damaged')
            raise
        return manifest, ElementTree.parse(Path(folder, f'{domain}.xml')).getroot()


def differences(then: ElementTree.Element, now: ElementTree.Element, stored: list[str]) -> Rows:
    if not definition.is_same_vm(then, now):
        yield 'identity',
    else:
        yield from (('detached', file) for file in stored if file not in definition.disk_buses(now))
    yield from (('later', file) for file in definition.disk_buses(now) if file not in stored)
    current = definition.hardware(now)
    for key, text in definition.hardware(then).items():
        if text != current[key]:
            yield 'hardware', key, text, current[key]


def sizes(manifest: repository.Manifest, folder: Path) -> Rows:
    for disk in manifest['disks']:
        path = folder / disk['file']
        if path.exists() and path.stat().st_size != disk['bytes']:
            yield 'hardware', disk['file'], f'{disk["bytes"] // MIB} MiB', f'{path.stat().st_size // MIB} MiB'


def consequences(domain: str, backup_id: str, target: str, lun: str, points: dict[str, str]) -> Rows:
    """Of restoring it as the domain `target`, on that LUN or else on the backup's. See docs/dev/backups.md."""
    manifest, then = contents(domain, backup_id)
    yield from (('section', key, text) for key, text in manifest['section'].items())
    point = points.get(lun or manifest['section'].get('lun', ''))
    if not point:
        return
    folder = Path(node.run('bascule-job', 'folder', target).rstrip('\n') or f'{point}/{target}')
    yield 'folder', folder, 'used' if any(folder.glob('disk*')) else 'free'
    yield 'room', *(restore.missing_bytes(manifest, folder, deleting) for deleting in (False, True))
    yield from (('empty', disk['file']) for disk in restore.empty_disks(manifest, folder))
    if target != domain:
        definition.require_copyable(then)
    elif (now := definition.load(folder / f'{domain}.xml')) is not None:
        restore.require_all_disks(manifest, folder, now)
        yield from differences(then, now, [disk['file'] for disk in manifest['disks']])
        yield from sizes(manifest, folder)


def backed_up_bytes(domain: str, folder: Path) -> int:
    """A VM that cannot be backed up at all is a trouble of `status`."""
    with contextlib.suppress(Failure, OSError, ElementTree.ParseError):
        disks = take.disks_of(ElementTree.parse(folder / f'{domain}.xml').getroot(), folder)
        return sum(disk.size_bytes for disk in disks if not take.is_excluded(domain, disk))
    return 0


def night_seconds(sizes: dict[str, int], folders: dict[str, Path]) -> int:
    """Each node takes its VMs in turn. Those that have no measured time yet share one link to the server."""
    cluster = ElementTree.fromstring(node.run('crm_mon', '-1', '--output-as=xml'))
    rate, unmeasured = int(node.setting('rate_limit') or 0), 0
    by_node: collections.Counter[str] = collections.Counter()
    for domain, size in sizes.items():
        measured = Record.load(folders[domain]).seconds
        owner = node.attribute(cluster, f'resources//resource[@id="vm-{domain}"]/node', 'name') or node.setting('node')
        by_node[owner] += max(measured or size // USUAL_RATE, size // rate if rate else 0)
        unmeasured += 0 if measured else size
    return max([unmeasured // USUAL_RATE, *by_node.values()])


def advice() -> Rows:
    """Messages of the step cluster/repository. One node gives them for all."""
    if node.is_read_only() or not schedule.is_elected():
        return
    folders = schedule.covered()
    sizes = {domain: backed_up_bytes(domain, folder) for domain, folder in folders.items()}
    for lun in sorted({folder.parent for folder in folders.values()}):
        spare = max(0, node.spare_bytes(lun))
        if large := [domain for domain, size in sizes.items() if folders[domain].parent == lun and size > spare]:
            yield 'no-second-copy', lun, ', '.join(large)
    if (seconds := night_seconds(sizes, folders)) > DAY:
        yield 'long-night', -(-seconds // 3600)
