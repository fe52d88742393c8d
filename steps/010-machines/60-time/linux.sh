time_limit=60 # seconds; Kerberos gives up at 300

# Sets $offset to this clock minus the admin host's, in seconds. $task_now is the time at which the request was sent,
# so the time that its earlier checks took is subtracted: that is the age of this shell.
time_offset()
{
	first_line /proc/$$/stat
	# shellcheck disable=SC2086 # split into fields; the 20th after the name is the start time in 1/100 s
	set -- ${line##*) }
	now_hundredths
	offset=$(($(date +%s) - (hundredths - ${20}) / 100 - task_now))
}

time_source()
{
	time_source=chrony
	! unit_has_process chrony || return 0
	time_source=
	set -- chrony ntpsec systemd-timesyncd
	for time_state in $(systemctl is-active "$@"); do
		case $time_state in active | reloading) time_source=${1:-} ;; esac
		[ $# -eq 0 ] || shift
	done
}

check()
{
	time_offset
	value node.clock "$offset"
	time_source
	[ -n "$time_source" ] || warn no-source "$node_name"
	[ ${offset#-} -le $time_limit ] || todo off "$node_name" "$offset" "$time_limit"
}

apply()
{
	time_offset
	[ ${offset#-} -gt $time_limit ] || return 0
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
	was offset "$offset"
	run date -u -s "@$(($(date +%s) - offset))" || fail refused "$node_name" || return
	! have hwclock || run hwclock --systohc 2>&1 || :
}
