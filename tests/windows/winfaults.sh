# Faults planted on the model of Windows. Each begins from machines that were saved on the way of a good run.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154

# stages [strict]: the good run. The site becomes strict before the join, since the case `session` needs one without
# other disks. The owner's disk leaves the numbers 1 and 2 to the LUNs.
stages()
{
	save bare
	spoil 020-domain/hyperv.ps1 '/^\t*reboot$/d'
	console apply --only=machines,domain/create
	stops "no reboot after the promotion, which the next run makes up for" \
		'FAILED srv-clust Create the domain.* check still fails'
	is "Netlogon admits new logins meanwhile" "$(asked srv-clust '"$((Get-Service Netlogon).Status)"')" Running
	BASCULE_DATADIR=$top_srcdir
	console apply --only=machines,domain/create,domain/password,domain/dns,domain/accounts
	good "a domain without members"
	save accounts
	[ $# = 0 ] || strict 8
	for stage in initiator luns; do
		console apply --through=$stage
		good "through $stage"
		save $stage
	done
	applies "to a virtual machine that runs"
	[ $# = 0 ] || system_install
	save whole
}

faults_domain()
{
	from accounts
	on srv-clust 'New-ADComputer -Name hv-1'
	control creator hv-1 somebody
	console apply --only=domain/accounts
	stops "an account made by another" 'hv-1.* by S-1-5-21'

	from accounts
	on srv-clust 'New-ADComputer -Name hv-2 -Enabled $false'
	console apply --only=domain/accounts
	stops "a node's account that is disabled" 'hv-2.* disabled'

	from accounts
	echo 'domain.admin = Not.the.0ne' | (umask 077 && cat >"$tmp/wrong")
	run "$BASCULE" apply "$file" --world=lab --only=domain/join --yes --secrets="$tmp/wrong"
	stops "a wrong password" 'password is incorrect'

	from accounts
	spoil 020-domain/40-join/hyperv.ps1 '/^\t*reboot$/d'
	console apply --only=domain/join
	stops "no reboot after the join" 'hv-1 has joined the domain'

	from accounts
	spoil 020-domain/40-join/hyperv.ps1 '/-ServerAddresses $controllers/d; /domain_route/d; s/-ge 600/-ge 0/'
	console apply --only=domain/join
	stops "a join before the name server is set" 'could not be contacted'

	from accounts
	on hv-1 'Set-Date -Adjust ([TimeSpan]::FromHours(2))'
	console check --only=machines/time
	stops "a clock that is wrong" 'hv-1.* 7[0-9][0-9][0-9] s'
	on srv-clust 'Remove-DnsServerResourceRecord -ZoneName cluster.lan -Name hv-2 -RRType A -Force'
	console check --only=domain/dns
	stops "a node without its record" 'hv-2.* 192.168.1.102'
	on hv-2 'Set-DnsClient -InterfaceAlias "Ethernet 4" -RegisterThisConnectionsAddress $true'
	console check --only=machines/address
	stops "the storage card in DNS" 'Ethernet 4.*10.10.20.102'
	control deny hv-1 Get-NetFirewallRule
	console check --only=machines/networks -v
	stops "a read that is refused is not 'nothing there'" 'Access is denied'
}

faults_disks()
{
	from initiator
	control reservations srv-clust ignored
	console apply --only=target,luns/format
	stops "the console tries reservations" 'vm does not support reservations (RESERVE failed)'
	is "before any format: only the owner's disk has one" "$(grep -c '"Style": "GPT"' "$world/world.json")" 1

	from initiator
	on hv-2 'Set-Disk -Number 1 -IsOffline $false'
	console apply --only=luns
	stops "a disk that is online on the other node" 'vm is in use'
	on hv-1 'Set-Disk -Number 1 -IsOffline $false'
	is "by hand that is an accident" "$(accidents | grep -c 'online on hv-1 and hv-2')" 1

	from initiator
	sed -i 's/^letter = V/letter = Z/' "$file"
	on hv-1 'Set-Disk -Number 2 -IsOffline $false; Set-Disk -Number 2 -IsReadOnly $false; Initialize-Disk -Number 2
		New-Partition -DiskNumber 2 -UseMaximumSize -DriveLetter Z'
	console apply --only=luns/format
	stops "a letter that is taken" 'letter Z for vm is already in use'

	from initiator
	echo data | dd of="$world/disks/srv-clust/iscsi/vm.vhdx" conv=notrunc 2>/dev/null
	console apply --only=luns/format
	stops "data on a LUN" 'data without a partition table'
	console apply --only=luns/format --confirm=vm
	good "with its name typed it is formatted"

	from initiator
	control deny hv-1 Format-Volume
	console apply --only=luns/format
	stops "a format that is cut short" 'Access is denied'
	control allow hv-1
	console check --only=luns/format
	stops "half a format is known as begun, not as foreign" 'formatting of vm was interrupted'
	console apply --only=luns/format --confirm=vm
	good "and it is finished" ' 1 changed'
	console apply --only=luns/quorum
	control reservations srv-clust ignored
	console apply --through=luns
	stops "a target that forgets reservations" 'vm does not support reservations'

	from initiator
	control deny hv-1 Get-IscsiSession
	console check --only=initiator/connect -v
	stops "sessions that may not be read" 'Access is denied'
	on hv-2 'iscsicli.exe NodeName iqn.2026-11.lan.other:stranger'
	console check --only=luns/strangers
	stops "a stranger at the target" 'other:stranger has a session'

	from luns
	on hv-2 'Disconnect-IscsiTarget -SessionIdentifier (Get-IscsiSession).SessionIdentifier -Confirm:$false'
	console check --only=luns/identity
	stops "a LUN that one node does not see" 'hv-2.* vm ([0-9a-f]*) was not found'
	control snapshot srv-clust
	console check --only=luns/identity
	stops "a snapshot beside its LUN" 'is a copy of vm'
}

faults_forming()
{
	from luns
	on hv-2 '[Microsoft.Win32.Registry]::SetValue("HKEY_LOCAL_MACHINE\SYSTEM\CurrentControlSet\Control\Lsa", "DisableDomainCreds", 1)'
	console apply --only=domain/logon
	stops "a policy against tasks with a password" 'policy on hv-2 forbids scheduled tasks'

	from luns
	spoil 080-validation/60-windows/step.ini '/^net = yes/d'
	console apply --through=validation
	stops "no identity for a step that reaches others" "administrative privileges on the server 'hv-2'"

	from luns
	control processor hv-2 AuthenticAMD EPYC
	console apply --through=cluster
	stops "processors of two makers" 'Windows does not support this cluster'
	is "no cluster is formed then" "$(asked hv-1 '(Get-Service ClusSvc).Status')" Stopped
	console report
	printed 'Test-Cluster.*Processor Manufacturers'
	judged "the report has the test that failed"

	from luns
	on srv-clust 'New-ADComputer -Name cluster-1'
	console apply --through=validation
	console apply --only=cluster/create --nodes=hv-1
	stops "an enabled account of the cluster's name" 'enabled account cluster-1'
}

faults_cluster()
{
	from whole
	on hv-2 'Remove-VMSwitch -Name cluster-lan -Force; New-VMSwitch -Name Cluster-LAN -NetAdapterName "Ethernet 2" -AllowManagementOS $true'
	console drill live
	stops "another switch name, before a migration" 'seven cannot migrate to hv-2.*cluster-lan'
	console apply --only=machines/address,hypervisors/switch
	stops "another switch name, in an apply" 'named Cluster-LAN, not cluster-lan'

	from whole
	on hv-1 'Set-VMDvdDrive -VMName seven -Path C:\setup.iso'
	console drill live
	stops "an image in the DVD drive" 'setup.iso is in its DVD drive'
	on hv-1 'Set-VMDvdDrive -VMName seven -Path $null; Stop-ClusterGroup -Name seven'
	control processor hv-2 GenuineIntel older
	console check --only=vm/define
	stops "processors of two ages" 'different CPUs'

	from whole
	spoil lib/lun.ps1 '/^function lun_disk/a\	Set-Disk -Number 1 -IsOffline $false'
	console check --only=luns/identity -v
	stops "a clustered disk is touched" 'disk that is clustered'

	from whole
	on hv-1 'Set-ClusterQuorum -NoWitness; Add-ClusterSharedVolume -Name quorum'
	console apply --only=cluster/quorum
	stops "the witness on a shared volume" 'quorum is a Cluster Shared Volume'
	on hv-1 'Get-ClusterNetwork | % { $_.Role = 1 }'
	console check --only=cluster/address
	stops "the cluster talks on the storage network" 'Cluster Network 3'
	control deny hv-2 Get-ClusterResource
	control deny hv-1 Get-ClusterResource
	console check --only=cluster/storage
	[ "$code" = 4 ]
	judged "stops: a cluster that may not be read could not be told"

	from whole
	printf '[vm eight]\nlun = vm\nmemory = 512 MiB\naddress = 192.168.1.223\n' >>"$file"
	console apply
	stops "two virtual machines on one disk" 'give each VM a LUN of its own'

	from whole
	on hv-1 '(Get-Cluster).QuarantineThreshold = 1; (Get-Cluster).SameSubnetThreshold = 1'
	on hv-2 'Stop-Service -Name ClusSvc'
	eventually answers hv-1 '(Get-ClusterNode hv-2).StatusInformation' Isolated
	console check --only=cluster/create
	stops "a node that is isolated" 'hv-2 is in the Isolated state.* 240 s'
	control later 240
	eventually answers hv-1 '(Get-ClusterNode hv-2).StatusInformation' Quarantined
	console check --only=cluster/create
	stops "a node in quarantine" 'hv-2 is quarantined.*ClearQuarantine'
}

# Machines that are not as the setup program leaves them, and are put right.
traps()
{
	from bare
	sed -i 's|^subnet = 10.10.10.0/24|&\ngateway = 10.10.10.1|' "$file"
	on hv-1 'New-NetIPAddress -InterfaceAlias "Ethernet 3" -IPAddress 10.10.10.101 -PrefixLength 16 -DefaultGateway 10.10.10.9'
	console apply --only=machines/address,machines/identity
	good "a former gateway is not in the way"
	on hv-1 'Install-WindowsFeature -Name Hyper-V'
	console apply --through=machines
	good "a feature that waits for its reboot gets it"
	is "members of a domain answer pings" "$(asked hv-1 '(Get-NetFirewallRule FPS-ICMP4-ERQ-In-NoScope).Enabled')" True

	from accounts
	sed -i 's/^kind = windows/&\nchap_user = nodes/' "$file"
	console apply --only=target,initiator/service,initiator/connect
	on hv-1 'Unregister-IscsiSession -SessionIdentifier (Get-IscsiSession).SessionIdentifier; Set-Date -Adjust ([TimeSpan]::FromSeconds(20))'
	console apply --only=initiator/connect
	console check --only=initiator/reboot --nodes=hv-1
	stops "a clock that was set is no reboot" 'to do *hv-1 Test LUNs after a reboot'
	console apply --through=initiator
	good "a login that is made to last keeps its secret"
}

# mistake NAME STAGE FILE SED-SCRIPT THROUGH WORDS: the good run would not survive this mistake in a script
mistake()
{
	from "$2"
	spoil "$3" "$4"
	console apply --through="$5" -v
	stops "$1" "$6"
}

mistakes()
{
	mistake "a disk named by its number" initiator 060-luns/30-reservation/hyperv.ps1 's/-Disk $which/-Disk 1/' luns 'No disk has the identifier'
	mistake "a property that portals lack" initiator 040-target/20-access/hyperv.ps1 's/IPEndpoint.Address/IPAddress/' target "property 'IPAddress'"
	mistake "a target without its IQN" accounts 040-target/20-access/hyperv.ps1 's/-TargetIqn $target_iqn/-TargetIqn iqn.2026-11.lan.other:x/' target 'target nas'
	mistake "a raw disk is cleared" initiator lib/format.ps1 \
		"s/(disk_style \$disk) -ne 'RAW'/\$true/" luns 'not been initialized'
	mistake "a disk that stays read-only" initiator lib/lun.ps1 '/-IsReadOnly $false/d' luns 'read only'
	mistake "a disk that stays offline" initiator lib/lun.ps1 '/-IsOffline $false/d' luns 'disk is offline'

	from bare
	spoil 010-machines/20-identity/hyperv.ps1 '/^\t*reboot$/d'
	console apply --only=machines/identity
	stops "no reboot after a new name" 'hv-1 takes effect at the next boot'
}
