latency_good=50   # ms for one read
latency_box=1000  # the fencing service looks into its mailbox that often
latency_reads=32

# GFS2 passes no flush of a guest on, so bascule's VMs write with FUA. Without FUA, what a NAS reports about its cache
# proves nothing either way, and its owner has to confirm it.
latency_cache()
{
	[ "$lun_use" != quorum ] || return 0
	if [ "${cluster_adopted:-}" != yes ] && first_line "/sys/block/$disk/queue/fua" && [ "$line" = 1 ]; then
		return 0
	fi
	if word_in "${target_kind:-}" 'nas attached'; then
		[ "$target_cache" = safe ] || warn nas-cache "$lun_name" "$target_name"
	elif first_line "/sys/block/$disk/queue/write_cache" && [ "$line" = 'write back' ]; then
		warn write-back "$lun_name"
	fi
}

# Short SBD timers need a quick device on one path. Reads $latency.
latency_timers()
{
	[ "$lun_use" = quorum ] && [ "${cluster_adopted:-}" != yes ] && [ "${cluster_watchdog:-15}" -lt 15 ] || return 0
	[ "${target_multipath:-}" != yes ] || warn path-change "$lun_name" "$cluster_watchdog"
	[ "$latency" -le $((cluster_watchdog * 10)) ] ||
		warn watchdog-short "$lun_name" "$latency" "$node_name" "$cluster_watchdog"
}

# The blocks at its head, one after the other, past every cache of this machine.
check()
{
	lun_need || return
	latency_cache
	now_hundredths
	latency_began=$hundredths
	dd if="$dev" of=/dev/null bs=4096 count=$latency_reads iflag=direct 2>/dev/null ||
		fail unreadable "$lun_name" "$node_name" || return
	now_hundredths
	latency=$(((hundredths - latency_began) * 10 / latency_reads))
	printf '%s: %s ms\n' "$lun_name" "$latency"
	value lun.read_ms "$latency"
	latency_timers
	if [ "$lun_use" = quorum ] && [ $latency -ge $latency_box ]; then
		todo too-slow "$lun_name" "$latency" "$node_name"
	elif [ $latency -gt $latency_good ]; then
		warn slow "$lun_name" "$latency" "$node_name"
	fi
}
