# Finding the disk of a LUN, and its SCSI reservations.
# shellcheck shell=dash

# $multipath_folder
# An iSCSI LUN with multipath has the file bascule-WWID.conf here, and an attached one bascule-attached-WWID.conf.
multipath_folder=/etc/multipath/conf.d

# lun_mapped
# Sets $lun_map to the multipath map that holds the disk whose sysfs folder is $lun_dir, or to "".
lun_mapped()
{
	for lun_map in "$lun_dir"/holders/dm-*; do
		lun_map=${lun_map##*/}
		first_line "/sys/block/$lun_map/dm/uuid"
		[ "${line#mpath-}" = "$line" ] || return 0
	done
	lun_map=
}

# attached_map WWID
# Sets $disk to the LUN's multipath map, which outlives its paths, and $dev to the map's own name, which never points
# to a single path. Returns 1 if there is no map.
attached_map()
{
	for disk in /sys/block/dm-*; do
		first_line "$disk/dm/uuid"
		case $line in
		mpath-[23]"$1") disk=${disk##*/} dev=/dev/disk/by-id/dm-uuid-$line && return ;;
		esac
	done
	disk=
	return 1
}

# lun_find WWID
# Finds a disk by its WWID alone. Sets $disk (sdb, or dm-0 if multipath joins all its paths), $dev (its
# persistent name) and $paths (the number of separate disks with that WWID). Returns 1 if there is none.
lun_find()
{
	local lun_maps
	! reads_recall "lun_find $1" || return 0
	disk=
	dev=
	paths=0
	lun_maps=
	if [ -e "$multipath_folder/bascule-attached-$1.conf" ]; then
		attached_map "$1" && [ -b "$dev" ] && paths=1
		return
	fi
	for lun_dir in /sys/block/sd*; do
		first_line "$lun_dir/device/wwid" || continue
		case $line in
		"naa.$1" | "$1") ;;
		*) continue ;;
		esac
		disk=${lun_dir##*/}
		paths=$((paths + 1))
		lun_mapped
		[ "${lun_maps:=${lun_map:--}}" = "$lun_map" ] || lun_maps=-
	done
	[ -n "$disk" ] || return 1
	if [ "$lun_maps" != - ] && { [ $paths -gt 1 ] || [ -e "$multipath_folder/bascule-$1.conf" ]; }; then
		disk=$lun_maps
		paths=1
	fi
	for dev in "/dev/disk/by-id/wwn-0x$1" "/dev/disk/by-id/scsi-3$1" "/dev/disk/by-id/scsi-2${1#eui.}" \
		/dev/disk/by-id/scsi-[01]* "/dev/$disk"; do
		[ -b "$dev" ] && [ "$dev" -ef "/dev/$disk" ] || continue
		reads_keep "lun_find $1" disk dev paths
		return 0
	done
	return 1
}

# lun_need
# Calls lun_find for $lun_wwid; reads $lun_name. With a reason, returns 7 if the disk is absent, and 1 if the
# WWID is unknown or several disks have it.
lun_need()
{
	[ -n "$lun_wwid" ] || fail no-wwid "$lun_name" || return
	lun_find "$lun_wwid" || todo absent "$lun_name" "$lun_wwid" || return
	[ "$paths" -eq 1 ] || fail two-paths "$lun_name" "$paths"
}

# lun_named NAME
# Finds a LUN's disk by its name in the cluster file. Reads $luns and $targets, and also $node_paths for an IQN on each
# portal and $luns_attached for an attached LUN. Sets $lun_wwid and what lun_find sets. Returns 1 if it is absent.
lun_named()
{
	local lun_on lun_at target_iqns target_sessions
	if reads_recall "lun_named $1"; then
		lun_find "$lun_wwid"
		return
	fi
	lun_identify "$1"
	[ -n "$lun_wwid" ] && reads_keep "lun_named $1" lun_wwid && lun_find "$lun_wwid"
}

# lun_user
# Sets $user to what uses $disk on this node: a mount point, a device stacked on it, another use by the kernel, or "".
lun_user()
{
	local lun_holder
	! reads_recall "lun_user $disk" || return 0
	user=
	for lun_holder in "/sys/block/$disk"/holders/* "/sys/block/$disk/$disk"*/holders/*; do
		[ ! -e "$lun_holder" ] || user=${lun_holder##*/}
	done
	disk_mount_user
	reads_keep "lun_user $disk" user
}

# disk_mount_user
# Part of lun_user. Sets $user if $disk or one of its partitions is mounted, or in other use by the kernel.
disk_mount_user()
{
	local lun_majors lun_part lun_major lun_point mount_rows
	lun_majors=' '
	for lun_part in "/sys/block/$disk" "/sys/block/$disk/$disk"*; do
		first_line "$lun_part/dev" || continue
		lun_majors="$lun_majors$line "
		device_kernel_user "${lun_part##*/}"
	done
	mount_table
	while read -r lun_major lun_point; do
		case $lun_majors in
		*" ${lun_major:-none} "*) user=$lun_point ;;
		esac
	done <<-EOF
	$mount_rows
	EOF
}

# device_kernel_user NAME
# Part of lun_user. Sets $user for a use that has neither a holder nor a mount in sight: a mount in a container, a
# further disk of btrfs, a loop device, swap or a ZFS pool.
device_kernel_user()
{
	local kernel_entry kernel_zfs
	for kernel_entry in /sys/fs/*/"$1" /sys/fs/btrfs/*/devices/"$1"; do
		[ -e "$kernel_entry" ] || continue
		user=${kernel_entry#/sys/fs/}
		user=${user%%/*}
	done
	for kernel_entry in /sys/block/loop*; do
		first_line "$kernel_entry/loop/backing_file" || continue
		! path_is_device "$line" "$1" || user=${kernel_entry##*/}
	done
	[ ! -r /proc/swaps ] || while read -r kernel_entry _; do
		! path_is_device "$kernel_entry" "$1" || user=swap
	done </proc/swaps
	[ -d /sys/module/zfs ] || return 0
	kernel_zfs=$(zpool list -vHP 2>/dev/null)
	for kernel_entry in $kernel_zfs; do
		! path_is_device "$kernel_entry" "$1" || user=zfs
	done
}

# path_is_device PATH NAME
# True if the path leads to that block device. No other path is followed, since its file system may hang.
path_is_device()
{
	case $1 in
	/dev/*) [ "$1" -ef "/dev/$2" ] ;;
	*) return 1 ;;
	esac
}

# lun_persist ARG…
# Runs sg_persist on $dev and returns its status. It retries after a unit attention (status 6), which a disk
# reports once when another node has changed the reservations. If $disk is a multipath map, one running path
# is used, because a key belongs to the path that registered it.
lun_persist()
{
	local persist_dev persist_code persist_path persist_try
	persist_dev=$dev
	for persist_path in "/sys/block/$disk"/slaves/*; do
		! first_line "$persist_path/device/state" || [ "$line" != running ] ||
			persist_dev=/dev/${persist_path##*/}
	done
	# udev examines a disk again whenever it was opened for writing.
	if [ "$1" = --out ]; then ran sg_persist "$@" --no-inquiry "$persist_dev"; else set -- "$@" --readonly; fi
	for persist_try in 1 2 3 4; do
		sg_persist "$@" --no-inquiry "$persist_dev"
		persist_code=$?
		[ $persist_code -eq 6 ] || break
	done
	return "$persist_code"
}

# lun_drop_keys
# Clears the reservations of $dev if the reservation test left a key there, on any node. Returns non-zero on
# failure.
lun_drop_keys()
{
	local persist_key
	have sg_persist || return 0
	persist_key=0xba5c00000000f0f0
	lun_persist --in --read-keys 2>/dev/null | grep -q 0xba5c || return 0
	lun_persist --out --register-ignore --param-sark=$persist_key >/dev/null &&
		lun_persist --out --clear --param-rk=$persist_key >/dev/null
}
