# Cases of labcase.sh: arrays with several iSCSI ports, and with attached LUNs. They start from bare machines, and
# use the helpers of labcase-servers.sh.
# shellcheck shell=sh disable=SC2016,SC2086,SC2154,SC2317

array_iqn=iqn.2026-11.lan.cluster

# array_file SCRIPT…: the tutorial's file without its domain and its target's settings, edited by sed
array_file()
{
	sed -e '/^\[domain\]/,/^netbios/d; s/^roles = dc storage/roles = storage/' \
		-e '/^\[target/,/^\[lun/{ /^node\|^iqn\|^portal\|^path\|^probe_via/d; }' \
		-e "$(printf '%s\n' "$@")" "$top_srcdir/etc/tutorial.ini" >"$file"
}

array_build()
{
	did 'apply builds the cluster' cluster apply --yes "$@"
	wants 'the cluster is whole' 900 whole
	before_case
}

array_unharmed()
{
	counts 'the guest writes'
	unharmed
	is 'the guest was not restarted' "$(nonce)" "$first_nonce"
	is 'no error has passed multipath' "$(on "$at" dmesg | grep -Ec 'I/O error, dev dm-|gfs2.*withdraw')" 0
}

# controller_commands NAME HOST: a target for both LUNs, with a port in each storage network
controller_commands()
{
	tpg=/iscsi/$array_iqn:$1/tpg1
	echo "/iscsi create $array_iqn:$1"
	echo "$tpg/luns create /backstores/fileio/vm lun=0"
	echo "$tpg/luns create /backstores/fileio/quorum lun=1"
	for subnet in 20 21; do echo "$tpg/portals create 10.10.$subnet.$2"; done
	for initiator in hv-1 hv-2 console; do echo "$tpg/acls create $array_iqn:$initiator"; done
}

# controller_b add|del: its addresses
controller_b() { on srv-clust "ip address $1 10.10.20.110/24 dev eth2 && ip address $1 10.10.21.110/24 dev eth3"; }

controller_b_fails()
{
	controller_b del
	wants 'its paths are given up' 120 paths_up 4
}

case_four_portals()
{
	from_bare
	iqns="$array_iqn:a $array_iqn:b"
	array_file "s/^kind = lio/kind = nas\ncache = safe\nprobe_via = hv-1\niqn = $iqns $iqns/" \
		'/^kind = nas/a portal = 10.10.20.100 10.10.20.110 10.10.21.100 10.10.21.110' \
		's/^nic.eth2 = storage 10.10.20\(.*\)/&\nnic.eth3 = storage-2 10.10.21\1/' \
		's/^nic.eth4 = storage 10.10.20\(.*\)/&\nnic.eth5 = storage-2 10.10.21\1/' \
		's,^\[network storage\],[network storage-2]\nuse = storage\nsubnet = 10.10.21.0/24\n\n&,'
	did 'the machines get their addresses' cluster apply --yes --only=machines
	controller_b add
	did 'the array is set up by hand' on srv-clust "echo 'set global auto_add_default_portal=false
		/backstores/fileio create vm /srv/vm.img 4G write_back=false
		/backstores/fileio create quorum /srv/quorum.img 64M write_back=false
		$(controller_commands a 100 && controller_commands b 110)
		exit' | tr -d '\t' | targetcli && mkdir -p \$(cat /sys/kernel/config/target/dbroot)/pr"
	array_build
	wants 'both LUNs have four paths' 120 paths_up 8
	pause_of controller_b_fails
	operate_ends 'status warns' 7 status
	said 'of the second controller' '10.10.21.110'
	controller_b add
	wants 'it is back' 300 paths_up 8
	pause_of path_pull storage
	operate_ends 'status warns' 7 status
	said 'of the NIC' '(eth4)'
	lab cut "$at" storage on
	wants 'it is back' 300 paths_up 8
	array_unharmed
}

# adapter_lose NODE head|tail: the kernel deletes the disks of its first or last adapter, as after dev_loss_tmo
adapter_lose()
{
	on "$1" 'host=$(grep -l virtio_scsi /sys/class/scsi_host/*/proc_name | '$2' -n 1)
		for disk in "${host%/*}"/device/target*/*/delete; do echo 1 >"$disk"; done'
}

adapters_scan() { on "$1" 'for scan in /sys/class/scsi_host/*/scan; do echo "- - -" >"$scan"; done'; }
array_is_away() { on "$at" 'attrd_updater -n bascule-lun-vm -Q' | grep -q 'value="0"'; }

# No checkpoint is kept, since it would lack the LUNs.
case_attached()
{
	export BASCULE_LAB_ARRAY="$tmp/array"
	mkdir "$BASCULE_LAB_ARRAY"
	truncate -s 4G "$BASCULE_LAB_ARRAY/5000000000ba5c00"
	truncate -s 64M "$BASCULE_LAB_ARRAY/5000000000ba5c01"
	from_bare
	array_file 's/^kind = lio/kind = attached\ncache = safe/; s/^number = /wwid = 5000000000ba5c0/'
	cluster apply --yes >"$tmp/out" 2>&1
	said 'the quorum LUN needs its name' 'confirm=quorum'
	did 'and is untouched' cmp -n 4194304 "$BASCULE_LAB_ARRAY/5000000000ba5c01" /dev/zero
	array_build --confirm=vm --confirm=quorum
	wants 'both LUNs have two paths' 120 paths_up 4
	pause_of adapter_lose "$at" head
	operate_ends 'status warns' 7 status
	said 'of that path' 'pci-.*-scsi-0:0:0:0'
	adapter_lose "$peer" head
	for node in $peer $at; do adapter_lose $node tail; done
	wants 'no node has a path' 120 array_is_away
	for node in $peer $at; do adapters_scan $node; done
	wants 'the paths are back' 300 paths_up 4
	array_unharmed
	wants 'the cluster is whole' 900 whole
	power_cut
	count_start
	counts 'the guest counts'
	for node in $peer $at; do
		is "$node has no iSCSI session" "$(on $node 'ls /sys/class/iscsi_session 2>/dev/null | wc -l')" 0
	done
}
