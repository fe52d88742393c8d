# `startup --sbd-timers` runs this three times: with the option `possible` on all nodes, with `devices` before the
# cluster starts, and with `cluster` before its VMs do.

timers_possible()
{
	cluster_daemons
	[ -z "$daemons" ] || fail running "$node_name" || return
	watchdog_find && watchdog_fits || fail watchdog "$node_name" "$cluster_watchdog" || return
	watchdog_delay_find || :
	[ "$cluster_msgwait" -ge "$watchdog_msgwait" ] ||
		fail slow "$node_name" "$watchdog_delay" "$watchdog_msgwait" || return
	sbd_find || fail no-header - "$node_name" || return
	for dev in $sbd_devices; do
		sbd_header_read && sbd_header_decode || fail no-header "$dev" "$node_name" || return
	done
}

timers_text()
{
	sed -E -e "s/^(SBD_WATCHDOG_TIMEOUT=).*/\\1$cluster_watchdog/" \
		-e "s/^SBD_OPTS=(-I[0-9]+)?\$/SBD_OPTS=$(sbd_options)/" "$sbd_file"
}

timers_on_device() { sbd_header && [ "$sbd_watchdog,$sbd_msgwait" = "$cluster_watchdog,$cluster_msgwait" ]; }

check()
{
	case $action_option in
	possible) timers_possible ;;
	devices)
		sbd_find && file_is "$sbd_file" "$(timers_text)" || todo differs "$sbd_file" || return
		for dev in $sbd_devices; do
			timers_on_device || todo differs "$dev" || return
		done
		;;
	*)
		cib_read && cib_value "$cib_xml" stonith-timeout && [ "$text" = "$((cluster_msgwait * 3))s" ] ||
			todo differs stonith-timeout
		;;
	esac
}

apply()
{
	if [ "$action_option" = cluster ]; then
		cib_write crm_attribute --type crm_config --name stonith-timeout --update "$((cluster_msgwait * 3))s"
		return
	fi
	timers_possible || return
	for dev in $sbd_devices; do
		timers_on_device || step_python "$dev" "$cluster_watchdog" "$cluster_msgwait" || return
	done
	timers_text | put_file "$sbd_file" 644
	[ $? -ne 2 ]
}
