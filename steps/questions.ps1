# What bascule takes for granted of Windows and nobody could look up: asked of a real server by `bascule doctor`. Reads
# only. A line an answer: ID, what is so here, what was taken for granted, with tabs between them.
$ErrorActionPreference = 'Stop'
$ProgressPreference = 'SilentlyContinue'

function ask($id, $assumed, [scriptblock]$question) {
	try {
		$here = @(& $question) -join ' '
	} catch {
		$here = 'error: ' + $_.Exception.Message
	}
	if ($here -ne '') {
		[Console]::Out.WriteLine($id + "`t" + ($here -replace '[\t\r\n]+', ' ') + "`t" + $assumed)
	}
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

ask 'missing-disk' 'ObjectNotFound' { error_kind { Get-Disk -Number 9999 } }
if (runs 'DNS') {
	ask 'missing-zone' 'ObjectNotFound' { error_kind { Get-DnsServerZone -Name 'bascule.invalid' } }
}
ask 'offline-guid' 'True' {
	$disk = first (Get-Disk | Where-Object -FilterScript { $_.IsOffline -and ($_.psbase.CimInstanceProperties['PartitionStyle'].Value -eq 2) })
	if ($disk -ne $null) { [string]$disk.Guid -ne '' }
}
ask 'echo-rule' 'no error' { error_kind { Get-NetFirewallRule -Name 'FPS-ICMP4-ERQ-In' } }
ask 'feature-state' 'Installed' {
	(first (Get-WindowsFeature -Name 'RSAT-Clustering-PowerShell', 'FS-iSCSITarget-Server' | Where-Object -FilterScript { $_.Installed })).InstallState
}
if (runs 'WinTarget') {
	ask 'initiator-id' 'IQN:' {
		$session = first (Get-IscsiServerTarget | ForEach-Object -Process { $_.Sessions })
		if ($session -ne $null) { ([string]$session.InitiatorId).Substring(0, 4).ToUpperInvariant() }
	}
}
if (runs 'ClusSvc') {
	ask 'cluster-by-key' 'yes' { if ((Get-Cluster).Name -ne '') { 'yes' } }
	ask 'disk-type' 'Physical Disk' {
		$disk = first (Get-ClusterResource | Where-Object -FilterScript { @(Get-ClusterParameter -InputObject $_ | Where-Object -FilterScript { $_.Name -eq 'DiskIdGuid' }).Count -gt 0 })
		if ($disk -ne $null) { $disk.ResourceType.Name }
	}
	ask 'clustered-offline' 'GPT' {
		$disk = first (Get-Disk | Where-Object -FilterScript { $_.IsClustered -and $_.IsOffline })
		if ($disk -ne $null) { @('RAW', 'MBR', 'GPT')[$disk.psbase.CimInstanceProperties['PartitionStyle'].Value] }
	}
	ask 'service-start' 'Auto' { (Get-CimInstance -ClassName Win32_Service -Filter "Name = 'ClusSvc'").StartMode }
	ask 'group-type' 'True' { @(Get-ClusterGroup | ForEach-Object -Process { [string]$_.GroupType }) -contains 'AvailableStorage' }
	ask 'node-state' 'Up' { (first (Get-ClusterNode)).State }
}
ask 'join-key' 'absent' {
	if ([Microsoft.Win32.Registry]::LocalMachine.OpenSubKey('SYSTEM\CurrentControlSet\Services\Netlogon\JoinDomain') -eq $null) { 'absent' } else { 'present' }
}
