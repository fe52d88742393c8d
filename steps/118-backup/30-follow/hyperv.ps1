# Hyper-V merges by itself, and goes on with that on another node.
function Check {
	if (-not (until_true 60 { -not (cluster_vm $action_vm | Where-Object -FilterScript { guest_merges $_ }) })) {
		todo 'running'
	}
	row 'ok'
}
