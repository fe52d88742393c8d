# Long copies with their progress, and how a VM's storage move gives way to the cluster.

# file_bytes PATHS
# Returns the total size of these files, even if they are in use.
function file_bytes($paths) {
	$bytes = [long]0
	foreach ($path in $paths) {
		$bytes += (New-Object -TypeName IO.FileInfo -ArgumentList $path).Length
	}
	return $bytes
}

# files_below FOLDER
# Returns the files in the folder and its subfolders, or nothing if it does not exist.
function files_below($folder) {
	if ([IO.Directory]::Exists($folder)) {
		[IO.Directory]::GetFiles($folder, '*', 'AllDirectories')
	}
}

# path_is_below PATH FOLDER
# True if PATH is that folder or in it.
function path_is_below($path, $folder) {
	return ([string]$path + '\').StartsWith($folder + '\', [StringComparison]::OrdinalIgnoreCase)
}

# free_bytes PATH
# Returns the free space of the path's Cluster Shared Volume or drive.
function free_bytes($path) {
	foreach ($info in @(Get-ClusterSharedVolume | ForEach-Object -Process { $_.SharedVolumeInfo })) {
		if (path_is_below $path $info.FriendlyVolumeName) {
			return [long]$info.Partition.FreeSpace
		}
	}
	return (drive_of $path).TotalFreeSpace
}

# room_require BYTES PATH NAME
# Fails with a reason that calls the volume NAME, unless it has BYTES and a reserve free. Hyper-V pauses the VMs on a
# volume with less than 200 MiB. Reads $vm_name.
function room_require([long]$bytes, $path, $name) {
	if ($bytes + 256MB -gt (free_bytes $path)) {
		fail 'volume-full' $vm_name (mebibytes ($bytes + 256MB)) $name (mebibytes (free_bytes $path))
	}
}

# file_copy SOURCE DESTINATION [BLOCK]
# Copies to DESTINATION.part with progress, runs the block, and puts the copy in place of DESTINATION.
function file_copy($source, $to, [scriptblock]$when_copied = {}) {
	$clock = [Diagnostics.Stopwatch]::StartNew()
	$from = [IO.File]::Open($source, 'Open', 'Read', 'Read')
	try {
		$out = [IO.File]::Open($to + '.part', 'Create', 'Write', 'None')
		try {
			$buffer = New-Object -TypeName byte[] -ArgumentList 4194304
			while (($got = $from.Read($buffer, 0, $buffer.Length)) -gt 0) {
				$out.Write($buffer, 0, $got)
				if (($clock.Elapsed.TotalSeconds -ge 1) -or ($out.Position -eq $from.Length)) {
					progress $out.Position $from.Length 'bytes'
					$clock.Restart()
				}
			}
			$out.Flush($true)
		} finally {
			$out.Dispose()
		}
	} finally {
		$from.Dispose()
	}
	& $when_copied
	[IO.File]::Delete($to)
	[IO.File]::Move($to + '.part', $to)
}

# with_progress BYTES ARGUMENT BLOCK [TICK]
# Runs a block as read_begin does, and returns its result. Once a second, reports its cmdlet's percentage as a part of
# BYTES, and runs TICK.
function with_progress([long]$bytes, $argument, [scriptblock]$work, [scriptblock]$tick = {}) {
	$run = read_begin $work $argument
	while (-not $run.Call.AsyncWaitHandle.WaitOne(1000)) {
		$known = @($run.Shell.Streams.Progress.ReadAll() |
			Where-Object -FilterScript { $_.PercentComplete -ge 0 })
		if ($known.Count -gt 0) {
			progress ([long]($bytes / 100 * $known[-1].PercentComplete)) $bytes 'bytes'
		}
		& $tick
	}
	$run.Shell.EndInvoke($run.Call)
}

# storage_moves VM
# Returns the VM's unfinished (state below 7) storage migrations (type 307) on this node.
function storage_moves($vm) {
	Get-CimInstance -Namespace 'root/virtualization/v2' -ClassName Msvm_MigrationJob | Where-Object -FilterScript {
		($_.VirtualSystemName -eq [string]$vm.Id) -and ($_.JobType -eq 307) -and ($_.JobState -lt 7)
	}
}

# storage_moves_end VM
# Asks Hyper-V to terminate them. One that is about to finish may refuse.
function storage_moves_end($vm) {
	foreach ($job in @(storage_moves $vm)) {
		$state = @{ RequestedState = [uint16]4 }
		$null = holds { Invoke-CimMethod -InputObject $job -MethodName RequestStateChange -Arguments $state }
	}
}

# guest_migrations_end VM
# Likewise for any migration of the VM, of its memory or of its disks.
function guest_migrations_end($vm) {
	$state = @{ RequestedState = [uint16]4 }
	$null = holds {
		Get-CimInstance -Namespace 'root/virtualization/v2' -ClassName Msvm_MigrationJob |
			Where-Object -FilterScript { $_.VirtualSystemName -eq [string]$vm.Id } |
			Where-Object -FilterScript { $_.JobState -lt 7 } |
			ForEach-Object -Process {
				Invoke-CimMethod -InputObject $_ -MethodName RequestStateChange -Arguments $state
			}
	}
}

# storage_move_cancel ROLE
# Cancels a storage move of vm/move, and waits up to 30 seconds for its end. From another node, the request goes
# through the mark moving-ROLE, which names the job's node.
function storage_move_cancel($role) {
	$mark = 'moving-' + $role.Name
	if (@(order_get $mark) -notcontains $role.OwnerNode.Name) {
		return
	}
	$null = holds { order_add $mark @('(cancel)') }
	if ($role.OwnerNode.Name -ne $node_name) {
		$null = until_true 30 { -not (order_is $mark) }
		return
	}
	foreach ($vm in @(cluster_vm $role.Name)) {
		storage_moves_end $vm
		$null = until_true 30 { -not (storage_moves $vm) }
	}
}
