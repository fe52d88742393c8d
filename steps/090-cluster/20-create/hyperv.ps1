function create_here {
	if (-not (cluster_runs)) {
		return $null
	}
	$null = until_true 10 { holds { Get-Cluster } }
	return (Get-Cluster)
}

# A run that ended during a restart has left the node paused. A later `bascule drain` takes precedence.
function create_interrupted {
	return ((proof_get 'drained') -ne '') -and -not (order_is ('drained-' + $node_name))
}

# The members to evict: those that leave, and with UNLISTED those that are down and not in the cluster file. The
# engine has asked for the names of the latter.
function create_strays($unlisted) {
	foreach ($row in @(rows $nodes | Where-Object -FilterScript { $_[5] -ne 'present' })) {
		if (@(cluster_node $row[0]).Count -gt 0) {
			$row[0]
		}
	}
	obstacle_members | Where-Object -FilterScript { $unlisted -and ([string]$_.State -eq 'Down') } |
		ForEach-Object -Process { [string]$_.Name }
}

# A quarter of the memory, and at most 2 GiB, is kept for Windows.
function create_memory {
	$bytes = [long](Get-CimInstance -ClassName Win32_OperatingSystem).TotalVisibleMemorySize * 1024
	return $bytes - [Math]::Min([long]2GB, [long]($bytes / 4))
}

function Check {
	value 'node.memory' (create_memory)
	$here = create_here
	if ($here -eq $null) {
		value 'node.member' 'no'
		if (-not (cluster_has_database)) {
			todo 'not-member' $node_name
		}
		todo 'stopped' $node_name
	}
	if ([string]$here.Name -ne $cluster_name) {
		fail 'other-cluster' $here.Name
	}
	$me = @(cluster_node $node_name)
	obstacle_members_tell
	$active = ($me.Count -gt 0) -and (@('Up', 'Paused') -contains [string]$me[0].State)
	value 'node.member' @('no', 'yes')[[int]$active]
	if ($task_undo -eq 'yes') {
		obstacle_guests
		return
	}
	if (-not $active) {
		todo 'stopped' $node_name
	}
	foreach ($name in @(create_strays $true)) {
		todo 'remembered' $name
	}
	if (by_hand) {
		create_lasts
	}
	create_outside
	create_orders $me[0]
	if (create_interrupted) {
		todo 'interrupted' $node_name
	}
}

# These markers end an apply, which would otherwise undo a drain or a shutdown.
function create_orders($me) {
	if ([string]$me.State -eq 'Paused') {
		warn 'paused' $node_name
		if (order_is ('drained-' + $node_name)) {
			bascule_mark 'drained' @($node_name)
		}
	}
	if (order_is 'halted') {
		bascule_mark 'halted' @()
	}
}

# What New-Cluster and cluster/quorum see to, unless a person tells them otherwise.
function create_lasts {
	if ([string](Get-CimInstance -ClassName Win32_Service -Filter "Name = 'ClusSvc'").StartMode -ne 'Auto') {
		todo 'not-at-boot'
	}
	if ((@(Get-ClusterNode).Count -eq 2) -and ((Get-ClusterQuorum).QuorumResource -eq $null)) {
		todo 'no-witness'
	}
}

# Who was missed goes on alone for a while, and who was missed too often stays out: it looks like a failover that
# hangs. 2012 R2 knows neither.
function create_outside {
	foreach ($node in @(Get-ClusterNode)) {
		if ((cluster_node_outside $node) -eq 'Isolated') {
			warn 'isolated' $node.Name (Get-Cluster).ResiliencyDefaultPeriod
		}
		if ((cluster_node_outside $node) -eq 'Quarantined') {
			warn 'quarantined' $node.Name
		}
	}
}

# An enabled account of the cluster's name belongs to a living cluster, as far as Windows can tell. Bit 2 of its
# flags: disabled.
function create_name_taken {
	$found = ([adsisearcher]('(&(objectCategory=computer)(name=' + $cluster_name + '))')).FindOne()
	return ($found -ne $null) -and (([int]$found.Properties['useraccountcontrol'][0] -band 2) -eq 0)
}

function create_peers {
	return @(rows $nodes | Where-Object -FilterScript { ($_[1].Split(',') -contains 'hypervisor') -and ($_[5] -eq 'present') -and ($_[0] -ne $node_name) } |
		ForEach-Object -Process { $_[0] })
}

# A member that takes us in, or ''.
function create_member {
	foreach ($peer in @(create_peers)) {
		if ((holds { Get-Cluster -Name $peer }) -and ([string](Get-Cluster -Name $peer).Name -eq $cluster_name)) {
			return $peer
		}
	}
	return ''
}

# The first hypervisor of the cluster file forms the cluster, the others join it, as one that comes later will.
function create_is_first {
	$all = @(rows $nodes | Where-Object -FilterScript { ($_[1].Split(',') -contains 'hypervisor') -and ($_[5] -eq 'present') })
	return ($all[0][0] -eq $node_name)
}

# The service starts with the machine once it belongs to a cluster: then it was only stopped.
function create_stopped {
	$service = @(Get-CimInstance -ClassName Win32_Service -Filter "Name = 'ClusSvc'")
	return ($service.Count -gt 0) -and ([string]$service[0].StartMode -eq 'Auto') -and ([string]$service[0].State -ne 'Running')
}

function create_within($address, $subnet) {
	$parts = $subnet.Split('/')
	$bits = @($address, $parts[0] | ForEach-Object -Process {
		-join @(([Net.IPAddress]$_).GetAddressBytes() |
			ForEach-Object -Process { [Convert]::ToString([int]$_, 2).PadLeft(8, '0') })
	})
	return $bits[0].StartsWith($bits[1].Substring(0, [int]$parts[1]))
}

# New-Cluster wants an address in every network that has a gateway, unless it is told to ignore that network.
function create_ignored {
	$routed = @(rows $nics | Where-Object -FilterScript { $_[5] -ne '' } | ForEach-Object -Process { $_[1] })
	foreach ($row in @(rows $networks)) {
		if (($routed -contains $row[0]) -and -not (create_within $cluster_address $row[2])) {
			$row[2]
		}
	}
}

function create_new {
	$ignored = @(create_ignored)
	try {
		if ($ignored.Count -gt 0) {
			$null = New-Cluster -Name $cluster_name -Node @($node_name) -StaticAddress @($cluster_address) `
				-IgnoreNetwork $ignored -NoStorage -Force
		} else {
			$null = New-Cluster -Name $cluster_name -Node @($node_name) -StaticAddress @($cluster_address) `
				-NoStorage -Force
		}
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
		if (@(found { Get-NetRoute -DestinationPrefix '0.0.0.0/0' }).Count -eq 0) {
			fail 'no-gateway' $node_name $cluster_address
		}
		fail 'not-created' $node_name $_.Exception.Message
	}
}

# The tasks of the other nodes wait for this one, so it starts their services too if it gets no quorum alone.
function create_start {
	$null = Start-ClusterNode -Name $node_name
	if (-not (until_true 30 { holds { Get-ClusterNode } })) {
		foreach ($peer in @(create_peers)) {
			$null = holds { Start-ClusterNode -Name $peer }
		}
		$null = until_true 120 { holds { Get-ClusterNode } }
	}
}

function Apply {
	# A stopped node has not reported the members, so nobody has been asked about them.
	$reported = cluster_runs
	if (create_stopped) {
		create_start
	}
	if ((create_here) -eq $null) {
		$member = create_member
		if (($member -eq '') -and (create_is_first)) {
			if (create_name_taken) {
				fail 'name-taken' $cluster_name
			}
			create_new
			return
		}
		if ($member -eq '') {
			fail 'no-member' $node_name $cluster_name (@(create_peers) -join ' ')
		}
		$null = Add-ClusterNode -Cluster $member -Name @($node_name) -NoStorage
	}
	foreach ($name in @(create_strays $reported)) {
		Remove-ClusterNode -Name @($name) -Force
	}
	if (create_interrupted) {
		restart_resume
	}
}

function create_guests {
	return @(Get-ClusterGroup | Where-Object -FilterScript { ([string]$_.GroupType -eq 'VirtualMachine') -and ([string]$_.OwnerNode.Name -eq $node_name) })
}

# What runs here is moved away first: an eviction would end it.
function create_leave {
	if (@(create_guests).Count -gt 0) {
		$null = Suspend-ClusterNode -Name $node_name -Drain -Wait
	}
	foreach ($group in @(create_guests)) {
		fail 'stays' $group.Name $node_name
	}
	Remove-ClusterNode -Name @($node_name) -Force
}

function Undo {
	proof_drop 'applied'
	if ((create_here) -eq $null) {
		return
	}
	if (@(Get-ClusterNode).Count -gt 1) {
		create_leave
		return
	}
	foreach ($group in @(create_guests)) {
		fail 'resources' $group.Name
	}
	if ($domain_mode -eq 'existing') {
		# The cluster's computer object may have been prestaged by the domain's administrator.
		Remove-Cluster -Force
	} else {
		Remove-Cluster -Force -CleanupAD
	}
}
