# The names of the VMs that these machines are, or '' if one is no VM. A machine is its addresses with spaces between.
function domains_inside($machines) {
	$names = @()
	foreach ($machine in $machines) {
		$vm = @(rows $vms | Where-Object -FilterScript {
			($_[4] -eq 'present') -and ($_[3] -ne '') -and ($machine.Split(' ') -contains $_[3])
		} | ForEach-Object -Process { $_[0] })
		if ($vm.Count -eq 0) {
			return ''
		}
		$names += $vm[0]
	}
	return ($names -join ' ')
}

function Check {
	$controllers = @(dns_controllers $domain_production |
		ForEach-Object -Process { @(dns_answers $_ 'A' 'IPAddress') -join ' ' } |
		Where-Object -FilterScript { $_ -ne '' })
	if ($controllers.Count -eq 0) {
		warn 'unresolved' $node_name $domain_production
	} elseif ((domains_inside $controllers) -ne '') {
		warn 'all-vms' $domain_production (domains_inside $controllers)
	}
	$servers = @(Get-DnsClientServerAddress -AddressFamily IPv4 | ForEach-Object -Process { $_.ServerAddresses })
	if ((domains_inside $servers) -ne '') {
		warn 'needs-dns' $node_name (domains_inside $servers)
	}
	if ([string](Get-CimInstance -ClassName Win32_ComputerSystem).Domain -eq $domain_production) {
		warn 'needs-member' $node_name $domain_production
	}
}
