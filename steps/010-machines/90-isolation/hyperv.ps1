$isolation_mark = "# Added by bascule (machines/isolation).`r`n"

function isolation_path { [Environment]::GetFolderPath('CommonApplicationData') + '\ssh\sshd_config' }

function isolation_text {
	if ([IO.File]::Exists((isolation_path))) {
		return [IO.File]::ReadAllText((isolation_path))
	}
	return ''
}

function isolation_is_ours { (isolation_text).Contains($isolation_mark) }

# Also the timer's command. Open sessions outlast the service.
function isolation_load($source, $path) {
	[IO.File]::WriteAllText($path, [IO.File]::ReadAllText($source))
	Restart-Service -Name sshd -Force
}

# The rollback also opens SSH on the other addresses again.
function isolation_write($text, [scriptblock]$filter) {
	$before, $after = (proof_file 'sshd-before'), (proof_file 'sshd-after')
	$changes = $text -cne (isolation_text)
	if ($changes) {
		$null = (put_file $before (isolation_text)), (put_file $after $text)
	}
	# An interrupted run may have written the file, and not restarted the server.
	$loads = $changes -or ((rollback_is_armed) -and [IO.File]::Exists($after) -and
		([IO.File]::ReadAllText($after) -ceq $text))
	rollback_arm 120 (@('Remove-NetFirewallRule -Name bascule-ssh-elsewhere') +
		@(if ($loads) { function_command 'isolation_load' @($before, (isolation_path)) }))
	rollback_on_error {
		& $filter
		if ($loads) {
			isolation_load $after (isolation_path)
		}
	}
}

function isolation_original { (isolation_text) -replace ([regex]::Escape($isolation_mark) + '.*\n') }

function isolation_is_set { (isolation_is_ours) -or (firewall_rule 'bascule-ssh-elsewhere') }

# Returns why SSH admits ordinary users: open, advised or ssh-unknown. A restriction of the owner's stays, and so does
# that of Windows Server 2025.
function isolation_logins {
	if (((isolation_text) -split '(?m)^\s*Match\s')[0] -match '(?m)^\s*Allow(Groups|Users)\s') {
		return
	}
	if ((isolation_text) -eq '') {
		return 'ssh-unknown'
	}
	if (($cluster_isolate -eq '') -and (Get-CimInstance -ClassName Win32_ComputerSystem).PartOfDomain) {
		return 'advised'
	}
	return 'open'
}

function Check {
	if ($task_undo -eq 'yes') {
		if (-not (isolation_is_set)) {
			todo 'open' $node_name
		}
		return
	}
	rollback_check
	if (($cluster_isolate -eq 'no') -and (isolation_is_set)) {
		todo 'unwanted' $node_name
	}
	if ((by_hand) -or ($cluster_isolate -eq 'no')) {
		return
	}
	switch (isolation_logins) {
		'open' { todo 'open' $node_name }
		'advised' { warn 'advised' $node_name }
		'ssh-unknown' { warn 'ssh-unknown' $node_name (isolation_path) }
	}
	if (-not (ssh_ports)) {
		warn 'ssh-other' $node_name
	} elseif (-not (ssh_is_narrow)) {
		todo 'ssh-wide' $node_name $node_address
	}
	if (firewall_is_off) {
		warn 'firewall-off' $node_name
	}
}

function Apply {
	if ($cluster_isolate -eq 'no') {
		Undo
		return
	}
	$line = $isolation_mark + 'AllowGroups "' + (admin_group).ToLowerInvariant() + "`"`r`n"
	isolation_write (@('', $line)[[int]((isolation_logins) -eq 'open')] + (isolation_text)) {
		if (ssh_ports) {
			ssh_narrow
		}
	}
}

function Confirm { rollback_confirm }

function Undo { isolation_write (isolation_original) { firewall_drop 'bascule-ssh-elsewhere' } }
