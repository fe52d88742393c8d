# Only the owner of a clustered disk sees its size.
function disks_small($disks) {
	return @($disks | Where-Object -FilterScript {
		($_.Number -ne $null) -and ([uint64]$_.Size -lt [uint64]$lun_size)
	})
}

# Returns the data partition if this node owns the clustered disk and the LUN has outgrown its partitions.
function disk_outgrown($disk) {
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
function disk_check_size($disk) {
	foreach ($small in @(disks_small $disk)) {
		todo 'smaller' $lun_name $small.Size $lun_size
	}
	if (@('', [string]$lun_size) -notcontains (proof_get ('size-' + $lun_name))) {
		todo 'rescan' $lun_name
	}
	foreach ($part in @(disk_outgrown $disk)) {
		todo 'to-grow' $lun_name $part.Size
	}
}

# The block returns the disk as it is now.
function disk_grow([scriptblock]$find_disk) {
	if (-not (until_true 10 { @(disks_small @(& $find_disk)).Count -eq 0 })) {
		fail 'too-small' $lun_name @(disks_small @(& $find_disk))[0].Size $lun_size
	}
	proof_put ('size-' + $lun_name) $lun_size
	foreach ($part in @(disk_outgrown @(& $find_disk)[0])) {
		$limits = Get-PartitionSupportedSize -DiskNumber $part.DiskNumber -PartitionNumber $part.PartitionNumber
		Resize-Partition -DiskNumber $part.DiskNumber -PartitionNumber $part.PartitionNumber `
			-Size $limits.SizeMax
	}
}

# Refuses the whole apply if this node has a partitioned disk online that is not the cluster's, such as its system disk.
function lun_report_outside_use($disk) {
	if (($task_undo -eq 'yes') -or ($disk.Number -eq $null) -or $disk.IsOffline -or $disk.IsClustered -or
		((disk_style $disk) -eq 'RAW')) {
		return
	}
	# The format and the tests that follow it have the disk online for a moment.
	$wwid = ([string]$disk.UniqueId).ToLowerInvariant()
	$id = disk_id $disk
	$ours = @($lun_fsuuid, (proof_get ('made-' + $wwid)))
	if ((proof_get ('begun-' + $wwid)) -or ($id -and ($ours -contains $id))) {
		return
	}
	bascule_mark 'obstacle' @('used', $lun_name, ('disk ' + $disk.Number))
}

# Reports what is on a disk that is not connected yet, for the dry run. A passive path cannot be read.
function lun_report_signature($disk) {
	if ((disk_style $disk) -ne 'RAW') {
		value 'lun.signature' (disk_style $disk)
		return
	}
	try {
		$zero = lun_zero $disk
	} catch {
		return
	}
	value 'lun.signature' @('data without a partition table', 'empty')[[int]$zero]
}
