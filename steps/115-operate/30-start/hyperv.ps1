function Check {
	role_owner_tell $action_resource
	if (-not (role_runs $action_resource) -or (order_is ('stopped-' + $action_resource))) {
		whatif_tell
		todo 'stopped' $vm_name
	}
}

# The role first goes to the node that was announced.
function Apply {
	storage_move_cancel (vm_role $action_resource)
	role_resize $action_resource
	foreach ($move in @(rows $action_moves | Where-Object -FilterScript { $_[3] -ne '' })) {
		$role = vm_role $move[0]
		if (-not (role_is_active $role) -and ([string]$role.OwnerNode.Name -ne $move[3])) {
			$null = Move-ClusterGroup -Name $move[0] -Node $move[3]
		}
	}
	order_drop ('stopped-' + $action_resource)
	order_drop ('unstarted-' + $action_resource)
	role_start $action_resource
}
