#!/bin/sh
# Boots one node: its cgroup, cables, namespaces and root, then systemd. power.py runs it inside the bed.
# Cluster daemons try to reset their machine. Never relax what the stage "init" masks or drops.
#
#	boot.sh start NUMBER
set -eu
number=$2 node=hv-$2
cd /run/bed

case $1 in
start)
	echo 0 >"$BED_GROUP/$node/cgroup.procs"
	exec unshare --net "$0" cables "$number"
	;;
cables)
	for net in 1 2 3; do
		ip link add eth$net address "02:00:00:00:0$number:0$net" type veth peer name "$node-$net" netns 1
		bridge="master net$net"
		[ ! -e "unplugged/$node-$net" ] || bridge=
		# shellcheck disable=SC2086 # two words or none
		nsenter -n -t 1 ip link set "$node-$net" $bridge up
	done
	read -r uptime _ </proc/uptime
	exec unshare --mount --uts --ipc --cgroup --pid --time --boottime "-${uptime%.*}" --kill-child \
		"$0" init "$number"
	;;
init)
	mkdir -p "$node/scratch"
	mount -t overlay -o "lowerdir=base,upperdir=$node/upper,workdir=$node/scratch,index=off" root "$node/root"
	cd "$node/root"
	for part in dev run var/lib/apt/lists; do mount -t tmpfs -o mode=755 none $part; done
	mkdir -p dev/pts dev/net dev/disk bed/share bed/power bed/packages old
	for device in null zero full random urandom tty net/tun; do cp -a /dev/$device dev/$device; done
	mount -t devpts -o newinstance,ptmxmode=666,gid=5 pts dev/pts
	ln -s pts/ptmx dev/ptmx
	mount --bind ../disk dev/disk
	ln -s disk/by-id/wwn-0x6001405000000000 dev/sda
	ln -s disk/by-id/wwn-0x6001405000000001 dev/sdb
	ln -s disk/by-id/wwn-0x6001405000000002 dev/sdc
	for part in share power packages; do mount --bind /run/bed/$part bed/$part; done

	mount -t proc proc proc
	for part in sys irq bus fs; do mount --bind -o ro proc/$part proc/$part; done
	for part in sysrq-trigger kmsg kcore; do [ ! -e proc/$part ] || mount --bind dev/null proc/$part; done
	# Plain files cover these three values of the host's kernel.
	cat /proc/sys/kernel/random/uuid >run/boot_id
	mount --bind -o ro run/boot_id proc/sys/kernel/random/boot_id
	for value in panic panic_on_oops; do mount --bind ../$value proc/sys/kernel/$value; done

	mount -t sysfs -o ro sys sys
	mount --bind -o ro sys/class/net ../class/net
	mount --rbind -o ro ../class sys/class
	mount --bind -o ro ../block sys/block
	mount -t cgroup2 none sys/fs/cgroup

	pivot_root . old
	umount -l old
	mount --make-rshared /
	keep=+chown,+dac_override,+dac_read_search,+fowner,+fsetid,+kill,+setgid,+setuid,+setpcap,+net_bind_service
	keep=$keep,+net_broadcast,+net_admin,+net_raw,+ipc_lock,+ipc_owner,+sys_chroot,+sys_ptrace
	keep=$keep,+sys_admin,+audit_write
	exec env -i container=other setpriv --bounding-set=-all,$keep /usr/lib/systemd/systemd </dev/null
	;;
esac
