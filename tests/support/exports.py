"""Writes small disks and exports, laid out as Windows, VMware and Hyper-V write them."""
import hashlib
import struct
import subprocess
import tarfile
import uuid

MIB = 1 << 20
NTFS = b'\xeb\x52\x90NTFS    '.ljust(MIB, b'\0')
BLANK = bytes(MIB)
EFI, DATA = 'c12a7328-f81f-11d2-ba4b-00a0c93ec93b', 'ebd0a0a2-b9e5-4433-87c0-68b6b72699c7'
LINUX, BIOS_BOOT = '0fc63daf-8483-4772-8e79-3d69d8477de4', '21686148-6449-6e6f-744e-656564454649'


def mbr_disk(code, *partitions):
    """Each partition is its type and content. With boot code, the first is active."""
    table, content = b'', b''
    for kind, data in partitions:
        active = 0x80 if code and not table else 0
        table += struct.pack('<B3xB3xII', active, kind, (MIB + len(content)) // 512, len(data) // 512)
        content += data
    return (code.ljust(446, b'\0') + table.ljust(64, b'\0') + b'\x55\xaa').ljust(MIB, b'\0') + content


def gpt_disk(code, *partitions):
    """Likewise, with 1 MiB in each partition. The checksums are left out."""
    header = b'EFI PART'.ljust(72, b'\0') + struct.pack('<QII', 2, 128, 128)
    table = b''.join(struct.pack('<16s16xQ88x', uuid.UUID(kind).bytes_le, 2048 * number)
                     for number, (kind, _) in enumerate(partitions, 1))
    head = mbr_disk(code, (0xee, b''))[:512] + header.ljust(512, b'\0') + table
    return head.ljust(MIB, b'\0') + b''.join(data for _, data in partitions)


def write_image(path, data, image_format='vmdk', options='subformat=streamOptimized'):
    raw = path.with_name('content')
    raw.write_bytes(data)
    subprocess.run(['qemu-img', 'convert', '-f', 'raw', '-O', image_format, '-o', options, raw, path], check=True)
    raw.unlink()


def item(**fields):
    return '<Item>' + ''.join(f'<rasd:{name}>{value}</rasd:{name}>' for name, value in fields.items()) + '</Item>'


# The second disk comes first in the text.
OVF = f'''<?xml version="1.0"?>
<Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1"
 xmlns:rasd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_ResourceAllocationSettingData"
 xmlns:vmw="http://www.vmware.com/schema/ovf">
<References><File ovf:id="f2" ovf:href="data.vmdk"/><File ovf:id="f1" ovf:href="system.vmdk"/></References>
<DiskSection><Disk ovf:diskId="d2" ovf:fileRef="f2"/><Disk ovf:diskId="d1" ovf:fileRef="f1"/></DiskSection>
<VirtualSystem ovf:id="app"><OperatingSystemSection vmw:osType="debian12_64Guest"/><VirtualHardwareSection>
{item(InstanceID=1, ResourceType=3, VirtualQuantity=2)}
{item(InstanceID=2, ResourceType=6, ResourceSubType='lsilogicsas', Address=0)}
{item(InstanceID=3, ResourceType=17, Parent=2, AddressOnParent=10, HostResource='ovf:/disk/d2')}
{item(InstanceID=4, ResourceType=17, Parent=2, AddressOnParent=2, HostResource='ovf:/disk/d1')}
{item(InstanceID=5, ResourceType=10, Address='00:50:56:00:00:0A')}
{item(InstanceID=6, ResourceType=15, ElementName='CD/DVD drive 1')}
<vmw:Config vmw:key="firmware" vmw:value="bios"/>
</VirtualHardwareSection></VirtualSystem></Envelope>
'''


def write_ova(folder, system, data):
    """Writes app.ova, and leaves its files beside it."""
    names = ['app.ovf', 'system.vmdk', 'data.vmdk']
    (folder / 'app.ovf').write_text(OVF)
    write_image(folder / 'system.vmdk', system)
    write_image(folder / 'data.vmdk', data)
    sums = [f'SHA256({name})= {hashlib.sha256((folder / name).read_bytes()).hexdigest()}\n' for name in names]
    (folder / 'app.mf').write_text(''.join(sums))
    with tarfile.open(folder / 'app.ova', 'w', format=tarfile.USTAR_FORMAT) as archive:
        for name in ['app.mf', *names]:
            archive.add(folder / name, name)
