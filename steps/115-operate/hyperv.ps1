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

function guests_running {
	if (hyperv_runs) {
		Get-VM | Where-Object -FilterScript { [string]$_.State -eq 'Running' }
	}
}

function whatif_tell {
	if ($action_whatif -ne 'yes') {
		return
	}
	foreach ($move in @(rows $action_moves)) {
		row 'whatif' $move[0] $move[1] ($move[2] -replace '^$', '-') ($move[3] -replace '^$', '-')
	}
}

# A live migration that fails leaves the VM running where it is.
function role_move($name, $how, $to) {
	if (role_runs_on (vm_role $name) $to) {
		return
	}
	try {
		$null = Move-ClusterVirtualMachineRole -Name $name -Node $to -MigrationType $how
	} catch {
		fail 'move-failed' $name $to $_.Exception.Message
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

# The VM's resource decides how it stops, by its OfflineAction.
function role_stop($name) {
	try {
		$null = Stop-ClusterGroup -Name $name
	} catch {
		fail 'stop-failed' $name $_.Exception.Message
	}
}

function role_start($name) {
	try {
		$null = Start-ClusterGroup -Name $name
	} catch {
		fail 'start-failed' $name $_.Exception.Message
	}
}

function shutdown_run($arguments) {
	$program = [Diagnostics.Process]::Start('shutdown.exe', $arguments)
	$program.WaitForExit()
	return $program.ExitCode
}

function poweroff_is_scheduled { (proof_get 'poweroff') -eq (boot_name) }
