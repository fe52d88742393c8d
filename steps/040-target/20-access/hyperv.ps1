function access_target {
	return @(found { Get-IscsiServerTarget } | Where-Object -FilterScript {
		if (by_hand) { [string]$_.TargetIqn -eq $target_iqn } else { $_.TargetName -eq $target_name }
	})
}

# Everybody who may come in: the hypervisors that stay, and the console for its probe.
function access_wanted {
	'IQN:' + $target_console_iqn
	foreach ($row in @(rows $nodes)) {
		if (($row[1].Split(',') -contains 'hypervisor') -and ($row[5] -eq 'present')) {
			'IQN:' + $row[3]
		}
	}
}

function access_have($target) {
	return @($target.InitiatorIds | ForEach-Object -Process { [string]$_ })
}

# The members of a portal are not documented. Without them no portal is reported as open beyond need.
function access_portals {
	$portals = @((Get-IscsiTargetServerSetting).Portals)
	if (-not (holds { $portals | ForEach-Object -Process { $_.Enabled, $_.IPEndpoint } })) {
		return $target_portal
	}
	return @($portals | Where-Object -FilterScript { $_.Enabled } |
		ForEach-Object -Process { [string]$_.IPEndpoint.Address })
}

function access_strays { access_portals | Where-Object -FilterScript { $target_portals.Split(' ') -notcontains $_ } }

# All targets of a server share its portals.
function access_is_alone {
	$foreign = @(Get-IscsiServerTarget | Where-Object -FilterScript { $_.TargetName -ne $target_name })
	return ($foreign.Count -eq 0) -and (@(rows $node_portals).Count -eq 1)
}

function access_closed { (proof_get 'closed-portals').Split(' ') -ne '' }

function access_is_wanted($address) {
	($cluster_isolate -eq 'no') -or ($target_portals.Split(' ') -contains $address)
}

# Windows may refuse to change an IPv6 portal.
function access_set_portal($address, [bool]$enable) {
	try {
		Set-IscsiTargetServerSetting -IP $address -Enable $enable
	} catch {
		if (-not $address.Contains(':')) {
			throw
		}
		[Console]::Out.WriteLine($address + ': ' + $_.Exception.Message)
	}
}

function access_close_strays {
	foreach ($link in @(found { Get-NetTCPConnection -LocalPort $target_port -State Established })) {
		if (@(access_strays) -contains $link.LocalAddress) {
			fail 'would-cut' $link.LocalAddress
		}
	}
	foreach ($address in @(access_strays)) {
		if (@(access_closed) -notcontains $address) {
			proof_put 'closed-portals' ((proof_get 'closed-portals') + ' ' + $address)
		}
		access_set_portal $address $false
	}
}

# Those that this step has closed, and that the condition chooses.
function access_reopen([scriptblock]$condition) {
	foreach ($address in @(access_closed | Where-Object -FilterScript $condition)) {
		access_set_portal $address $true
	}
}

# What is open beyond need may serve others, so it is only a warning; a trainee was asked to close it.
function access_too_open($id, $what) {
	if (by_hand) {
		todo $id $what
	}
	warn $id $what
}

function Check {
	$target = @(access_target)
	if ($target.Count -eq 0) {
		todo 'no-target' $target_name
	}
	if ([string]$target[0].TargetIqn -ne $target_iqn) {
		todo 'no-target' $target_name
	}
	$have = @(access_have $target[0])
	if ($have -contains 'IQN:*') {
		access_too_open 'open-door' $target_name
	}
	foreach ($initiator in @(access_wanted)) {
		if ($have -notcontains $initiator) {
			todo 'no-entry' $initiator
		}
	}
	if ([bool]$target[0].EnableChap -ne ($target_chap_user -ne '')) {
		todo 'chap-differs' $target_name
	}
	if (($task_undo -ne 'yes') -and -not (by_hand) -and (chap_differs 'target')) {
		todo 'other-password' $target_name
	}
	if (by_hand) {
		foreach ($initiator in @($have | Where-Object -FilterScript { @(access_wanted) -notcontains $_ })) {
			todo 'stranger' $initiator
		}
		if (@(access_portals) -notcontains $target_portal) {
			todo 'no-portal' $target_portal
		}
	}
	foreach ($address in @(access_strays)) {
		if ($address.Contains(':') -and ((by_hand) -or (@(access_closed) -contains $address))) {
			warn 'ipv6-portal' $address $target_port
			continue
		}
		if (($cluster_isolate -eq 'yes') -and ($task_undo -ne 'yes') -and (access_is_alone)) {
			todo 'stray-portal' $address
		}
		access_too_open 'stray-portal' $address
	}
	foreach ($address in @(access_closed)) {
		if ((access_is_wanted $address) -and (@(access_portals) -notcontains $address)) {
			todo 'no-portal' $address
		}
	}
	$listens = @(found { Get-NetTCPConnection -LocalPort $target_port -State Listen })
	if ($listens.Count -eq 0) {
		todo 'silent' ($target_portal + ':' + $target_port)
	}
}

function Apply {
	if (@(access_target).Count -eq 0) {
		$null = New-IscsiServerTarget -TargetName $target_name
	}
	Set-IscsiServerTarget -TargetName $target_name -TargetIqn $target_iqn
	$new = @(access_have @(access_target)[0]).Count -eq 0
	access_reopen { access_is_wanted $_ }
	if ((($cluster_isolate -eq 'yes') -or ($new -and ($cluster_isolate -eq ''))) -and (access_is_alone)) {
		access_close_strays
	}
	$wanted = @(@(access_have @(access_target)[0]) + @(access_wanted))
	$ids = @($wanted | ForEach-Object -Begin { $seen = @{} } -Process {
		if (-not $seen.ContainsKey($_)) {
			$seen[$_] = $true
			$_
		}
	})
	if ($target_chap_user -ne '') {
		$chap = credential $target_chap_user (safe_secret ('chap.' + $target_name) 'no-secret')
		Set-IscsiServerTarget -TargetName $target_name -InitiatorIds $ids -EnableChap $true -Chap $chap
		chap_record 'target'
	} else {
		Set-IscsiServerTarget -TargetName $target_name -InitiatorIds $ids -EnableChap $false
	}
}

function Undo {
	$target = @(access_target)
	if ($target.Count -eq 0) {
		return
	}
	access_reopen { $true }
	proof_drop 'closed-portals'
	$leaving = @(access_wanted)
	$rest = @((access_have $target[0]) | Where-Object -FilterScript { $leaving -notcontains $_ })
	if (($rest.Count -eq 0) -and (@($target[0].LunMappings).Count -eq 0)) {
		Remove-IscsiServerTarget -TargetName $target_name
	} else {
		Set-IscsiServerTarget -TargetName $target_name -InitiatorIds $rest
	}
}
