#!/bin/bash
# [DEBIAN_SUITE=bookworm] minimal-root.sh COMMAND…
# Runs the command in a minimal Debian 13, as an ordinary user with sudo and an empty environment. That user has an
# unbuilt copy of the files that git tracks here; the logs of its tests are copied back.
# Needs root, mmdebstrap, a Debian mirror and 4 GiB of memory.
#
# The installation is a tmpfs in a private mount namespace, so the kernel frees it when the command ends.
# This script deletes no file, and therefore cannot delete one through a mount.
set -eu
umask 022
home=/home/tester

# install_debian ROOT
install_debian()
{
	mount -t tmpfs -o mode=755 minimal-root "$1"
	mmdebstrap --quiet --mode=root --variant=minbase --skip=cleanup/apt/lists --include=sudo \
		"${DEBIAN_SUITE:-trixie}" "$1" </dev/null
	cp /etc/hosts "$1/etc/"
	ln -s ../proc/self/mounts "$1/etc/mtab" # as at a first boot
	# Packages must not start their services: the network is that of this machine.
	printf '#!/bin/sh\nexit 101\n' >"$1/usr/sbin/policy-rc.d"
	chmod 755 "$1/usr/sbin/policy-rc.d"
}

# add_user ROOT
add_user()
{
	chroot "$1" useradd --create-home --shell /bin/bash tester
	printf '%s\n' 'Defaults !fqdn' 'tester ALL=(ALL:ALL) NOPASSWD: ALL' >"$1/etc/sudoers.d/tester"
	mkdir "$1$home/bascule"
	git ls-files -z | tar -c --null -T - .git | tar -x -C "$1$home/bascule"
	chroot "$1" chown -R tester: $home
}

# enter ROOT. After a mere chroot, the tests could not create user namespaces.
enter()
{
	local shared=$PWD
	cd "$1"
	mount -t proc proc proc
	mount -t sysfs -o ro sysfs sys
	mount -t devpts -o newinstance,gid=5,mode=620,ptmxmode=666 devpts dev/pts
	mount -t tmpfs shm dev/shm
	mkdir -p old-root root/checkout
	mount --bind "$shared" root/checkout
	pivot_root . old-root
	hash -r
	umount --lazy /old-root
	cd $home/bascule
}

if [ $# = 0 ] || [ "$(id -u)" != 0 ]; then
	echo 'usage, as root: minimal-root.sh COMMAND…' >&2
	exit 2
fi
export PATH=/usr/sbin:/usr/bin:/sbin:/bin

# The script starts itself again as process 1 of the new namespaces.
if [ $$ != 1 ] || [ -z "${BASCULE_MINIMAL_ROOT:-}" ]; then
	root=$(mktemp -d)
	trap 'rmdir "$root"' EXIT
	BASCULE_MINIMAL_ROOT=$root unshare --mount --propagation private --pid --mount-proc --kill-child "$0" "$@"
	exit
fi

install_debian "$BASCULE_MINIMAL_ROOT"
add_user "$BASCULE_MINIMAL_ROOT"
enter "$BASCULE_MINIMAL_ROOT"
# Without exec: this shell reaps the daemons that tests leave behind.
status=0
setpriv --reuid=tester --regid=tester --init-groups \
	env -i HOME=$home USER=tester LOGNAME=tester PATH=/usr/local/bin:/usr/bin:/bin "$@" || status=$?
find tests -name '*.trs' | while read -r result; do
	cp --parents "$result" "${result%.trs}.log" /root/checkout
done
exit $status
