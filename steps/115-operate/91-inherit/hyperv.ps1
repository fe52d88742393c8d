function Check {
	if ((proof_get 'domain-account') -ne 'inherited') {
		todo 'not-heir' $node_name
	}
}

function Apply { proof_put 'domain-account' 'inherited' }
