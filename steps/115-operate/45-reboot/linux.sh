# The cluster is never told to stop the VM. So if this job or its node dies, the VM's monitor gets it started again.
reboot_done=/run/bascule/rebooted

# Asks the scheduler what follows when the monitor finds the VM off. Sets $trial_moves.
reboot_trial()
{
	cib_find "//node_state[@uname='$where']//lrm_resource[@id='$action_resource']/*[@interval>0][1]" &&
		xml_get operation_key || todo not-restartable "$vm_name" || return
	reboot_answer=$(cibadmin --query | scheduler_pipe --op-inject "$text@$where=7") ||
		fail no-trial "$node_name" || return
	trial_moves=$(scheduler_lines move "$reboot_answer")
	[ -z "$(scheduler_lines fence "$reboot_answer")" ] &&
		[ "${reboot_answer#*"move $action_resource restart "}" != "$reboot_answer" ] ||
		todo not-restartable "$vm_name" || return
	trial_moves=$(printf '%s\n' "$trial_moves" | awk -v vm="$action_resource" '$1 == vm { $4 = $3 } { print }')
}

reboot_possible()
{
	resource_where "$action_resource" || todo not-running "$vm_name" || return
	cib_resolve "$action_resource" && reboot_trial || return
	node_ask "$where" : || todo no-login "$node_name" "$where" || return
	guest_can_stop "$action_resource" "$where"
}

check()
{
	cluster_need || return
	! { first_line "$reboot_done-$action_resource" && [ "$line" = "$task_nonce" ]; } || return 0
	[ "$action_whatif" != yes ] || { reboot_possible && trial_tell; } || return
	todo not-rebooted "$vm_name"
}

# NODE. Its refresh erases the second half of an earlier migration. If the source still had the first half, the
# scheduler would take that migration for an interrupted one, and restart the VM once more. A source that dies
# meanwhile loses its records when it is fenced.
reboot_forget_migrations()
{
	for reboot_source in $members; do
		[ "$reboot_source" != "$1" ] &&
			cib_find "//*[@uname='$reboot_source']//*[@operation_key='${action_resource}_migrate_to_0']" ||
			continue
		cib_write crm_resource --refresh --resource "$action_resource" --node "$reboot_source" 2>&1 ||
			{ cluster_look && ! word_in "$reboot_source" "$members"; } ||
			fail not-refreshed "$vm_name" "$reboot_source" || return
	done
}

# NODE. Lets the monitor report that the guest is off.
# shellcheck disable=SC2016 # for the VM's node
reboot_unmark() { guest_ask "$action_resource" "$1" 'rm -f "/run/bascule-job/$domain.shutdown"'; }

# NODE. Renews the mark with which the monitor accepts that the guest is off. Fails if that mark has had a gap.
# shellcheck disable=SC2016 # for the VM's node
reboot_remark()
{
	guest_ask "$action_resource" "$1" "$guest_button"'
		mark=/run/bascule-job/$domain.shutdown
		read -r expiry <"$mark" && clock && [ $((now + 5)) -lt "$expiry" ] || exit
		echo $((now + 60)) >"$mark.new" && mv "$mark.new" "$mark"'
}

# NODE. Sets $reboot_marked.
reboot_is_quiet()
{
	reboot_marked=no
	reboot_remark "$1" || return 0
	vms_at_rest || return
	! reboot_remark "$1" || reboot_marked=yes
}

# COMMAND…: it waits after the gate, which is slow.
reboot_refresh_run()
{
	until_moved reboot_is_quiet "$reboot_node" && [ "$reboot_marked" = yes ] && run "$@"
}

# NODE. Has the VM probed again. If its history is erased just as its node begins to start it, Pacemaker's controller
# exits, and the node is fenced. Only a failed monitor would cause that start, and ours cannot fail under the mark.
reboot_refresh()
{
	reboot_node=$1
	cib_setting "$action_resource" agent provider && [ "$text" = bascule ] || return
	gate_pass reboot_refresh_run crm_resource --refresh --resource "$action_resource" --node "$1" 2>&1
}

reboot_is_replaced() { job_is_replaced || halted_is || stopped_on_purpose "$action_resource"; }

# The probe after a refresh finds the VM off, which counts as no failure. If the refresh fails, the monitor finds it.
# No other node is needed once the guest is off.
reboot_pinned()
{
	reboot_forget_migrations "$1" && pins_set "$action_resource restart $1 $1" || return
	# Other commands may set pins from now on, and may remove this one.
	set -- "$1" "bascule-move-${action_resource#vm-}"
	pins_path="//rsc_location[@id='$2.by.$node_name' or @id='$2.boot.by.$node_name']"
	bascule_mark yields yes
	guest_shut_down "$action_resource" "$1" "$reboot_seconds" force || { reboot_unmark "$1"; return 1; }
	! reboot_is_replaced || job_give_up order-replaced || return
	# Pacemaker starts nothing while a migration runs. Its watcher cancels it for a boot pin.
	pins_set "$action_resource restart $1 $1 boot"
	reboot_refresh "$1" || reboot_unmark "$1"
	if ! until_moved reboot_over || ! resource_where "$action_resource"; then
		! reboot_is_replaced || job_give_up order-replaced || return
		fail not-started "$vm_name" || return
	fi
	[ "$where" = "$1" ] || ! resource_failed "$action_resource" || fail started-elsewhere "$vm_name" "$1" "$where"
}

reboot_over()
{
	vms_at_rest && cluster_look || return
	# shellcheck disable=SC2016 # for the VM's node
	! resource_where "$action_resource" || guest_ask "$action_resource" "$where" 'alive "$domain"'
}

apply()
{
	cluster_look && reboot_possible || return 1
	cib_allows crm_resource --resource "$action_resource" --meta --set-parameter target-role \
		--parameter-value Stopped || return
	guest_patience "$action_resource"
	reboot_seconds=$REPLY
	order_log restart "$action_resource"
	job_order restart
	pins_booting=$action_resource
	pins_during reboot_pinned "$where" && mkdir -p "${reboot_done%/*}" &&
		echo "$task_nonce" >"$reboot_done-$action_resource"
}
