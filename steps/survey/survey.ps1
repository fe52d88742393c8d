# The survey of `bascule new` on Windows. It changes nothing: enabled adapters have link-local addresses already.
# The console sets $survey_nonce and calls one function. engine/survey/findings.h lists the rows.

function survey_row {
	$fields = @($args | ForEach-Object -Process { ([string]$_) -replace '[\t\r\n]', ' ' })
	[Console]::WriteLine('@' + $survey_nonce + " row`t" + ($fields -join "`t"))
}

# A question that this machine cannot answer leaves its row out.
function survey_optional([scriptblock]$question) {
	try {
		& $question
	} catch {
		[Console]::Error.WriteLine([string]$_)
	}
}

function survey_resolves($name) {
	try {
		return @([Net.Dns]::GetHostAddresses($name)).Count -gt 0
	} catch {
		return $false
	}
}

function survey_addresses($name) {
	try {
		Get-NetIPAddress -InterfaceAlias $name | ForEach-Object -Process { $_ }
	} catch {
		return
	}
}

# Without the Hyper-V role there are none.
function survey_switches {
	try {
		Get-VMSwitch | Where-Object -FilterScript { [string]$_.SwitchType -eq 'External' } |
			ForEach-Object -Process { [string]$_.Name }
	} catch {
		return
	}
}

# The virtual switch of each host adapter, by the adapter's device id.
function survey_host_adapters {
	$switch_of = @{}
	try {
		foreach ($adapter in @(Get-VMNetworkAdapter -ManagementOS)) {
			$switch_of[[string]$adapter.DeviceId] = [string]$adapter.SwitchName
		}
	} catch {
		return @{}
	}
	$switch_of
}

# Physical adapters, teams, and the host adapters of external switches, but not the USB link to the BMC. The members of
# a team or a switch have no IP interface.
function survey_adapters {
	$external = @(survey_switches)
	$switch_of = survey_host_adapters
	$names = [string[]]@(Get-NetAdapter | ForEach-Object -Process { $_.Name })
	[Array]::Sort($names)
	foreach ($name in $names) {
		try {
			$null = Get-NetIPInterface -InterfaceAlias $name -AddressFamily IPv4
			$adapter = Get-NetAdapter -Name $name
		} catch {
			continue
		}
		$own = [string]$switch_of[[string]$adapter.DeviceID]
		if (($own -eq '' -or $external -contains $own) -and $adapter.InterfaceDescription -notlike '*NDIS*') {
			$adapter
		}
	}
}

function survey_nic($adapter, $vswitch) {
	$name = [string]$adapter.Name
	$origin = 'static'
	if ([string](Get-NetIPInterface -InterfaceAlias $name -AddressFamily IPv4).Dhcp -eq 'Enabled') {
		$origin = 'dhcp'
	}
	survey_row 'nic' $name '' $origin '' $vswitch ''
	# Host adapters share the cables of their switch, and the VLAN interfaces of a team those of the team.
	$lower = $name -replace ' - VLAN \d+$', ''
	if ($vswitch -ne '') {
		$lower = "switch:$vswitch"
	}
	survey_row 'lower' $name $lower.Replace(' ', '_')
	foreach ($one in @(survey_addresses $name)) {
		$text = [string]$one.IPAddress
		if ($text -like 'fe80:*') {
			survey_row 'beacon' $name $text.Split('%')[0]
		} elseif ($text -notlike '169.254.*') {
			survey_row 'address' $name "$text/$($one.PrefixLength)" $origin
		}
	}
	$state = 'none'
	if ([string]$adapter.Status -eq 'Up') {
		$state = 'up'
	}
	survey_row 'link' $name $state ([long]([long]$adapter.Speed / 1000000))
}

# All addresses and subnets that this machine knows of.
function survey_used {
	foreach ($one in @(Get-NetIPAddress)) {
		survey_row 'address' '' "$($one.IPAddress)/$($one.PrefixLength)"
	}
	foreach ($route in @(Get-NetRoute)) {
		survey_row 'route' $route.DestinationPrefix $route.NextHop
	}
	survey_row 'seen' ([string][Environment]::GetEnvironmentVariable('SSH_CONNECTION')).Split(' ')[0]
	foreach ($neighbour in @(Get-NetNeighbor)) {
		if ([string]$neighbour.State -in 'Reachable', 'Stale', 'Delay', 'Probe') {
			survey_row 'seen' $neighbour.IPAddress
		}
	}
}

# Active Directory publishes DomainDnsZones in its domain. A wildcard record would answer for any name.
function survey_domain($computer, $adapters) {
	$servers = @()
	$domain = ''
	foreach ($adapter in $adapters) {
		$own = (Get-DnsClientServerAddress -InterfaceAlias $adapter.Name -AddressFamily IPv4).ServerAddresses
		$servers += @($own | Where-Object -FilterScript { $_ -and ($servers -notcontains $_) })
		if ($domain -eq '') {
			$domain = [string](Get-DnsClient -InterfaceAlias $adapter.Name).ConnectionSpecificSuffix
		}
	}
	survey_row 'host' 'dns' ($servers -join ' ')
	if ($computer.PartOfDomain) {
		survey_row 'host' 'domain' $computer.Domain
		survey_row 'host' 'directory' 'yes'
	} elseif ($domain -ne '') {
		survey_row 'host' 'domain' $domain
		$wildcard = survey_resolves "no-$survey_token.$domain."
		if ((survey_resolves "DomainDnsZones.$domain.") -and (-not $wildcard)) {
			survey_row 'host' 'directory' 'yes'
		}
	}
}

function survey_facts {
	$ErrorActionPreference = 'Stop'
	$computer = Get-CimInstance -ClassName Win32_ComputerSystem
	$adapters = @(survey_adapters)
	survey_row 'host' 'hostname' $computer.Name
	survey_row 'host' 'vendor' $computer.Manufacturer
	survey_row 'host' 'memory' $computer.TotalPhysicalMemory
	survey_row 'host' 'system' (Get-CimInstance -ClassName Win32_OperatingSystem).Caption
	survey_row 'host' 'entry' ([string][Environment]::GetEnvironmentVariable('SSH_CONNECTION')).Split(' ')[2]
	$processor = @(Get-CimInstance -ClassName Win32_Processor)[0]
	if ($computer.HypervisorPresent -or $processor.VirtualizationFirmwareEnabled) {
		survey_row 'host' 'virtualization' 'yes'
	}
	survey_optional { survey_row 'host' 'disk_free' (Get-Volume -DriveLetter 'C').SizeRemaining }
	survey_optional { survey_row 'host' 'gateway' @(Get-NetRoute -DestinationPrefix '0.0.0.0/0')[0].NextHop }
	survey_optional { survey_domain $computer $adapters }
	survey_optional {
		if ([string](Get-Service -Name 'ClusSvc').Status -eq 'Running') {
			survey_row 'host' 'cluster' (Get-Cluster).Name
		}
	}
	$switch_of = survey_host_adapters
	foreach ($adapter in $adapters) {
		survey_nic $adapter ([string]$switch_of[[string]$adapter.DeviceID])
	}
	foreach ($name in @(survey_switches)) {
		if (@($switch_of.Keys | ForEach-Object -Process { $switch_of[$_] }) -notcontains $name) {
			survey_row 'host' 'vswitch' $name
		}
	}
	survey_optional { survey_used }
}

# survey_listen ADDRESS…
# Reports which of these link-local addresses answer neighbour discovery on each adapter. One datagram to the discard
# port makes Windows ask, and no firewall rule is needed for the answer.
function survey_listen {
	$ErrorActionPreference = 'Stop'
	$peers = @($args | Where-Object -FilterScript { $_ -like 'fe80:*' })
	$adapters = @(survey_adapters | Where-Object -FilterScript { [string]$_.Status -eq 'Up' })
	$socket = New-Object -TypeName Net.Sockets.UdpClient -ArgumentList ([Net.Sockets.AddressFamily]::InterNetworkV6)
	foreach ($adapter in $adapters) {
		foreach ($peer in $peers) {
			$scoped = $peer + '%' + $adapter.InterfaceIndex
			survey_optional { $null = $socket.Send([byte[]]@(0), 1, $scoped, 9) }
		}
	}
	[Threading.Thread]::Sleep(3000)
	$socket.Close()
	$answered = @('Reachable', 'Stale', 'Delay', 'Probe')
	foreach ($adapter in $adapters) {
		survey_optional {
			foreach ($neighbour in @(Get-NetNeighbor -InterfaceAlias $adapter.Name)) {
				$address = ([string]$neighbour.IPAddress).Split('%')[0]
				if (($peers -contains $address) -and ($answered -contains [string]$neighbour.State)) {
					survey_row 'hears' $adapter.Name $address
				}
			}
		}
	}
}

# survey_probe ADDRESS…
# Reports those that answer a ping. A machine whose firewall drops it has still answered ARP, and is a neighbour now.
function survey_probe {
	$ErrorActionPreference = 'Stop'
	$ping = New-Object -TypeName Net.NetworkInformation.Ping
	foreach ($address in $args) {
		survey_optional {
			if ([string]$ping.Send($address, 500).Status -eq 'Success') {
				survey_row 'seen' $address
			}
		}
	}
	survey_optional { survey_used }
}

# Reports the disks that do not come over iSCSI (bus 9). lun_zero is in lib/content.ps1.
function survey_disks {
	survey_optional {
		foreach ($disk in @(Get-Disk)) {
			if (($disk.Number -eq $null) -or ('iSCSI', '9' -contains [string]$disk.BusType)) {
				continue
			}
			try {
				$empty = lun_zero $disk
			} catch {
				$empty = $false
			}
			survey_row 'disk' $disk.UniqueId $disk.Size @('', 'empty')[[int]$empty]
		}
	}
}
