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

# Gives an order, which has a VM and How to stop it, to Hyper-V.
function guest_order($order) {
	$order['Jobs'] = @()
	try {
		$order['Jobs'] = @(Stop-VM -VM $order.VM -AsJob -TurnOff:($order.How -eq 'off') `
			-Save:($order.How -eq 'save') -Force:($order.How -ne 'shutdown'))
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
	}
}

function order_is_busy($order) {
	[bool]@($order['Jobs'] | Where-Object -FilterScript { $_.State -match 'Running|NotS' })
}

function orders_left($orders) {
	$ids = @(guests_active | ForEach-Object -Process { $_.Id })
	$orders | Where-Object -FilterScript { $ids -contains $_.VM.Id }
}

# Stops the VMs together. Returns the VMs that are still active when all have ended or refused, or after SECONDS.
function guests_order($orders, $seconds) {
	$orders | ForEach-Object -Process { guest_order $_ }
	$null = until_true $seconds { -not @($orders | Where-Object -FilterScript { order_is_busy $_ }) }
	orders_left $orders | ForEach-Object -Process { $_.VM }
}

# The time to shut down. A guest that the cluster file lacks may be a Windows that installs updates. Reads $vms_stops.
function guest_seconds($vm) {
	foreach ($row in @(rows $vms_stops | Where-Object -FilterScript { $_[0] -eq $vm.Name })) {
		return [int]$row[1]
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

# Gives the orders that are new. With a deadline, no open program may hold a guest up.
function guests_press($orders) {
	foreach ($order in @($orders | Where-Object -FilterScript { -not $_.ContainsKey('Jobs') })) {
		$order['How'] = $order.How -replace 'shutdown', 'forced'
		guest_order $order
	}
}

# A guest that refuses is asked again, since it may have been booting or migrating. After that it is saved, if its
# memory and that of the others fit half of the time at 25 MiB/s. A save that takes longer gives way to a shutdown.
# What is left at the end is turned off.
function guests_stop_by($orders, $seconds) {
	$clock = [Diagnostics.Stopwatch]::StartNew()
	guests_press $orders
	for ($round = 0; $orders -and ($clock.Elapsed.TotalSeconds -lt $seconds); $round++) {
		$pause = [Math]::Min(5, $seconds - $clock.Elapsed.TotalSeconds)
		$null = until_true $pause { -not (orders_left $orders) }
		$orders = @(orders_left $orders)
		$saving = $seconds / 2 - $clock.Elapsed.TotalSeconds
		$room = 25MB * $saving
		foreach ($order in @($orders | Where-Object -FilterScript { $_.How -eq 'save' })) {
			$room -= $order.VM.MemoryAssigned
			if ($saving -lt 0) {
				$null = holds { $order['Jobs'] | ForEach-Object -Process { $_.StopJob() } }
				$order['Jobs'] = @()
			}
		}
		foreach ($order in @($orders | Where-Object -FilterScript { -not (order_is_busy $_) })) {
			if (($round -eq 1) -and ($order.VM.MemoryAssigned -lt $room)) {
				$room -= $order.VM.MemoryAssigned
				warn 'guest-saved' $order.VM.Name
				$order['How'] = 'save'
			} else {
				$order['How'] = 'forced'
				guest_migrations_end $order.VM
			}
			guest_order $order
		}
	}
	foreach ($order in $orders) {
		warn 'guest-turned-off' $order.VM.Name
		guest_tell_forced $order.VM
		$order['How'] = 'off'
	}
	guests_order $orders 15
}

# The cluster would turn off a guest that refuses to shut down, such as a locked Windows. So Hyper-V is asked directly,
# and saves such a guest. A guest is turned off only to meet a DEADLINE in seconds. Returns the VMs that still run.
function guests_stop($orders, $deadline) {
	if ($deadline) {
		return guests_stop_by $orders ([int]$deadline)
	}
	$seconds = 0
	$saving = 600
	foreach ($order in $orders) {
		$saving += $order.VM.MemoryAssigned / 10MB
		$needed = if ($order.How -eq 'save') { $saving } else { guest_seconds $order.VM }
		$seconds = [Math]::Max($seconds, [int]$needed)
	}
	$left = @(guests_order $orders $seconds)
	$left | ForEach-Object -Process { warn 'guest-saved' $_.Name }
	guests_order @($left | ForEach-Object -Process { @{ VM = $_; How = 'save' } }) $saving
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
		@{ VM = $vm; How = 'shutdown' }
	}
}

# With a deadline there is no time to ask the cluster about each VM. The engine has chosen those to save.
function guests_clustered_orders($guests) {
	foreach ($vm in @($guests | Where-Object -FilterScript { $_.IsClustered })) {
		@{ VM = $vm; How = @('shutdown', 'save')[[int](moves_have ('save:' + $vm.Name))] }
	}
}

function role_stop_order($name) {
	role_guest $name | Where-Object -FilterScript { guest_is_active $_ } |
		ForEach-Object -Process { @{ VM = $_; How = (role_offline_action $name) } }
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
				Set-VM -Name $vm.Name -MemoryStartupBytes $size[0]
				if ($size.Count -gt 1) {
					Set-VMProcessor -VMName $vm.Name -Count $size[1]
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
