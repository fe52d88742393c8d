# Get-CauRun also asks the other nodes, which not every logon may do.
function updates_cau {
	if (-not (node_is_member)) {
		return $false
	}
	$roles = @(cluster_resources 'ClusterAwareUpdatingResource' |
		Where-Object -FilterScript { $_.State -ne 'Offline' })
	try {
		return ($roles.Count -gt 0) -or ([string](Get-CauRun) -ne 'RunNotInProgress')
	} catch {
		return $false
	}
}

function Check {
	if ((node_is_member) -and -not (holds { cluster_storage_must_be_outside })) {
		row 'serves-storage'
		return
	}
	$state = update_state
	$list = ''
	if (updates_cau) {
		row 'cau'
	}
	if ($action_option -eq 'preview') {
		$list = update_lines @(update_search $true)
		$state = 'fetched'
	} elseif ($action_option -eq 'reboot') {
		row 'package' '(reboot)' '-' '-'
		$state = 'fetched'
	} elseif ($state -ne 'none') {
		$list = [IO.File]::ReadAllText((update_file 'list'))
	}
	foreach ($update in @(rows $list)) {
		row 'package' $update[1] '-' $update[2]
	}
	row 'update' $state
}
