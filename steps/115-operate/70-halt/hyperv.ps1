# Each node stops its own VMs, since only it can ask its Hyper-V. The cluster stops those of a node that takes no part.

function halt_active { vm_roles | Where-Object -FilterScript { role_is_active $_ } }

function halt_own { halt_active | Where-Object -FilterScript { role_is_here $_ } }

function halt_orphans { halt_active | Where-Object -FilterScript { -not (order_is ('halting-' + $_.OwnerNode.Name)) } }

# A second shutdown with another option has work to do.
function halt_is_marked { @(order_get ('halting-' + $node_name)) -contains ('option ' + $action_option) }

function Check {
	# With a deadline, the guests do not wait while this check loads PowerShell's modules.
	if ($action_text -and ((proof_get 'halt-begun') -ne $task_nonce)) {
		todo 'running'
	}
	if (guests_on_storage) {
		todo 'running'
	}
	if (-not (node_is_member)) {
		foreach ($vm in @(guests_active | Where-Object -FilterScript { $_.IsClustered })) {
			fail 'not-member' $vm.Name $node_name
		}
	} elseif (-not (order_is 'halted') -or -not (halt_is_marked) -or (halt_own) -or (halt_orphans)) {
		todo 'running'
	}
}

# A role that was stopped stays offline when the cluster starts, so the mark lists those that a startup has to start.
# Each node writes the whole list, and adds the guests that it has already asked, which may be off by now. Of two nodes
# that create the mark at once, one fails.
function halt_mark($asked) {
	$ids = @($asked | ForEach-Object -Process { $_.VM.Id })
	$names = @(vm_roles | Where-Object -FilterScript {
		(role_is_active $_) -or ($ids -and (role_is_here $_) -and
			(role_guest $_.Name | Where-Object -FilterScript { $ids -contains $_.Id }))
	} | ForEach-Object -Process { $_.Name })
	if (-not (holds { order_add 'halted' $names })) {
		order_add 'halted' $names
	}
	order_drop ('halting-' + $node_name)
	order_add ('halting-' + $node_name) @('option ' + $action_option)
}

# What `bascule startup` does, for a task at the next boot. It tries for an hour, since the storage may come up later.
function halt_at_boot($guests_file) {
	$ErrorActionPreference = 'Stop'
	for ($i = 0; $i -lt 720; $i++) {
		try {
			if ([IO.File]::Exists($guests_file)) {
				$ids = [IO.File]::ReadAllText($guests_file)
				Get-VM | Where-Object -FilterScript { $ids.Contains([string]$_.Id) } |
					ForEach-Object -Process { Start-VM -VM $_ -ErrorAction Continue }
				[IO.File]::Delete($guests_file)
			}
			$marks = @(Get-ClusterParameter -InputObject (Get-Cluster) |
				Where-Object -FilterScript { $_.Name -like 'bascule-halt*' })
			$names = @($marks | ForEach-Object -Process { $_.Value.Split('|') })
			$due = @(Get-ClusterGroup |
				Where-Object -FilterScript { ($names -contains $_.Name) -and ($_.State -ne 'Online') })
			foreach ($priority in 3000, 2000, 1000, 0) {
				$due | Where-Object -FilterScript { $_.Priority -eq $priority } |
					ForEach-Object -Process {
						Start-ClusterGroup -Name $_.Name -ErrorAction Continue
					}
			}
			if ($due.Count -eq 0) {
				foreach ($mark in $marks) {
					Set-ClusterParameter -InputObject (Get-Cluster) -Name $mark.Name -Delete
				}
				break
			}
		} catch {
			$_.Exception.Message # Hyper-V or the cluster is not up yet
		}
		[Threading.Thread]::Sleep(5000)
	}
	Unregister-ScheduledTask -TaskName 'startup' -TaskPath '\bascule\' -Confirm:$false
}

function halt_set_autostart {
	if ($action_option -ne 'autostart') {
		autostart_drop
		return
	}
	$command = function_command 'halt_at_boot' @(proof_file 'halted-guests')
	task_register 'startup' (New-ScheduledTaskTrigger -AtStartup) $command
}

# Only the cluster can stop a VM that a backup has locked. Its usual action may be a save, for which there is no time.
function halt_locked {
	foreach ($role in @(halt_own | Where-Object -FilterScript { [long]$_.StatusInformation -band 1 })) {
		$resource = @(role_resources $role.Name 'Virtual Machine')[0]
		$action = [int](Get-ClusterParameter -InputObject $resource -Name 'OfflineAction').Value
		$null = holds {
			Set-ClusterParameter -InputObject $resource -Name 'OfflineAction' -Value 3
			role_offline $role.Name
		}
		$null = holds { Set-ClusterParameter -InputObject $resource -Name 'OfflineAction' -Value $action }
	}
}

# With a deadline, the guests wait neither for the cluster service nor for any module but Hyper-V's.
function halt_guests {
	try {
		Get-VM | Where-Object -FilterScript { guest_is_active $_ }
	} catch {
		guests_active
	}
}

function Apply {
	$clock = [Diagnostics.Stopwatch]::StartNew()
	proof_put 'halt-begun' $task_nonce
	$asked = @(if ($action_text) { guests_clustered_orders @(halt_guests) })
	guests_begin $asked $action_text
	jobs_replace @(job_restarts)
	job_order 'shutdown' '-'
	$orders = $asked + @(guests_outside_orders @(guests_on_storage))
	$own = @()
	$member = node_is_member
	if ($member) {
		halt_mark $asked
		$own = @(halt_own | ForEach-Object -Process { $_.Name })
	}
	if ($action_text) {
		guests_begin $orders $action_text
		if ($member) {
			halt_locked
		}
	} elseif ($member) {
		foreach ($role in @(vm_roles | Where-Object -FilterScript { role_is_here $_ })) {
			$null = holds { storage_move_cancel $role }
		}
		$orders += @($own | ForEach-Object -Process { role_stop_order $_ })
	}
	if (-not $action_text) {
		job_give_way @()
	}
	halt_set_autostart
	$left = if ($action_text) { [Math]::Max(1, [int]$action_text - [int]$clock.Elapsed.TotalSeconds) }
	foreach ($vm in @(guests_stop $orders $left)) {
		if (-not ($action_text -and $vm.IsClustered -and (guest_work $vm))) {
			fail 'not-saved' $vm.Name $node_name
		}
	}
	if (-not $member) {
		return
	}
	$limit = if ($action_text) { [int]$action_text + 20 } else { $clock.Elapsed.TotalSeconds + 1400 }
	$null = until_true ([Math]::Min(60, $limit / 2) - $clock.Elapsed.TotalSeconds) { -not (halt_orphans) }
	foreach ($name in $own + @(halt_orphans | ForEach-Object -Process { $_.Name })) {
		$null = holds { role_offline $name }
	}
	if (-not (until_true ($limit - $clock.Elapsed.TotalSeconds) { -not (halt_own) -and -not (halt_orphans) })) {
		fail 'does-not-stop' ((@(halt_own) + @(halt_orphans)).Name -join ', ')
	}
}
