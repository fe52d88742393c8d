function Check {
	if ((update_state) -eq 'none') {
		todo 'not-fetched' $node_name
	}
}

function Apply {
	if ((update_state) -ne 'none') {
		return
	}
	update_drop
	if ($action_option -eq 'reboot') {
		$null = put_file (update_file 'list') "-`t(reboot)`t-`n"
		return
	}
	$updates = @(update_search $true)
	update_download $updates
	$null = put_file (update_file 'list') (update_lines $updates)
}
