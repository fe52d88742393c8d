function Check {
	$system = domain_system
	if ([int]$system.DomainRole -lt 4) {
		todo 'new-domain' $domain_name $node_name
	}
	if ([string]$system.Domain -ne $domain_name) {
		fail 'other-domain' $system.Domain $domain_name
	}
	domain_wait
	if (domain_lacks_forwarder) {
		todo 'forwarder' $domain_forwarder
	}
}

# The built-in administrator, by what it is: its name is translated. It becomes the domain's.
function create_password {
	$all = @(local_administrator)
	$password = secret 'domain.admin'
	if ([string]$password -eq '') {
		fail 'no-secret'
	}
	([ADSI]('WinNT://./' + $all[0].Name + ',user')).SetPassword($password)
}

function Apply {
	if (domain_lacks_forwarder) {
		Set-DnsServerForwarder -IPAddress $domain_forwarder
	}
	if ([int](domain_system).DomainRole -ge 4) {
		return
	}
	domain_change_role {
		create_password
		Set-DnsClientServerAddress -InterfaceAlias (domain_card) -ServerAddresses @($node_address)
		Install-ADDSForest -DomainName $domain_name -DomainNetbiosName $domain_netbios -InstallDns -SafeModeAdministratorPassword (safe_secret 'domain.admin' 'no-secret') -NoRebootOnCompletion -Force
		domain_admit_logins
	}
}

# With the last controller the directory goes, and every account in it.
function Undo {
	if ([int](domain_system).DomainRole -lt 4) {
		return
	}
	domain_change_role {
		Uninstall-ADDSDomainController -LastDomainControllerInDomain -RemoveApplicationPartitions -LocalAdministratorPassword (safe_secret 'domain.admin' 'no-secret') -NoRebootOnCompletion -Force
	}
}
