# What the steps of the domain share.

function domain_system {
	return Get-CimInstance -ClassName Win32_ComputerSystem
}

# The card that this machine is managed by.
function domain_card {
	$found = @(found { Get-NetIPAddress -IPAddress $node_address })
	if ($found.Count -eq 0) {
		fail 'no-address' $node_address
	}
	return [string]$found[0].InterfaceAlias
}

function domain_resolvers($card) {
	return @((Get-DnsClientServerAddress -InterfaceAlias $card -AddressFamily IPv4).ServerAddresses)
}

# The domain's administrator was the built-in one of its first controller: called as here, where all speak one language.
function domain_administrator {
	foreach ($account in @(local_administrator)) {
		return ($account.Name + '@' + $domain_name)
	}
	# A controller has no local accounts. Its own account gives the domain's SID.
	$machine = New-Object -TypeName Security.Principal.NTAccount `
		-ArgumentList ($domain_name + '\' + [Environment]::MachineName + '$')
	$sid = $machine.Translate([Security.Principal.SecurityIdentifier]).AccountDomainSid.Value
	$administrator = New-Object -TypeName Security.Principal.SecurityIdentifier -ArgumentList ($sid + '-500')
	return ($administrator.Translate([Security.Principal.NTAccount]).Value.Split('\')[1] + '@' + $domain_name)
}

# The controllers that stay, without this machine.
function domain_controllers {
	return @(rows $nodes | Where-Object -FilterScript {
		($_[1].Split(',') -contains 'dc') -and ($_[5] -eq 'present') -and ($_[0] -ne $node_name)
	} | ForEach-Object -Process { $_[4] })
}

# Directory, Kerberos and names come up one after the other, minutes after a boot.
function domain_serves {
	foreach ($name in @('NTDS', 'Kdc', 'DNS', 'Netlogon', 'ADWS')) {
		$service = @(found { Get-Service -Name $name })
		if (($service.Count -eq 0) -or ([string]$service[0].Status -ne 'Running')) {
			return $false
		}
	}
	return (holds { Get-ADDomain })
}

function domain_wait {
	if ([int](domain_system).DomainRole -lt 4) {
		todo 'silent'
	}
	if (-not (until_true 100 { domain_serves })) {
		todo 'silent'
	}
}

# Forwarders are a setting of each DNS server, and are not replicated.
function domain_lacks_forwarder {
	return ($domain_forwarder -ne '') -and
		(@((Get-DnsServerForwarder).IPAddress | ForEach-Object -Process { [string]$_ }) -notcontains
			$domain_forwarder)
}

# A DNS server registers every address that it listens on, so it must not listen on the storage network.
function domain_stray_addresses {
	return @((Get-DnsServerSetting -All).ListeningIPAddress | ForEach-Object -Process { [string]$_ } |
		Where-Object -FilterScript { ($_ -ne $node_address) -and ($_ -notmatch '^127\.|:') })
}

function domain_check_listening {
	foreach ($address in @(domain_stray_addresses)) {
		todo 'listens' $node_name $address
	}
}

# Makes the DNS server listen on the management address alone.
function domain_limit_listening {
	if (@(domain_stray_addresses).Count -eq 0) {
		return
	}
	$setting = Get-DnsServerSetting -All
	$setting.ListeningIPAddress = @($node_address)
	Set-DnsServerSetting -InputObject $setting
	Restart-Service -Name DNS -Force
	if ([int](domain_system).DomainRole -ge 4) {
		$null = until_true 120 { holds { Get-DnsServerZone -Name $domain_name } }
	}
}

# Between a promotion and its restart, a new login needs Netlogon. The restart must go ahead even if that fails.
function domain_admit_logins { $null = holds { Start-Service -Name Netlogon } }

# A promotion or demotion shows only after the restart, and is refused a second time: where the console was lost
# before that restart, the restart is all that is left to do.
function domain_change_role([scriptblock]$change) {
	if ((proof_get 'role-changed') -ne (boot_name)) {
		& $change
		proof_put 'role-changed' (boot_name)
	}
	reboot
}

# --- other DNS servers ---
# Windows asks the servers of all NICs, and IPv6 ones first. A router that announces itself as one does not know the
# domain. A rule of the Name Resolution Policy Table then sends the domain's names to the right servers.

function domain_rules { Get-DnsClientNrptRule | Where-Object -FilterScript { $_.Comment -eq 'bascule' } }

# Windows lists fec0:0:0:ffff::1 to 3 for a NIC that has no IPv6 server.
function domain_other_resolvers($servers) {
	Get-DnsClientServerAddress | ForEach-Object -Process { $_.ServerAddresses } | Where-Object -FilterScript {
		$_ -and ($servers -notcontains $_) -and ($_ -notmatch '^(fec0:0:0:ffff::|127\.|::1$)')
	}
}

function domain_ruled {
	domain_rules | ForEach-Object -Process { $_.NameServers } | ForEach-Object -Process { [string]$_ }
}

# Returns a server that would be asked for the domain's names in place of these.
function domain_astray($servers) {
	$ruled = @(domain_ruled)
	if ($ruled.Count -eq 0) {
		domain_other_resolvers $servers
	} elseif (($ruled -join ' ') -ne ($servers -join ' ')) {
		$ruled -join ' '
	}
}

function domain_unroute { domain_rules | ForEach-Object -Process { Remove-DnsClientNrptRule -Name $_.Name -Force } }

function domain_route($servers) {
	if (domain_astray $servers) {
		domain_unroute
		Add-DnsClientNrptRule -Namespace @($domain_name, ('.' + $domain_name)) -NameServers $servers `
			-Comment 'bascule'
	}
}
