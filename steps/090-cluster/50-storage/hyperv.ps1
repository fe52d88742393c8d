function storage_volume { cluster_volume $lun_name $lun_fsuuid }

function Check {
	cluster_member
	$disks = @(cluster_disk $lun_fsuuid)
	$found = $disks
	if (($lun_csv -eq 'yes') -or (by_hand)) {
		$found += @(storage_volume)
	}
	if ($found.Count -eq 0) {
		todo 'no-resource' $lun_name
	}
	if ([string]$found[0].State -ne 'Online') {
		todo 'not-mounted' $lun_name $node_name
	}
	if ($disks.Count -eq 0) {
		cluster_volume_access $found[0]
	} elseif (($lun_csv -eq 'yes') -and ($task_undo -ne 'yes')) {
		todo 'no-volume' $lun_name
	}
}

function Apply {
	$volume = @(storage_volume)
	if ($volume.Count -gt 0) {
		if ($lun_csv -ne 'yes') {
			fail 'is-volume' $lun_name
		}
		$null = Start-ClusterResource -Name $volume[0].Name
		return
	}
	$resource = resource_row (cluster_disk_add $lun_name $lun_wwid $lun_fsuuid)
	# The VM would lose the drive letter in the paths of its files.
	if (($lun_csv -eq 'yes') -and ((group_type $resource.Group) -ne 'AvailableStorage')) {
		fail 'has-letter' $lun_name $resource.Group
	}
	if ([string]$resource.State -ne 'Online') {
		$null = Start-ClusterResource -InputObject $resource.Object
	}
	if ($lun_csv -eq 'yes') {
		$null = Add-ClusterSharedVolume -Name $lun_name
	}
}

function storage_is_used($volume, $role) {
	foreach ($resource in @(role_resources $role.Name 'Virtual Machine Configuration')) {
		named 'DependsOnSharedVolumes' @(Get-ClusterParameter -InputObject $resource) |
			Where-Object -FilterScript { [string]$_.Value -match $volume.Id }
	}
}

# A volume belongs to no role, so any VM may use it, unless the cluster file puts that VM on another LUN.
function storage_unshare {
	$elsewhere = @(rows $vms | Where-Object -FilterScript { $_[2] -ne $lun_name } |
		ForEach-Object -Process { $_[0] })
	foreach ($volume in @(storage_volume)) {
		foreach ($role in @(Get-ClusterGroup)) {
			if (([string]$role.GroupType -eq 'VirtualMachine') -and ($elsewhere -notcontains $role.Name)) {
				fail 'maybe-needed' $lun_name $role.Name
			}
			if (storage_is_used $volume $role) {
				fail 'needed' $role.Name
			}
		}
		$null = Remove-ClusterSharedVolume -Name $volume.Name
	}
}

# The disk is let go of, its data stay.
function Undo {
	storage_unshare
	foreach ($resource in @(cluster_disk $lun_fsuuid | ForEach-Object -Process { resource_row $_ })) {
		if ((group_type $resource.Group) -eq 'VirtualMachine') {
			fail 'needed' $resource.Group
		}
		Remove-ClusterResource -Name $resource.Name -Force
	}
}
