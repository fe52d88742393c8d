ports_seconds=10 # until a port counts as closed; an open one answers at once

# PROTOCOL PORT FROM TO: adds a path to $ports_paths.
ports_add()
{
	case $3,$4 in
	*:*,*:*) ;;
	*:*) return 0 ;; # one IPv4 and one IPv6 address
	esac
	ports_paths="$ports_paths $1,$2,$3,$4"
}

# ADDRESS: true if Corosync's own link to it is up, which needs no further test.
ports_linked()
{
	while read -r line; do
		case $line in
		'LINK: '*"->$1)"*' connected'*) return 0 ;;
		esac
	done <<-EOF
	$ports_links
	EOF
	return 1
}

# PEER: sets $ports_paths. Corosync has a port for each link, and DLM uses the addresses of the first link.
ports_find()
{
	ports_paths=
	ports_port=5405
	# shellcheck disable=SC2016 # for the peer's shell
	ports_in_use='"$(pidof -s corosync)"'
	cluster_links
	for ports_use in $link_uses; do
		node_link "$node_name" "$ports_use" || continue
		ports_from=$link
		node_link "$1" "$ports_use" || continue
		if ports_linked "$link"; then
			ports_in_use=yes
		else
			ports_add udp $ports_port "$ports_from" "$link"
		fi
		[ $ports_port != 5405 ] || ports_add tcp 21064 "$ports_from" "$link"
		ports_port=$((ports_port + 1))
	done
	migration_link "$node_name"
	ports_from=$link
	migration_link "$1"
	migration_pairs "$1"
	word_in "$ports_from,$link" "$pairs" || pairs="$ports_from,$link$pairs"
	for ports_pair in $pairs; do
		ports_add tcp 49152 "${ports_pair%,*}" "${ports_pair#*,}"
		ports_add tcp 49215 "${ports_pair%,*}" "${ports_pair#*,}"
	done
}

# PEER: prints "PEER closed PROTOCOL PORT FROM TO" for each closed port, or PEER and an error.
ports_test()
{
	ports_find "$1"
	peer_socket "$1"
	printf '%s\n' "$ports_program" |
		ssh -T -o BatchMode=yes -o StrictHostKeyChecking=yes -o ConnectTimeout=20 -o ServerAliveInterval=10 \
			-o ServerAliveCountMax=2 -o "$peer_kex" -S "$peer_socket" "root@$1" \
			"perl - listen $ports_seconds $ports_in_use$ports_paths" 2>&1 |
		perl -e "$ports_program" send 2>&1 | while read -r line; do printf '%s\n' "$1 $line"; done
}

ports_test_all()
{
	for ports_peer in $nodes_in; do
		[ "$ports_peer" = "$node_name" ] || ports_test "$ports_peer" &
	done
	wait
}

# PEER LINES: fails with all of that node's closed ports. An error is a todo, since the engine then checks again
# if that node was restarting.
ports_judge()
{
	closed=
	while read -r ports_peer ports_word ports_rest; do
		[ "$ports_peer" = "$1" ] || continue
		[ "$ports_word" = closed ] || todo untested "$node_name" "$1" "$ports_word $ports_rest" || return
		ports_port=${ports_rest#* }
		ports_port=${ports_rest%% *}/${ports_port%% *}
		case $ports_port in tcp/49152 | tcp/49215) ports_port=tcp/49152-49215 ;; esac
		word_in "$ports_port" "$closed" || closed="$closed${closed:+ }$ports_port"
	done <<-EOF
	$2
	EOF
	[ -n "$closed" ] || return 0
	# shellcheck disable=SC2086 # a list of ports
	ports_rule $closed
	fail closed "$node_name" "$1" "$closed" "$rule"
}

check()
{
	cluster_nodes
	step_text ports.pl
	ports_program=$REPLY
	ports_links=
	! corosync_up || { reads_get corosync-cfgtool -n 2>/dev/null; ports_links=$REPLY; }
	ports_found=$(ports_test_all)
	for ports_node in $nodes_in; do
		ports_judge "$ports_node" "$ports_found" || return
	done
}
