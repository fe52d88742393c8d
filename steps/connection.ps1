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
			$result = probe_job_result $name
		} finally {
			Unregister-ScheduledTask -TaskName $name -TaskPath '\' -Confirm:$false
		}
		'result=' + $result
	}
}

function probe_job_result($name) {
	$clock = [Diagnostics.Stopwatch]::StartNew()
	do {
		[Threading.Thread]::Sleep(200)
		$result = (Get-ScheduledTaskInfo -TaskName $name -TaskPath '\').LastTaskResult
	} while (($result -ne 75) -and ($clock.Elapsed.TotalSeconds -lt 15))
	$result
}
