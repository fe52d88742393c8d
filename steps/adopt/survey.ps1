# What `bascule adopt` asks a Windows server. It only reads, and prints one line of JSON (engine/survey/adopt.h).
# It follows some files of the library. Each node tells of the disks and VMs that it owns.

function json_text($value) {
	if ($value -is [Collections.IDictionary]) {
		$members = $value.Keys | ForEach-Object -Process { (json_text $_) + ':' + (json_text $value[$_]) }
		return '{' + ($members -join ',') + '}'
	}
	if ($value -is [Array]) {
		$items = foreach ($item in $value) { json_text $item }
		return '[' + ($items -join ',') + ']'
	}
	$letters = foreach ($letter in ([string]$value).ToCharArray()) {
		if ([string]$letter -cmatch '[ !#-\[\]-~]') { $letter } else { '\u{0:x4}' -f [int]$letter }
	}
	return '"' + ($letters -join '') + '"'
}

function tell($section, $name, $key, $value) { $told['settings'] += , @($section, $name, $key, [string]$value) }

function leave($kind, $what, $key = '') { $told['left'] += , @($kind, [string]$what, [string]$key) }

function parameter($resource, $name) {
	named $name @(Get-ClusterParameter -InputObject $resource.Object) | ForEach-Object -Process { [string]$_.Value }
}

# --- networks ---

function subnet_of($address, $bits) {
	$bytes = $address.Split('.')
	$parts = foreach ($i in 0..3) {
		[int]$bytes[$i] -band (0xff00 -shr [Math]::Min(8, [Math]::Max(0, [int]$bits - 8 * $i)))
	}
	return $parts -join '.'
}

# A network's role in the cluster tells its use: none, the cluster's own traffic, or clients too.
function survey_nics($networks, $floating) {
	$uses = @{ 0 = 'storage'; 1 = 'heartbeat'; 2 = 'enterprise'; 3 = 'enterprise' }
	$managed = $false
	foreach ($ip in @(Get-NetIPAddress | Where-Object -FilterScript { -not $_.IPAddress.Contains(':') })) {
		if (($floating -contains $ip.IPAddress) -or ($ip.IPAddress -match '^(127|169\.254)\.')) {
			continue
		}
		$subnet = subnet_of $ip.IPAddress $ip.PrefixLength
		$nic = @{ name = $ip.InterfaceAlias; address = $ip.IPAddress + '/' + $ip.PrefixLength
			subnet = $subnet + '/' + $ip.PrefixLength; use = ''; role = '' }
		foreach ($network in @($networks | Where-Object -FilterScript { $_.Address -eq $subnet })) {
			$nic['use'] = $uses[[int]$network.Role]
		}
		if (($nic['use'] -eq 'enterprise') -and -not $managed) {
			$nic['role'] = 'manage'
			$managed = $true
		}
		$told['nics'] += $nic
	}
}

# --- storage ---

# The cmdlet's page and the class's differ in the property.
function portals_of($iqn) {
	$seen = @{}
	foreach ($session in @(iscsi_sessions | Where-Object -FilterScript { $_.TargetNodeAddress -eq $iqn })) {
		foreach ($link in @(found { Get-IscsiConnection -IscsiSession $session })) {
			$link.psobject.Properties['TargetAddress'], $link.psobject.Properties['TargetNodeAddress'] |
				Where-Object -FilterScript { $_ } | ForEach-Object -Process { $seen[$_.Value] = $true }
		}
	}
	$seen.Keys
}

# Tells the target of a session and returns its name.
function survey_target($session) {
	$iqn = [string]$session.TargetNodeAddress
	$name = $iqn.Split(':')[-1] -replace '[^A-Za-z0-9._-]', '-' -replace '^(.{40}).*', '$1'
	$link = @(Get-IscsiConnection -IscsiSession $session)[0]
	tell 'target' $name 'kind' 'nas'
	tell 'target' $name 'iqn' $iqn
	$portals = [string[]]@(portals_of $iqn)
	[Array]::Sort($portals)
	tell 'target' $name 'portal' ($portals[0..([Math]::Min($portals.Count, 8) - 1)] -join ' ')
	for ($i = 8; $i -lt $portals.Count; $i++) {
		leave 'portal' $portals[$i]
	}
	tell 'target' $name 'port' $link.TargetPortNumber
	return $name
}

function survey_lun($target, $number, $disk) {
	$guid = ([string]$disk.Guid).Trim('{}')
	$volume = @(cluster_volume '' $guid)
	$found = $volume + @(cluster_disk $guid)
	if (($guid -eq '') -or ($found.Count -eq 0)) {
		return
	}
	$name = [string]$found[0].Name
	$told['placed'] += 'disk ' + $name
	tell 'lun' $name 'target' $target
	tell 'lun' $name 'number' $number
	tell 'lun' $name 'size' $disk.Size
	if ($volume.Count -gt 0) {
		tell 'lun' $name 'csv' 'yes'
	} elseif ((cluster_disk_id (Get-ClusterQuorum).QuorumResource) -eq $guid) {
		tell 'lun' $name 'use' 'quorum'
		tell 'quorum' '' 'lun' $name
	} elseif ((group_type (resource_row $found[0]).Group) -ne 'VirtualMachine') {
		tell 'lun' $name 'use' 'data'
	}
	if (($volume.Count -eq 0) -and -not $disk.IsOffline) {
		foreach ($part in @(found { Get-Partition -DiskNumber $disk.Number })) {
			if ([string]$part.DriveLetter -cmatch '^[A-Z]$') {
				tell 'lun' $name 'letter' $part.DriveLetter
			}
		}
	}
}

function survey_storage {
	foreach ($disk in @(cluster_resources 'Physical Disk') + @(Get-ClusterSharedVolume)) {
		leave 'storage' $disk.Name ('disk ' + $disk.Name)
	}
	$disks = @(local_disks)
	foreach ($session in @(iscsi_sessions | Where-Object -FilterScript { $_.IsConnected })) {
		tell 'node' '' 'iqn' $session.InitiatorNodeAddress
		$target = survey_target $session
		foreach ($device in @(iscsi_devices $session.TargetNodeAddress)) {
			foreach ($disk in @($disks |
				Where-Object -FilterScript { $_.Number -eq $device.DeviceNumber })) {
				survey_lun $target $device.ScsiLun $disk
			}
		}
	}
}

function survey_witness {
	$witness = (Get-ClusterQuorum).QuorumResource
	if ((cluster_witness_share) -ne '') {
		tell 'quorum' '' 'share' (cluster_witness_share)
	} elseif (($witness -ne $null) -and ((cluster_disk_id $witness) -eq 'none')) {
		leave 'resource' $witness.Name
	}
}

# --- VMs ---

# The names of the cluster disks and volumes that hold the VM.
function vm_storage($role, $vm) {
	cluster_resources 'Physical Disk' | Where-Object -FilterScript { $_.Group -eq $role } |
		ForEach-Object -Process { $_.Name }
	foreach ($drive in @(Get-VMHardDiskDrive -VMName $vm.Name)) {
		Get-ClusterSharedVolume | Where-Object -FilterScript {
			$folder = (cluster_volume_path $_) + '\'
			([string]$drive.Path).StartsWith($folder, [StringComparison]::OrdinalIgnoreCase)
		} | ForEach-Object -Process { $_.Name }
	}
}

# The section has the name of the role, which the cluster's commands take.
function survey_vm($resource, $vm) {
	$role = $resource.Group
	$told['placed'] += 'vm ' + $role
	tell 'vm' $role 'resource' $resource.Name
	tell 'vm' $role 'memory' $vm.MemoryStartup
	$storage = @(vm_storage $role $vm)
	if ($storage.Count -gt 0) {
		tell 'vm' $role 'lun' $storage[0]
	} else {
		leave 'storage' $role
	}
	$addresses = @(Get-VMNetworkAdapter -VMName $vm.Name | ForEach-Object -Process { $_.IPAddresses } |
		Where-Object -FilterScript { $_ -match '^(?!169\.254\.)[0-9.]+$' })
	if ($addresses.Count -gt 0) {
		tell 'vm' $role 'address' $addresses[0]
	}
}

function survey_roles {
	foreach ($group in @(Get-ClusterGroup)) {
		if ([string]$group.GroupType -eq 'VirtualMachine') {
			leave 'definition' $group.Name ('vm ' + $group.Name)
		} elseif (@('Cluster', 'AvailableStorage') -notcontains [string]$group.GroupType) {
			leave 'resource' $group.Name
		}
	}
	if (-not (hyperv_runs)) {
		return
	}
	foreach ($resource in @(cluster_resources 'Virtual Machine')) {
		foreach ($vm in @(cluster_vm $resource.Group)) {
			survey_vm $resource $vm
		}
	}
	foreach ($vm in @(Get-VM | Where-Object -FilterScript { -not $_.IsClustered })) {
		leave 'domain' $vm.Name
	}
	foreach ($external in @(Get-VMSwitch | Where-Object -FilterScript { [string]$_.SwitchType -eq 'External' })) {
		tell 'hypervisor' '' 'switch' $external.Name
		break
	}
}

function survey_member {
	$told['cluster'] = (Get-Cluster).Name
	$told['members'] = @(Get-ClusterNode | ForEach-Object -Process { ([string]$_.Name).ToLowerInvariant() })
	$addresses = @(cluster_resources 'IP Address')
	foreach ($own in @(core_resources 'IP Address')) {
		tell 'cluster' '' 'address' (parameter $own 'Address')
		break
	}
	survey_nics @(Get-ClusterNetwork) @($addresses | ForEach-Object -Process { parameter $_ 'Address' })
	if (-not (Get-CimInstance -ClassName Win32_ComputerSystem).PartOfDomain) {
		leave 'workgroup' $told['cluster']
	}
	domain_login | ForEach-Object -Process { leave 'login' $_ }
	survey_storage
	survey_witness
	survey_roles
}

$global:ErrorActionPreference = 'Stop'
$global:ProgressPreference = 'SilentlyContinue'
Set-StrictMode -Version 2
$told = @{ name = [Environment]::MachineName.ToLowerInvariant(); nics = @(); settings = @(); left = @(); placed = @() }
try {
	if (cluster_runs) {
		survey_member
	} else {
		survey_nics @() @()
	}
	[Console]::Out.WriteLine((json_text $told))
} catch {
	[Console]::Error.WriteLine($_.Exception.Message)
}
