# The cluster lists a disk that another node owns even if this node has no path to it.
function attach_disks {
	lun_disks $lun_given_wwid |
		Where-Object -FilterScript { ($_.Number -ne $null) -or ((attached_paths $lun_given_wwid).Up -ne 0) }
}

# The record of a restart that MPIO's claim has needed: the boot before it, and the run.
function attach_restart { (proof_get ('claim-' + $lun_given_wwid)).Split(' ') }

function attach_has_restarted { @('', (boot_name)) -notcontains @(attach_restart)[0] }

# The disks that no DSM manages, neither Microsoft's nor the array's own. There is one for each path. A disk of the
# cluster is left as it is, and so is an only disk that was attached before, whatever MPIO answers now.
function attach_unclaimed {
	$own = @(attach_disks | Where-Object -FilterScript { $_.Number -ne $null })
	if (@($own | Where-Object -FilterScript { $_.IsClustered }).Count -gt 0) {
		return
	}
	$attached = (attach_has_restarted) -or ((proof_get ('paths-' + $lun_given_wwid)) -and -not @(attach_restart)[0])
	if (($own.Count -gt 1) -or (-not $attached -and (attached_paths $lun_given_wwid).Unclaimed)) {
		$own
	}
}

function attach_record_paths {
	proof_put ('paths-' + $lun_given_wwid) ([string](attached_paths $lun_given_wwid).All)
	proof_drop ('claim-' + $lun_given_wwid)
}

function attach_check_unused($disks) {
	foreach ($disk in @($disks | Where-Object -FilterScript { -not $_.IsOffline -and -not $_.IsClustered })) {
		fail 'in-use' $lun_name ('disk ' + $disk.Number)
	}
}

function attach_check_paths {
	# MPIO counts the paths only after the restart, so the check that follows it in the same run completes Apply.
	if ((attach_restart) -contains $task_nonce) {
		attach_record_paths
	}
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
		if (attach_has_restarted) {
			fail 'not-claimed' $node_name $lun_name $unclaimed.Count
		}
		proof_put ('paths-' + $lun_given_wwid) '0'
		proof_put ('claim-' + $lun_given_wwid) ((boot_name) + ' ' + $task_nonce)
		reboot
		return
	}
	disk_grow { attach_disks }
	attach_record_paths
}

function Undo {
	foreach ($disk in @(attach_disks | Where-Object -FilterScript { $_.IsClustered -or -not $_.IsOffline })) {
		fail 'in-use' $lun_name ('disk ' + $disk.Number)
	}
	proof_drop ('size-' + $lun_name)
	proof_drop ('claim-' + $lun_given_wwid)
	proof_drop ('paths-' + $lun_given_wwid)
}
