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

# The portals of all targets that the cluster file gives this server.
function access_kept {
	rows $node_portals | ForEach-Object -Process { -split ($_[2] + ' ' + $_[3]) }
}

function access_is_filtered { (@(firewall_kept 'bascule-iscsi') -join ' ') -eq (@(access_kept) -join ' ') }

# Once this step has closed a portal, the firewall keeps all others closed, also those of later addresses.
function access_filters {
	if (($cluster_isolate -eq 'no') -or ($task_undo -eq 'yes') -or (by_hand)) {
		return $false
	}
	return (firewall_rule 'bascule-iscsi') -or
		((($cluster_isolate -eq 'yes') -or (access_closed)) -and (access_is_alone))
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

function access_must_not_cut {
	foreach ($link in @(found { Get-NetTCPConnection -LocalPort $target_port -State Established })) {
		$address = [string]$link.LocalAddress
		if ((@(access_kept) -notcontains $address) -and (@(access_portals) -contains $address)) {
			fail 'would-cut' $address
		}
	}
}

function access_close_strays {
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
	target_await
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
	if ((access_filters) -and -not (access_is_filtered)) {
		todo 'unfiltered' $target_port (@(access_kept) -join ' ')
	}
	if (($cluster_isolate -eq 'no') -and ($task_undo -ne 'yes') -and (firewall_rule 'bascule-iscsi')) {
		todo 'filtered' $target_port
	}
	foreach ($address in @(access_strays)) {
		$refused = $address.Contains(':') -and ((by_hand) -or (@(access_closed) -contains $address))
		if (-not $refused -and ($cluster_isolate -eq 'yes') -and ($task_undo -ne 'yes') -and
			(access_is_alone)) {
			todo 'stray-portal' $address
		}
		if ((access_filters) -and (@(access_kept) -notcontains $address) -and -not (firewall_is_off)) {
			continue
		}
		if ($refused) {
			warn 'ipv6-portal' $address $target_port
		} else {
			access_too_open 'stray-portal' $address
		}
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
	target_await
	if (@(access_target).Count -eq 0) {
		$null = New-IscsiServerTarget -TargetName $target_name
	}
	Set-IscsiServerTarget -TargetName $target_name -TargetIqn $target_iqn
	$new = @(access_have @(access_target)[0]).Count -eq 0
	access_reopen { access_is_wanted $_ }
	$closes = (($cluster_isolate -eq 'yes') -or ($new -and ($cluster_isolate -eq ''))) -and (access_is_alone)
	if ($closes -or (access_filters)) {
		access_must_not_cut
		firewall_block 'bascule-iscsi' $target_port @(access_kept)
	} else {
		firewall_drop 'bascule-iscsi'
	}
	if ($closes) {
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
	firewall_drop 'bascule-iscsi'
	$leaving = @(access_wanted)
	$rest = @((access_have $target[0]) | Where-Object -FilterScript { $leaving -notcontains $_ })
	if (($rest.Count -eq 0) -and (@($target[0].LunMappings).Count -eq 0)) {
		Remove-IscsiServerTarget -TargetName $target_name
	} else {
		Set-IscsiServerTarget -TargetName $target_name -InitiatorIds $rest
	}
}
