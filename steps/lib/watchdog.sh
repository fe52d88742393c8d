# The watchdog that SBD uses, and the test that it resets its node.
# shellcheck shell=dash

# $watchdog_link
# A stable name for the chosen watchdog of a node that has several: their numbers can change with each boot.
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

# watchdog_reset
# Starts the watchdog that watchdog_find has found and does not feed it, so that it resets this node in
# $cluster_watchdog seconds. If it does not, the failure is recorded and the node restarts in order. SBD must
# not be running. Returns 1 if the test could not be started.
watchdog_reset()
{
	local dog_boot
	proof_file watchdog
	read -r dog_boot </proc/sys/kernel/random/boot_id
	mkdir -p "${proof%/*}" /run/bascule && rm -f "$proof.failed" && echo "$dog_boot $watchdog" >"$proof" || return 1
	sync
	# Some drivers panic instead of resetting, and Debian stays down after a panic.
	echo 10 >/proc/sys/kernel/panic
	# sbd returns only if the node is still alive. The trap keeps a shutdown from counting as a reset.
	if ! run systemd-run --quiet --collect sh -c "trap : TERM
		sbd -w $watchdog_dev -1 $cluster_watchdog test-watchdog
		touch $proof.failed; sync; printf V >$watchdog_dev; systemctl reboot"; then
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
