function connect_sessions {
	return @(iscsi_sessions |
		Where-Object -FilterScript { ($_.TargetNodeAddress -eq $target_iqn) -and $_.IsConnected })
}

function connect_portals($sessions) {
	foreach ($session in $sessions) {
		found { Get-IscsiConnection -IscsiSession $session } | ForEach-Object -Process { $_.TargetAddress }
	}
}

# With one portal in the cluster file, any session will do.
function connect_missing_portals {
	$sessions = @(connect_sessions)
	if (($target_portal2 -ne '') -or ($sessions.Count -eq 0)) {
		$have = @(connect_portals $sessions) + ''
		$target_portal, $target_portal2 | Where-Object -FilterScript { $have -notcontains $_ }
	}
}

# Windows keeps trying to restore these, so they must not be opened a second time.
function connect_broken_sessions {
	iscsi_sessions | Where-Object -FilterScript { ($_.TargetNodeAddress -eq $target_iqn) -and -not $_.IsConnected }
}

function connect_devices { iscsi_devices $target_iqn }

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

# Only the owner of a clustered disk sees its size.
function connect_small {
	return @(connect_disk | Where-Object -FilterScript {
		($_.Number -ne $null) -and ([uint64]$_.Size -lt [uint64]$lun_size)
	})
}

# Returns the data partition if this node owns the clustered disk and the LUN has outgrown its partitions.
function connect_outgrown($disk) {
	if (($disk.Number -eq $null) -or -not $disk.IsClustered) {
		return
	}
	$used = [uint64]0
	$data = @()
	foreach ($part in @(found { Get-Partition -DiskNumber $disk.Number })) {
		$used += [uint64]$part.Size
		if ([string]$part.GptType -eq '{ebd0a0a2-b9e5-4433-87c0-68b6b72699c7}') {
			$data += $part
		}
	}
	if (($data.Count -ne 1) -or (($used + $used / 100 + 67108864) -gt [uint64]$lun_size)) {
		return
	}
	foreach ($held in @(cluster_disk (disk_id $disk)) + @(cluster_volume $lun_name (disk_id $disk))) {
		if ((name_of $held.OwnerNode) -eq $node_name) {
			return $data[0]
		}
	}
}

# The other nodes go by the size that the cluster file had at their last rescan.
function connect_check_size($disk) {
	foreach ($small in @(connect_small)) {
		todo 'smaller' $lun_name $small.Size $lun_size
	}
	if (@('', [string]$lun_size) -notcontains (proof_get ('size-' + $lun_name))) {
		todo 'rescan' $lun_name
	}
	foreach ($part in @(connect_outgrown $disk)) {
		todo 'to-grow' $lun_name $part.Size
	}
}

function connect_grow {
	if (-not (until_true 10 { @(connect_small).Count -eq 0 })) {
		fail 'too-small' $lun_name @(connect_small)[0].Size $lun_size
	}
	proof_put ('size-' + $lun_name) $lun_size
	foreach ($part in @(connect_outgrown @(connect_disk)[0])) {
		$limits = Get-PartitionSupportedSize -DiskNumber $part.DiskNumber -PartitionNumber $part.PartitionNumber
		Resize-Partition -DiskNumber $part.DiskNumber -PartitionNumber $part.PartitionNumber `
			-Size $limits.SizeMax
	}
}

function connect_check_paths {
	foreach ($portal in @(connect_missing_portals)) {
		if (@(connect_broken_sessions).Count -eq 0) {
			todo 'no-session' $target_name ($portal + ':' + $target_port)
		}
		warn 'one-path' $node_name $target_name $portal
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
		todo 'no-session' $target_name ($target_portal + ':' + $target_port)
	}
	$disk = @(connect_disk)
	if ($disk.Count -gt 1) {
		fail 'two-sessions' $target_name $sessions.Count
	}
	if ($disk.Count -ne 1) {
		todo 'no-disk' $lun_name $lun_number
	}
	# The owner reports the WWID of a clustered disk.
	if ($disk[0].Number -ne $null) {
		if ([string]$disk[0].UniqueId -eq '') {
			todo 'no-wwid' $lun_name
		}
		value 'lun.wwid' ([string]$disk[0].UniqueId).ToLowerInvariant()
	}
	if ((connect_needed) -and (@(connect_busy $disk).Count -eq 0)) {
		todo 'no-disk' $lun_name $lun_number
	}
	if (@($sessions | Where-Object -FilterScript { -not $_.IsPersistent }).Count -gt 0) {
		todo 'not-lasting' $target_name
	}
	if ($task_undo -eq 'yes') {
		return
	}
	connect_check_paths
	if (-not (by_hand)) {
		connect_check_login
		connect_check_size $disk[0]
	}
}

function connect_secret {
	$password = secret ('chap.' + $target_name)
	if ($password -eq $null) {
		fail 'no-secret' $target_name
	}
	return $password
}

function connect_discover($portal) {
	$known = @(found { Get-IscsiTargetPortal } | ForEach-Object -Process { $_.TargetPortalAddress })
	if ($known -notcontains $portal) {
		$null = New-IscsiTargetPortal -TargetPortalAddress $portal -TargetPortalPortNumber $target_port
	} else {
		Update-IscsiTargetPortal -TargetPortalAddress $portal
	}
	if (@(found { Get-IscsiTarget -NodeAddress $target_iqn }).Count -eq 0) {
		fail 'not-offered' $target_iqn $portal
	}
}

function connect_login($portal) {
	$multipath = $target_portal2 -ne ''
	connect_discover $portal
	if ($target_chap_user -eq '') {
		$null = Connect-IscsiTarget -NodeAddress $target_iqn -IsPersistent $true `
			-IsMultipathEnabled $multipath -TargetPortalAddress $portal -TargetPortalPortNumber $target_port
	} else {
		$null = Connect-IscsiTarget -NodeAddress $target_iqn -IsPersistent $true `
			-TargetPortalAddress $portal -TargetPortalPortNumber $target_port `
			-IsMultipathEnabled $multipath -AuthenticationType 'ONEWAYCHAP' `
			-ChapUsername $target_chap_user -ChapSecret (connect_secret)
	}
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
	$missing = @(if ($broken.Count -eq 0) { connect_missing_portals })
	$new_login = chap_differs 'initiator'
	foreach ($session in $before) {
		if ($new_login -or ($missing.Count -gt 0) -or -not $session.IsPersistent) {
			connect_register $session (($before.Count + $missing.Count) -gt 1)
		}
	}
	foreach ($portal in $missing) {
		connect_login $portal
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
	connect_grow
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
