# Lab case (see labcase.sh): the storage server keeps the VMs' writes in its memory, as a NAS does, and loses power.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

cache_saved=/etc/rtslib-fb-target/saveconfig.json

cache_is_seen()
{
	for node in hv-1 hv-2; do
		on $node 'iscsiadm -m session --rescan >/dev/null
			grep -qx 1 "/sys/dev/block/$(mountpoint -d /vm)/queue/fua"' || return
	done
}

cache_turn_on()
{
	did 'the LUN gets a volatile cache' on srv-clust "set -e; cp $cache_saved /root/saveconfig.json
		echo vm.dirty_expire_centisecs=360000 >/etc/sysctl.d/cache.conf; sysctl -p /etc/sysctl.d/cache.conf
		chattr -S \$(cat /sys/kernel/config/target/core/fileio_*/vm/udev_path)
		python3 - <<-END
		import json
		saved = json.load(open('/root/saveconfig.json'))
		store = next(one for one in saved['storage_objects'] if one['name'] == 'vm')
		store.update(write_back=True, aio=False)
		store['attributes']['emulate_write_cache'] = 1
		json.dump(saved, open('$cache_saved', 'w'))
		END
		sync; systemctl restart rtslib-fb-targetctl"
	wants 'both nodes see that it offers FUA' 300 cache_is_seen
}

# Sets $with_fua and $without_fua to the writes that the guest's node sends while the guest confirms ten numbers.
cache_trace()
{
	did 'a trace begins' on "$at" 'mkdir -p /run/trace &&
		{ mountpoint -q /run/trace || mount -t tracefs trace /run/trace; } &&
		cd /run/trace && : >trace && echo 1 >events/block/block_rq_issue/enable && echo 1 >tracing_on'
	wants 'the guest writes under it' 300 goes_on $(($(counted) + 11))
	on "$at" 'cd /run/trace && echo 0 >events/block/block_rq_issue/enable &&
		grep -o "issue: $(mountpoint -d /vm | tr : ,) [A-Z]*" trace' | cut -d ' ' -f 3 >"$tmp/trace"
	tell "requests: $(sort "$tmp/trace" | uniq -c | xargs)"
	with_fua=$(grep -c '^WFS\?$' "$tmp/trace") without_fua=$(grep -c '^WS\?$' "$tmp/trace")
}

cache_is_quiet() { on "$peer" '! ss -Htn state established dport = :1717 | grep -q .'; }

# FILE. Cuts the server's power right after the guest's last write: one that was still under way would be repeated.
# Sets $lost to the confirmed numbers that FILE lacks.
cache_cut()
{
	count_stop
	wants 'nobody asks the guest' 120 cache_is_quiet
	did 'the guest confirms three more numbers' on "$peer" \
		'bash -c "exec 3<>/dev/tcp/192.168.1.222/1717 && printf \"?\\n?\\n?\\n\" >&3 && head -n 3 <&3"'
	lab power srv-clust off
	confirmed=$(sed -n 's/^N [^ ]* //p' "$tmp/out" | tail -n 1)
	lab power srv-clust on
	cache_read()
	{
		on "$at" "timeout 60 qemu-img dd -U bs=4096 count=2 if=$1 of=/run/slots && cat /run/slots" \
			>"$tmp/slots"
	}
	wants 'the LUN is back' 600 cache_read "$1"
	found=$(tr -d '\0' <"$tmp/slots" | sed -n 's/^bascule-guest \([0-9]*\) .*/\1/p' | sort -n | tail -n 1)
	lost=$((confirmed - found))
	tell "the guest has confirmed $confirmed, and its disk has $found"
	count_start "$peer"
	counts 'the guest goes on'
	wants 'both nodes read the LUN' 300 both_read_lun
}

# Give this case last: the LUN keeps its cache.
case_write_cache()
{
	count_start "$peer"
	cache_turn_on
	counts 'the guest writes to the cache'
	cluster status >"$tmp/out" 2>&1
	said 'status names the VM' 'flushed writes of [^.]*seven[^.]* do not carry FUA'
	cache_trace
	is "the control: the guest's writes lack FUA" $((with_fua < 5 && without_fua >= 10)) 1
	# A commit of GFS2's journal flushes the cache, and may come just before the cut.
	for _ in 1 2 3; do
		cache_cut /vm/seven/disk.img
		[ "$lost" -eq 0 ] || break
	done
	is "the control loses $lost confirmed writes" $((lost > 0)) 1

	did 'apply cures the running VM' cluster apply --yes --only=vm/define
	cluster status >"$tmp/out" 2>&1
	lacks 'status no longer names it' FUA "$tmp/out"
	cache_trace
	is 'its writes carry FUA' $((with_fua >= 10)) 1
	cache_cut /vm/seven/disk.img
	is 'a power cut loses none' "$lost" 0

	did 'a snapshot is taken' cluster snapshot seven --yes
	did 'the guest migrates' cluster move seven --yes
	peer=$at at=$(other "$at")
	cache_trace
	is 'its writes to the overlay carry FUA, on the other node too' $((with_fua >= 10)) 1
	cache_cut /vm/seven/snapshot/disk.img.qcow2
	is 'a power cut loses none of those' "$lost" 0
	did 'the snapshot is merged' cluster snapshot seven --delete --yes
	counts 'the guest goes on'
	unharmed
	is 'it was not restarted' "$(nonce)" "$first_nonce"
}
