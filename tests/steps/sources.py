"""sources.py FOLDER: tests export.py and choose.py of vm/disk. Leaves sample sources in FOLDER/good for import.test."""
import contextlib
import io
import os
import random
import shutil
import subprocess
import sys
import tarfile
import unittest
from pathlib import Path
from unittest import mock

from exports import BIOS_BOOT, BLANK, DATA, EFI, LINUX, NTFS, OVF, gpt_disk, item, mbr_disk, write_image, write_ova

FILES = Path(__file__).resolve().parents[2] / 'steps/100-vm/10-disk/files'
PROGRAMS = {name: compile((FILES / f'{name}.py').read_text(), name, 'exec') for name in ('export', 'choose')}
TOP = Path(sys.argv.pop())
CODE = b'\x33\xc0\x8e\xd0'
HYPERV_DISKS = Path('hyperv/Virtual Hard Disks')
VMX = '''guestOS = "windows9-64"
firmware = "efi"
uefi.secureBoot.enabled = "TRUE"
scsi0.virtualDev = "pvscsi"
scsi0:0.present = "TRUE"
scsi0:0.fileName = "web.vmdk"
scsi0:1.present = "FALSE"
sata0:1.present = "TRUE"
sata0:1.deviceType = "cdrom-image"
sound.present = "TRUE"
ethernet0.present = "TRUE"
ethernet0.generatedAddress = "00:0c:29:00:00:01"
'''


def run(program, *arguments, rows=''):
    """Runs it in this process, which is several times faster."""
    output = io.StringIO()
    with mock.patch.multiple(sys, argv=[program, *arguments], stdin=io.StringIO(rows), stdout=output), \
            mock.patch('resource.setrlimit'), contextlib.suppress(SystemExit):
        exec(PROGRAMS[program], {'__name__': '__main__'})
    return output.getvalue()


def imported(name, *keys):
    rows = run('export', 'read', os.path.abspath(name))
    return rows if 'refuse\t' in rows else run('choose', *keys, rows=rows)


@contextlib.contextmanager
def edited(name, old, new):
    before = Path(name).read_bytes()
    assert old.encode() in before, old
    Path(name).write_bytes(before.replace(old.encode(), new.encode(), 1))
    yield
    Path(name).write_bytes(before)


def setUpModule():
    (TOP / 'good' / HYPERV_DISKS).mkdir(parents=True)
    os.chdir(TOP / 'good')
    write_ova(Path(), b'system\n'.ljust(65536, b'\0'), b'data\n'.ljust(65536, b'\0'))
    write_image(Path('web.vmdk'), bytes(65536), options='subformat=monolithicFlat')
    Path('web.vmx').write_text(VMX)
    write_image(HYPERV_DISKS / 'a.vhd', bytes(65536), 'vpc', 'subformat=fixed')
    write_image(Path('seven.vhd'), mbr_disk(CODE, (7, NTFS)), 'vpc', 'subformat=dynamic')
    os.link('seven.vhd', HYPERV_DISKS / 'b.vhd')
    Path('hyperv/Virtual Machines').mkdir()
    Path('hyperv/Virtual Machines/1.vmcx').touch()
    Path('eleven.iso').write_bytes(bytes(32768) + (b'\1CD001'.ljust(318) + b'MICROSOFT CORPORATION').ljust(2048))


class Sources(unittest.TestCase):
    def setUp(self):
        os.chdir(shutil.copytree(TOP / 'good', TOP / 'work'))
        self.addCleanup(shutil.rmtree, TOP / 'work')

    def has(self, output, *texts):
        for text in texts:
            self.assertIn(text, output.replace('\t', ' '))

    def refused(self, name, why):
        self.has(imported(name), 'refuse ' + why)

    def test_detection(self):
        for disk, keys, *wanted in [
            (mbr_disk(CODE, (7, NTFS), (0x83, BLANK)), '', 'os=linux', 'bus=virtio', '=bios'),
            (mbr_disk(CODE, (7, BLANK)), '', 'os=linux'),
            (mbr_disk(CODE, (7, NTFS)), 'bus=sas secure_boot=windows', 'bus=sas', '=q35', 'note firmware uefi'),
            (gpt_disk(CODE, (EFI, BLANK), (DATA, NTFS)), '', 'os=windows', '=uefi', '=q35', 'bus=sata'),
            (gpt_disk(b'', (DATA, NTFS.replace(b'NTFS    ', b'-FVE-FS-'))), '', 'os=windows', 'note bitlocker'),
            (gpt_disk(b'', (EFI, BLANK), (LINUX, BLANK)), '', 'os=linux', '=uefi', '=i440fx', 'bus=virtio'),
            (gpt_disk(CODE, (BIOS_BOOT, BLANK), (EFI, BLANK), (LINUX, BLANK)), '', '=bios'),
        ]:
            Path('disk').write_bytes(disk)
            self.has(run('choose', *keys.split(), rows='disk\tdisk\t-\tdisk\t-'), *wanted)

    def test_vmx(self):
        self.has(imported('web.vmx'), 'os=windows', '=uefi', 'secure_boot=on', 'bus=sata', 'macs=00:0c:29:00:00:01',
                 'note dropped CD sata0:1, sound', 'note controller pvscsi')
        self.has(imported('web.vmx', 'firmware=bios', 'used=00:0C:29:00:00:01'), 'boot=off', 'macs=-', 'note mac')

    def test_hyperv(self):
        self.has(imported('hyperv'), 'disk.img vpc Virtual Hard Disks/b.vhd', 'disk.2.img', 'bus=ide', 'disks-only')
        shutil.copy('seven.vhd', HYPERV_DISKS)
        self.refused('hyperv', 'boot')
        with open(HYPERV_DISKS / 'seven.vhd', 'r+b') as file:
            file.seek(63)  # its type
            file.write(b'\4')
        self.refused('hyperv', 'checkpoints Virtual Hard Disks/seven.vhd')
        os.truncate(HYPERV_DISKS / 'seven.vhd', 8192)
        self.refused('hyperv', 'cut Virtual Hard Disks/seven.vhd')
        (HYPERV_DISKS / 'b_1.AVHDX').touch()
        self.refused('hyperv', 'checkpoints Virtual Hard Disks/b_1.AVHDX')
        Path('hyperv/Virtual Machines/2.vmcx').touch()
        self.refused('hyperv', 'several')
        self.refused('.', 'unknown')

    def test_bad_ovf(self):
        os.symlink('../good/data.vmdk', 'link.vmdk')
        for old, new, why in [
            ('data.vmdk', 'gone.vmdk', 'missing gone.vmdk'),
            ('data.vmdk', '../good/data.vmdk', 'outside'),
            ('data.vmdk', '%2e%2e/good/data.vmdk', 'outside'),
            ('data.vmdk', f'{TOP}/good/data.vmdk', 'outside'),
            ('data.vmdk', 'link.vmdk', 'outside link.vmdk'),
            ('data.vmdk', 'two&#10;lines', 'missing two?lines'),
            ('data.vmdk', 'web.vmx', 'invalid web.vmx'),
            ('<File ', '<File ovf:size="9999999" ', 'cut data.vmdk'),
            ('<File ', '<File ovf:compression="gzip" ', 'packed data.vmdk'),
            ('<Disk ', '<Disk ovf:parentRef="d1" ', 'checkpoints'),
            ('ovf:fileRef="f2"', 'ovf:capacity="65" ovf:capacityAllocationUnits="byte * 2^40"', 'limit'),
            ('<References>', '<VirtualSystem/><References>', 'several'),
            ('<References>', '<EncryptionSection/><References>', 'encrypted'),
            ('<References>', '<TrustedPlatformModule type="v2_0"/><References>', 'tpm'),
            ('<References>', '<a>' * 40, 'limit'),
            ('<References>', ' ' * (4 << 20), 'limit app.ovf'),
            ('<Envelope', '<!DOCTYPE Envelope><Envelope', 'invalid app.ovf: <!DOCTYPE>'),
            ('<Item>', item(ResourceType=1, ResourceSubType='vmware.vtpm') + '<Item>', 'tpm'),
            ('<Item>', item(ResourceType=17) * 15 + '<Item>', 'limit disks'),
            ('<Item>', item(ResourceType=10) * 10 + '<Item>', 'limit NICs'),
        ]:
            with edited('app.ovf', old, new):
                self.refused('app.ovf', why)

    def test_bad_vmx(self):
        for name, old, new, why in [
            ('web.vmx', 'sound', 'vtpm', 'tpm'),
            ('web.vmx', 'guestOS', 'encryption.keySafe', 'encrypted'),
            ('web.vmx', 'guestOS', 'checkpoint.vmState', 'checkpoints'),
            ('web.vmdk', '"web-flat', '"../good/web-flat', 'outside ../good/web-flat.vmdk'),
            ('web.vmdk', ' "web-flat', '\n"../good/web-flat', 'invalid web.vmdk'),
            ('web.vmdk', 'RW 128', 'RW 129', 'cut web-flat.vmdk'),
            ('web.vmdk', 'FLAT', 'SPARSE', 'invalid web-flat.vmdk'),
            ('web.vmdk', 'parentCID=ffffffff', 'parentCID=12345678', 'checkpoints web.vmdk'),
            ('web.vmdk', 'ddb.adapterType', 'encryption.data', 'encrypted web.vmdk'),
        ]:
            with edited(name, old, new):
                self.refused('web.vmx', why)

    def test_disks_that_name_other_files(self):
        with open('data.vmdk', 'r+b') as file:
            file.seek(12)  # its capacity
            file.write(bytes(8))
        self.refused('app.ovf', 'invalid data.vmdk\n')
        for options, why in [('vmdk -F vmdk -b system.vmdk', 'checkpoints'), ('qcow2 -o data_file=other', 'outside'),
                             ('qcow2 -F vmdk -b system.vmdk', 'checkpoints')]:
            subprocess.run(f'qemu-img create -q -f {options} data.vmdk 64K'.split(), check=True)
            self.refused('app.ovf', why + ' data.vmdk')

    def test_bad_ova(self):
        for names, kind, why in [(['../x'], tarfile.REGTYPE, 'outside'), (['link'], tarfile.SYMTYPE, 'outside link'),
                                 (['b.ovf'], tarfile.REGTYPE, 'several'), (['app.mf'], tarfile.REGTYPE, 'invalid'),
                                 (map(str, range(256)), tarfile.REGTYPE, 'limit files')]:
            with tarfile.open(shutil.copy('app.ova', 'bad.ova'), 'a') as archive:
                for entry in map(tarfile.TarInfo, names):
                    entry.type = kind
                    archive.addfile(entry)
            self.refused('bad.ova', why)
        os.truncate('app.ova', os.path.getsize('app.ova') - 20480)
        self.refused('app.ova', 'cut data.vmdk')

    def test_proxmox(self):
        Path('100.conf').write_text('ide2: none,media=cdrom\nscsi0: lvm:vm-100-disk-0,size=8G\n[old]\nscsi0: x:y\n')
        self.refused('100.conf', 'proxmox lvm:vm-100-disk-0\n')
        self.refused(shutil.copy('100.conf', 'dump.vma.zst'), 'vma')

    def test_any_damage_gets_an_answer(self):
        choices = random.Random(1)
        for _ in range(60):
            at = choices.randrange(len(OVF))
            Path('app.ovf').write_text(OVF[:at] + choices.choice(['', '-', '9' * 30, '/', '²']) + OVF[at + 1:])
            self.assertRegex(run('export', 'read', 'app.ovf'), r'^(disk|refuse)\t')


unittest.main()
