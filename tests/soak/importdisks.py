#!/usr/bin/env python3
"""Builds the sources for the cases of imports.py from Debian 13's packages, unless the cache has them, and prints
their folder. Needs root, a Debian mirror, syslinux, mtools and xorriso.
Only the cloud image and the guest with an agent have virtio drivers.
With a folder as its argument, it writes only the cloud image and the installer's ISO, into that folder."""
import fcntl
import hashlib
import lzma
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from bed import CACHE, HERE

sys.path.append(str(HERE.parent / 'support'))
import exports  # noqa: E402

ADDRESSES = {'seven': '192.0.2.231', 'app': '192.0.2.232', 'eleven': '192.0.2.233', 'cloud': '192.0.2.234',
             'wall': '192.0.2.235', 'agent': '192.0.2.236'}
BOOT = CACHE / 'soak/import-boot-2'
CLOUD = CACHE / 'soak/import-cloud-2'
OPTIONS = 'console=ttyS0 quiet no_timer_check nosoftlockup cryptomgr.notests mitigations=off'
VMX = '''uuid.bios = "56 4d 01 02 03 04 05 06-07 08 09 0a 0b 0c 0d 0e"
scsi0.virtualDev = "pvscsi"
scsi0:0.present = "TRUE"
scsi0:0.fileName = "wall.vmdk"
ethernet0.present = "TRUE"
ethernet0.virtualDev = "vmxnet3"
'''


def shell(script, folder):
    subprocess.run(['sh', '-ec', script], cwd=folder, check=True, stdout=sys.stderr)


def debian(root, variant, packages):
    if not root.exists():
        shell(f'''rm -rf --one-file-system {root.name}.new
            unshare --mount mmdebstrap --quiet --mode=root --format=directory --dpkgopt=force-unsafe-io \
                --variant={variant} --include='{packages}' trixie {root.name}.new
            mv {root.name}.new {root.name}''', root.parent)


def add_module(name, modules):
    if name not in modules:
        code = lzma.decompress(next(BOOT.glob(f'usr/lib/modules/**/{name}.ko.xz')).read_bytes())
        for other in re.findall(r'[^,]+', re.search(rb'depends=([^\0]*)', code)[1].decode()):
            add_module(other, modules)
        modules[name] = code


def boot_partition(drivers, option):
    """A FAT file system that boots by syslinux, or by the signed shim and GRUB."""
    modules = {}
    for name in drivers.split():
        add_module(name, modules)
    with tempfile.TemporaryDirectory() as work:
        for number, code in enumerate(modules.values()):
            Path(work, f'{number:02}.ko').write_bytes(code)
        shell(f'''mkdir -p files/EFI/BOOT files/EFI/debian
            cp '{BOOT}/usr/bin/busybox' . && install '{HERE}/importguest.sh' init
            ls busybox init *.ko | ./busybox cpio -o -H newc >files/initrd
            cd files
            cp '{BOOT}'/boot/vmlinuz-* kernel
            cp '{BOOT}/usr/lib/shim/shimx64.efi.signed' EFI/BOOT/BOOTX64.EFI
            cp '{BOOT}/usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed' EFI/BOOT/grubx64.efi
            echo 'linux /kernel {OPTIONS} {option}; initrd /initrd; boot' >EFI/debian/grub.cfg
            echo 'default kernel initrd=initrd {OPTIONS} {option}' >syslinux.cfg
            mformat -C -i ../fat -T 65536 -h 16 -s 32 -H 2048 && mcopy -s -i ../fat * :: && syslinux ../fat''', work)
        return Path(work, 'fat').read_bytes()


def cloud_and_installer(folder):
    """Writes cloud.qcow2 and debian.iso."""
    debian(BOOT, 'extract', 'linux-image-amd64 busybox-static shim-signed grub-efi-amd64-signed syslinux-common '
                            'isolinux debian-installer-13-netboot-amd64')
    debian(CLOUD, 'minbase', 'systemd-sysv udev dbus cloud-init netplan.io iproute2 openssh-server sudo')
    code = (BOOT / 'usr/lib/syslinux/mbr/mbr.bin').read_bytes()
    shell(f"mke2fs -q -t ext4 -d '{CLOUD}' root 640M", folder)
    boot = boot_partition('virtio_blk virtio_net crc32c_generic ext4 isofs', 'system=/dev/vda2')
    cloud = exports.mbr_disk(code, (0x0e, boot), (0x83, (folder / 'root').read_bytes()))
    (folder / 'root').unlink()
    exports.write_image(folder / 'cloud.qcow2', cloud, 'qcow2', 'compat=1.1')
    shell(f'''mkdir cd && cd cd
        cp '{BOOT}'/usr/lib/debian-installer/images/13/amd64/text/debian-installer/amd64/[li]* .
        cp '{BOOT}/usr/lib/ISOLINUX/isolinux.bin' '{BOOT}/usr/lib/syslinux/modules/bios/ldlinux.c32' .
        echo 'default linux initrd=initrd.gz {OPTIONS.partition(" ")[2]} vga=normal fb=false nomodeset' >isolinux.cfg
        xorriso -as mkisofs -quiet -o ../debian.iso -b isolinux.bin -no-emul-boot -boot-info-table .
        cd .. && rm -r cd''', folder)


def build(folder):
    def system(vm, drivers):
        return boot_partition('sd_mod ' + drivers, f'address={ADDRESSES[vm]}')

    cloud_and_installer(folder)
    code, ntfs = (BOOT / 'usr/lib/syslinux/mbr/mbr.bin').read_bytes(), (7, exports.NTFS)
    seven = exports.mbr_disk(code, (0x0e, system('seven', 'ata_piix e1000')), ntfs)
    exports.write_image(folder / 'seven.vhd', seven, 'vpc', 'subformat=dynamic')
    eleven = exports.mbr_disk(b'', (0xef, system('eleven', 'ahci e1000e')), ntfs)
    exports.write_image(folder / 'eleven.vhdx', eleven, 'vhdx', 'subformat=dynamic')
    exports.write_ova(folder, exports.mbr_disk(code, (0x0e, system('app', 'mptsas e1000'))), exports.BLANK)
    shell('gzip -1 -k cloud.qcow2', folder)
    wall = exports.mbr_disk(code, (0x0e, system('wall', 'vmw_pvscsi vmxnet3')))
    exports.write_image(folder / 'wall.vmdk', wall)
    (folder / 'wall.vmx').write_text(VMX)
    shell(f"unshare --mount '{HERE}/agentguest.sh' . {ADDRESSES['agent']}/24", folder)


def sources():
    files = __file__, exports.__file__, HERE / 'importguest.sh', HERE / 'agentguest.sh'
    recipe = b''.join(Path(file).read_bytes() for file in files)
    folder = CACHE / f'soak/import-{hashlib.sha256(recipe).hexdigest()[:16]}'
    folder.parent.mkdir(parents=True, exist_ok=True)
    with open(folder.with_name('import-lock'), 'w') as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not folder.exists():
            new = folder.with_suffix('.new')
            shutil.rmtree(new, ignore_errors=True)
            new.mkdir(parents=True)
            build(new)
            new.rename(folder)
    return folder


if __name__ == '__main__':
    if sys.argv[1:]:
        cloud_and_installer(Path(sys.argv[1]).resolve())
    else:
        print(sources())
