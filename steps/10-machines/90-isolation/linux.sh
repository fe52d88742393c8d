isolation_file=/etc/bascule/isolation.nft
isolation_unit=/etc/systemd/system/bascule-isolation.service

# ADDRESS PORTS
isolation_close()
{
	local family=ip
	case $1 in *:*) family=ip6 ;; esac
	rules="$rules		$family daddr $1 tcp dport { $2 } counter drop$bascule_newline"
	[ $family = ip6 ] || unanswered="$unanswered		arp daddr ip $1 drop$bascule_newline"
}

# BRIDGE. One that has an address, or answers ARP for other interfaces, may be the admin host's way in.
isolation_close_bridge()
{
	if first_line "/proc/sys/net/ipv4/conf/$1/arp_ignore"; then
		[ "$line" != 0 ] && [ -z "$(ip -4 -o address show dev "$1")" ] ||
			{ warn switch-open "$node_name" "$1"; return 0; }
	fi
	rules="$rules		iifname \"$1\" counter drop$bascule_newline"
}

# Sets $rules, $unanswered (those for ARP), $private (the interfaces that they spare), $closed (the addresses of those)
# and $ports (a filter for ss).
isolation_plan()
{
	local nic use address role port first second via chap migration=open
	rules='' unanswered='' private="lo $tunnel_device" closed='' ports='sport = 21064'
	while IFS=$bascule_tab read -r nic _ use address role _; do
		case $use,$role,$address in
		*,switch,-) isolation_close_bridge "$hypervisor_switch" ;;
		enterprise,* | *,switch,* | *,- | ,,) ;;
		*)
			private="$private $nic" closed="$closed ${address%/*}"
			[ "$use" != heartbeat ] || [ "${node_roles#*hypervisor}" = "$node_roles" ] ||
				{ isolation_close "${address%/*}" '21064, 49152-49215' && migration=; }
			;;
		esac
	done <<-EOF
	$nics
	EOF
	[ -z "$migration" ] || [ "${node_roles#*hypervisor}" = "$node_roles" ] || warn migration-open "$node_name"
	while IFS=$bascule_tab read -r _ port first second via chap; do
		for address in $first ${second#-}; do
			if [ "$via" != - ] && word_in "$address" "$closed"; then
				isolation_close "$address" "$port"
				ports="$ports or sport = $port"
			elif [ "$chap" = - ]; then
				warn portal-open "$node_name" "$address"
			fi
		done
	done <<-EOF
	$node_portals
	EOF
}

# FAMILY RULES
isolation_table()
{
	local nic
	text_lines "table $1 bascule" "delete table $1 bascule" \
		"table $1 bascule {" '	chain input {' '		type filter hook input priority -10'
	for nic in $private; do text_lines "		iifname \"$nic\" accept"; done
	text_lines "$2	}" '}'
}

# Linux answers ARP on every interface. Where the networks share a switch, peers would then send to a filtered one.
isolation_text()
{
	text_lines '# Written by bascule (machines/isolation).'
	isolation_table inet "$rules"
	isolation_table arp "$unanswered"
}

# A peer may have learnt the wrong interface already. It learns the right one when this node asks for its address.
isolation_announce()
{
	local own peer
	ss -Htn state established "( $ports )" | tr -d '[]' | while read -r _ _ own peer; do
		word_in "${own%:*}" "$closed" || continue
		ip neighbour flush to "${peer%:*}"
		fping -q -c 1 -t 2000 -S "${own%:*}" "${peer%:*}"
	done >/dev/null 2>&1
	return 0
}

isolation_is_wanted()
{
	[ -n "$rules" ] || return
	[ "$cluster_isolate" != yes ] && [ ! -e $isolation_unit ] || return 0
	set -- /sys/kernel/config/target/iscsi/*.*
	[ -e "$1" ] || [ -e /etc/corosync/authkey ] || return 0
	warn advised "$node_name"
	return 1
}

isolation_cuts_nobody()
{
	local own peer way
	while read -r _ _ own peer; do
		[ -n "$peer" ] && word_in "${own%:*}" "$closed" || continue
		way=$(ip -o route get "${peer%:*}" | sed 's/.* dev \([^ ]*\).*/\1/')
		word_in "$way" "$private" || fail would-cut "$own" "${peer%:*}" "$way" || return
	done <<-EOF
	$(ss -Htn state established "( $ports )" | tr -d '[]')
	EOF
}

# The hook 10-vlan loads that table, but `nft flush ruleset` removes it.
isolation_lacks_tags()
{
	set -- /sys/class/net/bvm*
	[ -e "$1" ] && ! nft list table bridge bascule >/dev/null 2>&1
}

check()
{
	[ "$task_undo" != yes ] || { [ -e $isolation_unit ] || todo open "$node_name"; return; }
	! by_hand || return 0
	! isolation_lacks_tags || todo tags-open "$node_name" || return
	if [ "$cluster_isolate" = no ] || ! { isolation_plan; isolation_is_wanted; }; then
		[ ! -e $isolation_unit ] || todo unwanted "$node_name"
		return
	fi
	file_matches $isolation_file isolation_text &&
		step_text isolation.service && file_is $isolation_unit "$REPLY" &&
		[ -L /etc/systemd/system/sysinit.target.wants/bascule-isolation.service ] &&
		nft list table inet bascule >/dev/null 2>&1 && return
	isolation_cuts_nobody && todo open "$node_name"
}

files()
{
	[ "$cluster_isolate" != no ] && { isolation_plan; isolation_is_wanted; } >/dev/null || return 0
	isolation_text | show_file $isolation_file
	step_file isolation.service | show_file $isolation_unit
}

apply()
{
	! isolation_lacks_tags || run /usr/local/lib/bascule/vm.d/10-vlan filter || return
	if [ "$cluster_isolate" = no ] || ! { isolation_plan; isolation_is_wanted; } >/dev/null; then
		undo
		return
	fi
	isolation_cuts_nobody || return
	isolation_text | put_file $isolation_file 644
	[ $? -ne 2 ] || return 1
	step_file isolation.service | put_file $isolation_unit 644
	[ $? -ne 2 ] || return 1
	run systemctl -q enable bascule-isolation && run systemctl restart bascule-isolation ||
		fail not-loaded "$node_name" || return
	isolation_announce
}

undo()
{
	[ -e $isolation_unit ] || return 0
	run systemctl -q disable --now bascule-isolation && run nft 'table inet bascule; delete table inet bascule' &&
		run nft 'table arp bascule; delete table arp bascule' &&
		run rm -f $isolation_unit $isolation_file
}
