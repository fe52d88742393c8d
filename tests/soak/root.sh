#!/bin/sh
# Builds the nodes' read-only root and the demo guest, unless the cache has them, and prints their two folders.
# The root must never have sbd, open-iscsi, dlm or chrony: they would act on the host's kernel.
#
#	[BED_PACKAGES='PACKAGE…'] root.sh CACHE
set -eu
umask 022

source=$(cd "$(dirname "$0")/../../lab/guest" && pwd)
suite=trixie
packages='systemd-sysv dbus libpam-systemd openssh-server iproute2 iputils-ping fping procps psmisc ethtool
	nftables python3 libxml2-utils libvirt-daemon-system libvirt-clients libvirt-daemon-driver-qemu
	qemu-system-x86 qemu-utils corosync pacemaker pacemaker-cli-utils python3-pacemaker resource-agents
	fence-agents-common wireguard-tools wireguard-go restic libnbd-bin swtpm swtpm-tools ovmf cloud-image-utils'

digest() { sha256sum | cut -c1-16; }

# extend ROOT COPY: makes a copy that also has $BED_PACKAGES. cloud-init runs only where a case enables it.
extend()
{
	rm -rf --one-file-system "$2.new"
	cp -a "$1" "$2.new"
	printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$2.new/usr/sbin/policy-rc.d"
	install -D -m 644 /dev/null "$2.new/etc/cloud/cloud-init.disabled"
	DEBIAN_FRONTEND=noninteractive unshare --pid --kill-child --mount-proc="$2.new/proc" chroot "$2.new" sh -ec \
		"apt-get -qq update; apt-get -qq install --no-install-recommends $BED_PACKAGES; apt-get clean"
	rm "$2.new/usr/sbin/policy-rc.d"
	mv "$2.new" "$2"
}

root=$1/soak/root-$(echo "$suite $packages" | digest)
# lab/build.sh keeps the guest under the same name.
guest=$1/lab/guest-$(cat "$source/build.sh" "$source/init.c" "$source/kernel.config" | digest)

mkdir -p "$1/soak"
exec 9>"$1/soak/lock"
flock 9
if [ ! -d "$root" ]; then
	echo "Building the nodes' root in $root" >&2
	rm -rf --one-file-system "$root.new"
	unshare --mount mmdebstrap --quiet --mode=root --variant=minbase --format=directory --dpkgopt=force-unsafe-io \
		--dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' \
		--dpkgopt='path-exclude=/usr/share/locale/*' --aptopt='Acquire::Languages "none"' \
		--include="$packages" $suite "$root.new" >&2
	mv "$root.new" "$root"
fi
if [ -n "${BED_PACKAGES:-}" ]; then
	plain=$root root=$root-$(echo "$BED_PACKAGES" | digest)
	[ -d "$root" ] || extend "$plain" "$root" >&2
fi
for program in sbd iscsid dlm_controld chronyd; do
	[ -e "$root/usr/sbin/$program" ] || continue
	echo "root.sh: $root has $program, which must not run in a container" >&2
	exit 1
done
if [ ! -s "$guest/initrd" ]; then
	echo "Building the demo guest in $guest" >&2
	"$source/build.sh" "$guest" >&2
fi
printf '%s\n' "$root" "$guest"
