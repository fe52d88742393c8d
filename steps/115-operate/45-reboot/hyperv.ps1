function reboot_guest {
	$role = vm_role $action_resource
	if (-not (role_is_active $role)) {
		todo 'not-running' $vm_name
	}
	foreach ($vm in @(role_guest $action_resource)) {
		return $vm
	}
	todo 'owner-silent' $vm_name $role.OwnerNode.Name
}

function Check {
	role_owner_tell $action_resource
	if (((proof_get ('rebooted-' + $vm_name)) -ne $task_nonce) -or -not (role_runs $action_resource)) {
		$null = reboot_guest
		whatif_tell
		todo 'not-rebooted' $vm_name
	}
}

# Saving the VM would be no boot. A forced shutdown also ends a locked Windows in order.
function Apply {
	$vm = reboot_guest
	storage_move_cancel (vm_role $action_resource)
	job_order 'restart' $action_resource
	bascule_mark 'yields' @('yes')
	if ((guests_stop @(stop_order $vm 'forced') '') -or
		-not (until_true 60 { role_is_off (vm_role $action_resource) })) {
		fail 'not-rebooted' $vm_name
	}
	job_give_way @()
	role_start $action_resource
	proof_put ('rebooted-' + $vm_name) $task_nonce
}
