# The verbs of a step, the lines that a script sends to the engine, secrets and small helpers. All of the
# library runs on PowerShell 4.0 and later, and uses .NET in place of modules where it can.

# Check
# Default for a step that has no check. Ends the verb with 3.
function Check { unknown_verb }

# Apply
# Default for a step that has no apply. Ends the verb with 3.
function Apply { unknown_verb }

# Undo
# Default for a step that has no undo. Ends the verb with 3.
function Undo { unknown_verb }

# Confirm
# Default for a step that has no confirm. Ends the verb with 3.
function Confirm { unknown_verb }

# Watch
# Default for a step that has no watch. Ends the verb with 3.
function Watch { unknown_verb }

# Audit
# Default for a step that has no audit. Ends the verb with 3.
function Audit { unknown_verb }

# end_with CODE
# Ends the verb with this status, by throwing an exception that carries it.
function end_with($code) {
	$ended = New-Object -TypeName System.Exception -ArgumentList 'bascule ends here'
	$ended.Data['bascule'] = $code
	throw $ended
}

# unknown_verb
# Ends the verb with 3.
function unknown_verb { end_with 3 }

# bascule_run VERB
# Called by the engine. Turns on strict mode, makes every error terminate, and runs the verb. Returns only its
# status: 0, the code of end_with, 77 after cluster_refuses_login, or 1 after any other exception.
function bascule_run($verb) {
	# Global ones: a cmdlet that is a function of a module (Storage, iSCSI, NetTCPIP …) sees no others.
	$global:ErrorActionPreference = 'Stop'
	$global:ProgressPreference = 'SilentlyContinue'
	$global:ConfirmPreference = 'None'
	$global:WarningPreference = 'SilentlyContinue'
	Set-StrictMode -Version 2
	if (@('check', 'apply', 'undo', 'confirm', 'watch', 'audit') -notcontains $verb) {
		return 3
	}
	try {
		& $verb | ForEach-Object -Process { [Console]::Out.WriteLine([string]$_) }
		return 0
	} catch {
		$why = $_.Exception
		while (($why -ne $null) -and -not $why.Data.Contains('bascule')) {
			$why = $why.InnerException
		}
		if ($why -ne $null) {
			return [int]$why.Data['bascule']
		}
		[Console]::Out.WriteLine($_.Exception.Message)
		if (cluster_refuses_login $_) {
			return 77
		}
		[Console]::Out.WriteLine([string]$_.InvocationInfo.PositionMessage)
		return 1
	}
}

# bascule_mark KIND WORDS
# Prints one line for the engine in a single write, with control characters replaced by spaces. Reads
# $bascule_nonce.
function bascule_mark($kind, $words) {
	$line = '@' + $bascule_nonce + ' ' + $kind
	foreach ($word in @($words)) {
		$line += "`t" + ([string]$word -replace '[\x00-\x1f\x7f]', ' ')
	}
	[Console]::Out.WriteLine($line)
}

# value NAME TEXT
# Reports a value, which other steps can name in `uses`.
function value { bascule_mark 'value' $args }

# row KIND FIELD…
# Reports one row of an action's result (docs/dev/actions.md).
function row { bascule_mark 'row' $args }

# progress DONE TOTAL
# Reports how far a long apply has come.
function progress { bascule_mark 'progress' $args }

# reason ID ARG…
# Reports the message that explains the verb's status.
function reason { bascule_mark 'reason' $args }

# warn ID ARG…
# Reports a message as a warning.
function warn { bascule_mark 'warn' $args }

# hint ID ARG…
# Reports a message as advice, which is shown under the task's line.
function hint { bascule_mark 'hint' $args }

# member quorate|no
# For `on = any`: reports whether this node is a member of a quorate cluster.
function member { bascule_mark 'member' $args }

# owner yes|free|no
# For `on = owner`: reports whether this node holds the disk or VM. `free` means that this node is a quorate
# member and sees that no node holds it.
function owner { bascule_mark 'owner' $args }

# phase NAME [NODE [AGE_MS]]
# Reports that a drill reached a phase, AGE_MS milliseconds ago.
function phase { bascule_mark 'phase' $args }

# passed ID ARG…
# Reports a condition that a drill's audit found to be met.
function passed { bascule_mark 'passed' $args }

# reboot
# Asks the engine to restart the node after this apply has succeeded, and to wait for it.
function reboot { bascule_mark 'reboot' @(restart_roles) }

# todo ID ARG…
# Reports the reason and ends the verb with 7 (not configured yet).
function todo {
	bascule_mark 'reason' $args
	end_with 7
}

# fail ID ARG…
# Reports the reason and ends the verb with 1 (failed).
function fail {
	bascule_mark 'reason' $args
	end_with 1
}

# job_folder
# Returns the folder of the job that runs this script, or nothing outside a job.
function job_folder {
	try {
		return $bascule_dir
	} catch {
		return # strict mode: only a job has the variable
	}
}

# job_is_cancelled
# True if the user has asked this job to give up what it safely can.
function job_is_cancelled { (job_folder) -and [IO.File]::Exists([IO.Path]::Combine((job_folder), 'cancel')) }

# job_migrates ROLE
# Names the role whose live migration the user may cancel (bascule_cancel). An empty name ends that. Windows refuses
# the write while a cancel is reading the file.
function job_migrates($role) {
	if (job_folder) {
		$null = holds { [IO.File]::WriteAllText([IO.Path]::Combine((job_folder), 'migrating'), $role) }
	}
}

# job_give_up ID ARG…
# Like `fail`, for work that the user has cancelled. The run then ends as stopped.
function job_give_up {
	bascule_mark 'cancelled' @()
	fail @args
}

# foretell BLOCK
# Runs the refusals of Apply in a check, so that a dry run shows them. One that fails ends the verb with 7.
function foretell([scriptblock]$refusals) {
	try {
		& $refusals
	} catch {
		if (-not $_.Exception.Data.Contains('bascule')) {
			throw
		}
		end_with 7
	}
}

# by_hand
# True if a trainee's work is being checked. The check then accepts any correct configuration, whatever its
# names. Reads $task_by_hand.
function by_hand { $task_by_hand -eq 'yes' }

# secret NAME
# Returns a secret from $bascule_secrets, or $null if it was not sent. Module logging records the arguments and the
# input of every cmdlet, New-Object too, so give a cmdlet only what safe_secret returns. A method's are not recorded.
function secret($name) {
	if ($bascule_secrets -is [Collections.IDictionary]) {
		return $bascule_secrets[$name]
	}
	return $null
}

# safe_secret NAME REASON
# Returns the secret as a SecureString. Fails with the message REASON if it was not sent.
function safe_secret($name, $reason) {
	$text = secret $name
	if ([string]$text -eq '') {
		fail $reason $name
	}
	$safe = New-Object -TypeName Security.SecureString
	foreach ($letter in $text.ToCharArray()) {
		$safe.AppendChar($letter)
	}
	return $safe
}

# credential USER SECURESTRING
# Returns a PSCredential.
function credential($user, $safe) {
	return New-Object -TypeName Management.Automation.PSCredential -ArgumentList @($user, $safe)
}

# rows TABLE
# Returns each row as an array of at least nine columns. A "-" becomes an empty string.
function rows($table) {
	foreach ($line in ([string]$table).Split("`n")) {
		$line = $line.TrimEnd("`r")
		if ($line -eq '') {
			continue
		}
		$columns = @($line.Split("`t") | ForEach-Object -Process {
			if ($_ -eq '-') { '' } else { $_ }
		})
		while ($columns.Count -lt 9) {
			$columns += ''
		}
		, $columns
	}
}

# have COMMAND
# True if the command exists.
function have($name) {
	return [bool](Get-Command -Name $name -ErrorAction SilentlyContinue)
}

# found BLOCK
# Returns what the block returns, or nothing after an ObjectNotFound error. Any other error ends the verb.
function found([scriptblock]$read) {
	try {
		& $read
	} catch {
		if ([string]$_.CategoryInfo.Category -ne 'ObjectNotFound') {
			throw
		}
	}
}

# holds BLOCK
# True if the block runs without an exception. Its lines for the engine are dropped. A login that the cluster refuses
# is no answer, and ends the verb.
function holds([scriptblock]$question) {
	$console = [Console]::Out
	[Console]::SetOut([IO.TextWriter]::Null)
	try {
		$null = & $question
		return $true
	} catch {
		if (cluster_refuses_login $_) {
			throw
		}
		return $false
	} finally {
		[Console]::SetOut($console)
	}
}

# named NAME OBJECTS
# Returns the objects with that Name. The cluster cmdlets have no distinct error for an unknown name, so their
# lists are searched instead.
function named($name, $all) {
	return @($all | Where-Object -FilterScript { [string]$_.Name -eq $name })
}
