function resume_has_moves {
	@(rows $action_moves | Where-Object -FilterScript { -not (role_runs_on (vm_role $_[0]) $_[3]) }).Count -gt 0
}

function Check {
	cluster_member
	if (((node_state $action_node) -eq 'Paused') -or (order_is ('drained-' + $action_node)) -or
		(resume_has_moves)) {
		whatif_tell
		todo 'paused' $action_node
	}
}

function resume_state_is($states) { $states -contains (node_state $action_node) }

function Apply {
	job_order 'resume' $action_node
	if (-not (until_true 300 { resume_state_is @('Up', 'Paused') })) {
		fail 'not-quorate' $action_node
	}
	if (resume_state_is @('Paused')) {
		$null = Resume-ClusterNode -Name $action_node -Failback NoFailback
	}
	moves_carry_out
	order_drop ('drained-' + $action_node)
}
