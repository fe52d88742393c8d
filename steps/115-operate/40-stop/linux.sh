stop_trial()
{
	trial_write crm_resource --resource "$action_resource" --meta --set-parameter target-role \
		--parameter-value Stopped
}

stop_is_planned()
{
	! resource_where "$action_resource" || trial_moves_vm "$action_resource" || stop_has_begun ||
		todo unmanaged "$vm_name"
}

stop_has_begun() { resource_busy "$action_resource" && stopped_on_purpose "$action_resource"; }

# Sets $stop_nodes to where the VM was active in $stop_before, an answer of crm_mon. It may have been stopping there.
stop_find()
{
	stop_nodes=$(printf '%s\n' "$stop_before" | awk -F '"' -v id="$action_resource" '
		/<\/?resources?[ >]/ { inside = $2 == id }
		inside && /<node name=/ { print $2 }')
}

stop_possible()
{
	stop_before=$cluster_xml
	stop_find
	cib_resolve "$action_resource" || fail no-cluster "$node_name" || return
	for stop_node in $stop_nodes; do
		guest_can_stop "$action_resource" "$stop_node" || return
	done
}

stop_whatif()
{
	trial_begin && vms_each stop_trial && trial_run && vms_each stop_is_planned && vms_each stop_possible &&
		trial_tell && vms_each stop_tell_begun
}

# The scheduler has no more plans for a VM that is stopping.
stop_tell_begun()
{
	! trial_moves_vm "$action_resource" || return 0
	stop_find
	for stop_node in $stop_nodes; do
		row whatif "$action_resource" stop "$stop_node" -
	done
}

# A VM that has failed is still active until it has been stopped.
stop_is_inactive()
{
	cib_element "$cluster_xml" resource "$action_resource" && [ "${line#*' active="true"'}" = "$line" ]
}

# VirtualDomain presses the button only once.
stop_press_again()
{
	[ "$hundredths" -ge "${stop_due:=$((hundredths + 1000))}" ] || return 0
	stop_due=
	resource_busy "$action_resource" && stop_is_shutdown && cib_setting "$action_resource" agent type &&
		[ "$text" = VirtualDomain ] && guest_ask "$action_resource" "$stop_nodes" "${guest_button}press"
}

stop_over()
{
	cluster_look || return
	stop_press_again
	! stops_clean "$stop_nodes" "$action_resource" >/dev/null || stop_is_inactive
}

stop_is_done() { stop_is_inactive && stopped_on_purpose "$action_resource" || todo running "$vm_name"; }

check()
{
	cluster_need || return
	vms_each stop_is_done && return
	[ "$action_whatif" != yes ] || stop_whatif || return
	return 7
}

# A restore or revert stops the VM only to boot it again. After a shutdown it would not, so the VM
# gets no mark.
stop_is_still_wanted()
{
	[ "${action_text:-}" = boot ] || return 0
	cluster_look
	! job_is_replaced && ! halted_is || job_give_up order-replaced
}

stop_has_its_turn() { job_is_cancelled || ! cib_find "$guards_path" || vms_at_rest; }

# Its guest would stay off until the end of a migration that has outlived its command.
stop_await_turn()
{
	[ "${action_text:-}" = boot ] && cib_find "$guards_path" || return 0
	until_moved stop_has_its_turn || fail not-at-rest || return
	! job_is_cancelled || job_give_up stop-cancelled "$vm_name" || return
	stop_is_still_wanted
}

# The mark comes first: without it, an apply would start the VM again.
stop_order()
{
	stop_is_still_wanted || return
	stop_on_purpose "$action_resource" || return
	# Only now, or the cluster would start the VM again.
	# shellcheck disable=SC2016 # for the VM's node
	stop_if_forced '! alive "$domain" || force_off "$domain"'
}

# SCRIPT. With --force, runs it where the VM was active. $state is the file for its saved memory, or empty.
stop_if_forced()
{
	[ "$action_option" = force ] || return 0
	stop_find
	cib_resolve "$action_resource" || fail no-cluster "$node_name" || return
	stop_state=
	! cib_setting "$action_resource" param snapshot || { reads_quote "$text" && stop_state=$REPLY/\$domain.state; }
	for stop_node in $stop_nodes; do
		guest_ask "$action_resource" "$stop_node" "state=$stop_state; $1" ||
			fail not-forced "$vm_name" "$stop_node" || return
	done
}

stop_await()
{
	stop_find
	cib_resolve "$action_resource"
	until_moved stop_over || fail does-not-stop "$vm_name" || return
	stops_clean "$stop_nodes" "$action_resource" || return
	for stop_node in $stop_nodes; do
		[ "$action_option" = force ] || guest_tell_forced "$action_resource" "$stop_node"
	done
	# The agent may have saved a small VM before it was powered off. A guest that hangs would then hang again.
	# shellcheck disable=SC2016 # for the VM's node
	stop_if_forced '[ -z "$state" ] || rm -f "$state" "$state.disks" "$state.frozen"'
}

stop_is_shutdown()
{
	[ "$action_option" != force ] && ! cib_setting "$action_resource" param snapshot &&
		guest_patience "$action_resource" && [ "$REPLY" -gt 0 ]
}

# True if the guest can shut down before the cluster is told. Only the cluster knows what has to stop before it.
stop_may_wait_outside()
{
	resource_where "$action_resource" && [ "$where" = "${where% *}" ] && ! resource_busy "$action_resource" &&
		cib_resolve "$action_resource" && stop_is_shutdown && cib_setting "$action_resource" agent provider &&
		[ "$text" = bascule ] && ! cib_find "//rsc_order[@first='$action_resource']" &&
		program_is_on "$where"
}

# A failover would have to wait for a stop operation, so that one only begins once the guest is off.
stop_begin()
{
	order_log stop "$action_resource"
	stop_may_wait_outside || { stop_order; return; }
	cib_allows crm_resource --resource "$action_resource" --meta --set-parameter target-role \
		--parameter-value Stopped || return
	guest_patience "$action_resource"
	{ guest_shut_down "$action_resource" "$where" "$REPLY" force && stop_order; } &
	stop_jobs="$stop_jobs $!"
}

apply()
{
	vms_each stop_await_turn && cluster_look && vms_each stop_possible || return 1
	stop_jobs='' stop_code=0
	vms_each job_order stop
	vms_each stop_begin || stop_code=1
	[ "$action_option" = force ] || bascule_mark yields yes
	for stop_job in $stop_jobs; do
		wait "$stop_job" || stop_code=1
	done
	[ $stop_code = 0 ] && vms_each stop_await
}
