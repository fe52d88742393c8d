# Choosing a node's watchdog, and loading and excluding drivers so that every boot brings the same
# one.
# shellcheck shell=dash

# $watchdog_load
# Names the chosen driver, if the kernel does not load it by itself.
watchdog_load=/etc/modules-load.d/bascule-watchdog.conf

# $watchdog_options
# The option for HPE's driver.
watchdog_options=/etc/modprobe.d/bascule-watchdog.conf

# $watchdog_excluded
# The watchdogs that cannot be used: a comment with the name of each, and a line that blacklists its
# driver.
watchdog_excluded=/etc/modprobe.d/bascule-watchdog-excluded.conf

# watchdog_is_software NAME
# True for the kernel's own timer.
watchdog_is_software() { [ "${1#Software Watchdog}" != "$1" ]; }

# watchdog_module
# Sets $module to the driver of $watchdog, or returns 1 if the kernel loads it by itself.
watchdog_module()
{
	case $watchdog in
	'Software Watchdog'*) module=softdog ;;
	ipmi_watchdog) module=ipmi_watchdog ;;
	*) return 1 ;;
	esac
}

# watchdog_is_excluded NAME
# True if $watchdog_excluded lists that watchdog.
watchdog_is_excluded() { [ -e $watchdog_excluded ] && grep -qxF "# $1" $watchdog_excluded; }

# watchdog_choose
# Sets $watchdog_best to the first watchdog that accepts the time-out and is not excluded, hardware
# before softdog. Returns 1 if there is none.
watchdog_choose()
{
	local candidate
	watchdog_best=
	for candidate in /dev/watchdog /dev/watchdog[0-9]*; do
		watchdog_describe "$candidate" && watchdog_fits &&
			! watchdog_is_excluded "$watchdog" || continue
		[ -n "$watchdog_best" ] && ! watchdog_is_software "$watchdog_best" ||
			watchdog_best=$watchdog
	done
	[ -n "$watchdog_best" ]
}

# watchdog_is_pinned
# True if every boot gives SBD the watchdog that watchdog_find has found. udev does not know
# ipmi_watchdog.
watchdog_is_pinned() { [ "$watchdog_dev" = "$watchdog_link" ] || [ "$watchdog" = ipmi_watchdog ]; }

# watchdog_is_at DEVICE NAME
# True if the device is that watchdog.
watchdog_is_at() { watchdog_describe "$1" && [ "$watchdog" = "$2" ]; }

# watchdog_pin NAME
# Gives that watchdog to SBD from its next start on, and calls watchdog_find. A running SBD is not
# disturbed.
watchdog_pin()
{
	local device="$watchdog_link" module
	if [ "$1" = ipmi_watchdog ]; then
		device=/dev/watchdog
		run rm -f "$watchdog_rule"
	else
		printf 'SUBSYSTEM=="watchdog", ATTR{identity}=="%s", SYMLINK+="%s"\n' \
			"$1" "${watchdog_link##*/}" | put_file "$watchdog_rule" 644
		[ $? -ne 2 ] && run udevadm control --reload &&
			run udevadm trigger --settle --subsystem-match=watchdog || return
	fi
	until_true 5 watchdog_is_at "$device" "$1" || return
	if watchdog_module; then
		echo "$module" | put_file $watchdog_load 644
		[ $? -ne 2 ] || return 1
	elif [ -e $watchdog_load ]; then
		run rm -f $watchdog_load
	fi
	if watchdog_device; then
		{
			grep -v '^SBD_WATCHDOG_DEV=' /etc/default/sbd
			echo "SBD_WATCHDOG_DEV=$device"
		} | put_file /etc/default/sbd 644
		[ $? -ne 2 ] || return 1
	fi
	# The watchdog may be tested next, with a reset.
	sync
	watchdog_find
}

# watchdog_exclude DEVICE
# Lists that watchdog as unusable. Its driver is also unloaded and blacklisted, to free
# /dev/watchdog for ipmi_watchdog, unless it may drive more than the watchdog. softdog is the last
# resort, and is never excluded.
watchdog_exclude()
{
	local module name
	watchdog_describe "$1" && ! watchdog_is_software "$watchdog" || return 0
	if ! watchdog_module; then
		name=$(readlink -f "$1")
		[ "${name##*/}" != watchdog ] || name=watchdog0
		module=$(readlink "/sys/class/watchdog/${name##*/}/device/driver/module")
		module=${module##*/}
		case $module in *wdt | *_tco) ;; *) module= ;; esac
	fi
	{
		[ ! -e $watchdog_excluded ] || cat $watchdog_excluded
		watchdog_is_excluded "$watchdog" || echo "# $watchdog"
		[ -z "$module" ] || grep -qsxF "blacklist $module" $watchdog_excluded ||
			echo "blacklist $module"
	} | put_file $watchdog_excluded 644
	[ $? -ne 2 ] || return 1
	[ -z "$module" ] || run modprobe -r "$module" || :
}

# watchdog_load_driver
# Loads the BMC's driver, or else softdog, and calls watchdog_choose. The BMC's needs /dev/watchdog
# for itself.
watchdog_load_driver()
{
	if [ -e /dev/ipmi0 ] && [ ! -e /dev/watchdog ] && ! watchdog_is_excluded ipmi_watchdog &&
		run modprobe ipmi_watchdog; then
		! until_true 5 watchdog_choose || return 0
		run modprobe -r ipmi_watchdog
	fi
	run modprobe softdog && until_true 5 watchdog_choose
}

# watchdog_initramfs_stale
# True if the initramfs has not been rebuilt since the files in modprobe.d changed. It loads
# watchdog drivers with its own copy of them. Sets $REPLY to their text, and $proof to the file that
# records it.
watchdog_initramfs_stale()
{
	REPLY=
	proof_file watchdog-initramfs
	[ -e $watchdog_options ] || [ -e $watchdog_excluded ] || [ -e "$proof" ] || return 1
	REPLY=$(cat $watchdog_options $watchdog_excluded 2>/dev/null)
	[ "$REPLY" != "$(cat "$proof" 2>/dev/null)" ]
}

# watchdog_initramfs_update
# Rebuilds the initramfs of every kernel if it is stale. Returns 1 on failure.
watchdog_initramfs_update()
{
	watchdog_initramfs_stale || return 0
	set -- "$REPLY"
	! have update-initramfs || run update-initramfs -u -k all 2>&1 || return 1
	mkdir -p "${proof%/*}" && printf '%s\n' "$1" >"$proof" && sync
}

# watchdog_outranked
# True if the watchdog that watchdog_find has found is softdog, although the node has usable
# hardware by now.
watchdog_outranked()
{
	watchdog_is_software "$watchdog" || return 1
	watchdog_choose
	watchdog_find && [ -n "$watchdog_best" ] && ! watchdog_is_software "$watchdog_best"
}

# watchdog_select
# Pins the best watchdog, after loading a driver if there is none. Returns 1 if none can be had. SBD
# must not be running.
watchdog_select()
{
	local candidate
	if ! watchdog_choose; then
		for candidate in /dev/watchdog[0-9]*; do
			watchdog_exclude "$candidate" || return
		done
		watchdog_load_driver || return
	fi
	watchdog_pin "$watchdog_best"
}

# watchdog_prepare
# Before a test: replaces a watchdog that has failed the last one, and calls watchdog_find. Returns
# 1 if no watchdog is left, and 2 if the initramfs could not be rebuilt. SBD must not be running.
watchdog_prepare()
{
	watchdog_find || return
	watchdog_result
	if [ "$watchdog_test" = failed ] && watchdog_record; then
		watchdog_exclude "$watchdog_dev" && watchdog_select || return 1
	elif watchdog_is_excluded "$watchdog" || watchdog_outranked; then
		watchdog_select || return 1
	fi
	watchdog_initramfs_update || return 2
}
