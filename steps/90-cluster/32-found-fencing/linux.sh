# NAME DEFAULT LEAST: a time-out of the configuration, in seconds.
found_patience()
{
	cib_value "$found_cib" "$1" || text=$2
	case ${text%s} in
	'' | *[!0-9]*) ;;
	*) [ "${text%s}" -ge "$3" ] || warn impatient "$1" "${text%s}" "$sbd_msgwait" ;;
	esac
}

found_sbd()
{
	quorum_told
	[ -n "$boxes" ] || return 0
	for dev in $boxes; do
		sbd_header || todo no-mailbox "$dev" || return
		[ "$sbd_msgwait" -ge $((sbd_watchdog * 2)) ] || todo msgwait-low "$sbd_msgwait" "$sbd_watchdog" || return
	done
	found_patience stonith-timeout 60 $((sbd_msgwait * 6 / 5))
	grep -Eq '^SBD_DELAY_START="?(yes|[1-9])' $quorum_file || warn early
}

found_delay()
{
	[ "$nodes_n" -eq 2 ] && ! vote_counts || return 0
	for found_name in pcmk_delay_base delay priority-fencing-delay; do
		! cib_value "$found_cib" $found_name || [ "${text%s}" = 0 ] || return 0
	done
	if cib_value "$found_cib" pcmk_delay_max; then
		warn chance
	else
		warn tie
	fi
}

# A device that has a list of nodes, or one that the fencer finds by asking it; or each node's own watchdog.
found_device()
{
	cib_value "$found_cib" stonith-watchdog-timeout && [ "${text%s}" != 0 ] && return
	cib_find "//primitive[@class='stonith']//nvpair[starts-with(@name,'pcmk_host_') and contains(@value,'$1')]" ||
		[ -n "$(stonith_admin --list "$1" --quiet 2>/dev/null)" ]
}

check()
{
	cluster_need || return
	cluster_nodes
	found_cib=$(cibadmin --query --scope configuration) || return
	[ "${cluster_xml#*' stonith-enabled="true"'}" != "$cluster_xml" ] || todo disabled || return
	for found_node in $nodes_in; do
		found_device "$found_node" || todo no-device "$found_node" || return
	done
	found_delay
	found_sbd
}
