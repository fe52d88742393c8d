# Somebody else who would feed it: then a node that hangs is never reset by ours.
watchdog_taken()
{
	taken=
	if grep -Eqs '^[[:space:]]*RuntimeWatchdogSec=[[:space:]]*[1-9]' \
		/etc/systemd/system.conf /etc/systemd/system.conf.d/*; then
		taken=systemd
	elif have watchdog && pidof -s watchdog >/dev/null; then
		taken=watchdog
	fi
	[ -n "$taken" ]
}

# Fails if the node has no usable watchdog only because the cluster file's time-out is too long.
watchdog_timeout_possible()
{
	! watchdog_choose || return 0
	for candidate in /dev/watchdog[0-9]*; do
		watchdog_describe "$candidate" && ! watchdog_is_excluded "$watchdog" || continue
		[ "$watchdog_max" -eq 0 ] || [ "$watchdog_max" -ge "$cluster_watchdog" ] ||
			fail too-short "$watchdog" "$watchdog_max" "$cluster_watchdog" || return
	done
}

# True if the watchdog that SBD has, or will get, is to stay. In a cluster, only the drill replaces
# a suitable one.
watchdog_settled()
{
	watchdog_find && watchdog_fits || return
	watchdog_in_cluster || { ! watchdog_is_excluded "$watchdog" && ! watchdog_outranked; }
}

# HPE's driver stops its timer and panics 9 seconds before the time-out, unless it is loaded with this option.
watchdog_lacks_option() { [ -d /sys/module/hpwdt ] && [ ! -e "$watchdog_options" ]; }

watchdog_set_option()
{
	echo 'options hpwdt pretimeout=0' | put_file "$watchdog_options" 644
	[ $? -ne 2 ] || return 1
	pidof -s sbd >/dev/null || ! run modprobe -r hpwdt || run modprobe hpwdt || return
	udevadm settle || :
}

watchdog_warn_early()
{
	[ -d /sys/module/hpwdt ] || return 0
	! grep -qsx 9 /sys/class/watchdog/*/pretimeout || warn early-until-boot "$node_name"
}

watchdog_is_changed()
{
	[ -e "$watchdog_load" ] || [ -e "$watchdog_rule" ] || [ -e "$watchdog_options" ] ||
		[ -e "$watchdog_excluded" ] || watchdog_initramfs_stale
}

watchdog_warn_software()
{
	if watchdog_outranked; then
		warn hardware-unused "$node_name" "$watchdog_best"
	else
		warn software "$node_name"
	fi
}

check()
{
	if [ "$task_undo" = yes ]; then
		watchdog_is_changed || return 7
		return 0
	fi
	if ! watchdog_settled; then
		! watchdog_choose || todo not-chosen "$node_name" "$watchdog_best" || return
		watchdog_timeout_possible || return
		! watchdog_describe /dev/watchdog || [ "$watchdog_min" -le "$cluster_watchdog" ] ||
			todo too-long "$watchdog" "$watchdog_min" "$cluster_watchdog" "$node_name" ||
			return
		todo none "$node_name"
		return
	fi
	value node.watchdog "$watchdog"
	! watchdog_taken || fail taken "$taken" || return
	! watchdog_lacks_option || todo early "$node_name" || return
	by_hand || watchdog_is_pinned || todo not-pinned "$node_name" "$watchdog" || return
	by_hand || ! watchdog_initramfs_stale || todo initramfs "$node_name" || return
	watchdog_warn_early
	watchdog_module || return 0
	[ "$module" != softdog ] || watchdog_warn_software
	[ -e "$watchdog_load" ] || todo not-lasting "$node_name"
}

apply()
{
	! watchdog_lacks_option || watchdog_set_option || return
	if watchdog_settled; then
		set -- "$watchdog"
		watchdog_pin "$1" || fail not-chosen "$node_name" "$1" || return
	else
		watchdog_timeout_possible || return
		! pidof -s sbd >/dev/null || fail in-use "$node_name" || return
		watchdog_select || fail none "$node_name" || return
	fi
	watchdog_initramfs_update || fail no-initramfs "$node_name"
}

undo()
{
	watchdog_is_changed || return 0
	! pidof -s sbd >/dev/null || fail in-use "$node_name" || return
	first_line "$watchdog_load" || :
	run rm -f "$watchdog_load" "$watchdog_rule" "$watchdog_options" "$watchdog_excluded"
	[ -z "$line" ] || run modprobe -r "$line"
	watchdog_initramfs_update || fail no-initramfs "$node_name"
}
