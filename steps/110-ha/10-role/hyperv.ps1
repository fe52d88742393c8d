# What a migration by "move" does to the machine: the numbers that the cluster keeps for these words.
$role_actions = @{ 'off' = 0; 'save' = 1; 'shutdown' = 2; 'forced' = 3 }

function role_group {
	return @(Get-ClusterGroup | Where-Object -FilterScript { ([string]$_.GroupType -eq 'VirtualMachine') -and ([string]$_.Name -eq $vm_name) })
}

function role_resource { role_resources $vm_name 'Virtual Machine' }

# The cluster has ranks where the file has numbers: 2000 is its usual one, 3000 starts first.
function role_priority {
	if ([int]$vm_priority -gt 0) {
		return 3000
	}
	return 2000
}

# There is no affinity rule for "together": Windows enforces such a rule, and moves the other VMs along with one.
function role_wishes {
	if ($vm_together -ne '') {
		warn 'together' $vm_name
	}
	if (($vm_apart -ne '') -and (wishes_enforced)) {
		warn 'enforced' $vm_name
	}
	foreach ($difference in @(wishes_differences @(role_group)[0])) {
		todo 'differs' $vm_name $difference[0] $difference[1] $difference[2]
	}
}

function Check {
	cluster_member
	if (cluster_vm_leaves) {
		owner 'free'
		return
	}
	cluster_vm_owner $false
	if (@(role_group).Count -eq 0) {
		todo 'no-role' $vm_name
	}
	if ($task_undo -eq 'yes') {
		return
	}
	if ([int]@(role_group)[0].Priority -ne (role_priority)) {
		todo 'differs' $vm_name 'Priority' @(role_group)[0].Priority (role_priority)
	}
	$action = [int](Get-ClusterParameter -InputObject @(role_resource)[0] -Name 'OfflineAction').Value
	if ($action -ne $role_actions[$vm_offline_action]) {
		todo 'differs' $vm_name 'OfflineAction' $action $role_actions[$vm_offline_action]
	}
	if (-not (by_hand)) {
		role_wishes
	}
}

# Given a name, the cmdlet would search the other nodes, which refuse SYSTEM. Its errors have no code that tells a
# lack of rights from any other cause.
function role_add {
	foreach ($disk in @(cluster_disk $lun_fsuuid | ForEach-Object -Process { resource_row $_ })) {
		if ((group_type $disk.Group) -eq 'VirtualMachine') {
			fail 'disk-taken' $vm_name $disk.Group
		}
	}
	$vm = Get-VM -Name $vm_name
	$id = $vm.Id
	if ([string]$vm.State -ne 'Running') {
		order_add ('unstarted-' + $vm_name) @()
	}
	try {
		$null = Add-ClusterVirtualMachineRole -VMId $id
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
		denied
		fail 'not-added' $vm_name $node_name $_.Exception.Message
	}
}

function Apply {
	if (@(role_group).Count -eq 0) {
		role_add
	}
	@(role_group)[0].Priority = role_priority
	Set-ClusterParameter -InputObject @(role_resource)[0] -Name 'OfflineAction' -Value $role_actions[$vm_offline_action]
	wishes_set @(role_group)[0]
}

# The machine and its disk stay.
function Undo {
	$group = @(role_group)
	if ($group.Count -gt 0) {
		role_must_be_free $vm_name
		if ([string]$group[0].State -eq 'Online') {
			role_shut_down $group[0]
		}
		Remove-ClusterGroup -Name $vm_name -RemoveResources -Force
		foreach ($mark in 'prefer-', 'stopped-', 'unstarted-', 'moving-') {
			order_drop ($mark + $vm_name)
		}
	}
}
