# What the steps of a virtual machine share.

# The files of its disks, if it is defined here.
function vm_disks {
	if (@(named $vm_name @(Get-VM)).Count -gt 0) {
		Get-VMHardDiskDrive -VMName $vm_name | ForEach-Object -Process { [string]$_.Path }
	}
}

function vm_on_lun($path) {
	return $path -like ($lun_letter + ':\*')
}

# A trainee's disk is on the LUN: where the definition says, or where bascule would put it.
function vm_disk_as_made {
	$paths = @(vm_disks) + ($lun_letter + ':\' + $vm_name + '\' + $vm_name + '.vhdx')
	if (@($paths | Where-Object -FilterScript { (vm_on_lun $_) -and [IO.File]::Exists($_) }).Count -eq 0) {
		todo 'not-shared' $vm_name ($lun_letter + ':')
	}
}
