# What may keep an apply from changing the cluster. The scripts only report it; the engine decides.

# obstacles_tell
# Reports the applied cluster files, and all that the functions below find. Reads $nodes, $luns and $vms.
function obstacles_tell {
	obstacle_guests
	if (-not (cluster_runs) -or -not (holds { Get-ClusterNode })) {
		return
	}
	history_tell
	obstacle_members_tell
	obstacle_luns
	obstacle_unlisted_vms
	obstacle_holders
}

# obstacle_unlisted_vms
# Reports this node's clustered VMs that are not in $vms, since a section may have been renamed. Hyper-V may not list a
# stopped one. A guest's address counts only if it has no other.
function obstacle_unlisted_vms {
	$known = @(rows $vms | ForEach-Object -Process { $_[0] })
	foreach ($role in @(Get-ClusterGroup | Where-Object -FilterScript { $known -notcontains $_.Name })) {
		if (([string]$role.GroupType -eq 'VirtualMachine') -and ($role.OwnerNode.Name -eq $node_name)) {
			$addresses = @(named $role.Name @(obstacle_vms) |
				ForEach-Object -Process { guest_addresses $_ })
			bascule_mark 'obstacle' (@('vm', $role.Name) + @(if ($addresses.Count -eq 1) { $addresses }))
		}
	}
}

# obstacle_holders
# Reports the LUNs of this node's VMs that are not in $vms. Hyper-V may not list a stopped one. If its role has no disk
# either, it may be on any Cluster Shared Volume.
function obstacle_holders {
	$known = @(rows $vms | ForEach-Object -Process { $_[0] })
	$guests = @(obstacle_vms | Where-Object -FilterScript { $known -notcontains $_.Name })
	foreach ($role in @(Get-ClusterGroup | Where-Object -FilterScript { $known -notcontains $_.Name })) {
		if (([string]$role.GroupType -ne 'VirtualMachine') -or ($role.OwnerNode.Name -ne $node_name)) {
			continue
		}
		$used = @(cluster_resources 'Physical Disk' | Where-Object -FilterScript { $_.Group -eq $role.Name })
		if (($used.Count -eq 0) -and -not (named $role.Name $guests)) {
			$used = @(Get-ClusterSharedVolume)
		}
		foreach ($disk in $used) {
			bascule_mark 'obstacle' @('holder', $role.Name, [string]$disk.Name)
		}
	}
	foreach ($guest in @($guests | Where-Object -FilterScript { $_.IsClustered -or (guest_is_active $_) })) {
		foreach ($name in @(obstacle_guest_luns $guest)) {
			bascule_mark 'obstacle' @('holder', [string]$guest.Name, $name)
		}
	}
}

# obstacle_guest_luns VM
# Returns the names of the LUNs in $luns that have the VM's configuration or one of its disks.
function obstacle_guest_luns($guest) {
	$paths = @([string]$guest.Path) +
		@(Get-VMHardDiskDrive -VMName $guest.Name | ForEach-Object -Process { [string]$_.Path })
	foreach ($row in @(rows $luns)) {
		$roots = @(named $row[0] @(Get-ClusterSharedVolume) |
			ForEach-Object -Process { cluster_volume_path $_ })
		if ($roots.Count -eq 0) {
			$roots = @($row[5] + ':')
		}
		if (@($paths | Where-Object -FilterScript { path_is_below $_ $roots[0] }).Count -gt 0) {
			$row[0]
		}
	}
}

# obstacle_members_tell
# Reports each node of obstacle_members, and whether it is online.
function obstacle_members_tell {
	foreach ($node in @(obstacle_members)) {
		$state = @('online', 'offline')[[int]([string]$node.State -eq 'Down')]
		bascule_mark 'obstacle' @('member', [string]$node.Name, $state)
	}
}

# obstacle_members
# Returns the cluster's nodes that are not in $nodes.
function obstacle_members {
	$known = @(rows $nodes | ForEach-Object -Process { $_[0] })
	return @(Get-ClusterNode | Where-Object -FilterScript { $known -notcontains [string]$_.Name })
}

# obstacle_luns
# Reports each clustered VM whose disk resource or Cluster Shared Volume is another LUN than $vms says.
function obstacle_luns {
	$names = @(rows $luns | ForEach-Object -Process { $_[0] })
	$disks = @(cluster_resources 'Physical Disk' | Where-Object -FilterScript { $names -contains $_.Name })
	$volumes = @(Get-ClusterSharedVolume | Where-Object -FilterScript { $names -contains [string]$_.Name })
	$guests = @(obstacle_vms | Where-Object -FilterScript { $_.IsClustered })
	foreach ($row in @(rows $vms)) {
		$used = @($disks | Where-Object -FilterScript { $_.Group -eq $row[0] })
		foreach ($guest in @(named $row[0] $guests)) {
			$used += @($volumes | Where-Object -FilterScript {
				([string]$guest.Path + '\') -like ((cluster_volume_path $_) + '\*')
			})
		}
		if (($used.Count -gt 0) -and (@(named $row[2] $used).Count -eq 0)) {
			bascule_mark 'obstacle' @('lun', $row[0], [string]$used[0].Name)
		}
	}
}

# obstacle_vms
# Returns the VMs of this node, or nothing without Hyper-V.
function obstacle_vms {
	if ((hyperv_runs) -and (holds { Get-VM })) {
		Get-VM
	}
}

# obstacle_guests
# Reports each VM that runs on this node and is not clustered.
function obstacle_guests {
	foreach ($guest in @(obstacle_vms)) {
		if (-not $guest.IsClustered -and (@('Off', 'Saved') -notcontains [string]$guest.State)) {
			bascule_mark 'obstacle' @('guest', [string]$guest.Name)
		}
	}
}

# history_tell
# Reports the cluster files that were applied.
function history_tell {
	foreach ($entry in @((proof_get 'applied').Split("`n") -ne '')) {
		bascule_mark 'applied' @($entry)
	}
}

# history_keep TEXT
# Called by the engine. Stores the list of the cluster files that were applied.
function history_keep($text) {
	[IO.File]::WriteAllText((proof_file 'applied'), $text)
}
