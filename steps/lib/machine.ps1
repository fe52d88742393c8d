# The machine's own identity, and SSH access to it.

# local_administrator
# Returns the built-in administrator's account, whose name is translated. A domain controller has none.
function local_administrator {
	return @(Get-CimInstance -ClassName Win32_UserAccount -Filter 'LocalAccount=True' |
		Where-Object -FilterScript { ([string]$_.SID) -like 'S-1-5-21-*-500' })
}

# machine_sid
# Returns the machine's SID, followed by " joined" in a domain. Returns "none" on a domain controller.
function machine_sid {
	$system = Get-CimInstance -ClassName Win32_ComputerSystem
	if ([int]$system.DomainRole -lt 4) {
		foreach ($account in @(local_administrator)) {
			return ([string]$account.SID -replace '-500$', @('', ' joined')[[int]$system.PartOfDomain])
		}
	}
	return 'none'
}

# refuse_clone
# Fails with a reason if any two nodes have the same SID, so that no machine is changed. If both are in a domain
# already, it only warns, on these two. Reads $node_name and $node_sid_all.
function refuse_clone {
	$seen = @{}
	foreach ($row in @(rows $node_sid_all | Where-Object -FilterScript { $_[1] -like 'S-1-*' })) {
		$sid = $row[1].Split(' ')[0]
		$twin = $seen[$sid]
		$seen[$sid] = $row
		if ($null -eq $twin) {
			continue
		}
		if (($twin[1] -eq $sid) -or ($row[1] -eq $sid)) {
			fail 'same-sid' $twin[0] $row[0]
		}
		if (@($twin[0], $row[0]) -contains $node_name) {
			warn 'same-sid' $twin[0] $row[0]
		}
	}
}

# ssh_sockets STATE
# Returns the SSH server's TCP sockets in that state.
function ssh_sockets($state) {
	$servers = @(Get-CimInstance -ClassName Win32_Process -Filter "Name LIKE 'sshd%'" |
		ForEach-Object -Process { $_.ProcessId })
	return @(found { Get-NetTCPConnection -State $state } |
		Where-Object -FilterScript { $servers -contains $_.OwningProcess })
}

# ssh_ports
# Returns the ports that the SSH server listens on. It has a socket for each family, and one on loopback for each
# port that a session forwards.
function ssh_ports {
	$ports = @{}
	ssh_sockets 'Listen' | Where-Object -FilterScript { [string]$_.LocalAddress -notmatch '^(127\.|::1$)' } |
		ForEach-Object -Process { $ports[[string]$_.LocalPort] = $true }
	return $ports.Keys
}

# ssh_rules
# Returns the owner's enabled firewall rules that let SSH in. They are found by port, since their names vary.
function ssh_rules {
	$ports = @(ssh_ports)
	foreach ($filter in @(found { Get-NetFirewallPortFilter -Protocol TCP })) {
		if (@($filter.LocalPort | Where-Object -FilterScript { $ports -contains $_ }).Count -gt 0) {
			$rules = @(found { Get-NetFirewallRule -AssociatedNetFirewallPortFilter $filter })
			$rules | Where-Object -FilterScript {
				([string]$_.Enabled -eq 'True') -and ([string]$_.Direction -eq 'Inbound') -and
				([string]$_.Action -eq 'Allow') -and ($_.Name -ne 'bascule-ssh')
			}
		}
	}
}

# run_program BLOCK
# Runs a block that calls one program. Throws unless it exits with 0, which PowerShell does not do by itself.
function run_program([scriptblock]$call) {
	& $call
	if ($LASTEXITCODE -ne 0) {
		throw ($call.ToString().Trim() + ': exit code ' + $LASTEXITCODE)
	}
}
