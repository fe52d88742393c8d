function Check {
	cluster_member
	if ((@(cluster_node $action_node).Count -gt 0) -or (order_is ('drained-' + $action_node))) {
		todo 'remembered' $action_node
	}
}

# An isolated node may still run its VMs.
function Apply {
	foreach ($node in @(cluster_node $action_node)) {
		if (([string]$node.State -ne 'Down') -or ((cluster_node_outside $node) -eq 'Isolated')) {
			fail 'alive' $action_node
		}
		Remove-ClusterNode -Name @($action_node) -Force
	}
	order_drop ('drained-' + $action_node)
}
