# Scheduled tasks of a domain account. `doctor --windows` sends this file alone, so it uses no other.

# task_administrator USER
# Returns the name of the domain's administrator for DOMAIN\Administrator. Its RID, 500, is the same in every language,
# and this machine's account has the domain's SID. USER@DOMAIN is the join account of an existing domain, and stays.
function task_administrator($user) {
	if ($user.Contains('@')) {
		return $user
	}
	try {
		$machine = New-Object -TypeName Security.Principal.NTAccount `
			-ArgumentList ($user.Split('\')[0] + '\' + [Environment]::MachineName + '$')
		$domain = $machine.Translate([Security.Principal.SecurityIdentifier]).AccountDomainSid.Value
		$number = New-Object -TypeName Security.Principal.SecurityIdentifier -ArgumentList ($domain + '-500')
		return $number.Translate([Security.Principal.NTAccount]).Value
	} catch {
		return $user
	}
}

# task_folder SERVICE PATH
# Returns that folder of the Task Scheduler, and creates it if necessary. Another session may do so at the same time.
function task_folder($service, [string]$path) {
	try {
		return $service.GetFolder($path)
	} catch {
		try {
			return $service.GetFolder('\').CreateFolder($path)
		} catch {
			return $service.GetFolder($path)
		}
	}
}

# task_register_user FOLDER NAME ARGUMENTS SECONDS USER
# Registers a task without a trigger, which runs powershell.exe elevated, as USER with the secret task.password.
# It uses COM, because module logging would record the argument of Register-ScheduledTask -Password.
function task_register_user($folder, [string]$name, [string]$arguments, [long]$seconds, [string]$user) {
	$service = New-Object -ComObject 'Schedule.Service'
	$service.Connect()
	$task = $service.NewTask(0)
	$task.Principal.RunLevel = 1
	$task.Settings.DisallowStartIfOnBatteries = $false
	$task.Settings.StopIfGoingOnBatteries = $false
	$task.Settings.Priority = 5
	$task.Settings.ExecutionTimeLimit = 'PT' + $seconds + 'S'
	$action = $task.Actions.Create(0)
	$action.Path = 'powershell.exe'
	$action.Arguments = $arguments
	$create_or_update, $logon_by_password = 6, 1
	$null = (task_folder $service $folder).RegisterTaskDefinition($name, $task, $create_or_update, $user,
		[string]$bascule_secrets['task.password'], $logon_by_password, $null)
}

# task_account_reach PEER
# For a task of the domain's account. Returns the sum of 1 if it is an administrator here, 2 if a domain controller
# answers it, and 4 if the peer does. It calls no other function.
function task_account_reach($peer) {
	$me = New-Object -TypeName Security.Principal.WindowsPrincipal `
		-ArgumentList ([Security.Principal.WindowsIdentity]::GetCurrent())
	$sum = [int]$me.IsInRole([Security.Principal.WindowsBuiltInRole]::Administrator)
	try {
		$sum += 2 * [int]($null -ne ([adsisearcher]('(name=' + [Environment]::MachineName + ')')).FindOne())
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
	}
	try {
		if ($peer -and
			(Get-CimInstance -ClassName Win32_ComputerSystem -ComputerName $peer -ErrorAction Stop)) {
			$sum += 4
		}
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
	}
	return $sum
}
