function Check {
	if ((cluster_runs) -or (guests_on_storage)) {
		todo 'running' $node_name
	}
}

# VMs still run here only if operate/halt was left out or has failed. Stop-ClusterNode refuses a node that the
# quorum needs. The service stays enabled, and starts again at the next boot. Until then nobody can read
# the cluster's own mark, so a record keeps `apply` from starting it.
function Apply {
	job_order 'shutdown' '-'
	$orders = @(guests_outside_orders @(guests_on_storage)) + @(guests_clustered_orders @(guests_active))
	foreach ($vm in @(guests_stop $orders $action_text)) {
		fail 'not-saved' $vm.Name $node_name
	}
	$null = holds { proof_put 'shut-down' (boot_name) }
	Stop-Service -Name ClusSvc -Force
}
