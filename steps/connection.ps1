# The probes of `doctor --windows` that run in an ordinary session. backends/ssh/wincheck.c appends the call of one.
$bascule_lifetime.CancelAfter(10000)

function probe_text { 'text=éàç€ ' + $bascule_secrets['probe'] }

# A cmdlet's error ends nothing, and goes to the standard error. This cmdlet loads no module, which could be slow.
function probe_error { Get-Job -Name 'bascule<probe>' }

function probe_overlap {
	[Threading.Thread]::Sleep(1000)
	'done=yes'
}

# Receives data as an upload does, but into memory.
function probe_stream($bytes) {
	$bascule_lifetime.CancelAfter(25000)
	'waiting=yes'
	$data = [Text.Encoding]::ASCII.GetBytes((bascule_frame $bytes))
	[BitConverter]::ToString([Security.Cryptography.SHA256]::Create().ComputeHash($data))
}

function probe_lifetime {
	'waiting=yes'
	$bascule_lifetime.CancelAfter(500)
	[Threading.Thread]::Sleep(8000)
}

# Stands for a cmdlet that hangs.
function probe_hang($ms) {
	$bascule_lifetime.CancelAfter([int]$ms)
	'process=' + [Diagnostics.Process]::GetCurrentProcess().Id
	'waiting=yes'
	[Threading.Thread]::Sleep([int]$ms)
}

function probe_process($id) {
	foreach ($try in 1..25) {
		$running = @([Diagnostics.Process]::GetProcessesByName('powershell') |
			ForEach-Object -Process { $_.Id })
		if ($running -notcontains $id) {
			return 'process=ends'
		}
		[Threading.Thread]::Sleep(200)
	}
	'process=stays'
}

# Runs a task of SYSTEM as a job does. It has no trigger, and lies in the root so that no folder is left.
function probe_job {
	$bascule_lifetime.CancelAfter(90000)
	$global:ErrorActionPreference = 'Stop'
	$encoded = [Convert]::ToBase64String([Text.Encoding]::Unicode.GetBytes('exit 75'))
	$action = New-ScheduledTaskAction -Execute 'powershell.exe' `
		-Argument ('-NoLogo -NoProfile -NonInteractive -ExecutionPolicy Bypass -EncodedCommand ' + $encoded)
	$settings = New-ScheduledTaskSettingsSet -AllowStartIfOnBatteries -DontStopIfGoingOnBatteries `
		-Priority 5 -ExecutionTimeLimit ([TimeSpan]::FromSeconds(60))
	$system = New-ScheduledTaskPrincipal -UserId 'S-1-5-18' -LogonType ServiceAccount -RunLevel Highest
	$name = 'bascule-doctor-' + $bascule_session
	bascule_uninterrupted {
		$null = Register-ScheduledTask -TaskName $name -TaskPath '\' -Action $action -Settings $settings `
			-Principal $system
		try {
			$null = Start-ScheduledTask -TaskName $name -TaskPath '\'
			$result = probe_job_result $name 15
		} finally {
			Unregister-ScheduledTask -TaskName $name -TaskPath '\' -Confirm:$false
		}
		'result=' + $result
	}
}

# 267009 is running, 267011 is not begun yet, and 267045 is queued.
function probe_job_result($name, $seconds) {
	$clock = [Diagnostics.Stopwatch]::StartNew()
	do {
		[Threading.Thread]::Sleep(200)
		$result = (Get-ScheduledTaskInfo -TaskName $name -TaskPath '\').LastTaskResult
	} while ((@(0, 267009, 267011, 267045) -contains $result) -and ($clock.Elapsed.TotalSeconds -lt $seconds))
	$result
}

function probe_cluster {
	$bascule_lifetime.CancelAfter(30000)
	$global:ErrorActionPreference = 'Stop'
	if (-not @(Get-Service |
		Where-Object -FilterScript { ($_.Name -eq 'ClusSvc') -and ($_.Status -eq 'Running') })) {
		return 'cluster=none'
	}
	try {
		$null = Get-ClusterNode
		'cluster=ok'
	} catch {
		'cluster=failed'
	}
}

function probe_profiles($sid) {
	Get-CimInstance -ClassName Win32_UserProfile | Where-Object -FilterScript { $_.SID -eq $sid }
}

# Windows unloads a profile some time after its last process.
function probe_profile_remove($sid) {
	foreach ($try in 1..20) {
		try {
			probe_profiles $sid | ForEach-Object -Process { Remove-CimInstance -InputObject $_ }
			return 'profile=ok'
		} catch {
			[Threading.Thread]::Sleep(1000)
		}
	}
	'profile=left'
}

function probe_account_task($user) {
	$name = 'bascule-doctor-' + $bascule_session
	$text = 'exit (64 + (& {' + ((Get-Command -Name 'task_account_reach').Definition -replace '\t') + "} '" +
		$bascule_secrets['probe.peer'] + "'))"
	$encoded = [Convert]::ToBase64String([Text.Encoding]::Unicode.GetBytes($text))
	$arguments = '-NoLogo -NoProfile -NonInteractive -ExecutionPolicy Bypass -EncodedCommand ' + $encoded
	task_register_user '\' $name $arguments 90 $user
	try {
		$null = Start-ScheduledTask -TaskName $name -TaskPath '\'
		probe_job_result $name 90
	} finally {
		Unregister-ScheduledTask -TaskName $name -TaskPath '\' -Confirm:$false
	}
}

# Runs a task with the domain's password as a job does (lib/task.ps1), and removes the profile that it may have made.
# It tries the password once. A failure is Windows' error number.
function probe_account {
	$bascule_lifetime.CancelAfter(180000)
	$global:ErrorActionPreference = 'Stop'
	$user = [string]$bascule_secrets['task.user']
	if ($user -like '*\Administrator') {
		$user = task_administrator $user
	}
	try {
		$account = New-Object -TypeName Security.Principal.NTAccount -ArgumentList $user
		$sid = $account.Translate([Security.Principal.SecurityIdentifier]).Value
	} catch {
		return 'task=1332'
	}
	$had_profile = @(probe_profiles $sid).Count -gt 0
	bascule_uninterrupted {
		try {
			$result = [long](probe_account_task $user)
		} catch {
			$result = [long]$_.Exception.GetBaseException().HResult
		}
		if (($result -ge 64) -and ($result -lt 72)) {
			'task=ok'
			foreach ($bit in @{ admin = 1; directory = 2; peer = 4 }.GetEnumerator()) {
				$bit.Key + '=' + @('failed', 'ok')[[int](($result -band $bit.Value) -ne 0)]
			}
		} else {
			'task=' + ($result -band 0xffff)
		}
		if ($had_profile) { 'profile=ok' } else { probe_profile_remove $sid }
	}
}
