# Status and actions on a degraded cluster of the model. Sourced by winmodel.test, after winsite.sh.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

# The cluster file becomes that of adopt, until the next `from`.
adopted()
{
	rm -f "$file"
	prepare "$BASCULE" adopt --platform=hyperv --world=lab --to="$file" hv-1 hv-2
}

storage_cables()
{
	control "$1" "$2" storage
	control "$1" "$2" storage-2
}

health_storage()
{
	control fill vm 1000
	status_is "a volume is nearly full" 7 '"id":"space"'
	console check --only=cluster/storage,vm/disk
	good "check says so too" 'vm has only 1000 MiB free.*can grow by'
	control fill vm 100
	eventually vms_are 'eight:PausedCritical seven:PausedCritical'
	status_is "VMs are paused on a full volume" 1 '"id":"vm-paused"'
	cp "$file" "$tmp/before.ini"
	vm nine
	console apply --only=vm/disk
	stops "no disk is added to it" 'nine needs 256 MiB'
	cp "$tmp/before.ini" "$file"
	control fill vm 99999
	storage_cables pull srv-clust
	eventually answers hv-1 '"$((Get-ClusterSharedVolumeState)[0].StateInfo)"' Paused
	control later 61
	eventually answers hv-1 '"$((Get-ClusterSharedVolume).State)"' Failed
	status_is "a failed volume" 1 '"reached":0'
	storage_cables plug srv-clust
	eventually vms_are 'eight:Running seven:Running'
	status_is "all is well again" 0 ''
	control free hv-2 100
	status_is "a full system disk" 7 '"id":"space"'
	control hang hv-1 Get-VM
	control hang hv-1 Get-ClusterSharedVolumeState
	console status --json
	printed '"id":"hypervisor"' && printed 'disks could not be checked on hv-1'
	judged "status answers while Hyper-V and the storage hang"
}

health_update()
{
	adopted
	control offer hv-1 5000001 fine
	storage_cables pull hv-2
	status_is "a node without its own way to the volume" 7 '"id":"redirected"'
	act update
	stops "update does not restart the other" 'hv-2'
	console drill reboot:ordered --confirm=hv-1
	stops "nor does a drill" 'only through another node'
	storage_cables plug hv-2
	control s2d
	act update
	stops "Storage Spaces Direct" 'Storage Spaces Direct'
	is "nothing was installed or moved" "$(installs) $(places)" '0 hv-1 hv-1 hv-1'
}

health_fit()
{
	adopted
	on hv-1 'New-VMSwitch dmz -SwitchType Private; Connect-VMNetworkAdapter eight dmz'
	status_is "a switch on one node" 7 dmz
	console check --only=cluster/found,vm/found
	good "check names it" 'eight could not run on hv-2.*dmz'
	act drain hv-1
	stops "drain names it" dmz
	cluster_is "and changes nothing" "Up Up Online hv-1"
	on hv-1 'Connect-VMNetworkAdapter eight cluster-lan'
	control tpm eight hv-1
	status_is "a TPM whose certificate one node has" 7 vTPM
	control tpm eight hv-2
	status_is "both have it" 0 ''
	on hv-1 '(Get-ClusterGroup seven).Priority = 0'
	status_is "No Auto Start" 7 '"id":"no-reserve"'
	on hv-1 '(Get-ClusterGroup seven).Priority = 2000; Set-ClusterOwnerNode hv-1 -Resource "Virtual Machine seven"
		(Get-Cluster).SameSubnetThreshold = 1'
	status_is "one possible owner" 7 'Possible Owners'
	control off hv-1
	eventually answers hv-2 '"$((Get-ClusterNode hv-1).StatusInformation)"' Isolated
	console status --json
	printed '"name":"seven","state":"unknown"'
	judged "the VM of an isolated node is unknown"
	control later 300
	did "the failover is as status has said" eventually vms_are 'eight:Running seven:Off'
}

health_guests()
{
	control reading hidden-vms
	on hv-1 'Suspend-VM seven'
	act start seven
	is "start resumes a paused VM" "$code $(vm_states)" '0 eight:Running seven:Running'
	control guest seven locked
	boot=$(guest_boot)
	act restart seven --confirm=seven
	[ "$code" = 0 ] && [ "$(guest_boot)" != "$boot" ] && vms_are 'eight:Running seven:Running'
	judged "restart boots a locked guest"
	act stop seven --confirm=seven
	good "stop" 'seven did not shut down'
	is "has saved it, and Hyper-V lists it" "$(asked hv-1 '"$((Get-VM seven).State)"')" Saved
	on hv-1 'Stop-ClusterGroup seven; Move-VMStorage eight C:\ClusterStorage\Volume1\moved'
	console apply --only=vm
	good "a hidden VM and a moved one are not made again" 'Nothing was changed'
	on hv-1 'Move-VMStorage eight C:\local'
	console apply --only=vm
	good "a VM that has left its LUN is moved back" 'changed.*eight'
}

health_shutdown()
{
	on hv-1 'Stop-VM eight -Force'
	on hv-2 'New-VM dc2 -NoVHD; Start-VM dc2'
	adopted
	status_is "a VM that its owner has stopped, and a local one" 0 '"name":"eight","state":"stopped"'
	control guest seven locked
	act shutdown --poweroff --confirm=cluster-1 --confirm=dc2
	good "shutdown names the local VM" dc2
	good "which stops after the cluster" 'Stop the local VMs on hv-2'
	is "and saves a guest that refuses" "$(vm_states)" 'dc2:Off eight:Off seven:Saved'
	act startup
	is "startup starts only what ran" "$code $(vm_states)" '0 dc2:Running eight:Off seven:Running'
}

health_deadline()
{
	control guest seven stuck
	act shutdown --deadline=90 --autostart --confirm=cluster-1
	good "a guest that misses the deadline is reported" 'seven did not shut down in time'
	is "and turned off" "$(vm_states)" 'eight:Off seven:Off'
	console why
	good "why knows of it" 'seven did not shut down in time'
	control reset hv-1
	control reset hv-2
	did "the VMs return with the next boot" eventually vms_are 'eight:Running seven:Running'
	eventually answers hv-1 "$marks_query" 'bascule-section-eight bascule-section-seven'
	status_is "all is well again" 0 ''
}

case_health()
{
	site_cluster
	parts_run site health storage update fit guests shutdown deadline
}
