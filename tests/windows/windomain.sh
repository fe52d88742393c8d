# A case of winmodel.test: the hypervisors join a domain that the cluster file does not describe.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

# NAME: the creator and OU of that computer account, and whether it is enabled
account()
{
	tr -d ' \n"' <"$world/world.json" |
		sed -n "s/.*{Name:$1,Owner:[^,]*,Creator:\([^,]*\),Ou:\([^:]*\),Guid:[^,]*,Enabled:/\1 \2 /Ip" |
		cut -d '}' -f 1
}

existing_lockout()
{
	control policy closed
	(patience_s=300 && eventually grep -q 'has closed SSH' "$world/log" && control later 900) &
	console apply --only=domain -v
	wait $!
	stops "a join that closes SSH is rolled back" 'has left cluster.lan again.*rolled back automatically'
	stops "and is not tried on the other node" 'not tried: hv-. stopped answering'
	is "both answer, outside the domain" \
		"$(for node in hv-1 hv-2; do asked $node '(Get-CimInstance Win32_ComputerSystem).PartOfDomain'; done)" \
		"$(printf 'False\nFalse')"
	control policy open
}

case_existing()
{
	ou=OU=Nodes,DC=cluster,DC=lan
	lab 2022 fr
	console apply --through=machines
	console apply --only=domain/create
	good "the site has a domain"
	on srv-clust 'New-ADComputer -Name hv-2'
	control delegate svc-join $ou
	sed -i -e 's/^roles = dc /roles = /; /^netbios/d' \
		-e "/^\[domain\]/a mode = existing\nuser = svc-join\nou = $ou\nservers = 192.168.1.77" "$file"
	console apply --only=domain --nodes=hv-1
	stops "wrong DNS servers" 'keeps its previous ones'
	sed -i 's/^servers = .*/servers = 192.168.1.100/' "$file"
	console apply --only=domain --nodes=hv-2
	stops "a name in use" 'already has a computer account hv-2'
	on srv-clust 'Remove-ADComputer -Identity hv-2 -Confirm:$false'
	existing_lockout
	sed -i '/^\[domain\]/a production = corp.test' "$file"
	console apply --through=cluster
	good "the delegated account builds the cluster"
	console check --only=validation/domains
	good "a production domain that DNS does not know" 'cannot resolve the production domain corp.test'
	is "$setting: and made the accounts in its OU" "$(account hv-1), $(account hv-2)" \
		"svc-join $ou true, svc-join $ou true"
	console apply --through=cluster
	good "a second apply finds nothing to do" 'Nothing was changed'
	impatient
	control off hv-2
	eventually answers hv-1 '$n = Get-ClusterNode hv-2; "$($n.State) $($n.StatusInformation)"' 'Down Normal'
	control wipe hv-2
	control on hv-2
	console apply --replace=hv-2 --confirm=hv-2
	good "a dead node is replaced, with its account"
	console teardown --confirm=vm --confirm=quorum --confirm=seven --confirm=srv-clust --confirm=cluster-1 \
		--only=domain,hypervisors,target,initiator,luns,service,validation,cluster,vm,ha
	good "undo" 'account hv-1 is still in the domain'
	is "$setting: deletes no account" "$(account hv-1 | wc -w) $(account cluster-1 | wc -w)" '3 2'
	canaries
}
