# Cases of winmodel.test for the course: the command output in exercises/*/hyperv.txt is what the model prints.
# The cases course_letters and course_shared compare it; with GENERATE=1 they record it again.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

# Dates, disk identifiers and blank lines differ from one run to the next.
comparable() { sed -E 's/^[A-Za-z]+day, .*/DATE/; s/[0-9A-Fa-f]{32}/ID/; s/ +$//; /^$/d' "$1"; }

# recorded EXERCISE [BLOCK]: runs the commands of that block, by default "look", in the present state
recorded()
{
	set -- "$(echo "$top_srcdir"/exercises/*-"$1"/hyperv.txt)" "== ${2-look}" "$1"
	inside=
	while IFS= read -r line; do
		case $inside$line in
		"$2") inside=y ;;
		y==*) inside= ;;
		yhv-[12]\$\ * | ysrv-clust\$\ *)
			printf '%s\n' "$line"
			asked "${line%%\$ *}" "${line#*\$ }" | sed 's/\x1b\[0m//g; s/ *$//; /^$/d; /^ *+ source:/d'
			continue
			;;
		y*) continue ;;
		esac
		printf '%s\n' "$line"
	done <"$1" >"$tmp/recorded"
	grep -qx "$2" "$1" || not_ok "$3 has a block $2"
	[ -z "${GENERATE-}" ] || cp "$tmp/recorded" "$1"
	is "$3: ${2#== }" "$(comparable "$tmp/recorded")" "$(comparable "$1")"
}

# planted EXERCISE: the commands of its block "fault"
planted()
{
	sed -n '/^== fault/,/^== [^f]/{/^==/!p}' "$top_srcdir"/exercises/*-"$1"/hyperv.txt >"$tmp/planted"
	while IFS= read -r line; do
		on "${line%%\$ *}" "${line#*\$ }"
	done <"$tmp/planted"
}

disconnect()
{
	on "$1" 'Get-IscsiSession | Unregister-IscsiSession; Get-IscsiTarget | Disconnect-IscsiTarget -Confirm:$false'
}

# hv-1 is switched off, and hv-2 has noticed.
without_first()
{
	on hv-1 '$c = Get-Cluster; $c.SameSubnetThreshold = 2; $c.ResiliencyDefaultPeriod = 0'
	control off hv-1
	eventually answers hv-2 '(Get-ClusterNode hv-1).State' Down
}

course_storage()
{
	from all
	disconnect hv-2
	save apart
	on srv-clust 'Set-IscsiServerTarget nas -InitiatorIds ("console", "hv-1", "hv2" |
		% { "IQN:iqn.2026-11.lan.cluster:$_" })'
	recorded acl
	from apart
	on hv-2 'Stop-Service MSiSCSI'
	recorded acl 'look daemon'
	from apart
	control pull hv-2 storage
	recorded acl 'look network'
	control plug hv-2 storage
}

# mapped NAME SIZE: one more LUN on the target
mapped()
{
	on srv-clust "\$p = 'C:\\iSCSI\\$1.vhdx'; if (!(Test-Path \$p)) { New-IscsiVirtualDisk \$p -Size $2 }
		Add-IscsiVirtualDiskTargetMapping nas \$p"
}

course_numbers()
{
	from all
	mapped data 8GB
	on hv-1 'Update-HostStorageCache; Set-Disk 3 -IsOffline $false; Set-Disk 3 -IsReadOnly $false
		Initialize-Disk 3; Set-Disk 3 -IsOffline $true'
	on srv-clust 'Remove-IscsiVirtualDiskTargetMapping nas C:\iSCSI\data.vhdx'
	mapped logs 2GB
	on hv-2 Update-HostStorageCache
	mapped data 8GB
	on hv-2 Update-HostStorageCache
	recorded numbers 'look new-lun'
	on hv-1 Update-HostStorageCache
	recorded numbers
}

course_stopped()
{
	from all
	on hv-2 'Suspend-ClusterNode hv-2'
	without_first
	recorded paused
	from all
	on hv-1 'Stop-ClusterGroup seven'
	without_first
	recorded paused 'look offline'
}

course_members()
{
	from all
	for id in look backup whatif votes restored killed plug second cold; do
		recorded "$id"
	done
	recorded ways solve
	from all
	recorded memory solve
	from all
	planted clock
	recorded clock
	recorded warnings
	from all
	on srv-clust 'Remove-ADComputer hv-2 -Confirm:$false'
	recorded clock 'look account'
	from all
	planted switch
	recorded switch
	from all
	on hv-1 'New-VMSwitch test -SwitchType Internal; Connect-VMNetworkAdapter seven test'
	recorded switch 'look test-bridge'
}

course_autostart()
{
	script='C:\scripts\after-updates.ps1'
	from all
	planted autostart
	eventually answers hv-2 '@(Get-WinEvent *VMMS-Admin).Count' 1
	on hv-2 "mkdir C:\\scripts; Set-Content $script 'Update-HostStorageCache', 'w32tm /resync'"
	recorded autostart
	on hv-2 "Set-VM seven -AutomaticStartAction Nothing; Set-Content $script 'w32tm /resync', 'Get-VM | Start-VM'"
	recorded autostart 'look script'
}

course_settings()
{
	from all
	on hv-1 '(Get-Cluster).ResiliencyDefaultPeriod = 30; Move-ClusterGroup "Cluster Group" -Node hv-2'
	for id in look plug second; do
		recorded "$id" 'look short'
	done
	recorded votes 'look owner'
}

second_is() { eventually answers hv-1 '(Get-ClusterNode hv-2).State' "$1"; }

# The cluster gives up on a node at once, and the events of its installation are an hour old.
an_hour_later()
{
	from all
	for machine in srv-clust hv-1 hv-2; do on $machine 'Set-Date -Adjust 1:00:00'; done
	on hv-1 '$c = Get-Cluster; $c.SameSubnetThreshold = 2; $c.ResiliencyDefaultPeriod = 0'
}

course_dropout()
{
	an_hour_later
	for network in heartbeat enterprise; do control pull hv-2 $network; done
	second_is Down
	for network in heartbeat enterprise; do control plug hv-2 $network; done
	second_is Up
	recorded dropout
	an_hour_later
	control off hv-2
	second_is Down
	control on hv-2
	second_is Up
	recorded dropout 'look power'
	an_hour_later
	on hv-2 '$s = Get-CimInstance Win32_Service -Filter "Name = '\''ClusSvc'\''"
		[Diagnostics.Process]::GetProcessById([int]$s.ProcessId).Kill()'
	second_is Down
	recorded dropout 'look service'
}

course_volume()
{
	from all
	recorded volume
	recorded volume solve
	is "seven has moved alone, and reaches the disk directly" \
		"$(places) $(asked hv-2 '(Get-ClusterSharedVolumeState).StateInfo -join " "')" \
		"hv-2 hv-1 hv-1 Direct Direct"
	from all
	on hv-1 'Suspend-ClusterNode hv-1 -Drain -Wait'
	recorded volume 'look owner'
	from all
	control pull hv-2 storage
	recorded volume 'look detour'
	recorded redirected
	control plug hv-2 storage
	from all
	on hv-1 'Suspend-ClusterResource -Name vm -RedirectedAccess -Force'
	recorded redirected 'look request'
	from all
	disconnect hv-2
	recorded redirected 'look session'
}

course_witness()
{
	from all
	recorded majority
	control pull srv-clust enterprise
	eventually answers hv-1 '(Get-ClusterQuorum).QuorumResource.State' Failed
	recorded witness
	control plug srv-clust enterprise
	from all
	on hv-1 'Set-ClusterQuorum -NoWitness'
	recorded witness 'look none'
	from all
	on hv-2 'Stop-ClusterNode hv-2'
	recorded witness 'look node'
	from all
	on hv-1 'mkdir C:\witness; New-SmbShare -Name witness -Path C:\witness -FullAccess "CLUSTER\cluster-1$"
		(Get-ClusterQuorum).QuorumResource | Set-ClusterParameter -Name SharePath -Value \\hv-1\witness'
	recorded majority 'look on-node'
}

# First hv-1 is off. Then it runs, but hv-2 reaches neither it nor the witness.
course_unclean()
{
	from all
	on hv-1 '(Get-Cluster).SameSubnetThreshold = 2'
	control off hv-1
	eventually answers hv-2 '(Get-ClusterNode hv-1).StatusInformation' Isolated
	recorded unclean 'look isolated'
	from all
	on hv-1 '$c = Get-Cluster; $c.SameSubnetThreshold = 2; $c.ResiliencyDefaultPeriod = 0'
	control part hv-2 hv-1 heartbeat
	control part hv-2 hv-1 enterprise
	control part hv-2 srv-clust enterprise
	second_is Down
	recorded unclean
}

case_course_letters()
{
	lab 2025 en
	applies "the tutorial's cluster"
	save all
	course_members
	course_autostart
	course_settings
	course_dropout
	course_storage
	course_numbers
	course_stopped
}

case_course_shared()
{
	shared_cluster
	save all
	course_volume
	course_witness
	course_unclean
}
