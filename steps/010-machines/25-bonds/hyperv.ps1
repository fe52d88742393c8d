# A bond or bridge is a virtual switch, and a link with an address is a host adapter on it. What exists is never
# changed. The step runs after machines/packages, because it needs Hyper-V.

function bonds_switches {
	$ports = @(rows $node_ports)
	foreach ($link in @(rows $node_links)) {
		$own = @($ports | Where-Object -FilterScript { $_[0] -eq $link[0] } | ForEach-Object -Process { $_[1] })
		if ($own.Count -gt 0) {
			@{ Name = $link[0]; Ports = $own }
		}
	}
}

function bonds_adapters {
	foreach ($row in @(rows $node_adapters)) {
		@{
			Name = $row[0]
			Card = (host_card $row[0])
			SwitchName = $row[1]
			Vlan = [int]$row[2]
			Address = $row[3]
			Gateway = $row[4]
			Manages = $row[3].Split('/')[0] -eq $node_address
		}
	}
}

function bonds_adapter($want) {
	if (hyperv_runs) {
		named $want.Name @(Get-VMNetworkAdapter -ManagementOS)
	}
}

function bonds_refuse_differences {
	foreach ($want in @(bonds_switches)) {
		foreach ($one in @(switch_named $want.Name)) {
			$ports = @(switch_ports $one)
			foreach ($port in @($want.Ports | Where-Object -FilterScript { $ports -notcontains $_ })) {
				fail 'other-ports' $want.Name $node_name $port
			}
		}
	}
	foreach ($want in @(bonds_adapters)) {
		foreach ($one in @(bonds_adapter $want)) {
			$vlan = [int](Get-VMNetworkAdapterVlan -VMNetworkAdapter $one).AccessVlanId
			if (($one.SwitchName -ne $want.SwitchName) -or ($vlan -ne $want.Vlan)) {
				fail 'other-vlan' $want.Name $node_name $one.SwitchName $vlan
			}
		}
	}
}

function bonds_missing_switches { bonds_switches | Where-Object -FilterScript { -not (switch_named $_.Name) } }

function bonds_missing_adapters { bonds_adapters | Where-Object -FilterScript { (card_of $_.Address) -ne $_.Card } }

function bonds_own_switches {
	bonds_switches | Where-Object -FilterScript { (was_get ('switch-' + $_.Name)) -and (switch_named $_.Name) }
}

function bonds_own_adapters {
	bonds_adapters | Where-Object -FilterScript { (was_get ('adapter-' + $_.Name)) -and (bonds_adapter $_) }
}

function Check {
	if ($task_undo -eq 'yes') {
		if (@(bonds_own_switches).Count + @(bonds_own_adapters).Count -eq 0) {
			end_with 7
		}
		return
	}
	bonds_refuse_differences
	foreach ($want in @(bonds_missing_switches) + @(bonds_missing_adapters)) {
		if (hyperv_runs) {
			foretell { bonds_refusals @(bonds_missing_switches) @(bonds_missing_adapters) }
		}
		todo 'missing' $node_name $want.Name
	}
	rollback_check
	foreach ($port in @(rows $node_ports)) {
		if ([string](Get-NetAdapter -Name $port[1]).Status -ne 'Up') {
			warn 'no-carrier' $port[1] $port[0]
		}
	}
}

# A NIC loses its addresses in a switch, so it may only have those that move to a host adapter.
function bonds_refusals($switches, $adapters) {
	foreach ($want in $switches) {
		switch_must_be_possible $want.Name $want.Ports
	}
	$ports = @($switches | ForEach-Object -Process { $_.Ports })
	$moving = @($adapters | ForEach-Object -Process { $_.Address })
	foreach ($port in $ports) {
		foreach ($address in (card_settings $port).Addresses) {
			if ($moving -notcontains $address) {
				fail 'has-address' $port $node_name $address
			}
			if (cluster_runs) {
				fail 'cluster-runs' $port $node_name
			}
		}
	}
	foreach ($want in $adapters) {
		if ((@('') + $ports) -notcontains (card_of $want.Address)) {
			fail 'other-card' $want.Address $node_name (card_of $want.Address) $want.Card
		}
		if (-not (switch_named $want.SwitchName) -and -not (named $want.SwitchName @(bonds_switches))) {
			fail 'no-switch' $want.SwitchName $node_name $want.Name
		}
	}
}

function bonds_rollback($switches, $adapters, $ports) {
	foreach ($want in $adapters) {
		'Remove-NetIPAddress -Confirm:$false -IPAddress ' + $want.Address.Split('/')[0]
		if (-not (bonds_adapter $want)) {
			'Remove-VMNetworkAdapter -ManagementOS -Name ' + (literal $want.Name)
		}
	}
	foreach ($want in $switches) {
		'Remove-VMSwitch -Force -Name ' + (literal $want.Name)
	}
	foreach ($port in $ports) {
		card_command $port (card_settings $port)
	}
}

# Takes the address off the NIC that has it. Returns the settings for its host adapter.
function bonds_take_address($want) {
	$settings = @{ Routes = @(); Servers = @() }
	$card = card_of $want.Address
	if ($card -ne '') {
		$settings = card_settings $card
		Remove-NetIPAddress -InterfaceAlias $card -IPAddress $want.Address.Split('/')[0] -Confirm:$false
	}
	if ($want.Gateway -ne '') {
		$settings.Routes += @('0.0.0.0/0 ', '::/0 ')[[int]$want.Gateway.Contains(':')] + $want.Gateway
	}
	return $settings
}

function bonds_create_switch($want) {
	$words = @{ Name = $want.Name; NetAdapterName = $want.Ports; AllowManagementOS = $false }
	if ($want.Ports.Count -gt 1) {
		$words['EnableEmbeddedTeaming'] = $true
	}
	was ('switch-' + $want.Name) 'created'
	$null = & (Get-Command -Name 'New-VMSwitch') @words
}

function bonds_create_adapter($want, $settings) {
	if (-not (bonds_adapter $want)) {
		was ('adapter-' + $want.Name) 'created'
		Add-VMNetworkAdapter -ManagementOS -Name $want.Name -SwitchName $want.SwitchName
	}
	if ($want.Vlan -ne 0) {
		Set-VMNetworkAdapterVlan -ManagementOS -VMNetworkAdapterName $want.Name -Access -VlanId $want.Vlan
	}
	card_configure $want.Card $want.Address $settings.Routes $settings.Servers
	if (-not $want.Manages) {
		Set-DnsClient -InterfaceAlias $want.Card -RegisterThisConnectionsAddress $false
	}
}

function Apply {
	if (-not (until_true 120 { hyperv_runs })) {
		fail 'no-hyperv' $node_name
	}
	$switches = @(bonds_missing_switches)
	$adapters = @(bonds_missing_adapters)
	$ports = @($switches | ForEach-Object -Process { $_.Ports })
	bonds_refusals $switches $adapters
	rollback_arm 240 @(bonds_rollback $switches $adapters $ports)
	rollback_on_error {
		$settings = @{}
		foreach ($want in $adapters) {
			$settings[$want.Name] = bonds_take_address $want
		}
		foreach ($want in $switches) {
			bonds_create_switch $want
		}
		foreach ($want in $adapters) {
			bonds_create_adapter $want $settings[$want.Name]
		}
	}
}

function Confirm { rollback_confirm }

# The management address returns to the first NIC of its switch. If that fails half-way, the timer finishes it.
function bonds_remove_switch($want) {
	$settings = @{ Addresses = @(); Routes = @(); Servers = @() }
	foreach ($adapter in @(bonds_adapters)) {
		if ($adapter.Manages -and ($adapter.SwitchName -eq $want.Name)) {
			$settings = card_settings $adapter.Card
			rollback_arm 240 (card_command $want.Ports[0] $settings)
		}
	}
	Remove-VMSwitch -Name $want.Name -Force
	card_configure $want.Ports[0] $settings.Addresses $settings.Routes $settings.Servers
}

function Undo {
	$switches = @(bonds_own_switches)
	foreach ($want in $switches) {
		switch_must_be_unused $want.Name
	}
	foreach ($want in @(bonds_own_adapters | Where-Object -FilterScript { -not $_.Manages })) {
		Remove-VMNetworkAdapter -ManagementOS -Name $want.Name
	}
	foreach ($want in $switches) {
		bonds_remove_switch $want
	}
	was_drop
}
