# The address is chosen as cluster/create chooses it for corosync.conf.
check()
{
	node_link "$quorum_vote" enterprise || node_link "$quorum_vote" heartbeat ||
		node_link "$quorum_vote" storage || return 0
	ports_closed 10 "$link" "tcp/$vote_tcp_port" || return 0
	ports_rule "$closed"
	fail closed "$node_name" "$quorum_vote" "$closed" "$rule"
}
