function Check {
	if ((update_state) -ne 'none') {
		todo 'listed' $node_name
	}
}

function Apply { update_drop }
