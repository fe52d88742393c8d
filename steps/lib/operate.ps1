# The marks that record an administrator's orders. They are private properties of the cluster, so every node sees them:
# stopped-VM (a date), drained-NODE (the VMs that have left it) and halted (the VMs that a shutdown has stopped).
# halting-NODE says that this node stops its own VMs in a shutdown, and moving-VM that its storage is being moved.
# unstarted-VM says that the role waits for ha/start, which starts no other offline role.
# tpm-VM lists the thumbprints of the certificates that open its TPM.
# section-VM is its applied section, and snapshot-VM the one that it had at its snapshot.

# order_get NAME
# Returns the items of the mark, or nothing if it is not set. A mark without items has the item "-".
function order_get($name) {
	foreach ($property in @(named ('bascule-' + $name) @(Get-ClusterParameter -InputObject (Get-Cluster)))) {
		([string]$property.Value).Split('|')
	}
}

# order_is NAME
# True if the mark is set.
function order_is($name) {
	return @(order_get $name).Count -gt 0
}

# order_add NAME ITEMS
# Sets the mark. It keeps the items that an interrupted action has left there.
function order_add($name, $items) {
	$before = @(order_get $name)
	$all = $before + @($items | Where-Object -FilterScript { $before -notcontains $_ })
	if ($all.Count -eq 0) {
		$all = @('-')
	}
	Set-ClusterParameter -InputObject (Get-Cluster) -Name ('bascule-' + $name) -Value ($all -join '|') `
		-Create:($before.Count -eq 0)
}

# order_drop NAME
# Removes the mark if it is set.
function order_drop($name) {
	if (order_is $name) {
		Set-ClusterParameter -InputObject (Get-Cluster) -Name ('bascule-' + $name) -Delete
	}
}

# role_is_off ROLE
# True if the role's VM is offline. Its configuration and its disk may be online.
function role_is_off($role) { @('Offline', 'PartialOnline') -contains [string]$role.State }

# stopped_mark VM ITEMS
# Marks the VM as stopped on purpose, with the date and these items, so that an apply leaves it off.
function stopped_mark($name, $items) {
	order_drop ('stopped-' + $name)
	$date = [DateTime]::Now.ToString('s').Substring(0, 16).Replace('T', ' ')
	order_add ('stopped-' + $name) (@($date) + $items)
}

# stopped_on_purpose ROLE
# True if this clustered role is offline because of `bascule stop`.
function stopped_on_purpose($role) {
	return (role_is_off $role) -and (order_is ('stopped-' + $role.Name))
}

# drained_tell
# Reports each node that `bascule drain` has paused to the engine, which then refuses an apply.
function drained_tell {
	if (-not (holds { Get-ClusterNode })) {
		return
	}
	foreach ($node in @(Get-ClusterNode | Where-Object -FilterScript { [string]$_.State -eq 'Paused' })) {
		if (order_is ('drained-' + $node.Name)) {
			bascule_mark 'drained' @((spelled $nodes $node.Name))
		}
	}
}

# spelled TABLE NAME
# Returns the name as the table's first column has it, since Windows may spell it in capitals.
function spelled($table, $name) {
	return (@(@(rows $table | ForEach-Object -Process { $_[0] }) -eq [string]$name) + [string]$name)[0]
}
