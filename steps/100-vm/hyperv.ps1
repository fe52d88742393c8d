# What the steps of a virtual machine share.

# The files of its disks, if it is defined here.
function vm_disks {
	if (@(named $vm_name @(Get-VM)).Count -gt 0) {
		Get-VMHardDiskDrive -VMName $vm_name | ForEach-Object -Process { [string]$_.Path }
	}
}

# V:, or the folder of a Cluster Shared Volume.
function vm_root {
	if ($lun_csv -ne 'yes') {
		return $lun_letter + ':'
	}
	foreach ($volume in @(cluster_volume $lun_name $lun_fsuuid)) {
		return (cluster_volume_path $volume)
	}
	todo 'no-volume' $lun_name
}

function vm_folder { (vm_root) + '\' + $vm_name }

function vm_on_lun($path) { path_is_below $path (vm_root) }

# A disk is in the VM's folder, or after a storage move in Hyper-V's subfolder.
function vm_disk_path($name) {
	$folder = vm_folder
	$moved = $folder + '\Virtual Hard Disks\' + $name
	if ([IO.File]::Exists($moved) -and -not [IO.File]::Exists($folder + '\' + $name)) {
		return $moved
	}
	return $folder + '\' + $name
}

function vm_disk_type($source) { @('.vhdx', '.vhd')[[int]($source -like '*.vhd')] }

# The disks of the lines disk.NAME. Source is the path of an image, or a size in bytes.
function vm_more_disks {
	foreach ($row in @(rows $vm_disks)) {
		@{ Path = vm_disk_path ($vm_name + '-' + $row[0] + (vm_disk_type $row[1])); Source = $row[1] }
	}
}

# Returns where the VM has the disk that bascule would put at PATH, or nothing. Move-VMStorage keeps a disk's name.
function vm_attached($path) { vm_disks | Where-Object -FilterScript { (vm_disk_name $_) -eq (vm_disk_name $path) } }

# Hyper-V does not list a VM whose configuration resource is offline.
function vm_is_hidden { (named $vm_name @(Get-ClusterGroup)) -and -not (named $vm_name @(Get-VM)) }

function vm_installs { @('', 'done') -notcontains $vm_install }

# The copy of the ISO image. It is on the LUN so that the VM can migrate.
function vm_iso { (vm_folder) + '\' + [IO.Path]::GetFileName($vm_install) }

# A finished import is recorded in this file: the VM's generation and node, then one disk per line.
function vm_import_record { (vm_folder) + '\bascule-import.txt' }

# Has the $vm_source that the disks were made from.
function vm_source_record { (vm_folder) + '\bascule-source.txt' }

function vm_import_text($vm) { (@([string]$vm.Generation + ' ' + $node_name) + @(vm_disks)) -join "`r`n" }

# Fails if another VM on this node has the name.
function vm_name_is_free {
	foreach ($other in @(named $vm_name @(Get-VM))) {
		if (-not $other.IsClustered -and -not (vm_on_lun $other.Path)) {
			fail 'name-taken' $vm_name $node_name $other.Path
		}
	}
}

function vm_switches { rows $vm_nics | ForEach-Object -Process { $_[1] } }

# A trainee's disk is on the LUN: where the definition says, or where bascule would put it.
function vm_disk_as_made {
	$paths = @(vm_disks) + ((vm_folder) + '\' + $vm_name + '.vhdx')
	if (@($paths | Where-Object -FilterScript { (vm_on_lun $_) -and [IO.File]::Exists($_) }).Count -eq 0) {
		todo 'not-shared' $vm_name (vm_root)
	}
}
