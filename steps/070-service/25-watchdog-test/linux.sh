# Sets $state to none, failed, again (worth another test), doubtful or measured, and what
# watchdog_measured sets.
test_state()
{
	state=measured
	watchdog_delay_find && return
	if [ "$watchdog_test" != passed ]; then
		state=$watchdog_test
	elif [ "$watchdog_attempt" = last ] && ! test_timeout_shortened; then
		state=doubtful
	else
		state=again
	fi
}

test_timeout_shortened()
{
	read -r _ _ tested_timeout _ <"$proof.delay"
	[ "$cluster_watchdog" -lt "$tested_timeout" ]
}

# A cluster's timers change only with a shutdown, and its nodes are reset only by a drill.
test_member()
{
	case $state in
	failed) fail dead-member "$node_name" "$watchdog" || return ;;
	none) warn untested "$node_name" "$watchdog" ;;
	again | doubtful) warn unmeasured "$node_name" "$watchdog" ;;
	esac
	[ "$cluster_msgwait" -ge "$watchdog_msgwait" ] ||
		warn slow-member "$node_name" "$watchdog" "$watchdog_delay" "$watchdog_msgwait"
}

test_newcomer()
{
	case $state in
	failed)
		watchdog_record || todo again "$node_name" || return
		todo dead "$node_name" "$watchdog" || return
		;;
	none) todo never "$node_name" || return ;;
	again) todo again "$node_name" || return ;;
	doubtful)
		warn doubtful "$node_name" "$watchdog"
		# Until it is measured, Intel's TCO timer counts as on most boards.
		if [ "$watchdog,$watchdog_delay" = "iTCO_wdt,$cluster_watchdog" ]; then
			watchdog_delay=$((watchdog_delay * 2))
			watchdog_msgwait=$((watchdog_msgwait * 2))
		fi
		;;
	esac
	[ "$cluster_msgwait" -ge "$watchdog_msgwait" ] ||
		fail slow "$node_name" "$watchdog" "$watchdog_delay" "$watchdog_msgwait"
}

check()
{
	! by_hand || return 0
	watchdog_find || todo never "$node_name" || return
	test_state
	[ "$state" != measured ] || value node.watchdog_ms "$watchdog_ms"
	[ ! -e "$watchdog_excluded" ] || ! watchdog_is_software "$watchdog" ||
		warn replaced "$node_name" "$watchdog_excluded"
	if watchdog_in_cluster; then test_member; else test_newcomer; fi
}

apply()
{
	watchdog_find || fail never "$node_name" || return
	test_state
	case $state in measured | doubtful) return 0 ;; esac
	! watchdog_in_cluster || fail member "$node_name" || return
	! watchdog_guests || fail guests "$node_name" || return
	watchdog_prepare
	case $? in
	1) fail no-other "$node_name" ;;
	2) fail no-initramfs "$node_name" ;;
	*) watchdog_reset || fail not-started "$node_name" ;;
	esac
}
