# A member of a cluster has run such tasks already.
function Check {
	if ((proof_get 'account') -or (($task_undo -ne 'yes') -and ((by_hand) -or (cluster_has_database)))) {
		return
	}
	todo 'untried' $node_name
}

function account_peers {
	rows $nodes | Where-Object -FilterScript {
		($_[1].Split(',') -contains 'hypervisor') -and ($_[5] -eq 'present') -and ($_[0] -ne $node_name)
	} | ForEach-Object -Process { $_[0] }
}

# True once task_account_reach has that bit. The other machine may be on its way up.
function account_reaches($bit, $peer, $seconds) {
	until_true $seconds {
		$reached = (task_account_reach $peer) -band $bit
		if (-not $reached) {
			[Threading.Thread]::Sleep(3000)
		}
		$reached
	}
}

function Apply {
	if (-not (account_reaches 1 '' 0)) {
		fail 'no-admin' $node_name
	}
	if (-not (account_reaches 2 '' 120)) {
		fail 'no-directory' $node_name
	}
	foreach ($peer in @(account_peers)) {
		if (-not (account_reaches 4 $peer 60)) {
			warn 'no-peer' $node_name $peer
		}
	}
	proof_put 'account' 'passed'
}

function Undo {
	proof_drop 'account'
}
