function luns_path {
	$name = $lun_name -replace '[^A-Za-z0-9_-]', '_'
	return [IO.Path]::Combine($target_path, ($name + '.vhdx'))
}

function luns_disk {
	$path = luns_path
	return @(Get-IscsiVirtualDisk | Where-Object -FilterScript { $_.Path -eq $path })
}

function luns_target {
	return @(Get-IscsiServerTarget | Where-Object -FilterScript { $_.TargetName -eq $target_name })
}

# The members of the cmdlet's mappings are not documented; those of the WMI classes are.
function luns_mapped_in_wmi($target) {
	$ids = @(Get-CimInstance -Namespace 'root/wmi' -ClassName WT_LUNMapping |
		Where-Object -FilterScript { ($_.HostName -eq $target.TargetName) -and
			([int]$_.LUN -eq [int]$lun_number) } |
		ForEach-Object -Process { $_.WTD })
	return (@(Get-CimInstance -Namespace 'root/wmi' -ClassName WT_Disk |
		Where-Object -FilterScript { $ids -contains $_.WTD } |
		ForEach-Object -Process { $_.DevicePath }) -join '')
}

# The path that hangs on this LUN's number, or "".
function luns_mapped($target) {
	foreach ($mapping in @($target.LunMappings)) {
		if (($mapping -ne $null) -and -not (holds { $mapping.Lun, $mapping.Path })) {
			return (luns_mapped_in_wmi $target)
		}
		if (($mapping -ne $null) -and ([int]$mapping.Lun -eq [int]$lun_number)) {
			return [string]$mapping.Path
		}
	}
	return ''
}

# Returns the virtual disk if it is this LUN already, and smaller than the cluster file says.
function luns_small {
	$target = @(luns_target)
	if (($target.Count -gt 0) -and ((luns_mapped $target[0]) -eq (luns_path))) {
		luns_disk | Where-Object -FilterScript { [uint64]$_.Size -lt [uint64]$lun_size }
	}
}

function luns_record {
	return [IO.Path]::Combine((state_folder 'served'), (plain_file $lun_name))
}

function luns_identity { [IO.Path]::Combine((state_folder 'identity'), (plain_file $lun_name)) }

function luns_is_accepted { [IO.File]::Exists((luns_path) + '.accepted') }

# Fails if the file of a disk that has been served is gone, or is another one. The target may or may not still list
# such a disk, and an administrator may have removed its entry, so the step keeps a record too (lib/lunfile.ps1).
function luns_present {
	$path = luns_path
	if ($task_undo -eq 'yes') {
		return
	}
	$recorded = [IO.File]::Exists((luns_record))
	if (-not [IO.File]::Exists($path)) {
		if ($recorded -or (@(luns_disk).Count -gt 0)) {
			fail 'file-missing' $lun_name $path
		}
	} elseif ($recorded -and -not (luns_is_accepted) -and
		((lunfile_state (lunfile_folder) (luns_record)).Problem -eq 'replaced')) {
		fail 'file-replaced' $lun_name $path
	}
}

# --- the task that guards the files at boot ---

$luns_service_key = 'HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Services\WinTarget'

function luns_guard_text {
	foreach ($name in 'run_program', 'lunfile_identity', 'lunfile_state', 'lunfile_states', 'lunfile_accept',
		'lunfile_lacking', 'lunfile_enable', 'lunfile_release', 'lunfile_retry', 'lunfile_guard') {
		'function ' + $name + ' {' + ((Get-Command -Name $name).Definition -replace '\t') + '}'
	}
	'lunfile_guard ' + (literal (lunfile_folder))
}

function luns_is_guarded {
	return ((proof_get 'lun-guard') -ceq (@(luns_guard_text) -join "`n")) -and
		(found { Get-ScheduledTaskInfo -TaskName 'lun-guard' -TaskPath '\bascule\' }) -and
		([string][Microsoft.Win32.Registry]::GetValue($luns_service_key, 'DelayedAutostart', 0) -eq '1')
}

# If the task fails, Windows still starts the service two minutes after the boot.
function luns_guard_install {
	proof_put 'lun-guard' (@(luns_guard_text) -join "`n")
	task_register 'lun-guard' (New-ScheduledTaskTrigger -AtStartup) `
		('. ([ScriptBlock]::Create([IO.File]::ReadAllText(' + (literal (proof_file 'lun-guard')) + ')))')
	[Microsoft.Win32.Registry]::SetValue($luns_service_key, 'DelayedAutostart', 1)
}

function luns_guard_remove {
	[Microsoft.Win32.Registry]::SetValue($luns_service_key, 'DelayedAutostart', 0)
	found { Unregister-ScheduledTask -TaskName 'lun-guard' -TaskPath '\bascule\' -Confirm:$false }
	proof_drop 'lun-guard'
}

function luns_check_guard {
	if (-not [IO.File]::Exists((luns_record))) {
		todo 'no-guard' $lun_name
	}
	if (luns_is_accepted) {
		todo 'accepted' $lun_name (luns_path)
	}
	if (-not [IO.File]::Exists((luns_identity)) -or -not (luns_is_guarded)) {
		todo 'no-boot-check' $lun_name
	}
	if ((lunfile_is_held $target_name) -and (@(lunfile_lacking (lunfile_folder)) -notcontains $target_name)) {
		todo 'held' $target_name
	}
}

# What must not be touched because it belongs to somebody else.
function luns_free {
	$disk = @(luns_disk)
	if (($disk.Count -gt 0) -and ([uint64]$disk[0].Size -ne [uint64]$lun_size) -and (@(luns_small).Count -eq 0)) {
		fail 'size' (luns_path) $disk[0].Size $lun_size
	}
	$target = @(luns_target)
	if ($target.Count -gt 0) {
		$mapped = luns_mapped $target[0]
		if (($mapped -ne '') -and ($mapped -ne (luns_path))) {
			fail 'number-taken' $lun_number $mapped $target_name
		}
	}
}

# Under whatever names: the target with this IQN has a disk of this size at this number.
function luns_as_made {
	$target = @(Get-IscsiServerTarget | Where-Object -FilterScript { [string]$_.TargetIqn -eq $target_iqn })
	if ($target.Count -eq 0) {
		todo 'no-iqn' $target_iqn
	}
	$path = luns_mapped $target[0]
	if ($path -eq '') {
		todo 'no-lun' $lun_number $target[0].TargetName
	}
	$size = [uint64](Get-IscsiVirtualDisk -Path $path).Size
	if ($size -ne [uint64]$lun_size) {
		todo 'size' $path $size $lun_size
	}
}

function Check {
	if (-not (have 'Get-IscsiVirtualDisk')) {
		todo 'no-role'
	}
	target_await
	if ((by_hand) -and (@(Get-IscsiServerTarget).Count -gt 0)) {
		luns_as_made
		return
	}
	luns_present
	luns_free
	$disk = @(luns_disk)
	if ($disk.Count -eq 0) {
		todo 'no-store' $lun_name
	}
	$target = @(luns_target)
	if (($target.Count -eq 0) -or ((luns_mapped $target[0]) -eq '')) {
		todo 'no-lun' $lun_number $target_name
	}
	if (($task_undo -ne 'yes') -and ([uint64]$disk[0].Size -lt [uint64]$lun_size)) {
		todo 'smaller' $lun_name $disk[0].Size $lun_size
	}
	if ($task_undo -ne 'yes') {
		luns_check_guard
	}
}

function Apply {
	target_await
	luns_present
	luns_free
	$path = luns_path
	if (@(luns_disk).Count -eq 0) {
		if ([IO.File]::Exists($path)) {
			$null = Import-IscsiVirtualDisk -Path $path
		} else {
			target_folder_make
			$null = New-IscsiVirtualDisk -Path $path -SizeBytes $lun_size
		}
	} elseif (@(luns_small).Count -gt 0) {
		# 2012 R2 has no -SizeBytes here, and later versions take -Size as its abbreviation.
		Resize-IscsiVirtualDisk -Path $path -Size $lun_size
	}
	$null = put_file (luns_record) (($target_name, $lun_name, $path) -join "`n")
	# A resize has not been seen to keep the file's id. luns_present has just compared it.
	$null = put_file (luns_identity) (lunfile_identity $path)
	if (-not (luns_is_guarded)) {
		luns_guard_install
	}
	$null = lunfile_release (lunfile_folder)
	if (@(luns_target).Count -eq 0) {
		# Windows names it after the machine; the initiators ask for the cluster file's name.
		$null = New-IscsiServerTarget -TargetName $target_name
		Set-IscsiServerTarget -TargetName $target_name -TargetIqn $target_iqn
	}
	if ((luns_mapped @(luns_target)[0]) -eq '') {
		Add-IscsiVirtualDiskTargetMapping -TargetName $target_name -Path $path -Lun $lun_number
	}
}

# The file stays: taking a LUN away never deletes data.
function Undo {
	$target = @(luns_target)
	if (($target.Count -gt 0) -and ((luns_mapped $target[0]) -eq (luns_path))) {
		Remove-IscsiVirtualDiskTargetMapping -TargetName $target_name -Path (luns_path)
	}
	if (@(luns_disk).Count -gt 0) {
		Remove-IscsiVirtualDisk -Path (luns_path)
	}
	[IO.File]::Delete((luns_record))
	[IO.File]::Delete((luns_identity))
	$null = lunfile_release (lunfile_folder)
	if (-not (lunfile_states (lunfile_folder))) {
		luns_guard_remove
	}
}
