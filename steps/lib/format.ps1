# Formatting a LUN: the verbs that luns/format and luns/quorum share.

# lun_format_check
# Ends the verb with 7 and a reason unless the LUN has our file system and stays. Reads $lun_state and what
# lun_disk and lun_look read.
function lun_format_check {
	$look = lun_look (lun_disk)
	# What leaves is only let go of: its data stay.
	if ($lun_state -eq 'leaving') {
		todo 'given-up' $lun_name
	}
	switch ($look.Found) {
		'empty' { todo 'empty' $lun_name }
		'begun' { todo 'begun' $lun_name }
		'foreign' { todo 'foreign' $lun_name $look.Text }
	}
}

# lun_check_name DISK
# Fails unless the cluster file names this disk: by its WWID, or by the IQN and LUN number through which this node
# reaches it now. Reads $lun_given_wwid, $lun_number, $target_name and $node_paths.
function lun_check_name($disk) {
	$named = @($lun_given_wwid)
	if ($lun_given_wwid -eq '') {
		$numbers = @(target_devices $target_name |
			Where-Object -FilterScript { [int]$_.ScsiLun -eq [int]$lun_number } |
			ForEach-Object -Process { $_.DeviceNumber })
		$named = @(local_disks | Where-Object -FilterScript { $numbers -contains $_.Number } |
			ForEach-Object -Process { ([string]$_.UniqueId).ToLowerInvariant() })
	}
	if ($named.Count -eq 0) {
		fail 'not-named' $lun_name $lun_wwid '-'
	}
	foreach ($other in @($named | Where-Object -FilterScript { $_ -ne [string]$disk.UniqueId })) {
		fail 'not-named' $lun_name $lun_wwid $other
	}
}

# lun_format_apply
# Erases the LUN and creates one NTFS volume, unless it is ours already. Fails on foreign data unless
# $run_confirmed is yes. Reads $lun_letter and $lun_label. Reports lun.fsuuid.
function lun_format_apply {
	$disk = lun_disk
	lun_idle $disk
	lun_check_name $disk
	$look = lun_look $disk
	if ($look.Found -eq 'wanted') {
		return
	}
	if (($look.Found -eq 'foreign') -and ($run_confirmed -ne 'yes')) {
		fail 'foreign' $lun_name $look.Text
	}
	if (@(found { Get-Volume -DriveLetter $lun_letter }).Count -gt 0) {
		fail 'letter-taken' $lun_name $lun_letter
	}
	proof_put ('begun-' + $lun_wwid) 'begun'
	lun_online $disk
	try {
		# What has no partition table yet cannot be cleared.
		if ((disk_style $disk) -ne 'RAW') {
			Clear-Disk -Number $disk.Number -RemoveData -RemoveOEM -Confirm:$false
		}
		Initialize-Disk -Number $disk.Number -PartitionStyle GPT
		if ($look.Found -eq 'foreign') {
			warn 'erased' $lun_name $lun_wwid $look.Text
		}
		$id = disk_id (Get-Disk -Number $disk.Number)
		proof_put ('begun-' + $lun_wwid) $id
		$part = New-Partition -DiskNumber $disk.Number -UseMaximumSize -DriveLetter $lun_letter
		$null = Format-Volume -Partition $part -FileSystem NTFS -NewFileSystemLabel $lun_label -Confirm:$false
	} finally {
		lun_offline $disk
	}
	proof_put ('made-' + $lun_wwid) $id
	proof_drop ('begun-' + $lun_wwid)
	value 'lun.fsuuid' $id
}

# lun_format_undo
# Erases the LUN, but only if it is the disk that lun_format_apply prepared.
function lun_format_undo {
	$disk = lun_disk
	lun_idle $disk
	lun_check_name $disk
	$look = lun_look $disk
	if ($look.Found -ne 'wanted') {
		return
	}
	lun_online $disk
	try {
		Clear-Disk -Number $disk.Number -RemoveData -RemoveOEM -Confirm:$false
	} finally {
		lun_offline $disk
	}
	proof_drop ('made-' + $lun_wwid)
}
