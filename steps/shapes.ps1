# The shape of Windows' objects, for `bascule doctor --answers`. It follows questions.ps1 and prints lines of the same
# form, one for each row of members.tsv ($members): the type of a property, or the number of an enum's value. It only
# reads, and it prints no property's value.

function cim($class, $namespace = 'root/cimv2') {
	Get-CimInstance -Namespace $namespace -ClassName $class
}

function dns_records($type) {
	Get-DnsServerResourceRecord -ZoneName (cim 'Win32_ComputerSystem').Domain -Name ([Environment]::MachineName) `
		-RRType $type
}

# How to get objects of each class. Classes that only a change returns are not here.
$samples = @{
	Cluster = { Get-Cluster }
	ClusterNode = { Get-ClusterNode }
	ClusterGroup = { Get-ClusterGroup }
	ClusterOwnerNodeList = { Get-ClusterGroup | ForEach-Object -Process { Get-ClusterOwnerNode -Group $_.Name } }
	ClusterResource = { Get-ClusterResource }
	ClusterResourceType = { @(Get-ClusterResource).ResourceType |
		Where-Object -FilterScript { $_ -isnot [string] } }
	ClusterResourceDependency = { Get-ClusterResource |
		ForEach-Object -Process { Get-ClusterResourceDependency -Resource $_.Name } }
	ClusterNetwork = { Get-ClusterNetwork }
	ClusterNetworkInterface = { Get-ClusterNetworkInterface }
	ClusterParameter = { Get-ClusterResource | ForEach-Object -Process { Get-ClusterParameter -InputObject $_ } }
	ClusterQuorumSettings = { Get-ClusterQuorum }
	ClusterSharedVolume = { Get-ClusterSharedVolume }
	ClusterSharedVolumeInfo = { (Get-ClusterSharedVolume).SharedVolumeInfo }
	ClusterDiskPartitionInfo = { (Get-ClusterSharedVolume).SharedVolumeInfo.Partition }
	ClusterSharedVolumeStateInfo = { Get-ClusterSharedVolumeState }
	ClusterTestInfo = { Test-Cluster -List }
	VMHost = { Get-VMHost }
	VMSwitch = { Get-VMSwitch }
	VirtualMachine = { Get-VM }
	HardDiskDrive = { Get-VM | ForEach-Object -Process { Get-VMHardDiskDrive -VMName $_.Name } }
	DvdDrive = { Get-VM | ForEach-Object -Process { Get-VMDvdDrive -VMName $_.Name } }
	VMNetworkAdapter = { Get-VM | ForEach-Object -Process { Get-VMNetworkAdapter -VMName $_.Name } }
	VMInternalNetworkAdapter = { Get-VMNetworkAdapter -ManagementOS }
	VMNetworkAdapterVlanSetting = { & $samples['VMNetworkAdapter'] |
		ForEach-Object -Process { Get-VMNetworkAdapterVlan -VMNetworkAdapter $_ } }
	VMSecurity = { Get-VM | ForEach-Object -Process { & (Get-Command -Name 'Get-VMSecurity') -VM $_ } }
	VMProcessor = { Get-VM | ForEach-Object -Process { Get-VMProcessor -VMName $_.Name } }
	VMFirmware = { Get-VM | Where-Object -FilterScript { $_.Generation -eq 2 } |
		ForEach-Object -Process { Get-VMFirmware -VMName $_.Name } }
	VirtualHardDisk = { & $samples['HardDiskDrive'] | ForEach-Object -Process { Get-VHD -Path $_.Path } }
	MSFT_SmbShare = { Get-SmbShare }
	MSFT_SmbShareAccessControlEntry = { Get-SmbShare |
		ForEach-Object -Process { Get-SmbShareAccess -Name $_.Name } }
	MSFT_iSCSIConnection = { Get-IscsiConnection }
	MSCluster_Disk = { cim 'MSCluster_Disk' 'root/MSCluster' }
	Win32_OperatingSystem = { cim 'Win32_OperatingSystem' }
	Win32_ComputerSystem = { cim 'Win32_ComputerSystem' }
	Win32_LogonSession = { cim 'Win32_LogonSession' }
	Win32_PerfFormattedData_HvStats_HyperVHypervisorLogicalProcessor = {
		cim 'Win32_PerfFormattedData_HvStats_HyperVHypervisorLogicalProcessor' }
	Win32_PerfRawData_Counters_HyperVVirtualStorageDevice = {
		cim 'Win32_PerfRawData_Counters_HyperVVirtualStorageDevice' }
	Win32_PerfRawData_NvspNicStats_HyperVVirtualNetworkAdapter = {
		cim 'Win32_PerfRawData_NvspNicStats_HyperVVirtualNetworkAdapter' }
	Win32_PerfRawData_Tcpip_NetworkInterface = { cim 'Win32_PerfRawData_Tcpip_NetworkInterface' }
	Win32_PerfRawData_PerfDisk_PhysicalDisk = { cim 'Win32_PerfRawData_PerfDisk_PhysicalDisk' }
	MSCluster_Resource = { cim 'MSCluster_Resource' 'root/MSCluster' }
	MSCluster_Property = { (& $samples['MSCluster_Resource'] |
		Where-Object -FilterScript { $_.Type -eq 'Virtual Machine' }).PrivateProperties }
	MSCluster_ResourceToPossibleOwner = { cim 'MSCluster_ResourceToPossibleOwner' 'root/MSCluster' }
	MSFT_MSDSMSupportedHW = { Get-MSDSMSupportedHW }
	MPIO_DISK_INFO = { cim 'MPIO_DISK_INFO' 'root/wmi' }
	MPIO_DRIVE_INFO = { (cim 'MPIO_DISK_INFO' 'root/wmi').DriveInfo }
	MSFT_VirtualDisk = { Get-VirtualDisk }
	MSFT_NetLbfoTeam = { Get-NetLbfoTeam }
	VMSnapshot = { Get-VM | ForEach-Object -Process { Get-VMSnapshot -VM $_ } }
	Win32_Process = { cim 'Win32_Process' }
	Win32_Processor = { cim 'Win32_Processor' }
	Win32_QuickFixEngineering = { cim 'Win32_QuickFixEngineering' }
	Win32_Service = { Get-CimInstance -ClassName Win32_Service -Filter "Name = 'W32Time'" }
	Win32_UserAccount = { Get-CimInstance -ClassName Win32_UserAccount -Filter 'LocalAccount=True' }
	MSFT_Disk = { Get-Disk }
	MSFT_Partition = { Get-Partition }
	PartitionSupportedSize = {
		foreach ($part in @(Get-Partition)) {
			return Get-PartitionSupportedSize -DiskNumber $part.DiskNumber `
				-PartitionNumber $part.PartitionNumber
		}
	}
	MSFT_Volume = { Get-Volume }
	MSiSCSIInitiator_MethodClass = { cim 'MSiSCSIInitiator_MethodClass' 'root/wmi' }
	MSiSCSIInitiator_SessionClass = { cim 'MSiSCSIInitiator_SessionClass' 'root/wmi' }
	MSiSCSIInitiator_DeviceOnSession = { (cim 'MSiSCSIInitiator_SessionClass' 'root/wmi').Devices }
	MSFT_iSCSISession = { Get-IscsiSession }
	MSFT_iSCSITarget = { Get-IscsiTarget }
	MSFT_iSCSITargetPortal = { Get-IscsiTargetPortal }
	WT_Host = { cim 'WT_Host' 'root/wmi' }
	WT_Session = { (cim 'WT_Host' 'root/wmi').Sessions }
	WT_LUNMapping = { cim 'WT_LUNMapping' 'root/wmi' }
	WT_Disk = { cim 'WT_Disk' 'root/wmi' }
	IscsiVirtualDisk = { Get-IscsiVirtualDisk }
	IscsiServerTarget = { Get-IscsiServerTarget }
	LunMapping = { (Get-IscsiServerTarget).LunMappings }
	IscsiTargetServerSetting = { Get-IscsiTargetServerSetting }
	IscsiTargetPortal = { (Get-IscsiTargetServerSetting).Portals }
	MSFT_NetAdapter = { Get-NetAdapter }
	MSFT_NetAdapterAdvancedPropertySettingData = { Get-NetAdapterAdvancedProperty -RegistryKeyword '*JumboPacket' }
	MSFT_NetIPAddress = { Get-NetIPAddress }
	MSFT_NetIPInterface = { Get-NetIPInterface }
	MSFT_NetNeighbor = { Get-NetNeighbor }
	MSFT_NetRoute = { Get-NetRoute }
	MSFT_NetTCPConnection = { Get-NetTCPConnection -State Established }
	MSFT_DNSClient = { Get-DnsClient }
	MSFT_DNSClientServerAddress = { Get-DnsClientServerAddress }
	MSFT_NetFirewallRule = { Get-NetFirewallRule -Name 'FPS-ICMP4-ERQ-In' }
	MSFT_NetAddressFilter = {
		Get-NetFirewallAddressFilter -AssociatedNetFirewallRule (Get-NetFirewallRule -Name 'FPS-ICMP4-ERQ-In')
	}
	MSFT_NetFirewallProfile = { Get-NetFirewallProfile -PolicyStore ActiveStore }
	DnsClientNrptRule = { Get-DnsClientNrptRule }
	MSFT_NetProtocolPortFilter = { Get-NetFirewallPortFilter -Protocol TCP }
	ServiceController = { Get-Service -Name W32Time }
	Feature = { Get-WindowsFeature -Name 'Hyper-V' }
	ADDomain = { Get-ADDomain -Server 'localhost' }
	ADUser = { Get-ADUser -Identity ([string](Get-ADDomain).DomainSID + '-500') -Properties PasswordNeverExpires }
	ADComputer = { Get-ADComputer -Filter '*' -Properties DNSHostName, mS-DS-CreatorSID }
	ADReplicationPartnerMetadata = { Get-ADReplicationPartnerMetadata -Target ([Environment]::MachineName) }
	DnsServerForwarder = { Get-DnsServerForwarder }
	DnsServerSetting = { Get-DnsServerSetting -All }
	DnsServerResourceRecord = { dns_records 'A' }
	DnsServerResourceRecordA = { (dns_records 'A').RecordData }
}

# Properties that came with 2016.
$newer = -split 'ClusterNode.StatusInformation Cluster.ResiliencyDefaultPeriod Cluster.QuarantineThreshold
	Cluster.QuarantineDuration MSCluster_Disk.UniqueId MSFT_Disk.DiskNumber VMFirmware.SecureBootTemplate
	Cluster.ClusterFunctionalLevel
	Cluster.S2DEnabled VMSwitch.NetAdapterInterfaceDescriptions VirtualMachine.CheckpointType'

# A machine without the role has no objects.
function objects_of($class) {
	try {
		@(& $samples[$class]) | Where-Object -FilterScript { $_ -ne $null }
	} catch {
		return
	}
}

# Returns the type of the first value that is set, "missing", or nothing. Notes enums in $enums.
function type_of($objects, $name, $expected) {
	if ($objects[0].psobject.Properties[$name] -eq $null) {
		return 'missing'
	}
	if ($expected -eq 'Object') {
		return $expected
	}
	foreach ($value in @($objects | ForEach-Object -Process { , $_.psobject.Properties[$name].Value })) {
		if ($value -is [Enum]) {
			$enums[$expected] = $value.GetType()
		}
		if ($null -ne $value) {
			return $value.GetType().Name
		}
	}
}

function number_of($type, $name) {
	if ([Enum]::GetNames($type) -notcontains $name) {
		return 'missing'
	}
	return [string][long][Enum]::Parse($type, $name, $true)
}

$askable = $true
$build = ([version](cim 'Win32_OperatingSystem').Version).Build
ask 'windows-build' $build { $build }
$table = @($members -split '\r?\n' | Where-Object -FilterScript { $_ -match '^\w' } |
	ForEach-Object -Process { , $_.Split("`t") })
foreach ($row in @($table | Where-Object -FilterScript { $_[0] -like 'Msvm_*' })) {
	$samples[$row[0]] = { cim $class 'root/virtualization/v2' }
}
$found = @{}
$enums = @{}
foreach ($row in @($table | Where-Object -FilterScript { $samples.ContainsKey($_[0]) })) {
	$member = $row[0] + '.' + $row[1]
	if (-not $found.ContainsKey($row[0])) {
		$found[$row[0]] = @(objects_of $row[0])
	}
	if (($found[$row[0]].Count -gt 0) -and (($build -gt 9600) -or ($newer -notcontains $member))) {
		ask $member $row[2] { type_of $found[$row[0]] $row[1] $row[2] }
	}
}
foreach ($row in @($table | Where-Object -FilterScript { $enums.ContainsKey($_[0]) })) {
	ask ($row[0] + '.' + $row[1]) $row[2].Split(' ')[1] { number_of $enums[$row[0]] $row[1] }
}
