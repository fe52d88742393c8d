"""What a restore would do. It changes nothing."""
import base64
import tempfile
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

import definition
import node
import outcome
import repository
import restore
from node import RUN, Failure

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


def versions(manifest: repository.Manifest, then: ElementTree.Element, now: ElementTree.Element, folder: Path) -> Rows:
    """What steps/lib/versions.sh needs for the engine's comparison."""
    yield 'definition', base64.b64encode(ElementTree.tostring(then)).decode()
    for disk in manifest['disks']:
        if disk['file'] != 'disk.virtio':  # an empty one, which only makes Windows load its driver
            yield 'settings', f'vm-{folder.name}', 'backup', f'disk:{disk["file"]}={disk["bytes"]}'
    for path in filter(Path.exists, map(folder.joinpath, definition.disk_buses(now))):
        yield 'settings', f'vm-{folder.name}', 'defined', f'disk:{path.name}={path.stat().st_size}'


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
        yield from versions(manifest, then, now, folder)
