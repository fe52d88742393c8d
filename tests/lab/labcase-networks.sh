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
