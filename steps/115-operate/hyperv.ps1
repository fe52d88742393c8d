# What the actions share on Hyper-V. Windows has no scheduler to ask, so bascule orders each migration itself.

function vm_roles {
	return @(Get-ClusterGroup | Where-Object -FilterScript { [string]$_.GroupType -eq 'VirtualMachine' })
}

function vm_role($name) {
	foreach ($role in @(named $name @(vm_roles))) {
		return $role
	}
	fail 'no-role' $name
}

function role_is_active($role) { @('Online', 'Pending') -contains [string]$role.State }

function role_runs_on($role, $node) { ([string]$role.State -eq 'Online') -and ([string]$role.OwnerNode.Name -eq $node) }

function node_state($name) { @(cluster_node $name | ForEach-Object -Process { [string]$_.State }) -join '' }

function node_is_member { @('Up', 'Paused') -contains (restart_state) }

function guests_outside { guests_active | Where-Object -FilterScript { -not $_.IsClustered } }

# A VM outside the cluster must not be taken for a clustered VM of the same name. Reads $vms.
function guest_label($vm) {
	if (-not $vm.IsClustered -and (node_is_member) -and (named $vm.Name @(vm_roles))) {
		return $vm.Name + '-' + ([string]$vm.Id).Substring(0, 8)
	}
	return (spelled $vms $vm.Name)
}

# Only the role's owner can ask Hyper-V about the VM. If that node does not answer, another acts through the cluster.
function role_owner_tell($name) {
	cluster_member
	owner @('free', 'yes')[[int](role_is_here (vm_role $name))]
}

function role_is_here($role) { [string]$role.OwnerNode.Name -eq $node_name }

function role_guest($name) {
	if ((hyperv_runs) -and (role_is_here (vm_role $name))) {
		cluster_vm $name
	}
}

# The VM of the action. Only its own node can change it.
function action_guest {
	foreach ($vm in @(role_guest $action_resource)) {
		return $vm
	}
	todo 'owner-silent' $vm_name (vm_role $action_resource).OwnerNode.Name
}

# The cluster keeps the role of a paused VM online.
function role_runs($name) {
	return ([string](vm_role $name).State -eq 'Online') -and
		-not @(role_guest $name | Where-Object -FilterScript { [string]$_.State -ne 'Running' })
}

function whatif_tell {
	if ($action_whatif -ne 'yes') {
		return
	}
	foreach ($move in @(rows $action_moves)) {
		row 'whatif' $move[0] $move[1] ($move[2] -replace '^$', '-') ($move[3] -replace '^$', '-')
	}
}

function role_is_locked($name) { [bool]([long](vm_role $name).StatusInformation -band 1) }

# Returns Windows' reason if the migration has failed. The job names the role first, so that no cancel falls between.
function role_migrate($name, $how, $to) {
	try {
		job_migrates @('', $name)[[int]($how -eq 'Live')]
		if (-not (job_is_cancelled)) {
			$null = Move-ClusterVirtualMachineRole -Name $name -Node $to -MigrationType $how
		}
	} catch {
		return $_.Exception.Message
	} finally {
		job_migrates ''
	}
}

# A live migration that fails leaves the VM running where it is. A backup may have locked its role since the preview.
function role_move($name, $how, $to) {
	if (role_runs_on (vm_role $name) $to) {
		return
	}
	storage_move_cancel (vm_role $name)
	if (-not (until_true 600 { (job_is_cancelled) -or -not (role_is_locked $name) })) {
		fail 'vm-busy' $name (vm_role $name).OwnerNode.Name
	}
	$from = (vm_role $name).OwnerNode.Name
	$failure = role_migrate $name $how $to
	if ((job_is_cancelled) -and (until_true 60 { [string](vm_role $name).State -ne 'Pending' }) -and
		(role_runs_on (vm_role $name) $from)) {
		job_give_up 'migration-cancelled' $name $from
	}
	if ($failure) {
		if ($how -eq 'Live') {
			hint 'try-quick' ("'" + $name.Replace("'", "''") + "'") $to $from
		}
		fail 'move-failed' $name $to $failure
	}
	if (-not (until_true 60 { role_runs_on (vm_role $name) $to })) {
		fail 'not-arrived' $name $to
	}
}

function moves_carry_out {
	foreach ($move in @(rows $action_moves)) {
		role_move $move[0] @{ live = 'Live'; restart = 'Shutdown' }[$move[1]] $move[3]
	}
}

# off, save, shutdown or forced.
function role_offline_action($name) {
	$action = Get-ClusterParameter -InputObject @(role_resources $name 'Virtual Machine')[0] -Name 'OfflineAction'
	return @('off', 'save', 'shutdown', 'forced')[[int]$action.Value]
}

# --- the orders of running jobs (docs/dev/jobs.md) ---

function job_order($action, $object) {
	if (job_folder) {
		$text = $action, $object, [long](guests_clock) -join "`t"
		[IO.File]::WriteAllText([IO.Path]::Combine((job_folder), 'orders'), $text)
	}
}

# A job keeps its file `alive` open.
function job_orders {
	foreach ($boot in [IO.Directory]::GetDirectories((state_folder 'run'))) {
		$jobs = [IO.Path]::Combine($boot, 'jobs')
		foreach ($dir in @(if ([IO.Directory]::Exists($jobs)) { [IO.Directory]::GetDirectories($jobs) })) {
			$file, $alive = [IO.Path]::Combine($dir, 'orders'), [IO.Path]::Combine($dir, 'alive')
			if (-not [IO.File]::Exists($file) -or (job_has_ended $alive)) {
				continue
			}
			try {
				$words = [IO.File]::ReadAllText($file).Split("`t")
				@{ Verb = $words[0]; Object = $words[1]; Since = [long]$words[2]; Folder = $dir }
			} catch {
				continue # it is just beginning, or has been removed
			}
		}
	}
}

function job_restarts { job_orders | Where-Object -FilterScript { $_.Verb -eq 'restart' } }

function job_orders_tell {
	foreach ($order in @(job_orders)) {
		row 'order' $order.Verb $order.Object ([long](guests_clock) - $order.Since) '-'
	}
}

function job_has_ended($alive) {
	try {
		[IO.File]::Open($alive, 'Open', 'ReadWrite', 'None').Dispose()
		return $true
	} catch {
		return -not [IO.File]::Exists($alive)
	}
}

function jobs_replace($orders) {
	foreach ($order in $orders) {
		$null = holds { [IO.File]::WriteAllText([IO.Path]::Combine($order.Folder, 'replaced'), '') }
	}
}

# Ends a job that a later order has replaced. Its saves would be in the way of that order.
function job_give_way($stops) {
	if ((job_folder) -and [IO.File]::Exists([IO.Path]::Combine((job_folder), 'replaced'))) {
		foreach ($stop in $stops) {
			$null = holds { $stop.Jobs | ForEach-Object -Process { $_.StopJob() } }
		}
		job_give_up 'order-replaced'
	}
}

# --- stopping guests ---
# Stop-VM never asks a guest here: it would turn off one that does not answer, and gives up after five minutes.

# HOW is shutdown, forced (programs are closed, and a late guest is turned off), save or off. It changes as time runs
# out. Since (when this way began) and AskAt (the next request) are times of guests_clock.
function stop_order($vm, $how) {
	return @{ VM = $vm; How = $how; Seconds = (guest_seconds $vm); Since = $null; AskAt = 0; Answer = ''
		Heard = $false; Warned = $false; SaveTried = $false; Bytes = 0; Jobs = @() }
}

function guests_clock { [Diagnostics.Stopwatch]::GetTimestamp() / [Diagnostics.Stopwatch]::Frequency }

# Returns accepted, locked, refused or unknown. The service is in contact with the status 2 (OK) or 3 (degraded).
function guest_ask($vm, [bool]$force) {
	$answers = @{ 0 = 'accepted'; 4096 = 'accepted'; 32782 = 'accepted'; 32781 = 'locked'
		32771 = 'unknown'; 32772 = 'unknown' }
	try {
		$services = @(Get-CimInstance -Namespace 'root/virtualization/v2' -ClassName Msvm_ShutdownComponent `
			-Filter ("SystemName = '" + ([string]$vm.Id).ToUpperInvariant() + "'") |
			Where-Object -FilterScript { $_.OperationalStatus -match '^[23]$' })
		foreach ($service in $services) {
			$code = [int](Invoke-CimMethod -InputObject $service -MethodName InitiateShutdown `
				-Arguments @{ Force = $force; Reason = 'bascule' } -OperationTimeoutSec 5).ReturnValue
			if ($answers[$code]) {
				return $answers[$code]
			}
		}
		return 'refused'
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
		return 'unknown'
	}
}

# A guest that may be shutting down has Heard. Its later silence is no refusal, since its service ends before it does.
function stop_ask($order) {
	$order.Answer = guest_ask $order.VM ($order.How -eq 'forced')
	$order.Heard = $order.Heard -or (@('accepted', 'unknown') -contains $order.Answer)
	$order.AskAt = (guests_clock) + @(5, 30)[[int]$order.Heard]
}

function stop_asks($order) { @('shutdown', 'forced') -contains $order.How }

function stop_is_busy($order) { [bool]@($order.Jobs | Where-Object -FilterScript { $_.State -match 'Running|NotS' }) }

function stop_begin($order, $how) {
	$order.How, $order.Since, $order.Jobs, $order.Heard = $how, (guests_clock), @(), $false
	$order.SaveTried = $order.SaveTried -or ($how -eq 'save')
	try {
		if (-not (stop_asks $order)) {
			$order.Jobs = @(Stop-VM -VM $order.VM -Force -AsJob `
				-TurnOff:($how -eq 'off') -Save:($how -eq 'save'))
		} elseif ([string]$order.VM.State -eq 'Paused') {
			Resume-VM -VM $order.VM
		}
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
	}
	if (stop_asks $order) {
		stop_ask $order
	}
}

function orders_left($orders) {
	$ids = @(guests_active | ForEach-Object -Process { $_.Id })
	$orders | Where-Object -FilterScript { $ids -contains $_.VM.Id }
}

# The time to shut down. A guest that the cluster file lacks may be a Windows that installs updates. Reads $vms_stops.
function guest_seconds($vm) {
	if ($vms_stops -match ('(?m)^' + [regex]::Escape($vm.Name) + '\t(\d+)')) {
		return [int]$Matches[1]
	}
	return 1800
}

# Hyper-V logs no difference to a turn-off by hand, so `why` reads a record of the last hundred.
function guest_tell_forced($vm) {
	$id = @('guest:', '')[[int][bool]$vm.IsClustered] + (guest_label $vm)
	row 'forced' $id
	$null = holds {
		$at = epoch_ms (Get-CimInstance -ClassName Win32_OperatingSystem).LocalDateTime
		proof_put 'forced' ((@("$at`t$id") + (proof_get 'forced').Split("`n"))[0..99] -join "`n")
	}
}

function epoch_ms($time) {
	$epoch = New-Object -TypeName DateTime -ArgumentList @(1970, 1, 1, 0, 0, 0, [DateTimeKind]::Utc)
	[long](($time.ToUniversalTime() - $epoch).TotalSeconds * 1000)
}

# Begins the orders that are new. With a deadline, no open program may hold a guest up.
function guests_begin($orders, $deadline) {
	foreach ($order in @($orders | Where-Object -FilterScript { $null -eq $_.Since })) {
		stop_begin $order $(if ($deadline) { $order.How -replace 'shutdown', 'forced' } else { $order.How })
	}
}

# The memory of that order's VM, and of all others for which a save was begun.
function stop_save_bytes($order, $orders) {
	$bytes = [long]0
	foreach ($one in @($orders | Where-Object -FilterScript { $_.SaveTried -or ($_ -eq $order) })) {
		if (-not $one.Bytes) {
			$one.Bytes = [long]$one.VM.MemoryAssigned
		}
		$bytes += $one.Bytes
	}
	return $bytes
}

# Returns the next way to stop the VM without a deadline, "failed", or nothing to go on. A guest that does not answer
# may be booting, so it gets a minute before it is saved.
function stop_next($order, $orders) {
	$age = (guests_clock) - $order.Since
	if ($order.How -eq 'save') {
		if (-not (stop_is_busy $order) -or ($age -ge 600 + (stop_save_bytes $order $orders) / 10MB)) {
			return 'failed'
		}
	} elseif ($age -ge $order.Seconds) {
		return @{ shutdown = 'save'; forced = 'off' }[$order.How]
	} elseif (-not $order.Heard -and (($order.Answer -eq 'locked') -or ($age -ge 60))) {
		if ($order.How -eq 'shutdown') {
			return 'save'
		}
		if (-not $order.Warned) {
			$order.Warned = $true
			warn 'guest-silent' $order.VM.Name $order.Seconds
		}
	}
}

# Likewise with a deadline, of which SPENT seconds have passed. A guest that does not answer is saved if that fits the
# first half of the time at 25 MiB/s. A save that takes longer gives way to a shutdown.
function stop_next_by($order, $orders, $spent, [int]$deadline) {
	$room = 25MB * ($deadline / 2 - $spent)
	if ($spent -ge $deadline) {
		return 'off'
	}
	if ($order.How -eq 'save') {
		if (($room -lt 0) -or -not (stop_is_busy $order)) {
			return 'forced'
		}
	} elseif (-not $order.Heard -and -not $order.SaveTried -and ($spent -ge [Math]::Min(60.0, $deadline / 8.0)) -and
		((stop_save_bytes $order $orders) -lt $room)) {
		return 'save'
	}
}

function stop_advance($order, $orders, $spent, $deadline) {
	$next = if ($order.How -eq 'off') {
		if ((guests_clock) - $order.Since -ge @(120, 15)[[int][bool]$deadline]) { 'failed' }
	} elseif ($deadline) {
		stop_next_by $order $orders $spent $deadline
	} else {
		stop_next $order $orders
	}
	if ($next -eq 'failed') {
		$order.How = $next
	} elseif ($next) {
		$null = holds { $order.Jobs | ForEach-Object -Process { $_.StopJob() } }
		stop_begin $order $next
		if ($next -eq 'save') {
			warn 'guest-saved' $order.VM.Name
		} elseif ($next -eq 'off') {
			warn 'guest-turned-off' $order.VM.Name
			guest_tell_forced $order.VM
		}
	} elseif ((stop_asks $order) -and ((guests_clock) -ge $order.AskAt)) {
		if ($deadline) {
			guest_migrations_end $order.VM
		}
		stop_ask $order
	}
}

# Stops the VMs together, each in its own time, or all within a DEADLINE in seconds. Returns those that still run.
# The cluster is not asked, because it would turn off a guest that refuses, such as a locked Windows.
function guests_stop($orders, $deadline) {
	$began = guests_clock
	guests_begin $orders $deadline
	while ($open = @(orders_left $orders | Where-Object -FilterScript { $_.How -ne 'failed' })) {
		if (-not $deadline) {
			job_give_way $open
		}
		foreach ($order in $open) {
			stop_advance $order $orders ((guests_clock) - $began) $deadline
		}
		$null = until_true 1 { -not (orders_left $open) }
	}
	orders_left $orders | ForEach-Object -Process { $_.VM }
}

function moves_have($id) { [bool]@(rows $action_moves | Where-Object -FilterScript { $_[0] -eq $id }) }

# The VMs outside the cluster whose stop was confirmed. If this node's status came too late for a shutdown, all are.
function guests_confirmed {
	if (moves_have ('slow:' + $node_name)) {
		return guests_outside
	}
	$confirmed = @(rows $action_moves | Where-Object -FilterScript { @('', $node_name) -contains $_[2] } |
		ForEach-Object -Process { $_[0] })
	guests_outside | Where-Object -FilterScript { $confirmed -contains ('guest:' + (guest_label $_)) }
}

# Those of them that use the cluster's storage. Any other may serve it, and stops after the cluster (operate/locals).
function guests_on_storage {
	guests_confirmed | Where-Object -FilterScript { guest_uses_storage $_ }
}

function guest_uses_storage($vm) { [bool](@(guest_files $vm) -like '?:\ClusterStorage\*') }

# Also notes them for the next startup.
function guests_outside_orders($guests) {
	foreach ($vm in $guests) {
		proof_put 'halted-guests' ((proof_get 'halted-guests') + ' ' + $vm.Id)
		stop_order $vm 'shutdown'
	}
}

# With a deadline there is no time to ask the cluster about each VM. The engine has chosen those to save.
function guests_clustered_orders($guests) {
	foreach ($vm in @($guests | Where-Object -FilterScript { $_.IsClustered })) {
		stop_order $vm @('shutdown', 'save')[[int](moves_have ('save:' + $vm.Name))]
	}
}

function role_stop_order($name) {
	role_guest $name | Where-Object -FilterScript { guest_is_active $_ } |
		ForEach-Object -Process { stop_order $_ (role_offline_action $name) }
}

# Only the VM's resource goes offline. Without its configuration resource, Hyper-V would no longer list the VM.
function role_offline($name) {
	try {
		$null = Stop-ClusterResource -InputObject @(role_resources $name 'Virtual Machine')[0] `
			-Wait 0 -IgnoreLocked
	} catch {
		fail 'stop-failed' $name $_.Exception.Message
	}
}

function role_start($name) {
	role_resize $name
	try {
		$null = Start-ClusterGroup -Name $name
		role_guest $name | Where-Object -FilterScript { [string]$_.State -like 'Paused*' } |
			ForEach-Object -Process { Resume-VM -VM $_ }
	} catch {
		fail 'start-failed' $name $_.Exception.Message
	}
	if (-not (until_true 30 { role_runs $name })) {
		fail 'start-failed' $name (@(role_guest $name) + (vm_role $name))[0].State
	}
}

# Sets the memory and the processors that vm/define could not set while the VM was running.
function role_resize($name) {
	foreach ($due in @(order_get ('next-start-' + $name))) {
		$size = $due.Split(' ')
		try {
			foreach ($vm in @(role_guest $name |
				Where-Object -FilterScript { [string]$_.State -eq 'Off' })) {
				Set-VM -VM $vm -MemoryStartupBytes $size[0]
				if ($size.Count -gt 1) {
					Set-VMProcessor -VM $vm -Count $size[1]
				}
				order_drop ('next-start-' + $name)
			}
		} catch {
			warn 'not-resized' $name $_.Exception.Message
		}
	}
}

function autostart_drop { found { Unregister-ScheduledTask -TaskName 'startup' -TaskPath '\bascule\' -Confirm:$false } }

function shutdown_run($arguments) {
	$program = [Diagnostics.Process]::Start('shutdown.exe', $arguments)
	$program.WaitForExit()
	return $program.ExitCode
}

function poweroff_is_scheduled { (proof_get 'poweroff') -eq (boot_name) }
