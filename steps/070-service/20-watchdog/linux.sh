watchdog_load=/etc/modules-load.d/bascule-watchdog.conf
watchdog_options=/etc/modprobe.d/bascule-watchdog.conf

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

# Sets $module to the driver of $watchdog if the kernel does not load it by itself. Returns 1 otherwise.
watchdog_module()
{
	case $watchdog in
	'Software Watchdog'*) module=softdog ;;
	ipmi_watchdog) module=ipmi_watchdog ;;
	*) return 1 ;;
	esac
}

# Sets $best to the driver to use and $best_dev to its device: the first that accepts the time-out, hardware
# before softdog. Sets $found to the number of watchdogs. Returns 1 if none is suitable.
watchdog_choose()
{
	best=
	best_dev=/dev/watchdog
	found=0
	for candidate in /dev/watchdog /dev/watchdog[1-9]*; do
		watchdog_describe "$candidate" || continue
		found=$((found + 1))
		watchdog_fits || continue
		case $best in
		'' | 'Software Watchdog'*) best=$watchdog ;;
		esac
	done
	[ $found -le 1 ] || [ "$best" = ipmi_watchdog ] || best_dev=$watchdog_link
	[ -n "$best" ]
}

# Explains why no watchdog is suitable.
watchdog_refuse()
{
	watchdog_describe /dev/watchdog || fail none "$node_name" || return
	[ "$watchdog_min" -le "$cluster_watchdog" ] ||
		fail too-long "$watchdog" "$watchdog_min" "$cluster_watchdog" "$node_name" || return
	fail too-short "$watchdog" "$watchdog_max" "$cluster_watchdog"
}

# A suitable watchdog that SBD is configured with is never replaced.
watchdog_settled() { watchdog_device && watchdog_describe "$watchdog_dev" && watchdog_fits; }

watchdog_chosen() { watchdog_find && [ "$watchdog_dev,$watchdog" = "$best_dev,$best" ]; }

# HPE's driver stops its timer and panics 9 seconds before the time-out, unless it is loaded with this option.
watchdog_lacks_option() { [ -d /sys/module/hpwdt ] && [ ! -e $watchdog_options ]; }

watchdog_set_option()
{
	echo 'options hpwdt pretimeout=0' | put_file $watchdog_options 644
	[ $? -ne 2 ] || return 1
	pidof -s sbd >/dev/null || ! run modprobe -r hpwdt || run modprobe hpwdt
}

watchdog_warn_early()
{
	[ -d /sys/module/hpwdt ] || return 0
	! grep -qsx 9 /sys/class/watchdog/*/pretimeout || warn early-until-boot "$node_name"
}

watchdog_is_changed() { [ -e $watchdog_load ] || [ -e "$watchdog_rule" ] || [ -e $watchdog_options ]; }

check()
{
	if [ "$task_undo" = yes ]; then
		watchdog_is_changed || return 7
		return 0
	fi
	if ! watchdog_settled; then
		if ! watchdog_choose; then
			[ $found -gt 0 ] || todo none "$node_name" || return
			watchdog_refuse
			return
		fi
		watchdog_chosen || todo not-chosen "$node_name" "$best" || return
	fi
	value node.watchdog "$watchdog"
	! watchdog_taken || fail taken "$taken" || return
	! watchdog_lacks_option || todo early "$node_name" || return
	watchdog_warn_early
	watchdog_module || return 0
	[ "$module" != softdog ] || warn software "$node_name"
	[ -e $watchdog_load ] || todo not-lasting "$node_name"
}

watchdog_present() { watchdog_choose || [ $found -gt 0 ]; }

# The BMC's timer is tried before the kernel's.
watchdog_load_driver()
{
	if [ -e /dev/ipmi0 ] && run modprobe ipmi_watchdog; then
		! until_true 5 watchdog_present || return 0
		run modprobe -r ipmi_watchdog
	fi
	run modprobe softdog && until_true 5 watchdog_present
}

watchdog_select()
{
	watchdog_present || watchdog_load_driver || fail none "$node_name" || return
	watchdog_choose || watchdog_refuse || return
	! watchdog_chosen || return 0
	! pidof -s sbd >/dev/null || fail in-use "$node_name" || return
	if [ "$best_dev" = "$watchdog_link" ]; then
		printf 'SUBSYSTEM=="watchdog", ATTR{identity}=="%s", SYMLINK+="%s"\n' "$best" "${watchdog_link##*/}" |
			put_file "$watchdog_rule" 644
		[ $? -ne 2 ] && run udevadm control --reload &&
			run udevadm trigger --settle --subsystem-match=watchdog || return
	else
		run rm -f "$watchdog_rule"
	fi
	if watchdog_device; then
		{ grep -v '^SBD_WATCHDOG_DEV=' /etc/default/sbd; echo "SBD_WATCHDOG_DEV=$best_dev"; } |
			put_file /etc/default/sbd 644
		[ $? -ne 2 ] || return 1
	fi
	until_true 5 watchdog_chosen || fail not-chosen "$node_name" "$best"
}

apply()
{
	! watchdog_lacks_option || watchdog_set_option || return
	watchdog_settled || watchdog_select || return
	watchdog_module || return 0
	echo "$module" | put_file $watchdog_load 644
	[ $? -ne 2 ]
}

undo()
{
	watchdog_is_changed || return 0
	! pidof -s sbd >/dev/null || fail in-use "$node_name" || return
	first_line $watchdog_load || :
	run rm -f $watchdog_load "$watchdog_rule" $watchdog_options
	[ -z "$line" ] || run modprobe -r "$line"
}
