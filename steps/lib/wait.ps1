# Polling, reads with a time limit, and the timer that rolls back a change which has cut the SSH connection.

# until_true SECONDS BLOCK
# Polls five times a second until the block returns true. Returns $false on time-out.
function until_true($seconds, [scriptblock]$question) {
	$clock = [Diagnostics.Stopwatch]::StartNew()
	while (-not (& $question)) {
		if ($clock.Elapsed.TotalSeconds -ge $seconds) {
			return $false
		}
		[Threading.Thread]::Sleep(200)
	}
	return $true
}

# literal TEXTS
# Returns the texts as PowerShell source, for the command of a scheduled task.
function literal($texts) {
	$quoted = @($texts | ForEach-Object -Process { "'" + ([string]$_ -replace "['\u2018-\u201b]", '$0$0') + "'" })
	return '$(' + ($quoted -join ', ') + ')'
}

# function_command NAME ARGUMENTS
# Returns a command that contains the function and calls it. The function must not use any other.
function function_command($name, $arguments) {
	$source = (Get-Command -Name $name).Definition -replace '\t|# .*'
	return '& {' + $source + '} ' + (@($arguments | ForEach-Object -Process { literal $_ }) -join ' ')
}

# modules_command
# Returns the first line of a task. It makes its process look for commands in Windows' own modules first: PowerCLI has
# a Get-VM too. The other folders stay in the path, or each new runspace would insert Program Files before Windows'.
function modules_command {
	"[Environment]::SetEnvironmentVariable('PSModulePath', [IO.Path]::Combine([Environment]::SystemDirectory, " +
		"'WindowsPowerShell\v1.0\Modules') + [IO.Path]::PathSeparator + " +
		"[Environment]::GetEnvironmentVariable('PSModulePath'))"
}

# task_register NAME TRIGGER COMMANDS
# Registers a scheduled task that runs these lines of PowerShell as SYSTEM. A line that fails does not end the task.
function task_register($name, $trigger, $commands) {
	$lines = @(modules_command) + @($commands)
	$encoded = [Convert]::ToBase64String([Text.Encoding]::Unicode.GetBytes(($lines -join "`n") + "`n"))
	$action = New-ScheduledTaskAction -Execute 'powershell.exe' `
		-Argument ('-NoLogo -NoProfile -NonInteractive -ExecutionPolicy Bypass -EncodedCommand ' + $encoded)
	$system = New-ScheduledTaskPrincipal -UserId 'S-1-5-18' -LogonType ServiceAccount -RunLevel Highest
	# Windows takes a UPS for a battery.
	$settings = New-ScheduledTaskSettingsSet -AllowStartIfOnBatteries -DontStopIfGoingOnBatteries `
		-StartWhenAvailable
	$null = Register-ScheduledTask -TaskName $name -TaskPath '\bascule\' `
		-Action $action -Principal $system -Trigger $trigger -Settings $settings -Force
}

# rollback_arm SECONDS COMMAND [RESTARTS]
# Schedules a task that runs the PowerShell text COMMAND once unless rollback_cancel comes first. COMMAND cannot
# use the script's variables. Call it before the first change. A boot runs it too, unless the step itself RESTARTS.
function rollback_arm($seconds, $command, $restarts = $false) {
	$global:rollback_commands = @($command)
	$ran = literal (proof_file 'rollback-ran')
	$triggers = @(New-ScheduledTaskTrigger -Once -At ([DateTime]::Now.AddSeconds($seconds)))
	if (-not $restarts) {
		$triggers += New-ScheduledTaskTrigger -AtStartup
	}
	proof_put 'rollback' $bascule_task
	proof_drop 'rollback-ran'
	$first = "if ([IO.File]::Exists($ran)) { exit }", 'Start-Service -Name vmms -ErrorAction SilentlyContinue'
	task_register 'rollback' $triggers ($first + @($command) + "[IO.File]::WriteAllText($ran, '')")
}

# rollback_on_error BLOCK
# Makes the change after rollback_arm. If it fails, rolls back at once, and fails with Windows' message. A Remove-
# command may find nothing to take back. If any other fails, the timer stays.
function rollback_on_error([scriptblock]$attempt) {
	try {
		& $attempt
	} catch {
		$why = $_.Exception
		$restored = $true
		foreach ($command in $global:rollback_commands) {
			if (-not (holds ([ScriptBlock]::Create($command))) -and ($command -notlike 'Remove-*')) {
				$restored = $false
			}
		}
		if ($restored) {
			$null = rollback_cancel
		}
		if ($why.Data.Contains('bascule')) {
			throw $why
		}
		fail 'change-failed' $node_name $why.Message
	}
}

# rollback_is_armed
# True from this task's rollback_arm until rollback_cancel, also if the timer has run.
function rollback_is_armed { (proof_get 'rollback') -eq $bascule_task }

# rollback_check
# Ends the verb with 7 if an interrupted run has left this task's timer, which would take the change back.
function rollback_check {
	if (rollback_is_armed) {
		todo 'unconfirmed' $node_name
	}
}

# rollback_confirm
# The body of Confirm: cancels the timer, or ends the verb with 7 if it has run. Reads $node_name.
function rollback_confirm {
	if (-not (rollback_cancel)) {
		todo 'rolled-back' $node_name
	}
}

# rollback_cancel
# Removes that task. Returns $false if it has already run.
function rollback_cancel {
	$ran = @(found { Get-ScheduledTaskInfo -TaskName 'rollback' -TaskPath '\bascule\' })
	if ($ran.Count -eq 0) {
		proof_drop 'rollback'
		return $true
	}
	$late = ([long]$ran[0].LastTaskResult -ne 267011)
	Unregister-ScheduledTask -TaskName 'rollback' -TaskPath '\bascule\' -Confirm:$false
	proof_drop 'rollback'
	return (-not $late)
}

# read_begin BLOCK [ARGUMENT]
# Starts a read that may hang, in a runspace of its own. The block cannot use the script's functions or variables.
# It must return plain values: an object loses the properties that its module adds when it leaves that runspace.
# Its modules are loaded before it starts, because runspaces that load modules at the same time fail at random.
function read_begin([scriptblock]$read, $argument) {
	$state = [Management.Automation.Runspaces.InitialSessionState]::CreateDefault2()
	$shell = [PowerShell]::Create()
	$shell.Runspace = [Management.Automation.Runspaces.RunspaceFactory]::CreateRunspace($state)
	$shell.Runspace.Open()
	$shell.Runspace.SessionStateProxy.SetVariable('ErrorActionPreference', 'Stop')
	$shell.Runspace.SessionStateProxy.SetVariable('argument', $argument)
	$names = @([regex]::Matches($read.ToString(), '\b[A-Z][a-z]+-[A-Z]\w+') | ForEach-Object -Process { $_.Value })
	$find = 'param($names) foreach ($name in $names) { $ExecutionContext.InvokeCommand.GetCommand($name, "All") }'
	$null = holds { $shell.AddScript($find, $true).AddArgument($names).Invoke() }
	$shell.Commands.Clear()
	$call = $shell.AddScript($read.ToString()).BeginInvoke()
	return @{ Shell = $shell; Call = $call; Clock = [Diagnostics.Stopwatch]::StartNew() }
}

# read_end READ SECONDS
# Returns the result of read_begin. Throws if the read has failed, or has not ended SECONDS after its start.
function read_end($read, $seconds) {
	$left = [Math]::Max(0, [int]($seconds * 1000 - $read.Clock.ElapsedMilliseconds))
	if (-not $read.Call.AsyncWaitHandle.WaitOne($left)) {
		$global:bascule_stuck = $true
		throw (New-Object -TypeName TimeoutException)
	}
	$read.Shell.EndInvoke($read.Call)
}
