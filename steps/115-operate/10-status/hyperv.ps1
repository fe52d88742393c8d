# The reads that hang with the storage run beside the others, and get this many seconds.
$status_patience = 7

function status_node($name) { spelled $nodes $name }

# --- this node's Hyper-V ---

# A device that is assigned to a VM cannot follow it live. 2012 R2 has no such devices.
function status_is_tied($vm) {
	$name = [Management.Automation.WildcardPattern]::Escape($vm.Name)
	return @(Get-Command -Name 'Get-VMAssignableDevice' -ErrorAction SilentlyContinue |
		ForEach-Object -Process { & $_ -VMName $name }).Count -gt 0
}

# The state and its reason. A state ends with Critical while Hyper-V cannot use the VM's storage.
function status_guest_state($vm) {
	switch -Regex ([string]$vm.State) {
		'^Paus.*Critical$' { return 'paused', 'ioerror' }
		'Critical$' { return 'failed', 'ioerror' }
		{ [string]$vm.OperationalStatus -match 'Migrating' } { return 'migrating', '-' }
		'^Running$' { return 'running', '-' }
		'^Paus' { return 'paused', 'user' }
		'^(Starting|Resuming|Reset|ForceReboot)$' { return 'starting', '-' }
		'^(Stopping|Saving|FastSaving|ForceShutdown)$' { return 'stopping', '-' }
	}
	return 'unknown', [string]$vm.State
}

# The name of each VM's role, by the VM's id. Names in Hyper-V need not be unique, nor those of the roles.
function status_roles_by_id($all) {
	$roles = @{}
	foreach ($resource in @($all | Where-Object -FilterScript { $_.ResourceType.Name -eq 'Virtual Machine' })) {
		$id = [string](Get-ClusterParameter -InputObject $resource -Name 'VmID').Value
		$roles[$id.Trim('{}')] = spelled $vms $resource.OwnerGroup.Name
	}
	return $roles
}

function status_needs($name, $vm, $all, $volumes) {
	$disks = @(role_resources $name 'Physical Disk' $all)
	$files = @(guest_files $vm | ForEach-Object -Process { $_.ToLowerInvariant() + '\' }) -join '|'
	$used = @($volumes | Where-Object -FilterScript { $_.Path -and $files.Contains($_.Path.ToLowerInvariant()) })
	foreach ($disk in $disks + $used) {
		row 'needs' $name (spelled $luns $disk.Name)
	}
	foreach ($what in @(guest_wants $vm)) {
		row 'wants' $name $what
	}
	foreach ($path in @(guest_local_files $vm ($disks.Count -gt 0))) {
		row 'wants' $name $path
		row 'has' $path
	}
	if (($action_option -eq 'fit') -and (status_is_tied $vm)) {
		row 'tied' $name
	}
	if ([string]$vm.State -like '*Saved*') {
		row 'saved' $name
	}
}

# CPUUsage is a percentage of the whole node.
function status_usage($name, $vm, $processors) {
	$percent = [Math]::Min(100, [int]($vm.CPUUsage * $processors / [Math]::Max(1, [int]$vm.ProcessorCount)))
	row 'usage' $name ([long]$vm.Uptime.TotalMilliseconds) $vm.ProcessorCount '-' $percent
	foreach ($address in @(guest_addresses $vm)) {
		row 'ip' $name $address
		return
	}
}

function status_processors { [int](Get-CimInstance -ClassName Win32_ComputerSystem).NumberOfLogicalProcessors }

# Windows' own counters leave the guests out. A slow or broken counter must not hold the status up.
function status_load($read) {
	$system = Get-CimInstance -ClassName Win32_OperatingSystem
	$processors = status_processors
	try {
		$busy = [long](named '_Total' @(read_end $read 2)).PercentTotalRunTime * $processors
	} catch {
		$busy = '-'
	}
	row 'load' $busy $processors ([long]($system.LocalDateTime - $system.LastBootUpTime).TotalSeconds)
}

function status_guests($guests, $all, $volumes) {
	$roles = status_roles_by_id $all
	$processors = status_processors
	foreach ($vm in $guests) {
		$name = $roles[[string]$vm.Id]
		if ($name) {
			status_needs $name $vm $all $volumes
		} else {
			$name = guest_label $vm
		}
		if (guest_is_active $vm) {
			$state, $reason = status_guest_state $vm
			$shared = $vm.IsClustered -or (guest_uses_storage $vm)
			row 'guest' $name $state (mebibytes $vm.MemoryAssigned) @('no', 'yes')[[int]$shared] $reason
			status_usage $name $vm $processors
		}
		foreach ($job in @(if ($vm.OperationalStatus -match 'StorageMigration') { storage_moves $vm })) {
			row 'job' $name 'move' $job.PercentComplete
		}
	}
	foreach ($what in @(node_has)) {
		row 'has' $what
	}
}

# The cluster does not notice that a team has lost one of its cables.
function status_ports {
	foreach ($one in @(Get-VMSwitch)) {
		$ports = @(switch_ports $one)
		foreach ($port in $ports) {
			if (($ports.Count -gt 1) -and ([string](Get-NetAdapter -Name $port).Status -ne 'Up')) {
				row 'local' 'link' $node_name $port $one.Name
			}
		}
	}
}

function status_hypervisor($read, $all, $volumes) {
	try {
		status_guests @(read_end $read $status_patience) $all $volumes
		status_ports
		row 'hypervisor' 'ok'
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
		row 'hypervisor' @('none', 'silent')[[int][bool](found { Get-Service -Name vmms })]
	}
}

# A quarter of the memory, and at most 2 GiB, is kept for Windows.
function status_host($links) {
	$mib = [long]((Get-CimInstance -ClassName Win32_OperatingSystem).TotalVisibleMemorySize / 1024)
	$up = @($links | Where-Object -FilterScript { [string]$_.State -eq 'Up' })
	row 'host' ($mib - [Math]::Min([long]2048, [long]($mib / 4))) $up.Count $links.Count '-'
	$drive = drive_of ([Environment]::SystemDirectory)
	row 'space' 'root' $drive.Name (mebibytes $drive.TotalFreeSpace) (mebibytes $drive.TotalSize)
}

# --- storage ---

# Returns each shared volume with this node's access to it, and the space on each fixed drive.
function status_read_storage {
	read_begin -argument $node_name -read {
		$volumes = @(foreach ($volume in @(Get-ClusterSharedVolume)) {
			$one = @{ Name = $volume.Name; Path = ''; Partition = $null; Access = $null }
			foreach ($info in $volume.SharedVolumeInfo) {
				$one.Path = $info.FriendlyVolumeName + '\'
				$one.Partition = $info.Partition
			}
			if ([string]$volume.State -eq 'Online') {
				$one.Access = @(Get-ClusterSharedVolumeState -Name $volume.Name -Node $argument)[0]
			}
			$one
		})
		$drives = @{}
		foreach ($drive in [IO.DriveInfo]::GetDrives()) {
			if (($drive.DriveType -eq 'Fixed') -and $drive.IsReady) {
				$drives[$drive.Name.Substring(0, 1)] = $drive.TotalFreeSpace, $drive.TotalSize
			}
		}
		@{ Volumes = $volumes; Drives = $drives }
	}
}

function status_volume($volume) {
	$name = spelled $luns $volume.Name
	if (-not $volume.Access) {
		row 'lun' $name $node_name 'lost'
		return
	}
	row 'lun' $name $node_name (cluster_volume_reach $volume.Access)
	row 'space' 'lun' $name (mebibytes $volume.Partition.FreeSpace) (mebibytes $volume.Partition.Size)
}

# Prints the paths to a LUN of the cluster file. Returns whether this node has its disk.
function status_paths($lun, $sessions) {
	$iqn = @(rows $targets | Where-Object -FilterScript { $_[0] -eq $lun[1] })[0][1]
	$own = @($sessions | Where-Object -FilterScript { $_.TargetNodeAddress -eq $iqn })
	$up = @($own | Where-Object -FilterScript { $_.IsConnected }).Count
	$wanted = [Math]::Max($own.Count, 1 + [int](@(-split $cluster_multipath) -contains $lun[1]))
	if ($wanted -gt 1) {
		row 'paths' $lun[0] $up $wanted
	}
	return ($up -gt 0) -and (@(iscsi_devices $iqn | ForEach-Object -Process { $_.ScsiLun }) -contains $lun[2])
}

# The cluster knows of a disk that is no shared volume only on its owner. Elsewhere its iSCSI session has to tell.
function status_disks($all, $storage) {
	$sessions = @(iscsi_sessions)
	foreach ($lun in @(rows $luns | Where-Object -FilterScript { $_[7] -eq 'present' })) {
		$connected = status_paths $lun $sessions
		if (-not (named $lun[0] $storage.Volumes)) {
			row 'lun' $lun[0] $node_name @('lost', 'ok')[[int]$connected]
		}
		$space = $storage.Drives[$lun[5]]
		if ($space -and ($lun[3] -ne 'quorum')) {
			row 'space' 'lun' $lun[0] (mebibytes $space[0]) (mebibytes $space[1])
		}
	}
	foreach ($disk in @($all | Where-Object -FilterScript { $_.ResourceType.Name -eq 'Physical Disk' })) {
		if ([string]$disk.State -eq 'Failed') {
			row 'lun' (spelled $luns $disk.Name) $node_name 'lost'
		} elseif (([string]$disk.State -eq 'Online') -and (role_is_here $disk)) {
			row 'lun' (spelled $luns $disk.Name) $node_name 'ok'
		}
	}
}

# Returns the shared volumes.
function status_storage($read, $all) {
	try {
		$storage = read_end $read $status_patience
	} catch {
		row 'local' 'storage-unknown' $node_name $_.Exception.GetBaseException().Message
		return
	}
	foreach ($volume in $storage.Volumes) {
		status_volume $volume
	}
	status_disks $all $storage
	return $storage.Volumes
}

# --- the cluster ---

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

# A VM of the cluster file should run unless `bascule stop` has stopped it. In an adopted cluster, Offline is the
# owner's choice. After a shutdown, only the VMs that it has stopped should run.
function status_offline($name, $halted) {
	$stopped = @(order_get ('stopped-' + $name))
	$wanted = $halted
	if (($halted.Count -eq 0) -and ($cluster_adopted -ne 'yes')) {
		$wanted = @(rows $vms | ForEach-Object -Process { $_[0] })
	}
	if (($stopped.Count -eq 0) -and ($wanted -contains $name)) {
		row 'vm' $name 'down' '-'
		return
	}
	row 'vm' $name 'stopped' '-'
	if ($stopped.Count -gt 0) {
		row 'note' $name 'stopped-at' $stopped[0]
	}
}

# The cluster's own rules that keep a VM off this node, or from restarting at all.
function status_rules($name, $role, $roles, $all) {
	if (role_is_here $role) {
		if ((role_is_active $role) -and ([int]$role.Priority -eq 0)) {
			row 'stranded' $node_name $name
			row 'note' $name 'no-auto-start'
		}
		return
	}
	if (role_resources $name 'Virtual Machine' $all | Where-Object -FilterScript { resource_bars_node $_ }) {
		row 'lacks' $name 'Possible Owners'
	}
	$taken = @($roles | Where-Object -FilterScript { role_runs_on $_ $node_name } |
		ForEach-Object -Process { $_.AntiAffinityClassNames })
	$clashes = @($role.AntiAffinityClassNames | Where-Object -FilterScript { $_ -and ($taken -contains $_) })
	if (($clashes.Count -gt 0) -and (wishes_enforced)) {
		row 'lacks' $name 'ClusterEnforcedAntiAffinity = 0'
	}
}

# The roles of an isolated node stay online, whatever has become of it.
function status_vms($members, $all, $halted) {
	$states = @{ Online = 'running'; Pending = 'migrating' }
	$present = @($members | Where-Object -FilterScript {
		(@('Up', 'Paused') -contains [string]$_.State) -and -not (cluster_node_outside $_)
	})
	$roles = @(vm_roles)
	foreach ($role in $roles) {
		$name = spelled $vms $role.Name
		if (role_is_off $role) {
			status_offline $name $halted
		} elseif (-not (role_is_active $role)) {
			row 'vm' $name 'failed' '-'
		} elseif (named $role.OwnerNode.Name $present) {
			row 'vm' $name $states[[string]$role.State] (status_node $role.OwnerNode.Name)
		} else {
			row 'vm' $name 'unknown' (status_node $role.OwnerNode.Name)
		}
		status_rules $name $role $roles $all
	}
}

# With dynamic quorum, the majority is that of the votes which are present.
function status_quorum($members) {
	$witness = @((Get-ClusterQuorum).QuorumResource | Where-Object -FilterScript { $_ -ne $null })
	$votes = @($members + $witness | Where-Object -FilterScript {
		@('Up', 'Paused', 'Online') -contains [string]$_.State
	}).Count
	foreach ($one in $witness) {
		row 'witness' $one.Name @('lost', 'ok')[[int]([string]$one.State -eq 'Online')]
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

function status_applied {
	$away = ''
	foreach ($entry in @((proof_get 'applied').Split("`n") -ne '')) {
		$words = $entry.Split(' ')
		if ($words[0] -ne 'away') {
			row 'applied' $words[0] $away
			return
		}
		$away += $words[1] + ' '
	}
}

function Check {
	$guests = read_begin { Get-VM }
	$load = read_begin {
		Get-CimInstance -ClassName Win32_PerfFormattedData_HvStats_HyperVHypervisorLogicalProcessor
	}
	if (@('none', 'fetched') -notcontains (update_state)) {
		row 'local' 'update' $node_name
	}
	if (-not (node_is_member)) {
		status_hypervisor $guests @() @()
		status_host @()
		status_load $load
		row 'cluster' @('down', 'inquorate')[[int](cluster_runs)] 0 0 0
		return
	}
	$storage = status_read_storage
	$members = @(Get-ClusterNode)
	$all = @(Get-ClusterResource)
	$halted = @(order_get 'halted')
	status_host @(Get-ClusterNetworkInterface | Where-Object -FilterScript { [string]$_.Node -eq $node_name })
	status_nodes $members
	status_applied
	status_dropped
	status_vms $members $all $halted
	status_hypervisor $guests $all @(status_storage $storage $all)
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
	status_load $load
	status_quorum $members
}
