#!/bin/sh
# The disk of the case `stock`: Debian with the installer's tasks "standard" and "SSH server", in
# French, with GRUB, an initramfs and ifupdown. mmdebstrap makes it; the installer does not run.
#
#	tests/lab/stock/image.sh 12|13 FILE [SCRIPT]
#
# With SCRIPT, which runs inside the system, the disk gets no boot loader: QEMU has to load
# FILE.kernel and FILE.initrd.
# Its kernel is that of the last point release, so that a security update is due. Needs root.
set -eu
umask 022
PATH=$PATH:/usr/sbin
case $1 in
12) suite=bookworm ;;
13) suite=trixie ;;
*) exit 2 ;;
esac
disk=$2
root=${disk%/*}/root
uuid=$(cat /proc/sys/kernel/random/uuid)
# For the sake of emulation: backends/lab/machine.c has the reasons.
options="console=ttyS0 mitigations=off norandmaps systemd.default_timeout_start_sec=300 \
sysctl.kernel.sched_rt_runtime_us=70000 sysctl.kernel.sched_rt_period_us=100000 \
sysctl.kernel.sched_rr_timeslice_ms=4"

inside() { chroot "$root" env -i PATH=/usr/sbin:/usr/bin "$@"; }

install_packages()
{
	rm -rf --one-file-system "$root"
	"$(dirname "$0")/sources.sh" $suite | mmdebstrap --mode=root --variant=standard \
		--skip=cleanup/apt/lists --aptopt='APT::Install-Recommends "true"' \
		--include=task-ssh-server,locales,grub-pc,initramfs-tools,busybox,zstd,ifupdown \
		--include=console-setup,lvm2,pciutils,usbutils,os-prober,e2fsprogs \
		--include=linux-image-amd64/$suite --dpkgopt=force-unsafe-io $suite "$root" -
}

configure()
{
	rm "$root/etc/apt/apt.conf.d/99mmdebstrap" "$root/etc/dpkg/dpkg.cfg.d/99mmdebstrap"
	echo "UUID=$uuid / ext4 errors=remount-ro 0 1" >"$root/etc/fstab"
	printf '%s\n' 'search site.test' 'nameserver 192.168.1.1' >"$root/etc/resolv.conf"
	echo 'fr_FR.UTF-8 UTF-8' >"$root/etc/locale.gen"
	inside locale-gen
	inside update-locale LANG=fr_FR.UTF-8
	ln -sf /usr/share/zoneinfo/Europe/Paris "$root/etc/localtime"
	echo 'grub-pc grub-pc/install_devices multiselect /dev/sda' | inside debconf-set-selections
	sed -i "/^GRUB_CMDLINE_LINUX=/s/=.*/=\"$options\"/" "$root/etc/default/grub"
	mkdir -p "$root/root/.ssh"
}

make_disk()
{
	rm -f "$disk.new"
	truncate -s 16G "$disk.new"
	echo 'start=1MiB, type=linux, bootable' | sfdisk -q "$disk.new"
	mke2fs -q -t ext4 -U "$uuid" -d "$root" \
		-E offset=1048576,lazy_itable_init=0,lazy_journal_init=0 "$disk.new" 16383M
}

# make_bare_disk SCRIPT
make_bare_disk()
{
	inside sh -e <"$1"
	cp "$root/vmlinuz" "$disk.kernel"
	cp "$root/initrd.img" "$disk.initrd"
	echo "root=UUID=$uuid ro quiet $options" >"$disk.options"
	make_disk
}

# GRUB installs itself in one boot, because it asks the kernel about the disk.
make_grub_disk()
{
	cat >"$root/first-boot" <<-'EOF'
	#!/bin/sh
	export PATH=/usr/sbin:/usr/bin
	mount -o remount,rw / && rm /first-boot && grub-install /dev/sda && update-grub &&
		sync && echo 'GRUB is installed'
	echo u >/proc/sysrq-trigger
	sleep 2
	reboot -ff
	EOF
	chmod 755 "$root/first-boot"
	make_disk
	timeout 1800 qemu-system-x86_64 -machine q35 -m 1024 -nodefaults -display none -no-reboot \
		-serial "file:$disk.log" -device virtio-scsi-pci -device scsi-hd,drive=disk \
		-drive "if=none,id=disk,file=$disk.new,format=raw,cache=unsafe" \
		-kernel "$root/vmlinuz" -initrd "$root/initrd.img" \
		-append "root=UUID=$uuid init=/first-boot quiet panic=1 $options"
	grep -q 'GRUB is installed' "$disk.log" || { tail "$disk.log"; exit 1; }
}

mkdir -p "${disk%/*}"
install_packages
configure
if [ $# -gt 2 ]; then make_bare_disk "$3"; else make_grub_disk; fi
mv "$disk.new" "$disk"
rm -rf --one-file-system "$root"
