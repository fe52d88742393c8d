# The task's command. It writes the fields of the row `updates` (docs/dev/status.md).
function daily_search($file) {
	$ErrorActionPreference = 'Stop'
	$searcher = (New-Object -ComObject 'Microsoft.Update.Session').CreateUpdateSearcher()
	$result = $searcher.Search("IsInstalled=0 and IsHidden=0 and BrowseOnly=0 and Type='Software'")
	$count = @($result.Updates | ForEach-Object -Process { $_.Categories } |
		Where-Object -FilterScript { $_.CategoryID -eq '0fa1201d-4330-4fa8-8ae9-b877473b6441' }).Count
	$key = 'SOFTWARE\Microsoft\Windows\CurrentVersion\WindowsUpdate\Auto Update\RebootRequired'
	$waits = ($count -gt 0), ($null -ne [Microsoft.Win32.Registry]::LocalMachine.OpenSubKey($key))
	$now = [long]([DateTime]::UtcNow - [DateTime]'1970-01-01').TotalSeconds
	$old = 0, 0, 0
	if ([IO.File]::Exists($file)) {
		$old = [IO.File]::ReadAllText($file).Split(' ') + $old
	}
	$since = 0, 1 | ForEach-Object -Process { @(@([long]$old[$_ + 1], $now) -gt 0)[0] * [int]$waits[$_] }
	if ([int]$result.ResultCode -eq 2) {
		[IO.File]::WriteAllText($file, "$count $since $now")
	}
}

function daily_exists { @(found { Get-ScheduledTaskInfo -TaskName 'updates' -TaskPath '\bascule\' }).Count -gt 0 }

function Check {
	if (-not (by_hand) -and -not (daily_exists)) {
		todo 'unwatched' $node_name
	}
}

function Apply {
	$triggers = (New-ScheduledTaskTrigger -Daily -At ([DateTime]::Now.AddDays(1))),
		(New-ScheduledTaskTrigger -AtStartup)
	task_register 'updates' $triggers (function_command 'daily_search' @(proof_file 'updates'))
	Start-ScheduledTask -TaskName 'updates' -TaskPath '\bascule\'
}

function Undo {
	if (daily_exists) {
		Unregister-ScheduledTask -TaskName 'updates' -TaskPath '\bascule\' -Confirm:$false
	}
	proof_drop 'updates'
}
