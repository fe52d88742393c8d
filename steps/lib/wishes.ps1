# The settings of a clustered role that stand for its VM's placement wishes (ha/role). bascule's anti-affinity classes
# begin with "bascule-", and the mark prefer-VM says that the preferred owner is bascule's. The owner's own stay.

# cluster_preferred ROLE
# Returns the names of the role's preferred owners.
function cluster_preferred($role) {
	return @((Get-ClusterOwnerNode -Group $role).OwnerNodes | ForEach-Object -Process { [string]$_.Name })
}

# wishes_node
# Returns $vm_prefer, or '' if that node is being removed. Reads $nodes.
function wishes_node {
	return @(rows $nodes | Where-Object -FilterScript { ($_[0] -eq $vm_prefer) -and ($_[5] -eq 'present') } |
		ForEach-Object -Process { $_[0] }) -join ''
}

# wishes_enforced
# True if the cluster enforces anti-affinity. It would then leave a VM off rather than run it beside the other.
function wishes_enforced { [int](Get-Cluster).ClusterEnforcedAntiAffinity -ne 0 }

# wishes_classes GROUP
# Returns the anti-affinity classes that the role should have. Reads $vm_apart.
function wishes_classes($group) {
	$group.AntiAffinityClassNames | Where-Object -FilterScript { $_ -and ($_ -notlike 'bascule-*') }
	if (($vm_apart -ne '') -and -not (wishes_enforced)) {
		'bascule-' + $vm_apart
	}
}

# wishes_differences GROUP
# Returns the name, the value and the wanted value of each setting of the role that differs.
function wishes_differences($group) {
	$classes = @($group.AntiAffinityClassNames | Where-Object -FilterScript { $_ })
	$wanted = @(wishes_classes $group)
	$missing = @($wanted | Where-Object -FilterScript { $classes -notcontains $_ })
	if (($classes.Count -ne $wanted.Count) -or ($missing.Count -gt 0)) {
		, @('AntiAffinityClassNames', ($classes -join ' '), ($wanted -join ' '))
	}
	$node = wishes_node
	if (($node -eq '') -and -not (order_is ('prefer-' + $group.Name))) {
		return
	}
	$owners = @(cluster_preferred $group.Name) -join ' '
	if (($node -eq '') -or ($owners -ne $node)) {
		, @('OwnerNodes', $owners, $node)
	} elseif ([int]$group.AutoFailbackType -ne 0) {
		, @('AutoFailbackType', $group.AutoFailbackType, 0)
	}
}

# wishes_set GROUP
# Gives the role the settings of its wishes. Failback is prevented first, since it would move a running VM.
function wishes_set($group) {
	if (@(wishes_differences $group).Count -eq 0) {
		return
	}
	$classes = New-Object -TypeName Collections.Specialized.StringCollection
	foreach ($class in @(wishes_classes $group)) {
		$null = $classes.Add($class)
	}
	$group.AntiAffinityClassNames = $classes
	$mark = 'prefer-' + $group.Name
	if ((wishes_node) -ne '') {
		order_add $mark @()
		$group.AutoFailbackType = 0
		Set-ClusterOwnerNode -Group $group.Name -Owners @(wishes_node)
	} elseif (order_is $mark) {
		# Where Windows refuses an empty list, all nodes are preferred alike.
		if (-not (holds { Set-ClusterOwnerNode -Group $group.Name -Owners @() })) {
			$all = @(Get-ClusterNode | ForEach-Object -Process { $_.Name })
			Set-ClusterOwnerNode -Group $group.Name -Owners $all
		}
		order_drop $mark
	}
}
