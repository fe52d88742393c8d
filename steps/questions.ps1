# What bascule takes for granted of Windows and nobody could look up: asked of a real server by `bascule doctor`. Reads
# only. A line an answer: ID, what is so here, what was taken for granted, with tabs between them. Where nothing
# could be asked the second is empty; where nothing ever can, both are.
$ErrorActionPreference = 'Stop'
$ProgressPreference = 'SilentlyContinue'

function ask($id, $assumed, [scriptblock]$question) {
	$here = ''
	try {
		if ($askable) {
			$here = @(& $question) -join ' '
		}
	} catch {
		$here = 'error: ' + $_.Exception.Message
	}
	[Console]::Out.WriteLine($id + "`t" + ($here -replace '[\t\r\n]+', ' ') + "`t" + $assumed)
}

# Questions for a machine in a certain state.
function given($askable, [scriptblock]$questions) {
	& $questions
}

# A question that has no object here is none: its answer is empty.
function first($all) {
	return @($all)[0]
}

function error_kind([scriptblock]$read) {
	try {
		$null = & $read
		return 'no error'
	} catch {
		return [string]$_.CategoryInfo.Category
	}
}

function runs($name) {
	return @(Get-Service | Where-Object -FilterScript { ($_.Name -eq $name) -and ([string]$_.Status -eq 'Running') }).Count -gt 0
}

# Installed with its cmdlets, and not running.
function rests($name, $cmdlet) {
	return (Get-Command -Name $cmdlet -ErrorAction SilentlyContinue) -and -not (runs $name)
}

function refused($id, [scriptblock]$order) {
	ask $id 'refused' {
		try {
			$null = & $order
			'no error'
		} catch [Management.Automation.CommandNotFoundException] {
			''
		} catch {
			if ([string]$_.CategoryInfo.Category -eq 'PermissionDenied') { 'PermissionDenied' } else { 'refused' }
		}
	}
}

function backed_up { Get-VM | Where-Object -FilterScript { [string]$_.OperationalStatus -match 'BackingUp' } }

function resources($type) {
	Get-ClusterResource | Where-Object -FilterScript { $_.ResourceType -eq $type }
}

function parameter($object, $name) {
	return ([string](Get-ClusterParameter -InputObject $object -Name $name).Value).Trim('{}')
}

function milliseconds([scriptblock]$work) {
	$clock = [Diagnostics.Stopwatch]::StartNew()
	$null = & $work
	$clock.ElapsedMilliseconds
}

# The best of the times may be three times the model's cost, which `status` has room for.
function takes($id, $cost, [scriptblock]$times) {
	ask $id "at most $(3 * $cost) ms" {
		$all = [long[]]@(& $times)
		[Array]::Sort($all)
		if ($all.Count -gt 0) { "at most $([Math]::Max([long]3 * $cost, $all[0])) ms" }
	}
}

$askable = $true
takes 'time-start' 2000 { ([DateTime]::Now - [Diagnostics.Process]::GetCurrentProcess().StartTime).TotalMilliseconds }
given (runs 'vmms') {
	takes 'time-module' 1500 { milliseconds { Get-VMHost } }
	takes 'time-call' 50 { 1..9 | ForEach-Object -Process { milliseconds { Get-VMHost } } }
	takes 'time-vm-property' 167 { Get-VM | ForEach-Object -Process { milliseconds { $_.ProcessorCount } } }
	takes 'time-object' 20 {
		$read = { Get-CimInstance -Namespace 'root/virtualization/v2' -ClassName Msvm_SummaryInformation }
		$count = @(& $read).Count
		if ($count -ge 10) { (milliseconds $read) / $count }
	}
	ask 'summary-each' 'True' {
		$all = @(Get-CimInstance -Namespace 'root/virtualization/v2' -ClassName Msvm_SummaryInformation)
		if (Get-VM) { @($all).Count -eq @(Get-VM).Count }
	}
	ask 'backup-checkpoint' 'True' {
		$vm = first (backed_up)
		if ($vm -ne $null) { [string[]]@(Get-VMSnapshot -VM $vm).SnapshotType -contains 'Recovery' }
	}
	ask 'setting-id' 'True' {
		$all = Get-CimInstance -Namespace 'root/virtualization/v2' -ClassName Msvm_StorageAllocationSettingData
		$vm = first (Get-VM | Where-Object -FilterScript { $_.HardDrives })
		if ($vm -ne $null) { [bool](@($all.InstanceID) -like ('Microsoft:' + $vm.Id + '*')) }
	}
}
$nobody = 'bascule-nobody'
ask 'missing-feature' 'no error' { error_kind { Get-WindowsFeature -Name $nobody } }
given (rests 'ClusSvc' 'Get-Cluster') { refused 'cluster-stopped' { Get-Cluster } }
given (rests 'vmms' 'Get-VMHost') { refused 'hyperv-stopped' { Get-VMHost } }
given (rests 'ADWS' 'Get-ADDomain') { refused 'directory-stopped' { Get-ADDomain -Server 'localhost' } }
given (rests 'MSiSCSI' 'Get-IscsiSession') {
	refused 'initiator-stopped' { Get-IscsiSession }
	refused 'initiator-name-stopped' { Get-CimInstance -Namespace 'root\wmi' -ClassName MSiSCSIInitiator_MethodClass }
}
given (runs 'vmms') {
	refused 'missing-vm' { Get-VM -Name $nobody }
	refused 'missing-switch' { Get-VMSwitch -Name $nobody }
	refused 'missing-adapter' { Get-VMNetworkAdapterVlan -ManagementOS -VMNetworkAdapterName $nobody }
	ask 'adapter-name' 'True' {
		$adapter = first (Get-VMNetworkAdapter -ManagementOS)
		if ($adapter -ne $null) { (Get-NetAdapter).Name -contains ('vEthernet (' + $adapter.Name + ')') }
	}
	ask 'key-protector' 'True' {
		$security = Get-Command -Name 'Get-VMSecurity' -ErrorAction SilentlyContinue
		$vm = first (Get-VM | Where-Object -FilterScript { $security -and (& $security -VM $_).TpmEnabled })
		if ($vm -ne $null) {
			$bytes = & (Get-Command -Name 'Get-VMKeyProtector') -VM $vm
			[Text.Encoding]::UTF8.GetString($bytes).Contains('SigningCertificate>')
		}
	}
}
given ((runs 'MSiSCSI') -and (Get-Command -Name 'Get-MSDSMAutomaticClaimSettings' -ErrorAction SilentlyContinue)) {
	ask 'mpio-claim' 'Boolean' { (Get-MSDSMAutomaticClaimSettings)['iSCSI'].GetType().Name }
	ask 'mpio-one-disk' 'True' {
		$all = @(Get-CimInstance -Namespace 'root/wmi' -ClassName MSiSCSIInitiator_SessionClass)
		$paths = @($all | Where-Object -FilterScript { $_.Devices -and ($_.TargetName -eq $all[0].TargetName) })
		if ($paths.Count -gt 1) {
			@($paths[0].Devices.DeviceNumber) -contains $paths[1].Devices[0].DeviceNumber
		}
	}
}
given (runs 'ADWS') { refused 'missing-account' { Get-ADComputer -Identity $nobody } }
ask 'missing-disk' 'ObjectNotFound' { error_kind { Get-Disk -Number 9999 } }
given (runs 'DNS') {
	ask 'missing-zone' 'ObjectNotFound' { error_kind { Get-DnsServerZone -Name 'bascule.invalid' } }
	ask 'missing-record' 'ObjectNotFound' {
		error_kind { Get-DnsServerResourceRecord -ZoneName (Get-CimInstance -ClassName Win32_ComputerSystem).Domain -Name $nobody -RRType A }
	}
}
ask 'offline-guid' 'True' {
	$disk = first (Get-Disk | Where-Object -FilterScript { $_.IsOffline -and ($_.psbase.CimInstanceProperties['PartitionStyle'].Value -eq 2) })
	if ($disk -ne $null) { [string]$disk.Guid -ne '' }
}
ask 'echo-rule' 'no error' { error_kind { Get-NetFirewallRule -Name 'FPS-ICMP4-ERQ-In' } }
ask 'feature-state' 'Installed' {
	(first (Get-WindowsFeature -Name 'RSAT-Clustering-PowerShell', 'FS-iSCSITarget-Server' | Where-Object -FilterScript { $_.Installed })).InstallState
}
given (runs 'WinTarget') {
	refused 'missing-target' { Get-IscsiServerTarget -TargetName $nobody }
	refused 'missing-virtual-disk' { Get-IscsiVirtualDisk -Path ('C:\' + $nobody + '.vhdx') }
	ask 'initiator-id' 'iqn' {
		$session = first (Get-CimInstance -Namespace 'root/wmi' -ClassName WT_Host |
			ForEach-Object -Process { $_.Sessions })
		if ($session -ne $null) { ([string]$session.InitiatorIQN).Substring(0, 3) }
	}
}
given (runs 'ClusSvc') {
	refused 'missing-node' { Get-ClusterNode -Name $nobody }
	refused 'missing-group' { Get-ClusterGroup -Name $nobody }
	refused 'missing-resource' { Get-ClusterResource -Name $nobody }
	refused 'missing-computer' { Get-Cluster -Name 'bascule.invalid' }
	ask 'unsuitable-disk' 'not offered' {
		$disk = first (Get-Disk | Where-Object -FilterScript { $_.IsClustered -and ($_.Number -ne $null) })
		if ($disk -ne $null) {
			if (@(Get-ClusterAvailableDisk | ForEach-Object -Process { $_.Number }) -contains $disk.Number) { 'offered' } else { 'not offered' }
		}
	}
	ask 'isolated-state' 'Down' {
		(first (Get-ClusterNode | Where-Object -FilterScript { [int]$_.StatusInformation -band 1 })).State
	}
	ask 'cluster-by-key' 'yes' { if ((Get-Cluster).Name -ne '') { 'yes' } }
	ask 'disk-type' 'Physical Disk' {
		$disk = first (Get-ClusterResource | Where-Object -FilterScript { @(Get-ClusterParameter -InputObject $_ | Where-Object -FilterScript { $_.Name -eq 'DiskIdGuid' }).Count -gt 0 })
		if ($disk -ne $null) { [string]$disk.ResourceType }
	}
	ask 'clustered-offline' 'GPT' {
		$disk = first (Get-Disk | Where-Object -FilterScript { $_.IsClustered -and $_.IsOffline })
		if ($disk -ne $null) { @('RAW', 'MBR', 'GPT')[$disk.psbase.CimInstanceProperties['PartitionStyle'].Value] }
	}
	ask 'service-start' 'Auto' { (Get-CimInstance -ClassName Win32_Service -Filter "Name = 'ClusSvc'").StartMode }
	ask 'group-type' 'True' { @(Get-ClusterGroup | ForEach-Object -Process { [string]$_.GroupType }) -contains 'AvailableStorage' }
	ask 'node-state' 'Up' { (first (Get-ClusterNode)).State }
	ask 'storage-tests' 'True' {
		@(Test-Cluster -List | Where-Object -FilterScript { $_.DisplayName -match 'SCSI-3' }).Count -gt 0
	}
	ask 'cluster-name-key' 'True' {
		$key = 'HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\ClusSvc\Parameters'
		[Microsoft.Win32.Registry]::GetValue($key, 'ClusterName', '') -eq (Get-Cluster).Name
	}
	ask 'cluster-disk-id' 'True' {
		$disk = first (Get-Disk | Where-Object -FilterScript { $_.IsClustered -and ($_.Number -ne $null) })
		$known = @(Get-CimInstance -Namespace 'root/MSCluster' -ClassName MSCluster_Disk)
		if ($disk -ne $null) {
			@($known | ForEach-Object -Process { ([string]$_.GptGuid).Trim('{}') }) -contains
				([string]$disk.Guid).Trim('{}')
		}
	}
	ask 'address-parameter' 'True' {
		$address = first (resources 'IP Address')
		if ($address -ne $null) { (parameter $address 'Address') -ne '' }
	}
	ask 'share-path' 'True' {
		$witness = first (resources 'File Share Witness')
		if ($witness -ne $null) { (parameter $witness 'SharePath').StartsWith('\\') }
	}
	ask 'own-volume-state' '1' {
		$volume = first (Get-ClusterSharedVolume)
		$me = [Environment]::MachineName
		if ($volume -ne $null) { @(Get-ClusterSharedVolumeState -Name $volume.Name -Node $me).Count }
	}
	ask 'migration-order' 'no error' {
		error_kind { parameter (Get-ClusterResourceType -Name 'Virtual Machine') 'MigrationNetworkOrder' }
	}
	ask 'csv-no-parameters' 'False' {
		$volume = first (Get-ClusterSharedVolume)
		if ($volume -ne $null) { (error_kind { parameter $volume 'DiskIdGuid' }) -ne 'no error' }
	}
	given ($askable -and (runs 'vmms')) {
		ask 'backup-lock' 'True' {
			if (backed_up | Where-Object -FilterScript { $_.IsClustered }) {
				[bool](Get-ClusterGroup |
					Where-Object -FilterScript { [long]$_.StatusInformation -band 1 })
			}
		}
		ask 'vm-id' 'True' {
			$vm = first (Get-VM | Where-Object -FilterScript { $_.IsClustered })
			$ids = @(resources 'Virtual Machine' | ForEach-Object -Process { parameter $_ 'VmID' })
			if ($vm -ne $null) { $ids -contains [string]$vm.Id }
		}
	}
}
ask 'join-key' 'absent' {
	if ([Microsoft.Win32.Registry]::LocalMachine.OpenSubKey('SYSTEM\CurrentControlSet\Services\Netlogon\JoinDomain') -eq $null) { 'absent' } else { 'present' }
}

# Only an order shows these, and a server that differs would carry it out; -WhatIf does not get as far as the refusal.
# StarWind wants its password.
$unasked = 'account-twice address-twice card-follows-switch chap-length cluster-address-used cluster-long-name
	cluster-no-address cluster-no-domain cluster-no-feature csv-of-used-disk demote-last forest-no-password
	forest-twice import-no-disk install-no-feature join-no-cluster late-partitions lun-not-vhdx
	mapping-twice member-twice move-cancelled move-no-switch move-node-down move-node-paused move-unfit
	new-lun-needs-rescan odd-priority old-vhd-new-firmware promote-no-role ptr-no-zone remove-last-node
	remove-mapped-disk remove-online-group remove-running-vm remove-used-switch remove-witness rename-controller
	rename-same resource-name-twice role-local-disk role-twice set-running-vm silent-portal small-vhd
	start-disabled start-no-member start-quarantined starwind-closed starwind-image-used starwind-login
	starwind-no-image starwind-target-twice switch-card-bound switch-no-card target-twice validation-verdict
	vm-no-vhd weak-restore-password witness-in-role witness-missing wrong-chap remove-csv
	address-on-port broken-session disk-timeout mpio-restart odd-frame start-no-storage stop-job unstarted-mac
	policy-after-unjoin resize-in-use storage-move ignore-locked link-delay merge-time mpio-timer overlap
	link-local-portal'
foreach ($name in -split $unasked) {
	ask $name '' { }
}
