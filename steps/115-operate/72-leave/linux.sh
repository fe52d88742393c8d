check()
{
	! cluster_up && ! pidof -s corosync >/dev/null && { node_was_slow "$node_name" || leave_empty; } ||
		todo running "$node_name"
}

leave_domains() { node_ask "$node_name" "${guest_prelude}domains"; }

leave_empty() { leave_domains && ! printf %s "$said" | grep -qvxF -e "$(guests_local "$node_name")"; }

# Prints a line like those of $action_moves for each ID on stdin.
leave_stops() { sed "/./s/\$/\tstop\t$node_name\t-/"; }

# Pacemaker's next stop skips bascule-drain: no other node is going to take the VMs.
leave_hurry() { ! cluster_up || : >/run/bascule-no-drain; }

# Guests are left if operate/halt could not do its work, as without quorum. Pacemaker stops those that it manages as
# it ends, and would restart them before. The others go first, because it also takes their storage away.
leave_guests()
{
	guests_on "$node_name" || return
	deadline_left 100 "$guest_seconds"
	guests_shut_down "$(moves_not_local "$(printf '%s\n' "$said" | leave_stops)")" "$REPLY" force ||
		! job_is_cancelled || return
	leave_hurry
	systemctl stop --no-block pacemaker
	deadline_left 100 "$guest_seconds"
	until_clock "$REPLY" leave_empty || guests_force_off "$node_name"
}

# COMMAND…: an unmount without quorum never ends, and only SIGKILL makes timeout return from it.
leave_in_time()
{
	deadline_left 100 500
	timeout -s KILL $((REPLY + 20)) "$@" || fail still-up "$node_name" "$*"
}

# In maintenance mode Pacemaker leaves GFS2 and DLM behind, and DLM has a node fenced that leaves with a lockspace.
leave_storage()
{
	! grep -qs ' - gfs2 ' /proc/self/mountinfo || leave_in_time umount --all --types gfs2 || return
	leave_dlm=$(pidof -s dlm_controld) || return 0
	kill "$leave_dlm" && until_true 10 [ ! -e "/proc/$leave_dlm" ] || fail still-up "$node_name" dlm_controld
}

leave_tell_forced()
{
	while read -r leave_id _ leave_node _; do
		[ "$leave_node" != "$node_name" ] || guest_tell_forced "$leave_id" "$node_name"
	done <<-EOF
	$(moves_of stop "$action_moves")
	EOF
}

# SBD stops with Corosync. The units stay enabled, so that the node joins again when it boots.
apply()
{
	deadline_begin "$action_text"
	job_order shutdown -
	cluster_xml='' cib_rows=''
	! cluster_look || cib_resolve
	moves_complete "$node_name"
	leave_empty || leave_guests || ! job_is_cancelled || return
	leave_tell_forced
	leave_hurry
	leave_in_time systemctl stop pacemaker || return
	# A stop that was under way has not used it, and a later reboot must drain.
	rm -f /run/bascule-no-drain
	leave_storage && leave_in_time systemctl stop corosync
}
