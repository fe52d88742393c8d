# update, backup, placement wishes and apply --replace on the model of Windows. Sourced by winmodel.test, after
# winoperate.sh.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

# in_world EXPRESSION: its value in Python, where `machines` are those of the model by name
in_world()
{
	python3 -c 'import json, sys
machines = {m["Key"]: m for m in json.load(open(sys.argv[1]))["Machines"]}
print(*eval(sys.argv[2]))' "$world/world.json" "$1"
}

installs() { in_world '[u["Installs"] for n in ("hv-1", "hv-2") for u in machines[n]["Updates"]]'; }
installs_are() { [ "$(installs)" = "$1" ]; }
guest_boot() { in_world '[v["Nonce"] for m in machines.values() for v in m["Vms"]]'; }

update_offer()
{
	control offer hv-1 5000001 "$1"
	control offer hv-2 5000001 "$2"
}

update_rolls()
{
	update_offer fine fine
	for kind in hidden optional driver upgrade; do
		control offer hv-1 "$kind" "$kind"
	done
	boot=$(guest_boot)
	for cau in role run; do
		control cau $cau
		act update
		stops "beside Cluster-Aware Updating ($cau)" 'Cluster-Aware Updating is set up or running'
	done
	control cau off
	act update --dry-run
	good "a dry run lists the update alone" '1 update for hv-1, hv-2: Modelled update (KB5000001) KB5000001'
	"$BASCULE" update "$file" --world=lab --yes >"$tmp/out" 2>&1 &
	updater=$!
	eventually installs_are '1 0 0 0 0 0'
	kill -KILL $updater
	wait $updater 2>/dev/null
	act update
	good "update goes on after a kill" 'is continued.*Updated and restarted: hv-1, hv-2'
	is "each node was installed once, and the guest ran on" "$(installs) $(guest_boot)" "1 0 0 0 0 1 $boot"
	cluster_is "the VM is home" "Up Up Online hv-1"
	act update
	good "a second update has nothing to do" 'nothing to update'
}

update_fails()
{
	update_offer fails reverts
	act update
	[ "$code" = 1 ] && printed 'could not be installed on hv-1.*KB5000001): 0x80240022'
	judged "a failing update ends with 1, and is named"
	cluster_is "that node stays drained" "Paused Up Online hv-2"
	is "the other is untouched" "$(installs)" "0 0"
	status_is "an unfinished update" 7 'update is unfinished on hv-1'
	control offer hv-1 5000001 fine
	act update
	good "the same command finishes it, and names what Windows has rolled back" 'hv-2 still lacks'
}

update_backup()
{
	on hv-1 'Get-ClusterResource | % { Set-ClusterParameter -InputObject $_ -Name Token -Value '"$secret"' }'
	on hv-1 '$null = New-VM -Name "a/b" -MemoryStartupBytes 64MB -NoVHD'
	console backup --to="$tmp/one"
	good "backup"
	console backup --to="$tmp/two"
	did "two backups are identical" diff -r "$tmp/one" "$tmp/two"
	is "they hold no secret" "$(grep -rlFf "$tmp/canaries" "$tmp/one")" ""
	cat "$tmp/one/nodes/hv-1/vms/"*-*.txt "$tmp/one/nodes/hv-1/vms/seven.txt" \
		"$tmp/one/nodes/hv-2/"*.txt "$tmp/one/nodes/srv-clust/target.txt" >"$tmp/out"
	good "they have the VMs, the cluster, the features and the target" \
		'Name = a/b .*MemoryStartup = 536870912 .*witness = quorum .*feature Hyper-V .*nas: LUN 1 = C:'
	act move seven --to=hv-2
	console backup --to="$tmp/one"
	good "a VM's definition moves with it" 'removed nodes/hv-1/vms/seven.txt.*written nodes/hv-2/vms/seven.txt'
}

wishes_are()
{
	is "$1" "$(asked hv-1 '$g = Get-ClusterGroup seven
		$owners = (Get-ClusterOwnerNode -Group seven).OwnerNodes
		"$($g.AntiAffinityClassNames), $owners, $($g.OwnerNode)"')" "$2"
}

update_wishes()
{
	on hv-1 '(Get-ClusterGroup seven).AntiAffinityClassNames = "own"'
	sed -i 's/^\[vm seven\]/&\nprefer = hv-2\napart = web/' "$file"
	console apply --only=ha/role
	good "wishes are applied"
	wishes_are "they are set beside the owner's class, and move nothing" "own bascule-web, hv-2, hv-1"
	console apply --only=ha/role
	good "a second apply finds nothing to do" 'Nothing was changed'
	on hv-1 '(Get-Cluster).ClusterEnforcedAntiAffinity = 1'
	sed -i '/^prefer = /d' "$file"
	console apply --only=ha/role
	good "anti-affinity that the cluster would enforce is left out" 'ClusterEnforcedAntiAffinity'
	wishes_are "and so is a wish that is gone" "own, hv-1 hv-2, hv-1"
}

update_tied()
{
	control assign seven
	act drain hv-1
	stops "a VM with an assigned device needs its name" 'confirm=seven'
	cluster_is "and has not moved" "Up Up Online hv-1"
}

update_replace()
{
	console apply --replace=hv-2 --confirm=hv-2
	stops "a node that lives is not replaced" 'not dead'
	impatient
	control off hv-2
	eventually answers hv-1 '$n = Get-ClusterNode hv-2; "$($n.State) $($n.StatusInformation)"' 'Down Normal'
	status_is "a node has dropped out" 7 '"fenced":"hv-2","fenced_at":"20'
	control wipe hv-2
	control on hv-2
	console apply --replace=hv-2 --confirm=hv-2
	good "a wiped node is replaced" 'Evict a dead node'
	! grep -q '^changed.*Format' "$tmp/out"
	judged "nothing is formatted"
	console apply
	good "a second apply finds nothing to do" 'Nothing was changed'
	drill power
}

# PARTS chooses among the parts.
case_update()
{
	[ -f "$tmp/saved.whole" ] || { lab 2025 en && applies "the cluster is built" && save whole; }
	for part in ${PARTS:-rolls fails backup wishes tied replace}; do
		from whole
		eventually all_answer
		"update_$part"
	done
}

# EARLIER is a folder in which a release is built. Older ones lock themselves out of a domain controller of 2025.
case_upgrade()
{
	[ -x "${EARLIER-}/bascule" ] || { not_ok "EARLIER names the folder of a built release" && return; }
	lab 2022 en "1r $EARLIER/etc/hyperv-csv.ini
		d"
	for machine in srv-clust hv-1 hv-2; do control powershell $machine lenient; done
	run env BASCULE_DATADIR="$EARLIER" "$EARLIER/bascule" apply "$file" --world=lab --yes --secrets="$tmp/secrets"
	good "the release builds a cluster"
	for machine in srv-clust hv-1 hv-2; do control powershell $machine fine; done
	before="$(guest_boot) $(boots srv-clust hv-1 hv-2)"
	status_is "all is well before the upgrade" 0 '"name":"seven","state":"running"'
	applies_as_forecast "the upgrade"
	is "no VM and no machine has restarted" "$(guest_boot) $(boots srv-clust hv-1 hv-2)" "$before"
}
