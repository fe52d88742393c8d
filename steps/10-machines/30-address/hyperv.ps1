# The card that carries the address: the NIC, or the virtual one that a switch made of it.
function address_card($nic, $address) {
	$have = @(found { Get-NetIPAddress -IPAddress $address })
	if (($have.Count -gt 0) -and (([string]$have[0].InterfaceAlias) -like 'vEthernet*')) {
		return [string]$have[0].InterfaceAlias
	}
	return $nic
}

function address_family($address) {
	if ($address.Contains(':')) {
		return 'IPv6'
	}
	return 'IPv4'
}

# Every wanted row as an object: Nic, Card, Use, Address, Length, Role, Gateway.
function address_wanted {
	foreach ($row in @(rows $nics)) {
		if ($row[3] -eq '') {
			continue
		}
		$parts = $row[3].Split('/')
		@{
			Nic = $row[0]
			Card = (address_card $row[0] $parts[0])
			Use = $row[2]
			Address = $parts[0]
			Length = [int]$parts[1]
			Role = $row[4]
			Gateway = $row[5]
		}
	}
}

function address_holds($want) {
	if (@(found { Get-NetAdapter -Name $want.Card }).Count -eq 0) {
		todo 'no-nic' $want.Nic $node_name
	}
	$have = @(found { Get-NetIPAddress -InterfaceAlias $want.Card -IPAddress $want.Address })
	if (($have.Count -eq 0) -or ([int]$have[0].PrefixLength -ne $want.Length) -or ([string]$have[0].AddressState -ne 'Preferred')) {
		todo 'no-address' $want.Nic $want.Address
	}
	$interface = Get-NetIPInterface -InterfaceAlias $want.Card -AddressFamily (address_family $want.Address)
	if ([string]$interface.Dhcp -eq 'Enabled') {
		todo 'not-lasting' $want.Nic $want.Address
	}
	if (($want.Address -ne $node_address) -and (Get-DnsClient -InterfaceAlias $want.Card).RegisterThisConnectionsAddress) {
		todo 'registers' $want.Nic $want.Address
	}
}

function Check {
	if ($task_undo -eq 'yes') {
		if (@(address_wanted | Where-Object -FilterScript { $null -ne (was_get ($_.Nic + '.dhcp')) }).Count -eq 0) {
			end_with 7 # every address was there before
		}
		return
	}
	foreach ($want in @(address_wanted)) {
		address_holds $want
	}
}

# The console's own session, if this change would cut it off.
function address_cuts($want) {
	$servers = @(Get-CimInstance -ClassName Win32_Process -Filter "Name LIKE 'sshd%'" | ForEach-Object -Process { $_.ProcessId })
	foreach ($session in @(found { Get-NetTCPConnection -State Established })) {
		if ($servers -notcontains $session.OwningProcess) {
			continue
		}
		$local = [string]$session.LocalAddress
		$here = @(found { Get-NetIPAddress -InterfaceAlias $want.Card -IPAddress $local })
		if (($here.Count -gt 0) -and ($local -ne $want.Address)) {
			return $local
		}
	}
	return ''
}

function address_unroute($card) {
	if (@(found { Get-NetRoute -InterfaceAlias $card -DestinationPrefix '0.0.0.0/0' }).Count -gt 0) {
		Remove-NetRoute -InterfaceAlias $card -DestinationPrefix '0.0.0.0/0' -Confirm:$false
	}
}

function address_set($want) {
	$family = address_family $want.Address
	$cuts = address_cuts $want
	if ($cuts -ne '') {
		fail 'would-cut' $want.Nic $cuts $want.Address
	}
	$interface = Get-NetIPInterface -InterfaceAlias $want.Card -AddressFamily $family
	was ($want.Nic + '.dhcp') ([string]$interface.Dhcp)
	Set-NetIPInterface -InterfaceAlias $want.Card -AddressFamily $family -Dhcp Disabled
	$have = @(found { Get-NetIPAddress -InterfaceAlias $want.Card -IPAddress $want.Address })
	if (($have.Count -gt 0) -and ([int]$have[0].PrefixLength -ne $want.Length)) {
		Remove-NetIPAddress -InterfaceAlias $want.Card -IPAddress $want.Address -Confirm:$false
		$have = @()
	}
	if ($have.Count -eq 0) {
		# The route through a former gateway outlives its address, and would be in the way.
		if ($want.Gateway -ne '') {
			address_unroute $want.Card
			$null = New-NetIPAddress -InterfaceAlias $want.Card -IPAddress $want.Address -PrefixLength $want.Length -DefaultGateway $want.Gateway
		} else {
			$null = New-NetIPAddress -InterfaceAlias $want.Card -IPAddress $want.Address -PrefixLength $want.Length
		}
	}
	if ($want.Address -ne $node_address) {
		Set-DnsClient -InterfaceAlias $want.Card -RegisterThisConnectionsAddress $false
	}
}

function Apply {
	foreach ($want in @(address_wanted)) {
		if (-not (holds { address_holds $want })) {
			if (@(found { Get-NetAdapter -Name $want.Card }).Count -eq 0) {
				fail 'no-nic' $want.Nic $node_name
			}
			address_set $want
		}
	}
	if (-not (until_true 20 { holds { Check } })) {
		Check
	}
}

function Undo {
	foreach ($want in @(address_wanted)) {
		$dhcp = [string](was_get ($want.Nic + '.dhcp'))
		if ($dhcp.Trim() -eq '') {
			continue
		}
		# The way in stays.
		if ($want.Address -eq $node_address) {
			continue
		}
		found { Remove-NetIPAddress -InterfaceAlias $want.Card -IPAddress $want.Address -Confirm:$false }
		address_unroute $want.Card
		if ($dhcp.Trim() -eq 'Enabled') {
			Set-NetIPInterface -InterfaceAlias $want.Card -AddressFamily (address_family $want.Address) -Dhcp Enabled
		}
	}
	was_drop
}
