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
