# A lab case (see labcase.sh): docs/update.md, from Debian 12 to 13 under a guest that writes.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

debian_is_off() { lab status | grep -q "^$1 .* off"; }

# Prints the major release of each hypervisor.
debian_releases() { for node in hv-1 hv-2; do on $node 'cut -d. -f1 /etc/debian_version'; done | xargs; }

# A new disk on the other image stands in for the installer.
debian_reinstall()
{
	did "$1 is drained" cluster drain "$1" --yes
	sed -n 's/.*Measured/# &/p' "$tmp/out"
	on "$1" 'systemctl poweroff'
	wants "$1 is off" 600 debian_is_off "$1"
	debian_machine=$XDG_STATE_HOME/bascule/lab/$1
	rm "$debian_machine/disk.qcow2" "$debian_machine/id"
	cp "$images/bascule/lab/newest13" "$debian_machine/image"
	qemu-img create -q -f qcow2 -F raw -b "$images/bascule/lab/$(cat "$debian_machine/image")/base.img" \
		"$debian_machine/disk.qcow2"
	did "$1 boots Debian 13" lab up
	did "$1 is replaced" cluster apply --yes --replace="$1" --confirm="$1"
	wants 'the cluster is whole' 600 whole
	guest_never_restarted
}

# Both kernels append to one file and create files in one folder, at the same time and under one lock.
debian_share_gfs2()
{
	debian_writer='import fcntl, os, sys
for n in range(200):
    with open("/vm/mixed/count", "a+") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        file.seek(0)
        print(len(file.readlines()) + 1, file=file)
    os.mknod(f"/vm/mixed/{os.uname().nodename}.{n}")'
	on hv-1 'mkdir /vm/mixed'
	on hv-1 "python3 -c '$debian_writer'" &
	on hv-2 "python3 -c '$debian_writer'"
	wait $!
	for node in hv-1 hv-2; do
		is "$node, on $(on $node 'uname -r'), sees all that both have written" \
			"$(on $node 'seq 400 | cmp - /vm/mixed/count && ls /vm/mixed | wc -l')" 401
	done
}

# The old kernel replays the journal of the new one.
debian_cut_new_node()
{
	on "$peer" 'echo confirmed >/vm/mixed/last && sync /vm/mixed/last /vm/mixed'
	lab power "$peer" off
	wants "$at reads the last write of $peer" 900 on "$at" 'timeout 20 grep -q confirmed /vm/mixed/last'
	on "$at" 'dmesg; rm -r /vm/mixed' >"$tmp/out"
	said 'it has replayed the journal' 'gfs2: .*Replayed'
	lab power "$peer" on
	wants "$peer is back" 900 whole
	guest_never_restarted
}

case_debian_upgrade()
{
	did 'the hypervisors have Debian 12 (BASCULE_LAB_DEBIAN=12)' test "$(debian_releases)" = '12 12'
	did 'there is an image of Debian 13' env BASCULE_LAB_DEBIAN=13 "$BASCULE" lab build
	debian_reinstall "$peer"
	run cluster status
	is 'status warns' "$code" 7
	said 'of the mixed releases' 'releases are mixed'
	sed 's/^/# /' "$tmp/out"
	debian_share_gfs2
	debian_cut_new_node
	debian_reinstall "$at"
	is 'the hypervisors have Debian 13' "$(debian_releases)" '13 13'
	did 'the guest migrates between them' cluster move seven --yes
	guest_never_restarted
	did 'nothing is left to do' cluster check
	did 'status is OK' cluster status
}
