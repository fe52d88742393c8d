# Lab cases (see labcase.sh): a migration that is cancelled, slow storage, and new SBD timers.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

case_cancelled()
{
	did 'its migration is made slow' on "$at" 'virsh migrate-setspeed seven 1'
	did 'and hardly converges' on "$at" 'virsh migrate-setmaxdowntime seven 1'
	"$BASCULE" move "$file" seven --yes --world=lab >"$tmp/moved" 2>&1 &
	mover=$!
	wants 'its memory is being copied' 600 grep -q '% of' "$tmp/moved"
	kill -INT $mover
	wait $mover
	is 'Ctrl-C ends the move' $? 3
	cp "$tmp/moved" "$tmp/out"
	said 'it says where the guest is' "cancelled. seven is still running on $at"
	on "$at" 'virsh "migrate-setspeed seven 10000; migrate-setmaxdowntime seven 300"' >/dev/null
	guest_never_restarted
	is 'nothing is left in the CIB' "$(on "$at" 'cibadmin --query' | grep -c 'bascule-guard\|bascule-move')" 0
	did 'status is OK' cluster status
	on "$peer" 'timeout 60 qemu-system-x86_64 -S -nodefaults -display none \
		-drive file=/vm/seven/disk.img,format=raw,if=virtio 2>&1' >"$tmp/out"
	said 'a second QEMU cannot open its disk' 'Failed to \(get .* \)\?lock'
}

# The storage server sends 1 MB/s, and one node fills its own queue, as an import would. Its session stays up.
case_throttled()
{
	count_stop
	did 'the storage is throttled' on srv-clust 'for nic in eth1 eth2 eth3; do
		tc qdisc add dev $nic root tbf rate 8mbit burst 32k latency 500ms; done; tc qdisc | grep tbf'
	did "$at reads as much as it can" on "$at" 'disk=$(findmnt -no SOURCE /vm)
		cd /sys/block/${disk##*/} && cp device/queue_depth /run/depth && echo 1 >device/queue_depth &&
		echo none >queue/scheduler && systemd-run -u load sh -c "seq 20 | xargs -P 20 -I {} \
			dd if=$disk of=/dev/null bs=512k iflag=direct"'
	answers_late() { [ "$(on "$at" 'cut -d " " -f 2 /run/bascule/lun-vm/slow')" -gt 5 ] 2>/dev/null; }
	wants 'its LUN answers later than the agent waits' 200 answers_late
	throttled_end=$(($(now) + 90))
	run cluster status
	said 'status warns' "LUN vm answers slowly on $at"
	throttled_over() { [ "$(boots)" != "$first_boots" ] || [ "$(now)" -ge "$throttled_end" ]; }
	until_so 200 throttled_over
	on srv-clust 'for nic in eth1 eth2 eth3; do tc qdisc del dev $nic root; done'
	on "$at" 'systemctl stop load; disk=$(findmnt -no SOURCE /vm)
		cat /run/depth >/sys/block/${disk##*/}/device/queue_depth'
	unharmed
	count_start
	guest_never_restarted
}

case_sbd_timers()
{
	sed -i 's/^watchdog = .*/watchdog = 20/; s/^msgwait = .*/msgwait = 40/' "$file"
	did 'the cluster shuts down' cluster shutdown --confirm=cluster-1 --deadline=600
	did 'it starts with new timers' cluster startup --sbd-timers --yes
	did 'apply does the rest' cluster apply --yes
	for node in hv-1 hv-2; do
		is "$node uses them" "$(on $node 'cat /sys/class/watchdog/watchdog0/timeout; . /etc/default/sbd
			sbd -d $SBD_DEVICE dump | sed -n "s/.*msgwait.*: //p"; echo $SBD_OPTS' | xargs)" '20 40 -I6'
	done
	counts 'the guest counts again'
	unharmed
}
