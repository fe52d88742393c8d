# The sessions of one target by name: is one logged in?
reboot_session()
{
	for reboot_dir in /sys/class/iscsi_session/session*; do
		first_line "$reboot_dir/targetname" && [ "$line" = "$1" ] || continue
		first_line "$reboot_dir/state" && [ "$line" = LOGGED_IN ] && return
	done
	return 1
}

# Has this target a LUN that is to stay?
reboot_concerns()
{
	while IFS=$bascule_tab read -r _ reboot_lun_target _ _ _ _ _ reboot_state; do
		[ "$reboot_lun_target,$reboot_state" != "$1,present" ] || return 0
	done <<-EOF
	$luns
	EOF
	return 1
}

# True if the disk's LUN has one path, or if multipath has joined both. Until then the LUN appears twice.
reboot_joined()
{
	first_line "/sys/block/$1/device/wwid" || return
	[ -e "$multipath_folder/bascule-${line#naa.}.conf" ] || return 0
	lun_find "${line#naa.}" || return
	set -- "/sys/block/$disk/slaves"/*
	[ $# -ge 2 ]
}

# Are its LUNs here as disks? They appear some time after the login.
reboot_disks()
{
	reboot_session "$2" || return
	while IFS=$bascule_tab read -r _ reboot_lun_target reboot_number _ _ _ _ reboot_state; do
		[ "$reboot_lun_target,$reboot_state" = "$1,present" ] || continue
		set -- "$1" "$2" "$reboot_dir"/device/target*/*:*:*:"$reboot_number"/block/*
		[ -e "$3" ] && reboot_joined "${3##*/}" || return
	done <<-EOF
	$luns
	EOF
}

# A machine lets us in before it has logged in to its targets: then it is given the time for that.
reboot_back()
{
	now_hundredths
	[ $hundredths -ge 18000 ] || until_true 60 reboot_disks "$1" "$2" || :
	reboot_session "$2"
}

# ID ARG: a restart is due. In a running cluster that is left to a drill.
reboot_due()
{
	cluster_daemons
	[ -n "$daemons" ] && ! by_hand || todo "$@" || return
	warn untested "$node_name" "$reboot_target"
}

# Every target was logged in to by hand in an earlier boot, and is logged in to now.
check()
{
	first_line /proc/sys/kernel/random/boot_id
	reboot_now=$line
	while IFS=$bascule_tab read -r reboot_target reboot_iqn _; do
		reboot_concerns "$reboot_target" || continue
		proof_file "login-$reboot_target"
		if ! first_line "$proof"; then
			reboot_due no-record "$reboot_target" || return
		elif [ "$line" = "$reboot_now" ]; then
			reboot_due same-boot "$node_name" || return
		fi
		reboot_back "$reboot_target" "$reboot_iqn" || todo not-back "$reboot_target" || return
	done <<-EOF
	$targets
	EOF
}

# If the node has a watchdog to test, that does the restart, and service/watchdog-test needs no second one.
reboot_by_watchdog()
{
	! watchdog_in_cluster && watchdog_find && watchdog_fits || return
	watchdog_result
	[ "$watchdog_test" = none ] && watchdog_reset
}

apply()
{
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
	! watchdog_guests || fail guests "$node_name" || return
	check >/dev/null && return
	reboot_by_watchdog || :
	reboot
}
