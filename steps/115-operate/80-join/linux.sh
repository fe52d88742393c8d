join_member() { cluster_look && [ "$quorate" = yes ] && word_in "$node_name" "$members"; }

check() { join_member || todo not-quorate "$node_name"; }

join_is_over() { join_member || job_is_cancelled; }

# A NAS or a server may spend ten minutes in its firmware.
apply()
{
	systemctl stop bascule-poweroff.timer 2>/dev/null
	cluster_start || fail no-cluster "$node_name" || return
	until_settled 1500 join_is_over
	! job_is_cancelled || job_give_up not-quorate "$node_name" || return
	join_member || fail not-quorate "$node_name"
}
