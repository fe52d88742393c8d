# Cases of labcase.sh: virtual machines that are not the demo guest.
# shellcheck shell=sh disable=SC2016,SC2086,SC2154,SC2317

guest_add() { printf '%s\n' '' "$@" 'lun = vm' >>"$file"; }

guest_node() { on hv-1 "crm_resource --locate --quiet --resource vm-$1"; }

# A domain of the second node is taken over.
case_imported()
{
	on hv-2 'set -e; cd /srv; cp /vm/seven/kernel /vm/seven/initrd .; qemu-img create -q -f qcow2 disk.img 16M
		sed -e "s#/vm/seven#/srv#g; s#seven#old#g; s#\.222/#.223/#; s#\"raw\"#\"qcow2\"#; /<uuid/d; /<mac /d" \
			-e "s#<vcpu>#<description>mine</description>&#" /vm/seven/seven.xml >old.xml; virsh define old.xml'
	sed -i 's/^nic.eth4 = .*/&\nlink.vlan40 = vlan 40 eth2\nlink.dmz = bridge vlan40/' "$file"
	guest_add '[vm old]' 'domain = old' 'memory = 64 MiB' 'address = 192.168.1.223' 'cards = cluster-lan dmz' 'disk.data = 8 MiB'
	did 'the domain is taken over' cluster apply --yes
	did 'it moves live' cluster drill live --vm=old --yes
	on "$(guest_node old)" 'virsh desc old; virsh domblklist old; virsh domiflist old' >"$tmp/out"
	said 'with what was its own and what the file adds' 'mine .*/vm/old/disk.img .*disk.data.raw .*cluster-lan .*dmz'
	is 'libvirt has forgotten it; its old disk stays' "$(on hv-2 'ls /etc/libvirt/qemu/old.xml /srv/disk.img')" /srv/disk.img
	counts 'the demo guest goes on'
}

# A Debian of its own, from a VHDX and a VMDK, with a guest agent.
case_debian_guest()
{
	[ -s "$cases/debian/root.vmdk" ] || did 'its images are made' sh "$top_srcdir/tests/lab/debian-guest.sh" "$cases/debian" 192.168.1.224/24
	tar -C "$cases/debian" -cS . | lab ssh hv-2 'tar -C /srv -x --no-overwrite-dir'
	count_stop
	guest_add '[vm debian]' 'image = /srv/boot.vhdx' 'disk.root = /srv/root.vmdk' 'memory = 192 MiB' 'processors = 2' \
		'address = 192.168.1.224' 'offline_action = save'
	did 'it is converted, and answers' cluster apply --yes
	thawed() { on "$(guest_node debian)" "virsh qemu-agent-command debian '{\"execute\":\"guest-fsfreeze-status\"}'" | grep -q thawed; }
	wants 'so does its agent' 300 thawed
	for way in live quick; do
		from=$(guest_node debian)
		cluster drill $way --vm=debian --yes >"$tmp/out" 2>&1
		grep -i 'downtime was\|downtime of' "$tmp/out" | sed "s/^/# $way: /"
		is "$way: it has moved" "$(guest_node debian)" "$(other "$from")"
		wants "$way: it goes on" 300 thawed
	done
	is 'its file systems were frozen for the save' "$(on "$from" 'journalctl -t bascule-vm -o cat')" 'debian: its file systems are frozen'
	from=$(other "$from")
	on "$from" 'crm_resource --resource vm-debian --meta --set-parameter is-managed --parameter-value false; virsh shutdown debian'
	wants 'it has no power button, and shuts down by its agent' 300 on "$from" 'grep -q "shut down in order" /var/log/libvirt/qemu/debian-console.log'
	count_start
	counts 'the demo guest goes on'
}
