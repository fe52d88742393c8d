check()
{
	cluster_up || todo no-cluster "$node_name" || return
	quorum_find || return
	! quorum_untold || todo not-told "$untold" "$node_name" || return
	quorum_watching "$named" || todo not-watched "$node_name" "$quorum_box"
}

files()
{
	quorum_named >/dev/null && quorum_untold || return 0
	quorum_text "$boxes${boxes:+ }$untold" | show_file "$quorum_file"
}

# New mailboxes beside the old ones: in a move each message goes to all. Their times must be the old
# ones', and every node needs its slot before anybody listens there.
apply()
{
	quorum_find || return
	quorum_untold
	cluster_nodes
	# shellcheck disable=SC2086 # lists of names
	set -- $boxes $untold
	[ $# -le 3 ] || fail too-many || return
	quorum_times=
	for dev; do
		if ! sbd_header; then
			hint stop-all
			fail no-old "$dev" || return
		fi
		[ "${quorum_times:=$sbd_watchdog,$sbd_msgwait}" = "$sbd_watchdog,$sbd_msgwait" ] || fail times "$dev" || return
	done
	for dev in $named; do
		quorum_slots=$(sbd -d "$dev" list) || return
		for quorum_node in $nodes_in; do
			printf '%s\n' "$quorum_slots" | grep -q "[[:space:]]${quorum_node}[[:space:]]" ||
				run sbd -d "$dev" allocate "$quorum_node" || return
		done
	done
	quorum_switch "$*"
}
