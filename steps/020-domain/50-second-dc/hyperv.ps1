function Check {
	if ([int](domain_system).DomainRole -lt 4) {
		todo 'no-controller' $node_name
	}
	domain_wait
	domain_check_listening
	if (domain_lacks_forwarder) {
		todo 'forwarder' $domain_forwarder
	}
	foreach ($partner in @(Get-ADReplicationPartnerMetadata -Target $node_name)) {
		if ([int]$partner.LastReplicationResult -ne 0) {
			todo 'apart' $partner.Partner
		}
	}
}

# Each controller asks the other first, itself second. The step domain/dns removes records of other addresses.
function Apply {
	domain_limit_listening
	if (domain_lacks_forwarder) {
		Set-DnsServerForwarder -IPAddress $domain_forwarder
	}
	if ([int](domain_system).DomainRole -ge 4) {
		return
	}
	$first = @(domain_controllers)
	Set-DnsClientServerAddress -InterfaceAlias (domain_card) -ServerAddresses ($first + $node_address)
	domain_route ($first + $node_address)
	$who = credential (domain_administrator) (safe_secret 'domain.admin' 'no-secret')
	domain_change_role {
		Install-ADDSDomainController -DomainName $domain_name -Credential $who -InstallDns -SafeModeAdministratorPassword (safe_secret 'domain.admin' 'no-secret') -NoRebootOnCompletion -Force
		domain_admit_logins
	}
}

function Undo {
	if ([int](domain_system).DomainRole -lt 4) {
		return
	}
	$who = credential (domain_administrator) (safe_secret 'domain.admin' 'no-secret')
	domain_change_role {
		Uninstall-ADDSDomainController -Credential $who -LocalAdministratorPassword (safe_secret 'domain.admin' 'no-secret') -NoRebootOnCompletion -Force
		domain_unroute
	}
}
