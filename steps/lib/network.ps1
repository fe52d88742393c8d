# Network interfaces and virtual switches, and the commands that restore them after a lock-out.

# card_exists CARD
# True if the machine has a network interface of that name.
function card_exists($card) { @(found { Get-NetAdapter -Name $card }).Count -gt 0 }

# card_of ADDRESS
# Returns the name of the interface that has the address, or an empty string. A prefix length is ignored.
function card_of($address) {
	foreach ($one in @(found { Get-NetIPAddress -IPAddress $address.Split('/')[0] })) {
		return [string]$one.InterfaceAlias
	}
	return ''
}

# card_settings CARD
# Returns the interface's static Addresses (ADDRESS/PREFIX), its Routes ("PREFIX GATEWAY") and its DNS Servers.
function card_settings($card) {
	return @{
		Addresses = @(found { Get-NetIPAddress -InterfaceAlias $card } |
			Where-Object -FilterScript { [string]$_.PrefixOrigin -eq 'Manual' } |
			ForEach-Object -Process { $_.IPAddress + '/' + $_.PrefixLength })
		Routes = @(found { Get-NetRoute -InterfaceAlias $card } |
			Where-Object -FilterScript { $_.NextHop -notmatch '^(0\.0\.0\.0|::|fe80:.*)$' } |
			ForEach-Object -Process { $_.DestinationPrefix + ' ' + $_.NextHop })
		Servers = @(found { Get-DnsClientServerAddress -InterfaceAlias $card -AddressFamily IPv4 } |
			ForEach-Object -Process { $_.ServerAddresses })
	}
}

# card_configure CARD ADDRESSES ROUTES SERVERS
# Gives the interface those of these settings that it lacks. It calls no other function, so a timer can run it.
function card_configure($card, $addresses, $routes, $servers) {
	# A new interface, or one that has just left a switch, gets TCP/IP after a moment.
	$here = { $_.InterfaceAlias -eq $card }
	for ($i = 0; ($i -lt 100) -and -not @(Get-NetIPInterface | Where-Object -FilterScript $here); $i++) {
		[Threading.Thread]::Sleep(200)
	}
	# Its link takes seconds more, and without one New-NetIPAddress fails with error 87.
	for ($i = 0; $addresses -and ($i -lt 150) -and ([string](Get-NetAdapter -Name $card).Status -ne 'Up'); $i++) {
		[Threading.Thread]::Sleep(200)
	}
	foreach ($address in $addresses) {
		$ip, $length = $address.Split('/')
		$family = @('IPv4', 'IPv6')[[int]$ip.Contains(':')]
		Set-NetIPInterface -InterfaceAlias $card -AddressFamily $family -Dhcp Disabled
		if (-not @(Get-NetIPAddress | Where-Object -FilterScript { (& $here) -and ($_.IPAddress -eq $ip) })) {
			$null = New-NetIPAddress -InterfaceAlias $card -IPAddress $ip -PrefixLength $length
		}
	}
	foreach ($route in $routes) {
		$to, $gateway = $route.Split(' ')
		if (-not @(Get-NetRoute | Where-Object -FilterScript { (& $here) -and $_.DestinationPrefix -eq $to })) {
			$null = New-NetRoute -InterfaceAlias $card -DestinationPrefix $to -NextHop $gateway
		}
	}
	if ($servers) {
		Set-DnsClientServerAddress -InterfaceAlias $card -ServerAddresses $servers
	}
}

# card_command CARD SETTINGS
# Returns a command that gives the interface the result of card_settings. Without a static address it is empty.
function card_command($card, $settings) {
	if ($settings.Addresses.Count -eq 0) {
		return ''
	}
	function_command 'card_configure' @($card, $settings.Addresses, $settings.Routes, $settings.Servers)
}

# host_card NAME
# Returns the name of the interface that Hyper-V creates for a host adapter.
function host_card($name) { 'vEthernet (' + $name + ')' }

# switch_named NAME
# Returns the virtual switch, or nothing. Case matters: a VM migrates only between switches of exactly the same name.
function switch_named($name) {
	if (hyperv_runs) {
		Get-VMSwitch | Where-Object -FilterScript { [string]$_.Name -ceq $name }
	}
}

# switch_ports SWITCH
# Returns the names of the switch's NICs. A switch of 2012 R2 has at most one.
function switch_ports($switch) {
	$descriptions = @($switch.NetAdapterInterfaceDescription)
	if ($switch.psobject.Properties['NetAdapterInterfaceDescriptions'] -ne $null) {
		$descriptions += @($switch.NetAdapterInterfaceDescriptions)
	}
	Get-NetAdapter | Where-Object -FilterScript { $descriptions -contains $_.InterfaceDescription } |
		ForEach-Object -Process { $_.Name }
}

# card_must_be_free CARD
# Fails with a reason if the NIC is missing or belongs to a virtual switch. Reads $node_name.
function card_must_be_free($card) {
	if (-not (card_exists $card)) {
		fail 'no-nic' $card $node_name
	}
	foreach ($one in @(if (hyperv_runs) { Get-VMSwitch })) {
		if (@(switch_ports $one) -contains $card) {
			fail 'in-switch' $card $node_name $one.Name
		}
	}
}

# switch_must_be_possible NAME CARDS
# Fails with a reason unless a switch of that name can be created on these NICs.
function switch_must_be_possible($name, $cards) {
	foreach ($other in @(named $name @(Get-VMSwitch))) {
		fail 'other-name' $other.Name $name
	}
	foreach ($card in $cards) {
		card_must_be_free $card
		foreach ($team in @(Get-NetLbfoTeam)) {
			if (@($team.Members) + @($team.TeamNics) -contains $card) {
				fail 'in-team' $card $node_name $team.Name
			}
		}
	}
}

# switch_must_be_unused NAME
# Fails with a reason if a VM of this node is connected to the switch.
function switch_must_be_unused($name) {
	foreach ($vm in @(Get-VM)) {
		if (@($vm.NetworkAdapters | ForEach-Object -Process { $_.SwitchName }) -contains $name) {
			fail 'in-use' $name $vm.Name
		}
	}
}
