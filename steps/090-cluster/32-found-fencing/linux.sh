found_sbd()
{
	sbd_find || return 0
	for dev in $sbd_devices; do
		sbd_header || todo no-mailbox "$dev" || return
		[ "$sbd_msgwait" -ge $((sbd_watchdog * 2)) ] ||
			todo msgwait-low "$sbd_msgwait" "$sbd_watchdog" || return
	done
	cib_setting - property stonith-timeout || text=60
	! cib_seconds "$text" || [ "$REPLY" -ge $((sbd_msgwait * 6 / 5)) ] ||
		warn impatient stonith-timeout "$REPLY" "$sbd_msgwait"
	grep -Eqs "^SBD_DELAY_START=[\"']?(yes|[1-9])" "$sbd_file" || warn early
}

# KIND NAME PATTERN: sets $text to the resources that have such a value. Returns 1 if none has.
found_having()
{
	text=$(printf '%s\n' "$cib_rows" | awk -F '\t' -v kind="$1" -v name="$2" -v pattern="$3" \
		'$2 == kind && $3 == name && $4 ~ pattern { printf "%s%s", n++ ? ", " : "", $1 }')
	[ -n "$text" ]
}

# Two nodes that lose sight of each other must not fence at the same moment.
found_delay()
{
	[ "$nodes_n" -eq 2 ] && ! vote_counts || return 0
	[ "${recovery_delays% *}" = "${recovery_delays#* }" ] || return 0
	! found_having property priority-fencing-delay '[1-9]' || ! found_having meta priority '[1-9I]' || return 0
	if found_having param pcmk_delay_max '[1-9]'; then
		warn chance
	else
		warn tie
	fi
}

check()
{
	cluster_need || return
	case $cluster_xml in
	*' stonith-enabled="true"'*) ;;
	*) todo disabled || return ;;
	esac
	recovery_check || return
	! recovery_stays_off || warn stays-off
	! found_having param pcmk_reboot_action '^diag$' || warn diag "$text"
	found_delay
	found_sbd
}
