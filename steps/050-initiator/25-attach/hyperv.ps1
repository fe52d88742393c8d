# The cluster lists a disk that another node owns even if this node has no path to it.
function attach_disks {
	lun_disks $lun_given_wwid |
		Where-Object -FilterScript { ($_.Number -ne $null) -or ((attached_paths $lun_given_wwid).Up -ne 0) }
}

# The disks that no DSM manages, neither Microsoft's nor the array's own. There is one for each path.
function attach_unclaimed {
	attach_disks | Where-Object -FilterScript { ($_.Number -ne $null) -and ($_.Path -notmatch '^....mpio#') }
}

function attach_check_unused($disks) {
	foreach ($disk in @($disks | Where-Object -FilterScript { -not $_.IsOffline -and -not $_.IsClustered })) {
		fail 'in-use' $lun_name ('disk ' + $disk.Number)
	}
}

function attach_check_paths {
	$paths = attached_paths $lun_given_wwid
	if (($paths.All -gt $paths.Recorded) -or -not (proof_get ('paths-' + $lun_given_wwid))) {
		todo 'new-paths' $node_name $lun_name
	}
	if (($paths.Up -ne $null) -and ($paths.Up -lt $paths.All)) {
		warn 'fewer-paths' $node_name $lun_name $paths.Up $paths.All
	} elseif ($paths.All -eq 1) {
		warn 'single-path' $node_name $lun_name
	}
}

function Check {
	if ($task_undo -eq 'yes') {
		if (-not (proof_get ('paths-' + $lun_given_wwid))) {
			todo 'no-map' $lun_name
		}
		value 'lun.wwid' $lun_given_wwid
		return
	}
	$disks = @(attach_disks)
	if ($disks.Count -eq 0) {
		todo 'unseen' $node_name $lun_name $lun_given_wwid
	}
	$disks | ForEach-Object -Process { lun_report_outside_use $_ }
	$unclaimed = @(attach_unclaimed)
	attach_check_unused $unclaimed
	if ($unclaimed.Count -gt 0) {
		lun_report_signature $unclaimed[0]
		todo 'no-map' $lun_name
	}
	value 'lun.wwid' $lun_given_wwid
	disk_check_size $disks[0]
	attach_check_paths
}

# A claim removes and adds all disks of that model, so a member of a cluster leaves it to a restart. Returns whether
# MPIO has the disk now.
function attach_claim($disk) {
	$vendor = ([string]$disk.Manufacturer).Trim()
	$product = ([string]$disk.Model).Trim()
	$listed = @(found { Get-MSDSMSupportedHW } | Where-Object -FilterScript {
		(([string]$_.VendorId).Trim() -eq $vendor) -and (([string]$_.ProductId).Trim() -eq $product)
	})
	if ($listed.Count -eq 0) {
		$null = New-MSDSMSupportedHW -VendorId $vendor -ProductId $product
	}
	return -not (cluster_runs) -and (holds { Update-MPIOClaimedHW -Confirm:$false }) -and
		(until_true 30 { (@(attach_disks).Count -eq 1) -and (@(attach_unclaimed).Count -eq 0) })
}

function Apply {
	Update-HostStorageCache
	if (-not (until_true 10 { @(attach_disks).Count -gt 0 })) {
		fail 'unseen' $node_name $lun_name $lun_given_wwid
	}
	if (-not (proof_get ('session-' + $target_name))) {
		proof_put ('session-' + $target_name) (boot_name)
	}
	$unclaimed = @(attach_unclaimed)
	attach_check_unused $unclaimed
	if (($unclaimed.Count -gt 0) -and -not (attach_claim $unclaimed[0])) {
		proof_put ('paths-' + $lun_given_wwid) ([string]$unclaimed.Count)
		reboot
		return
	}
	disk_grow { attach_disks }
	proof_put ('paths-' + $lun_given_wwid) ([string](attached_paths $lun_given_wwid).All)
}

function Undo {
	foreach ($disk in @(attach_disks | Where-Object -FilterScript { $_.IsClustered -or -not $_.IsOffline })) {
		fail 'in-use' $lun_name ('disk ' + $disk.Number)
	}
	proof_drop ('size-' + $lun_name)
	proof_drop ('paths-' + $lun_given_wwid)
}
