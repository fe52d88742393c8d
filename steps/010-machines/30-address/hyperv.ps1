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

function address_wanted {
	foreach ($row in @(rows $node_cards)) {
		$parts = $row[1].Split('/')
		@{
			Nic = $row[0]
			Card = (address_card $row[0] $parts[0])
			Address = $parts[0]
			Length = [int]$parts[1]
			Gateway = $row[2]
		}
	}
}

function address_default_route($want) {
	return @{ IPv4 = '0.0.0.0/0'; IPv6 = '::/0' }[(address_family $want.Address)]
}

function address_gateways($want) {
	return @(found { Get-NetRoute -InterfaceAlias $want.Card -DestinationPrefix (address_default_route $want) } |
		ForEach-Object -Process { [string]$_.NextHop })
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
	if (($want.Gateway -ne '') -and (@(address_gateways $want) -notcontains $want.Gateway)) {
		todo 'no-gateway' $want.Nic $want.Gateway
	}
	if (($want.Address -ne $node_address) -and (Get-DnsClient -InterfaceAlias $want.Card).RegisterThisConnectionsAddress) {
		todo 'registers' $want.Nic $want.Address
	}
}

function address_due { address_wanted | Where-Object -FilterScript { $one = $_; -not (holds { address_holds $one }) } }

function address_tell_removals($want) {
	$gateways = @(address_gateways $want)
	if (($want.Gateway -ne '') -and ($gateways.Count -gt 0) -and ($gateways -notcontains $want.Gateway)) {
		warn 'replaces-gateway' $node_name $want.Nic ($gateways -join ', ') $want.Gateway
	}
	foreach ($lease in @(found { Get-NetIPAddress -InterfaceAlias $want.Card })) {
		if (([string]$lease.PrefixOrigin -eq 'Dhcp') -and ($lease.IPAddress -ne $want.Address) -and
			((address_family $lease.IPAddress) -eq (address_family $want.Address))) {
			warn 'drops-lease' $node_name $want.Nic $lease.IPAddress
		}
	}
}

function Check {
	if ($task_undo -eq 'yes') {
		if (@(address_wanted | Where-Object -FilterScript { $null -ne (was_get ($_.Nic + '.dhcp')) }).Count -eq 0) {
			end_with 7 # every address was there before
		}
		return
	}
	$due = @(address_due)
	foretell { $due | ForEach-Object -Process { address_possible $_ } }
	$due | ForEach-Object -Process { address_tell_removals $_ }
	foreach ($want in $due) {
		address_holds $want
	}
	rollback_check
}

# The console's own session, if this change would cut it off.
function address_cuts($want) {
	foreach ($session in @(ssh_sockets 'Established')) {
		$local = [string]$session.LocalAddress
		$here = @(found { Get-NetIPAddress -InterfaceAlias $want.Card -IPAddress $local })
		if (($here.Count -gt 0) -and ($local -ne $want.Address)) {
			return $local
		}
	}
	return ''
}

function address_unroute($want) {
	if (@(address_gateways $want).Count -gt 0) {
		Remove-NetRoute -InterfaceAlias $want.Card -DestinationPrefix (address_default_route $want) `
			-Confirm:$false
	}
}

function address_static($want) {
	Set-NetIPInterface -InterfaceAlias $want.Card -AddressFamily (address_family $want.Address) -Dhcp Disabled
	# A lease may linger for a moment; it is not the static address.
	foreach ($have in @(found { Get-NetIPAddress -InterfaceAlias $want.Card -IPAddress $want.Address })) {
		if (([int]$have.PrefixLength -eq $want.Length) -and ([string]$have.PrefixOrigin -ne 'Dhcp')) {
			return
		}
		found { Remove-NetIPAddress -InterfaceAlias $want.Card -IPAddress $want.Address -Confirm:$false }
	}
	$null = New-NetIPAddress -InterfaceAlias $want.Card -IPAddress $want.Address -PrefixLength $want.Length
}

function address_route($want, $gateway) {
	if (($gateway -ne '') -and (@(address_gateways $want) -notcontains $gateway)) {
		address_unroute $want
		$null = New-NetRoute -InterfaceAlias $want.Card -DestinationPrefix (address_default_route $want) `
			-NextHop $gateway
	}
}

# The gateway and the DNS servers go with the lease, so they are carried over.
function address_replace_lease($want) {
	$family = address_family $want.Address
	$gateway = @(@($want.Gateway) + @(address_gateways $want) -ne '') + ''
	$resolvers = @((Get-DnsClientServerAddress -InterfaceAlias $want.Card -AddressFamily $family).ServerAddresses)
	address_static $want
	address_route $want $gateway[0]
	if ($resolvers.Count -gt 0) {
		Set-DnsClientServerAddress -InterfaceAlias $want.Card -ServerAddresses $resolvers
	}
}

function address_set($want) {
	$interface = Get-NetIPInterface -InterfaceAlias $want.Card -AddressFamily (address_family $want.Address)
	was ($want.Nic + '.dhcp') ([string]$interface.Dhcp)
	$leases = @(found { Get-NetIPAddress -InterfaceAlias $want.Card } |
		Where-Object -FilterScript { [string]$_.PrefixOrigin -eq 'Dhcp' })
	if (($leases.Count -gt 0) -and ($want.Address -eq $node_address)) {
		address_replace_lease $want
	} else {
		address_static $want
		address_route $want $want.Gateway
	}
	if ($want.Address -ne $node_address) {
		Set-DnsClient -InterfaceAlias $want.Card -RegisterThisConnectionsAddress $false
	}
}

function address_possible($want) {
	card_must_be_free $want.Card
	if (@('', $want.Card) -notcontains (card_of $want.Address)) {
		fail 'other-card' $want.Address $node_name (card_of $want.Address) $want.Card
	}
	$adapter = @(Get-NetAdapter -Name $want.Card)
	# Without a link Windows keeps DHCP on and refuses a static address.
	if ([string]$adapter[0].Status -eq 'Disconnected') {
		fail 'no-carrier' $want.Nic
	}
	$cuts = address_cuts $want
	if ($cuts -ne '') {
		fail 'would-cut' $want.Nic $cuts $want.Address
	}
}

# The commands that restore the interface as it is now.
function address_rollback($want) {
	$family = address_family $want.Address
	$on = ' -InterfaceAlias ' + (literal $want.Card)
	'Remove-NetIPAddress' + $on + ' -IPAddress ' + $want.Address + ' -Confirm:$false'
	'Remove-NetRoute' + $on + ' -DestinationPrefix ' + (address_default_route $want) + ' -Confirm:$false'
	card_command $want.Card (card_settings $want.Card)
	if ([string](Get-NetIPInterface -InterfaceAlias $want.Card -AddressFamily $family).Dhcp -eq 'Enabled') {
		'Set-NetIPInterface' + $on + ' -AddressFamily ' + $family + ' -Dhcp Enabled'
	}
}

function Apply {
	refuse_clone
	$todo = @(address_due)
	foreach ($want in $todo) {
		address_possible $want
	}
	ssh_keep_open
	rollback_arm 180 @($todo | ForEach-Object -Process { address_rollback $_ })
	rollback_on_error {
		foreach ($want in $todo) {
			address_set $want
		}
		$null = until_true 20 { -not (address_due) }
		foreach ($want in $todo) {
			address_holds $want
		}
	}
}

function Confirm { rollback_confirm }

# The management address stays, and so does any other that SSH is using.
function Undo {
	$kept = @(ssh_sockets 'Established' | ForEach-Object -Process { [string]$_.LocalAddress }) + $node_address
	$ours = @(address_wanted | Where-Object -FilterScript {
		($null -ne (was_get ($_.Nic + '.dhcp'))) -and ($kept -notcontains $_.Address)
	})
	rollback_arm 180 @($ours | ForEach-Object -Process { card_command $_.Card (card_settings $_.Card) })
	foreach ($want in $ours) {
		$dhcp = [string](was_get ($want.Nic + '.dhcp'))
		found { Remove-NetIPAddress -InterfaceAlias $want.Card -IPAddress $want.Address -Confirm:$false }
		if ($want.Gateway -ne '') {
			address_unroute $want
		}
		if ($dhcp.Trim() -eq 'Enabled') {
			Set-NetIPInterface -InterfaceAlias $want.Card -AddressFamily (address_family $want.Address) -Dhcp Enabled
		}
	}
	was_drop
}
