# When the cluster last fenced this node, as it keeps it with its own configuration: $fenced.
fence_last()
{
	cib_node_value "$node_name" bascule-fenced || return
	fenced=$text
	case $fenced in
	'' | *[!0-9]*) return 1 ;;
	esac
}

# A node that was really reset has begun its present boot after that. Clocks may differ a little. A node that
# has passed the test may since have restarted by itself, and was then fenced only after the cluster's time-outs.
fence_reset()
{
	fence_boot=$(sed -n 's/^btime //p' /proc/stat)
	fence_slack=60
	proof_file fence-asked
	if first_line "$proof"; then
		! file_is /proc/sys/kernel/random/boot_id "$line" || return
		fence_slack=300
	fi
	[ "$fence_boot" -ge $((fenced - fence_slack)) ]
}

# Right after the restart that was asked for, Pacemaker is still starting, and needs the processor more than we do.
fence_settle()
{
	local look_share=5
	proof_file fence-asked
	first_line "$proof" || return
	! file_is /proc/sys/kernel/random/boot_id "$line" || return
	read -r fence_up _ </proc/uptime
	[ "${fence_up%%.*}" -le 240 ] && until_settled 270 fence_waits || return
	# The run that builds the cluster ends only when the node could take over a VM again.
	! power_first_run "${task_nonce:-}" || until_settled $fence_mount_wait fence_mounted
}

check()
{
	cluster_nodes
	fence_settle
	cluster_need || return
	if fence_last; then
		! fence_reset || return 0
		! fence_runs || fail not-reset "$node_name" || return
		todo same-boot "$node_name"
	elif [ "$task_undo" != yes ] && ! by_hand && fence_runs && ! power_first_run "${task_nonce:-}"; then
		warn untested "$node_name"
	else
		todo never "$node_name"
	fi
}

# After a restart the node needs some time until it is a member again and the note has come back.
fence_waits()
{
	all_online && fence_last && fence_reset
}

fence_device_elsewhere()
{
	cluster_look || return
	case $started in
	*" fencing@$node_name "*) return 1 ;;
	*' fencing@'*) ;;
	*) return 1 ;;
	esac
}

# Pacemaker's fencer waits 10 s for the CIB when it starts. If that was too short, it knows only the devices that are
# started on its node. This node would then be asked to fence itself, which nobody can confirm.
fence_device_leave()
{
	! fence_device_elsewhere || return 0
	fence_standby --update on || return
	until_settled $fence_mount_wait fence_device_elsewhere && return
	fence_standby --delete
	fail busy "$node_name" fencing
}

# The order is given a moment after this job has ended, so that its end is heard; the engine is told
# to expect a restart, but it is the cluster that makes it.
apply()
{
	cluster_nodes
	until_settled 300 all_online || fail alone "${members# }" || return
	fence_drain && fence_device_leave || return
	proof_file fence-asked
	mkdir -p "${proof%/*}"
	cat /proc/sys/kernel/random/boot_id >"$proof" && sync "$proof"
	if ! run systemd-run --quiet --collect --on-active=4 --timer-property=AccuracySec=100ms \
		stonith_admin --reboot "$node_name" --timeout $((cluster_msgwait + 90)); then
		fence_standby --delete
		fail not-asked "$node_name" || return
	fi
	: >/run/bascule/restarting
}

undo()
{
	proof_file fence-asked
	rm -f "$proof"
	! cluster_look || cib_write crm_attribute --type nodes --node "$node_name" --name bascule-fenced --delete
}
