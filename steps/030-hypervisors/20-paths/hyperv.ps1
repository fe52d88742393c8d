function Check {
	if (-not (hyperv_runs)) {
		todo 'absent' $hypervisor_path
	}
	$host_now = Get-VMHost
	value 'node.vm_path' $hypervisor_path
	if (([string]$host_now.VirtualMachinePath -ne $hypervisor_path) -or ([string]$host_now.VirtualHardDiskPath -ne $hypervisor_path)) {
		todo 'absent' $hypervisor_path
	}
}

function Apply {
	if ($hypervisor_path -notmatch '^[A-Za-z]:\\.') {
		fail 'bad-path' $hypervisor_path
	}
	$host_now = Get-VMHost
	was 'vm' ([string]$host_now.VirtualMachinePath)
	was 'disk' ([string]$host_now.VirtualHardDiskPath)
	$null = [IO.Directory]::CreateDirectory($hypervisor_path)
	Set-VMHost -VirtualMachinePath $hypervisor_path -VirtualHardDiskPath $hypervisor_path
}

function Undo {
	$before = [string](was_get 'vm')
	if ($before -ne '') {
		Set-VMHost -VirtualMachinePath $before.Trim() -VirtualHardDiskPath ([string](was_get 'disk')).Trim()
	}
	was_drop
}
