# Lab cases (see labcase.sh): snapshots on GFS2, where a power cut also loses the page cache.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

# The milliseconds for which QEMU cannot answer while it writes 4 KiB at each of these offsets.
snapshot_stalls()
{
	on "$at" 'for at in 8M 9M 10M 11M 12M; do
		echo "qemu-monitor-command seven --hmp qemu-io" \
			"-d virtio-disk0/virtio-backend \\\"aio_write -q $at 4k\\\""
	done | virsh -q -t' | sed -n 's/.*Time: \([0-9]*\).*/\1/p' | xargs
}

case_snapshot()
{
	snapshot_before=$(last_number)
	echo "# stalls in ms on the raw disk: $(snapshot_stalls)"
	did 'a snapshot is taken' cluster snapshot seven --yes
	echo "# on the growing overlay: $(snapshot_stalls)"
	counts 'the guest writes to its overlay'
	snapshot_after=$(last_number)
	did 'it migrates' cluster move seven --yes
	sed -n 's/.*Measured/# &/p' "$tmp/out"
	guest_never_restarted
	lab power "$peer" off
	wants "it boots on $at" 900 booted_again
	lab power "$peer" on
	wants "$peer is back" 900 whole
	count_stop
	count_judge
	: >"$tmp/numbers"
	did 'it is reverted' cluster snapshot seven --revert --confirm=seven
	count_start
	counts 'the guest writes again'
	is 'from where it was at the snapshot' \
		"$(awk "/^N / { print (\$3 > $snapshot_before && \$3 <= $snapshot_after); exit }" "$tmp/numbers")" 1
}

# After the migration, QEMU has started on the overlay, and AppArmor lets it only read the disk.
snapshot_need()
{
	! on "$at" 'test -s /vm/seven/snapshot/ready' || return 0
	did 'a snapshot is taken' cluster snapshot seven --yes
	did 'it migrates' cluster move seven --yes
	before_case
}

# The small reserve makes the window smaller than the disk. The guest writes into the first window,
# another write uses it up, and the cut comes as the program goes on to allocate the second.
snapshot_window_cut()
{
	hold_set 'ctypes.dlsym.*fallocate
ctypes.dlsym.*fallocate'
	did 'another snapshot is taken' cluster snapshot seven --reserve=10MiB --yes
	wants 'it gets a window' 300 on "$at" \
		'test $(stat -c %s /vm/seven/snapshot/disk.img.qcow2) -gt 1048576'
	counts 'the guest writes'
	on "$at" 'virsh qemu-monitor-command seven --hmp qemu-io -d virtio-disk0/virtio-backend \
		\"aio_write -q 8M 2M\"'
	wants 'the window is used up' 300 on "$at" 'test -e /run/move-held'
	on "$at" 'rm /run/move-held'
	applying=
	move_cut whole
	wants 'the other node keeps the window' 300 on "$at" \
		'systemctl -q is-active bascule-window-seven'
	did 'the snapshot is deleted' cluster snapshot seven --delete --yes
}

# The first two cuts come when the guest has written to the file that QEMU has just switched to.
case_snapshot_power_cuts()
{
	snapshot_need
	move_hold '^os.remove .*snapshot/paused' snapshot seven --delete
	counts 'after the pivot the guest writes'
	move_cut whole
	did 'the same command finishes' cluster snapshot seven --delete --yes
	move_hold '^os.rename .*snapshot/ready' snapshot seven
	counts 'after the switch the guest writes'
	move_cut whole
	did 'the unfinished snapshot is deleted' cluster snapshot seven --delete --yes
	snapshot_window_cut
	guest_never_restarted
}

disk_time() { on "$at" 'stat -c %y /vm/seven/disk.img'; }

# On Debian 13, the writes of this boot leave the disk's time alone. They outdate an overlay and saved memory.
case_boot_by_hand()
{
	did 'the VM is saved' cluster stop seven --yes
	wants 'its stop is recorded' 120 on "$at" \
		'test -e /vm/seven/.booted/disk.img && ! grep -qs "record-boo[t]" /proc/[0-9]*/comm'
	did 'it gets an overlay by hand' on "$at" \
		'cd /vm/seven && test -e seven.state && qemu-img create -f qcow2 -F raw -b disk.img disk.hand'
	wants 'status advises a merge' 180 status_tells 'qemu-img commit'
	hand_time=$(disk_time)
	did 'it is booted by hand on the other node' on "$peer" 'virsh create /etc/bascule/vm/seven.xml'
	count_start
	counts 'the guest writes to its disk'
	did 'it is powered off' on "$peer" 'virsh destroy seven'
	tell "the disk's time was $hand_time, and is $(disk_time)"
	did 'only the record can show the boot' on "$at" "touch -d '$hand_time' /vm/seven/disk.img"
	wants 'status warns against the merge' 180 status_tells 'A merge could now damage'
	is 'and has no command for it' "$(grep -c qemu-img "$tmp/out")" 0
	on "$at" 'rm /vm/seven/disk.hand'
	did 'the cluster starts it' cluster start seven --yes
	count_start
	counts 'the guest writes again'
	did 'it has booted, without its saved memory' test "$(nonce)" != "$first_nonce"
}

# status_tells TEXT
status_tells()
{
	cluster status >"$tmp/out" 2>&1
	tr -s ' \n' ' ' <"$tmp/out" | grep -q "$1"
}
