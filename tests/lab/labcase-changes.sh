# Lab cases (see labcase.sh): drills, and changes of the cluster file while the guest writes.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

drill_on_owner()
{
	owner=$(runs_on)
	drilled "$1" "${owner% }"
	counts "the guest writes after the drill $1"
}

guest_never_restarted()
{
	counts 'the guest still writes'
	is 'the guest never restarted' "$(nonce)" "$first_nonce"
}

case_live()
{
	drilled live "$at" --verbose
	says 'the drill follows the migration in libvirt' 'libvirt: downtime ' "$tmp/out"
	guest_never_restarted
}

case_partition() { drill_on_owner partition:storage; }

case_panic() { drill_on_owner reboot:panic; }

case_partition_heartbeat()
{
	drilled partition:heartbeat "$at"
	guest_never_restarted
	unharmed
}

# The nodes lose each other. The one with the guest is favoured.
case_split()
{
	guest_boot=$(on "$at" 'cat /proc/sys/kernel/random/boot_id')
	drilled partition:nodes "$peer"
	guest_never_restarted
	is 'nor did its node' "$(on "$at" 'cat /proc/sys/kernel/random/boot_id')" "$guest_boot"
}

case_add_vm()
{
	printf '%s\n' '' '[vm second]' 'lun = vm' 'address = 192.168.1.223' 'memory = 64 MiB' >>"$file"
	did 'a VM is added' cluster apply --yes
	wants 'it answers' 120 steady 192.168.1.223
	guest_never_restarted
	unharmed
}

case_add_node()
{
	printf '%s\n' '' '[node hv-3]' 'roles = hypervisor' 'nic.eth1 = enterprise 192.168.1.105/24 manage' \
		'nic.eth2 = enterprise 192.168.1.106/24 switch' 'nic.eth3 = heartbeat 10.10.10.103/24' \
		'nic.eth4 = storage 10.10.20.103/24' >>"$file"
	did 'a third machine comes up' lab up --nodes=3
	applies_as_forecast 'it is added to the running cluster'
	on hv-3 'crm_mon -1; findmnt -no FSTYPE /vm' >"$tmp/out"
	said 'it is a member' 'Online: \[ hv-1 hv-2 hv-3 \]'
	said 'it has mounted the LUN' gfs2
	guest_never_restarted
	is 'the other nodes have not restarted' "$(boots)" "$first_boots"
}

case_quorum_move()
{
	printf '%s\n' '' '[lun quorum2]' 'target = nas' 'number = 2' 'size = 64 MiB' 'use = quorum' >>"$file"
	sed -i 's/^lun = quorum$/lun = quorum2/' "$file"
	applies_as_forecast 'the quorum moves to a new LUN'
	guest_never_restarted
	on hv-1 'pgrep -a sbd' >"$tmp/out"
	is 'SBD watches one device' "$(grep -c 'sbd: watcher: /dev' "$tmp/out")" 1
}

# What the cases grow, add-vm and add-node have added is removed: give this one after any of them.
case_remove()
{
	sed -i -E 's/^\[(lun data|vm second|node hv-3)\]$/&\nstate = leaving/' "$file"
	did 'the file has something to remove' grep -q '^state = leaving' "$file"
	applies_as_forecast 'it is removed'
	on hv-1 'crm_mon -1 -r' >"$tmp/out"
	said 'two nodes are left' 'Online: \[ hv-1 hv-2 \]'
	is 'the cluster has nothing of it' "$(grep -c 'hv-3\|second\|-data' "$tmp/out")" 0
	guest_never_restarted
	unharmed
}

# votes NAME EXPECTED FLAG
votes()
{
	on hv-1 'corosync-quorumtool -s' >"$tmp/out"
	said "$1" "Expected votes: $2 "
	said 'the cluster is quorate' 'Quorate: Yes'
	is "its flags include $3" "$(grep -c "^Flags: .*$3" "$tmp/out")" 1
}

# The storage machine becomes the quorum device, fails, and is removed again.
case_quorum_device()
{
	sed -i 's/^\[quorum\]$/&\nvote = srv-clust/' "$file"
	applies_as_forecast 'a quorum device is added to the running cluster'
	did 'that leaves nothing to do' cluster check
	votes 'there are three votes' 3 Qdevice
	on srv-clust 'systemctl stop corosync-qnetd'
	run cluster check
	is 'a check reports that it is gone' "$code" 7
	said 'with the cause' 'corosync-qnetd does not respond'
	votes 'three votes are still expected' 3 Qdevice
	sed -i '/^vote = /d' "$file"
	did 'it is removed' cluster apply --yes --confirm=cluster-1
	votes 'there are two votes' 2 2Node
	guest_never_restarted
}

case_undo()
{
	did 'the last chapter is undone' cluster teardown --only=ha --yes
	is 'no node runs the VM' "$(runs_on)" ''
	did 'it is applied again' cluster apply --yes
	counts 'the guest writes again'
}
