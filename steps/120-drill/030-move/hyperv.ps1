# What becomes of the machine when its group moves: OfflineAction, a number of the cluster's.
$move_actions = @{ 'off' = 0; 'save' = 1; 'shutdown' = 2; 'forced' = 3 }

function Check {
	if (-not (drill_entry_move)) {
		return
	}
	if ($drill_variant -eq 'save') {
		predict_saved
		return
	}
	value 'predict.start' 10000
	value 'predict.answer' 30000
	value 'predict.outage' 50000
	value 'predict.limit' 150000
	value 'expect.nonce' 'new'
}

function move_resource { @(role_resources $drill_vm 'Virtual Machine')[0] }

# The group moves, as it does when a node is lost or a person drags it: what the machine feels is a setting, which is
# put back as it was.
function Apply {
	$dest = drill_dest
	$resource = move_resource
	$was = [int](Get-ClusterParameter -InputObject $resource -Name 'OfflineAction').Value
	Set-ClusterParameter -InputObject $resource -Name 'OfflineAction' -Value $move_actions[$drill_variant]
	try {
		$null = Move-ClusterGroup -Name $drill_vm -Node $dest -Wait 0
		if (-not (until_true (drill_wait_seconds 380) { drill_arrived $dest })) {
			fail 'not-there' $drill_vm $dest
		}
	} finally {
		Set-ClusterParameter -InputObject (move_resource) -Name 'OfflineAction' -Value $was
	}
}

function move_watch {
	foreach ($group in @(drill_groups | Where-Object -FilterScript { [string]$_.Name -eq $drill_vm })) {
		if ([string]$group.State -eq 'Offline') {
			once 'stopped' $drill_owner
		}
	}
	watch_start
}

function Watch {
	watch_until_whole { move_watch }
}
