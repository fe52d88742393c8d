"""Adapts a backup's libvirt definition to the VM that it becomes."""
import hashlib
import os
import re
import uuid
from pathlib import Path
from xml.dom import minidom
from xml.etree import ElementTree
from xml.etree.ElementTree import Element
from xml.sax.saxutils import escape

import node
from node import Failure, attribute


def load(file: Path) -> Element | None:
    try:
        return ElementTree.parse(file).getroot()
    except (FileNotFoundError, ElementTree.ParseError):
        return None


def is_same_vm(one: Element | None, other: Element | None) -> bool:
    return one is not None and other is not None and one.findtext('uuid') == other.findtext('uuid')


def disk_buses(domain: Element) -> dict[str, str]:
    """By file name, for the disks that the guest can write to."""
    return {Path(attribute(disk, 'source', 'file')).name: attribute(disk, 'target', 'bus')
            for disk in domain.findall('devices/disk')
            if disk.get('device', 'disk') == 'disk' and disk.find('readonly') is None}


def rewrite(file: Path, text: str) -> None:
    """The checksum tells vm/define that nobody has edited the definition, so it stays as valid as it was."""
    def checksum() -> str:
        return hashlib.sha256(file.read_bytes()).hexdigest() + '  -\n'

    record = file.with_suffix('.xml.sum')
    unedited = node.read(record) == checksum()
    node.replace(file, text)
    record.write_text(checksum() if unedited else '')


def relocate(file: Path, old: str, new: Path) -> None:
    rewrite(file, file.read_text().replace(escape(f'{old}/'), escape(f'{new}/')))


def renew_generation(folder: Path, domain: str) -> None:
    """Tells the guest that it has gone back in time. Nodes take applied.definition before they start it."""
    file, published, new = folder / f'{domain}.xml', folder / 'applied.definition', str(uuid.uuid4())

    def renewed(text: str) -> str:
        return re.sub(r'(<genid>\s*|^genid=)[0-9a-fA-F-]+', lambda found: found[1] + new, text, flags=re.MULTILINE)

    if '<genid>' not in node.read(file):
        return
    applied = node.read(published) or node.read(file)
    node.replace(folder / 'hardware', renewed(node.read(folder / 'hardware')))
    rewrite(file, renewed(file.read_text()))
    node.replace(published, renewed(applied))


def drop(parent: minidom.Element, *tags: str) -> None:
    for child in [child for child in parent.childNodes if child.nodeName in tags]:
        child.parentNode.removeChild(child)


def empty_drives(file: Path) -> None:
    """Backups have no CD images, and libvirt starts no VM whose medium is missing."""
    document, changed = minidom.parse(str(file)), False
    for drive in document.getElementsByTagName('disk'):
        for source in drive.getElementsByTagName('source'):
            medium = Path(source.getAttribute('file') or '/')
            if (drive.getAttribute('device') in ('cdrom', 'floppy') and not source.hasAttribute('startupPolicy')
                    and not medium.exists() and not file.with_name(medium.name).exists()):
                drop(drive, 'source')
                changed = True
    if changed:
        rewrite(file, document.toxml() + '\n')


def require_copyable(domain: Element) -> None:
    for path in 'hostdev', 'filesystem', 'shmem', 'interface[@type="hostdev"]':
        if (device := domain.find(f'devices/{path}')) is not None:
            raise Failure(f'a copy would share the device <{device.tag}> with the original', 'input')


def make_copy(folder: Path, old: str, new: str) -> None:
    """Turns the files of the domain `old` into those of a new VM, with its own identity and disconnected NICs."""
    file, new_uuid, mac = folder / f'{new}.xml', str(uuid.uuid4()), os.urandom(3).hex(':')
    for ending in '.xml', '.xml.sum':
        (folder / (old + ending)).rename(folder / (new + ending))
    node.remove(folder / 'backup.series')
    require_copyable(ElementTree.parse(file).getroot())
    document = minidom.parseString(file.read_text().replace(f'/{old}-console.log', f'/{new}-console.log'))
    texts = {'name': new, 'uuid': new_uuid, 'genid': str(uuid.uuid4())}
    for child in document.documentElement.childNodes:
        if child.nodeName in texts:
            child.childNodes[:] = [document.createTextNode(texts[child.nodeName])]
    for entry in document.getElementsByTagName('entry'):  # of SMBIOS
        if entry.getAttribute('name') == 'uuid':
            entry.childNodes[:] = [document.createTextNode(new_uuid)]
    for channel in document.getElementsByTagName('channel'):
        if channel.getAttribute('type') == 'unix':
            drop(channel, 'source')
    for number, card in enumerate(document.getElementsByTagName('interface')):
        drop(card, 'mac', 'link', 'target')
        card.appendChild(document.createElement('mac')).setAttribute('address', f'52:54:{number:02x}:{mac}')
        card.appendChild(document.createElement('link')).setAttribute('state', 'down')
    rewrite(file, document.toxml() + '\n')

    # As steps/lib/hardware.sh reads it.
    keys = dict(re.findall(r'(\w+)=(.*)', node.read(folder / 'hardware')))
    keys.update(uuid=new_uuid, mac=mac, macs=re.sub(r'\S+', '-', keys.get('macs', '')), connected='no')
    keys.update(given_uuid='', genid=keys.get('genid') and texts['genid'] or '')
    (folder / 'hardware').write_text(''.join(f'{key}={text}\n' for key, text in keys.items()))
