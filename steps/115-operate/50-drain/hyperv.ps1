function drain_roles { vm_roles | Where-Object -FilterScript { [string]$_.OwnerNode.Name -eq $action_node } }

function Check {
	cluster_member
	if (((node_state $action_node) -ne 'Paused') -or -not (order_is ('drained-' + $action_node)) -or
		(@(drain_roles).Count -gt 0)) {
		whatif_tell
		todo 'in-service' $action_node
	}
}

# Windows' own drain chooses the destinations and may save a VM of low priority, so it gets only what is left: stopped
# VMs, disks and the cluster's name.
function Apply {
	job_order 'drain' $action_node
	$state = node_state $action_node
	if (@('Up', 'Paused') -notcontains $state) {
		fail 'not-quorate' $action_node
	}
	order_add ('drained-' + $action_node) @(rows $action_moves | ForEach-Object -Process { $_[0] })
	if ($state -eq 'Up') {
		$null = Suspend-ClusterNode -Name $action_node
	}
	foreach ($role in @(drain_roles)) {
		storage_move_cancel $role
	}
	moves_carry_out
	foreach ($role in @(drain_roles | Where-Object -FilterScript { role_is_active $_ })) {
		fail 'still-runs' $action_node $role.Name
	}
	$null = Suspend-ClusterNode -Name $action_node -Drain -Wait
}
