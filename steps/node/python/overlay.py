"""The files of a VM's snapshot (docs/dev/snapshots.md). If snapshot/DISK.qcow2 exists, it is the disk."""
import json
import shutil
from pathlib import Path
from xml.dom import minidom

import definition
import node
from node import Failure, remove, run, sync

SNAPSHOT = 'snapshot'
READY, REVERT, PAUSED = 'snapshot/ready', 'snapshot/revert', 'snapshot/paused'
FIRMWARE_FILES = 'disk.nvram', 'disk.tpmstate'


def of(disk: Path) -> Path:
    return disk.parent / SNAPSHOT / f'{disk.name}.qcow2'


def disk_under(path: Path) -> Path:
    """Any other file than an overlay of ours is its own disk."""
    return path.parent.parent / path.stem if (path.parent.name, path.suffix) == (SNAPSHOT, '.qcow2') else path


def all_in(folder: Path) -> list[Path]:
    return sorted((folder / SNAPSHOT).glob('*.qcow2'))


def image_name(disk: Path) -> str:
    """QEMU's name for the current data of a stopped VM's disk. It takes no lock, which would make a start fail."""
    require_whole(disk.parent)
    driver, file = ('qcow2', of(disk)) if of(disk).exists() else ('raw', disk)
    return 'json:' + json.dumps({'driver': driver, 'force-share': True,
                                 'file': {'driver': 'file', 'filename': str(file)}})


def create(path: Path, disk: Path) -> None:
    remove(path)
    run('qemu-img', 'create', '-u', '-f', 'qcow2', '-F', 'raw', '-b', f'../{disk.name}', path,
        str(disk.stat().st_size))
    sync(path)


def fingerprint(disk: Path) -> str:
    return f'{disk.stat().st_size} {disk.stat().st_mtime_ns} {disk.name}'


def recorded_disks(folder: Path) -> list[Path]:
    """Fails if one has changed beneath its overlay."""
    disks = {line: folder / line.split(' ', 2)[2] for line in node.read(folder / READY).split('\n')[1:-1]}
    for line, disk in disks.items():
        if not disk.exists() or fingerprint(disk) != line:
            raise Failure(f'{disk} has changed beneath its snapshot: see docs/snapshots.md')
    return list(disks.values())


def require_whole(folder: Path) -> None:
    for disk in recorded_disks(folder):
        if not of(disk).exists():
            raise Failure(f'{of(disk)} has the newest data, and is missing: see docs/snapshots.md')


def finish_revert(domain: str, folder: Path) -> None:
    """It can be repeated after a crash at any point. The caller has the folder's lock."""
    if not (folder / REVERT).exists():
        return
    part = folder / SNAPSHOT / 'next.part'
    for path in *folder.glob(f'{domain}.state*'), folder / PAUSED:
        remove(path)
    for disk in recorded_disks(folder):
        create(part, disk)
        part.replace(of(disk))
    for name in FIRMWARE_FILES:
        remove(folder / name)
        if (folder / SNAPSHOT / name).exists():
            shutil.copyfile(folder / SNAPSHOT / name, folder / name)
            sync(folder / name)
    sync(folder, folder / SNAPSHOT)
    remove(folder / REVERT)
    sync(folder / SNAPSHOT)


def add_element(parent: minidom.Element, tag: str, **attributes: str) -> minidom.Element:
    element = minidom.Document().createElement(tag)
    parent.appendChild(element)  # type: ignore[no-untyped-call]
    for name, value in attributes.items():
        element.setAttribute(name, value)
    return element


def put_on(drive: minidom.Element, source: minidom.Element, disk: Path) -> None:
    """On GFS2, a native write that extends a file would block QEMU."""
    driver = (drive.getElementsByTagName('driver') or [add_element(drive, 'driver', name='qemu')])[0]
    driver.setAttribute('type', 'qcow2')
    driver.setAttribute('io', 'threads')
    source.setAttribute('file', str(of(disk)))
    definition.drop(drive, 'backingStore')
    backing = add_element(drive, 'backingStore', type='file')
    add_element(backing, 'format', type='raw')
    add_element(backing, 'source', file=str(disk))
    add_element(backing, 'backingStore')


def boot_definition(domain: str, folder: Path, stored: Path) -> str:
    """For the resource agent: the stored definition, with each overlay in place of its disk."""
    with node.locked(folder):
        finish_revert(domain, folder)
        require_whole(folder)
        if not (folder / f'{domain}.state').exists():
            remove(folder / PAUSED)
        document = minidom.parse(str(stored))
        for drive in document.getElementsByTagName('disk'):
            for source in drive.getElementsByTagName('source')[:1]:
                if of(disk := Path(source.getAttribute('file'))).exists():
                    put_on(drive, source, disk)
    return str(document.toxml())
