# Lab cases (see labcase.sh): VLANs, and the migration network.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

# The demo guest cannot tag. So a network namespace shares the guest's side of the tap $tap, and is in VLAN 40 there.
trunk_script='set -e
	ip netns add trunk
	ip link add trunk up type veth peer name eth0 netns trunk
	ip -n trunk link set eth0 up
	ip -n trunk link add link eth0 name tagged up type vlan id 40
	ip -n trunk address add 192.168.1.226/24 dev tagged
	tc qdisc add dev trunk clsact
	tc qdisc add dev $tap clsact
	tc filter add dev trunk ingress protocol 802.1q matchall action mirred ingress redirect dev $tap
	tc filter add dev $tap egress protocol 802.1q matchall action mirred egress redirect dev trunk'

# NODE
trunk_attach()
{
	did "seven has a trunk on $1" on "$1" \
		"tap=\$(virsh domiflist seven | grep -o 'vnet[0-9]*') && { $trunk_script; }"
}

# NODE WHERE
trunk_reaches() { wants "the trunk reaches eight $2" 600 on "$1" 'ip netns exec trunk fping -q 192.168.1.225'; }

# The nodes cannot ping a guest in a VLAN, which ha/start demands of the demo guest. So Pacemaker is asked directly.
case_trunk()
{
	guest_add '[vm eight]' 'memory = 64 MiB' 'address = 192.168.1.225' 'offline_action = off' \
		'vlan = 40' 'trunk = no'
	did 'a VM on a VLAN is added' cluster apply --yes --only=machines/identity,service/agents,vm,ha/role
	did 'it starts' on "$at" \
		'crm_resource --resource vm-eight --meta --set-parameter target-role --parameter-value Started'
	wants 'the cluster has started it' 600 on "$at" 'crm_mon -1 | grep -q "vm-eight.*Started"'
	trunk_other=$(guest_node eight)
	trunk_attach "$at"
	trunk_reaches "$at" "on $trunk_other, from $at"
	is 'the LAN does not' "$(on srv-clust 'fping -u -r 1 192.168.1.225')" 192.168.1.225
	did 'the trunk migrates' cluster move seven --to="$peer" --yes
	trunk_attach "$peer"
	trunk_reaches "$peer" "on $trunk_other, from $peer"
	did 'the other VM migrates' cluster move eight --to="$(other "$trunk_other")" --yes
	trunk_reaches "$peer" 'after that'
	for node in hv-1 hv-2; do on $node 'ip netns delete trunk'; done
	did 'it is removed' cluster remove eight --disks --yes --confirm=eight
	guest_never_restarted
}

# At 10 Mbit/s, the copy keeps the storage link busy for longer than the watchdog's time-out.
case_storage_migration()
{
	for node in hv-1 hv-2; do
		did "the storage link of $node is slow" on $node 'ethtool -s eth4 speed 10 duplex full &&
			tc qdisc replace dev eth4 root tbf rate 10mbit burst 32k latency 200ms'
	done
	sed -i 's/^use = storage$/&\nmigration = yes/' "$file"
	did 'migration takes the storage network' \
		cluster apply --yes --only=machines/isolation,service/agents,validation/ports,cluster/capacity
	is "the guest's memory is filled" \
		"$(on "$at" "$fill_memory \$(cat /run/libvirt/qemu/seven.pid) 64" | grep -c '^[1-9]')" 1
	storage_bytes() { on "$peer" 'cat /sys/class/net/eth4/statistics/rx_bytes'; }
	storage_before=$(storage_bytes)
	did 'the guest migrates' cluster move seven --to="$peer" --yes
	said 'its preview has named the network and the time' 'over the network storage, where a full copy'
	is 'over 15 MiB have taken that network' "$((($(storage_bytes) - storage_before) >> 20 > 15))" 1
	is 'it has not needed the fallback' "$(on "$at" 'journalctl -t bascule-vm' | grep -c 'migration network')" 0
	guest_never_restarted
	unharmed
	for node in hv-1 hv-2; do on $node 'tc qdisc delete dev eth4 root; ethtool -s eth4 speed 1000'; done
	did 'the links are fast again' cluster apply --yes --only=cluster/capacity
}

# The LAN, and two storage paths. At first without what earlier releases did not give such a site.
two_networks_file()
{
	DOMAIN=none lab_tutorial | sed \
		-e '/^\[network heartbeat\]/,/^$/c [network storage-2]\nuse = storage\nsubnet = 10.10.21.0/24\n' \
		-e '/^nic.eth2 = enterprise/d; /^nic.eth3 = heartbeat/d; /^nic.eth1 = .*10[12]\/24/s/manage/switch/' \
		-e 's/^nic.eth4 = storage 10.10.20\(.*\)/&\nnic.eth5 = storage-2 10.10.21\1/' \
		-e 's/^nic.eth2 = storage 10.10.20\(.*\)/&\nnic.eth3 = storage-2 10.10.21\1/' \
		-e 's/^portal = .*/& 10.10.21.100/; s/^\[cluster\]$/&\ntunnel = no\nisolate = no/'
}

# NODE COMMAND: in a namespace whose frames enter the bridge by a tap, as a guest's do.
as_guest() { on "$1" "ip netns exec guest $2"; }

guest_side='ip netns add guest && systemd-run -q --unit=guest-side python3 -IS -c "
import fcntl, os, select, struct
taps = [os.open(\"/dev/net/tun\", os.O_RDWR) for _ in range(2)]
for tap, name in zip(taps, (b\"outer\", b\"inner\")):
    fcntl.ioctl(tap, 0x400454CA, struct.pack(\"16sH\", name, 0x1002))
while True:
    for tap in select.select(taps, [], [])[0]:
        try:
            os.write(taps[tap == taps[0]], os.read(tap, 9000))
        except OSError:
            pass" && until ip link set inner netns guest 2>/dev/null; do sleep 0.5; done &&
	ip link set outer master cluster-lan up && ip -n guest link set inner up &&
	ip -n guest address add 192.168.1.230/24 dev inner'

# FROM-NODE ADDRESS PORT: prints open, refused or silent.
guest_connects()
{
	as_guest "$1" "timeout 5 bash -c ': <>/dev/tcp/$2/$3 && echo open' 2>&1" >"$tmp/connects"
	grep -o -m 1 'open\|refused' "$tmp/connects" || echo silent
}

address_of() { echo "192.168.1.10${1#hv-}"; }
links_up() { [ "$(on "$1" 'corosync-cfgtool -n' | grep -c 'LINK:.* connected')" = "$2" ]; }

case_two_networks()
{
	own_cluster two-networks two_networks_file
	did "$at has a second guest" on "$at" "$guest_side"
	is "it reaches DLM and the migration ports of $peer" \
		"$(guest_connects "$at" "$(address_of "$peer")" 21064 | sed s/open/refused/) $(
		guest_connects "$at" "$(address_of "$peer")" 49200)" 'refused refused'
	sed -i '/^tunnel = no/d; /^isolate = no/d' "$file"
	did 'apply gives the running cluster the rest' cluster apply --yes
	wants 'it has two links' 60 links_up "$at" 2
	for node in hv-1 hv-2; do
		is "the guest reaches SSH on $node, but neither DLM nor a migration" "$(
			for port in 22 21064 49200; do guest_connects "$at" "$(address_of $node)" $port; done | xargs
		)" 'open silent silent'
	done
	peer_mac=$(on "$peer" 'cat /sys/class/net/cluster-lan/address')
	# It takes the address of its node for one packet, and leaves ARP alone.
	as_guest "$at" "ip address add $(address_of "$at")/32 dev inner; ip netns exec guest sh -c '
		echo 8 >/proc/sys/net/ipv4/conf/all/arp_ignore
		ip route add $(address_of "$peer") dev inner src $(address_of "$at")
		ip neighbour replace $(address_of "$peer") dev inner lladdr $peer_mac'"
	guest_connects "$at" "$(address_of "$peer")" 21064 >/dev/null
	is "a packet in its node's name is dropped" \
		"$(on "$at" 'nft list table bridge bascule-lan' | grep -c 'counter packets [1-9]')" 1
	on "$at" 'systemctl stop guest-side; ip netns delete guest'
	count_start "$peer"
	lab cut "$at" enterprise off
	tell "$at has lost the LAN"
	wants 'one link is left' 120 links_up "$at" 1
	for node in hv-1 hv-2; do
		did "$node takes a lock of GFS2" on $node 'timeout 60 sh -c "date >>/vm/.lan-cut && sync -f /vm"'
	done
	wants "the guest has migrated to $peer through the tunnel" 900 moved_to "$peer"
	counts 'it goes on'
	lab cut "$at" enterprise on
	wants 'both links are back' 120 links_up "$at" 2
	on "$peer" 'rm /vm/.lan-cut'
	unharmed
	is 'the guest was not restarted' "$(nonce)" "$first_nonce"
}

path_off() { lab cut "$peer" storage-2 off; }

# After two-networks.
case_path_before_release()
{
	short_token
	before_release 'a path is pulled' path_off
	for node in hv-1 hv-2; do lab cut $node storage-2 on; done
	wants 'all paths are back' 120 paths_up 4
}

# After two-networks. The last node has no storage, and an administrator restarts multipathd.
case_multipathd_restart()
{
	lab power "$peer" off
	wants "$at runs alone" 300 alone_is "$at" alone
	lone_boot=$(boot_of "$at")
	count_start "$at"
	for network in storage storage-2; do lab cut "$at" $network off; done
	wants 'no path is left' 120 paths_up 0
	did 'multipathd is restarted' on "$at" 'systemctl restart multipathd'
	lone_end=$(($(now) + 45))
	lone_is_over() { [ "$(now)" -ge "$lone_end" ] || [ "$(boot_of "$at")" != "$lone_boot" ]; }
	until_so 90 lone_is_over
	is 'its guest has stayed connected' \
		"$(on "$at" 'fping -a 192.168.1.222; ls /run/bascule/reserved/cut')" 192.168.1.222
	for network in storage storage-2; do lab cut "$at" $network on; done
	lab power "$peer" on
	counts 'the guest goes on'
	is 'neither it nor its node has restarted' "$(nonce) $(boot_of "$at")" "$first_nonce $lone_boot"
	count_start
	pair_is_back
}
