# Guards against writing to the wrong disk: whether it is the one that the cluster file names, and who else uses it.
# shellcheck shell=dash

# lun_check_name
# Fails unless the cluster file names the disk $lun_wwid: by its WWID, or by the portal, IQN and LUN number through
# which this node reaches it now. Reads $lun_given_wwid, $lun_number, $target_name, $target_port and $node_paths.
lun_check_name()
{
	local named_wwid="$lun_given_wwid" target_iqns target_sessions
	if [ -z "$named_wwid" ]; then
		target_sessions "$target_name"
		path_each "$target_name" path_has_same_disk || :
	fi
	[ "$named_wwid" = "$lun_wwid" ] || fail not-named "$lun_name" "$lun_wwid" "${named_wwid:--}"
}

# path_has_same_disk
# Part of lun_check_name. Sets $named_wwid if the current path has a disk at the LUN's number, and returns 1 if that
# is not $lun_wwid.
path_has_same_disk()
{
	local same_session same_disk path_iface=''
	for same_session in $target_sessions; do
		path_has_session "$same_session" || continue
		if first_line "/sys/class/iscsi_connection/connection${same_session##*session}:0/persistent_port"; then
			[ "$line" = "$target_port" ] || continue
		fi
		for same_disk in "$same_session"/device/target*/*:*:*:"$lun_number"/block/*; do
			first_line "$same_disk/device/wwid" || continue
			named_wwid=${line#naa.}
			[ "$named_wwid" = "$lun_wwid" ] || return
		done
	done
}

# lun_check_outside_use DISK…
# Fails, and refuses the whole apply, if this node uses one of these SCSI disks for anything but the cluster. Reads
# $cluster_name, $lun_name and $task_undo.
lun_check_outside_use()
{
	local outside_disk outside_seen='' outside_user='' user lun_dir lun_map disk dev name
	[ "$task_undo" != yes ] || return 0
	for outside_disk; do
		lun_dir=/sys/block/$outside_disk
		lun_mapped
		disk=${lun_map:-$outside_disk}
		! word_in "$disk" "$outside_seen" || continue
		outside_seen="$outside_seen $disk"
		! disk_has_cluster_mount || continue
		disk_stack_user "$disk" || disk_held_open || continue
		bascule_mark obstacle used "$lun_name" "$outside_user"
		fail in-use "$lun_name" "$outside_user" || return
	done
}

# disk_has_cluster_mount
# True if $disk is mounted as a GFS2 file system of this cluster, or with this LUN's name.
disk_has_cluster_mount()
{
	local own_cluster own_device own_id
	first_line "/sys/block/$disk/dev" || return
	own_device=$line
	plain_name "$cluster_name" 32
	own_cluster=$name
	plain_name "$lun_name" 30
	for own_id in /sys/fs/gfs2/*:"$name"/id /sys/fs/gfs2/"$own_cluster":*/id; do
		first_line "$own_id" || continue
		[ "$line" != "$own_device" ] || return 0
	done
	return 1
}

# disk_stack_user DISK
# True if the disk or one of its partitions is mounted or holds another device. Sets $outside_user. The maps that
# multipath makes of partitions are no use by themselves.
disk_stack_user()
{
	local disk="$1" stack_holder
	user=
	disk_mount_user
	outside_user=$user
	[ -z "$outside_user" ] || return 0
	for stack_holder in "/sys/block/$disk"/holders/* "/sys/block/$disk/$disk"*/holders/*; do
		[ -e "$stack_holder" ] || continue
		stack_holder=${stack_holder##*/}
		first_line "/sys/block/$stack_holder/dm/uuid"
		case $line in
		part*-mpath-*) ! disk_stack_user "$stack_holder" || return 0 ;;
		*)
			first_line "/sys/block/$stack_holder/dm/name"
			outside_user=${line:-$stack_holder}
			return 0
			;;
		esac
	done
	return 1
}

# disk_held_open
# True if a program keeps $disk open, such as QEMU for a guest. Sets $outside_user. Programs that only inspect a disk
# do not count, nor do those of the cluster.
disk_held_open()
{
	[ ! -e /etc/default/sbd ] || lun_no_mailbox || return 1
	! until_true 3 disk_has_no_opener
}

# disk_has_no_opener
# Part of disk_held_open.
disk_has_no_opener()
{
	local spare_text opener_fd
	lun_closed
	for opener_fd in $spare_text; do
		first_line "${opener_fd%/fd/*}/comm" || continue
		word_in "$line" 'multipathd systemd-udevd (udev-worker) blkid dd sbd mkfs.gfs2' && continue
		opener_fd=${opener_fd%/fd/*}
		outside_user="$line (PID ${opener_fd##*/})"
		return 1
	done
}
