function find_servers {
	return @(([string]$domain_servers).Split(' ') | Where-Object -FilterScript { $_ -ne '' })
}

# DNS servers that find the domain are left alone, unless this step set them and the cluster file now names others.
function find_outdated {
	$wanted = @(find_servers | Where-Object -FilterScript { -not $_.Contains(':') }) -join ' '
	return ($wanted -ne '') -and ((was_get 'dns') -ne $null) -and
		((@(domain_resolvers (domain_card)) -join ' ') -ne $wanted)
}

# The rule would keep the servers that the owner has since replaced on the NIC.
function find_rule_is_stale {
	$servers = @(domain_resolvers (domain_card))
	return (@(find_servers).Count -eq 0) -and $servers -and (domain_rules) -and (domain_astray $servers)
}

function find_set($text) {
	$servers = @(([string]$text).Trim().Split(' ') | Where-Object -FilterScript { $_ -ne '' })
	if ($servers.Count -gt 0) {
		Set-DnsClientServerAddress -InterfaceAlias (domain_card) -ServerAddresses $servers
	} else {
		Set-DnsClientServerAddress -InterfaceAlias (domain_card) -ResetServerAddresses
	}
}

function Check {
	if ($task_undo -eq 'yes') {
		if (((was_get 'dns') -eq $null) -and -not (domain_rules)) {
			todo 'servers' $node_name $domain_servers
		}
		return
	}
	if (find_outdated) {
		todo 'servers' $node_name $domain_servers
	}
	if (find_rule_is_stale) {
		todo 'servers' $node_name (@(domain_resolvers (domain_card)) -join ' ')
	}
	$controllers = @(dns_controllers $domain_name)
	if ($controllers.Count -eq 0) {
		if ((@(find_servers).Count -gt 0) -and ((was_get 'dns') -eq $null)) {
			todo 'servers' $node_name $domain_servers
		}
		todo 'not-found' $node_name $domain_name
	}
	value 'node.controller' $controllers[0]
}

function find_works { until_true 10 { @(dns_controllers $domain_name).Count -gt 0 } }

# Without servers in the cluster file, the NIC's IPv4 servers may know the domain, behind a router's IPv6 one.
function Apply {
	if (-not (find_outdated) -and -not (find_rule_is_stale) -and (@(dns_controllers $domain_name).Count -gt 0)) {
		return
	}
	$first = (was_get 'dns') -eq $null
	$before = @(domain_resolvers (domain_card)) -join ' '
	$ruled, $servers = @(domain_ruled), @(find_servers)
	if ($servers.Count -gt 0) {
		was 'dns' $before
		find_set $domain_servers
	} elseif ($before) {
		$servers = $before.Split(' ')
	} else {
		fail 'not-found' $node_name $domain_name
	}
	domain_route $servers
	if (find_works) {
		return
	}
	# Neither wrong servers nor controllers that are down may leave the node without the DNS that it had.
	if (@(find_servers).Count -gt 0) {
		find_set $before
	}
	if ($ruled) {
		domain_route $ruled
	} else {
		domain_unroute
	}
	if (@(find_servers).Count -eq 0) {
		fail 'not-found' $node_name $domain_name
	}
	if ($first) {
		was_drop
	}
	fail 'wrong-servers' $node_name $domain_name $domain_servers
}

function Undo {
	domain_unroute
	if ((was_get 'dns') -ne $null) {
		find_set (was_get 'dns')
		was_drop
	}
}
