function Check {
	if (guests_confirmed) {
		todo 'running' $node_name
	}
}

function Apply {
	foreach ($vm in @(guests_stop @(guests_outside_orders @(guests_confirmed)) $action_text)) {
		fail 'not-saved' $vm.Name $node_name
	}
}
