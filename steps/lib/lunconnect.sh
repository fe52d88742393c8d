# What the connection of an iSCSI LUN and of an attached one share: size, multipath map and removal. These functions
# read $lun_name and $lun_size.
# shellcheck shell=dash

# disk_is_small
# True if this node sees $disk smaller than the cluster file says. Sets $disk_bytes.
disk_is_small()
{
	first_line "/sys/block/$disk/size" || return
	disk_bytes=$((line * 512))
	[ "$task_undo" != yes ] && [ $disk_bytes -lt "${lun_size:-0}" ]
}

# disk_check_size
# Returns 7 with a reason if $disk is too small.
disk_check_size() { ! disk_is_small || todo smaller "$lun_name" "$disk_bytes" "$lun_size"; }

# disk_rescan
# Reads the size of $disk again if it is too small.
# A map keeps its size until all its paths have grown and multipathd is asked to follow.
disk_rescan()
{
	local rescan_path
	disk_is_small || return 0
	if first_line "/sys/block/$disk/dm/name"; then
		for rescan_path in "/sys/block/$disk"/slaves/*; do
			echo 1 >"/sys/block/${rescan_path##*/}/device/rescan" || return
		done
		run multipathd resize map "$line" || return
	else
		echo 1 >"/sys/block/$disk/device/rescan" || return
	fi
	! disk_is_small || fail too-small "$lun_name" "$disk_bytes" "$lun_size"
}

# disk_check_unused
# Fails if SBD or any other program of this node uses $disk.
disk_check_unused()
{
	lun_user
	[ -z "$user" ] || fail in-use "$lun_name" "$user" || return
	[ ! -e /etc/default/sbd ] || lun_no_mailbox || fail mailbox "$lun_name" "$node_name" || return
	until_true 10 lun_closed || fail in-use "$lun_name" "${spare_text%%"$bascule_newline"*}"
}

# map_text STEP SETTING…
# Prints the file of settings for the map $serial. By default, a multipathd that stops fails all requests that wait
# for a path. Each file says otherwise, so that this setting goes with the last LUN.
map_text()
{
	local setting
	text_lines "# Written by bascule ($1)." 'defaults {' '	queue_without_daemon yes' '}' \
		'multipaths {' '	multipath {' "		wwid $serial" '		no_path_retry queue'
	shift
	for setting; do
		text_lines "		$setting"
	done
	text_lines '	}' '}'
}

# map_is_configured FILE FUNCTION
# True if the map $disk has these settings, also after a reboot. Sets $serial, which
# is the WWID as multipath writes it.
map_is_configured()
{
	first_line "/sys/block/$disk/dm/uuid" && serial=${line#mpath-} && file_matches "$1" "$2" &&
		[ -L /etc/systemd/system/sysinit.target.wants/multipathd.service ]
}

# map_create FILE FUNCTION
# Has multipath combine the paths of $serial, with these settings.
map_create()
{
	udevadm settle
	"$2" | put_file "$1" 644
	[ $? -ne 2 ] || return 1
	systemctl -q is-enabled multipathd || run systemctl --no-reload enable multipathd 2>&1 || return
	run modprobe dm-multipath && run multipath -a "$serial" && run systemctl reload-or-restart multipathd
}

# map_remove
# Removes the map $disk.
map_remove()
{
	disk_check_unused || return
	first_line "/sys/block/$disk/dm/uuid"
	serial=${line#mpath-}
	first_line "/sys/block/$disk/dm/name"
	run multipath -w "$serial" && run multipath -f "$line"
}

# login_record
# Notes the boot in which $target_name was connected, for initiator/reboot.
login_record()
{
	proof_file "login-$target_name"
	mkdir -p "${proof%/*}"
	first_line /proc/sys/kernel/random/boot_id
	printf '%s\n' "$line" | put_file "$proof" 644
	[ $? -ne 2 ]
}
