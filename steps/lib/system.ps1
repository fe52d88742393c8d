# Boots, locks, services and CIM.

# boot_time
# Returns when the node started, in UTC. It changes when the clock is set, so use it only for display.
function boot_time {
	return (Get-CimInstance -ClassName Win32_OperatingSystem).LastBootUpTime.ToUniversalTime().ToString('s')
}

# locked BLOCK
# Runs the block under a machine-wide lock and returns its result. Throws after waiting 30 seconds.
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

# boot_name
# Returns an id that lasts until the next restart. It is kept in a volatile registry key.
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

# cim_value OBJECT NAME
# Returns the raw value of a CIM property, since its display text depends on the language.
function cim_value($object, $name) {
	return $object.psbase.CimInstanceProperties[$name].Value
}

# service_runs NAME
# True if the service exists and is running.
function service_runs($name) {
	$service = @(found { Get-Service -Name $name })
	return ($service.Count -gt 0) -and ([string]$service[0].Status -eq 'Running')
}

# hyperv_runs
# True if the Hyper-V management service is running.
function hyperv_runs { service_runs 'vmms' }

# mebibytes BYTES
# Returns the whole MiB.
function mebibytes($bytes) { [long][Math]::Floor([double]$bytes / 1MB) }

# drive_of PATH
# Returns the DriveInfo of the path's drive letter.
function drive_of($path) { New-Object -TypeName IO.DriveInfo -ArgumentList $path.Substring(0, 1) }

# admin_group
# Returns the name of the local group of administrators, which depends on the machine's language.
function admin_group {
	$sid = New-Object -TypeName Security.Principal.SecurityIdentifier -ArgumentList 'S-1-5-32-544'
	return $sid.Translate([Security.Principal.NTAccount]).Value.Split('\')[1]
}

# domain_login
# Returns the account of this SSH login if another machine has to vouch for it, else nothing. sshd uses no cached logon.
function domain_login {
	$account = [Security.Principal.WindowsIdentity]::GetCurrent().Name
	if (($account.Split('\')[0] -ne [Environment]::MachineName) -and
		([int](Get-CimInstance -ClassName Win32_ComputerSystem).DomainRole -eq 3)) {
		$account
	}
}
