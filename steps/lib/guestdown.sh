# Shutting guests down without a Pacemaker operation. An ID is a VM's resource, or guest:DOMAIN.
# shellcheck shell=dash disable=SC2154

# $guest_seconds
# The time to shut down for a guest that is, or may be, a Windows that installs updates.
guest_seconds=1800

# $halt_ban
# The id of the constraint with which a shutdown with a deadline stops the VMs before all else.
halt_ban=bascule-halt

# $guest_button
# Functions for a script of guest_ask. `press` presses the power button. `clock` sets $now to the uptime. A guest that
# a job has paused stays paused, to protect its disks.
# shellcheck disable=SC2016 # for the other node
guest_button='
	clock() { read -r now _ </proc/uptime; now=${now%.*}; }
	press() {
		case $(timeout 10 virsh domstate --reason --domain "$domain") in
		*migrating* | *saving* | *post-copy*) ;;
		paused*)
			home=$(bascule-job folder "$domain")
			[ -e "$home/snapshot/paused" ] || { [ -e "$home/moving" ] && [ ! -L "$home/moving" ]; } ||
				timeout 10 virsh resume --domain "$domain" ;;
		pmsuspended*) timeout 10 virsh dompmwakeup --domain "$domain" ;;
		esac
		timeout 10 virsh shutdown --domain "$domain"
	} >/dev/null
	'

# guest_patience RESOURCE
# Sets $REPLY to the seconds that the cluster would give the guest to shut down. Reads $cib_rows.
guest_patience()
{
	local text cib_place
	REPLY=0
	! { cib_setting "$1" param force_stop && cib_true "$text"; } || return 0
	! { cib_setting "$1" param snapshot && cib_setting "$1" stop shutdown_timeout && cib_seconds "$text"; } ||
		return 0
	cib_setting "$1" stop timeout && cib_seconds "$text" || REPLY=180
	if cib_setting "$1" agent provider && [ "$text" = bascule ] && [ "$REPLY" -gt 60 ]; then
		REPLY=$((REPLY - 60))
	else
		REPLY=$((REPLY > 45 ? REPLY : 45))
	fi
}

# guest_press ID NODE SECONDS [PID]
# Part of guest_shut_down. Presses the button once, waits, and sets $said to "PID DOMAIN". Returns 4 if the process is
# left. For a minute, the monitor of ocf:bascule:vm accepts that the guest is off.
# shellcheck disable=SC2016 # for the other node
guest_press()
{
	guest_ask "$1" "$2" "seconds=$3 first=${4:-}$guest_button"'
		alive "$domain" && [ "${first:-$pid}" = "$pid" ] || exit 0
		printf "%s\n" "$pid $domain"
		mark() { clock && echo $((now + 60)) >"/run/bascule-job/$domain.shutdown"; }
		[ -d /run/bascule-job ] || mkdir /run/bascule-job
		mark
		end=$((now + seconds))
		[ ! -d "/run/bascule-job/$domain" ] || bascule-job cancel "$domain" >/dev/null
		[ $seconds = 0 ] || press
		while mark; [ -e "/proc/$pid" ]; do
			[ $now -lt $end ] || exit 4
			sleep 0.25
		done'
}

# guest_shut_down ID NODE SECONDS [force]
# Presses the guest's power button every ten seconds, and waits until its process has ended. With `force`, a guest that
# is still running after that time is powered off, with a warning. Returns 1 with a reason on failure, or if the user
# cancels the wait. Reads $cib_rows.
# shellcheck disable=SC2016 # for the other node
guest_shut_down()
{
	local said hundredths down_end down_left="$3" down_pid='' down_name="${1#*:}" down_silent=0
	now_hundredths
	down_end=$((hundredths / 100 + $3))
	while :; do
		guest_press "$1" "$2" $((down_left > 10 ? 10 : down_left > 0 ? down_left : 0)) "$down_pid"
		case $?,${said%% *} in
		0,*) return 0 ;;
		255,*) [ $((down_silent += 1)) -lt 3 ] || fail no-login "$node_name" "$2" || return ;;
		4, | 4,*[!0-9]* | [!4]*) fail guest-stays "$down_name" "$2" || return ;;
		*)
			down_name=${said#* } down_silent=0
			[ -n "$down_pid" ] || [ "$3" -le 20 ] || hint awaiting-guest "$down_name" "$3"
			down_pid=${said%% *}
			;;
		esac
		now_hundredths
		down_left=$((down_end - hundredths / 100))
		if job_is_cancelled; then
			guest_ask "$1" "$2" 'rm -f "/run/bascule-job/$domain.shutdown"'
			job_give_up shutdown-cancelled "$down_name" "$2" || return
		fi
		[ $down_left -gt 0 ] || [ $down_silent -gt 0 ] || break
	done
	[ -n "${4:-}" ] && guest_ask "$1" "$2" 'force_off "$domain"' || fail guest-stays "$down_name" "$2" || return
	warn forced-off "$down_name" "$2"
	guest_tell_forced "$1" "$2" known
}

# guest_tell_forced ID NODE [known]
# Reports and logs it if the guest, which should have shut down, was powered off. Whoever has done that, libvirt's log
# of the guest says so. Reads $cib_rows.
# shellcheck disable=SC2016 # for the other node
guest_tell_forced()
{
	local said REPLY
	guest_patience "$1"
	[ "$REPLY" -gt 0 ] || return 0
	reads_quote "forced $1"
	! guest_ask "$1" "$2" "line=$REPLY known=${3:-}"'
		[ -n "$known" ] || tail -n 50 "/var/log/libvirt/qemu/$domain.log" |
			grep -aE "^[-0-9 :.+]+: (shutting down|starting up)" | tail -n 1 |
			grep -q "reason=destroyed" || exit 1
		logger -t bascule "$line" || :' || row forced "$1"
}

# guests_shut_down MOVES SECONDS [force]
# Calls guest_shut_down, for all at once, for the `stop` lines of a table like $action_moves whose guest the cluster
# does not manage. Returns 1 with a reason if one is left. Reads $cluster_xml and $cib_rows.
guests_shut_down()
{
	local down_id down_how down_node down_job down_jobs='' down_code=0
	while IFS=$bascule_tab read -r down_id down_how down_node _; do
		[ "$down_how" = stop ] && [ "$down_node" != - ] && ! guest_is_managed "$down_id" || continue
		guest_shut_down "$down_id" "$down_node" "$2" "${3:-}" &
		down_jobs="$down_jobs $!"
	done <<-EOF
	$1
	EOF
	for down_job in $down_jobs; do
		wait "$down_job" || down_code=1
	done
	return $down_code
}
