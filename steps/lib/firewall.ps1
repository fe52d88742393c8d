# bascule's own rules in Windows Firewall. No step changes a rule for SSH or iSCSI that somebody else has made. The
# description of a rule lists the addresses that it keeps open.

# firewall_rule NAME
# Returns the rule, or nothing.
function firewall_rule($name) { found { Get-NetFirewallRule -Name $name } }

# firewall_kept NAME
# Returns the addresses that the rule keeps open, or nothing if it is missing or disabled.
function firewall_kept($name) {
	firewall_rule $name | Where-Object -FilterScript { [string]$_.Enabled -eq 'True' } |
		ForEach-Object -Process { -split [string]$_.Description }
}

# firewall_set NAME ACTION PORTS KEPT LOCAL REMOTE
# Creates or changes an inbound rule for TCP, in every profile. To Windows, an empty list may mean all.
function firewall_set($name, $action, $ports, $kept, $local, $remote) {
	if (-not ($ports -and $kept -and $local -and $remote)) {
		throw ('the firewall rule ' + $name + ' lacks its ports or addresses')
	}
	if (firewall_rule $name) {
		Set-NetFirewallRule -Name $name -Enabled True -Description ($kept -join ' ') -LocalPort $ports `
			-LocalAddress $local -RemoteAddress $remote
	} else {
		$null = New-NetFirewallRule -Name $name -DisplayName $name -Description ($kept -join ' ') `
			-Action $action -Protocol TCP -LocalPort $ports -LocalAddress $local -RemoteAddress $remote
	}
}

# firewall_block NAME PORTS KEPT
# Blocks the ports on all other addresses, also on those that the machine gets later.
function firewall_block($name, $ports, $kept) {
	firewall_set $name 'Block' $ports $kept @(addresses_other_than $kept) 'Any'
}

# firewall_drop NAME
# Removes the rule if it exists.
function firewall_drop($name) { found { Remove-NetFirewallRule -Name $name } }

# firewall_is_off
# True if the firewall is turned off in any profile.
function firewall_is_off {
	[bool]@(Get-NetFirewallProfile -PolicyStore ActiveStore |
		Where-Object -FilterScript { [string]$_.Enabled -eq 'False' })
}

# address_hex ADDRESS
# Returns its bytes in hexadecimal, which sort as the addresses of one family do.
function address_hex($address) { [BitConverter]::ToString(([Net.IPAddress]$address).GetAddressBytes()) }

# address_beside HEX STEP
# Returns the address after (1) or before (-1) that one.
function address_beside($hex, [int]$step) {
	$bytes = @($hex.Split('-') | ForEach-Object -Process { [Convert]::ToInt32($_, 16) })
	for ($i = $bytes.Count - 1; $step -ne 0; $i--) {
		$sum = $bytes[$i] + $step
		$bytes[$i], $step = ($sum -band 255), ($sum -shr 8)
	}
	return [string](New-Object -TypeName Net.IPAddress -ArgumentList @(, [byte[]]$bytes))
}

# addresses_other_than ADDRESSES
# Returns ranges FIRST-LAST with all other unicast addresses. The firewall refuses ::, ::1 and multicast.
function addresses_other_than($addresses) {
	foreach ($bounds in @('0.255.255.255', '224.0.0.0'), @('::1', 'ff00::')) {
		$low, $high = (address_hex $bounds[0]), (address_hex $bounds[1])
		$stops = New-Object -TypeName Collections.ArrayList
		$stops.AddRange(@($addresses | ForEach-Object -Process { [string](address_hex $_) }) + [string]$high)
		$stops.Sort([StringComparer]::Ordinal)
		foreach ($stop in $stops) {
			if (($stop.Length -ne $low.Length) -or ([string]::CompareOrdinal($stop, $low) -le 0) -or
				([string]::CompareOrdinal($stop, $high) -gt 0)) {
				continue
			}
			if ((address_hex (address_beside $low 1)) -ne $stop) {
				(address_beside $low 1) + '-' + (address_beside $stop -1)
			}
			$low = $stop
		}
	}
}

# ssh_addresses RULE
# Returns those that the rule keeps open, the management address, and any other that SSH is using. Reads $node_address.
function ssh_addresses($rule) {
	$ports = @(ssh_ports)
	$all = @(firewall_kept $rule) + $node_address + @(ssh_sockets 'Established' |
		Where-Object -FilterScript { $ports -contains [string]$_.LocalPort } |
		ForEach-Object -Process { [string]$_.LocalAddress -replace '%.*' })
	for ($i = 0; $i -lt $all.Count; $i++) {
		if ($all[$i] -and ([array]::IndexOf($all, $all[$i]) -eq $i)) {
			$all[$i]
		}
	}
}

# ssh_clients RULES
# Returns the remote addresses that these rules admit together.
function ssh_clients($rules) {
	$all = @(foreach ($rule in $rules) {
		(Get-NetFirewallAddressFilter -AssociatedNetFirewallRule $rule).RemoteAddress
	})
	if ($all -contains 'Any') { 'Any' } else { $all }
}

# ssh_may_close
# True if a change of the network's profile could close SSH, or if bascule's rule admits other clients than the
# owner's rules do. The profile 0 means any, and 7 all three. Reads $node_address.
function ssh_may_close {
	$theirs = @(ssh_rules)
	if (@(firewall_kept 'bascule-ssh') -notcontains $node_address) {
		return [bool]@($theirs | Where-Object -FilterScript { @(0, 7) -notcontains [int]$_.Profile })
	}
	$ours, $wanted = @(ssh_clients @(firewall_rule 'bascule-ssh')), @(ssh_clients $theirs)
	return [bool]$theirs -and [bool]@(($ours + $wanted) |
		Where-Object -FilterScript { ($ours -notcontains $_) -or ($wanted -notcontains $_) })
}

# ssh_keep_open
# Keeps SSH open on the management address, in every profile, for the clients that the owner's rules admit. A network's
# profile changes with a new address, gateway, host adapter or domain. Without a router that answers, it is Public
# again after each boot. Reads $node_address.
function ssh_keep_open {
	if (ssh_may_close) {
		$kept = @(ssh_addresses 'bascule-ssh')
		firewall_set 'bascule-ssh' 'Allow' @(ssh_ports) $kept $kept @(ssh_clients @(ssh_rules))
	}
	if ((firewall_kept 'bascule-ssh-elsewhere') -and -not (ssh_is_narrow)) {
		ssh_narrow
	}
}

# ssh_is_narrow
# True if SSH is blocked on other addresses, and not on the management address. Reads $node_address.
function ssh_is_narrow { @(firewall_kept 'bascule-ssh-elsewhere') -contains $node_address }

# ssh_narrow
# Blocks SSH on all but ssh_addresses.
function ssh_narrow { firewall_block 'bascule-ssh-elsewhere' @(ssh_ports) @(ssh_addresses 'bascule-ssh-elsewhere') }
