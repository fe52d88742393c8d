# $action_text is as in linux.sh.

function snapshot_vm {
	foreach ($vm in @(cluster_vm $vm_name)) {
		return $vm
	}
	todo 'owner-silent' $vm_name $node_name
}

function snapshot_own($vm) {
	Get-VMSnapshot -VM $vm | Where-Object -FilterScript {
		([string]$_.SnapshotType -eq 'Standard') -and (checkpoint_is_ours $_.Name)
	}
}

function snapshot_allowed($vm, $task) {
	if (guest_work $vm) {
		todo 'vm-busy' $vm_name $node_name
	}
	foreach ($other in @(Get-VMSnapshot -VM $vm)) {
		if (([string]$other.SnapshotType -eq 'Recovery') -and ($task -ne 'snapshot-delete')) {
			todo 'other-checkpoint' $vm_name $other.Name
		}
	}
	if (($task -eq 'snapshot') -and
		(-not $vm.psobject.Properties['CheckpointType'] -or ([string]$vm.CheckpointType -eq 'Disabled'))) {
		todo 'not-production' $vm_name
	}
}

# The export and its import exist side by side for a while.
function snapshot_clone_fits($vm, $name, $lun) {
	$root = cluster_volume_path @(named $lun @(Get-ClusterSharedVolume))[0]
	if ([IO.Directory]::Exists($root + '\' + $name)) {
		todo 'folder-used' ($root + '\' + $name)
	}
	$bytes = file_bytes @(files_below (guest_folder $vm))
	room_require (2 * $bytes) $root $lun
	row 'needs' $bytes
	row 'folder' ($root + '\' + $name)
}

function Check {
	cluster_member
	$here = [string]@(named $vm_name @(Get-ClusterGroup))[0].OwnerNode.Name -eq $node_name
	owner @('no', 'yes')[[int]$here]
	$words = $action_text.Split("`t")
	if ($action_option -ne '') {
		if ((proof_get 'snapshot') -ne $action_option) {
			todo 'not-started'
		}
		row 'started' $action_option
	} elseif ($here) {
		snapshot_allowed (snapshot_vm) $words[0]
		if ($words[0] -eq 'clone') {
			snapshot_clone_fits (snapshot_vm) $words[1] $words[3]
		}
	}
}

# The default type would silently fall back to a standard checkpoint, whose memory endangers replicated data.
function snapshot_take($vm, $label) {
	$set = Get-Command -Name 'Set-VM'
	$type = [string]$vm.CheckpointType
	& $set -VM $vm -CheckpointType 'ProductionOnly'
	try {
		Checkpoint-VM -VM $vm -SnapshotName (('bascule: ' + $label) -replace ': $')
	} finally {
		& $set -VM $vm -CheckpointType $type
	}
}

# vm/disk imports it, and then deletes it.
function snapshot_export($vm, $folder) {
	if ([IO.Directory]::Exists($folder + '.clone')) {
		[IO.Directory]::Delete($folder + '.clone', $true)
	}
	private_folder ($folder + '.clone')
	Export-VM -Name $vm.Name -Path ($folder + '.clone')
}

function Apply {
	$words = $action_text.Split("`t")
	guest_await (snapshot_vm) 600
	$vm = snapshot_vm
	switch ($words[0]) {
		'snapshot' { snapshot_take $vm $words[2] }
		'snapshot-revert' {
			Restore-VMSnapshot -VMSnapshot @(snapshot_own $vm)[0] -Confirm:$false
			$null = Update-ClusterVirtualMachineConfiguration -VMId $vm.Id
		}
		'snapshot-delete' { snapshot_own $vm | ForEach-Object -Process { Remove-VMSnapshot -VMSnapshot $_ } }
		'clone' { snapshot_export $vm $words[1] }
	}
	proof_put 'snapshot' $action_option
	row 'started' $action_option
}
