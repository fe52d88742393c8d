# The roles that the shutdown has stopped, by priority. Without a shutdown, those that were announced.
function release_due {
	$wanted = @(order_get 'halted')
	if (($wanted.Count -eq 0) -and ((proof_get 'released') -ne $task_nonce)) {
		$wanted = @(rows $action_moves | ForEach-Object -Process { $_[0] })
	}
	$due = @(vm_roles | Where-Object -FilterScript {
		($wanted -contains $_.Name) -and ([string]$_.State -ne 'Online') -and -not (stopped_on_purpose $_)
	})
	foreach ($priority in 3000, 2000, 1000, 0) {
		$due | Where-Object -FilterScript { $_.Priority -eq $priority } | ForEach-Object -Process { $_.Name }
	}
}

function Check {
	cluster_member
	if ((order_is 'halted') -or (@(release_due).Count -gt 0)) {
		todo 'halted'
	}
}

function release_priority($name) {
	foreach ($vm in @(rows $vms_starts | Where-Object -FilterScript { $_[0] -eq $name })) {
		return [int]$vm[1]
	}
	return 0
}

# Those of the VMs that have the highest priority in the cluster file.
function release_wave($names) {
	$highest = 0
	foreach ($name in $names) {
		$highest = [Math]::Max($highest, (release_priority $name))
	}
	$names | Where-Object -FilterScript { (release_priority $_) -eq $highest }
}

# Waits two minutes at most for the VMs that have an address, and not beyond END, a time of guests_clock.
function release_await($names, $end) {
	$end = [Math]::Min([double]$end, [double](guests_clock) + 120)
	$silent = @(rows $vms_starts | Where-Object -FilterScript { ($names -contains $_[0]) -and $_[2] })
	while (($silent.Count -gt 0) -and -not (job_is_cancelled)) {
		if ((guests_clock) -ge $end) {
			warn 'wave-silent' (@($silent | ForEach-Object -Process { $_[0] }) -join ', ')
			return
		}
		$null = until_true 1 { job_is_cancelled }
		$silent = @($silent | Where-Object -FilterScript { -not (guest_answers $_[2] $_[3]) })
	}
}

# One VM that does not start must not keep the others off, or leave the cluster marked as shut down.
function Apply {
	$waiting, $failed, $last = @(release_due), @(), ((guests_clock) + 600)
	while ($waiting.Count -gt 0) {
		$wave = @(release_wave $waiting)
		$waiting = @($waiting | Where-Object -FilterScript { $wave -notcontains $_ })
		$failed += @($wave | Where-Object -FilterScript { $name = $_; -not (holds { role_start $name }) })
		if ($waiting.Count -gt 0) {
			release_await @($wave | Where-Object -FilterScript { $failed -notcontains $_ }) $last
		}
	}
	foreach ($node in @(Get-ClusterNode)) {
		order_drop ('halting-' + $node.Name)
	}
	order_drop 'halted'
	proof_put 'released' $task_nonce
	if ($failed.Count -gt 0) {
		fail 'not-started' ($failed -join ', ')
	}
}
