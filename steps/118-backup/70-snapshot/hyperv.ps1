# $action_text is as in linux.sh.

# The keys whose settings a checkpoint brings back, besides the memory, the processors and the disks.
$snapshot_keys = 'secure_boot', 'tpm', 'cards', 'vlan', 'connected', 'install', 'disk_limit'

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

# A checkpoint has the same properties as its VM. A size that waits for the next start outlasts a revert.
function snapshot_version($version, $machine, $mark) {
	$section = @(section_get ($mark + $vm_name))
	$pairs = @(guest_disks $machine | ForEach-Object -Process { 'disk:' + (vm_disk_name $_.Path) + '=' })
	if (-not (order_is ('next-start-' + $vm_name))) {
		$pairs += ('memory=' + $machine.MemoryStartup), ('processors=' + $machine.ProcessorCount)
	}
	foreach ($key in @(if ($section -like 'name=*') { $snapshot_keys })) {
		$pairs += (@($section -like ($key + '=*')) + ($key + '='))[0]
	}
	version_rows $vm_name $version $pairs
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
		} elseif ($words[0] -eq 'snapshot-revert') {
			snapshot_version 'snapshot' @(snapshot_own (snapshot_vm))[0] 'snapshot-'
			snapshot_version 'defined' (snapshot_vm) 'section-'
		}
	}
}

# The default type would silently fall back to a standard checkpoint, whose memory endangers replicated data.
function snapshot_take($vm, $label) {
	section_set ('snapshot-' + $vm_name) @(section_get ('section-' + $vm_name))
	$set = Get-Command -Name 'Set-VM'
	$type = [string]$vm.CheckpointType
	& $set -VM $vm -CheckpointType 'ProductionOnly'
	try {
		Checkpoint-VM -VM $vm -SnapshotName (('bascule: ' + $label) -replace ': $')
	} finally {
		& $set -VM $vm -CheckpointType $type
	}
}

# The record of the applied section goes back with the settings, so that `status` asks for an apply.
function snapshot_revert($vm) {
	$then = @(@(section_get ('snapshot-' + $vm_name)) -ne 'reverted=yes')
	section_set ('snapshot-' + $vm_name) ($then + 'reverted=yes')
	Restore-VMSnapshot -VMSnapshot @(snapshot_own $vm)[0] -Confirm:$false
	$null = Update-ClusterVirtualMachineConfiguration -VMId $vm.Id
	$now = @(section_get ('section-' + $vm_name))
	$reverted = '^(memory|processors|disk\.[^=]*|' + ($snapshot_keys -join '|') + ')='
	if ($then -and ((@($then -match $reverted) -join "`t") -cne (@($now -match $reverted) -join "`t"))) {
		section_set ('section-' + $vm_name) (@($now -notmatch $reverted) + @($then -match $reverted))
	}
}

# vm/disk imports it, and then deletes it.
function snapshot_export($vm, $folder) {
	if ([IO.Directory]::Exists($folder + '.clone')) {
		[IO.Directory]::Delete($folder + '.clone', $true)
	}
	private_folder ($folder + '.clone')
	Export-VM -VM $vm -Path ($folder + '.clone')
}

function Apply {
	$words = $action_text.Split("`t")
	guest_await (snapshot_vm) 600
	$vm = snapshot_vm
	switch ($words[0]) {
		'snapshot' { snapshot_take $vm $words[2] }
		'snapshot-revert' { snapshot_revert $vm }
		'snapshot-delete' { snapshot_own $vm | ForEach-Object -Process { Remove-VMSnapshot -VMSnapshot $_ } }
		'clone' { snapshot_export $vm $words[1] }
	}
	proof_put 'snapshot' $action_option
	row 'started' $action_option
}
