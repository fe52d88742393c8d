alone_quorate() { cluster_look && [ "$quorate" = yes ]; }

check() { alone_quorate || todo not-quorate "$node_name"; }

# With more than two nodes, one vote is no majority even without wait_for_all. Corosync raises the expected votes
# again when the other nodes join.
apply()
{
	order_log alone -
	cluster_start || return
	until_settled 120 corosync-cmapctl -g totem.cluster_name >/dev/null || fail no-cluster "$node_name" || return
	quorum_alone || return
	corosync-quorumtool -s | grep -Eq '^Quorate: +Yes' || corosync-quorumtool -e 1 || return
	until_settled 400 alone_quorate || fail not-quorate "$node_name"
}
