join_member() { cluster_look && [ "$quorate" = yes ] && word_in "$node_name" "$members"; }

check() { join_member || todo not-quorate "$node_name"; }

join_is_over() { join_member || job_is_cancelled; }

join_waits_for_storage() { sbd_start_state && [ "$sbd_start" = waiting ]; }

join_has_storage() { ! join_waits_for_storage || job_is_cancelled; }

# A server may spend ten minutes in its firmware. The wait for the SBD devices does not count,
# since a storage server may check its disks for hours.
apply()
{
	systemctl stop bascule-poweroff.timer 2>/dev/null
	# An update joins too, but keeps another record.
	! intent_is_attended cluster || order_log startup -
	cluster_start || fail no-cluster "$node_name" || return
	until_settled 300 join_is_over || {
		until_settled 84000 join_has_storage
		until_settled 1200 join_is_over
	}
	! job_is_cancelled || job_give_up not-quorate "$node_name" || return
	join_member || fail not-quorate "$node_name"
}
