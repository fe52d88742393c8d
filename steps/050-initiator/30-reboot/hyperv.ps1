function reboot_connected($target) {
	if ($target[5] -ne 'attached') {
		return @(target_sessions $target[0] | Where-Object -FilterScript { $_.IsConnected }).Count -gt 0
	}
	return @(rows $luns | Where-Object -FilterScript {
		($_[1] -eq $target[0]) -and ($_[7] -eq 'present') -and (@(lun_disks (attached_wwid $_[0])).Count -ne 1)
	}).Count -eq 0
}

# The targets that have a LUN which is to stay.
function reboot_targets {
	$used = @(rows $luns | Where-Object -FilterScript { $_[7] -eq 'present' } | ForEach-Object -Process { $_[1] })
	foreach ($row in @(rows $targets)) {
		if ($used -contains $row[0]) {
			, $row
		}
	}
}

# Every target was logged in to by hand in an earlier boot, and is logged in to now. In a running cluster the
# restart is left to a drill. One that was built by hand has no record; there the session has to do.
function Check {
	$now = boot_name
	foreach ($row in @(reboot_targets)) {
		$then = proof_get ('session-' + $row[0])
		if ((@('', $now) -contains $then) -and (cluster_runs) -and -not (by_hand)) {
			warn 'untested' $node_name $row[0]
		} elseif (($then -eq '') -and -not (cluster_runs)) {
			todo 'no-record' $row[0]
		} elseif ($then -eq $now) {
			todo 'same-boot' $node_name
		}
		if (-not (reboot_connected $row)) {
			todo 'not-back' $row[0]
		}
	}
}

# Was the last login made in this very boot, for any of them?
function reboot_wanted {
	$now = boot_name
	foreach ($row in @(reboot_targets)) {
		if (@('', $now) -contains (proof_get ('session-' + $row[0]))) {
			return $true
		}
	}
	return $false
}

function Apply {
	if (cluster_runs) {
		fail 'cluster-runs' $node_name
	}
	# Right after a boot the sessions may just be on their way.
	if (-not (reboot_wanted) -and (until_true 60 { holds { Check } })) {
		return
	}
	# A session that the owner has opened has no record yet.
	foreach ($row in @(reboot_targets)) {
		proof_put ('session-' + $row[0]) (boot_name)
	}
	reboot
}
