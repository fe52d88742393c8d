# The state of a rolling update on a node, and the Windows Update Agent. The agent downloads and installs only for a
# local logon, such as that of a job.

# update_file NAME
# Returns the path of a file of the update's state. `list` has a line "ID<tab>TITLE<tab>KB" for each update to install,
# and `boot` holds "begun" or the boot in which the install ended.
function update_file($name) { [IO.Path]::Combine((state_folder 'update'), $name) }

# update_state
# Returns none, fetched, begun, installed or restarted.
function update_state {
	if (-not [IO.File]::Exists((update_file 'list'))) {
		return 'none'
	}
	if (-not [IO.File]::Exists((update_file 'boot'))) {
		return 'fetched'
	}
	$boot = [IO.File]::ReadAllText((update_file 'boot'))
	if ($boot -eq 'begun') {
		return 'begun'
	}
	return @('restarted', 'installed')[[int]($boot -eq (boot_name))]
}

# update_drop
# Deletes the list first, and then the rest of the update's state.
function update_drop {
	[IO.File]::Delete((update_file 'list'))
	[IO.File]::Delete((update_file 'boot'))
}

# update_session
# Returns a session of the Windows Update Agent.
function update_session { New-Object -ComObject 'Microsoft.Update.Session' }

# update_search ONLINE
# Returns the updates that are due, from the machine's own source (Windows Update or WSUS), or else from its cache.
# Leaves out drivers, hidden and optional updates, upgrades of Windows, and virus definitions. Fails with a reason.
function update_search($online) {
	$unwanted = '3689bdc8-b205-4af4-8d4a-a63924c5e9d5', 'e0789628-ce08-4437-be74-2495b842f43b'
	try {
		$searcher = (update_session).CreateUpdateSearcher()
		$searcher.Online = $online
		$result = $searcher.Search("IsInstalled=0 and IsHidden=0 and BrowseOnly=0 and Type='Software'")
	} catch {
		fail 'no-windows-update' $node_name $_.Exception.GetBaseException().Message
	}
	if ([int]$result.ResultCode -ne 2) {
		fail 'no-windows-update' $node_name ('ResultCode ' + $result.ResultCode)
	}
	foreach ($update in $result.Updates) {
		$kinds = @($update.Categories | Where-Object -FilterScript { $unwanted -contains $_.CategoryID })
		if ($kinds.Count -eq 0) {
			$update
		}
	}
}

# update_lines UPDATES
# Returns the text of a list of these updates.
function update_lines($updates) {
	return -join @($updates | ForEach-Object -Process {
		$articles = @($_.KBArticleIDs | ForEach-Object -Process { 'KB' + $_ }) -join ','
		($_.Identity.UpdateID, ($_.Title -replace '\s+', ' '), $articles -join "`t") + "`n"
	})
}

# update_listed ONLINE
# Returns the updates of the list that are still due.
function update_listed($online) {
	$ids = @(rows ([IO.File]::ReadAllText((update_file 'list'))) | ForEach-Object -Process { $_[0] })
	if ($ids -contains '-') {
		return @()
	}
	return @(update_search $online | Where-Object -FilterScript { $ids -contains $_.Identity.UpdateID })
}

# update_each UPDATES WORKER BLOCK
# Gives the updates to the agent's downloader or installer, and runs the block, which starts it. Prints each update
# that has failed. Returns the error, or nothing.
function update_each($updates, $worker, [scriptblock]$start) {
	if ($updates.Count -eq 0) {
		return
	}
	$collection = New-Object -ComObject 'Microsoft.Update.UpdateColl'
	foreach ($update in $updates) {
		$null = $collection.Add($update)
	}
	$worker.Updates = $collection
	try {
		$result = & $start
	} catch {
		return $_.Exception.GetBaseException().Message
	}
	if ([int]$result.ResultCode -eq 2) {
		return
	}
	for ($i = 0; $i -lt $updates.Count; $i++) {
		$one = $result.GetUpdateResult($i)
		if ([int]$one.ResultCode -ne 2) {
			[Console]::Out.WriteLine(('{0}: 0x{1:x8}' -f $updates[$i].Title, $one.HResult))
		}
	}
	return '0x{0:x8}' -f $result.HResult
}

# update_download UPDATES
# Accepts the license terms of the updates, and downloads those that are not on the node yet. Fails with a reason.
function update_download($updates) {
	foreach ($update in @($updates | Where-Object -FilterScript { -not $_.EulaAccepted })) {
		$update.AcceptEula()
	}
	$downloader = (update_session).CreateUpdateDownloader()
	$missing = @($updates | Where-Object -FilterScript { -not $_.IsDownloaded })
	foreach ($why in @(update_each $missing $downloader { $downloader.Download() })) {
		fail 'no-windows-download' $node_name $why
	}
}
