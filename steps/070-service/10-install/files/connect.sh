#!/bin/sh
# Written by bascule (service/install).
# After a boot, keeps trying until this node has had every LUN on every path. From then on, iscsid
# and multipathd restore what is lost. Only sysfs counts: once any session exists, iscsiadm's exit
# code hides the logins that have failed.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
# Its lines are "iscsi NUMBER IQN PORTAL PORT LUN" and "attached - WWID - - LUN".
list=/etc/bascule/storage
maps=/etc/multipath/conf.d
run=/run/bascule/connect

# value FILE: sets $value to its first line.
value()
{
	value=
	{ read -r value <"$1"; } 2>/dev/null
	[ -n "$value" ]
}

# attempt KEY COMMAND…: a command may hang for as long as its storage server is away. So nobody
# waits for it, and a lock allows one at a time.
attempt()
(
	exec </dev/null 9>>"$run/$1"
	shift
	! flock -n 9 || { "$@" >/dev/null & }
)

# map_find WWID: sets $map to the sysfs folder of its multipath map.
map_find()
{
	for map in /sys/block/dm-*; do
		value "$map/dm/uuid"
		case $value in mpath-[23]"${1#eui.}") return 0 ;; esac
	done
	return 1
}

# disk_announce DISK: udev and multipathd give up on a disk that was not ready when it appeared.
disk_announce()
{
	echo 1 >"/sys/block/$1/device/rescan"
	udevadm trigger --action=add --settle "/sys/block/$1"
}

# disk_is_ready DISK: true if it has a size and a persistent name, or is part of its map. A disk
# that has just appeared gets until the next round.
disk_is_ready()
{
	value "/sys/block/$1/device/wwid"
	wwid=${value#naa.}
	if ! value "/sys/block/$1/size" || [ "$value" = 0 ]; then
		false
	elif [ -e "$maps/bascule-$wwid.conf" ] ||
		[ -e "$maps/bascule-attached-${wwid#eui.}.conf" ]; then
		map_find "$wwid" && [ -e "$map/slaves/$1" ] && return
		attempt multipathd systemctl start multipathd
	else
		for link in /dev/disk/by-id/scsi-* /dev/disk/by-id/wwn-*; do
			# shellcheck disable=SC3013 # dash has -ef
			[ ! "$link" -ef "/dev/$1" ] || return 0
		done
	fi
	case $announced in
	*" $1 "*) attempt "$1" disk_announce "$1" ;;
	*) appeared="$appeared$1 " ;;
	esac
	return 1
}

# Sets $session to the sysfs folder of the path's session.
session_find()
{
	for session in /sys/class/iscsi_session/session*; do
		connection=/sys/class/iscsi_connection/connection${session##*session}:0
		value "$session/targetname" && [ "$value" = "$iqn" ] &&
			value "$connection/persistent_address" && [ "$value" = "$address" ] &&
			value "$session/ifacename" && [ "$value" = "$iface" ] && return
	done
	return 1
}

# In place of a LUN that it does not serve yet, an array may show a device that is no disk. A scan
# would leave that alone.
session_scan()
{
	for device in "$session"/device/target*/*:*:*:"$number"; do
		[ ! -e "$device" ] || [ -e "$device/driver" ] || echo 1 >"$device/delete"
	done
	iscsiadm -m session -r "${session##*session}" --rescan
}

path_is_ready()
{
	if ! session_find; then
		case $address in *:*) portal=[$address]:$port ;; *) portal=$address:$port ;; esac
		attempt "$iqn,$address,$iface" \
			iscsiadm -m node -T "$iqn" -p "$portal" -I "$iface" -l
		return 1
	fi
	value "$session/state" && [ "$value" = LOGGED_IN ] || return
	for disk in "$session"/device/target*/*:*:*:"$number"/block/*; do
		[ -e "$disk" ] || continue
		disk_is_ready "${disk##*/}"
		return
	done
	attempt "${session##*/}" session_scan
	return 1
}

# Each of open-iscsi's records for the portal is a path. A target that `apply` has not connected has
# none.
iscsi_is_ready()
{
	ready=yes
	for folder in /etc/iscsi/nodes /var/lib/iscsi/nodes; do
		for record in "$folder/$iqn/$address,$port" "$folder/$iqn/$address,$port",*/*; do
			grep -qsx 'node.startup = automatic' "$record" || continue
			iface=${record##*/}
			[ "$iface" != "$address,$port" ] || iface=default
			path_is_ready || ready=no
		done
	done
	[ $ready = yes ]
}

# A scan only adds disks. It would reset the link of a SATA port.
adapters_scan()
{
	for host in /sys/class/scsi_host/host*; do
		value "$host/proc_name"
		case $value in ahci | ata_* | [ps]ata_* | iscsi_tcp) continue ;; esac
		[ ! -e "$host/scan" ] || echo '- - -' >"$host/scan"
	done
}

# attached_is_ready WWID: true if it has as many paths as `apply` has recorded. A single cable may
# stay broken for weeks, so the scans become rare once a path works.
attached_is_ready()
{
	[ -e "$maps/bascule-attached-$1.conf" ] || return 0
	paths=0
	for disk in /sys/block/sd*; do
		value "$disk/device/wwid" && [ "${value#*.}" = "$1" ] || continue
		! disk_is_ready "${disk##*/}" || paths=$((paths + 1))
	done
	value "/var/lib/bascule/proof/paths-$1"
	# shellcheck disable=SC2086 # a list of names
	set -- $value
	[ $paths -eq 0 ] || [ $paths -lt $# ] || return 0
	[ $paths -gt 0 ] && [ $((round % 6)) -ne 0 ] || scan=yes
	return 1
}

missing_add()
{
	case "$missing, " in
	*", $1, "*) ;;
	*) missing="$missing, $1" ;;
	esac
}

mkdir -p $run
round=0 connected='' appeared='' reported=''
while [ -r $list ]; do
	missing='' scan=no announced=" $appeared"
	# A path that has worked is left alone: `apply` may be removing its LUN.
	while read -r kind number iqn address port name; do
		key="<$number $iqn $address>"
		case $connected in *"$key"*) continue ;; esac
		case $kind in
		iscsi) iscsi_is_ready || { missing_add "$name ($address)" && continue; } ;;
		attached) attached_is_ready "$iqn" || { missing_add "$name" && continue; } ;;
		esac
		connected=$connected$key
	done <$list
	[ -n "$missing" ] || break
	[ "$missing" = "$reported" ] || echo "waiting for ${missing#, }"
	reported=$missing
	echo "${missing#, }" >$run/state
	[ $scan = no ] || attempt adapters adapters_scan
	round=$((round + 1))
	sleep $((round < 30 ? 2 : 10))
done
rm -f $run/state
echo 'every LUN is connected on every path'
