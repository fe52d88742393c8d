# Cards of this machine that share a subnet with another of its cards.
function networks_twins {
	$seen = @{}
	$twins = @()
	foreach ($row in @(rows $nics)) {
		if ($row[3] -eq '') {
			continue
		}
		if ($seen.ContainsKey($row[1])) {
			$twins += @($seen[$row[1]], $row[0])
		} else {
			$seen[$row[1]] = $row[0]
		}
	}
	return ($twins -join ' ')
}

# The echo rules by their fixed names; the displayed ones are translated. Members of a domain have
# rules of their own.
function networks_echo {
	$names = @('FPS-ICMP4-ERQ-In', 'FPS-ICMP6-ERQ-In', 'FPS-ICMP4-ERQ-In-NoScope', 'FPS-ICMP6-ERQ-In-NoScope')
	foreach ($name in $names) {
		found { Get-NetFirewallRule -Name $name }
	}
}

# Once a machine is in a domain, its firewall uses the profile Domain (bit 1; 0 is any profile). On 2025 and with
# Microsoft's installer, the rule for SSH is for Private alone.
function networks_lockout {
	$rules = @(ssh_rules)
	$open = @($rules | Where-Object -FilterScript { ([int]$_.Profile -eq 0) -or ([int]$_.Profile -band 1) })
	if ($open.Count -eq 0) {
		$rules
	}
}

function Check {
	$uses = @(rows $networks | ForEach-Object -Process { $_[1] })
	if ($uses -notcontains 'enterprise') {
		warn 'no-enterprise'
	}
	if ($uses -notcontains 'heartbeat') {
		warn 'no-heartbeat'
	}
	if ($uses -notcontains 'storage') {
		warn 'no-storage'
	}
	$twins = networks_twins
	if ($twins -ne '') {
		warn 'same-subnet' $node_name $twins
	}
	foreach ($rule in networks_echo) {
		if ([string]$rule.Enabled -ne 'True') {
			todo 'deaf' $node_name
		}
	}
	if (@(networks_lockout).Count -gt 0) {
		todo 'ssh-profile' $node_name
	}
}

function Apply {
	refuse_clone
	foreach ($rule in @(networks_lockout)) {
		was ('profile-' + $rule.Name) ([string]$rule.Profile)
		Set-NetFirewallRule -Name $rule.Name -Profile ('Domain, ' + $rule.Profile)
	}
	foreach ($rule in networks_echo) {
		was $rule.Name ([string]$rule.Enabled)
		Enable-NetFirewallRule -Name $rule.Name
	}
}

function Undo {
	# A machine that is still in the domain would be locked out.
	if (-not (Get-CimInstance -ClassName Win32_ComputerSystem).PartOfDomain) {
		$changed = @(ssh_rules | Where-Object -FilterScript { (was_get ('profile-' + $_.Name)) -ne $null })
		foreach ($rule in $changed) {
			Set-NetFirewallRule -Name $rule.Name -Profile (was_get ('profile-' + $rule.Name))
		}
	}
	foreach ($rule in networks_echo) {
		if (([string](was_get $rule.Name)).Trim() -eq 'False') {
			Disable-NetFirewallRule -Name $rule.Name
		}
	}
	was_drop
}
