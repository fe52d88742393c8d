# The core group's address resource: the one with our address, else the first.
function address_resource {
	$all = @(core_resources 'IP Address')
	$ours = @($all | Where-Object -FilterScript {
		[string](Get-ClusterParameter -InputObject $_.Object -Name 'Address').Value -eq $cluster_address
	})
	foreach ($resource in ($ours + $all)) {
		return $resource
	}
}

# The networks of the storage that the cluster uses for its own talk: it would flood them when it can least be borne.
function address_storage {
	$wanted = @(rows $networks | Where-Object -FilterScript { $_[1] -eq 'storage' } | ForEach-Object -Process { $_[2].Split('/')[0] })
	return @(Get-ClusterNetwork | Where-Object -FilterScript { ($wanted -contains [string]$_.Address) -and ([int]$_.Role -ne 0) })
}

function address_migration_list($name) {
	$type = Get-ClusterResourceType -Name 'Virtual Machine'
	return ([string](Get-ClusterParameter -InputObject $type -Name $name).Value).Split(';') -ne ''
}

# The lists of network ids that differ. The other networks stay usable, for when a preferred one is down.
function address_migration_changes {
	$first = @()
	foreach ($row in @(rows $cluster_migration)) {
		$subnet = $row[1].Split('/')[0]
		$found = @(Get-ClusterNetwork | Where-Object -FilterScript { $_.Address -eq $subnet })
		if ($found.Count -eq 0) {
			todo 'no-network' $row[0]
		}
		$first += [string]$found[0].Id
	}
	if ($first.Count -eq 0) {
		return
	}
	foreach ($name in 'MigrationNetworkOrder', 'MigrationExcludeNetworks') {
		$have = @(address_migration_list $name)
		$wanted = @($have | Where-Object -FilterScript { $first -notcontains $_ })
		if ($name -eq 'MigrationNetworkOrder') {
			$wanted = $first + $wanted
		}
		if (($have -join ';') -ne ($wanted -join ';')) {
			@{ Name = $name; Value = $wanted -join ';' }
		}
	}
}

function Check {
	cluster_member
	$found = @(address_resource)
	if ($found.Count -eq 0) {
		todo 'no-resource' $cluster_address
	}
	$address = [string](Get-ClusterParameter -InputObject $found[0].Object -Name 'Address').Value
	if ($address -ne $cluster_address) {
		todo 'differs' $address $node_name $cluster_address $node_name
	}
	if ([string]$found[0].State -ne 'Online') {
		todo 'not-started' $cluster_address
	}
	foreach ($network in @(address_storage)) {
		todo 'storage-used' $network.Name
	}
	if (@(address_migration_changes).Count -gt 0) {
		todo 'migration' @(rows $cluster_migration)[0][0]
	}
}

function Apply {
	foreach ($change in @(address_migration_changes)) {
		Set-ClusterParameter -InputObject (Get-ClusterResourceType -Name 'Virtual Machine') `
			-Name $change.Name -Value $change.Value
	}
	foreach ($network in @(address_storage)) {
		$network.Role = 0
	}
	$found = @(address_resource)
	if ($found.Count -eq 0) {
		fail 'no-resource' $cluster_address
	}
	if ([string](Get-ClusterParameter -InputObject $found[0].Object -Name 'Address').Value -ne $cluster_address) {
		$null = Stop-ClusterResource -InputObject $found[0].Object
		Set-ClusterParameter -InputObject $found[0].Object -Name 'Address' -Value $cluster_address
	}
	$core = @(address_resource) + @(core_resources 'Network Name')
	foreach ($resource in @($core | Where-Object -FilterScript { [string]$_.State -ne 'Online' })) {
		$null = Start-ClusterResource -InputObject $resource.Object
	}
}
