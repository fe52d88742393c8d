function Check {
	$system = domain_system
	if (-not $system.PartOfDomain -or ([string]$system.Domain -ne $domain_name)) {
		todo 'no-member' $node_name $domain_name
	}
	# A controller is a member until it is demoted, and Test-ComputerSecureChannel does not work on it.
	if ($node_dc -ne 'none') {
		if ($task_undo -eq 'yes') {
			todo 'no-member' $node_name $domain_name
		}
		return
	}
	if (join_waits) {
		todo 'unrestarted' $node_name
	}
	if (@(domain_resolvers (domain_card)).Count -eq 0) {
		todo 'no-controller' (@(domain_controllers) -join ' ')
	}
	if (($task_undo -ne 'yes') -and -not (by_hand)) {
		foreach ($server in @(domain_astray @(domain_controllers))) {
			todo 'astray' $node_name $server $domain_name
		}
	}
	# The controller may be on its way up.
	if (-not (until_true 60 { Test-ComputerSecureChannel })) {
		todo 'no-controller' (@(domain_controllers) -join ' ')
	}
}

# Windows keeps this key from the moment it joins until it has restarted.
function join_waits {
	return ([Microsoft.Win32.Registry]::LocalMachine.OpenSubKey('SYSTEM\CurrentControlSet\Services\Netlogon\JoinDomain') -ne $null)
}

# Waiting cures no denied access (5), wrong password (86, 1323, 1326), expired, disabled or locked account (1330, 1331,
# 1909) or wrong clock (1398). Add-Computer gives no code, only Windows' translated text for it.
function join_is_hopeless($message) {
	return [bool]@(5, 86, 1323, 1326, 1330, 1331, 1398, 1909 | Where-Object -FilterScript {
		$message.Contains((New-Object -TypeName ComponentModel.Win32Exception -ArgumentList $_).Message)
	})
}

# A new domain answers queries some minutes before it can create accounts.
function join_domain($who) {
	$clock = [Diagnostics.Stopwatch]::StartNew()
	while ($true) {
		try {
			Add-Computer -DomainName $domain_name -Credential $who -Force
			return
		} catch {
			$message = $_.Exception.Message
		}
		if ((join_is_hopeless $message) -or ($clock.Elapsed.TotalSeconds -ge 600)) {
			hint 'windows-error' $message
			join_log
			fail 'refused' $node_name
		}
		[Console]::Out.WriteLine($message)
		[Threading.Thread]::Sleep(10000)
	}
}

# Names are asked of the domain alone: a router that answers too sends half of the questions astray.
function Apply {
	if ($node_dc -ne 'none') {
		return
	}
	$controllers = @(domain_controllers)
	if ($controllers.Count -eq 0) {
		fail 'no-controller' $domain_name
	}
	$card = domain_card
	was 'dns' ((domain_resolvers $card) -join ' ')
	Set-DnsClientServerAddress -InterfaceAlias $card -ServerAddresses $controllers
	domain_route $controllers
	$joins = -not (domain_system).PartOfDomain
	if ($joins) {
		join_domain (credential (domain_administrator) (safe_secret 'domain.admin' 'no-secret'))
	}
	if ($joins -or (join_waits)) {
		reboot
	}
}

# Windows keeps the true reason of a refusal in a file.
function join_log {
	$log = [IO.Path]::Combine([Environment]::GetEnvironmentVariable('windir'), 'debug', 'NetSetup.LOG')
	if ([IO.File]::Exists($log)) {
		$lines = [IO.File]::ReadAllLines($log)
		foreach ($line in $lines[([Math]::Max(0, ($lines.Count - 12)))..($lines.Count - 1)]) {
			[Console]::Out.WriteLine($line)
		}
	}
}

function Undo {
	if (-not (domain_system).PartOfDomain) {
		return
	}
	$who = credential (domain_administrator) (safe_secret 'domain.admin' 'no-secret')
	Remove-Computer -UnjoinDomainCredential $who -WorkgroupName 'WORKGROUP' -Force
	domain_unroute
	$before = @(([string](was_get 'dns')).Trim().Split(' ') | Where-Object -FilterScript { $_ -ne '' })
	if ($before.Count -gt 0) {
		Set-DnsClientServerAddress -InterfaceAlias (domain_card) -ServerAddresses $before
	} else {
		Set-DnsClientServerAddress -InterfaceAlias (domain_card) -ResetServerAddresses
	}
	was_drop
	reboot
}
