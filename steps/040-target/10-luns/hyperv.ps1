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

# Fails if the file of a disk that has been served is gone. The target may or may not still list such a disk, and an
# administrator may have removed its entry, so the step keeps a record too: the lines TARGET, LUN and PATH.
function luns_present {
	$path = luns_path
	if (($task_undo -eq 'yes') -or [IO.File]::Exists($path)) {
		return
	}
	if ([IO.File]::Exists((luns_record)) -or (@(luns_disk).Count -gt 0)) {
		fail 'file-missing' $lun_name $path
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
	if (($task_undo -ne 'yes') -and -not [IO.File]::Exists((luns_record))) {
		todo 'no-guard' $lun_name
	}
}

function Apply {
	luns_present
	luns_free
	$path = luns_path
	if (@(luns_disk).Count -eq 0) {
		if ([IO.File]::Exists($path)) {
			$null = Import-IscsiVirtualDisk -Path $path
		} else {
			private_folder $target_path
			$null = New-IscsiVirtualDisk -Path $path -SizeBytes $lun_size
		}
	} elseif (@(luns_small).Count -gt 0) {
		# 2012 R2 has no -SizeBytes here, and later versions take -Size as its abbreviation.
		Resize-IscsiVirtualDisk -Path $path -Size $lun_size
	}
	$null = put_file (luns_record) (($target_name, $lun_name, $path) -join "`n")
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
}
