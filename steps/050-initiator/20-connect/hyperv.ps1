function connect_sessions { target_sessions $target_name | Where-Object -FilterScript { $_.IsConnected } }

function connect_missing_paths { paths_missing $target_name @(connect_sessions) }

# Windows keeps trying to restore these, so they must not be opened a second time.
function connect_broken_sessions { target_sessions $target_name | Where-Object -FilterScript { -not $_.IsConnected } }

function connect_devices { target_devices $target_name }

# A device that has no local disk in a running cluster is one that another node owns. With MPIO, the sessions have
# the same device number.
function connect_disks($devices) {
	$local = @(local_disks)
	$seen = @()
	foreach ($device in $devices) {
		if ($seen -contains $device.DeviceNumber) {
			continue
		}
		$seen += $device.DeviceNumber
		$disk = @($local | Where-Object -FilterScript { $_.Number -eq $device.DeviceNumber })
		if ($disk.Count -gt 0) {
			$disk[0]
		} elseif (cluster_runs) {
			disk_elsewhere '' ''
		}
	}
}

function connect_disk {
	return @(connect_disks @(connect_devices | Where-Object -FilterScript { [int]$_.ScsiLun -eq [int]$lun_number }))
}

function connect_check_paths {
	foreach ($path in @(connect_missing_paths)) {
		if (@(connect_broken_sessions).Count -eq 0) {
			todo 'no-session' $target_name $path.Name
		}
		warn 'lost-paths' $node_name $target_name $path.Name
	}
}

function connect_check_login {
	if (($target_chap_user -ne '') -and ((proof_get ('chap-initiator-' + $target_name)) -eq '') -and
		(@(connect_sessions).AuthenticationType -contains 'NONE')) {
		todo 'no-chap' $target_name $target_chap_user
	}
	if (chap_differs 'initiator') {
		todo 'other-password' $target_name
	}
	$changed = proof_get ('old-login-' + $target_name)
	if (($changed -ne '') -and ($changed -eq (boot_name))) {
		warn 'old-login' $node_name $target_name
	}
}

function Check {
	$sessions = @(connect_sessions)
	if ($sessions.Count -eq 0) {
		todo 'no-session' $target_name (@(target_paths $target_name)[0].Portal + ':' + $target_port)
	}
	$disk = @(connect_disk)
	if ($disk.Count -gt 1) {
		fail 'two-sessions' $target_name $sessions.Count
	}
	# A login for a wrong LUN number has left its session.
	if (($disk.Count -eq 0) -and ($task_undo -eq 'yes') -and
		(@(rows $luns | Where-Object -FilterScript { ($_[1] -eq $target_name) -and ($_[7] -eq 'present') }).Count -eq 0)) {
		return
	}
	if ($disk.Count -ne 1) {
		todo 'no-disk' $lun_name $lun_number
	}
	# The owner reports the WWID of a clustered disk.
	if ($disk[0].Number -ne $null) {
		if ([string]$disk[0].UniqueId -eq '') {
			todo 'no-wwid' $lun_name
		}
		lun_report_outside_use $disk[0]
		value 'lun.wwid' ([string]$disk[0].UniqueId).ToLowerInvariant()
	}
	if ((connect_needed) -and (@(connect_busy $disk).Count -eq 0)) {
		todo 'no-disk' $lun_name $lun_number
	}
	if ($task_undo -eq 'yes') {
		return
	}
	if (@($sessions | Where-Object -FilterScript { -not $_.IsPersistent }).Count -gt 0) {
		todo 'not-lasting' $target_name
	}
	connect_check_paths
	if (-not (by_hand)) {
		connect_check_login
		disk_check_size $disk[0]
	}
}

function connect_secret {
	$password = secret ('chap.' + $target_name)
	if ($password -eq $null) {
		fail 'no-secret' $target_name
	}
	return $password
}

function connect_discover($portal, $iqn) {
	$known = @(found { Get-IscsiTargetPortal } | ForEach-Object -Process { $_.TargetPortalAddress })
	if ($known -notcontains $portal) {
		$null = New-IscsiTargetPortal -TargetPortalAddress $portal -TargetPortalPortNumber $target_port
	} else {
		Update-IscsiTargetPortal -TargetPortalAddress $portal
	}
	if (@(found { Get-IscsiTarget -NodeAddress $iqn }).Count -eq 0) {
		fail 'not-offered' $iqn $portal
	}
}

function connect_open($path) {
	$multipath = $target_multipath -eq 'yes'
	if ($target_chap_user -eq '') {
		Connect-IscsiTarget -NodeAddress $path.Iqn -IsPersistent $true -IsMultipathEnabled $multipath `
			-TargetPortalAddress $path.Portal -TargetPortalPortNumber $target_port
	} else {
		Connect-IscsiTarget -NodeAddress $path.Iqn -IsPersistent $true -IsMultipathEnabled $multipath `
			-TargetPortalAddress $path.Portal -TargetPortalPortNumber $target_port `
			-AuthenticationType 'ONEWAYCHAP' -ChapUsername $target_chap_user -ChapSecret (connect_secret)
	}
}

function connect_open_bound($path) {
	if ($target_chap_user -eq '') {
		Connect-IscsiTarget -NodeAddress $path.Iqn -IsPersistent $true -IsMultipathEnabled $true `
			-TargetPortalAddress $path.Portal -TargetPortalPortNumber $target_port `
			-InitiatorPortalAddress $path.Source
	} else {
		Connect-IscsiTarget -NodeAddress $path.Iqn -IsPersistent $true -IsMultipathEnabled $true `
			-TargetPortalAddress $path.Portal -TargetPortalPortNumber $target_port `
			-InitiatorPortalAddress $path.Source `
			-AuthenticationType 'ONEWAYCHAP' -ChapUsername $target_chap_user -ChapSecret (connect_secret)
	}
}

function connect_login($path) {
	connect_discover $path.Portal $path.Iqn
	$null = if ($path.Source) { connect_open_bound $path } else { connect_open $path }
	# A member of a running cluster is not restarted to test a second path.
	if (-not (cluster_runs) -or ((proof_get ('session-' + $target_name)) -eq '')) {
		proof_put ('session-' + $target_name) (boot_name)
	}
}

# Stores the login for the next boot. The session stays open.
function connect_register($session, [bool]$multipath) {
	$id = $session.SessionIdentifier
	$password = if ($target_chap_user -ne '') { connect_secret }
	if ($session.IsPersistent) {
		Unregister-IscsiSession -SessionIdentifier $id
	}
	if ($target_chap_user -eq '') {
		Register-IscsiSession -SessionIdentifier $id -IsMultipathEnabled $multipath
	} else {
		Register-IscsiSession -SessionIdentifier $id -IsMultipathEnabled $multipath `
			-ChapUsername $target_chap_user -ChapSecret $password
	}
}

function Apply {
	$broken = @(connect_broken_sessions)
	$before = @(connect_sessions) + $broken
	$missing = @(if ($broken.Count -eq 0) { connect_missing_paths })
	$new_login = chap_differs 'initiator'
	foreach ($session in $before) {
		if ($new_login -or ($missing.Count -gt 0) -or -not $session.IsPersistent) {
			connect_register $session (($before.Count + $missing.Count) -gt 1)
		}
	}
	foreach ($path in $missing) {
		connect_login $path
	}
	if ($new_login) {
		if ($before.Count -gt 0) {
			proof_put ('old-login-' + $target_name) (boot_name)
		}
		chap_record 'initiator'
	}
	Update-HostStorageCache
	if (-not (until_true 30 { @(connect_disk).Count -eq 1 })) {
		fail 'no-disk' $lun_name $lun_number
	}
	disk_grow { connect_disk }
}

# One session carries all LUNs of a target: where this one leaves and another stays, so does the session.
function connect_needed {
	$stay = @(rows $luns | Where-Object -FilterScript { ($_[1] -eq $target_name) -and ($_[7] -eq 'present') } | ForEach-Object -Process { $_[0] })
	$here = @(rows $nodes | Where-Object -FilterScript { ($_[0] -eq $node_name) -and ($_[5] -eq 'present') })
	return ($stay.Count -gt 0) -and ($stay -notcontains $lun_name) -and ($here.Count -gt 0)
}

# What a cluster holds is offline wherever it isn't owned: that is no sign of being free.
function connect_busy($disks) {
	return @($disks | Where-Object -FilterScript { $_.IsClustered -or -not $_.IsOffline })
}

function Undo {
	proof_drop ('size-' + $lun_name)
	foreach ($session in @(connect_sessions)) {
		$lost = @(connect_disk)
		if (-not (connect_needed)) {
			$lost = @(connect_disks @(connect_devices))
		}
		foreach ($disk in @(connect_busy $lost)) {
			fail 'in-use' $lun_name ('disk ' + $disk.Number)
		}
		if (connect_needed) {
			return
		}
		if ($session.IsPersistent) {
			Unregister-IscsiSession -SessionIdentifier $session.SessionIdentifier
		}
		Disconnect-IscsiTarget -SessionIdentifier $session.SessionIdentifier -Confirm:$false
	}
	proof_drop ('session-' + $target_name)
}
