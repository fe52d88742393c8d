# The status of a node's VMs, against stand-ins for Hyper-V whose reads fail or hang. Runs after the library.
# Prints the rows that depend on those reads, for each case.

. ([scriptblock]::Create([IO.File]::ReadAllText("$env:STEPS_DIR/115-operate/hyperv.ps1")))
. ([scriptblock]::Create([IO.File]::ReadAllText("$env:STEPS_DIR/115-operate/10-status/hyperv.ps1")))
Set-StrictMode -Version 2
$ErrorActionPreference = 'Stop'

$node_name, $action_option, $luns, $status_counters = 'hv-1', '', '', @{}
$status_names, $status_marks = @{}, @{}
$id = '00000000-0000-0000-0000-000000000001'
$gate = "$env:DISKS/gate"

# These run in the read's own runspace, which also gets $case, $id and $gate.
$stand_ins = {
	function hang {
		[IO.File]::WriteAllText($gate, '')
		while ([IO.File]::Exists($gate)) { [Threading.Thread]::Sleep(20) }
	}

	function Get-VM {
		if ($case -eq 'Hyper-V hangs') { hang }
		@{ Name = 'web'; Id = $id; OperationalStatus = 'Ok'
			State = $(if ($case -eq 'storage lost') { 'PausedCritical' } else { 'Running' }) }
	}

	function setting($type) {
		[pscustomobject]@{ VirtualSystemIdentifier = $id; VirtualSystemType = "Microsoft:Hyper-V:$type"
			Version = '9.0'; ElementName = 'bascule'; CreationTime = [DateTime]::Now }
	}

	function Get-CimInstance($ClassName) {
		if ($ClassName -eq 'Win32_OperatingSystem') {
			@{ Version = '10.0.20348' }
		} elseif ($ClassName -eq 'Msvm_StorageAllocationSettingData') {
			$name = $(if ($case -eq 'file not found') { 'other' } else { 'web' })
			[pscustomobject]@{ InstanceID = "Microsoft:$id"; HostResource = @("$env:DISKS/$name.avhdx") }
		} elseif (($ClassName -eq 'Msvm_VirtualSystemSettingData') -and ($case -ne 'no settings')) {
			setting 'System:Realized'
			if ($case -notmatch 'no checkpoint|storage lost') { setting 'Snapshot:Realized' }
		}
	}

	function New-Object {
		if ($case -eq 'size hangs') { hang }
		if ($case -eq 'size fails') { throw 'The device is not ready.' }
		[pscustomobject]@{ Length = $(if ($case -eq 'size is empty') { $null } else { 5 }) }
	}
}

$real_begin = ${function:read_begin}
function read_begin($read, $argument) {
	$values = "`$case, `$id, `$gate = '$case', '$id', '$gate'`n"
	& $real_begin ([scriptblock]::Create("$values$stand_ins$read")) $argument
}

function status_ports { }
function status_needs { }
function status_processors { 1 }
function node_has { }
function Get-Service { 'vmms' }

function bascule_mark($mark, $fields) {
	switch -Regex ($fields[0..1] -join ' ') {
		'^settings' { if ($seen -notcontains 'settings') { $seen.Add('settings') } }
		'^(version|guest)' { $seen.Add("$($fields[0]) $($fields[2])") }
		'^checkpoint' { $seen.Add("checkpoint $($fields[4])") }
		'^(unchecked|hypervisor|remark unmerged)' { $seen.Add($_) }
	}
}

function trial($case) {
	$seen = [Collections.Generic.List[string]]::new()
	$read = inventory_begin
	if ($case -like '* hangs') {
		while (-not [IO.File]::Exists($gate) -and -not $read.Call.AsyncWaitHandle.WaitOne(20)) { }
		$status_patience = 0
	}
	try {
		status_hypervisor $read @{ web = @{ Id = $id; Disks = @() } } @()
	} finally {
		[IO.File]::Delete($gate)
		$null = $read.Call.AsyncWaitHandle.WaitOne()
	}
	[Console]::Out.WriteLine("${case}: " + ($seen -join '; '))
}

[IO.File]::WriteAllText("$env:DISKS/web.avhdx", '12345')
'checkpoint', 'no checkpoint', 'storage lost', 'no settings', 'file not found', 'size fails', 'size is empty',
	'size hangs', 'Hyper-V hangs' | ForEach-Object -Process { trial $_ }
