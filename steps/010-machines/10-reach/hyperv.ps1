# The name of the cluster that this machine is in; one that is at rest does not tell it.
function reach_cluster {
	if ((cluster_runs) -and (holds { Get-Cluster })) {
		return [string](Get-Cluster).Name
	}
	return ''
}

# Release 0.3.0 has recorded only that a shutdown began.
function reach_is_shut_down {
	return ((proof_get 'shut-down') -eq (boot_name)) -or ((proof_get 'halt-begun') -and
		([IO.File]::GetLastWriteTimeUtc((proof_file 'halt-begun')).ToString('s') -gt (boot_time)))
}

# A member whose service is stopped or disabled still has the cluster's database, which New-Cluster would wipe.
function reach_parked {
	if (-not (cluster_has_database)) {
		return
	}
	$key = 'HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\ClusSvc\Parameters'
	$name = [string][Microsoft.Win32.Registry]::GetValue($key, 'ClusterName', '')
	# Without a name: a service that starts by itself is started by cluster/create, which then compares the name.
	$starts = @(Get-CimInstance -ClassName Win32_Service -Filter "Name = 'ClusSvc'" |
		Where-Object -FilterScript { $_.StartMode -eq 'Auto' }).Count -gt 0
	if (($name -ne $cluster_name) -and (($name -ne '') -or -not $starts)) {
		fail 'parked-cluster' $node_name (@($name, '?') -ne '')[0]
	}
	if ($cluster_adopted -ne 'yes') {
		bascule_mark 'obstacle' @('stopped', $node_name)
		history_tell
		if (reach_is_shut_down) {
			bascule_mark 'obstacle' @('halted', 'saved')
		}
	}
}

# The eight characters at that offset; a negative one counts from the end.
function reach_signature($stream, [long]$at) {
	$bytes = New-Object -TypeName byte[] -ArgumentList 8
	if ($at -lt 0) {
		$at = [Math]::Max([long]0, $stream.Length + $at)
	}
	$null = $stream.Seek($at, [IO.SeekOrigin]::Begin)
	$null = $stream.Read($bytes, 0, 8)
	return [Text.Encoding]::ASCII.GetString($bytes)
}

# Hyper-V is not installed yet, so the format is read from the file. A VHD has its signature in its last sector.
function reach_images {
	foreach ($row in @(rows $images | Where-Object -FilterScript { [IO.File]::Exists($_[1]) })) {
		try {
			$stream = [IO.File]::Open($row[1], 'Open', 'Read', 'ReadWrite')
		} catch [IO.IOException] {
			continue # in use, which vm/disk reports
		}
		try {
			if (($row[1] -like '*.vhd') -and ((reach_signature $stream -512) -cne 'conectix')) {
				fail 'foreign-image' $row[1] $node_name 'VHD'
			}
			if (($row[1] -notlike '*.vhd') -and ((reach_signature $stream 0) -cne 'vhdxfile')) {
				fail 'foreign-image' $row[1] $node_name 'VHDX'
			}
		} finally {
			$stream.Dispose()
		}
	}
}

# What the cluster file asks for, and this version of Windows lacks.
function reach_features($system) {
	$switches = @(rows $node_ports | ForEach-Object -Process { $_[0] })
	foreach ($name in $switches) {
		if ((@($switches -eq $name).Count -gt 1) -and ([version]$system.Version -lt [version]'10.0')) {
			fail 'no-teaming' $node_name $system.Caption $name
		}
	}
}

# The iSCSI initiator's cmdlets take a CHAP secret only as plain text.
function reach_logging {
	$key = 'HKEY_LOCAL_MACHINE\SOFTWARE\Policies\Microsoft\Windows\PowerShell\ModuleLogging'
	if ([string][Microsoft.Win32.Registry]::GetValue($key, 'EnableModuleLogging', 0) -ne '1') {
		return
	}
	foreach ($target in @(rows $targets_chap)) {
		warn 'chap-logged' $node_name $target[0]
	}
}

function Check {
	$system = Get-CimInstance -ClassName Win32_OperatingSystem
	# 6.3 is 2012 R2. Product type 1 is a desktop edition.
	if (([version]$system.Version -lt [version]'6.3') -or ([int]$system.ProductType -eq 1)) {
		fail 'old-windows' $node_name ($system.Caption + ' ' + $system.Version)
	}
	if ($PSVersionTable.PSVersion.Major -lt 4) {
		fail 'old-shell' $node_name $PSVersionTable.PSVersion
	}
	$me = New-Object -TypeName Security.Principal.WindowsPrincipal -ArgumentList ([Security.Principal.WindowsIdentity]::GetCurrent())
	if (-not $me.IsInRole([Security.Principal.WindowsBuiltInRole]::Administrator)) {
		fail 'not-root' $node_name
	}
	$other = reach_cluster
	if (($other -ne '') -and ($other -ne $cluster_name)) {
		hint 'other-cluster-hint' $node_name $other
		fail 'other-cluster' $node_name $other
	}
	if ($other -eq '') {
		reach_parked
	} else {
		drained_tell
	}
	if ($cluster_adopted -ne 'yes') {
		obstacles_tell
	}
	reach_features $system
	reach_images
	value 'node.boot' (boot_time)
	value 'node.sid' (machine_sid)
	value 'node.system' ($system.Caption + ' ' + $system.Version)
	if ($node_roles.Split(',') -contains 'hypervisor') {
		domain_login | ForEach-Object -Process { warn 'domain-login' $node_name $_ }
		if ($cluster_adopted -ne 'yes') {
			reach_logging
		}
	}
}
