check()
{
	drill_entry && drill_all_live "$drill_node" || return
	if [ "$drill_node" = "$node_name" ]; then
		watchdog_find && watchdog_fits || todo no-watchdog "$node_name" || return
	fi
	[ "$at" = "$node_name" ] || return 0
	if [ "$at" = "$drill_node" ]; then drill_live; else predict_nothing; fi
}

dog_released()
{
	sbd_watching
	[ -z "$daemons" ]
}

# Pacemaker moves the VMs away as it stops. SBD stops with Corosync, and releases the watchdog.
dog_test()
{
	systemctl stop pacemaker && systemctl stop corosync && until_true 60 dog_released ||
		fail not-stopped "$drill_node" || return
	! watchdog_guests || fail guests "$drill_node" || return
	watchdog_prepare
	case $? in
	0) watchdog_reset || fail no-watchdog "$drill_node" ;;
	2) fail no-initramfs "$drill_node" ;;
	*) fail no-watchdog "$drill_node" ;;
	esac
}

apply()
{
	drill_finally 'systemctl start --no-block pacemaker'
	drill_hand_over && dog_test || return
	trap - EXIT
}

watch()
{
	drill_names
	in_order=yes
	until
		watch_node "$drill_node"
		watch_redundant
	do
		look_pause 100
	done
}

# RECORD. What counts is the msgwait of the SBD device, whatever the cluster file says.
dog_judge()
{
	if ! drill_mailbox; then
		audit_fails no-result "$drill_node"
		return
	fi
	watchdog_measured "$1" "$cluster_watchdog"
	dog_doubt=$?
	if [ "$msgwait" -lt $((watchdog_msgwait * 1000)) ]; then
		audit_fails slow "$drill_node" "$watchdog_delay" "$watchdog_msgwait"
	elif [ $dog_doubt -ne 0 ]; then
		audit_fails doubtful "$drill_node"
	else
		passed fired "$drill_node" $(((watchdog_ms + 500) / 1000))
	fi
}

audit_own()
{
	proof_file watchdog
	peer_ask "$drill_node" "if test -e $proof.failed; then (exit 3)
		else test -s $proof && cat $proof.delay; fi"
	case $? in
	0) dog_judge "$said" ;;
	3) audit_fails dead "$drill_node" ;;
	*) audit_fails no-result "$drill_node" ;;
	esac
}
