"""What a restore would do. It changes nothing."""
import tempfile
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

import definition
import node
import outcome
import repository
import restore
from node import MIB, RUN, Failure

Rows = Iterator[tuple[object, ...]]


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
