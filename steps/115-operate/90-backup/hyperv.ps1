# Only settings that are named here are read, so that no secret, date or passing state gets into a file.

$backup_parameters = -split 'Address SubnetMask Network EnableDhcp Name DnsName DiskIdGuid SharePath VmID OfflineAction'

# Sends the lines in sorted order.
function backup_send($name, $lines) {
	$sorted = New-Object -TypeName 'Collections.ArrayList'
	$sorted.AddRange(@($lines | ForEach-Object -Process { [string]$_ -replace '[\r\n]', ' ' }))
	$sorted.Sort([StringComparer]::Ordinal)
	$text = [Convert]::ToBase64String([Text.Encoding]::UTF8.GetBytes(($sorted -join "`n") + "`n"))
	for ($at = 0; $at -lt $text.Length; $at += 4000) {
		row 'file' $name $text.Substring($at, [Math]::Min(4000, $text.Length - $at))
	}
}

# Returns "PREFIX NAME = VALUE" for each of these properties that this version of Windows has.
function backup_settings($prefix, $object, $names) {
	foreach ($name in @(-split $names | Where-Object -FilterScript { $object.psobject.Properties[$_] -ne $null })) {
		$prefix + ' ' + $name + ' = ' + (@($object.psobject.Properties[$name].Value) -join ', ')
	}
}

function backup_packages {
	backup_settings 'windows' (Get-CimInstance -ClassName Win32_OperatingSystem) 'Caption Version'
	Get-CimInstance -ClassName Win32_QuickFixEngineering | ForEach-Object -Process { 'update ' + $_.HotFixID }
	Get-WindowsFeature | Where-Object -FilterScript { $_.Installed } |
		ForEach-Object -Process { 'feature ' + $_.Name }
}

function backup_cluster {
	backup_settings 'cluster' (Get-Cluster) ('Name Domain SameSubnetDelay SameSubnetThreshold CrossSubnetDelay ' +
		'CrossSubnetThreshold DrainOnShutdown ResiliencyDefaultPeriod QuarantineThreshold QuarantineDuration')
	'cluster witness = ' + (Get-ClusterQuorum).QuorumResource
	Get-ClusterNode | ForEach-Object -Process { 'node ' + $_.Name }
	Get-ClusterNetwork | ForEach-Object -Process { backup_settings ('network ' + $_.Name + ':') $_ 'Address Role' }
	foreach ($group in @(Get-ClusterGroup)) {
		$prefix = 'group ' + $group.Name + ':'
		backup_settings $prefix $group 'GroupType Priority AntiAffinityClassNames AutoFailbackType'
		$prefix + ' preferred owners = ' + (@(cluster_preferred $group.Name) -join ', ')
	}
	foreach ($resource in @(Get-ClusterResource)) {
		$prefix = 'resource ' + $resource.Name + ':'
		backup_settings $prefix $resource 'ResourceType OwnerGroup'
		Get-ClusterParameter -InputObject $resource |
			Where-Object -FilterScript { $backup_parameters -contains $_.Name } |
			ForEach-Object -Process { $prefix + ' ' + $_.Name + ' = ' + $_.Value }
	}
	Get-ClusterSharedVolume | ForEach-Object -Process { 'volume ' + $_.Name + ' = ' + (cluster_volume_path $_) }
}

function backup_host {
	backup_settings 'host' (Get-VMHost) 'VirtualMachinePath VirtualHardDiskPath'
	foreach ($one in @(Get-VMSwitch)) {
		backup_settings ('switch ' + $one.Name + ':') $one 'SwitchType AllowManagementOS'
	}
}

function backup_vm($vm) {
	$name = [Management.Automation.WildcardPattern]::Escape($vm.Name)
	backup_settings 'vm' $vm ('Name Id Generation Version Path MemoryStartup ProcessorCount AutomaticStartAction ' +
		'AutomaticStopAction')
	backup_settings 'processor' @(Get-VMProcessor -VMName $name)[0] 'CompatibilityForMigrationEnabled'
	if ($vm.Generation -eq 2) {
		backup_settings 'firmware' @(Get-VMFirmware -VMName $name)[0] 'SecureBoot SecureBootTemplate'
	}
	backup_devices 'disk' @(Get-VMHardDiskDrive -VMName $name) 'Path'
	backup_devices 'dvd' @(Get-VMDvdDrive -VMName $name) 'Path'
	backup_devices 'nic' @(Get-VMNetworkAdapter -VMName $name) 'SwitchName'
}

function backup_devices($kind, $devices, $names) {
	for ($i = 0; $i -lt $devices.Count; $i++) {
		backup_settings ($kind + ' ' + $i + ':') $devices[$i] $names
	}
}

# A name that is not fit for a file, or that two VMs have, is replaced by the VM's id.
function backup_vms {
	$all = @(Get-VM)
	foreach ($vm in $all) {
		$fit = ($vm.Name -cmatch '^[A-Za-z0-9][A-Za-z0-9_.-]{0,99}$') -and (@(named $vm.Name $all).Count -eq 1)
		backup_send ('vms/' + @($vm.Id, $vm.Name)[[int]$fit] + '.txt') @(backup_vm $vm)
	}
}

function backup_target {
	foreach ($target in @(Get-IscsiServerTarget)) {
		backup_settings ('target ' + $target.TargetName + ':') $target 'TargetIqn EnableChap InitiatorIds'
	}
	Get-IscsiVirtualDisk | ForEach-Object -Process { backup_settings ('disk ' + $_.Path + ':') $_ 'Size' }
	$paths = @{}
	foreach ($disk in @(Get-CimInstance -Namespace 'root/wmi' -ClassName WT_Disk)) {
		$paths[[string]$disk.WTD] = $disk.DevicePath
	}
	foreach ($mapping in @(Get-CimInstance -Namespace 'root/wmi' -ClassName WT_LUNMapping)) {
		'target ' + $mapping.HostName + ': LUN ' + $mapping.LUN + ' = ' + $paths[[string]$mapping.WTD]
	}
}

function Check {
	backup_send 'packages.txt' @(backup_packages)
	if (node_is_member) {
		backup_send 'cluster.txt' @(backup_cluster)
	}
	if (hyperv_runs) {
		backup_send 'host.txt' @(backup_host)
		backup_vms
	}
	if (service_runs 'WinTarget') {
		backup_send 'target.txt' @(backup_target)
	}
	row 'complete'
}
