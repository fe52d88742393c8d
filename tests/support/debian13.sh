# Programs of Debian 13 for tests on another release. Needs mmdebstrap and a Debian mirror.
# shellcheck shell=sh

# debian13_extract FOLDER PACKAGE,… [SUITE]: unpacks the packages and their dependencies there, unless that is done
debian13_extract()
{
	[ ! -d "$1" ] || return 0
	mkdir -p "${1%/*}" && rm -rf "$1.new" &&
		mmdebstrap --quiet --mode=chrootless --variant=extract --include="$2" "${3:-trixie}" "$1.new" &&
		chmod 755 "$1.new" && mv "$1.new" "$1"
}

# A script for `sh -ec` in new mount, UTS and PID namespaces. It runs COMMAND as the node NAME, with the programs of
# FOLDER, and with etc, run and var from NODES/NAME. NODES and SHARED have the same paths inside.
# Arguments: FOLDER SHARED NAME NODES COMMAND…
# shellcheck disable=SC2016,SC2034 # for another shell
debian13_node='
	debian=$1 shared=$2 nodes=$4 own=$4/$3
	hostname "$3"
	shift 4
	mkdir -p "$own/root" && cd "$own/root"
	mkdir -p usr etc run var dev proc sys tmp ".$shared" ".$nodes"
	chmod 1777 tmp
	for link in bin sbin lib lib64; do ln -sfn usr/$link $link; done
	mount --bind -o ro "$debian/usr" usr
	for part in etc run var; do mount --bind "$own/$part" $part; done
	for part in "$shared" "$nodes"; do mount --bind "$part" ".$part"; done
	mount -t tmpfs dev dev
	mkdir -m 1777 dev/shm
	for device in null zero urandom random; do : >dev/$device && mount --bind /dev/$device dev/$device; done
	mount -t proc proc proc
	mount -t sysfs -o ro sys sys
	exec chroot . "$@"'
