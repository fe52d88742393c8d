# reboot_connected TARGET: true if it has a session that is logged in, or if its attached LUNs have a path.
reboot_connected()
{
	if [ "$reboot_kind" = attached ]; then
		reboot_each "$1" reboot_reached
		return
	fi
	target_sessions "$1"
	for reboot_dir in $target_sessions; do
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

reboot_reached() { lun_paths "$1" && [ "$paths_up" -gt 0 ]; }

# True if the LUN has all its paths, and multipath has joined them. Until then it appears several times.
reboot_joined()
{
	reboot_reached "$1" && [ "$paths_up" -eq "$paths_all" ] && lun_find "$lun_wwid" || return
	[ -e "$multipath_folder/bascule-$lun_wwid.conf" ] || return 0
	set -- "/sys/block/$disk/slaves"/*
	[ -e "$1" ] && [ $# -ge "$paths_all" ]
}

# reboot_each TARGET FUNCTION: true if the function is true for each of its LUNs.
reboot_each()
{
	paths_maps=
	while IFS=$bascule_tab read -r reboot_lun reboot_lun_target _ _ _ _ _ reboot_state; do
		[ "$reboot_lun_target,$reboot_state" != "$1,present" ] || "$2" "$reboot_lun" || return
	done <<-EOF
	$luns
	EOF
}

# A machine lets us in before it has logged in to its targets: then it is given the time for that.
reboot_back()
{
	now_hundredths
	[ $hundredths -ge 18000 ] || until_true 60 reboot_each "$1" reboot_joined || :
	reboot_connected "$1"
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
	while IFS=$bascule_tab read -r reboot_target _ _ _ _ reboot_kind _; do
		reboot_concerns "$reboot_target" || continue
		proof_file "login-$reboot_target"
		if ! first_line "$proof"; then
			reboot_due no-record "$reboot_target" || return
		elif [ "$line" = "$reboot_now" ]; then
			reboot_due same-boot "$node_name" || return
		fi
		reboot_back "$reboot_target" || todo not-back "$reboot_target" || return
	done <<-EOF
	$targets
	EOF
}

# If the node has a watchdog to test, that does the restart, and service/watchdog-test needs no second one.
reboot_by_watchdog()
{
	! watchdog_in_cluster && watchdog_find && watchdog_fits || return
	watchdog_result
	[ "$watchdog_test" = none ] && watchdog_reset first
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
