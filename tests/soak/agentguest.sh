#!/bin/sh
# agentguest.sh FOLDER ADDRESS/PREFIX: a small Debian 12 with QEMU's guest agent, on two disks:
# boot.vhdx and root.vmdk. It has SysV init, which starts quickly and ignores the power button.
# Needs root, mmdebstrap, syslinux and mtools.
set -eu
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT
root=$work/root
chmod 755 "$work"
mmdebstrap --quiet --variant=essential --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/doc/*' \
	--dpkgopt='path-exclude=/usr/share/locale/*' --dpkgopt='path-exclude=/usr/share/man/*' \
	--include=tiny-initramfs,linux-image-cloud-amd64,sysvinit-core,qemu-guest-agent,iproute2,mount bookworm "$root"
version=$(ls "$root/lib/modules")
chroot "$root" mktirfs -m no -M no --include-modules=virtio_pci,virtio_blk,virtio_net,virtio_console \
	-o /boot/initrd "$version"
cat >"$root/etc/inittab" <<END
id:2:initdefault:
fs::sysinit:/bin/sh -c "mount -t sysfs sys /sys; mount -t tmpfs run /run; kill -USR1 1"
ip::sysinit:/bin/sh -c "ip address add $2 dev eth0; ip link set eth0 up"
ga:2:respawn:/bin/sh -c "exec qemu-ga -p /dev/vport*p1"
l0:0:wait:/bin/sh -c "mount -o remount,ro /; echo shut down in order; poweroff -f -d"
END
options='console=ttyS0 quiet no_timer_check nosoftlockup cryptomgr.notests mitigations=off'
echo "default vmlinuz initrd=initrd root=/dev/vdb rw $options" >"$work/syslinux.cfg"
mkfs.fat -C "$work/boot" 32768 >/dev/null
syslinux "$work/boot"
mcopy -i "$work/boot" "$root/boot/vmlinuz-$version" ::vmlinuz
mcopy -i "$work/boot" "$root/boot/initrd" "$work/syslinux.cfg" ::
rm -rf "${root:?}/boot" "$root/lib/modules"
mke2fs -q -t ext4 -d "$root" "$work/disk" 200M
mkdir -p "$1"
qemu-img convert -f raw -O vhdx "$work/boot" "$1/boot.vhdx"
qemu-img convert -f raw -O vmdk "$work/disk" "$1/root.vmdk"
