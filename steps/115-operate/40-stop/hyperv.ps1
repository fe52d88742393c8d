# The mark of a revert has the item "boot". The owner's stop takes that away, so that the VM stays off.
function Check {
	role_owner_tell $action_resource
	if (-not (stopped_on_purpose (vm_role $action_resource)) -or
		(($action_text -ne 'boot') -and (@(order_get ('stopped-' + $action_resource)) -contains 'boot'))) {
		if (($action_option -eq 'force') -and (role_is_active (vm_role $action_resource))) {
			$null = action_guest
		}
		whatif_tell
		todo 'running' $vm_name
	}
}

function stop_older { job_orders | Where-Object -FilterScript { $_.Object -eq $action_resource } }

# The mark comes first: without it, an apply would start the VM again.
function Apply {
	jobs_replace @(stop_older)
	$null = until_true 15 { -not (stop_older) }
	job_order 'stop' $action_resource
	stopped_mark $action_resource @(@($action_text) -eq 'boot')
	storage_move_cancel (vm_role $action_resource)
	if ($action_option -ne 'force') {
		bascule_mark 'yields' @('yes')
	}
	if ($action_option -eq 'force') {
		role_guest $action_resource | Where-Object -FilterScript { guest_is_active $_ } |
			ForEach-Object -Process { Stop-VM -VM $_ -TurnOff -Force }
	} elseif (guests_stop @(role_stop_order $action_resource) '') {
		order_drop ('stopped-' + $action_resource)
		fail 'not-saved' $vm_name $node_name
	}
	role_offline $action_resource
	$null = until_true 300 { -not (role_is_active (vm_role $action_resource)) }
}
