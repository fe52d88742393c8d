# The first line that Windows PowerShell gets over SSH: it reads the frames, runs the script and reports its exit code.
# The command (backends/ssh/powershell.c) has set $i to a reader of the standard input, and $n to a nonce.
$bascule_stdin = $i
$bascule_session = $n

# Windows' own modules come first, in every runspace of this process: see modules_command in lib/wait.ps1.
$bascule_modules = [IO.Path]::Combine([Environment]::SystemDirectory, 'WindowsPowerShell\v1.0\Modules')
[Environment]::SetEnvironmentVariable('PSModulePath',
	$bascule_modules + [IO.Path]::PathSeparator + [Environment]::GetEnvironmentVariable('PSModulePath'))

try {
	[Console]::OutputEncoding = New-Object -TypeName Text.UTF8Encoding
} catch {
	# Without a console there is no code page to set.
	$bascule_utf8 = New-Object -TypeName IO.StreamWriter -ArgumentList ([Console]::OpenStandardOutput())
	$bascule_utf8.AutoFlush = $true
	[Console]::SetOut($bascule_utf8)
}
$bascule_out = [Console]::Out

# The process's own code does not arrive if PowerShell is sshd's default shell.
function bascule_report_exit($code) { $bascule_out.WriteLine("#$bascule_session exit $code") }

function bascule_exit($code) {
	bascule_report_exit $code
	exit $code
}

function bascule_frame([int]$bytes) {
	$all = New-Object -TypeName IO.MemoryStream
	while ($all.Length -lt $bytes) {
		$part = [Convert]::FromBase64String($bascule_stdin.ReadLine())
		if ($part.Length -eq 0) { exit 125 }
		$all.Write($part, 0, $part.Length)
	}
	[Text.Encoding]::UTF8.GetString($all.ToArray())
}

# Windows' sshd does not end a command whose connection has gone, so this process ends itself: at the end of its input,
# or of its lifetime. .NET does that on another thread, which also works while a cmdlet hangs.
$bascule_kill = [Delegate]::CreateDelegate([Action], [Diagnostics.Process]::GetCurrentProcess(), 'Kill')
$bascule_lifetime = New-Object -TypeName Threading.CancellationTokenSource
$null = $bascule_lifetime.Token.Register($bascule_kill)
$bascule_hangup = New-Object -TypeName Threading.CancellationTokenSource
$bascule_on_hangup = $bascule_hangup.Token.Register($bascule_kill)

# Runs a block that a lost connection must not leave half done.
function bascule_uninterrupted([scriptblock]$work) {
	$bascule_on_hangup.Dispose()
	try {
		& $work
	} finally {
		$script:bascule_on_hangup = $bascule_hangup.Token.Register($bascule_kill)
	}
}

$bascule_secrets = @{}
do {
	$bascule_head = ([string]$bascule_stdin.ReadLine()).Split(' ')
	switch ($bascule_head[0]) {
		'script' { $bascule_source = bascule_frame $bascule_head[1] }
		'secret' { $bascule_secrets[$bascule_head[1]] = bascule_frame $bascule_head[2] }
		'lifetime' { $bascule_lifetime.CancelAfter([int]$bascule_head[1]) }
		'end' { }
		'input' { }
		default { exit 125 }
	}
} until (@('end', 'input') -contains $bascule_head[0])

# The fallback's input has ended already, so it cannot tell of a lost connection. After "input", the script reads on.
$bascule_sees_hangup = $bascule_stdin -is [IO.StreamReader]
if ($bascule_sees_hangup -and ($bascule_head[0] -eq 'end')) {
	$bascule_pending = $bascule_stdin.ReadLineAsync()
	$bascule_pending.GetAwaiter().OnCompleted([Delegate]::CreateDelegate([Action], $bascule_hangup, 'Cancel'))
}
$bascule_out.WriteLine("#$bascule_session received")

$ErrorActionPreference = 'Continue'
try {
	# PowerShell's own output could wrap lines, or come after the exit code.
	. ([ScriptBlock]::Create($bascule_source)) | ForEach-Object -Process { $bascule_out.WriteLine([string]$_) }
} catch {
	$bascule_out.WriteLine([string]$_)
	bascule_exit 1
}
bascule_exit 0
