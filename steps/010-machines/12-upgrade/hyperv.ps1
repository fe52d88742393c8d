# In 0.2.0, the record of the validation had Test-Cluster's own word for a pass.
function upgrade_validation {
	$fields = (proof_get 'validation').Split("`t")
	if (($fields.Count -gt 1) -and ($fields[1] -eq 'ClusterApproved')) {
		$fields[1] = 'passed'
		return ($fields -join "`t")
	}
	return ''
}

function Check {
	if ((upgrade_validation) -ne '') {
		todo 'old-form' $node_name (proof_file 'validation')
	}
}

function Apply {
	$record = upgrade_validation
	if ($record -ne '') {
		proof_put 'validation' $record
	}
}
