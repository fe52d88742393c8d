# Lab cases (see labcase.sh): the guest's disk moves to another LUN while it writes.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

seven_goes_to() { sed -i "/^\[vm seven\]/,/^lun = /s/^lun = .*/lun = $1/" "$file"; }
seven_identity() { on hv-1 'grep "<uuid>\|<mac " /etc/bascule/vm/seven.xml'; }

# seven_is_in MOUNT-POINT
seven_is_in()
{
	is "QEMU has files of $1 only" "$(on "$(runs_on | xargs)" 'cd /proc/$(cat /run/libvirt/qemu/seven.pid) &&
		ls -l fd | cat - maps | grep -o " /vm[^/]*/" | sort -u')" " $1/"
}

move_is_held() { on "$at" 'test -e /run/move-held' || ! kill -0 "$applying" 2>/dev/null; }
booted_again() { [ "$(nonce)" != "$first_nonce" ]; }
spare_is_back() { on "$at" 'mountpoint -q /vm-spare' && whole; }

# hold_set PATTERN: the next job waits before that call (tests/support/holdmove.py)
hold_set()
{
	did 'the hold is set' on "$at" "cd /usr/lib/python3/dist-packages && echo '$1' >/run/hold-move &&
		echo $(base64 -w0 "$top_srcdir/tests/support/holdmove.py") | base64 -d >holdmove.py &&
		echo import holdmove >holdmove.pth && sync holdmove.py holdmove.pth"
}

# move_hold PATTERN [COMMAND WORD…]: starts that, or an apply, whose job waits before that call
move_hold()
{
	hold_set "$1"
	hold_command=${2:-apply}
	shift $(($# < 2 ? 1 : 2))
	"$BASCULE" "$hold_command" "$file" "$@" --yes --world=lab --secrets="$cases/secrets" \
		>"$tmp/move" 2>&1 </dev/null 9>&- &
	applying=$!
	until_so 1200 move_is_held
	on "$at" 'test -e /run/move-held' && return
	kill -KILL "$applying" 2>/dev/null
	not_ok 'the job reaches its hold' "$tmp/move"
	finish
}

# shellcheck disable=SC2120 # labcase-snapshots.sh passes one
move_cut()
{
	lab power "$at" off
	[ -z "$applying" ] || { kill -KILL "$applying"; wait "$applying" 2>/dev/null; }
	wants "the guest boots on $peer" 900 booted_again
	lab power "$at" on
	wants "$at is back" 900 "${1:-spare_is_back}"
	count_judge
	before_case
}

# The second cut comes when the guest has written to the copy, so the link must have reached the LUN.
case_move_power_cut()
{
	printf '\n[lun spare]\ntarget = nas\nnumber = 8\nsize = 1 GiB\nuse = vm\n' >>"$file"
	seven_goes_to spare
	move_hold '^os.rename .*disk.img.link'
	is 'before the rename the guest is paused' "$(on "$at" 'virsh -q domstate seven')" paused
	move_cut
	seven_is_in /vm
	move_hold 'Popen .*resume
^os.remove'
	wants 'after the rename the guest writes' 300 goes_on $(($(counted) + 4))
	move_cut
	is 'the link has survived' "$(on "$at" 'readlink /vm/seven/disk.img')" /vm-spare/seven/disk.img
	did 'the same command finishes the move' cluster apply --yes
	seven_is_in /vm-spare
	guest_never_restarted
}

# The lab has one storage server, so the second target has another port there. Give this case last.
case_replace_nas()
{
	identity=$(seven_identity)
	cat >"$tmp/new-nas" <<-EOF

	[target new]
	kind = lio
	node = srv-clust
	iqn = iqn.2026-11.lan.cluster:new
	portal = 10.10.20.100
	port = 3261
	path = /srv/iscsi-new
	probe_via = srv-clust

	[lun vm2]
	target = new
	number = 0
	size = 1 GiB
	use = vm

	[lun q2]
	target = new
	number = 1
	size = 64 MiB
	use = quorum
	EOF
	cat "$tmp/new-nas" >>"$file"
	seven_goes_to vm2
	sed -i -e 's/^lun = quorum$/lun = q2/' -e 's/^\[vm seven\]$/&\ndisk = 48 MiB/' "$file"
	on "$at" 'systemd-run -q -u pauses stdbuf -oL virsh event --event lifecycle --loop --timestamp'
	did 'the VM and the quorum move to a second target, and the disk grows' cluster apply --yes
	on "$at" 'systemctl stop pauses; journalctl -q -o cat -u pauses' | sed -n '/Suspended\|Resumed/s/^/# /p'
	seven_is_in /vm-vm2
	on "$at" 'virsh domblkinfo seven vda' >"$tmp/out"
	said 'the disk has 48 MiB' 'Capacity: 50331648 '
	sed -i 's/^\[target nas\]$/&\nstate = leaving/' "$file"
	did 'the first target is removed' cluster apply --yes
	is 'it no longer listens' "$(on srv-clust 'ss -Hltn' | grep -o ':326[01] ' | xargs)" :3261
	did 'its files are deleted' on srv-clust 'rm -r /srv/iscsi'
	for node in hv-1 hv-2; do
		is "$node knows only the new target" "$(on $node 'iscsiadm -m node' | sed 's/.*://' | xargs)" new
	done
	sed -i -E '/^\[(target nas|lun .*|target new)\]$/,/^$/d' "$file"
	cat "$tmp/new-nas" >>"$file"
	did 'the file is applied without its sections' cluster apply --yes
	is 'the VM has kept its UUID and MAC address' "$(seven_identity)" "$identity"
	guest_never_restarted
	unharmed
}
