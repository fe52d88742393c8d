# The hypervisors' addresses on the networks of this one, and the portals that it uses, by the size
# that the card towards them sends: $sizes, and $to_SIZE of each.
paths_add()
{
	first_line "/sys/class/net/$2/mtu" || return 0
	case $1 in
	*:*) paths_size=$((line - 48)) ;;
	*) paths_size=$((line - 28)) ;;
	esac
	[ $paths_size -le 8972 ] || paths_size=8972 # a frame of 9000 bytes; only lo has more
	case " $sizes " in
	*" $paths_size "*) ;;
	*)
		sizes="$sizes $paths_size"
		eval "to_$paths_size="
		;;
	esac
	eval "case \" \$to_$paths_size \" in *\" \$1 \"*) ;; *) to_$paths_size=\"\$to_$paths_size \$1\" ;; esac"
}

# The card by which an address is reached here: $card.
paths_card()
{
	case $paths_routes in
	*"$bascule_newline$1 "*) card=" ${paths_routes#*"$bascule_newline$1 "}" ;;
	*) card=$(ip route get "$1" 2>/dev/null) ;;
	esac
	card=${card#* dev }
	card=${card%% *}
}

paths_mine()
{
	case $paths_networks in
	*" $1 "*) ;;
	*) return 1 ;;
	esac
}

paths_find()
{
	sizes=
	paths_targets=
	cluster_nodes
	paths_networks=' '
	while IFS=$bascule_tab read -r _ paths_network _ paths_address _; do
		case ${paths_address:--} in -) ;; *) paths_networks="$paths_networks$paths_network " ;; esac
	done <<-EOF
	$nics
	EOF
	while IFS=$bascule_tab read -r paths_node paths_network _ _ paths_address _; do
		case " $nodes_in ",${paths_node:-},${paths_address:--} in
		*,"$node_name",* | *,-) continue ;;
		*" $paths_node "*,*) ;;
		*) continue ;;
		esac
		paths_mine "$paths_network" || continue
		paths_targets="$paths_targets ${paths_address%/*}"
	done <<-EOF
	$addresses
	EOF
	while IFS=$bascule_tab read -r paths_name _ paths_portal _; do
		word_in "$paths_name" "${cluster_multipath:-}" || paths_targets="$paths_targets $paths_portal"
	done <<-EOF
	${node_paths:-}
	EOF
	# One process finds all routes. paths_card asks again for an address that ip spells differently.
	# shellcheck disable=SC2086 # a list of addresses
	paths_routes=$bascule_newline$(printf 'route get %s\n' $paths_targets | ip -force -batch - 2>/dev/null)
	for paths_address in $paths_targets; do
		paths_card "$paths_address"
		paths_add "$paths_address" "$card"
	done
}

# Whole packets of SIZE to each ADDRESS; the quickest of three answers counts, in whole milliseconds.
paths_try()
{
	paths_now=$1
	shift
	fping -q -M -b "$paths_now" -C 3 -p 50 -t 1000 "$@" 2>&1 | while read -r paths_to paths_colon paths_times; do
		[ "$paths_colon" = : ] || continue
		paths_best=
		for paths_time in $paths_times; do
			case $paths_time in
			- | *[!0-9.]*) continue ;;
			esac
			paths_time=${paths_time%%.*}
			[ -n "$paths_best" ] && [ "$paths_time" -ge "$paths_best" ] || paths_best=$paths_time
		done
		printf '%s %s\n' "$paths_to" "${paths_best:-lost}"
	done
}

paths_silent()
{
	[ "${paths_lenient:-}" = yes ] || todo silent "$node_name" "$1" || return
	warn silent "$node_name" "$1"
}

paths_small()
{
	[ "${paths_lenient:-}" = yes ] || todo small "$1" "$node_name" "$2" || return
	warn small "$1" "$node_name" "$2"
}

# paths_judge SIZE ANSWERS [NIC]
paths_judge()
{
	paths_limit=$((cluster_token / 100))
	while read -r paths_to paths_best; do
		case $paths_to,$paths_best in
		,*) ;;
		*,lost)
			if fping -q -r 1 -t 1000 ${3:+-I "$3"} "$paths_to" >/dev/null 2>&1; then
				paths_small "$(($1 + 28))" "$paths_to${3:+ ($3)}" || return
			else
				paths_silent "$paths_to${3:+ ($3)}" || return
			fi
			;;
		*)
			[ "$paths_best" -le $paths_limit ] || warn slow "$node_name" "$paths_to" "$paths_best" "$paths_limit"
			printf '%s %s bytes %s ms\n' "$paths_to" "$1" "$paths_best"
			;;
		esac
	done <<-EOF
	$2
	EOF
}

# Tests one path of a target with multipath. A bound path must not follow the route.
paths_storage()
{
	local sizes='' storage_nic="${path_iface:+$path_nic}"
	paths_card "$path_address"
	paths_add "$path_address" "${storage_nic:-$card}"
	[ -n "$sizes" ] || { paths_silent "$path_name"; return; }
	paths_judge "$paths_size" "$(paths_try "$paths_size" ${storage_nic:+-I "$storage_nic"} "$path_address")" \
		"$storage_nic"
}

# A cluster that exists must remain repairable with a bad path. It has others, or initiator/connect fails.
paths_multipath()
{
	local paths_lenient=no
	[ -n "${cluster_multipath:-}" ] || return 0
	[ ! -e /etc/corosync/authkey ] && ! corosync_up || paths_lenient=yes
	for paths_name in $cluster_multipath; do
		path_each "$paths_name" paths_storage || return
	done
}

# Corosync's ports in an adopted cluster that is stopped: its nodes may lack the SSH trust that validation/ports
# needs. A peer answers that nobody listens; a firewall that drops packets does not.
paths_ports()
{
	paths_links=
	for paths_peer in $nodes_in; do
		[ "$paths_peer" != "$node_name" ] || continue
		paths_port=5405
		for paths_want in heartbeat enterprise; do
			node_link "$paths_peer" $paths_want || continue
			paths_links="$paths_links $link,$paths_port"
			paths_port=$((paths_port + 1))
		done
	done
	[ -n "$paths_links" ] && have perl || return 0
	# shellcheck disable=SC2086 # a list of words
	paths_closed=$(perl -MIO::Socket::IP -MSocket -MErrno -e 'for (@ARGV) {
		my ($host, $port) = /^(.*),(\d+)$/; my $heard = 0;
		my $s = IO::Socket::IP->new(PeerHost => $host, PeerPort => $port, Type => SOCK_DGRAM) or next;
		for (1 .. 3) {
			my ($r, $b) = ("", "");
			defined send($s, "\0", 0) or $heard |= $!{ECONNREFUSED};
			vec($r, fileno($s), 1) = 1;
			next unless select($r, undef, undef, 0.4);
			defined recv($s, $b, 1, 0) or $heard |= $!{ECONNREFUSED};
			last;
		}
		print "$_\n" unless $heard;
	}' $paths_links)
	for paths_peer in $paths_closed; do
		warn closed "${paths_peer##*,}" "${paths_peer%,*}" "$node_name"
	done
}

# Corosync has a second link, but the lock manager and migrations know the address of the first one alone. A bond,
# also below a VLAN or a bridge, gives that address a second cable.
paths_cable()
{
	[ -z "${cluster_fallback:-}" ] || return 0
	node_link "$node_name" heartbeat || node_link "$node_name" enterprise || return 0
	while IFS=$bascule_tab read -r paths_nic _ _ paths_address _; do
		[ "${paths_address%/*}" = "$link" ] || continue
		for paths_bond in "/sys/class/net/$paths_nic/bonding" "/sys/class/net/$paths_nic"/lower_*/bonding; do
			[ -d "$paths_bond" ] || continue
			! node_link "$node_name" heartbeat || warn no-fallback "$node_name" "$paths_nic"
			return 0
		done
		warn one-cable "$node_name" "$paths_nic"
	done <<-EOF
	$nics
	EOF
}

# The links of the cluster that runs here, as it sees them itself.
paths_running()
{
	paths_peer=
	reads_get corosync-cfgtool -n 2>/dev/null
	while read -r line; do
		case $line in
		'nodeid: '*reachable*) paths_peer=${line#nodeid: } ;;
		'LINK: '*' connected'*) ;;
		'LINK: '*) fail link-down "$node_name" "${paths_peer%%[!0-9]*}" || return ;;
		esac
	done <<-EOF
	$REPLY
	EOF
}

check()
{
	have fping || todo no-fping || return
	paths_find
	for paths_each in $sizes; do
		eval "paths_list=\$to_$paths_each"
		# shellcheck disable=SC2086 # a list of addresses
		paths_judge "$paths_each" "$(paths_try "$paths_each" $paths_list)" || return
	done
	paths_multipath || return
	paths_cable
	if corosync_up; then
		paths_running
	elif [ "${cluster_adopted:-}" = yes ]; then
		paths_ports
	fi
}
