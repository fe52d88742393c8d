$time_limit = 60

# This clock minus the console's, in seconds.
function time_offset {
	$epoch = New-Object -TypeName DateTime -ArgumentList @(1970, 1, 1, 0, 0, 0, [DateTimeKind]::Utc)
	$now = (Get-CimInstance -ClassName Win32_OperatingSystem).LocalDateTime.ToUniversalTime()
	return [long]($now - $epoch).TotalSeconds - [long]$task_now
}

function time_service {
	return Get-Service -Name W32Time
}

# w32tm answers in the machine's language, but its first number is the leap indicator (3: not synchronized), and its
# first hexadecimal one the reference (4C4F434C: the local clock).
function time_is_synchronized {
	if ([string](time_service).Status -ne 'Running') {
		return $false
	}
	$status = @(run_program { & w32tm.exe /query /status }) -join ' '
	return ($status -match '^[^:]*:\s*[0-2].*?\b0x([0-9A-F]{8})\b') -and
		(@('00000000', '4C4F434C') -notcontains $Matches[1])
}

# True if the clock is off, and nothing speaks for it against the admin host's. Warns of an offset that stays.
function time_is_wrong($offset) {
	if ([Math]::Abs($offset) -le $time_limit) {
		return $false
	}
	if (by_hand) {
		return $true
	}
	if (time_is_synchronized) {
		warn 'admin-clock' $node_name $offset
	} elseif ((cluster_runs) -or (Get-CimInstance -ClassName Win32_ComputerSystem).PartOfDomain) {
		warn 'undecided' $node_name $offset
	} else {
		return $true
	}
	return $false
}

function Check {
	$offset = time_offset
	value 'node.clock' $offset
	if ([string](time_service).Status -ne 'Running') {
		warn 'no-source' $node_name
	}
	if (time_is_wrong $offset) {
		todo 'off' $node_name $offset $time_limit
	}
}

function Apply {
	refuse_clone
	$offset = time_offset
	if (time_is_wrong $offset) {
		was 'offset' $offset
		$null = Set-Date -Adjust ([TimeSpan]::FromSeconds(-$offset))
		hint 'set' $node_name $offset
	}
	Set-Service -Name W32Time -StartupType Automatic
	Start-Service -Name W32Time
}
