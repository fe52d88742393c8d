function Check {
	$disk = lun_disk
	$bytes = [uint64]$disk.Size
	$wanted = [uint64]$lun_size
	if (($disk.Size -ne $null) -and ($bytes -lt $wanted)) {
		todo 'smaller' $lun_name $bytes $wanted
	}
	if (($disk.Size -ne $null) -and ($bytes -gt ($wanted + $wanted / 100 + 1048576))) {
		fail 'size' $lun_name $bytes $wanted
	}
	$guid = disk_id $disk
	$twins = @(local_disks | Where-Object -FilterScript {
		($guid -ne '') -and ((disk_id $_) -eq $guid) -and ([string]$_.UniqueId -ne $lun_wwid)
	})
	if ($twins.Count -gt 0) {
		fail 'copy' $lun_name ('disk ' + $twins[0].Number)
	}
	value 'lun.seen' ('disk ' + $disk.Number + ' ' + $bytes + ' ' + (disk_style $disk))
	# Asked as a guard: nobody at all may use it. Otherwise the cluster may, it will own it one day.
	if ($task_guard -eq 'yes') {
		lun_idle $disk
	} elseif ((-not $disk.IsOffline) -and -not $disk.IsClustered) {
		warn 'in-use' $lun_name ('disk ' + $disk.Number)
	}
}
