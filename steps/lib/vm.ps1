# Virtual machines in the failover cluster.

# cluster_vm_leaves
# True if the VM runs on a node that is being removed. Such a node is not asked; its VM moves when it is
# drained. Reads $nodes and $vm_name.
function cluster_vm_leaves {
	$leaving = @(rows $nodes | Where-Object -FilterScript { $_[5] -ne 'present' } |
		ForEach-Object -Process { $_[0] })
	return @(named $vm_name @(Get-ClusterGroup) |
		Where-Object -FilterScript { $leaving -contains [string]$_.OwnerNode.Name }).Count -gt 0
}

# cluster_vm ROLE
# Returns the VM of that clustered role if it is on this node, else nothing. Their names may differ.
function cluster_vm($role) {
	$ids = @(role_resources $role 'Virtual Machine' |
		ForEach-Object -Process { named 'VmID' @(Get-ClusterParameter -InputObject $_) } |
		ForEach-Object -Process { ([string]$_.Value).Trim('{}') })
	if ($ids.Count -eq 0) {
		return (named $role @(Get-VM))
	}
	return @(Get-VM | Where-Object -FilterScript { $ids -contains [string]$_.Id })
}

# cluster_vm_owner [READY]
# Calls `owner` for the VM. That is the owner of its role, or else of its drive letter, or else the node that has the
# VM. Until one has it, any node is free unless READY is false. Reads $vm_name, $lun_csv and $lun_fsuuid.
function cluster_vm_owner($ready = $true) {
	$role = @(named $vm_name @(Get-ClusterGroup))
	if ($role.Count -gt 0) {
		owner @('no', 'yes')[[int]([string]$role[0].OwnerNode.Name -eq $node_name)]
	} elseif ($lun_csv -ne 'yes') {
		cluster_owner $lun_fsuuid
	} elseif ((hyperv_runs) -and (@(named $vm_name @(Get-VM)).Count -gt 0)) {
		owner 'yes'
	} else {
		owner @('no', 'free')[[int]$ready]
	}
}

# guest_is_active VM
# True unless the VM is off or saved. A paused VM still holds its memory and its disks.
function guest_is_active($vm) { [string]$vm.State -notmatch '^(Off|Saved|FastSaved|Hibernated)' }

# guests_active
# Returns this node's active VMs, clustered or not.
function guests_active {
	if ((hyperv_runs) -and (have 'Get-VM')) {
		Get-VM | Where-Object -FilterScript { guest_is_active $_ }
	}
}

# guest_addresses VM
# Returns the addresses that the guest reports, other than link-local ones.
function guest_addresses($vm) {
	$vm.NetworkAdapters | Where-Object -FilterScript { $_ } | ForEach-Object -Process { $_.IPAddresses } |
		Where-Object -FilterScript { $_ -and ($_ -notmatch '^(169\.254\.|fe80:)') }
}

# guest_files VM
# Returns the paths of the VM's configuration folder, disks and DVD images.
function guest_files($vm) {
	@($vm) + @($vm.HardDrives) + @($vm.DVDDrives) | Where-Object -FilterScript { $_ -and $_.Path } |
		ForEach-Object -Process { [string]$_.Path }
}

# guest_disks VM
# Returns the VM's hard disk drives that have an image file.
function guest_disks($vm) { $vm.HardDrives | Where-Object -FilterScript { $_ -and ($_.Path -match '\.a?vhdx?$') } }

# guest_media VM
# Returns the VM's DVD drives that are not empty.
function guest_media($vm) { $vm.DVDDrives | Where-Object -FilterScript { $_ -and $_.Path } }

# guest_folder VM
# Returns the folder of the VM's first disk, without the subfolder that Hyper-V adds, or else of its configuration.
function guest_folder($vm) {
	foreach ($drive in @(guest_disks $vm)) {
		return $drive.Path -replace '(\\Virtual Hard Disks)?\\[^\\]*$'
	}
	return [string]$vm.Path
}

# iso_is_inserted PATH
# True for the copy of an ISO image that `bascule insert` has made.
function iso_is_inserted($path) { $path -match '\\bascule-cd-[0-9a-f]{8}\.iso$' }

# guest_local_files VM HAS_DISK
# Returns those of its files that only this node has. A drive letter is shared if a disk moves with the VM's role.
function guest_local_files($vm, [bool]$has_disk) {
	return @(guest_files $vm) -match
		@('^(?!C:\\ClusterStorage\\)[A-Z]:', '^C:(?!\\ClusterStorage\\)')[[int]$has_disk]
}

# tpm_certificates
# Returns the certificates with which this node can open a virtual TPM.
function tpm_certificates {
	$store = New-Object -TypeName Security.Cryptography.X509Certificates.X509Store `
		-ArgumentList 'Shielded VM Local Certificates', 'LocalMachine'
	try {
		$store.Open('ReadOnly, OpenExistingOnly')
	} catch [Security.Cryptography.CryptographicException] {
		return # the store comes with the first TPM
	}
	$store.Certificates | Where-Object -FilterScript { $_.HasPrivateKey }
	$store.Close()
}

# guest_has_tpm VM
# True if the VM's TPM is enabled. 2012 R2 has none.
function guest_has_tpm($vm) { (have 'Get-VMSecurity') -and (& (Get-Command -Name 'Get-VMSecurity') -VM $vm).TpmEnabled }

# guest_tpm_certificates VM
# Returns the certificates that protect the VM's TPM: those that its key protector contains, or else all of this node.
function guest_tpm_certificates($vm) {
	if (-not (guest_has_tpm $vm)) {
		return
	}
	$protector = [Text.Encoding]::UTF8.GetString((& (Get-Command -Name 'Get-VMKeyProtector') -VM $vm))
	$all = @(tpm_certificates)
	$own = @($all | Where-Object -FilterScript { $protector.Contains([Convert]::ToBase64String($_.RawData)) })
	if ($own.Count -gt 0) { $own } else { $all }
}

# guest_wants VM
# Returns the switches and certificates that a node needs to run the VM, in the words of node_has.
function guest_wants($vm) {
	$vm.NetworkAdapters | Where-Object -FilterScript { $_ -and $_.SwitchName } |
		ForEach-Object -Process { $_.SwitchName }
	guest_tpm_certificates $vm | ForEach-Object -Process { 'vTPM ' + $_.Thumbprint.Substring(0, 8) }
}

# node_has
# Returns this node's switches and TPM certificates.
function node_has {
	Get-VMSwitch | ForEach-Object -Process { $_.Name }
	tpm_certificates | ForEach-Object -Process { 'vTPM ' + $_.Thumbprint.Substring(0, 8) }
}

# role_resources ROLE TYPE [RESOURCES]
# Returns the role's resources of that type.
function role_resources($role, $type, $all = @(Get-ClusterResource)) {
	$all | Where-Object -FilterScript {
		((name_of $_.ResourceType) -eq $type) -and ((name_of $_.OwnerGroup) -eq $role)
	}
}

# role_shut_down ROLE
# Takes the role's VM offline, and leaves its configuration online. The cluster would turn a locked guest off after an
# unforced shutdown (2), so it gets a forced one (3).
function role_shut_down($role) {
	storage_move_cancel $role
	foreach ($resource in @(role_resources $role.Name 'Virtual Machine')) {
		$action = [int](Get-ClusterParameter -InputObject $resource -Name 'OfflineAction').Value
		Set-ClusterParameter -InputObject $resource -Name 'OfflineAction' -Value @(0, 1, 3, 3)[$action]
		try {
			$null = Stop-ClusterResource -InputObject $resource
		} finally {
			Set-ClusterParameter -InputObject $resource -Name 'OfflineAction' -Value $action
		}
	}
}

# resource_bars_node RESOURCE
# True if $node_name is no possible owner of the resource.
function resource_bars_node($resource) {
	$owners = @((Get-ClusterOwnerNode -Resource $resource.Name).OwnerNodes | ForEach-Object -Process { $_.Name })
	return ($owners.Count -gt 0) -and ($owners -notcontains $node_name)
}

# guest_answers ADDRESS PORT
# True if the guest accepts a connection on that TCP port. The port 0 stands for ping.
function guest_answers($address, [int]$port) {
	if ($port -eq 0) {
		$ping = New-Object -TypeName Net.NetworkInformation.Ping
		try {
			return ([string]$ping.Send($address, 1000).Status -eq 'Success')
		} catch {
			return $false
		}
	}
	$parsed = [Net.IPAddress]::Parse($address)
	$client = New-Object -TypeName Net.Sockets.TcpClient -ArgumentList $parsed.AddressFamily
	try {
		return $client.ConnectAsync($parsed, $port).Wait(3000)
	} catch {
		return $false
	} finally {
		$client.Close()
	}
}
