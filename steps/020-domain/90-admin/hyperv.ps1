# NETBIOS\user, as net.exe lists it.
function admin_account {
	$name = New-Object -TypeName Security.Principal.NTAccount -ArgumentList ($domain_user + '@' + $domain_name)
	return $name.Translate([Security.Principal.SecurityIdentifier]).Translate([Security.Principal.NTAccount]).Value
}

function admin_is_member {
	$group = admin_group
	$lines = @(run_program { & net.exe localgroup $group } | ForEach-Object -Process { ([string]$_).Trim() })
	return ($lines -contains (admin_account))
}

function Check {
	if (($task_undo -eq 'yes') -and ((was_get 'added') -eq $null)) {
		todo 'no-admin' $node_name $domain_user
	}
	if (-not (domain_system).PartOfDomain -or -not (holds { admin_account }) -or -not (admin_is_member)) {
		todo 'no-admin' $node_name $domain_user
	}
}

function Apply {
	if (admin_is_member) {
		return
	}
	$group = admin_group
	$account = admin_account
	was 'added' 'yes'
	run_program { & net.exe localgroup $group $account /add }
}

function Undo {
	if (((was_get 'added') -ne $null) -and (admin_is_member)) {
		$group = admin_group
		$account = admin_account
		run_program { & net.exe localgroup $group $account /delete }
	}
	was_drop
}
