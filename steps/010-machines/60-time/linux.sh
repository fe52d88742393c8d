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

# True if a time service has confirmed this clock. chrony corrects a late error slowly, and reports what is left of
# it. 7F7F0101 is its own clock, which a controller may serve.
time_is_synchronized()
{
	local reference error leap
	if [ "$time_source" != chrony ]; then
		[ "$time_source" = systemd-timesyncd ] && [ -e /run/systemd/timesync/synchronized ] && return
		[ "$(timedatectl show --property=NTPSynchronized --value 2>/dev/null)" = yes ]
		return
	fi
	IFS=, read -r reference _ _ _ error _ _ _ _ _ _ _ _ leap <<-EOF
	$(chronyc -n -c tracking 2>/dev/null)
	EOF
	error=${error#-}
	case $reference,$leap in ,* | 00000000,* | 7F7F0101,* | *,Not*) return 1 ;; esac
	[ "${error%.*}" -le $time_limit ]
}

# True if a jump would disturb other machines: a running cluster, or a domain's Kerberos.
time_is_shared()
{
	cluster_daemons
	[ -n "$daemons" ] || [ -e /etc/krb5.keytab ] || [ -e /var/lib/samba/private/sam.ldb ]
}

# True if the clock is off, and nothing speaks for it against the admin host's. Warns of an offset that stays.
time_is_wrong()
{
	[ "${offset#-}" -gt $time_limit ] || return
	! by_hand || return 0
	if time_is_synchronized; then
		warn admin-clock "$node_name" "$offset"
	elif time_is_shared; then
		warn undecided "$node_name" "$offset"
	else
		return 0
	fi
	return 1
}

check()
{
	time_offset
	value node.clock "$offset"
	time_source
	[ -n "$time_source" ] || warn no-source "$node_name"
	! time_is_wrong || todo off "$node_name" "$offset" "$time_limit"
}

apply()
{
	time_offset
	time_source
	time_is_wrong || return 0
	was offset "$offset"
	run date -u -s "@$(($(date +%s) - offset))" || fail refused "$node_name" || return
	! have hwclock || run hwclock --systohc 2>&1 || :
	hint set "$node_name" "$offset"
}
