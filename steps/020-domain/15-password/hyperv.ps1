# domain/create leaves this record when it promotes the machine.
function password_domain_is_ours { (proof_get 'role-changed') -ne '' }

# The built-in Administrator, whose name is translated.
function password_account { [string](Get-ADDomain).DomainSID + '-500' }

function Check {
	if ([int](domain_system).DomainRole -lt 4) {
		todo 'no-domain' $domain_name
	}
	if ((by_hand) -or -not (password_domain_is_ours)) {
		return
	}
	domain_wait
	if (-not (Get-ADUser -Identity (password_account) -Properties PasswordNeverExpires).PasswordNeverExpires) {
		todo 'expires' $domain_name
	}
}

function Apply {
	if (password_domain_is_ours) {
		Set-ADUser -Identity (password_account) -PasswordNeverExpires $true
	}
}
