# Cases about what real Windows does: a real session, records of real servers, and each reading of the sources.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154

# start STAGE APPLY-OPTION: machines at that stage of an earlier case, or built up to it
start()
{
	if [ -f "$tmp/saved.$1" ]; then
		from "$1"
		return
	fi
	if [ -f "$tmp/saved.bare" ]; then from bare; else lab 2025 en && save bare; fi
	[ "$1" != bare ] || return 0
	console apply "$2"
	good "up to the stage $1"
	save "$1"
}

# disagreements RECORD MODEL'S-RECORD: the answers of a server that the model does not give to the same question
disagreements()
{
	awk -F '\t' '/^#/ || $1 == "windows-build" { next }
		NR == FNR { asked[$1]; given[$0]; next }
		($1 in asked) && !($0 in given)' "$2" "$1"
}

# On a finished cluster. BASCULE_TEST_ANSWERS names a record of real servers.
records()
{
	console doctor --answers="$tmp/answers"
	is "doctor finds the shapes of members.tsv on the model" "$(grep ", expected '" "$tmp/out")" ""
	printf '%s\t%s\n' ClusterNode.State ClusterNodeState ClusterResourceState.Online 2 \
		WT_Session.InitiatorIQN String node-state Up cluster-disk-id True vm-id True >"$tmp/some"
	is "its record has properties, enums and answers" "$(grep -cxFf "$tmp/some" "$tmp/answers")" 6
	is "and no name, address or secret" \
		"$(grep -iE "hv-|srv-|cluster[-.](1|lan)|seven|[0-9]\.[0-9]|$secret" "$tmp/answers")" ""
	sed 's/^\(WT_Session.InitiatorIQN	\).*/\1missing/' "$tmp/answers" >"$tmp/other"
	is "a record that differs from the model is found out" "$(disagreements "$tmp/other" "$tmp/answers")" \
		'WT_Session.InitiatorIQN	missing'
	[ -z "${BASCULE_TEST_ANSWERS-}" ] ||
		is "the model agrees with the record" "$(disagreements "$BASCULE_TEST_ANSWERS" "$tmp/answers" 2>&1)" ""
}

case_session()
{
	start accounts --only=machines,domain/create,domain/password,domain/dns,domain/accounts
	sed -i '/^\[node hv-2\]/a iqn = iqn.1991-05.com.microsoft:hv-2' "$file"
	console apply --only=initiator/service --nodes=hv-2
	console apply --through=domain
	good "members of a domain"
	console check --only=initiator/service --nodes=hv-2
	good "an initiator keeps its name when it joins"
	control reading share-rights
	control reading disks-come-online
	control reading no-gateway-needed
	: >"$world/trainee" # logins by password, which may reach other machines
	while IFS='	' read -r node command words; do
		case $node in '#'*) continue ;; esac
		got=$(asked "$node" "\$global:ErrorActionPreference = 'Stop'; try { @(& { $command }) -join ' ' }
			catch { '' + \$_.CategoryInfo.Category + ': ' + \$_.FullyQualifiedErrorId.Split(',')[0] }")
		[ "$got" = "$words" ] || echo "$command: $got"
	done <"$top_srcdir/tests/windows/winsession.txt" >"$tmp/differs"
	rm "$world/trainee"
	is "a real session gives the same answers on the model" "$(cat "$tmp/differs")" ""
}

# Bad input is refused in chapter 1, before any change.
case_refusals()
{
	start bare
	control version srv-clust 6.1.7601
	control parked hv-1 other-1
	console apply --only=machines/reach
	stops "an unsupported version of Windows" 'srv-clust runs .* 6.1.7601'
	stops "a parked foreign cluster" 'stopped cluster (other-1).*Clear-ClusterNode'

	console apply --through=machines
	is "and no machine is changed" "$code $(grep -c '^changed' "$tmp/out")" "4 0"

	from bare
	control clone hv-2 hv-1
	console apply --through=machines
	stops "two clones with one SID" 'hv-[12] and hv-[12] have the same machine SID'
	is "and no machine is changed" "$(grep -c '^changed' "$tmp/out")" 0
	run "$BASCULE" doctor --answers="$tmp/none"
	is "doctor --answers needs a cluster file" "$code" 2
}

# Machines that are not as in the example.
case_machines()
{
	start bare
	sed -i '/^gateway/d' "$file"
	console plan
	good "plan asks for a gateway" "has no gateway"
	control lease hv-1 192.168.1.254 192.168.1.253
	control pull hv-2 heartbeat
	console apply --only=machines/address
	stops "a NIC without a link" 'FAILED hv-2.*Ethernet 3'
	is "a lease becomes static, with its gateway and DNS server" "$(asked hv-1 '"$((Get-NetRoute).NextHop)" +
		" $((Get-NetIPAddress 192.168.1.101).PrefixOrigin)" +
		" $((Get-DnsClientServerAddress Ethernet).ServerAddresses)"')" \
		'192.168.1.254 Manual 192.168.1.253'
	control plug hv-2 heartbeat
	control removed hv-2 Hyper-V
	console apply --only=machines/identity,machines/address,machines/packages --nodes=hv-2
	stops "a feature without its files" 'files of the feature Hyper-V were removed'
	control reading second-restart
	console apply --only=machines/identity,machines/address,machines/packages --nodes=hv-1
	good "a feature that restarts the machine twice is waited for"
	control deny hv-1 iscsicli.exe
	sed -i '/^\[node hv-1\]/a iqn = iqn.2026-01.lan.cluster:other' "$file"
	console apply --only=machines/networks,initiator/service --nodes=hv-1
	stops "a program that fails" 'iscsicli.exe NodeName .*exit code 5'
}

# The scripts work under the other reading of each source, and an unreadable verdict is unknown.
case_readings()
{
	start luns --through=luns
	control reading no-icons
	control reading no-last-word
	console apply --through=validation
	stops "a verdict that cannot be read" 'result of Test-Cluster is unknown.*validation.htm.accepted'

	from luns
	for name in approved-words no-icons core-address missing-disks bare-mappings; do
		control reading "$name"
	done
	sed -i '/^gateway/d; s|^subnet = 10.10.10.0/24|&\ngateway = 10.10.10.1|' "$file"
	on hv-1 'Remove-NetRoute 0.0.0.0/0 -Confirm:$false'
	console apply --through=validation
	console apply --only=cluster/create --nodes=hv-1
	stops "no gateway for the cluster's address" 'ClusterAndClient network'
	sed -i 's|^subnet = 192.168.1.0/24|&\ngateway = 192.168.1.1|' "$file"
	applies "the other readings, and a second network with a gateway"
}

# With Windows' own timers the node is only isolated: its VM is paused, and goes on once the service is back.
case_isolated()
{
	start whole --verbose
	drill service:killed
	is "the VM of an isolated node is paused" "$(grep -c '^ok *downtime was [1-9]' "$tmp/out")" 1
	is "a cluster with a witness gets no warning" "$(grep -c 'no witness' "$tmp/out")" 0
}

# A second controller that has a storage NIC too.
case_controllers()
{
	lab 2022 en '$a [node dc-2]\nroles = dc\nnic.Ethernet = enterprise 192.168.1.99/24 manage
		$a nic.Ethernet 2 = storage 10.10.20.99/24'
	console apply --through=domain
	good "two controllers"
	is "the second one publishes only its management address" "$(asked dc-2 \
		'"$((Get-DnsServerResourceRecord cluster.lan -Name dc-2 -RRType A).RecordData.IPv4Address)"')" \
		192.168.1.99
	console check --through=domain
	good "and nothing is left to do"
}
