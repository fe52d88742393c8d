function found_witness {
	$witness = (Get-ClusterQuorum).QuorumResource
	if ($witness -eq $null) {
		warn 'no-witness'
	} elseif ([string]$witness.State -ne 'Online') {
		warn 'witness-down' $witness.Name
	}
}

function Check {
	cluster_member
	if ([string](Get-Cluster).Name -ne $cluster_name) {
		fail 'other-cluster' $node_name (Get-Cluster).Name $cluster_name
	}
	$known = @(rows $nodes | ForEach-Object -Process { $_[0] })
	foreach ($other in @(Get-ClusterNode | Where-Object -FilterScript { $known -notcontains $_.Name })) {
		fail 'half' $other.Name
	}
	value 'node.member' 'yes'
	value 'node.has' ('|' + (@(if (hyperv_runs) { node_has }) -join '|'))
	$known = @(rows $vms | ForEach-Object -Process { $_[0] })
	foreach ($role in @(Get-ClusterGroup)) {
		if (([string]$role.GroupType -eq 'VirtualMachine') -and ($known -notcontains $role.Name)) {
			warn 'unknown-vm' $role.Name
		}
	}
	if ([string](Get-CimInstance -ClassName Win32_Service -Filter "Name = 'ClusSvc'").StartMode -ne 'Auto') {
		warn 'manual-start' $node_name
	}
	if (@(Get-ClusterNetwork | Where-Object -FilterScript { [int]$_.Role -band 1 }).Count -lt 2) {
		warn 'one-network'
	}
	found_witness
}
