# The first network of each use.
function partition_network($use) {
	foreach ($row in @(rows $networks)) {
		if ($row[1] -eq $use) {
			return $row[0]
		}
	}
	return ''
}

# Pairs of orders: what is done, and what takes it back.
function partition_orders {
	if ($drill_variant -eq 'heartbeat') {
		return @('pull {0} {1}', 'plug {0} {1}' | ForEach-Object -Process { $_ -f $drill_node, (partition_network 'heartbeat') })
	}
	$cut = @()
	$join = @()
	foreach ($peer in @(drill_hypervisors | Where-Object -FilterScript { $_ -ne $drill_node })) {
		foreach ($network in @((partition_network 'heartbeat'), (partition_network 'enterprise') | Where-Object -FilterScript { $_ -ne '' })) {
			$cut += 'part ' + $drill_node + ' ' + $peer + ' ' + $network
			$join += 'join ' + $drill_node + ' ' + $peer + ' ' + $network
		}
	}
	return @(($cut -join ', '), ($join -join ', '))
}

# One side goes on: the one that holds the witness. What the other one runs goes on there for a while, then it
# is started where the cluster is.
function Check {
	if ((partition_network 'heartbeat') -eq '') {
		todo 'no-network' $drill_variant
	}
	$orders = @(partition_orders)
	value 'deed.orders' $orders[0]
	value 'deed.back' $orders[1]
	if (-not (drill_entry_loss)) {
		return
	}
	if ($drill_variant -eq 'heartbeat') {
		predict_nothing
		return
	}
	# The side that loses can ask the cluster nothing: of two nodes, the one that holds the witness looks on.
	$witness = (Get-ClusterQuorum).QuorumResource
	if (($witness -ne $null) -and (@(drill_hypervisors).Count -eq 2)) {
		value 'drill.watcher' @(@(drill_hypervisors) -eq (resource_row $witness).Node)[0]
	}
	value 'predict.detect' (drill_noticed)
	value 'predict.outage' ((drill_noticed) + (drill_patience) + 40000)
	value 'predict.limit' ((drill_noticed) + (drill_patience) + 100000)
}

function Undo {
	if (-not (until_true 300 { @(drill_nodes_whole).Count -eq 0 })) {
		fail 'not-linked'
	}
}

# A link alone was lost: both sides go on.
function partition_watch {
	if ($drill_variant -eq 'heartbeat') {
		if (@(Get-ClusterNetworkInterface | Where-Object -FilterScript { [string]$_.State -ne 'Up' }).Count -gt 0) {
			once 'detect'
			once 'settled'
		}
		return
	}
	foreach ($node in @(Get-ClusterNode | Where-Object -FilterScript { (drill_state $_) -ne 'Up' })) {
		once 'detect'
		if (@('Down', 'Quarantined') -contains (drill_state $node)) {
			once 'fence' $node.Name
			if ((drill_at) -ne '') {
				once 'settled'
			}
		}
	}
	watch_start
}

function partition_whole {
	return (@(Get-ClusterNetworkInterface | Where-Object -FilterScript { [string]$_.State -ne 'Up' }).Count -eq 0)
}

function Watch {
	watch_until_whole {
		partition_watch
		if (-not (partition_whole)) {
			throw 'cables are out'
		}
	}
}
