# w32tm answers in the machine's language; the registry does not. A group policy wins over what is set here.
function clock_setting($name) {
	return [string][Microsoft.Win32.Registry]::GetValue('HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\W32Time\Parameters', $name, '')
}

# As a join leaves it, or with a controller named by hand.
function clock_follows {
	if ((clock_setting 'Type') -ne 'NTP') {
		return @('NT5DS', 'AllSync') -contains (clock_setting 'Type')
	}
	$peers = @((clock_setting 'NtpServer') -split '[ ,]' | ForEach-Object -Process { $_; $_.Split('.')[0] })
	return @(rows $nodes | Where-Object -FilterScript {
		($_[1].Split(',') -contains 'dc') -and (($peers -contains $_[0]) -or ($peers -contains $_[4]))
	}).Count -gt 0
}

function Check {
	if ($task_undo -eq 'yes') {
		if ((was_get 'type') -eq $null) {
			todo 'source' $node_name
		}
	} elseif (-not (clock_follows)) {
		todo 'source' $node_name
	} elseif (-not (service_runs 'W32Time')) {
		todo 'no-service' $node_name
	}
}

function Apply {
	Set-Service -Name W32Time -StartupType Automatic
	Start-Service -Name W32Time
	if (-not (clock_follows)) {
		was 'type' (clock_setting 'Type')
		run_program { & w32tm.exe /config /syncfromflags:domhier /update }
	}
}

function Undo {
	switch (was_get 'type') {
		'NTP' { run_program { & w32tm.exe /config /syncfromflags:manual /update } }
		'NoSync' { run_program { & w32tm.exe /config /syncfromflags:no /update } }
	}
	was_drop
}
