# The files that the VM needs on its LUN, other than those of an import.
function disk_files {
	if ($vm_export -eq '') {
		@{ Path = vm_disk_path ($vm_name + (vm_disk_type $vm_image)); Source = $vm_image; System = $true }
	}
	vm_more_disks
	if (vm_installs) {
		@{ Path = (vm_iso); Source = $vm_install }
	}
}

# A clustered VM knows where its disks are, so only an added disk or ISO image can be missing.
function disk_missing {
	$clustered = ($task_undo -ne 'yes') -and (named $vm_name @(Get-ClusterGroup))
	foreach ($file in @(disk_files | Where-Object -FilterScript { -not [IO.File]::Exists($_.Path) })) {
		if (-not $clustered -or -not ($file['System'] -or (vm_is_hidden) -or (vm_attached $file.Path))) {
			$file
		}
	}
}

function disk_is_path($source) { $source -match '[^0-9]' }

function disk_import_due {
	return ($vm_export -ne '') -and -not [IO.File]::Exists((vm_import_record)) -and
		-not (named $vm_name @(Get-ClusterGroup))
}

# The disks that the VM really has: at least one must be on its LUN, and those there must have room to grow.
function disk_check_attached {
	$paths = @(vm_disks | Where-Object -FilterScript { $_ -match '\.a?vhdx?$' })
	$own = @($paths | Where-Object -FilterScript { vm_on_lun $_ })
	if (($paths.Count -gt 0) -and ($own.Count -eq 0) -and (named $vm_name @(Get-ClusterGroup))) {
		todo 'other-lun' $vm_name $paths[0] $lun_name
	}
	$growth = [long]0
	foreach ($path in $own) {
		if (-not [IO.File]::Exists($path)) {
			fail 'disk-lost' $vm_name $path
		}
		$image = Get-VHD -Path $path
		$growth += [long]$image.Size - [long]$image.FileSize
	}
	if (($growth -gt 0) -and ($growth -gt (free_bytes (vm_root)))) {
		warn 'may-fill' $vm_name (mebibytes $growth) $lun_name (mebibytes (free_bytes (vm_root)))
	}
}

# The sources that are still to be copied.
function disk_sources {
	disk_missing | ForEach-Object -Process { $_.Source } | Where-Object -FilterScript { disk_is_path $_ }
	if (disk_import_due) {
		$vm_export
	}
}

# A login by key cannot look at a network share.
function disk_is_absent($source) {
	return ($source -match '^[A-Z]:') -and -not (upload_folder $source) -and
		-not ([IO.File]::Exists($source) -or [IO.Directory]::Exists($source))
}

# True if the section names no source, or the one that the folder was made from. A finished installation has no ISO
# image.
function disk_folder_is_own {
	if ($vm_source -eq '') {
		return $true
	}
	if ((vm_installs) -and (named $vm_name @(obstacle_vms)) -and -not [IO.File]::Exists((vm_iso))) {
		return $false
	}
	return [IO.File]::Exists((vm_source_record)) -and ([IO.File]::ReadAllText((vm_source_record)) -eq $vm_source)
}

# Reports the disks of a VM that the cluster does not have, unless its section names them as its source.
function disk_obstacle {
	if (named $vm_name @(Get-ClusterGroup)) {
		return
	}
	$files = @(disk_files | Where-Object -FilterScript { [IO.File]::Exists($_.Path) })
	$others = @(@((vm_disk_path ($vm_name + '.vhdx')), (vm_disk_path ($vm_name + '.vhd')), (vm_import_record)) |
		Where-Object -FilterScript { [IO.File]::Exists($_) })
	if ((($files.Count + $others.Count) -gt 0) -and ($others -notcontains $vm_image)) {
		bascule_mark 'obstacle' @(@('other-disks', 'disks')[[int](disk_folder_is_own)], $vm_name, (vm_folder))
	}
}

# Compare-VM only plans an import. A login by key cannot look at a network share.
function disk_export_tell {
	if (-not (disk_import_due) -or ($vm_export -notmatch '^[A-Z]:') -or (upload_folder $vm_export)) {
		return
	}
	$file = disk_export_file
	try {
		$bytes = [long](Compare-VM -Path $file -Copy -GenerateNewId).VM.MemoryStartup
	} catch {
		return # the import reports what is wrong
	}
	value 'vm.export_memory' ([string]$bytes)
}

function Check {
	cluster_member
	if (cluster_vm_leaves) {
		owner 'free'
		return
	}
	$sources = @(if ($task_undo -ne 'yes') { disk_sources })
	$absent = @($sources | Where-Object -FilterScript { disk_is_absent $_ })
	cluster_vm_owner ($absent.Count -eq 0)
	if (by_hand) {
		vm_disk_as_made
		return
	}
	if (($task_undo -ne 'yes') -and ($lun_csv -ne 'yes') -and (cluster_disk_lost_letter $lun_fsuuid $lun_letter)) {
		cluster_letter_must_be_free $lun_name $lun_fsuuid $lun_letter
		todo 'other-letter' $lun_name $lun_letter $node_name
	}
	if ($task_undo -ne 'yes') {
		disk_obstacle
	}
	if ($absent.Count -gt 0) {
		fail 'no-source-file' $absent[0] $node_name $vm_name
	}
	if ($task_undo -ne 'yes') {
		disk_export_tell
	}
	foreach ($source in $sources) {
		$null = upload_ask $source
	}
	$missing = @(disk_missing)
	if (($task_undo -eq 'yes') -and ($missing.Count -lt @(disk_files).Count)) {
		return
	}
	if ((disk_import_due) -or ($missing.Count -gt 0)) {
		todo 'no-disk' $vm_name
	}
	if (@(disk_files | Where-Object -FilterScript { [IO.File]::Exists($_.Path + '.part') }).Count -gt 0) {
		todo 'half' $vm_name
	}
	if ($task_undo -ne 'yes') {
		disk_check_attached
		if (folder_is_open (vm_folder)) {
			todo 'open-folder' $vm_name (vm_folder)
		}
	}
}

# Fails unless the image is intact, has no parent and is not in use.
function disk_test($source) {
	try {
		$intact = Test-VHD -Path $source
		$image = Get-VHD -Path $source
	} catch {
		fail 'bad-image' $source $_.Exception.Message
	}
	if ([string]$image.ParentPath -ne '') {
		fail 'differencing' $source
	}
	foreach ($child in @(disk_children $source)) {
		fail 'has-child' $source $child
	}
	if ($image.Attached) {
		fail 'attached' $source
	}
	if (-not $intact) {
		fail 'bad-image' $source 'Test-VHD'
	}
}

# The size of an empty disk. A dynamic disk takes only what is written.
function disk_size($text) {
	if ($text -ne '') {
		return [long]$text
	}
	if ([long]$vm_disk -gt 0) {
		return [long]$vm_disk
	}
	return [long]$lun_default_disk
}

function disk_export_file {
	$folder = $vm_export.TrimEnd('\') + '\Virtual Machines'
	$files = @()
	if ([IO.Directory]::Exists($folder)) {
		$files = @([IO.Directory]::GetFiles($folder) -match '\.(vmcx|xml)$')
	}
	if ($files.Count -ne 1) {
		fail 'no-export' $vm_export $node_name
	}
	return $files[0]
}

# Imports a copy with a new id, so that the export stays usable. Message 33012 is a NIC whose switch is missing.
function disk_import_copy($folder, $disks) {
	$report = Compare-VM -Path (disk_export_file) -Copy -GenerateNewId -VirtualMachinePath $folder `
		-SnapshotFilePath $folder -SmartPagingFilePath $folder -VhdDestinationPath $disks
	foreach ($problem in @($report.Incompatibilities | Where-Object -FilterScript { $_ -ne $null })) {
		if ([int]$problem.MessageId -ne 33012) {
			fail 'incompatible' $vm_export $node_name $problem.Message
		}
		Connect-VMNetworkAdapter -VMNetworkAdapter $problem.Source -SwitchName $hypervisor_switch
	}
	$id = with_progress (disk_bytes $vm_export) $report { [string](Import-VM -CompatibilityReport $argument).Id }
	Get-VM | Where-Object -FilterScript { [string]$_.Id -eq $id }
}

function disk_is_clone { path_is_below $vm_export ((vm_folder) + '.clone') }

# A clone has neither the memory, nor the checkpoints, nor the MAC addresses of its original.
function disk_make_independent($vm) {
	if ([string]$vm.State -eq 'Saved') {
		Remove-VMSavedState -VM $vm
	}
	Get-VMSnapshot -VM $vm | ForEach-Object -Process { Remove-VMSnapshot -VMSnapshot $_ }
	guest_await $vm 7200
	guest_media $vm | ForEach-Object -Process { Set-VMDvdDrive -VMDvdDrive $_ -Path $null }
	foreach ($nic in @(Get-VMNetworkAdapter -VMName $vm_name)) {
		Disconnect-VMNetworkAdapter -VMNetworkAdapter $nic
		$mac = '02' + [Guid]::NewGuid().ToString('N').Substring(0, 10)
		Set-VMNetworkAdapter -VMNetworkAdapter $nic -StaticMacAddress $mac
	}
}

# The file .part shows that the disks in the folder are those of an interrupted import.
function disk_import {
	$folder = vm_folder
	$disks = $folder + '\Virtual Hard Disks'
	$part = (vm_import_record) + '.part'
	$copy = @(Get-VM | Where-Object -FilterScript { path_is_below $_.Path $folder })
	if (-not [IO.File]::Exists($part) -and (($copy.Count -gt 0) -or [IO.Directory]::Exists($disks))) {
		fail 'has-system' $vm_name
	}
	[IO.File]::WriteAllText($part, '')
	if ($copy.Count -eq 0) {
		if ([IO.Directory]::Exists($disks)) {
			[IO.Directory]::Delete($disks, $true)
		}
		$copy = @(disk_import_copy $folder $disks)
	}
	Set-VM -VM $copy[0] -NewVMName $vm_name -AutomaticStartAction Nothing
	if (disk_is_clone) {
		disk_make_independent @(named $vm_name @(Get-VM))[0]
	}
	[IO.File]::WriteAllText($part, (vm_import_text $copy[0]))
	[IO.File]::Move($part, (vm_import_record))
	if (disk_is_clone) {
		[IO.Directory]::Delete($folder + '.clone', $true)
	}
}

# The bytes of these files and exports.
function disk_bytes($sources) {
	file_bytes @($sources | ForEach-Object -Process { if ($_ -eq $vm_export) { files_below $_ } else { $_ } })
}

function Apply {
	if ($lun_csv -ne 'yes') {
		cluster_letter_restore $lun_name $lun_fsuuid $lun_letter
	}
	vm_name_is_free
	disk_check_attached
	$missing = @(disk_missing)
	$sources = @(disk_sources)
	foreach ($source in @($sources -ne $vm_export)) {
		if (-not [IO.File]::Exists($source)) {
			fail 'no-image' $source
		}
		if ($source -ne $vm_install) {
			disk_test $source
		}
	}
	if ($missing -or $sources) {
		room_require (disk_bytes $sources) (vm_root) $lun_name
	}
	private_folder (vm_folder)
	if (($vm_source -ne '') -and -not (named $vm_name @(Get-ClusterGroup))) {
		[IO.File]::WriteAllText((vm_source_record), $vm_source)
	}
	if (disk_import_due) {
		disk_import
	}
	foreach ($file in $missing) {
		if (disk_is_path $file.Source) {
			file_copy $file.Source $file.Path
		} else {
			$null = New-VHD -Path $file.Path -SizeBytes (disk_size $file.Source) -Dynamic
		}
	}
	foreach ($source in $sources) {
		upload_drop $source
	}
}

function Undo {
	if (@(named $vm_name @(Get-VM) | Where-Object -FilterScript { guest_is_active $_ }).Count -gt 0) {
		fail 'runs' $vm_name
	}
	$paths = @(disk_files | ForEach-Object -Process { $_.Path })
	$paths += @($paths | ForEach-Object -Process { disk_children $_ })
	$paths += vm_source_record
	$paths += @(files_below (vm_folder) | Where-Object -FilterScript { iso_is_inserted $_ })
	if ([IO.File]::Exists((vm_import_record))) {
		[IO.Directory]::Delete((vm_folder) + '\Virtual Hard Disks', $true)
		$paths += vm_import_record
	}
	foreach ($path in @($paths | Where-Object -FilterScript { [IO.File]::Exists($_) })) {
		[IO.File]::Delete($path)
	}
}
