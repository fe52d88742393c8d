"""The files of a VM's snapshot (docs/dev/snapshots.md). If snapshot/DISK.qcow2 exists, it is the disk."""
import json
import shutil
from pathlib import Path
from xml.dom import minidom

import definition
import fua
import node
from folder import SNAPSHOT, SNAPSHOT_REVERT, Folder, Task, overlay_of
from node import Failure, remove, run, sync

PAUSED, REVERTED = 'snapshot/paused', 'snapshot/reverted'
FIRMWARE_FILES = 'disk.nvram', 'disk.tpmstate'
of = overlay_of


def disk_under(path: Path) -> Path:
    """Any other file than an overlay of ours is its own disk."""
    return path.parent.parent / path.stem if (path.parent.name, path.suffix) == (SNAPSHOT, '.qcow2') else path


def all_in(folder: Path) -> list[Path]:
    return sorted((folder / SNAPSHOT).glob('*.qcow2'))


def image_name(disk: Path) -> str:
    """QEMU's name for the current data of a stopped VM's disk. It takes no lock, which would make a start fail."""
    driver, file = ('qcow2', of(disk)) if of(disk).exists() else ('raw', disk)
    return 'json:' + json.dumps({'driver': driver, 'force-share': True,
                                 'file': {'driver': 'file', 'filename': str(file)}})


def create(path: Path, disk: Path) -> None:
    remove(path)
    run('qemu-img', 'create', '-u', '-f', 'qcow2', '-F', 'raw', '-b', f'../{disk.name}', path,
        str(disk.stat().st_size))
    fua.settle(path)
    sync(path)


def require_one_date(folder: Path, stored: Path) -> None:
    """A revert leaves a disk that the snapshot lacks as it is, so the guest must not get it beside the others."""
    for name in Folder(folder).later_disks(stored):
        raise Failure(f'the snapshot lacks {name}: detach that disk, or delete the snapshot')


def finish_revert(domain: str, folder: Path) -> None:
    """It can be repeated after a crash at any point. It frees room before it takes any. The caller has the lock."""
    if not (folder / SNAPSHOT_REVERT).exists():
        return
    node.admit(domain, folder, Task.REVERT)
    part, disks = folder / SNAPSHOT / 'next.part', Folder(folder).snapshot_disks().values()
    for path in *folder.glob(f'{domain}.state*'), folder / PAUSED, *map(of, disks):
        remove(path)
    sync(folder / SNAPSHOT)
    for disk in disks:
        create(part, disk)
        part.replace(of(disk))
    for name in FIRMWARE_FILES:
        remove(folder / name)
        if (folder / SNAPSHOT / name).exists():
            shutil.copyfile(folder / SNAPSHOT / name, folder / name)
            sync(folder / name)
    (folder / REVERTED).touch()
    sync(folder, folder / SNAPSHOT)
    remove(folder / SNAPSHOT_REVERT)
    sync(folder / SNAPSHOT)


def add_element(parent: minidom.Element, tag: str, **attributes: str) -> minidom.Element:
    element = minidom.Document().createElement(tag)
    parent.appendChild(element)  # type: ignore[no-untyped-call]
    for name, value in attributes.items():
        element.setAttribute(name, value)
    return element


def io_thread_of(domain: minidom.Element) -> str:
    """The id of its first I/O thread, which is added if there is none. The guest does not see it."""
    for listed in domain.getElementsByTagName('iothreadids'):
        for thread in listed.getElementsByTagName('iothread'):
            return str(thread.getAttribute('id'))
    if not any(child.nodeName == 'iothreads' and '>0<' not in child.toxml() for child in domain.childNodes):
        definition.drop(domain, 'iothreads')
        add_element(domain, 'iothreads').childNodes[:] = [minidom.Document().createTextNode('1')]
    return '1'


def choose_io(domain: minidom.Element, drive: minidom.Element, driver: minidom.Element) -> None:
    """On GFS2, threads write one request at a time. But a native write that extends a file blocks its caller, which
    must not be QEMU's main loop."""
    is_virtio = any(target.getAttribute('bus') == 'virtio' for target in drive.getElementsByTagName('target'))
    is_native = is_virtio and driver.getAttribute('cache') in ('none', 'directsync')
    driver.setAttribute('io', 'native' if is_native else 'threads')
    if is_native and not driver.hasAttribute('iothread') and not driver.getElementsByTagName('iothreads'):
        driver.setAttribute('iothread', io_thread_of(domain))


def put_on(domain: minidom.Element, drive: minidom.Element, source: minidom.Element, disk: Path) -> None:
    driver = (drive.getElementsByTagName('driver') or [add_element(drive, 'driver', name='qemu')])[0]
    driver.setAttribute('type', 'qcow2')
    choose_io(domain, drive, driver)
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
        node.admit(domain, folder, Task.START)
        if (folder / REVERTED).exists():
            require_one_date(folder, stored)
        if not (folder / f'{domain}.state').exists():
            remove(folder / PAUSED)
        document = minidom.parse(str(stored))
        for drive in document.getElementsByTagName('disk'):
            for source in drive.getElementsByTagName('source')[:1]:
                if of(disk := Path(source.getAttribute('file'))).exists():
                    put_on(document.documentElement, drive, source, disk)
    return str(document.toxml())
