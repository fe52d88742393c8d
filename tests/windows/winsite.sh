# Cases of winmodel.test on networks: etc/hyperv-servers.ini, and servers on which the owner has set something up.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

site_lab()
{
	lab "$1" en "1r $top_srcdir/etc/hyperv-servers.ini
		d"
}

site_cluster()
{
	[ ! -f "$tmp/saved.site" ] || return 0
	site_lab 2025
	applies "a team, VLANs and two storage paths, from bare machines"
	ran_as_listed
	save site
}

# parts_run STAGE PREFIX PART…: runs the functions PREFIX_PART, each from that stage. PARTS chooses among them.
parts_run()
{
	parts_stage=$1 parts_prefix=$2
	shift 2
	for part in ${PARTS:-$*}; do
		from "$parts_stage"
		"${parts_prefix}_$part"
	done
}

vm_states()
{
	in_world 'sorted(v["Name"] + ":" + v["State"] for m in machines.values() for v in m["Vms"] if not v["Foreign"])'
}

vms_are() { [ "$(vm_states)" = "$1" ]; }

site_settings()
{
	is "each NIC of a VM has its own static MAC address" \
		"$(in_world '[len({a for m in machines.values() for v in m["Vms"] for a in v["Macs"].values()})]')" 3
	is "the VLANs of the host and of a VM" "$(asked hv-1 '(Get-VMNetworkAdapter -ManagementOS) +
		(Get-VMNetworkAdapter eight) | % { (Get-VMNetworkAdapterVlan -VMNetworkAdapter $_).AccessVlanId }' |
		xargs)" "0 10 11 0 40"
	is "live migration prefers its network" "$(asked hv-1 '$type = Get-ClusterResourceType "Virtual Machine"
		$id = (Get-ClusterParameter -InputObject $type MigrationNetworkOrder).Value
		(Get-ClusterNetwork | ? Id -eq $id).Address')" 10.10.11.0
	control tpm eight hv-1
	console doctor --answers="$tmp/answers"
	is "doctor compares them with the model" "$(grep ", expected '" "$tmp/out"
		grep -c '^mpio-one-disk\|^key-protector\|AccessVlanId\|ValidRegistryValues' "$tmp/answers")" 4
	control frame hv-2 1514
	console check --only=machines/links --nodes=hv-1
	stops "a switch port without jumbo frames" 'packets of 9000 bytes do not get from hv-1 to 10.10.11.102'
	sed -i 's/^mtu = .*/mtu = 1500/' "$file"
	console apply --only=machines/mtu --nodes=hv-1
	stops "no NIC restarts under a VM" 'runs on hv-1, whose network interfaces must restart'
	sed -i 's/^nic.Ethernet 4 =/link.san = bridge "Ethernet 4"\nnic.san =/' "$file"
	console apply --only=machines/bonds --nodes=hv-1
	stops "no NIC of a running cluster joins a switch" 'the cluster uses Ethernet 4 of hv-1'
}

site_cables()
{
	boot=$(guest_boot)
	for cable in hv-1: 'hv-1: 2' 'hv-1: 3' 'hv-1: 4' hv-2: 'hv-2: 2' 'hv-2: 3' 'hv-2: 4' \
		srv-clust: 'srv-clust: 2' 'srv-clust: 3'; do
		control pull "${cable%:*}" "Ethernet${cable#*:}"
		control later 300
		console status --json
		[ "$code" = 7 ] && vms_are 'eight:Running seven:Running' && ! printed '"id":"\(lun\|redirected\|node-\)'
		judged "without ${cable%:*} Ethernet${cable#*:} the VMs run, and status warns"
		control plug "${cable%:*}" "Ethernet${cable#*:}"
	done
	is "no VM has restarted" "$(guest_boot)" "$boot"
	status_is "all is well again" 0 ''
}

site_chap()
{
	set -- --only=target/access,initiator/connect
	sed -i 's/^portal = .*/&\nchap_user = cluster/' "$file"
	console check "$@"
	stops "a session without CHAP" 'lacks the CHAP login'
	console apply "$@"
	good "CHAP is added"
	console check "$@" --secrets="$tmp/secrets"
	good "the same password is OK"
	sed -i "s/^chap.nas = .*/&x/" "$tmp/secrets"
	console check "$@" --secrets="$tmp/secrets"
	stops "a changed password is noticed" 'CHAP login provided is not the one'
	console apply "$@"
	good "and applied" 'Drain hv-2 and restart it'
	control reset hv-2
	is "both sessions return with it" "$(asked hv-2 '@(Get-IscsiSession).Count')" 2
	sed -i "s/^chap.nas = .*/chap.nas = $secret/" "$tmp/secrets"
	canaries
}

# A real guest answers ping, and knows nothing of the demo guest's numbered writes.
site_image()
{
	sed -i 's/^# image/image/' "$file"
	console drill live
	[ "$code" = 0 ] && printed PASSED && ! printed 'confirmed write'
	judged "the first drill passes on a VM from an image"
}

site_undo()
{
	console teardown --confirm=vm --confirm=seven --confirm=eight --confirm=srv-clust --confirm=cluster-1
	good "all is taken back"
	is "the address is on its NIC again" "$(managed_on)" Ethernet
}

case_site()
{
	site_cluster
	parts_run site site settings cables chap image undo
}

# The second portal is on the LAN, since the tutorial's machines have one storage NIC.
case_second_path()
{
	start whole --verbose
	boot=$(guest_boot)
	sed -i 's/^portal = .*/& 192.168.1.100/' "$file"
	console apply --only=machines/packages,target/access,initiator/service,initiator/connect
	good "a running cluster gets MPIO"
	is "with two sessions, and its VM runs on" "$(asked hv-1 '@(Get-IscsiSession).Count') $(guest_boot)" "2 $boot"
}

case_arrays()
{
	wwid=600c0ff000123456000000000000000
	lab 2025 en "s/^kind = windows/kind = attached/; s/^number = /wwid = $wwid/
		/^\[target/,/^\[lun/{ /^node\|^iqn\|^portal\|^path\|^probe_via/d; }
		s/^nic.Ethernet 4 = storage 10.10.20.10\(.*\)/&\nnic.Ethernet 5 = storage 10.10.20.11\1/"
	for node in hv-1 hv-2; do
		control attach $node ${wwid}0 $((40 << 30)) 2
		control attach $node ${wwid}1 $((1 << 30)) 2
	done
	strict
	console apply
	stops "an empty attached LUN needs its name" 'confirm=quorum'
	console apply --confirm=vm --confirm=quorum
	good "a cluster on attached LUNs"
	is "it runs its VM" "$(vm_states)" seven:Running
	console apply
	good "a second apply finds nothing to do" 'Nothing was changed'
	applies_after_failover
	status_is "it has two paths" 0 '"paths_up":2'
	control attach hv-2 ${wwid}0 0 1
	status_is "one is lost" 7 'from hv-2 to the LUN vm: only 1 of 2'
	control attach hv-2 ${wwid}0 0 2

	iqn=iqn.2026-11.lan.cluster
	control box san 10.10.20.50 $iqn:a 0 $((40 << 30))
	for port in 51:b 52:a 53:b; do control port san "10.10.20.${port%:*}" "$iqn:${port#*:}"; done
	printf '%s\n' '[target san]' 'kind = nas' "iqn = $iqn:a $iqn:b $iqn:a $iqn:b" 'probe_via = hv-1' \
		'portal = 10.10.20.50 10.10.20.51 10.10.20.52 10.10.20.53' \
		'[lun pool]' 'target = san' 'number = 0' 'size = 40 GiB' 'csv = yes' >>"$file"
	applies "four portals with two IQNs"
	applies_after_failover
	for port in 51 53; do control port san 10.10.20.$port closed; done
	status_is "a controller is lost" 7 'only 4 of 8 are up. Lost: 10.10.20.51 (Ethernet 4), [0-9.]* (Ethernet 5)'
}

case_site_runbook()
{
	site_lab 2025
	runbook_type
}

managed_on() { asked hv-1 '(Get-NetIPAddress 192.168.1.101).InterfaceAlias'; }
switch_apply() { console apply --only=machines/address,machines/bonds,hypervisors/switch --nodes=hv-1 "$@"; }

# owned_file LINE…: hv-1 has these lines in place of its link and nic lines, and hv-2 has one NIC
owned_file()
{
	printf '%s\n' "$@" >"$tmp/lines"
	sed -i -e '/^mtu/d; /^\[node hv-/,/^$/{ /^link\|^nic/d; }' -e "/^\[node hv-1/r $tmp/lines" \
		-e '/^\[node hv-2/a nic.Ethernet = enterprise 192.168.1.102/24 manage' "$file"
}

owned_lan='enterprise 192.168.1.101/24 manage'

owned_switch()
{
	owned_file "nic.Ethernet = $owned_lan"
	on hv-1 'New-VMSwitch cluster-lan -SwitchType Internal'
	switch_apply
	stops "a switch that is not external" 'cluster-lan on hv-1 is of the type Internal'
	on hv-1 'Remove-VMSwitch cluster-lan -Force
		New-VMSwitch cluster-lan -NetAdapterName "Ethernet 2" -AllowManagementOS $false'
	switch_apply
	good "the owner's switch is used as it is" 'Nothing was changed'
	console teardown --only=hypervisors/switch --nodes=hv-1
	is "undo leaves it, and no address has moved" "$(asked hv-1 '(Get-VMSwitch).Name') $(managed_on)" \
		'cluster-lan Ethernet'
	owned_file "nic.Ethernet = $owned_lan" 'nic.Ethernet 2 = enterprise 192.168.1.103/24 switch'
	switch_apply
	stops "an address for its NIC" 'Ethernet 2 of hv-1 belongs to the virtual switch cluster-lan'
	owned_file "nic.Ethernet 3 = $owned_lan"
	switch_apply
	stops "an address that another NIC has" '192.168.1.101 on Ethernet, not on Ethernet 3'
}

owned_team()
{
	on hv-1 'Set-NetFirewallRule OpenSSH-Server-In-TCP -Profile Any
		New-VMSwitch "Our team" -NetAdapterName Ethernet, "Ethernet 2" -EnableEmbeddedTeaming $true'
	switch_apply
	stops "a NIC of another team" 'belongs to the virtual switch Our team'
	owned_file "nic.vEthernet (Our team) = $owned_lan"
	switch_apply
	stops "a switch on a host adapter" 'is a host adapter of another switch'
	sed -i 's/^switch = .*/switch = Our team/' "$file"
	owned_file "nic.vEthernet (Our team) = $owned_lan" 'link.beat = vlan 10 "Our team"' \
		'nic.beat = enterprise 192.168.1.111/24'
	switch_apply
	good "the owner's team is used, and gets a host adapter"
	sed -i 's/vlan 10 "/vlan 12 "/' "$file"
	switch_apply
	stops "a host adapter in another VLAN" 'beat exists on hv-1, but on the switch Our team with VLAN 10'
}

owned_vms_only()
{
	owned_file "nic.Ethernet = $owned_lan" 'nic.Ethernet 2 = enterprise switch'
	switch_apply
	is "a NIC without an address gets no host adapter" \
		"$code $(asked hv-1 '(Get-VMSwitch).AllowManagementOS')" '0 False'
}

owned_refusals()
{
	control version hv-1 6.3.9600
	console apply --only=machines/reach
	stops "a team on 2012 R2" 'needs Switch Embedded Teaming'
	control version hv-1 10.0.26100
	control deny srv-clust JumboPacket
	console check --only=machines/mtu --nodes=srv-clust
	stops "a driver without jumbo frames" 'does not offer the MTU 9000'
	on hv-1 'New-NetIPAddress 192.168.1.77 -InterfaceAlias "Ethernet 2" -PrefixLength 24'
	switch_apply --dry-run
	printed 'would lose its address 192.168.1.77'
	judged "a dry run shows a refusal"
	switch_apply
	stops "a team would take an address" 'would lose its address 192.168.1.77'
	on hv-1 'New-VMSwitch cluster-lan -NetAdapterName "Ethernet 2" -AllowManagementOS $false'
	switch_apply
	stops "a switch with other NICs" 'exists on hv-1, but without Ethernet'
	on hv-1 'New-VM dc2 -NoVHD; Start-VM dc2'
	spoil 010-machines/20-identity/hyperv.ps1 '$a function Check { end_with 7 }\nfunction Apply { reboot }'
	console apply --only=machines/identity --nodes=hv-1
	stops "a restart under a local VM" 'confirm=dc2'
}

owned_removals()
{
	sed -i 's/^gateway = .*/gateway = 192.168.1.2/' "$file"
	console apply --only=machines/address --nodes=srv-clust --dry-run
	good "a dry run names the gateway that goes" 'replaces its default gateway 192.168.1.1 with'
}

owned_links()
{
	owned_file "nic.Ethernet = $owned_lan" 'link.beat = vlan 10 absent' 'nic.beat = enterprise 192.168.1.111/24'
	switch_apply
	stops "a host adapter without its switch" 'hv-1 has no virtual switch absent'
	owned_file 'link.cluster-lan = bridge "Ethernet 2"' "nic.cluster-lan = $owned_lan"
	switch_apply
	stops "its address on a NIC outside the switch" '192.168.1.101/24 on Ethernet, not on vEthernet'
	owned_file "nic.Ethernet = $owned_lan" 'nic.Ethernet 3 = enterprise switch'
	switch_apply
	stops "a NIC for VMs that has an address" 'would lose its address 10.10.20.101'
	owned_file "nic.Ethernet = $owned_lan" 'link.cluster-lan = bridge "Ethernet 2"'
	spoil 010-machines/25-bonds/hyperv.ps1 's/{ rollback_confirm }/{ }/'
	switch_apply
	stops "a change whose timer still runs" 'never confirmed'
	BASCULE_DATADIR=$top_srcdir
	switch_apply
	good "the next run confirms it"
}

# The switch ports do not carry VLAN 99.
owned_lockout()
{
	owned_file 'link.cluster-lan = bond Ethernet "Ethernet 2"' 'link.lan = vlan 99 cluster-lan' \
		"nic.lan = $owned_lan"
	spoil 010-machines/25-bonds/hyperv.ps1 's/rollback_arm 240/rollback_arm 10/'
	switch_apply
	stops "a team that locks the admin host out is rolled back" 'rolled back automatically'
	is "with the address and its gateway" \
		"$(managed_on) $(asked hv-1 '"$((Get-NetRoute).NextHop) $(@(Get-VMSwitch).Count)"')" \
			'Ethernet 192.168.1.1 0'
}

owned_failure()
{
	owned_file 'link.cluster-lan = bond Ethernet "Ethernet 2"' "nic.cluster-lan = $owned_lan"
	control lbfo hv-1 0 1
	switch_apply
	stops "an LBFO team" 'belongs to the LBFO team'
	control lbfo hv-1
	control deny hv-1 Add-VMNetworkAdapter
	switch_apply
	stops "a failed change shows the message" 'rolled back. Windows reported: Access is denied'
	is "and is taken back at once" "$(managed_on) $(in_world '["rollback" in machines["hv-1"]["Tasks"]]')" \
		'Ethernet False'
	control allow hv-1
	control costs real
	switch_apply
	good "a team whose links take seconds"
}

has_adapter() { grep -q '"Vlan": 99' "$world/world.json" && [ -n "$(find "$world/disks" -name 'adapter-lan')" ]; }

owned_restart()
{
	owned_file 'link.cluster-lan = bond Ethernet "Ethernet 2"' 'link.lan = vlan 99 cluster-lan' \
		"nic.lan = $owned_lan"
	spoil 010-machines/25-bonds/hyperv.ps1 's/rollback_arm 240/rollback_arm 9000/'
	# Once it is back, the run must not lock itself out again.
	(eventually has_adapter && control deny hv-1 New-VMSwitch && control reset hv-1) &
	switch_apply
	wait $!
	is "a restart rolls a lock-out back" "$(managed_on)" Ethernet
}

case_owned()
{
	if [ ! -f "$tmp/saved.roles" ]; then
		site_lab 2025
		console apply --only=machines/identity,machines/address,machines/networks,machines/packages
		good "servers with Hyper-V"
		save roles
	fi
	parts_run roles owned switch team vms_only refusals removals links lockout failure restart
}

case_soak()
{
	site_cluster
	from site
	did "random commands and failures break no promise" \
		python3 "$top_srcdir/tests/windows/winsoak.py" "$file" "$world" "${BASCULE_TEST_SEED-1}" "${STEPS-200}"
}
