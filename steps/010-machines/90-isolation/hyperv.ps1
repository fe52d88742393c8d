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

function isolation_write($text) {
	$before, $after = (proof_file 'sshd-before'), (proof_file 'sshd-after')
	if ($text -cne (isolation_text)) {
		$null = (put_file $before (isolation_text)), (put_file $after $text)
	}
	rollback_arm 120 (function_command 'isolation_load' @($before, (isolation_path)))
	rollback_on_error { isolation_load $after (isolation_path) }
}

function isolation_original { (isolation_text) -replace ([regex]::Escape($isolation_mark) + '.*\n') }

# A restriction of the owner's stays, and so does that of Windows Server 2025.
function Check {
	if ($task_undo -eq 'yes') {
		if (-not (isolation_is_ours)) {
			todo 'open' $node_name
		}
		return
	}
	rollback_check
	if (($cluster_isolate -eq 'no') -and (isolation_is_ours)) {
		todo 'unwanted' $node_name
	}
	$general = ((isolation_text) -split '(?m)^\s*Match\s')[0]
	if ((by_hand) -or ($cluster_isolate -eq 'no') -or ($general -match '(?m)^\s*Allow(Groups|Users)\s')) {
		return
	}
	if ((isolation_text) -eq '') {
		warn 'ssh-unknown' $node_name (isolation_path)
	} elseif (($cluster_isolate -eq '') -and (Get-CimInstance -ClassName Win32_ComputerSystem).PartOfDomain) {
		warn 'advised' $node_name
	} else {
		todo 'open' $node_name
	}
}

function Apply {
	$line = $isolation_mark + 'AllowGroups "' + (admin_group).ToLowerInvariant() + "`"`r`n"
	isolation_write (@($line, '')[[int]($cluster_isolate -eq 'no')] + (isolation_original))
}

function Confirm { rollback_confirm }

function Undo {
	if (isolation_is_ours) {
		isolation_write (isolation_original)
	}
}
