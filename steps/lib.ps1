# What every step's script may use: lines for the engine, a former state, and the disks of LUNs.
# Definitions only. The engine sends a task's parameters, then this, then the script, then
# `bascule_run VERB`, which answers with the code and nothing else. PowerShell 4.0 and up;
# .NET where it does the same, so that little is needed from modules.

function Check { unknown_verb }
function Apply { unknown_verb }
function Undo { unknown_verb }
function Confirm { unknown_verb }
function Watch { unknown_verb }
function Audit { unknown_verb }

# A verb ends early by throwing; the code travels in the exception.
function end_with($code) {
	$ended = New-Object -TypeName System.Exception -ArgumentList 'bascule ends here'
	$ended.Data['bascule'] = $code
	throw $ended
}

function unknown_verb { end_with 3 }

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
		[Console]::Out.WriteLine([string]$_.InvocationInfo.PositionMessage)
		return 1
	}
}

# --- lines for the engine ------------------------------------------------------------------

# One line in one write, so that nothing can come between its parts.
function bascule_mark($kind, $words) {
	$line = '@' + $bascule_nonce + ' ' + $kind
	foreach ($word in @($words)) {
		$line += "`t" + ([string]$word -replace '[\x00-\x1f\x7f]', ' ')
	}
	[Console]::Out.WriteLine($line)
}

function value { bascule_mark 'value' $args }
function progress { bascule_mark 'progress' $args }
function reason { bascule_mark 'reason' $args }
function warn { bascule_mark 'warn' $args }
function hint { bascule_mark 'hint' $args }
# For `on = any` and `on = owner`: every candidate is asked, and a check that says neither of these
# is no candidate. `member quorate|no`; `owner yes|free|no`, where free means that nobody holds
# it, as this quorate member sees it.
function member { bascule_mark 'member' $args }
function owner { bascule_mark 'owner' $args }
# Of a drill: NAME [NODE [AGE_MS]], reached so long ago.
function phase { bascule_mark 'phase' $args }
# What an audit found in order: ID ARG…
function passed { bascule_mark 'passed' $args }
# Once this apply has ended well, the engine restarts the machine and waits for another boot.
function reboot { bascule_mark 'reboot' @() }

# "Not yet" and "badly": both end the verb at once.
function todo {
	bascule_mark 'reason' $args
	end_with 7
}

function fail {
	bascule_mark 'reason' $args
	end_with 1
}

# A trainee's work is judged: whether it is right counts, not whether it has our names and marks.
function by_hand { $task_by_hand -eq 'yes' }

# --- secrets, rows, waiting ------------------------------------------------------------------

# The secret NAME, or $null when it was not sent.
function secret($name) {
	if ($bascule_secrets -is [Collections.IDictionary]) {
		return $bascule_secrets[$name]
	}
	return $null
}

# As cmdlets want to have it; ends the verb when it was not sent.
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

function credential($user, $safe) {
	return New-Object -TypeName Management.Automation.PSCredential -ArgumentList @($user, $safe)
}

# The rows of a collection, each an array of its columns; "-" is an empty one.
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

function have($name) {
	return [bool](Get-Command -Name $name -ErrorAction SilentlyContinue)
}

# What a read finds. Only "not found" is nothing: a read that was refused ends the verb, which then could not tell.
function found([scriptblock]$read) {
	try {
		& $read
	} catch {
		if ([string]$_.CategoryInfo.Category -ne 'ObjectNotFound') {
			throw
		}
	}
}

# Asks five times a second; $false when the time is over.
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

# Does this check hold? Its lines are not for the engine.
function holds([scriptblock]$question) {
	$console = [Console]::Out
	[Console]::SetOut([IO.TextWriter]::Null)
	try {
		$null = & $question
		return $true
	} catch {
		return $false
	} finally {
		[Console]::SetOut($console)
	}
}

# --- files ---------------------------------------------------------------------------------

function state_folder($kind) {
	$data = [Environment]::GetEnvironmentVariable('ProgramData')
	if ([string]$data -eq '') {
		$data = [Environment]::GetFolderPath('CommonApplicationData')
	}
	$folder = [IO.Path]::Combine($data, 'bascule', $kind)
	$null = [IO.Directory]::CreateDirectory($folder)
	return $folder
}

function plain_file($name) {
	return ($name -replace '[^A-Za-z0-9_.()-]', '+')
}

# TEXT becomes PATH, at once and only if it differs; answers whether it changed.
function put_file($path, $text) {
	if ([IO.File]::Exists($path) -and ([IO.File]::ReadAllText($path) -ceq $text)) {
		return $false
	}
	$null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($path))
	[IO.File]::WriteAllText($path + '.new', $text)
	if ([IO.File]::Exists($path)) {
		[IO.File]::Replace($path + '.new', $path, [NullString]::Value)
	} else {
		[IO.File]::Move($path + '.new', $path)
	}
	return $true
}

function was_file($key) {
	return [IO.Path]::Combine((state_folder ([IO.Path]::Combine('was', (plain_file $bascule_task)))), (plain_file $key))
}

# Keeps TEXT unless KEY was kept by an earlier attempt.
function was($key, $text) {
	$file = was_file $key
	if (-not [IO.File]::Exists($file)) {
		$null = put_file $file ([string]$text)
	}
}

# What was kept, or $null.
function was_get($key) {
	$file = was_file $key
	if ([IO.File]::Exists($file)) {
		return [IO.File]::ReadAllText($file)
	}
	return $null
}

function was_drop {
	$folder = [IO.Path]::GetDirectoryName((was_file 'x'))
	if ([IO.Directory]::Exists($folder)) {
		[IO.Directory]::Delete($folder, $true)
	}
}

# Evidence of what was proven, by the identity of its object.
function proof_file($name) {
	return [IO.Path]::Combine((state_folder 'proof'), (plain_file $name))
}

function proof_get($name) {
	$file = proof_file $name
	if ([IO.File]::Exists($file)) {
		return [IO.File]::ReadAllText($file).Trim()
	}
	return ''
}

function proof_put($name, $text) {
	$null = put_file (proof_file $name) ([string]$text)
}

function proof_drop($name) {
	[IO.File]::Delete((proof_file $name))
}

# --- the system ------------------------------------------------------------------------------

# When this machine was started. It moves with the clock, so it is for people to read.
function boot_time {
	return (Get-CimInstance -ClassName Win32_OperatingSystem).LastBootUpTime.ToUniversalTime().ToString('s')
}

# Runs the block while no other process of this machine runs one.
function locked([scriptblock]$block) {
	$path = [IO.Path]::Combine((state_folder 'lock'), 'lock')
	$clock = [Diagnostics.Stopwatch]::StartNew()
	$lock = $null
	while ($lock -eq $null) {
		try {
			$lock = [IO.File]::Open($path, 'OpenOrCreate', 'ReadWrite', 'None')
		} catch [IO.IOException] {
			if ($clock.Elapsed.TotalSeconds -ge 30) {
				throw
			}
			[Threading.Thread]::Sleep(20)
		}
	}
	try {
		& $block
	} finally {
		$lock.Dispose()
	}
}

# A name that lasts as long as the boot: it stands in a key of the registry that Windows keeps in
# memory only.
function boot_name {
	return locked {
		$key = [Microsoft.Win32.Registry]::LocalMachine.CreateSubKey('SOFTWARE\bascule-boot',
			[Microsoft.Win32.RegistryKeyPermissionCheck]::ReadWriteSubTree,
			[Microsoft.Win32.RegistryOptions]::Volatile)
		try {
			$name = [string]$key.GetValue('id')
			if ($name -eq '') {
				$name = [Guid]::NewGuid().ToString()
				$key.SetValue('id', $name)
			}
		} finally {
			$key.Dispose()
		}
		$name
	}
}

# A property of a CIM object as the number that it is: its words differ from language to language.
function cim_value($object, $name) {
	return $object.psbase.CimInstanceProperties[$name].Value
}

# --- a change that may cut its own connection ---------------------------------------------------

# Prepares the way back before the first change: a task of the machine's own runs COMMAND after SECONDS
# unless rollback_cancel comes first. COMMAND has to know all it needs.
function rollback_arm($seconds, $command) {
	$encoded = [Convert]::ToBase64String([Text.Encoding]::Unicode.GetBytes($command))
	$action = New-ScheduledTaskAction -Execute 'powershell.exe' -Argument ('-NoLogo -NoProfile -NonInteractive -ExecutionPolicy Bypass -EncodedCommand ' + $encoded)
	$system = New-ScheduledTaskPrincipal -UserId 'S-1-5-18' -LogonType ServiceAccount -RunLevel Highest
	$when = New-ScheduledTaskTrigger -Once -At ([DateTime]::Now.AddSeconds($seconds))
	$null = Register-ScheduledTask -TaskName 'rollback' -TaskPath '\bascule\' -Action $action -Principal $system -Trigger $when -Force
}

# In time, or too late?
function rollback_cancel {
	$ran = @(found { Get-ScheduledTaskInfo -TaskName 'rollback' -TaskPath '\bascule\' })
	if ($ran.Count -eq 0) {
		return $true
	}
	$late = ([long]$ran[0].LastTaskResult -ne 267011)
	Unregister-ScheduledTask -TaskName 'rollback' -TaskPath '\bascule\' -Confirm:$false
	return (-not $late)
}

# --- the cluster ---------------------------------------------------------------------------------

function service_runs($name) {
	$service = @(found { Get-Service -Name $name })
	return ($service.Count -gt 0) -and ([string]$service[0].Status -eq 'Running')
}

function cluster_runs { service_runs 'ClusSvc' }
function hyperv_runs { service_runs 'vmms' }

# Lists are searched here: for a name that is not there these modules have no error of a kind of its own.
function named($name, $all) {
	return @($all | Where-Object -FilterScript { [string]$_.Name -eq $name })
}

# The service refuses to answer while it joins the others: that is waited for, any later refusal is an error.
function cluster_node($name) {
	$null = until_true 10 { holds { Get-ClusterNode } }
	return (named $name @(Get-ClusterNode))
}

# Reads what Test-Cluster put out on all its streams: @{ Verdict; Remarks; Report }. It never fails: a word of its last
# message is the verdict, in English everywhere, and only two words say that nothing is wrong; else Verdict is ''.
function cluster_tested($output) {
	$result = @{ Verdict = ''; Remarks = @(); Report = '' }
	foreach ($one in $output) {
		if ($one -isnot [Management.Automation.InformationalRecord]) {
			$result.Report = [string]$one.FullName
			continue
		}
		[Console]::Out.WriteLine($one.Message)
		if ($one.Message -cmatch '\bCluster(Conditionally)?Approved\b') {
			$result.Verdict = $Matches[0]
		} elseif (($one -is [Management.Automation.WarningRecord]) -and ($one.Message -cnotmatch 'Cluster\w*Approved')) {
			$result.Remarks += ($one.Message -replace '\s+', ' ').Trim().TrimEnd('.')
		}
	}
	return $result
}

# A stopped initiator has no sessions, and refuses the question.
function iscsi_sessions {
	if (service_runs 'MSiSCSI') {
		found { Get-IscsiSession }
	}
}

# --- the disk of a LUN -------------------------------------------------------------------------

# The disk with the LUN's identity, by nothing else; ends the verb when it is not there once.
function lun_disk {
	if ($lun_wwid -eq '') {
		fail 'no-wwid' $lun_name
	}
	$disks = @(Get-Disk | Where-Object -FilterScript { ([string]$_.UniqueId) -eq $lun_wwid })
	if ($disks.Count -eq 0) {
		todo 'absent' $lun_name $lun_wwid
	}
	if ($disks.Count -gt 1) {
		fail 'two-paths' $lun_name $disks.Count
	}
	return $disks[0]
}

# Ends the verb unless this machine leaves the disk alone.
function lun_idle($disk) {
	if ($disk.IsClustered) {
		todo 'cluster-up' $lun_name
	}
	if (-not $disk.IsOffline) {
		todo 'in-use' $lun_name ('disk ' + $disk.Number)
	}
}

# A disk must be writable and online to be looked into: one machine at a time, under the LUN's lock.
function lun_online($disk) {
	Set-Disk -Number $disk.Number -IsOffline $false
	Set-Disk -Number $disk.Number -IsReadOnly $false
}

function lun_offline($disk) {
	Set-Disk -Number $disk.Number -IsOffline $true
}

# A handle on the disk itself: .NET's own opening functions refuse device names.
function disk_stream($disk) {
	if (-not ('Bascule.Disk' -as [type])) {
		Add-Type -Namespace Bascule -Name Disk -MemberDefinition @'
[DllImport("kernel32.dll", CharSet = CharSet.Unicode, SetLastError = true)]
public static extern Microsoft.Win32.SafeHandles.SafeFileHandle CreateFile(string name, uint access,
	uint share, IntPtr security, uint disposition, uint flags, IntPtr template);
'@
	}
	# GENERIC_READ, shared with readers and writers, OPEN_EXISTING
	$handle = [Bascule.Disk]::CreateFile(('\\.\PhysicalDrive' + $disk.Number), 2147483648, 3, [IntPtr]::Zero, 3, 0, [IntPtr]::Zero)
	if ($handle.IsInvalid) {
		throw ('the disk ' + $disk.Number + ' could not be opened')
	}
	return New-Object -TypeName IO.FileStream -ArgumentList @($handle, [IO.FileAccess]::Read, 1048576)
}

# Are the first and the last 4 MiB of the disk zeroes? Compared by hash: a loop over bytes takes minutes here.
function lun_zero($disk) {
	$stream = disk_stream $disk
	try {
		return (stream_zero $stream ([long]$disk.Size) 4194304)
	} finally {
		$stream.Dispose()
	}
}

function stream_zero($stream, [long]$size, [long]$window) {
	$hash = [Security.Cryptography.SHA256]::Create()
	$buffer = New-Object -TypeName byte[] -ArgumentList 1048576
	$zeroes = New-Object -TypeName byte[] -ArgumentList 1048576
	$window = [Math]::Min($window, $size)
	foreach ($start in @([long]0, ($size - $window))) {
		$null = $stream.Seek($start, [IO.SeekOrigin]::Begin)
		$left = $window
		while ($left -gt 0) {
			$got = $stream.Read($buffer, 0, [int][Math]::Min(1048576, $left))
			if ($got -le 0) {
				throw 'the disk ends too early'
			}
			$have = [Convert]::ToBase64String($hash.ComputeHash($buffer, 0, $got))
			if ($have -cne [Convert]::ToBase64String($hash.ComputeHash($zeroes, 0, $got))) {
				return $false
			}
			$left -= $got
		}
	}
	return $true
}

# How the disk is divided: RAW, MBR or GPT.
function disk_style($disk) {
	return @('RAW', 'MBR', 'GPT')[(cim_value $disk 'PartitionStyle')]
}

function disk_id($disk) {
	return ([string]$disk.Guid).Trim('{}').ToLowerInvariant()
}

# What is on the LUN: @{ Found = wanted|begun|empty|foreign; Text; Id }. The evidence of a format
# is the disk's GUID, kept where it was made and pinned by the console: the disk is offline
# between uses, so its partition table is all that shows without touching it. A format that was cut
# short has left that GUID too.
function lun_look($disk) {
	$made = $lun_fsuuid
	if ($made -eq '') {
		$made = proof_get ('made-' + $lun_wwid)
	}
	$id = disk_id $disk
	$text = disk_style $disk
	$begun = proof_get ('begun-' + $lun_wwid)
	if (($begun -ne '') -and ($id -eq $begun)) {
		$found = 'begun'
	} elseif (($made -ne '') -and ($id -eq $made)) {
		$found = 'wanted'
	} elseif ($text -ne 'RAW') {
		$found = 'foreign'
	} elseif (lun_zero $disk) {
		$found = 'empty'
	} elseif ($begun -ne '') {
		$found = 'begun'
	} else {
		$found = 'foreign'
		$text = 'data without a partition table'
	}
	if ($found -eq 'empty') {
		value 'lun.content' 'empty'
	} elseif ($found -eq 'foreign') {
		value 'lun.content' ('foreign:' + $text)
	} else {
		value 'lun.content' 'own'
	}
	# The console pins it: that of half a format would be held against the whole one.
	if ($found -eq 'wanted') {
		value 'lun.fsuuid' $id
	}
	return @{ Found = $found; Text = $text; Id = $id }
}

# The rest of luns/format and luns/quorum, which differ in nothing on this platform.
function lun_format_check {
	$look = lun_look (lun_disk)
	# What leaves is only let go of: its data stay.
	if ($lun_state -eq 'leaving') {
		todo 'given-up' $lun_name
	}
	switch ($look.Found) {
		'empty' { todo 'empty' $lun_name }
		'begun' { todo 'begun' $lun_name }
		'foreign' { todo 'foreign' $lun_name $look.Text }
	}
}

function lun_format_apply {
	$disk = lun_disk
	lun_idle $disk
	$look = lun_look $disk
	if ($look.Found -eq 'wanted') {
		return
	}
	if (($look.Found -eq 'foreign') -and ($run_confirmed -ne 'yes')) {
		fail 'foreign' $lun_name $look.Text
	}
	if (@(found { Get-Volume -DriveLetter $lun_letter }).Count -gt 0) {
		fail 'letter-taken' $lun_name $lun_letter
	}
	proof_put ('begun-' + $lun_wwid) 'begun'
	lun_online $disk
	try {
		# What has no partition table yet cannot be cleared.
		if ((disk_style $disk) -ne 'RAW') {
			Clear-Disk -Number $disk.Number -RemoveData -RemoveOEM -Confirm:$false
		}
		Initialize-Disk -Number $disk.Number -PartitionStyle GPT
		$id = disk_id (Get-Disk -Number $disk.Number)
		proof_put ('begun-' + $lun_wwid) $id
		$part = New-Partition -DiskNumber $disk.Number -UseMaximumSize -DriveLetter $lun_letter
		$null = Format-Volume -Partition $part -FileSystem NTFS -NewFileSystemLabel $lun_label -Confirm:$false
	} finally {
		lun_offline $disk
	}
	proof_put ('made-' + $lun_wwid) $id
	proof_drop ('begun-' + $lun_wwid)
	value 'lun.fsuuid' $id
}

# Data goes with it, so it must be the very disk that was prepared here.
function lun_format_undo {
	$disk = lun_disk
	lun_idle $disk
	$look = lun_look $disk
	if ($look.Found -ne 'wanted') {
		return
	}
	lun_online $disk
	try {
		Clear-Disk -Number $disk.Number -RemoveData -RemoveOEM -Confirm:$false
	} finally {
		lun_offline $disk
	}
	proof_drop ('made-' + $lun_wwid)
}

# --- what the cluster holds ----------------------------------------------------------------------

# Is this node one whose word counts? Says so for the engine, which asks them all.
function cluster_member {
	if (-not (cluster_runs)) {
		member 'no'
		todo 'no-cluster' $node_name
	}
	$me = @(cluster_node $node_name)
	if (($me.Count -eq 0) -or (@('Up', 'Paused') -notcontains [string]$me[0].State)) {
		member 'no'
		todo 'not-quorate' $node_name
	}
	member 'quorate'
}

# The cluster's disk whose partition table has this GUID: names are translated, this is not.
function cluster_disk($guid) {
	return @(Get-ClusterResource | Where-Object -FilterScript { (cluster_disk_id $_) -eq $guid })
}

function cluster_disk_id($resource) {
	if (($resource -eq $null) -or ([string]$resource.ResourceType.Name -ne 'Physical Disk')) {
		return 'none'
	}
	return ([string](Get-ClusterParameter -InputObject $resource -Name 'DiskIdGuid').Value).Trim('{}')
}

# Makes the LUN a disk of the cluster under its own name.
function cluster_disk_add($name, $wwid, $guid) {
	if (@(cluster_disk $guid).Count -eq 0) {
		$disk = @(Get-Disk | Where-Object -FilterScript { ([string]$_.UniqueId) -eq $wwid })
		if ($disk.Count -ne 1) {
			fail 'absent' $name $wwid
		}
		if ($disk[0].IsClustered) {
			fail 'shared-volume' $name
		}
		$null = Add-ClusterDisk -InputObject $disk[0]
	}
	$resource = @(cluster_disk $guid)[0]
	if ([string]$resource.Name -ne $name) {
		$resource.Name = $name
	}
	return $resource
}

# A node that leaves is not asked. What the cluster runs there is whole, and comes here when that node is drained.
function cluster_vm_leaves {
	$leaving = @(rows $nodes | Where-Object -FilterScript { $_[5] -ne 'present' } | ForEach-Object -Process { $_[0] })
	return @(named $vm_name @(Get-ClusterGroup) | Where-Object -FilterScript { $leaving -contains [string]$_.OwnerNode.Name }).Count -gt 0
}

# Does this node hold the LUN? For the engine, which goes where the answer is yes.
function cluster_owner($guid) {
	$found = @(cluster_disk $guid)
	if ($found.Count -eq 0) {
		owner 'free'
	} elseif ([string]$found[0].OwnerNode.Name -eq $node_name) {
		owner 'yes'
	} else {
		owner 'no'
	}
}
