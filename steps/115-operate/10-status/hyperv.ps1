# Nothing here reads a shared disk.

function status_node($name) { spelled $nodes $name }

# A device that is assigned to a VM cannot follow it live. 2012 R2 has no such devices.
function status_is_tied($vm) {
	$name = [Management.Automation.WildcardPattern]::Escape($vm.Name)
	return @(Get-Command -Name 'Get-VMAssignableDevice' -ErrorAction SilentlyContinue |
		ForEach-Object -Process { & $_ -VMName $name }).Count -gt 0
}

function status_guests {
	if (-not (hyperv_runs)) {
		return
	}
	foreach ($vm in @(guests_running)) {
		row 'guest' (spelled $vms $vm.Name)
		if (($action_option -eq 'fit') -and (status_is_tied $vm)) {
			row 'tied' (spelled $vms $vm.Name)
		}
	}
	# The VMs of an adopted cluster may use any switch.
	if (($action_option -eq 'fit') -and ($resources -eq '') -and
		(@(Get-VMSwitch | ForEach-Object -Process { $_.Name }) -cnotcontains $hypervisor_switch)) {
		foreach ($vm in @(rows $vms)) {
			row 'lacks' $vm[0] $hypervisor_switch
		}
	}
}

# A quarter of the memory, and at most 2 GiB, is kept for Windows.
function status_host($links) {
	$mib = [long]((Get-CimInstance -ClassName Win32_OperatingSystem).TotalVisibleMemorySize / 1024)
	$up = @($links | Where-Object -FilterScript { [string]$_.State -eq 'Up' })
	row 'host' ($mib - [Math]::Min([long]2048, [long]($mib / 4))) $up.Count $links.Count '-'
}

# The disks of an adopted cluster need not come by iSCSI.
function status_luns($all) {
	$connected = @(iscsi_sessions | Where-Object -FilterScript { $_.IsConnected } |
		ForEach-Object -Process { $_.TargetNodeAddress })
	foreach ($lun in @(rows $luns | Where-Object -FilterScript { $_[7] -eq 'present' })) {
		$iqn = @(rows $targets | Where-Object -FilterScript { $_[0] -eq $lun[1] } |
			ForEach-Object -Process { $_[1] })
		$failed = @(named $lun[0] $all | Where-Object -FilterScript { [string]$_.State -eq 'Failed' })
		if ($failed.Count -gt 0) {
			row 'lun' $lun[0] $node_name 'lost'
		} elseif ($connected -contains ($iqn -join '')) {
			row 'lun' $lun[0] $node_name 'ok'
		} elseif ($resources -eq '') {
			row 'lun' $lun[0] $node_name 'lost'
		}
	}
}

function status_nodes($members) {
	$states = @{ Up = 'online'; Paused = 'drained'; Joining = 'joining' }
	foreach ($member in $members) {
		$name = status_node $member.Name
		$outside = cluster_node_outside $member
		if ($outside -eq 'Isolated') {
			row 'node' $name 'unclean'
		} elseif (($outside -eq '') -and $states.ContainsKey([string]$member.State)) {
			row 'node' $name $states[[string]$member.State]
		} else {
			row 'node' $name 'offline'
		}
		if ($outside -eq 'Quarantined') {
			row 'trouble' 'quarantined' $name
		}
		foreach ($vm in @(@(order_get ('drained-' + $name)) -ne '-')) {
			row 'left' $name $vm
		}
	}
}

# A VM of the cluster file should run unless `bascule stop` has stopped it. Others may be off, except by a shutdown.
function status_offline($name, $halted) {
	$stopped = @(order_get ('stopped-' + $name))
	$listed = @(rows $vms | ForEach-Object -Process { $_[0] })
	if (($stopped.Count -eq 0) -and (($listed + $halted) -contains $name)) {
		row 'vm' $name 'down' '-'
		return
	}
	row 'vm' $name 'stopped' '-'
	if ($stopped.Count -gt 0) {
		row 'note' $name 'stopped-at' $stopped[0]
	}
}

function status_vms($halted) {
	$states = @{ Online = 'running'; Pending = 'migrating' }
	foreach ($role in @(vm_roles)) {
		$name = spelled $vms $role.Name
		if (role_is_active $role) {
			row 'vm' $name $states[[string]$role.State] (status_node $role.OwnerNode.Name)
		} elseif (@('Offline', 'PartialOnline') -contains [string]$role.State) {
			status_offline $name $halted
		} else {
			row 'vm' $name 'failed' '-'
		}
	}
}

# With dynamic quorum, the majority is that of the votes which are present.
function status_quorum($members) {
	$witness = @((Get-ClusterQuorum).QuorumResource | Where-Object -FilterScript { $_ -ne $null })
	$votes = @($members + $witness | Where-Object -FilterScript {
		@('Up', 'Paused', 'Online') -contains [string]$_.State
	}).Count
	foreach ($one in @($witness | Where-Object -FilterScript { [string]$_.State -ne 'Online' })) {
		row 'trouble' 'witness-down' $one.Name
	}
	row 'cluster' 'quorate' $votes ([Math]::Floor($votes / 2) + 1) ($members.Count + $witness.Count)
}

# The last node that this one has seen drop out (event 1135) within a week. A node that loses quorum soon afterwards
# (1177) was cut off itself.
function status_dropped {
	$query = @{ LogName = 'System'; Id = 1135, 1177; StartTime = [DateTime]::Now.AddDays(-7) }
	$cut_off = [DateTime]::MaxValue
	foreach ($record in @(found { Get-WinEvent -FilterHashtable $query -MaxEvents 64 } |
		Where-Object -FilterScript { $_.ProviderName -eq 'Microsoft-Windows-FailoverClustering' })) {
		if ($record.Id -eq 1177) {
			$cut_off = $record.TimeCreated
		} elseif (($cut_off - $record.TimeCreated).TotalSeconds -gt 120) {
			$when = $record.TimeCreated.ToUniversalTime().ToString('u')
			row 'fenced' (status_node @($record.Properties)[0].Value) $when
			return
		}
	}
}

function Check {
	status_guests
	if ((update_state) -ne 'none') {
		row 'local' 'update' $node_name
	}
	if (-not (node_is_member)) {
		status_host @()
		row 'cluster' @('down', 'inquorate')[[int](cluster_runs)] 0 0 0
		return
	}
	$members = @(Get-ClusterNode)
	$all = @(Get-ClusterResource)
	$halted = @(order_get 'halted')
	status_host @(Get-ClusterNetworkInterface | Where-Object -FilterScript { [string]$_.Node -eq $node_name })
	status_luns $all
	status_nodes $members
	status_dropped
	status_vms $halted
	foreach ($resource in $all) {
		if (([string]$resource.OwnerGroup.GroupType -eq 'Cluster') -and
			([string]$resource.State -eq 'Online') -and
			([string]$resource.ResourceType.Name -eq 'IP Address')) {
			row 'address' (status_node $resource.OwnerNode.Name)
		}
	}
	if ($halted.Count -gt 0) {
		row 'trouble' 'halted'
	}
	status_quorum $members
}
