#!/bin/sh
# build.sh SUITE FOLDER: makes the kernel and the system disk of the test machine. Needs root and a Debian mirror.
set -eu
# shellcheck source=tests/support/debian13.sh
. "$(dirname "$0")/../support/debian13.sh"
PATH=$PATH:/usr/sbin:/sbin
packages=linux-image-amd64,tiny-initramfs,busybox-static,dash,coreutils,grep,sed,diffutils,mount,util-linux,e2fsprogs
packages=$packages,xfsprogs,gfs2-utils,open-iscsi,targetcli-fb,qemu-utils,qemu-system-x86
debian13_extract "$2/root" $packages "$1"
cd "$2"
for folder in bin sbin lib lib64; do
	[ -e root/$folder ] || ln -s usr/$folder root/$folder
done
mkdir -p root/proc root/sys root/run root/srv root/mnt root/root root/var/lib modules
echo root:x:0:0::/root:/bin/sh >root/etc/passwd
ln -sfn /run root/var/run
version=$(ls root/lib/modules)

# MODULE: unpacks it after those that it needs. Which ones exist depends on the kernel.
module_add()
{
	set -- "$1" "$(find "root/lib/modules/$version" -name "$(echo "$1" | tr _- '??').ko*")"
	[ -n "$2" ] && [ ! -e "modules/$1.ko" ] || return 0
	xz -dcf "$2" >"modules/$1.ko"
	objcopy -R .BTF "modules/$1.ko" # which is slow to verify, as is the signature
	for needed in $(tr '\0' '\n' <"modules/$1.ko" | LC_ALL=C sed -n 's/^depends=//p' | tr , ' '); do
		module_add "$needed"
	done
	echo "$1" >>modules/order
}

rm -f modules/*
for module in crc32c_generic crct10dif_generic crc64_rocksoft_generic virtio_pci virtio_blk ext4 xfs sd_mod iscsi_tcp \
	target_core_file iscsi_target_mod gfs2 null_blk; do
	module_add $module
done

# An emulated processor would spend most of its time on unpacking the kernel and compiling Python.
# OFFSET BYTES: a field of the kernel's boot header
header() { od -An -j "$1" -N "$2" -t "u$2" "root/boot/vmlinuz-$version"; }
tail -c +$((($(header 497 1) + 1) * 512 + $(header 584 4) + 1)) "root/boot/vmlinuz-$version" |
	head -c $(($(header 588 4) - 4)) | zstd -dcq >kernel
chroot root /usr/bin/env -i /usr/bin/python3 -W ignore \
	-c 'import json, socket, subprocess, rtslib_fb, targetcli.ui_root'
mke2fs -q -F -t ext4 -d root system.new 2G >/dev/null
mv system.new system.img
