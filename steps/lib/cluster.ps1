# The state of the failover cluster.

# cluster_runs
# True if the cluster service is running.
function cluster_runs { service_runs 'ClusSvc' }

# cluster_has_database
# True if this machine belongs to a cluster, even while its cluster service is stopped.
function cluster_has_database {
	$database = [IO.Path]::Combine([Environment]::GetEnvironmentVariable('windir'), 'Cluster', 'CLUSDB')
	return [IO.File]::Exists($database)
}

# cluster_node NAME
# Returns the cluster node of that name, or nothing. Waits up to ten seconds for a service that is still
# joining.
function cluster_node($name) {
	$null = until_true 10 { holds { Get-ClusterNode } }
	return (named $name @(Get-ClusterNode))
}

# cluster_node_outside NODE
# Returns Quarantined, Isolated or ''. They are flags beside the state, and 2012 R2 has neither.
function cluster_node_outside($node) {
	if ($node.psobject.Properties['StatusInformation'] -eq $null) {
		return ''
	}
	return @('', 'Isolated', 'Quarantined', 'Quarantined')[([int]$node.StatusInformation -band 3)]
}

# cluster_member
# Calls `member`. Ends the verb with 7 and a reason unless $node_name is an active member.
function cluster_member {
	if (-not (cluster_runs)) {
		member 'no'
		todo 'no-cluster' $node_name
	}
	$me = @(cluster_node $node_name)
	if (($me.Count -eq 0) -or (@('Up', 'Paused') -notcontains [string]$me[0].State)) {
		member 'no'
		todo 'not-quorate' $node_name
	}
	member 'quorate'
}

# cluster_refuses_login ERROR
# True if a cluster cmdlet has denied access to the SSH login. The engine then repeats the verb as SYSTEM.
function cluster_refuses_login($failure) {
	if (([string]$failure.CategoryInfo.Activity -notlike 'Get-Cluster*') -or (job_folder)) {
		return $false
	}
	$cause = $failure.Exception.GetBaseException()
	return (@('AuthenticationError', 'PermissionDenied') -contains [string]$failure.CategoryInfo.Category) -or
		(($cause -is [Runtime.InteropServices.ExternalException]) -and (holds { $cause.NativeErrorCode }) -and
		($cause.NativeErrorCode -eq 5))
}

# denied
# Reports that Windows may have refused the job for running as SYSTEM. Call it before `fail`; see net_retry.
function denied { bascule_mark 'denied' @() }

# name_of OBJECT
# Returns the name of a resource's type, group or node. Some builds give an object for these, and others a string.
function name_of($object) {
	if (($null -eq $object) -or ($object -is [string])) { [string]$object } else { [string]$object.Name }
}

# resource_row RESOURCE
# Returns the Name, Type, Group, Node and State of a cluster resource as strings. Its Object is only for cmdlets.
function resource_row($resource) {
	return @{ Name = [string]$resource.Name; Type = (name_of $resource.ResourceType)
		Group = (name_of $resource.OwnerGroup); Node = (name_of $resource.OwnerNode)
		State = [string]$resource.State; Object = $resource }
}

# cluster_resources [TYPES]
# Returns resource_row for the resources of these types, or for all.
function cluster_resources($types) {
	foreach ($resource in @(Get-ClusterResource)) {
		if (-not $types -or ($types -contains (name_of $resource.ResourceType))) {
			resource_row $resource
		}
	}
}

# group_type NAME
# Returns the type of a cluster group, such as Cluster, AvailableStorage or VirtualMachine. Their names are translated.
function group_type($name) { [string](Get-ClusterGroup -Name $name).GroupType }

# core_resources TYPE
# Returns the rows of that type in the cluster's own group.
function core_resources($type) {
	cluster_resources $type | Where-Object -FilterScript { (group_type $_.Group) -eq 'Cluster' }
}
