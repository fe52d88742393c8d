# Finding the disk of a LUN, and bringing it online.

# iscsi_sessions
# Returns the iSCSI sessions, or nothing if the initiator service is stopped.
function iscsi_sessions {
	if (service_runs 'MSiSCSI') {
		found { Get-IscsiSession }
	}
}

# iscsi_devices IQN
# Returns the target's LUNs as this node's initiator has them; type 7 is a disk. Get-Disk would answer for the whole
# cluster.
function iscsi_devices($iqn) {
	return @(Get-CimInstance -Namespace 'root/wmi' -ClassName MSiSCSIInitiator_SessionClass |
		Where-Object -FilterScript { $_.TargetName -eq $iqn } | ForEach-Object -Process { $_.Devices } |
		Where-Object -FilterScript { ($_ -ne $null) -and ([int]$_.DeviceType -eq 7) })
}

# local_disks
# Returns this node's own disks. In a cluster Get-Disk also lists those of other nodes, without a number.
function local_disks {
	return @(Get-Disk | Where-Object -FilterScript { $_.Number -ne $null })
}

# disk_elsewhere WWID GUID
# Returns a stand-in for a disk of the cluster that Get-Disk does not show here. It has no number and no size.
function disk_elsewhere($wwid, $guid) {
	return @{ Number = $null; UniqueId = $wwid; Guid = $guid; Size = $null; IsClustered = $true; IsOffline = $true }
}

# lun_disks WWID
# Returns this node's disks with that id, else the cluster's disk that another node owns, else nothing.
function lun_disks($wwid) {
	$all = @(Get-Disk | Where-Object -FilterScript { ([string]$_.UniqueId) -eq $wwid })
	$own = @($all | Where-Object -FilterScript { $_.Number -ne $null })
	if (($own.Count -gt 0) -or -not (cluster_runs)) {
		return $own
	}
	foreach ($disk in @($all | Where-Object -FilterScript { $_.IsClustered })) {
		return $disk
	}
	foreach ($disk in @(Get-CimInstance -Namespace 'root/MSCluster' -ClassName MSCluster_Disk)) {
		# 2012 R2 does not have this property.
		if (($disk.psobject.Properties['UniqueId'] -ne $null) -and ([string]$disk.UniqueId -eq $wwid)) {
			return (disk_elsewhere $wwid $disk.GptGuid)
		}
	}
}

# lun_disk
# Returns the disk whose id is $lun_wwid; reads $lun_name. With a reason, ends the verb with 7 if the disk is
# absent, and with 1 if the WWID is unknown or several disks have it.
function lun_disk {
	if ($lun_wwid -eq '') {
		fail 'no-wwid' $lun_name
	}
	$disks = @(lun_disks $lun_wwid)
	if ($disks.Count -eq 0) {
		todo 'absent' $lun_name $lun_wwid
	}
	if ($disks.Count -gt 1) {
		fail 'two-paths' $lun_name $disks.Count
	}
	return $disks[0]
}

# lun_idle DISK
# Ends the verb with 7 and a reason if the disk is clustered or online. Reads $lun_name.
function lun_idle($disk) {
	if ($disk.IsClustered) {
		todo 'cluster-up' $lun_name
	}
	if (-not $disk.IsOffline) {
		todo 'in-use' $lun_name ('disk ' + $disk.Number)
	}
}

# diskpart_run DISK COMMANDS BLOCK
# Runs the commands of diskpart on this node's disk until the block returns true, or fails with a reason. On a member
# of a cluster the storage cmdlets act for all nodes, and may choose another. Microsoft asks for 15 s between two runs.
function diskpart_run($disk, $commands, [scriptblock]$done) {
	$script = proof_file ('diskpart-' + $disk.Number)
	[IO.File]::WriteAllText($script, ((@('select disk ' + $disk.Number) + $commands) -join "`r`n"))
	try {
		foreach ($try in 1..3) {
			try {
				$null = run_program { & diskpart.exe /s $script }
			} catch {
				[Console]::Out.WriteLine($_.Exception.Message)
			}
			if (until_true 15 $done) {
				return
			}
		}
	} finally {
		[IO.File]::Delete($script)
	}
	fail 'diskpart' $disk.Number ($commands -join ', ')
}

# lun_online DISK
# Makes the disk online and writable. Only one node at a time may do so: the step needs `lock = lun`.
function lun_online($disk) {
	if (cluster_runs) {
		diskpart_run $disk @('online disk noerr', 'attributes disk clear readonly') {
			$now = Get-Disk -Number $disk.Number
			-not $now.IsOffline -and -not $now.IsReadOnly
		}
		return
	}
	Set-Disk -Number $disk.Number -IsOffline $false
	Set-Disk -Number $disk.Number -IsReadOnly $false
}

# lun_offline DISK
# Takes the disk offline.
function lun_offline($disk) {
	if (cluster_runs) {
		diskpart_run $disk @('offline disk noerr') { (Get-Disk -Number $disk.Number).IsOffline }
		return
	}
	Set-Disk -Number $disk.Number -IsOffline $true
}

# chap_digest SALT
# Returns a slow hash of the CHAP login, since Windows never shows a password again. Reads $target_name and
# $target_chap_user.
function chap_digest($salt) {
	$login = $target_chap_user + ':' + (secret ('chap.' + $target_name))
	$hash = [Activator]::CreateInstance([Security.Cryptography.Rfc2898DeriveBytes],
		[object[]]@([string]$login, [Text.Encoding]::ASCII.GetBytes($salt), 20000))
	return $salt + ' ' + [Convert]::ToBase64String($hash.GetBytes(20))
}

# chap_record target|initiator
# Records that this side now has the CHAP login of the run.
function chap_record($side) {
	proof_put ('chap-' + $side + '-' + $target_name) (chap_digest ([Guid]::NewGuid().ToString('N')))
}

# chap_differs target|initiator
# True if the run has a CHAP password, and this side is not known to have the same.
function chap_differs($side) {
	if (($target_chap_user -eq '') -or ($null -eq (secret ('chap.' + $target_name)))) {
		return $false
	}
	$record = proof_get ('chap-' + $side + '-' + $target_name)
	return ($record -eq '') -or ($record -cne (chap_digest $record.Split(' ')[0]))
}
