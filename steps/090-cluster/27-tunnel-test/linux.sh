# Sets $silent to the endpoints without a valid session. One is renewed after two minutes, and lasts three.
tunnel_answers()
{
	silent=$({ wg show $tunnel_device endpoints && wg show $tunnel_device latest-handshakes; } |
		awk -v now="$(date +%s)" '
			!($1 in endpoint) { endpoint[$1] = $2; next }
			now - $2 > 180 { printf "%s%s", (count++ ? ", " : ""), endpoint[$1] }')
	[ -z "$silent" ]
}

check()
{
	[ -n "$cluster_fallback" ] || return 0
	wg show $tunnel_device peers >/dev/null 2>&1 || todo no-tunnel "$node_name" || return
	! until_true 6 tunnel_answers || return 0
	# With a second link but no tunnel, the loss of the LAN would freeze GFS2 instead of getting a node fenced.
	node_link "$node_name" heartbeat || grep -qs ring1_addr: $corosync_conf ||
		until_true 30 tunnel_answers || fail needed "$node_name" "$silent" || return
	[ -z "$silent" ] || warn silent "$node_name" "$silent"
}
