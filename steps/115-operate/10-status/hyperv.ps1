# The reads that hang with the storage run beside the others, and get this many seconds.
$status_patience = 45

function status_node($name) { spelled $nodes $name }

# These two read tables that Check fills once.
function status_vm($name) { if ($status_names[$name]) { $status_names[$name] } else { $name } }

function status_mark($name) { if ($status_marks['bascule-' + $name]) { $status_marks['bascule-' + $name] } }

# --- this node's Hyper-V ---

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

# Hyper-V lists a VM whose storage is lost, but may lack its settings and its checkpoints. Those are then unknown.
function status_is_read($guest) { $guest.Version -and ([string]$guest.VM.State -notmatch 'Critical$') }

# A key protector costs a call for each VM. So outside of a placement it is read once for the node's certificates.
function status_certificates($guest, $has) {
	$name = 'tpm-' + $guest.VM.Id
	$known = (proof_get $name).Split('|')
	if (($action_option -eq 'fit') -or ($known[0] -ne "($has)")) {
		$known = @("($has)") + @(guest_tpm_certificates $guest.VM.Object |
			ForEach-Object -Process { 'vTPM ' + $_.Thumbprint.Substring(0, 8) })
		$null = holds { proof_put $name ($known -join '|') }
	}
	$known -like 'vTPM *'
}

function status_needs($name, $guest, $disks, $volumes, $has) {
	$files = (@(guest_files $guest) -join '\|').ToLowerInvariant() + '\'
	$used = @($volumes | Where-Object -FilterScript { $_.Path -and $files.Contains($_.Path.ToLowerInvariant()) } |
		ForEach-Object -Process { $_.Name })
	foreach ($disk in $disks + $used) {
		row 'needs' $name (spelled $luns $disk)
	}
	foreach ($what in $guest.Switches + @(if ($guest.Tpm) { status_certificates $guest $has })) {
		row 'wants' $name $what
	}
	foreach ($path in @(guest_local_files $guest ($disks.Count -gt 0))) {
		row 'wants' $name $path
		row 'has' $path
	}
	if ($files -match '\\\\[^\\|]+\\[^\\|]+') {
		row 'remark' 'share' $Matches[0]
	}
	if (($action_option -eq 'fit') -and $guest.Tied) {
		row 'tied' $name
	}
	if ([string]$guest.VM.State -like '*Saved*') {
		row 'saved' $name
	}
}

# Only the memory and the processors can wait for a restart, in the mark that role_resize reads.
function status_size($name, $guest) {
	$now = @(if ($guest.StartupMib) { 'memory=' + $guest.StartupMib + ' MiB' })
	if ($guest.Summary -and $guest.Summary.NumberOfProcessors) {
		$now += 'processors=' + $guest.Summary.NumberOfProcessors
	}
	$due = @(status_mark ('next-start-' + $name) | ForEach-Object -Process {
		('memory=' + $_.Replace(' ', ' processors=')).Split(' ')
	})
	$fixed = @('tpm=' + @('no', 'yes')[[int][bool]$guest.Tpm])
	$fixed += @(if ($guest.SubType) { 'firmware=' + @('bios', 'uefi')[[int]$guest.SubType.EndsWith('2')] })
	version_rows $name 'running' ($now + $fixed)
	version_rows $name 'defined' ($now + $due)
}

function status_devices($name, $guest) {
	foreach ($drive in @($guest.HardDrives | Where-Object -FilterScript { $_.Path -match 'vhd[xs]?$' })) {
		row 'drive' $name '-' $drive.Path '-' ([string]$drive.Bytes)
	}
	foreach ($nic in $guest.Nics) {
		row 'nic' $name ($nic.Address.ToLowerInvariant() -replace '(..)(?!$)', '$1:') $nic.Network
	}
}

# 2 is OK, and 13 Lost Communication. A guest that has never sent a heartbeat has 12. The record has the VM's uptime
# at which the loss was first seen.
function status_heartbeat($name, $guest) {
	$record, $now = ('silent-' + $guest.VM.Id), [long]$guest.Summary.UpTime
	$since = proof_get $record
	if ($guest.Summary.Heartbeat -eq 13) {
		if (($since -notmatch '^\d+$') -or ([long]$since -gt $now)) {
			$since = $now
			$null = holds { proof_put $record $now }
		}
		row 'agent' $name 'silent' ([long](($now - [long]$since) / 1000))
	} elseif ($since) {
		$null = holds { proof_drop $record }
	}
	if ($guest.Summary.Heartbeat -eq 2) {
		row 'agent' $name 'ok'
	}
}

# A backup's checkpoint should be gone within a day. Those of Hyper-V Replica stay.
function status_checkpoints($name, $guest) {
	$unread = @($guest.HardDrives |
		Where-Object -FilterScript { ($_.Path -match '\.avhdx?$') -and ($_.Bytes -eq $null) })
	$changes = $(if ($unread) { '-' } else { $guest.Changes })
	foreach ($one in $guest.Checkpoints) {
		$days = ([DateTime]::Now - $one.CreationTime).TotalDays
		$limit = @{ Realized = 3; Recovery = 1 }[($one.VirtualSystemType -replace '.*:Snapshot:')]
		if (($limit -eq 3) -and (checkpoint_is_ours $one.ElementName)) {
			$taken = [long]((epoch_ms $one.CreationTime) / 1000)
			$label = $one.ElementName -replace '^bascule:? ?'
			row 'checkpoint' $name 'ready' $taken $changes '-' '-' '-' $label
		} elseif ($limit -and ($days -gt $limit)) {
			row 'local' 'snapshot' $name $one.ElementName $one.CreationTime.ToString('s').Substring(0, 10)
		} elseif ($limit -eq 1) {
			row 'remark' 'backup-checkpoint' $name
			row 'held' $name
		}
	}
	if ($guest.Changes -and -not $guest.Checkpoints -and (status_is_read $guest) -and
		-not (guest_work $guest.VM)) {
		row 'remark' 'unmerged' $name
	}
}

# ReplicationHealthEx has a value for the primary and for the extended replica: 2 is Warning, and 3 Critical.
function status_replica($name, $summary) {
	$health = @(if ($summary) { $summary.ReplicationHealth; $summary.ReplicationHealthEx })
	if (($health -contains 2) -or ($health -contains 3)) {
		row 'local' 'replica' $name @('Warning', 'Critical')[[int]($health -contains 3)]
	}
}

# ProcessorLoad is a percentage of the whole node. A VM that has just left has no summary.
function status_guest($name, $guest, [bool]$shared, $processors) {
	$state, $reason = status_guest_state $guest.VM
	$summary = $guest.Summary
	row 'guest' $name $state $(if ($summary) { [long]$summary.MemoryUsage } else { 0 }) `
		@('no', 'yes')[[int]$shared] $reason
	if ($summary) {
		$count = [Math]::Max(1, [int]$summary.NumberOfProcessors)
		$percent = [Math]::Min(100, [int]([int]$summary.ProcessorLoad * $processors / $count))
		row 'usage' $name ([long]$summary.UpTime) $count '-' $percent
		load_guest $status_counters $name $guest
		status_heartbeat $name $guest
	}
	$addresses = @(guest_addresses $guest)
	if ($addresses) {
		bascule_mark 'row' (@('ip', $name) + $addresses[0..([Math]::Min(7, $addresses.Count - 1))])
	}
}

function status_jobs($name, $vm) {
	foreach ($job in @(if ($vm.OperationalStatus -match 'StorageMigration') { storage_moves $vm })) {
		row 'job' $name 'move' $job.PercentComplete
	}
	foreach ($kind in @(guest_work $vm)) {
		row 'job' $name $kind '-'
	}
}

function status_processors { [int](Get-CimInstance -ClassName Win32_ComputerSystem).NumberOfLogicalProcessors }

# Windows' own counters leave the guests out. A slow or broken counter must not hold the status up.
function status_load($read) {
	$system = Get-CimInstance -ClassName Win32_OperatingSystem
	$processors = status_processors
	try {
		$percent = (read_end $read 2).Busy
		$busy = $percent * $processors
	} catch {
		$percent, $busy = '-', '-'
	}
	load_node $status_counters $system $percent
	row 'load' $busy $processors ([long]($system.LocalDateTime - $system.LastBootUpTime).TotalSeconds)
	status_release ([version]$system.Version).Build
	$updates = (proof_get 'updates').Split(' ') + @('-', '-', '-')
	row 'updates' $updates[0] $updates[1] $updates[2] $updates[3]
}

# A release is numbered by its cluster functional level, and runs a range of VM configuration versions.
function status_release($build) {
	$known = @{ 9600 = 8, '2012 R2', 5, 5; 14393 = 9, '2016', 5, 8; 17763 = 10, '2019', 5, 9
		20348 = 11, '2022', 8, 10; 26100 = 12, '2025', 8, 12 }[$build]
	if ($known) {
		row 'release' $known[0] ('Windows Server ' + $known[1]) $known[2] $known[3]
	}
}

# Names in Hyper-V need not be unique, nor those of the roles. A local VM is named as by guest_label.
function status_guests($guests, $roles, $volumes) {
	$names = @{}
	$roles.GetEnumerator() | ForEach-Object -Process { $names[$_.Value.Id] = status_vm $_.Key }
	$processors = status_processors
	$has = @(node_has)
	foreach ($guest in $guests) {
		$id = [string]$guest.VM.Id
		$name = status_vm $guest.VM.Name
		if ($names[$id]) {
			$name = $names[$id]
			status_needs $name $guest $roles[$name].Disks $volumes $has
			if ($guest.Version) {
				status_size $name $guest
				status_devices $name $guest
				row 'version' $name $guest.Version.Split('.')[0]
			} else {
				row 'unchecked' 'files'
			}
		} elseif ($roles[$name] -and $roles[$name].Id) {
			$name = $guest.VM.Name + '-' + $id.Substring(0, 8)
		}
		status_checkpoints $name $guest
		status_replica $name $guest.Summary
		if (guest_is_active $guest.VM) {
			$clustered = $names[$id] -or (($roles.Count -eq 0) -and $guest.VM.Object.IsClustered)
			status_guest $name $guest ($clustered -or (guest_uses_storage $guest)) $processors
		}
		status_jobs $name $guest.VM
	}
	foreach ($what in $has) {
		row 'has' $what
	}
	if ($guests -and -not @($guests | Where-Object -FilterScript { $_.Summary })) {
		row 'remark' 'no-summary' $node_name
	}
}

# The cluster does not notice that a team has lost one of its cables.
function status_ports {
	$up = @(Get-NetAdapter | Where-Object -FilterScript { [string]$_.Status -eq 'Up' })
	$teams = @(foreach ($team in @(Get-NetLbfoTeam)) {
		@{ Name = $team.Name; Ports = @($team.Members) }
		$cut = @($team.Members | Where-Object -FilterScript { -not (named $_ $up) })
		if (([string]$team.Status -ne 'Up') -and (($cut.Count -eq 0) -or (@($team.Members).Count -eq 1))) {
			row 'local' 'team' $node_name $team.Name
		}
	})
	$teams += @(Get-VMSwitch | ForEach-Object -Process { @{ Name = $_.Name; Ports = @(switch_ports $_) } })
	foreach ($team in @($teams | Where-Object -FilterScript { $_.Ports.Count -gt 1 })) {
		foreach ($port in @($team.Ports | Where-Object -FilterScript { -not (named $_ $up) })) {
			row 'local' 'link' $node_name $port $team.Name
		}
	}
}

function status_hypervisor($read, $roles, $volumes) {
	try {
		$all = inventory_end $read $status_patience
		status_guests @(inventory_of $all) $roles $volumes
		if ($all['Unread']) {
			row 'unchecked' 'files'
		}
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

# Returns each shared volume with this node's access to it, the space on each fixed drive, and the virtual disks
# of Storage Spaces Direct.
function status_read_storage {
	read_begin -argument $node_name -read {
		$volumes = @(foreach ($volume in @(Get-ClusterSharedVolume)) {
			$one = @{ Name = $volume.Name; Path = ''; Partition = $null; Access = $null }
			foreach ($info in $volume.SharedVolumeInfo) {
				$one.Path = $info.FriendlyVolumeName + '\'
				$one.Partition = @{ FreeSpace = $info.Partition.FreeSpace; Size = $info.Partition.Size }
			}
			if ([string]$volume.State -eq 'Online') {
				foreach ($state in @(Get-ClusterSharedVolumeState -Name $volume.Name -Node $argument)) {
					$one.Access = @{ StateInfo = [string]$state.StateInfo
						BlockRedirectedIOReason = [string]$state.BlockRedirectedIOReason }
				}
			}
			$one
		})
		$drives = @{}
		foreach ($drive in [IO.DriveInfo]::GetDrives()) {
			if (($drive.DriveType -eq 'Fixed') -and $drive.IsReady) {
				$drives[$drive.Name.Substring(0, 1)] = $drive.TotalFreeSpace, $drive.TotalSize
			}
		}
		$pools = @(foreach ($disk in @(if ((Get-Cluster).S2DEnabled) { Get-VirtualDisk })) {
			@{ Name = [string]$disk.FriendlyName; Status = [string]$disk.OperationalStatus
				Healthy = $disk.psbase.CimInstanceProperties['HealthStatus'].Value -eq 0 }
		})
		@{ Volumes = $volumes; Drives = $drives; Pools = $pools }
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

# Like status_paths. Returns $null if that is unknown.
function status_attached_paths($name, $wwid) {
	$paths = attached_paths $wwid
	if ($paths.Up -eq $null) {
		row 'remark' 'paths-unknown' $name
		return $null
	}
	row 'paths' $name $paths.Up $paths.All
	if ($paths.Up -gt 0) {
		local_disks | Where-Object -FilterScript { $_.UniqueId -eq $wwid } |
			ForEach-Object -Process { load_lun $status_counters $name $_.Number }
	}
	return $paths.Up -gt 0
}

# Prints the paths to a LUN of the cluster file. Returns whether this node has its disk.
function status_paths($lun, $sessions) {
	foreach ($wwid in @(attached_wwid $lun[0])) {
		return (status_attached_paths $lun[0] $wwid)
	}
	$own = @(target_sessions $lun[1] $sessions)
	$up = @($own | Where-Object -FilterScript { $_.IsConnected })
	$planned = @(target_paths $lun[1]).Count
	$wanted = [Math]::Max($own.Count, $planned)
	if (($wanted -gt 1) -and ($up.Count -lt $wanted)) {
		$lost = @(paths_missing $lun[1] $up | ForEach-Object -Process { $_.Name })
		row 'paths' $lun[0] $up.Count $wanted ($lost -join ', ')
	} elseif ($wanted -gt 1) {
		row 'paths' $lun[0] $up.Count $wanted
	}
	if ($own.Count -gt [Math]::Max(2, $planned)) {
		row 'remark' 'sessions-counted' $lun[1]
	}
	$devices = @(if ($up) { target_devices $lun[1] | Where-Object -FilterScript { $_.ScsiLun -eq $lun[2] } })
	if ($devices) {
		load_lun $status_counters $lun[0] $devices[0].DeviceNumber
	}
	return $devices.Count -gt 0
}

# True if the LUN is only in the cluster file: the cluster does not use it, and this node has never had its disk.
function status_is_new($lun, $resources) {
	if (($cluster_adopted -eq 'yes') -or (named $lun[0] $resources) -or (proof_get ('size-' + $lun[0]))) {
		return $false
	}
	foreach ($wwid in @(attached_wwid $lun[0])) {
		return (attached_paths $wwid).All -eq 0
	}
	return @(target_devices $lun[1] | Where-Object -FilterScript { $_.ScsiLun -eq $lun[2] }).Count -eq 0
}

# The cluster knows of a disk that is no shared volume only on its owner. Elsewhere its iSCSI session has to tell.
function status_disks($disks, $storage) {
	$sessions = @(iscsi_sessions)
	foreach ($lun in @(rows $luns | Where-Object -FilterScript { $_[7] -eq 'present' })) {
		if (status_is_new $lun ($disks + $storage.Volumes)) {
			continue
		}
		$connected = status_paths $lun $sessions
		if (($connected -ne $null) -and -not (named $lun[0] $storage.Volumes)) {
			row 'lun' $lun[0] $node_name @('lost', 'ok')[[int]$connected]
		}
		$space = $storage.Drives[$lun[5]]
		if ($space -and ($lun[3] -ne 'quorum')) {
			row 'space' 'lun' $lun[0] (mebibytes $space[0]) (mebibytes $space[1])
		}
	}
	foreach ($disk in $disks) {
		if ($disk.State -eq 'Failed') {
			row 'lun' (spelled $luns $disk.Name) $node_name 'lost'
		} elseif (($disk.State -eq 'Online') -and ($disk.Node -eq $node_name)) {
			row 'lun' (spelled $luns $disk.Name) $node_name 'ok'
		}
	}
}

# Windows forgets a lost path of Fibre Channel or SAS, so only the last one shows that something is missing.
function status_other_paths($disks, $volumes) {
	$known = @(rows $luns | ForEach-Object -Process { $_[0] })
	$others = @($volumes + $disks |
		ForEach-Object -Process { $_.Name } | Where-Object -FilterScript { $known -notcontains $_ })
	if ($others.Count -eq 0) {
		return
	}
	try {
		foreach ($disk in @((Get-CimInstance -Namespace 'root/wmi' -ClassName MPIO_DISK_INFO).DriveInfo)) {
			row 'paths' $disk.Name $disk.NumberPaths ([Math]::Max(2, [int]$disk.NumberPaths))
		}
		row 'remark' 'paths-counted' ($others -join ', ')
	} catch {
		row 'remark' 'paths-unknown' ($others -join ', ')
	}
}

# Returns the shared volumes.
function status_storage($read, $disks) {
	try {
		$storage = read_end $read $status_patience
	} catch {
		row 'local' 'storage-unknown' $node_name $_.Exception.GetBaseException().Message
		return
	}
	foreach ($volume in $storage.Volumes) {
		status_volume $volume
	}
	status_disks $disks $storage
	foreach ($disk in @($storage.Pools | Where-Object -FilterScript { -not $_.Healthy })) {
		row 'trouble' 'pool' $disk.Name $disk.Status
	}
	if ($storage.Pools.Count -eq 0) {
		status_other_paths $disks $storage.Volumes
	} else {
		row 'remark' 'pool-unchecked'
	}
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
		foreach ($vm in @(@(status_mark ('drained-' + $name)) -ne '-')) {
			row 'left' $name $vm
		}
	}
}

# A VM of the cluster file should run unless `bascule stop` has stopped it. In an adopted cluster, Offline is the
# owner's choice. After a shutdown, only the VMs that it has stopped should run.
function status_offline($name, $halted) {
	$stopped = @(status_mark ('stopped-' + $name))
	$wanted = $halted
	if (($halted.Count -eq 0) -and ($cluster_adopted -ne 'yes')) {
		$wanted = @($status_names[$name])
	}
	if (($stopped.Count -eq 0) -and ($wanted -contains $name)) {
		row 'vm' $name 'down' '-'
		return
	}
	row 'vm' $name 'stopped' '-'
	if ($stopped.Count -gt 0) {
		row 'note' $name 'stopped-at' $stopped[0]
	}
	if ($stopped -contains 'boot') {
		row 'boot-due' $name
	}
}

# The cluster's own rules that keep a VM off this node, or from restarting at all.
function status_rules($name, $role, $owners, $taken) {
	if (role_is_here $role) {
		if ((role_is_active $role) -and ([int]$role.Priority -eq 0)) {
			row 'stranded' $node_name $name
			row 'note' $name 'no-auto-start'
		}
		return
	}
	if ($owners -and ($owners -notcontains $node_name)) {
		row 'lacks' $name 'Possible Owners'
	}
	if ($taken -and @($role.AntiAffinityClassNames | Where-Object -FilterScript { $taken -contains $_ })) {
		row 'lacks' $name 'ClusterEnforcedAntiAffinity = 0'
	}
}

# The roles of an isolated node stay online, whatever has become of it.
function status_vms($members, $resources, $halted) {
	$states = @{ Online = 'running'; Pending = 'migrating' }
	$present = @($members | Where-Object -FilterScript {
		(@('Up', 'Paused') -contains [string]$_.State) -and -not (cluster_node_outside $_)
	})
	$roles = @(vm_roles)
	$taken = @(if (wishes_enforced) {
		$roles | Where-Object -FilterScript { role_runs_on $_ $node_name } |
			ForEach-Object -Process { $_.AntiAffinityClassNames } | Where-Object -FilterScript { $_ }
	})
	foreach ($role in $roles) {
		$name = status_vm $role.Name
		if (role_is_off $role) {
			status_offline $name $halted
		} elseif (-not (role_is_active $role)) {
			row 'vm' $name 'failed' '-'
		} elseif (named $role.OwnerNode.Name $present) {
			row 'vm' $name $states[[string]$role.State] (status_node $role.OwnerNode.Name)
		} else {
			row 'vm' $name 'unknown' (status_node $role.OwnerNode.Name)
		}
		version_rows $name 'applied' @(section_of @(status_mark ('section-' + $name)))
		status_rules $name $role $(if ($resources[$name]) { $resources[$name].Owners }) $taken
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

# The roles that came online here in the ten minutes after that node dropped out. Windows may wait four of them.
function status_taken_over($node, $time) {
	$query = @{ LogName = 'Microsoft-Windows-FailoverClustering/Operational'; Id = @(1201); StartTime = $time
		EndTime = $time.AddSeconds(600) }
	foreach ($start in @(found { Get-WinEvent -FilterHashtable $query -MaxEvents 256 })) {
		row 'had' $node (status_vm ([string]@($start.Properties)[0].Value))
	}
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
			status_taken_over (status_node @($record.Properties)[0].Value) $record.TimeCreated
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
	$guests = inventory_begin
	$counters = load_begin
	$status_names, $status_marks = @{}, @{}
	rows $vms | ForEach-Object -Process { $status_names[$_[0]] = $_[0] }
	$load = read_begin {
		Get-CimInstance -ClassName Win32_PerfFormattedData_HvStats_HyperVHypervisorLogicalProcessor |
			Where-Object -FilterScript { $_.Name -eq '_Total' } |
			ForEach-Object -Process { @{ Busy = [long]$_.PercentTotalRunTime } }
	}
	job_orders_tell
	intent_tell
	if (@('none', 'fetched') -notcontains (update_state)) {
		row 'local' 'update' $node_name
	}
	if (-not (node_is_member)) {
		$status_counters = load_end $counters
		status_hypervisor $guests @{} @()
		status_host @()
		status_load $load
		row 'cluster' @('down', 'inquorate')[[int](cluster_runs)] 0 0 0
		return
	}
	$storage = status_read_storage
	$members = @(Get-ClusterNode)
	$resources = @(cluster_resources @('Physical Disk', 'IP Address'))
	$disks = @($resources | Where-Object -FilterScript { $_.Type -eq 'Physical Disk' })
	$roles = inventory_roles
	$cluster = Get-Cluster
	row 'level' $(if (holds { $cluster.ClusterFunctionalLevel }) { $cluster.ClusterFunctionalLevel } else { 8 })
	Get-ClusterParameter -InputObject $cluster |
		ForEach-Object -Process { $status_marks[$_.Name] = ([string]$_.Value).Split('|') }
	$halted = @(status_mark 'halted')
	status_host @(Get-ClusterNetworkInterface | Where-Object -FilterScript { [string]$_.Node -eq $node_name })
	status_nodes $members
	status_applied
	status_dropped
	status_vms $members $roles $halted
	$status_counters = load_end $counters
	status_hypervisor $guests $roles @(status_storage $storage $disks)
	foreach ($address in @($resources | Where-Object -FilterScript { $_.Type -eq 'IP Address' })) {
		if (($address.State -eq 'Online') -and ((group_type $address.Group) -eq 'Cluster')) {
			row 'address' (status_node $address.Node)
		}
	}
	if ($halted.Count -gt 0) {
		row 'trouble' 'halted'
	}
	status_load $load
	status_quorum $members
}
