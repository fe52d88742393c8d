# The VM's drives whose size the cluster file gives. `disk` is the one named after the VM, or else the first.
function grow_wanted($vm) {
	$drives = @(guest_disks $vm)
	$sizes = @{}
	foreach ($row in @(rows $vm_disks | Where-Object -FilterScript { $_[1] -match '^\d+$' })) {
		$sizes[$vm_name + '-' + $row[0] + '.vhdx'] = [long]$row[1]
	}
	$others = @($drives | Where-Object -FilterScript { -not $sizes[(vm_disk_name $_.Path)] })
	$system = @($others | Where-Object -FilterScript { (vm_disk_name $_.Path) -like "$vm_name.vhd*" }) + $others
	if (($system.Count -gt 0) -and ([long]$vm_disk -gt 0)) {
		@{ Drive = $system[0]; Bytes = [long]$vm_disk }
	}
	foreach ($drive in @($drives | Where-Object -FilterScript { $sizes[(vm_disk_name $_.Path)] })) {
		@{ Drive = $drive; Bytes = $sizes[(vm_disk_name $drive.Path)] }
	}
}

function grow_works_online($vm, $drive) {
	return (guest_is_active $vm) -and ([string]$drive.ControllerType -eq 'SCSI') -and ($drive.Path -like '*.vhdx')
}

# Returns the disks that can grow now, and warns of the others. Resize-VHD would shrink a disk without asking.
function grow_due {
	foreach ($vm in @(named $vm_name @(Get-VM))) {
		foreach ($disk in @(grow_wanted $vm)) {
			$image = Get-VHD -Path $disk.Drive.Path
			$name = vm_disk_name $image.Path
			if ([long]$image.Size -gt $disk.Bytes) {
				warn 'smaller' $vm_name $name (mebibytes $image.Size) (mebibytes $disk.Bytes)
			} elseif ([long]$image.Size -eq $disk.Bytes) {
				continue
			} elseif ($image.ParentPath) {
				$ours = @(Get-VMSnapshot -VM $vm |
					Where-Object -FilterScript { checkpoint_is_ours $_.Name })
				if ($ours.Count -gt 0) {
					fail 'has-snapshot' $vm_name
				}
				warn 'checkpoints' $vm_name $name
			} elseif (([string]$vm.State -ne 'Off') -and -not (grow_works_online $vm $disk.Drive)) {
				warn 'only-off' $vm_name $name
			} else {
				@{ Name = $name; Image = $image; Bytes = $disk.Bytes }
			}
		}
	}
}

# A dynamic disk takes its room later, of which vm/disk warns.
function grow_check_room($disk) {
	if ([string]$disk.Image.VhdType -eq 'Fixed') {
		room_require ($disk.Bytes - $disk.Image.Size) $disk.Image.Path $lun_name
	}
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
	cluster_vm_owner
	foreach ($disk in @(grow_due)) {
		grow_check_room $disk
		todo 'to-grow' $vm_name $disk.Name (mebibytes $disk.Image.Size) (mebibytes $disk.Bytes)
	}
}

function Apply {
	cluster_vm $vm_name | ForEach-Object -Process { guest_await $_ 600 }
	foreach ($disk in @(grow_due)) {
		grow_check_room $disk
		with_progress ($disk.Bytes - $disk.Image.Size) $disk {
			Resize-VHD -Path $argument.Image.Path -SizeBytes $argument.Bytes
		}
	}
	hint 'extend' $vm_name
}
