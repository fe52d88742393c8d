$define_templates = @{ 'windows' = 'MicrosoftWindows'; 'linux' = 'MicrosoftUEFICertificateAuthority' }

# The generation that suits the VM's own disks, then those disks. Nothing if there is no disk.
function define_base {
	if ([IO.File]::Exists((vm_import_record))) {
		return [IO.File]::ReadAllLines((vm_import_record))
	}
	$vhdx = vm_disk_path ($vm_name + '.vhdx')
	$vhd = vm_disk_path ($vm_name + '.vhd')
	if ([IO.File]::Exists($vhdx)) {
		return @(@('2', '1')[[int]($vm_firmware -eq 'bios')], $vhdx)
	}
	if ([IO.File]::Exists($vhd)) {
		return @('1', $vhd)
	}
}

# An import defines the VM on its node, which no other node can see until the VM has a role.
function define_imported_elsewhere {
	if (-not [IO.File]::Exists((vm_import_record))) {
		return $false
	}
	$node = [IO.File]::ReadAllLines((vm_import_record))[0].Split(' ')[-1]
	return ($node -ne $node_name) -and (@(cluster_node $node).Count -gt 0)
}

function define_vm {
	return @(named $vm_name @(Get-VM))
}

function define_unlike {
	$models = @(rows $node_cpu_model_all | ForEach-Object -Process { $_[1] })
	return @($models | Where-Object -FilterScript { $_ -ne $models[0] }).Count -gt 0
}

# A VM's generation cannot be changed.
function define_other_generation($vm) {
	if ($vm.Generation -eq 1) {
		return ($vm_firmware -eq 'uefi') -or ($vm_secure_boot -ne '') -or ($vm_tpm -eq 'yes')
	}
	return $vm_firmware -eq 'bios'
}

# 2012 R2 has no templates: its Secure Boot is for Windows.
function define_secure_boot {
	$firmware = Get-VMFirmware -VMName $vm_name
	if ([string]$firmware.SecureBoot -eq 'Off') {
		return 'off'
	}
	if ($firmware.psobject.Properties['SecureBootTemplate'] -eq $null) {
		return 'windows'
	}
	return [string]($define_templates.Keys |
		Where-Object -FilterScript { $define_templates[$_] -eq [string]$firmware.SecureBootTemplate })
}

function define_tpm_differs($vm) { ($vm_tpm -ne '') -and (($vm_tpm -eq 'yes') -ne (guest_has_tpm $vm)) }

# The certificates of the VM's TPM that vm/tpm-keys does not know of yet.
function define_new_keys($vm) {
	if ($vm_tpm -eq 'yes') {
		guest_tpm_certificates $vm | ForEach-Object -Process { $_.Thumbprint } |
			Where-Object -FilterScript { @(order_get ('tpm-' + $vm_name)) -notcontains $_ }
	}
}

# Whether a setting differs that can only be changed while the VM is off.
function define_differs_cold($vm) {
	return (define_tpm_differs $vm) -or
		(@(Get-VMNetworkAdapter -VMName $vm_name).Count -lt @(vm_switches).Count) -or
		(($vm_secure_boot -ne '') -and ((define_secure_boot) -ne $vm_secure_boot))
}

# "BYTES PROCESSORS" if the VM has others, or else ''. A running VM gets them from role_start.
function define_size_due($vm) {
	if (([long]$vm.MemoryStartup -ne [long]$vm_memory) -or
		(@('', [string]$vm.ProcessorCount) -notcontains $vm_processors)) {
		return ($vm_memory + ' ' + $vm_processors).Trim()
	}
	return ''
}

function define_size_differs($vm) {
	$due = define_size_due $vm
	return ((-join @(order_get ('next-start-' + $vm_name))) -ne $due) -or
		(($due -ne '') -and ([string]$vm.State -eq 'Off'))
}

# The NICs that are connected to another switch than the cluster file names.
function define_stray_nics {
	$switches = @(vm_switches | ForEach-Object -Process { if ($vm_connected -eq 'no') { '' } else { $_ } })
	$nics = @(Get-VMNetworkAdapter -VMName $vm_name)
	for ($i = 0; ($i -lt $switches.Count) -and ($i -lt $nics.Count); $i++) {
		if ([string]$nics[$i].SwitchName -cne $switches[$i]) {
			@{ Nic = $nics[$i]; Name = $switches[$i] }
		}
	}
}

# The NICs that are in another VLAN than the cluster file names.
function define_stray_vlans {
	$nics = @(Get-VMNetworkAdapter -VMName $vm_name)
	foreach ($row in @(rows $vm_nics | Where-Object -FilterScript { $_[2] -and ([int]$_[0] -lt $nics.Count) })) {
		$nic = $nics[[int]$row[0]]
		if ([int](Get-VMNetworkAdapterVlan -VMNetworkAdapter $nic).AccessVlanId -ne [int]$row[2]) {
			@{ Nic = $nic; Vlan = [int]$row[2] }
		}
	}
}

function define_loose_disks {
	vm_more_disks | ForEach-Object -Process { $_.Path } | Where-Object -FilterScript { -not (vm_attached $_) }
}

# The disks that have another limit than the cluster file. Without the key, only a limit that it has set is removed.
function define_stray_limits($vm) {
	$drives = @(guest_disks $vm | Where-Object -FilterScript { [long]$_.MaximumIOPS -ne [long]$vm_disk_iops })
	if ($drives -and (($vm_disk_iops -ne '') -or (@(section_get ('section-' + $vm_name)) -like 'disk_limit=*'))) {
		return $drives
	}
}

# A revert detaches the disks that were added since the snapshot. Their data are newer than those of the others.
function define_require_one_date($vm) {
	if ((define_loose_disks) -and (@(section_get ('snapshot-' + $vm_name)) -contains 'reverted=yes') -and
		(Get-VMSnapshot -VM $vm | Where-Object -FilterScript { checkpoint_is_ours $_.Name })) {
		fail 'has-snapshot' $vm_name
	}
}

function define_dvd_differs {
	if ($vm_install -eq '') {
		return $false
	}
	$images = @(Get-VMDvdDrive -VMName $vm_name | ForEach-Object -Process { [string]$_.Path })
	if (vm_installs) {
		return $images -notcontains (vm_iso)
	}
	return ($images.Count -gt 0) -and (path_is_below $images[0] (vm_folder)) -and -not (iso_is_inserted $images[0])
}

function Check {
	cluster_member
	if (cluster_vm_leaves) {
		owner 'free'
		return
	}
	cluster_vm_owner (-not (define_imported_elsewhere))
	$found = @(define_vm)
	if (($task_undo -ne 'yes') -and (vm_is_hidden)) {
		warn 'hidden' $vm_name $node_name
		return
	}
	if ($found.Count -eq 0) {
		todo 'no-definition' $vm_name
	}
	if ($task_undo -eq 'yes') {
		return
	}
	if (by_hand) {
		vm_disk_as_made
		foreach ($path in @(@(vm_disks) + [string]$found[0].Path | Where-Object -FilterScript { -not (vm_on_lun $_) })) {
			todo 'tied' $vm_name $path
		}
	}
	define_require_one_date $found[0]
	if ([string]$found[0].AutomaticStartAction -ne 'Nothing') {
		todo 'starts-itself' $vm_name $node_name
	}
	if ((define_other_generation $found[0]) -or (define_differs_cold $found[0]) -or (define_dvd_differs) -or
		(define_new_keys $found[0]) -or (define_size_differs $found[0]) -or
		(@(define_stray_nics).Count + @(define_stray_vlans).Count + @(define_loose_disks).Count -gt 0)) {
		todo 'differs' $vm_name
	}
	if (define_stray_limits $found[0]) {
		todo 'limit' $vm_name
	}
	if ((define_unlike) -and -not (Get-VMProcessor -VMName $vm_name).CompatibilityForMigrationEnabled) {
		if ([string]$found[0].State -eq 'Off') {
			todo 'processors' $vm_name
		}
		warn 'processors' $vm_name
	}
}

function define_create {
	if (vm_is_hidden) {
		fail 'hidden' $vm_name $node_name
	}
	$base = @(define_base)
	if ($base.Count -lt 2) {
		fail 'not-mounted' $vm_name
	}
	$null = New-VM -Name $vm_name -Generation $base[0].Split(' ')[0] -MemoryStartupBytes $vm_memory `
		-VHDPath $base[1] -Path (vm_folder) -SwitchName @(vm_switches)[0]
	for ($i = 2; $i -lt $base.Count; $i++) {
		Add-VMHardDiskDrive -VMName $vm_name -ControllerType SCSI -Path $base[$i]
	}
}

function define_set_secure_boot {
	$set = Get-Command -Name 'Set-VMFirmware'
	$words = @{ VMName = $vm_name; EnableSecureBoot = @('On', 'Off')[[int]($vm_secure_boot -eq 'off')] }
	if (($vm_secure_boot -ne 'off') -and $set.Parameters.ContainsKey('SecureBootTemplate')) {
		$words['SecureBootTemplate'] = $define_templates[$vm_secure_boot]
	} elseif ($vm_secure_boot -eq 'linux') {
		fail 'no-template' $vm_name $node_name
	}
	& $set @words
}

# A new key protector would lose the content of a TPM that was only disabled. A VM without one reports four bytes.
function define_set_tpm($vm) {
	if ($vm_tpm -ne 'yes') {
		& (Get-Command -Name 'Disable-VMTPM') -VM $vm
		return
	}
	if ((& (Get-Command -Name 'Get-VMKeyProtector') -VM $vm).Length -le 4) {
		& (Get-Command -Name 'Set-VMKeyProtector') -VM $vm -NewLocalKeyProtector
	}
	& (Get-Command -Name 'Enable-VMTPM') -VM $vm
}

# A dynamic MAC address changes in a failover, after which some guests have no network. It is all zeros until the
# NIC's first start, so no guest has seen the address that is replaced here.
function define_set_macs {
	$nics = @(Get-VMNetworkAdapter -VMName $vm_name)
	foreach ($row in @(rows $vm_nics)) {
		if ($nics[[int]$row[0]].MacAddress -notmatch '[^0]') {
			Set-VMNetworkAdapter -VMNetworkAdapter $nics[[int]$row[0]] -StaticMacAddress $row[3]
		}
	}
}

function define_set_vlans {
	foreach ($stray in @(define_stray_vlans)) {
		if ($stray.Vlan -eq 0) {
			Set-VMNetworkAdapterVlan -VMNetworkAdapter $stray.Nic -Untagged
		} else {
			Set-VMNetworkAdapterVlan -VMNetworkAdapter $stray.Nic -Access -VlanId $stray.Vlan
		}
	}
}

function define_set_cold($vm) {
	Set-VM -Name $vm_name -MemoryStartupBytes $vm_memory -AutomaticStopAction Save
	if ($vm_processors -ne '') {
		Set-VMProcessor -VMName $vm_name -Count $vm_processors
	}
	if (define_unlike) {
		Set-VMProcessor -VMName $vm_name -CompatibilityForMigrationEnabled $true
	}
	if (($vm_secure_boot -ne '') -and ((define_secure_boot) -ne $vm_secure_boot)) {
		define_set_secure_boot
	}
	if (define_tpm_differs $vm) {
		define_set_tpm $vm
	}
	$switches = @(vm_switches)
	for ($i = @(Get-VMNetworkAdapter -VMName $vm_name).Count; $i -lt $switches.Count; $i++) {
		Add-VMNetworkAdapter -VMName $vm_name -SwitchName $switches[$i]
	}
	define_set_macs
}

# Generation 2 has no DVD drive at first. It boots from the DVD only while its disk is empty.
function define_set_dvd {
	if (-not (vm_installs)) {
		Set-VMDvdDrive -VMName $vm_name -Path $null
	} elseif (@(Get-VMDvdDrive -VMName $vm_name).Count -gt 0) {
		Set-VMDvdDrive -VMName $vm_name -Path (vm_iso)
	} else {
		Add-VMDvdDrive -VMName $vm_name -Path (vm_iso)
		if (@(define_vm)[0].Generation -eq 2) {
			$order = @(@(Get-VMHardDiskDrive -VMName $vm_name)[0], @(Get-VMDvdDrive -VMName $vm_name)[0])
			Set-VMFirmware -VMName $vm_name -BootOrder $order
		}
	}
}

# Where the VM starts is decided by the cluster.
function Apply {
	if (($vm_tpm -eq 'yes') -and -not (have 'Get-VMSecurity')) {
		fail 'no-tpm' $vm_name $node_name
	}
	vm_name_is_free
	if (@(define_vm).Count -eq 0) {
		define_create
	}
	$vm = @(define_vm)[0]
	if (define_other_generation $vm) {
		fail 'generation' $vm_name $vm.Generation
	}
	if ([string]$vm.State -eq 'Off') {
		define_set_cold $vm
	} elseif (define_differs_cold $vm) {
		fail 'runs' $vm_name
	}
	order_drop ('next-start-' + $vm_name)
	$due = define_size_due @(define_vm)[0]
	if ($due -ne '') {
		order_add ('next-start-' + $vm_name) @($due)
		warn 'next-start' $vm_name
	}
	Set-VM -Name $vm_name -AutomaticStartAction Nothing
	foreach ($stray in @(define_stray_nics)) {
		if ($stray.Name -eq '') {
			Disconnect-VMNetworkAdapter -VMNetworkAdapter $stray.Nic
		} else {
			Connect-VMNetworkAdapter -VMNetworkAdapter $stray.Nic -SwitchName $stray.Name
		}
	}
	define_set_vlans
	foreach ($path in @(define_loose_disks)) {
		Add-VMHardDiskDrive -VMName $vm_name -ControllerType SCSI -Path $path
	}
	foreach ($drive in @(define_stray_limits @(define_vm)[0])) {
		Set-VMHardDiskDrive -VMHardDiskDrive $drive -MaximumIOPS ([long]$vm_disk_iops)
	}
	if (define_dvd_differs) {
		define_set_dvd
	}
	foreach ($thumbprint in @(define_new_keys $vm)) {
		order_add ('tpm-' + $vm_name) @($thumbprint)
	}
}

# Its disk stays. Remove-VM would merge the checkpoints too, but only after the VM that shows the progress is gone.
function Undo {
	$found = @(define_vm)
	if ($found.Count -eq 0) {
		return
	}
	vm_name_is_free
	if (guest_is_active $found[0]) {
		fail 'runs' $vm_name
	}
	guest_await $found[0] 600
	Get-VMSnapshot -VM $found[0] | ForEach-Object -Process { Remove-VMSnapshot -VMSnapshot $_ }
	guest_await $found[0] 7200
	Remove-VM -Name $vm_name -Force
	order_drop ('tpm-' + $vm_name)
	order_drop ('next-start-' + $vm_name)
}
