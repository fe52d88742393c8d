function connect_sessions {
	return @(iscsi_sessions |
		Where-Object -FilterScript { ($_.TargetNodeAddress -eq $target_iqn) -and $_.IsConnected })
}

function connect_devices { iscsi_devices $target_iqn }

# A device that has no local disk in a running cluster is one that another node owns.
function connect_disks($devices) {
	$local = @(local_disks)
	foreach ($device in $devices) {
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
		if ([string]$held.OwnerNode.Name -eq $node_name) {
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

function Check {
	$sessions = @(connect_sessions)
	if ($sessions.Count -eq 0) {
		todo 'no-session' $target_name ($target_portal + ':' + $target_port)
	}
	if ($sessions.Count -gt 1) {
		fail 'two-sessions' $target_name $sessions.Count
	}
	$disk = @(connect_disk)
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
	if (-not $sessions[0].IsPersistent) {
		todo 'not-lasting' $target_name
	}
	if (($task_undo -ne 'yes') -and -not (by_hand)) {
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

function connect_login {
	if (@(found { Get-IscsiTargetPortal } | Where-Object -FilterScript { $_.TargetPortalAddress -eq $target_portal }).Count -eq 0) {
		$null = New-IscsiTargetPortal -TargetPortalAddress $target_portal -TargetPortalPortNumber $target_port
	} else {
		Update-IscsiTargetPortal -TargetPortalAddress $target_portal
	}
	if (@(found { Get-IscsiTarget -NodeAddress $target_iqn }).Count -eq 0) {
		fail 'not-offered' $target_iqn $target_portal
	}
	if ($target_chap_user -eq '') {
		$null = Connect-IscsiTarget -NodeAddress $target_iqn -IsPersistent $true `
			-TargetPortalAddress $target_portal -TargetPortalPortNumber $target_port
	} else {
		$password = connect_secret
		$null = Connect-IscsiTarget -NodeAddress $target_iqn -IsPersistent $true `
			-TargetPortalAddress $target_portal -TargetPortalPortNumber $target_port `
			-AuthenticationType 'ONEWAYCHAP' -ChapUsername $target_chap_user -ChapSecret $password
	}
	proof_put ('session-' + $target_name) (boot_name)
}

function Apply {
	if (@(connect_sessions).Count -eq 0) {
		connect_login
	}
	$session = @(connect_sessions)[0]
	if (-not $session.IsPersistent) {
		# A login that is kept without its secret fails at the next boot.
		if ($target_chap_user -eq '') {
			Register-IscsiSession -SessionIdentifier $session.SessionIdentifier
		} else {
			Register-IscsiSession -SessionIdentifier $session.SessionIdentifier -ChapUsername $target_chap_user -ChapSecret (connect_secret)
		}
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
