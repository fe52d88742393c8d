# The row of the card that becomes the switch's way out.
function switch_row {
	$found = @(rows $nics | Where-Object -FilterScript { $_[4] -eq 'switch' })
	if ($found.Count -eq 0) {
		$found = @(rows $nics | Where-Object -FilterScript { ($_[4] -eq 'manage') })
	}
	if ($found.Count -eq 0) {
		fail 'no-card' $node_name
	}
	return , $found[0]
}

function switch_refusals($row) {
	if (($row[0] -like 'vEthernet*') -or (card_exists (host_card $row[0]))) {
		fail 'host-adapter' $hypervisor_switch $node_name $row[0]
	}
	switch_must_be_possible $hypervisor_switch $row[0]
	$settings = card_settings $row[0]
	if (($row[3] -eq '') -and ($settings.Addresses.Count -gt 0)) {
		fail 'has-address' $row[0] $node_name $settings.Addresses[0]
	}
}

# An existing external switch is used as it is, whatever its NICs and host adapters.
function Check {
	$there = @(switch_named $hypervisor_switch)
	if ($there.Count -eq 0) {
		$linked = @(rows $node_ports | ForEach-Object -Process { $_[0] }) -contains $hypervisor_switch
		if (($task_undo -ne 'yes') -and -not $linked -and (hyperv_runs)) {
			foretell { switch_refusals (switch_row) }
		}
		todo 'no-switch' $hypervisor_switch
	}
	if ($task_undo -eq 'yes') {
		if (-not (was_get 'created')) {
			end_with 7
		}
		return
	}
	if ([string]$there[0].SwitchType -ne 'External') {
		todo 'not-external' $hypervisor_switch $node_name $there[0].SwitchType
	}
	rollback_check
	value 'node.switch' $hypervisor_switch
}

# Windows moves the NIC's addresses to the host adapter, but may lose its DNS servers.
function switch_create_shared($row, $settings) {
	$card = host_card $hypervisor_switch
	$null = New-VMSwitch -Name $hypervisor_switch -NetAdapterName $row[0] -AllowManagementOS $true
	card_configure $card $settings.Addresses $settings.Routes $settings.Servers
	# This tells the firewall the adapter's kind of network. Where it cannot be restarted, the next boot does.
	Restart-Service -Name NlaSvc -Force -ErrorAction SilentlyContinue
	if ($row[3].Split('/')[0] -ne $node_address) {
		Set-DnsClient -InterfaceAlias $card -RegisterThisConnectionsAddress $false
	}
}

function Apply {
	foreach ($there in @(switch_named $hypervisor_switch)) {
		if ([string]$there.SwitchType -ne 'External') {
			fail 'not-external' $hypervisor_switch $node_name $there.SwitchType
		}
		return
	}
	$row = switch_row
	switch_refusals $row
	$settings = card_settings $row[0]
	$remove = 'Remove-VMSwitch -Force -Name ' + (literal $hypervisor_switch)
	rollback_arm 180 @($remove, (card_command $row[0] $settings))
	was 'created' $row[0]
	rollback_on_error {
		if ($row[3] -ne '') {
			switch_create_shared $row $settings
		} else {
			$null = New-VMSwitch -Name $hypervisor_switch -NetAdapterName $row[0] -AllowManagementOS $false
		}
	}
}

function Confirm { rollback_confirm }

# The host adapter's settings return to the NIC. If that fails half-way, the timer finishes it.
function Undo {
	$nic = was_get 'created'
	if ($nic -and (switch_named $hypervisor_switch)) {
		switch_must_be_unused $hypervisor_switch
		$settings = card_settings (host_card $hypervisor_switch)
		rollback_arm 180 (card_command $nic $settings)
		Remove-VMSwitch -Name $hypervisor_switch -Force
		card_configure $nic $settings.Addresses $settings.Routes $settings.Servers
	}
	was_drop
}
