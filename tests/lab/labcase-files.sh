# Lab cases (see labcase.sh): all that touches a VM's files, under AppArmor and KVM. The guests are tiny.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

# The firmware is emulated, and takes all of its node's processor. So one cheap command waits for it.
firmware_starts()
{
	on "$1" 'timeout 60 tail -F -n +1 /var/log/libvirt/qemu/fresh-console.log | grep -aq "BdsDxe: .*DVD-ROM"'
}

# A VHD from the admin host, UEFI, a TPM and an ISO image.
case_firmware()
{
	count_stop # the node has no time for that while it installs packages
	qemu-img create -q -f vpc "$tmp/fresh.vhd" 8M
	guest_add '[vm fresh]' 'install = /usr/lib/ipxe/ipxe.iso' 'disk = 8 MiB' "disk.old = admin:$tmp/fresh.vhd" \
		'memory = 128 MiB' 'firmware = uefi' 'tpm = yes' 'offline_action = off' 'vlan = 40'
	did 'an image is imported, and starts with UEFI and a TPM' cluster apply --yes
	firmware_node=$(guest_node fresh)
	wants 'the firmware looks at the CD drive' 1200 firmware_starts "$firmware_node"
	did 'AppArmor confines it' on "$firmware_node" 'virsh "suspend fresh; dominfo fresh" | grep -q enforcing'
	nothing_denied
	did 'each node has its VLAN' on hv-2 'ip -d link show type vlan | grep -A2 "master vlan40" | grep "id 40"'
	did 'and filters its tags' on "$firmware_node" 'nft list table bridge bascule && ls -d /sys/class/net/bvm*'
	did 'its variables and its TPM are on the LUN' \
		on hv-1 'test -s /vm/fresh/disk.nvram -a -s /vm/fresh/disk.tpmstate'
	did 'the VM is removed' cluster remove fresh --disks --yes --confirm=fresh
	count_start
	guest_never_restarted
}

# The storage server and a hypervisor each try the other's private address through the LAN, as a guest could.
case_closed()
{
	closed_try='python3 -c "import socket, sys
s = socket.socket()
s.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, b\"eth1\")
s.settimeout(8)
print(\"closed\" if s.connect_ex((sys.argv[1], int(sys.argv[2]))) == 11 else \"reached\")"'
	on hv-1 'ip route add 10.10.20.0/24 via 192.168.1.100 dev eth1 metric 9999'
	on srv-clust 'ip route add 10.10.10.101 via 192.168.1.101'
	closed_ports()
	{
		echo "$(on hv-1 "$closed_try 10.10.20.100 3260") $(on srv-clust "$closed_try 10.10.10.101 49152")"
	}
	is 'the LAN reaches neither the portal nor a migration port' "$(closed_ports)" 'closed closed'
	for node in srv-clust hv-1; do on $node 'nft delete table inet bascule'; done
	is 'without the filter it reaches both' "$(closed_ports)" 'reached reached'
	cluster status >"$tmp/out" 2>&1
	for node in srv-clust hv-1; do said "status names $node" "packet filter is not loaded on $node"; done
	for closed_verb in restart reload; do
		on srv-clust "systemctl $closed_verb nftables"
		wants "it is loaded after a $closed_verb of nftables" 60 on srv-clust \
			'systemctl -q is-active bascule-isolation && nft list table inet bascule >/dev/null'
	done
	did 'apply loads it again' cluster apply --yes --only=machines/isolation --nodes=hv-1
	is 'both are closed again' "$(closed_ports)" 'closed closed'
	guest_never_restarted
}

case_move_grow()
{
	printf '\n[lun spare]\ntarget = nas\nnumber = 8\nsize = 1 GiB\nuse = vm\n' >>"$file"
	seven_goes_to spare
	sed -i 's/^\[vm seven\]$/&\ndisk = 48 MiB/' "$file"
	did 'the VM moves to a new LUN, and grows' cluster apply --yes
	seven_is_in /vm-spare
	on "$(guest_node seven)" 'virsh domblkinfo seven vda' >"$tmp/out"
	said 'its disk has grown' 'Capacity: 50331648 '
	guest_never_restarted
}

case_restore()
{
	[ -n "${backup_after:-}" ] || backup_take
	count_stop
	count_judge
	: >"$tmp/numbers"
	did 'it is restored' cluster restore seven --from=lab --confirm=seven
	count_start
	counts 'the guest writes again'
	is 'it has every write from before the backup' "$(awk "/^N / && \$3 <= $backup_after" "$tmp/numbers")" ''
	did 'status is OK' cluster status
}

overlay_make()
{
	did 'virsh takes a snapshot' on "$at" 'virsh snapshot-create-as seven before --disk-only'
	counts 'the guest writes to the overlay'
}

case_overlay()
{
	overlay_make
	run cluster status
	said 'status is critical' 'CRITICAL.* writes to /vm[^ ]*/seven/disk.before'
	overlay_remedy=$(sed -n "s/.*Merge them on $at: //p" "$tmp/out" | head -n 1)
	run cluster drill power:lab --yes --node="$at"
	cat "$tmp/err" >>"$tmp/out"
	said 'a drill is refused' 'writes to the overlay'
	did 'the remedy works' lab ssh "$at" "${overlay_remedy:-false}"
	did 'status is OK again' cluster status
	did 'its processor is pinned' on "$at" 'virsh vcpupin seven 0 0'
	did 'the guest migrates all the same' cluster move seven --yes
	guest_never_restarted
	did 'it boots' cluster restart seven --yes --confirm=seven
	counts 'and has all its writes'
}

# It leaves a node off. Give this case last.
case_overlay_failover()
{
	overlay_make
	lab power "$at" off
	wants "$peer refuses the outdated disk" 900 on "$peer" 'cibadmin --query | grep -q "disk.before has newer data"'
	did 'no guest runs there' on "$peer" '! test -e /run/libvirt/qemu/seven.pid'
	did 'the overlay is merged' on "$peer" \
		'cd /vm/seven && qemu-img commit disk.before && rm disk.before && crm_resource --cleanup -r vm-seven'
	counts "the guest boots on $peer"
}
