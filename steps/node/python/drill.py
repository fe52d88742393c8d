"""Boots a backup as a throw-away domain. Its NICs are in a network namespace that has no other interface."""
import ipaddress
import re
import subprocess
import sys
import time
import uuid
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

import download
import node
import outcome
import repository
from definition import relocate
from node import ROOT, Failure, Job, Record, attribute, run, succeeds

FOLDER = 'restore.drill'
TPM_HOOK = ROOT / 'usr/local/lib/bascule/vm.d/20-tpm'
QEMU = '{http://libvirt.org/schemas/domain/qemu/1.0}'
# What vm/define gives an emulated VM.
QEMU_ARGUMENT = re.compile(r'-object|-machine|-m|-icount|memory-backend-ram,id=memory,size=\d+|memory-backend=memory|'
                           r'size=\d+b|shift=\d+,sleep=on')
HARMLESS = {'emulator', 'controller', 'input', 'video', 'memballoon', 'rng', 'watchdog', 'panic', 'hub', 'iommu'}
DROPPED = {'graphics', 'audio', 'sound', 'redirdev', 'redirfilter', 'smartcard', 'vsock', 'channel', 'console'}
AGENT = 'target[@name="org.qemu.guest_agent.0"]'


def name_of(domain: str) -> str:
    """No VM of the cluster has a dot in its name."""
    return f'{domain}.drill'


def uuid_of(domain: str) -> uuid.UUID:
    return uuid.uuid5(uuid.NAMESPACE_URL, f'bascule:{name_of(domain)}')


def refuse(what: str) -> Failure:
    return Failure(f'a copy of the VM cannot be isolated, because its definition has {what}')


def require_inside(path: str, folder: Path) -> None:
    if folder.resolve() not in Path(path).resolve().parents:
        raise refuse(f'storage outside its folder {path}')


def keep_only(device: Element, *tags: str) -> None:
    device[:] = [child for child in device if child.tag in tags]


def isolate_device(device: Element, folder: Path, tap: str) -> bool:
    """Returns whether the copy has this device."""
    if device.tag == 'disk' and device.get('device') in ('cdrom', 'floppy'):
        device.set('type', 'file')
        keep_only(device, 'target', 'readonly', 'address')
    elif device.tag == 'disk':
        require_inside(attribute(device, 'source', 'file'), folder)
        if device.get('type') != 'file' or attribute(device, 'driver', 'type') not in ('raw', ''):
            raise refuse('a disk that is not a raw file')
        for driver in device.findall('driver'):
            driver.set('io', 'threads')  # the copy has holes
        # A disk that was added while the VM ran is in its definition, but not in the backup.
        return Path(attribute(device, 'source', 'file')).exists()
    elif device.tag == 'interface':
        device.attrib = {'type': 'ethernet'}
        keep_only(device, 'mac', 'model', 'rom', 'address')
        SubElement(device, 'target', dev=tap)
    elif device.tag in ('serial', 'parallel'):
        device.set('type', 'null')
        keep_only(device, 'target', 'address')
    elif device.tag == 'channel' and device.find(AGENT) is not None:
        device.set('type', 'unix')
        keep_only(device, 'target', 'address')
    elif device.tag == 'tpm' and attribute(device, 'backend', 'type') == 'emulator':
        for source in device.iter('source'):
            require_inside(source.get('path', ''), folder)
    elif device.tag in DROPPED:
        return False
    elif device.tag not in HARMLESS or device.find('.//source') is not None:
        raise refuse(f'the device <{device.tag}>')
    return True


def isolate(definition: Element, domain: str, folder: Path) -> None:
    """Changes the definition so that it writes only inside the folder, or refuses it."""
    definition[:] = [child for child in definition if child.tag not in ('name', 'uuid', 'sysinfo', 'genid')]
    SubElement(definition, 'name').text = name_of(domain)
    SubElement(definition, 'uuid').text = str(uuid_of(domain))
    for system in definition.findall('os'):
        system[:] = [child for child in system if child.tag != 'smbios']
        for variables in system.findall('nvram'):
            require_inside(variables.text or '', folder)
        for loader in system.findall('loader[@type="pflash"]'):
            loader.set('readonly', 'yes')
    for extension in definition.findall(QEMU + '*'):
        if not all(QEMU_ARGUMENT.fullmatch(child.get('value', '')) for child in extension):
            raise refuse('options of its own for QEMU')
    for devices in definition.findall('devices'):
        devices[:] = [device for number, device in enumerate(devices)
                      if isolate_device(device, folder, f'drill{uuid_of(domain).hex[:6]}-{number}')]


def connect(definition: Element, pid: int, address: str) -> list[str]:
    """Bridges the NICs in the network namespace of this process. Returns the command that enters it."""
    inside = ['nsenter', '--net', '--target', str(pid)]
    run(*inside, 'ip', 'link', 'add', 'lan', 'up', 'type', 'bridge')
    for target in definition.findall('devices/interface/target'):
        tap = target.attrib['dev']
        run('ip', 'link', 'set', tap, 'netns', str(pid))
        run(*inside, 'ip', 'link', 'set', tap, 'master', 'lan', 'up')
    if address:
        # The two middle addresses of a block of four are usable in every subnet that contains the block.
        guest = ipaddress.ip_address(address)
        offset = int(guest) % 4
        neighbour = guest - offset + (2 if offset == 1 else 1)
        run(*inside, 'ip', 'address', 'add', str(neighbour), 'peer', address, 'dev', 'lan')
    return inside


def answer(name: str, inside: list[str], address: str, port: str) -> str:
    """How the guest answers now, if it does. A port in the cluster file has to answer."""
    status = node.live_status(name)
    if status is None:
        raise Failure('the guest has powered off or crashed', 'boot')
    if address and port != '0':
        program = 'import socket, sys; socket.create_connection(sys.argv[1:], 2)'
        return 'port' if succeeds(*inside, sys.executable, '-c', program, address, port) else ''
    if address and succeeds(*inside, 'fping', '-r0', '-t1000', address):
        return 'ping'
    connected = attribute(status, f'domain/devices/channel/{AGENT}', 'state') == 'connected'
    return 'agent' if connected and succeeds('virsh', 'domtime', name, seconds=10) else ''


def guests() -> set[str]:
    return {path.stem for path in (ROOT / 'run/libvirt/qemu').glob('*.pid') if '.' not in path.stem}


def boot(job: Job, folder: Path, section: dict[str, str], seconds: int) -> tuple[str, float]:
    """Returns how the guest has answered, and after how many seconds."""
    name, address = name_of(job.domain), section.get('address', '')
    neighbours, floor_bytes = guests(), node.floor_bytes(folder)
    node.require_memory(node.size_bytes(section['memory']))
    file = folder / f'{job.domain}.xml'
    definition = ElementTree.parse(file).getroot()
    isolate(definition, job.domain, folder)
    ElementTree.register_namespace('qemu', QEMU.strip('{}'))
    file.write_bytes(ElementTree.tostring(definition))
    folder.chmod(0o711)
    if TPM_HOOK.exists():
        run('env', f'OCF_RESKEY_config={file}', TPM_HOOK, 'pre-start', name, folder)
    with subprocess.Popen(['unshare', '--net', 'sh', '-c', 'echo; exec cat'], stdin=subprocess.PIPE,
                          stdout=subprocess.PIPE) as namespace:
        if not namespace.stdout or not namespace.stdout.readline():
            raise Failure('cannot create a network namespace')
        run('virsh', 'create', '--paused', file, seconds=300)
        inside = connect(definition, namespace.pid, address)
        began = time.monotonic()
        run('virsh', 'resume', name)
        while not (how := answer(name, inside, address, section.get('watch_port', '0'))):
            if time.monotonic() - began > seconds:
                raise Failure(f'the guest did not answer within {seconds} s', 'boot')
            if job.token == node.SCHEDULED and guests() - neighbours:
                raise Failure('another VM has arrived, and may need the memory', 'cancelled')
            node.require_room(folder.parent, floor_bytes)
            time.sleep(0.5)
        return how, time.monotonic() - began


def places(domain: str, folder: Path) -> dict[Path, Path]:
    """Where the copy may be, by LUN."""
    return {**{lun: lun / outcome.FOLDER / f'copy.{domain}' for lun in node.luns()}, folder.parent: folder / FOLDER}


def choose_place(job: Job, backup: repository.Backup) -> Path:
    if node.spare_bytes(job.folder.parent) >= int(backup.tags.get('bytes', 0)):
        return job.folder / FOLDER
    lun, place = max(places(job.domain, job.folder).items(), key=lambda item: node.spare_bytes(item[0]))
    outcome.folder_on(lun)
    return place


def drill(job: Job, backup_id: str, seconds: str) -> list[object]:
    """Returns how the guest has answered, and the milliseconds of the restore and of the boot."""
    began = time.monotonic()
    backup = repository.find(job.domain, backup_id)
    with node.claim_memory(job.token, int(backup.tags.get('memory', 0))):
        folder = choose_place(job, backup)
        manifest = download.sparse_copy(job, backup, folder)
        relocate(folder / f'{job.domain}.xml', manifest['folder'], folder)
        restore_seconds = time.monotonic() - began
        how, boot_seconds = boot(job, folder, manifest['section'], int(seconds))
    discard(job.domain, job.folder)
    if not node.is_read_only():
        repository.restic(*backup.store_options('drill'), '--stdin', '--stdin-filename', 'drill.txt',
                          text=f'answered ({how}) after {boot_seconds:.1f} s\n')
    record = Record.load(job.folder)
    record.drill_time = int(time.time())
    record.save(job.folder)
    return [how, int(restore_seconds * 1000), int(boot_seconds * 1000)]


def discard(domain: str, folder: Path) -> None:
    copies = [place for place in places(domain, folder).values() if place.exists()]
    if not copies:
        return
    succeeds('virsh', 'destroy', str(uuid_of(domain)), seconds=20)
    if node.live_status(name_of(domain)) is not None:
        raise Failure(f'libvirt cannot stop {name_of(domain)}')
    node.remove(ROOT / f'var/lib/libvirt/swtpm/{uuid_of(domain)}')
    for place in copies:
        node.remove(place)
