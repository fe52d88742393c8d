# The watchdog that SBD uses, and the test that it resets its node.
# shellcheck shell=dash

# $watchdog_link
# A stable name for the chosen watchdog. Another driver can take /dev/watchdog at any boot.
watchdog_link=/dev/bascule-watchdog

# $watchdog_rule
# The udev rule that creates $watchdog_link (service/watchdog).
watchdog_rule=/etc/udev/rules.d/60-bascule-watchdog.rules

# watchdog_device
# Sets $watchdog_dev to the device that SBD is configured with. Before SBD is configured, it is the device
# that service/watchdog has chosen, and 1 is returned.
watchdog_device()
{
	local dog_key dog_text dog_named dog_used
	dog_named=/dev/watchdog
	dog_used=
	[ ! -r /etc/default/sbd ] || while IFS='=' read -r dog_key dog_text; do
		dog_text=${dog_text#[\"\']}
		case $dog_key in
		SBD_DEVICE) dog_used=${dog_text%[\"\']} ;;
		SBD_WATCHDOG_DEV) dog_named=${dog_text%[\"\']} ;;
		esac
	done </etc/default/sbd
	watchdog_dev=$dog_named
	[ -z "$dog_used" ] || return 0
	watchdog_dev=/dev/watchdog
	[ ! -e $watchdog_rule ] || watchdog_dev=$watchdog_link
	return 1
}

# watchdog_describe DEVICE
# Sets $watchdog to the driver's name, and $watchdog_min and $watchdog_max to the limits of its time-out (0:
# unknown). Returns 1 if there is no such watchdog. It never opens the device, which would start it.
watchdog_describe()
{
	local dog_dir
	watchdog=
	watchdog_min=0
	watchdog_max=0
	dog_dir=$1
	[ ! -L "$1" ] || dog_dir=$(readlink -f "$1")
	dog_dir=/sys/class/watchdog/${dog_dir##*/}
	[ -e "$1" ] || return 1
	if [ "${dog_dir##*/}" = watchdog ]; then
		dog_dir=${dog_dir}0
		# ipmi_watchdog has no entry in sysfs. While it owns the device, other drivers count from 1.
		if [ ! -e "$dog_dir" ] && [ -d /sys/module/ipmi_watchdog ]; then
			watchdog=ipmi_watchdog
			return 0
		fi
	fi
	first_line "$dog_dir/identity" || return 1
	watchdog=$line
	! first_line "$dog_dir/min_timeout" || watchdog_min=$line
	! first_line "$dog_dir/max_timeout" || watchdog_max=$line
}

# watchdog_fits
# True if the watchdog that was described last accepts the time-out $cluster_watchdog.
watchdog_fits()
{
	[ "$watchdog_min" -le "$cluster_watchdog" ] &&
		{ [ "$watchdog_max" -eq 0 ] || [ "$watchdog_max" -ge "$cluster_watchdog" ]; }
}

# watchdog_find
# Calls watchdog_device, then watchdog_describe for that device, and returns its status.
watchdog_find()
{
	watchdog_device || :
	watchdog_describe "$watchdog_dev"
}

# watchdog_result
# Sets $watchdog_test to passed, failed or none: the last test of the driver $watchdog on this node.
watchdog_result()
{
	local dog_boot
	watchdog_test=none
	proof_file watchdog
	read -r dog_boot </proc/sys/kernel/random/boot_id
	first_line "$proof" && [ "${line#* }" = "$watchdog" ] || return 0
	if [ -e "$proof.failed" ]; then
		watchdog_test=failed
	elif [ "${line%% *}" != "$dog_boot" ]; then
		watchdog_test=passed
	fi
}

# watchdog_measured RECORD TIMEOUT
# Judges the line that watchdogtest.py has left, for the time-out TIMEOUT. Sets $watchdog_ms to the
# delay of the reset in that test, $watchdog_delay to the seconds that fencing must count on, and
# $watchdog_msgwait to twice that. Returns 1 if the delay is not known for certain. The last two are
# then lower limits.
watchdog_measured()
{
	local IFS=' ' timeout="$2" step times
	watchdog_ms=0
	watchdog_delay=$timeout
	watchdog_msgwait=$((timeout * 2))
	case $1 in *[!0-9a-z\ -]*) return 1 ;; esac
	# shellcheck disable=SC2086 # boot, attempt, time-out, time lived, longest pause
	set -- $1
	[ $# -eq 5 ] || return 1
	case ,$3,$4,$5 in ,0* | *,0[0-9]* | *[!0-9,]*) return 1 ;; esac
	watchdog_ms=$(($4 * 10))
	# The record ends before the reset, so it is rounded up to a multiple of the time-out. Each
	# may be a fifth longer, which the doubling in msgwait covers.
	step=$(($3 * 120))
	times=$(($4 / step + 1))
	watchdog_delay=$((timeout * times))
	watchdog_msgwait=$((watchdog_delay * 2))
	# In doubt: a record that ends early, a pause that could hide the next multiple, and a
	# shorter time-out.
	[ "$4" -ge $(($3 * 66)) ] && [ $((($4 + $5) / step + 1)) -eq $times ] &&
		[ "$timeout" -ge "$3" ]
}

# watchdog_record
# After watchdog_result: sets $line to what watchdogtest.py has recorded in that test. Returns 1 if
# an earlier release has made it, which measured nothing and took a slow watchdog for a dead one.
watchdog_record()
{
	local boot
	[ "$watchdog_test" != none ] && first_line "$proof" || return
	boot=${line%% *}
	first_line "$proof.delay" && [ "${line%% *}" = "$boot" ]
}

# watchdog_delay_find
# Calls watchdog_result, and watchdog_measured for that test and $cluster_watchdog, and returns its
# status. Sets $watchdog_attempt to the argument that watchdog_reset had, if it is known.
watchdog_delay_find()
{
	watchdog_result
	[ "$watchdog_test" = passed ] && watchdog_record || line=
	watchdog_attempt=${line#* }
	watchdog_attempt=${watchdog_attempt%% *}
	watchdog_measured "$line" "$cluster_watchdog"
}

# watchdog_reset [first]
# Starts the watchdog that watchdog_find has found and does not feed it, so that it resets this
# node. The delay is recorded. If there is no reset within two and a half times $cluster_watchdog,
# the failure is recorded and the node restarts in order. With `first`, service/watchdog-test
# repeats a measurement that is in doubt. SBD must not be running. Returns 1 if the test could not
# be started.
watchdog_reset()
{
	local dog_boot
	proof_file watchdog
	read -r dog_boot </proc/sys/kernel/random/boot_id
	mkdir -p "${proof%/*}" /run/bascule &&
		printf '%s\n' "$watchdogtest_py" >/run/bascule/watchdogtest.py &&
		rm -f "$proof.failed" && echo "$dog_boot $watchdog" >"$proof" || return 1
	sync
	# Some drivers panic instead of resetting, and Debian stays down after a panic.
	echo 10 >/proc/sys/kernel/panic
	# The program returns only if the node is still alive. The trap keeps a shutdown from
	# counting as a reset.
	if ! run systemd-run --quiet --collect sh -c "trap : TERM
		python3 -IS /run/bascule/watchdogtest.py $watchdog_dev $cluster_watchdog \
			$proof.delay '$dog_boot ${1:-last} $cluster_watchdog'
		if [ \$? = 3 ]; then touch $proof.failed; else rm $proof; fi
		sync; systemctl reboot"; then
		rm -f "$proof"
		return 1
	fi
	: >/run/bascule/restarting
}

# watchdog_in_cluster
# True if this node belongs to a cluster, running or stopped. Only a drill may then test its watchdog.
watchdog_in_cluster()
{
	cluster_conf
	case $conf_owner in
	ours | other) return 0 ;;
	esac
	sbd_watching
	[ -n "$daemons" ]
}

# watchdog_guests
# True if a VM runs on this node, whoever has started it.
watchdog_guests() { pidof -s qemu-system-x86_64 qemu-kvm kvm >/dev/null; }
