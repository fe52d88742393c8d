function Check {
	if (-not (node_is_member) -or (poweroff_is_scheduled) -or ((proof_get 'halted-guests') -ne '')) {
		todo 'not-quorate' $node_name
	}
}

# The VMs outside the cluster that the shutdown has stopped. They start first, since one may be a domain controller.
function join_start_guests {
	$ids = proof_get 'halted-guests'
	if (($ids -eq '') -or -not (until_true 120 { hyperv_runs })) {
		return
	}
	foreach ($vm in @(Get-VM | Where-Object -FilterScript { $ids.Contains([string]$_.Id) })) {
		try {
			Start-VM -VM $vm
		} catch {
			warn 'start-failed' $vm.Name $_.Exception.Message
		}
	}
	proof_drop 'halted-guests'
}

function Apply {
	if (poweroff_is_scheduled) {
		$code = shutdown_run '/a'
		# 1116: somebody has cancelled it already.
		if (@(0, 1116) -notcontains $code) {
			fail 'no-shutdown' $node_name $code
		}
		proof_drop 'poweroff'
	}
	autostart_drop
	proof_drop 'shut-down'
	proof_drop 'halt-begun'
	join_start_guests
	Start-Service -Name ClusSvc
	$null = until_true 1500 { node_is_member }
}
