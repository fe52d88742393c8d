# This node's paths to the LUNs of the cluster file. These functions read $node_paths and $luns_attached.

# target_paths TARGET
# Returns @{ Iqn; Portal; Source; Name } for each iSCSI path. Source is the address of a bound path's NIC, else ''.
function target_paths($target) {
	foreach ($row in @(rows $node_paths)) {
		if ($row[0] -eq $target) {
			$name = if ($row[4]) { $row[2] + ' (' + $row[4] + ')' } else { $row[2] }
			@{ Iqn = $row[1]; Portal = $row[2]; Source = $row[5]; Name = $name }
		}
	}
}

# target_iqns TARGET
# Returns each IQN of the target that this node has a path to, once.
function target_iqns($target) {
	$seen = @()
	foreach ($path in @(target_paths $target)) {
		if ($seen -notcontains $path.Iqn) {
			$seen += $path.Iqn
		}
	}
	return $seen
}

# target_sessions TARGET [SESSIONS]
# Returns the sessions with the target, connected or not.
function target_sessions($target, $sessions = @(iscsi_sessions)) {
	$iqns = @(target_iqns $target)
	$sessions | Where-Object -FilterScript { $iqns -contains $_.TargetNodeAddress }
}

# target_devices TARGET
# Returns what iscsi_devices does, for all IQNs of the target.
function target_devices($target) {
	foreach ($iqn in @(target_iqns $target)) {
		iscsi_devices $iqn
	}
}

# paths_missing TARGET SESSIONS
# Returns the paths that none of these connected sessions serves. Any session serves an only path. An only portal may
# redirect its logins, so its address is not compared.
function paths_missing($target, $sessions) {
	$paths = @(target_paths $target)
	if (($paths.Count -eq 0) -or (($paths.Count -eq 1) -and ($sessions.Count -gt 0))) {
		return
	}
	$several = @($paths | Where-Object -FilterScript { $_.Portal -ne $paths[0].Portal }).Count -gt 0
	$links = @(foreach ($session in $sessions) { found { Get-IscsiConnection -IscsiSession $session } })
	foreach ($path in $paths) {
		$own = @($links | Where-Object -FilterScript {
			(-not $several -or ($_.TargetAddress -eq $path.Portal)) -and
			(-not $path.Source -or ($_.InitiatorAddress -eq $path.Source))
		})
		if ($own.Count -eq 0) {
			$path
		}
	}
}

# attached_wwid LUN
# Returns the WWID of an attached LUN, or nothing for an iSCSI LUN.
function attached_wwid($name) {
	foreach ($row in @(rows $luns_attached)) {
		if ($row[0] -eq $name) {
			return $row[1]
		}
	}
}

# attached_paths WWID
# Returns @{ Up; All; Recorded; Unclaimed }. Windows forgets a lost path, so All includes those that initiator/attach
# has recorded. Up is $null if MPIO does not answer, or may list the disk under another name than its WWID. Unclaimed
# is true if MPIO lists no disk that could be this one. Without any disk, it may not answer.
function attached_paths($wwid) {
	$recorded = [int](proof_get ('paths-' + $wwid))
	$up = if ($recorded -gt 0) { 0 } else { $null }
	$unclaimed = $true
	try {
		foreach ($drive in @((Get-CimInstance -Namespace 'root/wmi' -ClassName MPIO_DISK_INFO).DriveInfo)) {
			if ($drive -and ([string]$drive.SerialNumber -eq $wwid)) {
				$up, $unclaimed = [int]$drive.NumberPaths, $false
				break
			} elseif ($drive -and ([string]$drive.SerialNumber -notmatch '^([0-9a-f]{16}){1,2}$')) {
				$up, $unclaimed = $null, $false
			}
		}
	} catch {
		$up = $null
	}
	return @{ Up = $up; All = [Math]::Max($recorded, [int]$up); Recorded = $recorded; Unclaimed = $unclaimed }
}
