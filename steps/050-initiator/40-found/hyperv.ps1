function Check {
	if ($lun_given_wwid -and (@(lun_disks $lun_given_wwid).Count -gt 0)) {
		value 'lun.wwid' $lun_given_wwid
		return
	}
	$sessions = @(target_sessions $target_name | Where-Object -FilterScript { $_.IsConnected })
	if ($sessions.Count -eq 0) {
		todo 'absent' $lun_name $node_name
	}
	$devices = @(target_devices $target_name | Where-Object -FilterScript { [int]$_.ScsiLun -eq [int]$lun_number })
	if ($devices.Count -eq 0) {
		todo 'absent' $lun_name $node_name
	}
	# Only the owner of a clustered disk may be able to read its WWID.
	foreach ($disk in @(local_disks | Where-Object -FilterScript { $_.Number -eq $devices[0].DeviceNumber })) {
		value 'lun.wwid' ([string]$disk.UniqueId).ToLowerInvariant()
	}
	if (@($sessions | Where-Object -FilterScript { $_.IsPersistent }).Count -eq 0) {
		warn 'not-persistent' $lun_name $node_name
	}
}
