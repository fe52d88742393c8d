# The login of "Add machines" on Windows. The admin host calls one function, within session.ps1 and after
# lib/machine.ps1.

# Exits with 77 unless the caller is an administrator.
function access_require_admin {
	$identity = [Security.Principal.WindowsIdentity]::GetCurrent()
	$principal = New-Object -TypeName Security.Principal.WindowsPrincipal -ArgumentList $identity
	if (-not $principal.IsInRole([Security.Principal.WindowsBuiltInRole]::Administrator)) {
		bascule_exit 77
	}
}

# access_describe NONCE
# Prints the machine's name.
function access_describe($nonce) {
	access_require_admin
	[Console]::Out.WriteLine('@' + $nonce + ' ' + [Environment]::MachineName)
}

# access_authorize LINE
# Adds a public key for all administrators. The file is written as UTF-8, since sshd reads no UTF-16. sshd ignores it
# unless only Administrators and SYSTEM may write to it. They are named by SID, which holds in every language.
function access_authorize($line) {
	access_require_admin
	$file = [Environment]::GetFolderPath('CommonApplicationData') + '\ssh\administrators_authorized_keys'
	$lines = @(if ([IO.File]::Exists($file)) { [IO.File]::ReadAllLines($file) })
	if ($lines -cnotcontains $line) {
		$lines += $line
	}
	[IO.File]::WriteAllText($file, ($lines -join "`r`n") + "`r`n")
	$null = run_program { icacls.exe $file '/inheritance:r' '/grant' '*S-1-5-32-544:F' '/grant' '*S-1-5-18:F' }
}
