# Checkpoints, and what other software is doing with a VM.

# checkpoint_is_ours NAME
# True for the checkpoint of `bascule snapshot`. All others belong to an administrator or to backup software.
function checkpoint_is_ours($name) { $name -cmatch '^bascule($|: )' }

# guest_work VM
# Returns "backup", "export", "checkpoint" or "merge" while Hyper-V is busy with the VM, and otherwise nothing.
function guest_work($vm) {
	switch -Regex ([string]$vm.OperationalStatus) {
		'BackingUp' { return 'backup' }
		'Exporting' { return 'export' }
		'MergingDisks|DeletingSnapshot' { return 'merge' }
		'CreatingSnapshot|ApplyingSnapshot' { return 'checkpoint' }
	}
}

# guest_merges VM
# True while the disks of a deleted checkpoint are being merged.
function guest_merges($vm) { (guest_work $vm) -eq 'merge' }

# guest_await VM SECONDS
# Waits until Hyper-V is no longer busy with the VM. Fails after that time.
function guest_await($vm, $seconds) {
	$id = $vm.Id
	$idle = { -not (Get-VM | Where-Object -FilterScript { ($_.Id -eq $id) -and (guest_work $_) }) }
	if (-not (until_true $seconds $idle)) {
		fail 'vm-busy' $vm.Name $node_name
	}
}

# role_must_be_free NAME
# Waits for Hyper-V's work on the role's VM. Fails if backup software has taken a checkpoint of it within a day: such a
# backup may be running without a lock.
function role_must_be_free($name) {
	foreach ($vm in @(cluster_vm $name)) {
		guest_await $vm 600
		foreach ($one in @(Get-VMSnapshot -VM $vm)) {
			$days = ([DateTime]::Now - $one.CreationTime).TotalDays
			if (([string]$one.SnapshotType -eq 'Recovery') -and ($days -le 1)) {
				fail 'vm-held' $name $one.Name
			}
		}
	}
}

# vm_disk_name PATH
# Returns the file name of a disk. After a checkpoint, NAME_GUID.avhdx is attached in place of NAME.vhdx.
function vm_disk_name($path) { [IO.Path]::GetFileName($path) -replace '_[0-9a-f-]{36}\.a(vhdx?)$', '.$1' }

# disk_children PATH
# Returns the files of checkpoints beside this disk. If there is one, the disk lacks the newest data.
function disk_children($path) {
	$folder = [IO.Path]::GetDirectoryName($path)
	if ([IO.Directory]::Exists($folder)) {
		[IO.Directory]::GetFiles($folder) | Where-Object -FilterScript {
			($_ -ne $path) -and (($_ -replace '_[0-9a-f-]{36}\.a(vhdx?)$', '.$1') -eq $path)
		}
	}
}
