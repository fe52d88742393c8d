# All VMs of a node, in a number of calls that does not grow with theirs. The objects of Get-VM ask Hyper-V again for
# most of their properties, so those come from its WMI classes.

# inventory_begin
# Starts the read for inventory_end. It may hang with the storage. A VM's Object is only for what costs a further call.
# A GPU partition ties its VM to the node from 2019 (build 17763), until 2025 can migrate it.
function inventory_begin {
	$all = @{ Sizes = @{}; Listed = $false; Unread = $false }
	$read = read_begin -argument $all -read {
		$all = $argument
		$classes = @{
			SummaryInformation = 'Name NumberOfProcessors MemoryUsage ProcessorLoad UpTime
				ReplicationHealth ReplicationHealthEx Heartbeat MemoryAvailable'
			VirtualSystemSettingData = 'VirtualSystemIdentifier VirtualSystemType Version ElementName
				CreationTime ConfigurationDataRoot VirtualSystemSubType'
			MemorySettingData = 'InstanceID VirtualQuantity'
			StorageAllocationSettingData = 'InstanceID HostResource'
			EthernetPortAllocationSettingData = 'InstanceID EnabledState LastKnownSwitchName'
			SyntheticEthernetPortSettingData = 'InstanceID Address'
			GuestNetworkAdapterConfiguration = 'InstanceID IPAddresses'
		}
		$build = ([version](Get-CimInstance -ClassName Win32_OperatingSystem).Version).Build
		if ($build -gt 9600) {
			$classes['SecuritySettingData'] = 'InstanceID TpmEnabled'
			$classes['PciExpressSettingData'] = 'InstanceID'
		}
		if (($build -ge 17763) -and ($build -lt 26100)) {
			$classes['GpuPartitionSettingData'] = 'InstanceID'
		}
		$all['Vms'] = @(foreach ($vm in @(Get-VM)) {
			@{ Name = [string]$vm.Name; Id = [string]$vm.Id; State = [string]$vm.State
				OperationalStatus = [string]$vm.OperationalStatus; Object = $vm }
		})
		foreach ($class in $classes.Keys) {
			$instances = @(Get-CimInstance -Namespace 'root/virtualization/v2' -ClassName "Msvm_$class")
			$all[$class] = @(foreach ($one in $instances) {
				$row = @{}
				foreach ($name in -split $classes[$class]) {
					$row[$name] = $one.psobject.Properties[$name].Value
				}
				$row
			})
		}
		$files = @($all['StorageAllocationSettingData'].HostResource)
		$all['Listed'] = $true
		foreach ($path in $files -match '\.avhdx?$|^.:.*\.vhdx?$') {
			try {
				if ([IO.File]::Exists($path)) {
					$file = New-Object -TypeName IO.FileInfo -ArgumentList $path
					$all['Sizes'][$path] = $file.Length
					if ($file.Length -eq $null) { # a property that fails throws nothing
						$all['Unread'] = $true
					}
				}
			} catch {
				$all['Unread'] = $true
			}
		}
	}
	$read['All'] = $all
	return $read
}

# inventory_end READ SECONDS
# Returns what has been read, for inventory_of. Throws only if Hyper-V has not answered: if the size of a disk hangs or
# fails, Unread is true. The read may then still add to Sizes, which a hashtable allows beside its readers.
function inventory_end($read, $seconds) {
	$all = $read['All']
	try {
		$null = read_end $read $seconds
	} catch {
		if (-not $all['Listed']) {
			throw
		}
		$all['Unread'] = $true
	}
	return $all
}

# inventory_each GUESTS SETTINGS BLOCK
# Calls the block with $guest and $one for each setting of a VM. Those of a checkpoint have the checkpoint's id.
function inventory_each($guests, $settings, [scriptblock]$take) {
	foreach ($one in $settings) {
		if (($one.InstanceID -match '^Microsoft:(GuestNetwork\\)?([0-9a-f-]{36})') -and $guests[$Matches[2]]) {
			$guest = $guests[$Matches[2]]
			& $take
		}
	}
}

# inventory_of ALL
# Returns a table for each VM, which guest_files and guest_addresses take like the VM itself.
function inventory_of($all) {
	$guests = @{}
	foreach ($vm in $all['Vms']) {
		$guests[[string]$vm.Id] = @{ VM = $vm; Summary = $null; Path = ''; HardDrives = @(); DVDDrives = @()
			NetworkAdapters = @(); Switches = @(); Checkpoints = @(); Changes = [long]0; Tpm = $false
			Tied = $false; Version = ''; StartupMib = 0; SubType = ''; Nics = @() }
	}
	foreach ($one in @($all['SummaryInformation'] | Where-Object -FilterScript { $guests[[string]$_.Name] })) {
		$guests[$one.Name].Summary = $one
	}
	foreach ($one in $all['VirtualSystemSettingData']) {
		$guest = $guests[[string]$one.VirtualSystemIdentifier]
		if ($guest -and ($one.VirtualSystemType -like '*:System:Realized')) {
			$guest.Path = $one.ConfigurationDataRoot
			$guest.SubType = [string]$one.VirtualSystemSubType
			$guest.Version = [string]$one.Version
		} elseif ($guest -and ($one.VirtualSystemType -like '*:Snapshot:*')) {
			$guest.Checkpoints += $one
		}
	}
	inventory_each $guests $all['StorageAllocationSettingData'] {
		$path = [string]$one.HostResource
		$guest.HardDrives += @{ Path = $path; Bytes = $all['Sizes'][$path] }
		$guest.Changes += [long]$(if ($path -match '\.avhdx?$') { $all['Sizes'][$path] })
	}
	$switches = @{}
	inventory_each $guests $all['EthernetPortAllocationSettingData'] {
		$guest.Switches += @(if ($one.EnabledState -eq 2) { $one.LastKnownSwitchName })
		$nic = $one.InstanceID -replace '\\C$'
		$switches[$nic] = $(if ($one.EnabledState -eq 2) { $one.LastKnownSwitchName })
	}
	inventory_each $guests $all['SyntheticEthernetPortSettingData'] {
		$guest.Nics += @{ Address = [string]$one.Address; Network = [string]$switches[$one.InstanceID] }
	}
	inventory_each $guests $all['GuestNetworkAdapterConfiguration'] { $guest.NetworkAdapters += $one }
	inventory_each $guests $all['MemorySettingData'] { $guest.StartupMib = [long]$one.VirtualQuantity }
	inventory_each $guests $all['SecuritySettingData'] { $guest.Tpm = $one.TpmEnabled }
	inventory_each $guests $all['PciExpressSettingData'] { $guest.Tied = $true }
	inventory_each $guests $all['GpuPartitionSettingData'] { $guest.Tied = $true }
	$all['Vms'] | ForEach-Object -Process { $guests[[string]$_.Id] }
}

# inventory_roles
# Returns a table for each role, by its name: the VM's Id, the names of its Disks, and the
# possible Owners of its VM.
function inventory_roles {
	$owners = @{}
	foreach ($pair in @(Get-CimInstance -Namespace 'root/MSCluster' -ClassName MSCluster_ResourceToPossibleOwner)) {
		$owners[$pair.GroupComponent.Name] += @($pair.PartComponent.Name)
	}
	$roles = @{}
	foreach ($one in @(Get-CimInstance -Namespace 'root/MSCluster' -ClassName MSCluster_Resource)) {
		if (-not $roles[$one.OwnerGroup]) {
			$roles[$one.OwnerGroup] = @{ Id = ''; Disks = @(); Owners = $null }
		}
		if ($one.Type -eq 'Virtual Machine') {
			$roles[$one.OwnerGroup].Id = ([string]$one.PrivateProperties.VmID).Trim('{}')
			$roles[$one.OwnerGroup].Owners = $owners[$one.Name]
		} elseif ($one.Type -eq 'Physical Disk') {
			$roles[$one.OwnerGroup].Disks += $one.Name
		}
	}
	return $roles
}
