# What others have met on real servers; docs/dev/winmodel.md has the sources. Sourced by winmodel.test.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

# 2022 with the firewall rule of Microsoft's installer.
reported_build()
{
	lab 2022 en
	for node in srv-clust hv-1 hv-2; do
		on $node 'Set-NetFirewallRule OpenSSH-Server-In-TCP -Profile Private'
	done
	control reading young-domain
	console apply --through=cluster
	good "a network that is Public after each boot, a young domain, and calls that must not overlap"
	run "$BASCULE" apply "$file" --world=lab --only=vm,ha --yes
	good "the VM's role needs no password"
	ran_as_listed
	save reported
}

reported_role()
{
	on hv-1 'Remove-ClusterGroup seven -RemoveResources -Force'
	control reading role-needs-logon
	run "$BASCULE" apply "$file" --world=lab --only=ha/role --yes
	stops "a cluster that refuses SYSTEM needs the password" "'domain.admin' was not provided"
	control deny hv-1 Add-ClusterVirtualMachineRole
	console apply --only=ha/role
	stops "a role that is refused to the administrator too" 'could not make seven highly available'
	control allow hv-1
	console apply --only=ha/role
	good "the second try has the password" ' 1 changed'
}

is_shutting_down() { grep -q '"ShutsDown": true' "$world/world.json"; }

reported_guests()
{
	control guest seven booting
	act stop seven
	is "a booting guest is asked again" "$code $(vm_states)$(accidents)" '0 seven:Off'
	from reported
	control guest seven slow
	{ eventually is_shutting_down && control guest seven fine; } &
	act restart seven
	wait $!
	[ "$code" = 0 ] && ! printed 'turned off' && [ -z "$(accidents)" ]
	judged "restart waits for a slow guest"
	edit 'vm seven' shutdown_timeout 10
	control guest seven deaf
	act restart seven
	good "and reports that it has turned a deaf one off" 'seven did not shut down in time'
	act stop seven
	is "stop saves it" "$code $(vm_states)$(accidents)" '0 seven:Saved'
}

reported_status()
{
	control s2d
	status_is "healthy Storage Spaces Direct" 0 ''
	control reading plain-strings
	status_is "resources whose type and group are strings" 0 '"name":"seven","state":"running"'
	control replica seven extended 3
	status_is "a broken extended replica" 7 'health Critical'
	control s2d repairs
	status_is "a virtual disk in repair" 7 InService
}

# The model's counters grow at fixed rates.
reported_load()
{
	console status --load --json
	is "the load of a VM, its node and a LUN" "$(grep '"event":"status"' "$tmp/out" | jq -c '[
		(.vms[0] | .load.disk_bytes_per_s / 300000, .load.network_bytes_per_s / 4000,
			.memory / .load.memory_bytes, (.disks, .nics | length)),
		(.nodes[0].load | length), .luns[0].load.latency_us / 1000 | round]')" '[1,1,4,1,1,4,2]'
	control guest seven crashed
	status_is "a lost heartbeat is no warning at first" 0 '"agent":false'
}

reported_moves()
{
	control deny hv-1 Move-ClusterVirtualMachineRole
	control deny hv-2 Move-ClusterVirtualMachineRole
	act move seven --to=hv-2
	stops "a refused live migration names the quick one" "'seven' -Node hv-2 -MigrationType Quick"
	control gpu seven
	act drain hv-1
	stops "a VM with a GPU partition needs its name" 'confirm=seven'
}

reported_login()
{
	control domain-login hv-2
	console check --only=machines/reach
	[ "$code" = 0 ] && printed 'logs in to hv-2 as CLUSTER' && ! printed 'logs in to hv-1'
	judged "check warns of a domain account"
	control reading plain-strings
	adopted
	says "and so does adopt" 'a domain account' "$tmp/prepared"
}

# Without its witness, neither node has quorum alone.
reported_stopped()
{
	on hv-1 'Set-ClusterQuorum -NoWitness; Stop-Service ClusSvc'
	on hv-2 'Stop-Service ClusSvc'
	console apply --only=cluster/create
	good "nodes that take turns still start a stopped cluster"
}

case_reported()
{
	reported_build
	parts_run reported reported role guests status load moves login stopped
}
