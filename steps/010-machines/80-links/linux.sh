# The addresses of the others that stay, on the networks that this machine is on: $peers.
links_peers()
{
	peers=
	links_mine=' '
	links_stay=' '
	while IFS=$bascule_tab read -r links_node _ _ _ _ links_state _; do
		[ "$links_state" != present ] || links_stay="$links_stay$links_node "
	done <<-EOF
	$nodes
	EOF
	while IFS=$bascule_tab read -r _ links_network _ links_address _; do
		case ${links_address:--} in
		-) ;;
		*) links_mine="$links_mine$links_network " ;;
		esac
	done <<-EOF
	$nics
	EOF
	while IFS=$bascule_tab read -r links_node links_network _ _ links_address _; do
		case $links_node,${links_address:--} in
		"$node_name,"* | *,-) continue ;;
		esac
		case $links_stay in
		*" $links_node "*) ;;
		*) continue ;;
		esac
		case $links_mine in
		*" $links_network "*) peers="$peers ${links_address%/*}" ;;
		esac
	done <<-EOF
	$addresses
	EOF
	peers=${peers# }
}

# All peers at once, two probes each; $silent = those that did not answer.
links_silent()
{
	silent=
	[ -n "$peers" ] || return 0
	# shellcheck disable=SC2086 # a list of addresses
	silent=$(fping -q -u -r 1 -t 1000 $peers 2>/dev/null)
	[ -z "$silent" ] || silent=$(printf %s "$silent" | tr '\n' ' ')
}

links_answer()
{
	links_silent
	[ -z "$silent" ]
}

# NIC NETWORK. Prints the portals behind the interface, and the other machines of its network.
links_behind()
{
	printf '%s\n' "${node_paths:-}" | awk -F '\t' -v nic="$1" '$5 == nic { print $3 }'
	for links_node in $links_stay; do
		[ "$links_node" = "$node_name" ] || ! node_in_network "$links_node" "$2" || echo "$link"
	done
}

# todo|fail. In a cluster that exists, validation/paths judges this, and knows which paths it can do without.
links_carry_frames()
{
	local nic mtu network peer headers
	[ ! -e /etc/corosync/authkey ] || return 0
	while IFS=$bascule_tab read -r nic mtu network; do
		[ "${mtu:-0}" -gt 1500 ] && [ "$network" != - ] || continue
		for peer in $(links_behind "$nic" "$network"); do
			case $peer in *:*) headers=48 ;; *) headers=28 ;; esac
			fping -q -r 1 -t 1000 "$peer" || continue
			fping -q -M -b $((mtu - headers)) -r 2 -t 1000 "$peer" ||
				"$1" small-frames "$node_name" "$peer" "$mtu" || return
		done 2>/dev/null
	done <<-EOF
	${node_mtus:-}
	EOF
}

check()
{
	! filter_drops_guests || warn guests-dropped "$node_name" "$dropped"
	have fping || todo no-fping || return
	links_peers
	links_answer || todo silent "$node_name" "$silent" || return
	links_carry_frames todo
}

# Nothing to change here: gives machines that are still on their way up some time to answer.
apply()
{
	links_peers
	! until_true 30 links_answer || { links_carry_frames fail; return; }
	hint firewall "$silent"
	fail silent "$node_name" "$silent"
}
