# The scheduler does not know the guests outside the cluster.
drain_tell_guest() { [ "${1#guest:}" = "$1" ] || row whatif "$1" stop "$action_node" -; }

drain_whatif()
{
	trial_begin && node_drain_trial "$action_node" '' && migrate_paths "$trial_moves" || return
	trial_tell
	moves_each stop drain_tell_guest
}

drain_noted() { cib_find "//node[@uname='$action_node']//nvpair[@name='$drained_attribute']"; }

check()
{
	cluster_need || return
	if standby_is "$action_node" && [ "${started#*"@$action_node "}" = "$started" ] && drain_noted; then
		return 0
	fi
	[ "$action_whatif" != yes ] || drain_whatif || return
	todo in-service "$action_node"
}

drain_note() { word_in "$1" "$drain_left" || drain_left="$drain_left${drain_left:+ }$1"; }

drain_mark() { cib_write crm_attribute --type nodes --node "$action_node" --name "$drained_attribute" "$@"; }

# After a failure the note stays only if `resume` has something to undo.
drain_unmark()
{
	cluster_look && ! standby_is "$action_node" || return
	for drain_vm in $drain_left; do
		word_in "$drain_vm@$action_node" "$started" || return
	done
	drain_mark --delete
}

drain_over() { standby_empty "$action_node" || ! stops_clean "$drain_online" >/dev/null; }

# A drain that was cut off has noted some VMs already.
apply()
{
	order_log drain "$action_node"
	job_order drain "$action_node"
	cluster_look && cib_resolve || fail no-cluster "$node_name" || return
	drain_online=
	! word_in "$action_node" "$members" || drain_online=$action_node
	guests_shut_down "$action_moves" "$guest_seconds" || return
	drain_left=
	! drain_noted || ! xml_get value || drain_left=${text#-}
	moves_each live drain_note
	drain_mark --update "${drain_left:--}" || return
	drain_plan=$(moves_of 'live|restart' "$action_moves")
	if ! node_drain "$action_node" forever "$drain_plan"; then
		drain_unmark
		return 1
	fi
	until_moved drain_over || fail not-empty "$action_node" || return
	stops_clean "$drain_online" && migrate_verify "$drain_plan"
}
