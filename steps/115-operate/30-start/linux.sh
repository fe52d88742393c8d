start_marked() { cib_find "//primitive[@id='$action_resource']//nvpair[@name='$stopped_attribute']"; }

# Several VMs start one after the other, so that each gets the node of the preview.
start_whatif()
{
	if resource_where "$action_resource"; then
		! start_paused || row whatif "$action_resource" start - "$where"
		return 0
	fi
	# As after the cleanup that apply makes.
	sed -i -e "/<nvpair .*name=\"\(fail-count\|last-failure\)-${action_resource}[#\"]/d" \
		-e "/<lrm_rsc_op .*id=\"${action_resource}_last_failure_0\".*\/>/d" "$trial_dir/cib.xml"
	trial_write crm_resource --resource "$action_resource" --meta --set-parameter target-role \
		--parameter-value Started && trial_run || return
	trial_moves_vm "$action_resource" || resource_failed "$action_resource" || todo no-node "$vm_name" || return
	trial_tell
}

# Sets $said to the VM's state on $where and the reason for it, in libvirt's words.
# shellcheck disable=SC2016 # for the VM's node
start_state() { guest_ask "$action_resource" "$where" 'timeout 30 virsh domstate --reason --domain "$domain"'; }

start_paused()
{
	! resource_busy "$action_resource" && cib_resolve "$action_resource" && start_state &&
		word_in "${said%% *}" 'paused pmsuspended'
}

start_lost_memory()
{
	cib_resolve "$action_resource" && cib_setting "$action_resource" param snapshot && start_state &&
		[ "${said#'running (booted)'}" != "$said" ]
}

start_resume()
{
	start_command=resume
	[ "${said%% *}" = paused ] || start_command=dompmwakeup
	guest_ask "$action_resource" "$where" "timeout 60 virsh $start_command --domain \"\$domain\""
	! start_paused || fail stays-paused "$vm_name" "$where" "$said"
}

start_is_done()
{
	resource_where "$action_resource" || todo stopped "$vm_name" || return
	! start_paused || todo stays-paused "$vm_name" "$where" "$said" || return
	! start_marked || todo stopped "$vm_name"
}

check()
{
	cluster_need || return
	vms_each start_is_done && return
	[ "$action_whatif" != yes ] || { trial_begin && vms_each start_whatif; } || return
	return 7
}

# The cluster tries one node after the other, so a single failure does not end the wait.
start_over()
{
	cluster_look && ! resource_busy "$action_resource" || return
	resource_where "$action_resource" && return
	resource_failed "$action_resource" && start_failures=$((start_failures + 1)) && [ "$start_failures" -ge 10 ]
}

start_one()
{
	order_log start "$action_resource"
	if cluster_look && resource_where "$action_resource" && start_paused; then
		start_resume || return
	fi
	start_failures=0
	# A cleanup may erase one half of the last migration, and Pacemaker would then restart a running guest.
	{ resource_where "$action_resource" || vm_cleanup "$action_resource"; } &&
		cib_write crm_resource --resource "$action_resource" --meta --set-parameter target-role \
			--parameter-value Started || return
	# Pacemaker 3 fails to delete what is not there.
	start_was_stopped=no
	if start_marked; then
		start_was_stopped=yes
		cib_write crm_resource --resource "$action_resource" --meta --delete-parameter "$stopped_attribute" ||
			return
	fi
	until_moved start_over && resource_where "$action_resource" || fail not-started "$vm_name" || return
	[ $start_was_stopped = no ] || [ "${action_option:-}" = boot ] || ! start_lost_memory ||
		warn booted "$vm_name" "$where"
}

apply() { vms_each job_order start && vms_each start_one; }
