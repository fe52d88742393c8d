# Hyper-V mirrors the guest's writes while it copies, and switches over at the end. Until then the old files count.

# This file is in the new folder until the move is finished. It holds the VM's id and its old folder.
function move_record { (vm_folder) + '\bascule-move.txt' }

# Returns the old folder if a move of this VM has begun.
function move_begun($vm) {
	$lines = @(if ([IO.File]::Exists((move_record))) { [IO.File]::ReadAllLines((move_record)) })
	if (($lines.Count -eq 2) -and ($lines[0] -eq [string]$vm.Id)) {
		return $lines[1]
	}
}

# The owner may have put some of the disks elsewhere.
function move_is_due($vm) {
	return (guest_disks $vm) -and -not (guest_disks $vm | Where-Object -FilterScript { vm_on_lun $_.Path })
}

# The bytes of the disks with their checkpoints, and of the ISO images.
function move_bytes($vm) {
	$bytes = [long]0
	foreach ($drive in @(guest_disks $vm)) {
		for ($path = $drive.Path; $path; $path = $image.ParentPath) {
			$image = Get-VHD -Path $path
			$bytes += [long]$image.FileSize
		}
	}
	foreach ($drive in @(move_media $vm (guest_folder $vm))) {
		$bytes += file_bytes $drive.Path
	}
	return $bytes
}

function move_media($vm, $from) { guest_media $vm | Where-Object -FilterScript { path_is_below $_.Path $from } }

# Returns the files that an interrupted move has left in the new folder. Fails if it holds those of another VM.
function move_leftovers($vm) {
	$names = @(guest_disks $vm | ForEach-Object -Process { vm_disk_name $_.Path })
	$files = @(files_below (vm_folder))
	$disks = @($files -match '\.a?vhdx?$')
	$settings = @(if (-not (vm_on_lun $vm.Path)) { $files -match '\\(Virtual Machines|Snapshots)\\' })
	$foreign = @($disks | Where-Object -FilterScript { $names -notcontains (vm_disk_name $_) })
	if ($foreign -or (($disks + $settings) -and -not (move_begun $vm))) {
		fail 'folder-taken' $vm_name (guest_folder $vm) (vm_folder)
	}
	return $disks + $settings
}

# Hyper-V also reserves a file for the VM's memory.
function move_check_room($vm) {
	$bytes = (move_bytes $vm) + [long]$vm.MemoryAssigned - (file_bytes @(move_leftovers $vm))
	room_require $bytes (vm_root) $lun_name
}

# --- LUNs with a drive letter, which must be in the VM's role to fail over with it ---

function move_new_disk {
	foreach ($resource in @(if ($lun_csv -ne 'yes') { cluster_disk $lun_fsuuid })) {
		$disk = resource_row $resource
		if (($disk.Group -ne $vm_name) -and ((group_type $disk.Group) -ne 'AvailableStorage')) {
			fail 'disk-taken' $vm_name $lun_name $disk.Group
		}
		$disk
	}
}

# The role's other LUNs on which the VM has no file.
function move_old_disks($vm) {
	$disks = @(cluster_resources 'Physical Disk' | Where-Object -FilterScript { $_.Group -eq $vm_name })
	foreach ($lun in @(rows $luns | Where-Object -FilterScript { ($_[0] -ne $lun_name) -and $_[5] })) {
		if (-not (@(guest_files $vm) -like ($lun[5] + ':*'))) {
			named $lun[0] $disks
		}
	}
}

# Only an offline resource can join a group on another node.
function move_disk_to($disk, $group) {
	try {
		if ($disk.Node -ne $group.OwnerNode.Name) {
			$null = Stop-ClusterResource -Name $disk.Name
		}
		if ($disk.Group -ne $group.Name) {
			$null = Move-ClusterResource -Name $disk.Name -Group $group.Name
		}
	} finally {
		$null = Start-ClusterResource -Name $disk.Name
	}
}

# A resource that depends on the disk would stop or move with it.
function move_release($disk) {
	foreach ($resource in @(cluster_resources | Where-Object -FilterScript { $_.Group -eq $vm_name })) {
		$needs = [string](Get-ClusterResourceDependency -Resource $resource.Name).DependencyExpression
		if ($needs.Contains('[' + $disk.Name + ']')) {
			fail 'depends' $vm_name $disk.Name $resource.Name
		}
	}
	move_disk_to $disk (Get-ClusterGroup | Where-Object -FilterScript { $_.GroupType -eq 'AvailableStorage' })
}

# --- the move ---

function move_is_cancelled { @(order_get ('moving-' + $vm_name)) -contains '(cancel)' }

function move_copy($vm) {
	$bytes = move_bytes $vm
	order_add ('moving-' + $vm_name) @($node_name)
	bascule_mark 'yields' @('yes')
	try {
		with_progress $bytes @($vm, (vm_folder)) {
			Move-VMStorage -VM $argument[0] -DestinationStoragePath $argument[1]
		} {
			if (move_is_cancelled) {
				storage_moves_end $vm
			}
		}
	} catch {
		if (move_is_cancelled) {
			fail 'job-cancelled' $vm_name $node_name
		}
		fail 'job-failed' $vm_name $node_name $_.Exception.GetBaseException().Message
	} finally {
		order_drop ('moving-' + $vm_name)
	}
	bascule_mark 'yields' @('no')
}

function move_begin($vm) {
	foreach ($disk in @(move_new_disk)) {
		move_disk_to $disk (Get-ClusterGroup -Name $vm_name)
		cluster_letter_restore $lun_name $lun_fsuuid $lun_letter
	}
	move_check_room $vm
	foreach ($path in @(move_leftovers $vm)) {
		[IO.File]::Delete($path)
	}
	private_folder (vm_folder)
	$null = put_file (move_record) ([string]$vm.Id + "`r`n" + (guest_folder $vm))
	move_copy $vm
}

# Move-VMStorage leaves ISO images and bascule's record of an import behind.
function move_rest($vm, $from) {
	foreach ($drive in @(move_media $vm $from)) {
		$old = [string]$drive.Path
		$new = (vm_folder) + '\' + [IO.Path]::GetFileName($old)
		file_copy $old $new
		Set-VMDvdDrive -VMDvdDrive $drive -Path $new
		if (iso_is_inserted $old) {
			[IO.File]::Delete($old)
		}
	}
	$record = $from + '\' + [IO.Path]::GetFileName((vm_import_record))
	if ([IO.File]::Exists($record)) {
		$null = put_file (vm_import_record) (vm_import_text $vm)
		[IO.File]::Delete($record)
	}
	$record = $from + '\' + [IO.Path]::GetFileName((vm_source_record))
	if ([IO.File]::Exists($record)) {
		[IO.File]::WriteAllText((vm_source_record), [IO.File]::ReadAllText($record))
		[IO.File]::Delete($record)
	}
}

# A VM that has left the cluster is known only to its last node. Another node would give it a new disk.
function move_check_unclustered {
	$ours = '^(C:\\ClusterStorage\\[^\\]+|[D-Z]:)\\' + [regex]::Escape($vm_name) + '$'
	foreach ($vm in @(named $vm_name @(obstacle_vms))) {
		if (((guest_folder $vm) -match $ours) -and (move_is_due $vm)) {
			owner 'yes'
			fail 'no-role' $vm_name (guest_folder $vm) $node_name
		}
	}
	owner 'free'
}

function Check {
	cluster_member
	if ($task_undo -eq 'yes') {
		owner 'free'
		end_with 7
	}
	if ((by_hand) -or (cluster_vm_leaves)) {
		owner 'free'
		return
	}
	if (-not (named $vm_name @(Get-ClusterGroup))) {
		move_check_unclustered
		return
	}
	cluster_vm_owner
	foreach ($vm in @(cluster_vm $vm_name)) {
		if (move_is_due $vm) {
			$null = move_new_disk
			# Another node may still have the new drive letter.
			if ([IO.Directory]::Exists((vm_root) + '\')) {
				move_check_room $vm
			}
			todo 'to-move' $vm_name (guest_folder $vm) (vm_folder)
		}
		if ((move_begun $vm) -or (move_old_disks $vm)) {
			todo 'unfinished' $vm_name
		}
	}
}

# Hyper-V goes on with a move whose script has died.
function Apply {
	role_must_be_free $vm_name
	$vm = @(cluster_vm $vm_name)[0]
	if (storage_moves $vm) {
		fail 'under-way' $vm_name $node_name
	}
	order_drop ('moving-' + $vm_name)
	if (move_is_due $vm) {
		move_begin $vm
	}
	foreach ($from in @(move_begun $vm)) {
		move_rest @(cluster_vm $vm_name)[0] $from
	}
	$null = Update-ClusterVirtualMachineConfiguration -VMId $vm.Id
	foreach ($disk in @(move_old_disks @(cluster_vm $vm_name)[0])) {
		move_release $disk
	}
	if (move_begun $vm) {
		[IO.File]::Delete((move_record))
	}
}
