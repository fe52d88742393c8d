function define_folder {
	return $lun_letter + ':\' + $vm_name
}

function define_disk {
	foreach ($type in @('.vhdx', '.vhd')) {
		$path = (define_folder) + '\' + $vm_name + $type
		if ([IO.File]::Exists($path)) {
			return $path
		}
	}
	return ''
}

function define_vm {
	return @(named $vm_name @(Get-VM))
}

function define_unlike {
	$models = @(rows $node_cpu_model_all | ForEach-Object -Process { $_[1] })
	return @($models | Where-Object -FilterScript { $_ -ne $models[0] }).Count -gt 0
}

function Check {
	cluster_member
	if (cluster_vm_leaves) {
		owner 'free'
		return
	}
	cluster_owner $lun_fsuuid
	$found = @(define_vm)
	if ($found.Count -eq 0) {
		todo 'no-definition' $vm_name
	}
	if (by_hand) {
		vm_disk_as_made
		foreach ($path in @(@(vm_disks) + [string]$found[0].Path | Where-Object -FilterScript { -not (vm_on_lun $_) })) {
			todo 'tied' $vm_name $path
		}
	}
	if ([string]$found[0].AutomaticStartAction -ne 'Nothing') {
		todo 'starts-itself' $vm_name $node_name
	}
	$adapter = @(Get-VMNetworkAdapter -VMName $vm_name)
	if (([long]$found[0].MemoryStartup -ne [long]$vm_memory) -or ($adapter.Count -eq 0) -or ([string]$adapter[0].SwitchName -cne $hypervisor_switch)) {
		todo 'differs' $vm_name
	}
	if ((define_unlike) -and -not (Get-VMProcessor -VMName $vm_name).CompatibilityForMigrationEnabled) {
		if ([string]$found[0].State -eq 'Off') {
			todo 'processors' $vm_name
		}
		warn 'processors' $vm_name
	}
}

# A .vhd starts with the older kind of firmware alone. Where the machine starts is the cluster's business.
function Apply {
	$disk = define_disk
	if ($disk -eq '') {
		fail 'not-mounted' $vm_name
	}
	$generation = 2
	if ($disk -like '*.vhd') {
		$generation = 1
	}
	if (@(define_vm).Count -eq 0) {
		$null = New-VM -Name $vm_name -Generation $generation -MemoryStartupBytes $vm_memory -VHDPath $disk -Path (define_folder) -SwitchName $hypervisor_switch
	} elseif ([string]@(define_vm)[0].State -ne 'Off') {
		fail 'runs' $vm_name
	}
	Set-VM -Name $vm_name -MemoryStartupBytes $vm_memory -AutomaticStartAction Nothing -AutomaticStopAction Save
	if (define_unlike) {
		Set-VMProcessor -VMName $vm_name -CompatibilityForMigrationEnabled $true
	}
	Connect-VMNetworkAdapter -VMName $vm_name -SwitchName $hypervisor_switch
}

# Its disk stays.
function Undo {
	$found = @(define_vm)
	if ($found.Count -eq 0) {
		return
	}
	if ([string]$found[0].State -ne 'Off') {
		fail 'runs' $vm_name
	}
	Remove-VM -Name $vm_name -Force
}
