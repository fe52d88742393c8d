# Windows keeps this key from the moment it joins until it has restarted.
function member_waits {
	$key = 'SYSTEM\CurrentControlSet\Services\Netlogon\JoinDomain'
	return ([Microsoft.Win32.Registry]::LocalMachine.OpenSubKey($key) -ne $null)
}

function member_credential {
	return (credential ($domain_user + '@' + $domain_name) (safe_secret 'domain.admin' 'no-secret'))
}

# The GUID of the computer account with this node's name, anywhere in the domain, or '' if there is none.
function member_account {
	$user = $domain_user + '@' + $domain_name
	$root = [Activator]::CreateInstance([DirectoryServices.DirectoryEntry],
		[object[]]@([string]('LDAP://' + $domain_name), [string]$user, [string](secret 'domain.admin')))
	$search = New-Object -TypeName DirectoryServices.DirectorySearcher `
		-ArgumentList @($root, ('(sAMAccountName=' + $node_name + '$)'))
	$found = $search.FindOne()
	if ($found -eq $null) {
		return ''
	}
	return [Convert]::ToBase64String([byte[]]$found.Properties['objectguid'][0])
}

function Check {
	$system = domain_system
	if (-not $system.PartOfDomain -or (($task_undo -eq 'yes') -and ((was_get 'joined') -eq $null))) {
		todo 'no-member' $node_name $domain_name
	}
	if ($task_undo -eq 'yes') {
		return
	}
	if ([string]$system.Domain -ne $domain_name) {
		fail 'other-domain' $node_name $system.Domain $domain_name
	}
	if (member_waits) {
		todo 'unrestarted' $node_name
	}
	rollback_check
	if (-not (until_true 60 { Test-ComputerSecureChannel })) {
		fail 'no-trust' $node_name $domain_name
	}
}

# Leaving a domain does not delete the account, so its GUID is recorded where an undo keeps it.
function member_join {
	$who = member_credential
	try {
		$account = member_account
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
		fail 'no-login' $node_name $domain_name $domain_user
	}
	if (($account -ne '') -and (@($account, 'inherited') -cnotcontains (proof_get 'domain-account'))) {
		fail 'taken' $node_name $domain_name
	}
	was 'joined' 'yes'
	try {
		if ([string]$domain_ou -ne '') {
			Add-Computer -DomainName $domain_name -Credential $who -OUPath $domain_ou -Force
		} else {
			Add-Computer -DomainName $domain_name -Credential $who -Force
		}
	} catch {
		was_drop
		hint 'windows-error' $_.Exception.Message
		fail 'refused' $node_name $domain_name $domain_user
	}
	$null = holds { proof_put 'domain-account' (member_account) }
}

# The timer's command. Unlike Remove-Computer, this method needs no password. It restarts no node that runs a VM.
function member_rollback {
	$null = Invoke-CimMethod -Query 'SELECT * FROM Win32_ComputerSystem' -MethodName 'UnjoinDomainOrWorkgroup' `
		-Arguments @{ FUnjoinOptions = [uint32]0 }
	if (-not @(Get-VM -ErrorAction Stop | Where-Object -FilterScript { $_.State -notmatch '^(Off|Saved)$' })) {
		Restart-Computer -Force
	}
}

# gpupdate may ask whether to restart. One policy that fails does not keep the others from being applied.
function member_wait_for_policies {
	$null = holds { run_program { 'N' | & gpupdate.exe /target:computer /wait:120 } }
}

# A group policy can close SSH. Apply runs again after the restart, and waits for the policies: SSH starts before they
# are applied, so an earlier login would confirm nothing.
function Apply {
	$joined = (domain_system).PartOfDomain
	if (-not $joined -and (rollback_is_armed)) {
		warn 'locked-out' $node_name $domain_name
	} elseif (-not $joined) {
		member_join
		rollback_arm 900 (function_command 'member_rollback' @()) $true
		reboot
	} elseif (member_waits) {
		reboot
	} else {
		member_wait_for_policies
	}
}

function Confirm { rollback_confirm }

function Undo {
	if (((was_get 'joined') -eq $null) -or -not (domain_system).PartOfDomain) {
		return
	}
	Remove-Computer -UnjoinDomainCredential (member_credential) -WorkgroupName 'WORKGROUP' -Force
	warn 'account-left' $node_name
	was_drop
	reboot
}
