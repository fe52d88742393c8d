# LUNs as disks of the failover cluster.

# cluster_disk GUID
# Returns the disk resource whose partition table has this GUID, or nothing. Resource names depend on the
# language.
function cluster_disk($guid) {
	return @(Get-ClusterResource | Where-Object -FilterScript { (cluster_disk_id $_) -eq $guid })
}

# cluster_disk_id RESOURCE
# Returns the GUID of a disk resource, or "none" for any other resource.
function cluster_disk_id($resource) {
	if (($resource -eq $null) -or ((name_of $resource.ResourceType) -ne 'Physical Disk')) {
		return 'none'
	}
	return ([string](Get-ClusterParameter -InputObject $resource -Name 'DiskIdGuid').Value).Trim('{}')
}

# cluster_disk_add NAME WWID GUID
# Adds the LUN to the cluster if necessary, names its resource NAME and returns it. Fails with a reason if the
# disk is absent or is a cluster shared volume.
function cluster_disk_add($name, $wwid, $guid) {
	if (@(cluster_disk $guid).Count -eq 0) {
		$disk = @(lun_disks $wwid)
		if ($disk.Count -ne 1) {
			fail 'absent' $name $wwid
		}
		if ($disk[0].IsClustered) {
			fail 'shared-volume' $name
		}
		$null = Add-ClusterDisk -InputObject $disk[0]
	}
	$resource = @(cluster_disk $guid)[0]
	if ([string]$resource.Name -ne $name) {
		$resource.Name = $name
	}
	return $resource
}

# cluster_disk_lost_letter GUID LETTER
# True if the disk is online on $node_name without that drive letter, which Add-ClusterDisk may have changed.
# Only the owner can tell.
function cluster_disk_lost_letter($guid, $letter) {
	$here = @(cluster_disk $guid | Where-Object -FilterScript {
		((name_of $_.OwnerNode) -eq $node_name) -and ([string]$_.State -eq 'Online')
	})
	return ($here.Count -gt 0) -and
		(-not [IO.Directory]::Exists($letter + ':\') -or
			(@('', $letter) -notcontains (cluster_disk_letter $guid)))
}

# cluster_disk_partition GUID
# Returns the data partition of a disk that is online on this node.
function cluster_disk_partition($guid) {
	local_disks | Where-Object -FilterScript { (disk_id $_) -eq $guid } |
		ForEach-Object -Process { $number = $_.Number; found { Get-Partition -DiskNumber $number } } |
		Where-Object -FilterScript { [string]$_.GptType -eq '{ebd0a0a2-b9e5-4433-87c0-68b6b72699c7}' }
}

# cluster_disk_letter GUID
# Returns the drive letter of that partition, or ''.
function cluster_disk_letter($guid) {
	[string]@(cluster_disk_partition $guid | ForEach-Object -Process { $_.DriveLetter }) -replace '[^A-Z]'
}

# cluster_letter_must_be_free NAME GUID LETTER
# Fails with a reason unless the disk can get its drive letter back. A VM that still runs from the old letter stands in
# the way, and so does any VM that has files on the new one.
function cluster_letter_must_be_free($name, $guid, $letter) {
	$drives = @([IO.DriveInfo]::GetDrives() | Where-Object -FilterScript { $_.Name -eq ($letter + ':\') })
	if (($drives.Count -gt 0) -or (found { Get-Volume -DriveLetter $letter })) {
		fail 'letter-used' $name $letter $node_name
	}
	$now = cluster_disk_letter $guid
	foreach ($vm in @(Get-VM)) {
		$files = @(guest_files $vm)
		if (($files -like ($now + ':*')) -or ((guest_is_active $vm) -and ($files -like ($letter + ':*')))) {
			fail 'letter-vm' $name $letter $node_name $vm.Name
		}
	}
}

# cluster_letter_restore NAME GUID LETTER
# Gives a disk of this node the drive letter back that the cluster has changed. Fails with a reason if it cannot.
function cluster_letter_restore($name, $guid, $letter) {
	if (-not (cluster_disk_lost_letter $guid $letter)) {
		return
	}
	cluster_letter_must_be_free $name $guid $letter
	$parts = @(cluster_disk_partition $guid)
	if ($parts.Count -ne 1) {
		fail 'absent' $name $guid
	}
	$commands = ('select partition ' + $parts[0].PartitionNumber), ('assign letter=' + $letter)
	diskpart_run @{ Number = $parts[0].DiskNumber } $commands { [IO.Directory]::Exists($letter + ':\') }
}

# cluster_owner GUID
# Calls `owner`: yes if $node_name holds the disk, free if the cluster does not have it, otherwise no.
function cluster_owner($guid) {
	$found = @(cluster_disk $guid)
	if ($found.Count -eq 0) {
		owner 'free'
	} elseif ((resource_row $found[0]).Node -eq $node_name) {
		owner 'yes'
	} else {
		owner 'no'
	}
}

# cluster_volume NAME GUID
# Returns the Cluster Shared Volume whose disk has this GUID, or nothing. If a volume does not tell its GUID, it is
# matched by its name.
function cluster_volume($name, $guid) {
	foreach ($volume in @(Get-ClusterSharedVolume)) {
		try {
			$id = [string](Get-ClusterParameter -InputObject $volume -Name 'DiskIdGuid').Value
			$same = $id.Trim('{}') -eq $guid
		} catch {
			$same = [string]$volume.Name -eq $name
		}
		if ($same) {
			$volume
		}
	}
}

# cluster_volume_path VOLUME
# Returns the volume's folder, such as C:\ClusterStorage\Volume1. Its number depends on the order of creation.
function cluster_volume_path($volume) {
	return [string]@($volume.SharedVolumeInfo)[0].FriendlyVolumeName
}

# cluster_volume_access VOLUME
# Warns of each node that does not write directly to the volume's disk, and of a volume that is nearly full.
function cluster_volume_access($volume) {
	$partition = @($volume.SharedVolumeInfo)[0].Partition
	if ($partition.FreeSpace -lt $partition.Size / 10) {
		warn 'volume-low' $volume.Name (mebibytes $partition.FreeSpace)
	}
	try {
		$states = @(Get-ClusterSharedVolumeState -Name $volume.Name)
	} catch {
		warn 'access-unknown' $volume.Name
		return
	}
	foreach ($state in $states) {
		switch ([string]$state.StateInfo) {
			'Direct' { }
			'BlockRedirected' { warn 'redirected' $volume.Name $state.Node $state.BlockRedirectedIOReason }
			'FileSystemRedirected' {
				warn 'redirected' $volume.Name $state.Node $state.FileSystemRedirectedIOReason
			}
			default { warn 'no-access' $volume.Name $state.Node $state.StateInfo }
		}
	}
}

# cluster_witness_share
# Returns the path of the file share witness, or an empty string if the cluster has none.
function cluster_witness_share {
	$witness = (Get-ClusterQuorum).QuorumResource
	if ($witness -eq $null) {
		return ''
	}
	foreach ($path in @(named 'SharePath' @(Get-ClusterParameter -InputObject $witness))) {
		return [string]$path.Value
	}
	return ''
}

# cluster_witness_replace BLOCK
# Runs a block that sets another witness. A former disk witness then leaves the cluster with its data.
function cluster_witness_replace([scriptblock]$change) {
	$former = (Get-ClusterQuorum).QuorumResource
	$guid = cluster_disk_id $former
	$null = & $change
	if (@('none', (cluster_disk_id (Get-ClusterQuorum).QuorumResource)) -notcontains $guid) {
		Remove-ClusterResource -Name $former.Name -Force
	}
}

# cluster_volume_reach STATE
# Returns ok, redirected or lost for a result of Get-ClusterSharedVolumeState. Only a node without its own connection
# to the disk counts as redirected: file system redirection is normal with ReFS.
function cluster_volume_reach($state) {
	if (@('Unavailable', 'Paused') -contains [string]$state.StateInfo) {
		return 'lost'
	}
	return @('ok', 'redirected')[[int]([string]$state.BlockRedirectedIOReason -match 'NoDiskConnectivity')]
}

# cluster_storage_must_be_outside
# Fails with a reason if the cluster's storage would suffer from a restart of this member. Reads $node_name.
function cluster_storage_must_be_outside {
	$cluster = Get-Cluster
	if (($cluster.psobject.Properties['S2DEnabled'] -ne $null) -and ([int]$cluster.S2DEnabled -ne 0)) {
		fail 'storage-direct'
	}
	$own = @(Get-NetIPAddress | ForEach-Object -Process { $_.IPAddress })
	foreach ($connection in @(if (service_runs 'MSiSCSI') { found { Get-IscsiConnection } })) {
		if ($own -contains $connection.TargetAddress) {
			fail 'storage-inside' $node_name
		}
	}
}
