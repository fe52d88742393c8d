check()
{
	! by_hand || return 0
	watchdog_find || todo never "$node_name" || return
	watchdog_result
	[ "$watchdog_test" != passed ] || return 0
	if watchdog_in_cluster; then
		[ "$watchdog_test" != failed ] || fail dead-member "$node_name" "$watchdog" || return
		warn untested "$node_name" "$watchdog"
	elif [ "$watchdog_test" = failed ]; then
		todo dead "$node_name" "$watchdog"
	else
		todo never "$node_name"
	fi
}

apply()
{
	watchdog_find || fail never "$node_name" || return
	watchdog_result
	[ "$watchdog_test" != passed ] || return 0
	! watchdog_in_cluster || fail member "$node_name" || return
	! watchdog_guests || fail guests "$node_name" || return
	watchdog_reset || fail not-started "$node_name"
}
