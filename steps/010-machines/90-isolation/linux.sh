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

# BRIDGE. True if the node itself uses it. An automatic IPv6 address counts only while it has an SSH session.
isolation_bridge_is_used()
{
	local family address rest
	[ -e "/sys/class/net/$1" ] || return
	while read -r _ _ family address rest; do
		case "$family $rest" in
		' ') ;;
		inet6*'scope link'* | inet6*dynamic*) ! ssh_doors | grep -qxF "${address%/*}" || return 0 ;;
		*) return 0 ;;
		esac
	done <<-EOF
	$(ip -o address show dev "$1")
	EOF
	[ -n "$(ip -4 route show dev "$1")" ]
}

# An address on the virtual switch is the usual layout, so it is named only to those who ask for isolation.
isolation_close_bridges()
{
	local bridge address bridges listed=''
	while read -r bridge address; do
		[ -n "$bridge" ] || return 0
		listed="$listed $bridge"
		if [ "$address" = - ] && ! isolation_bridge_is_used "$bridge"; then
			rules="$rules		iifname \"$bridge\" counter drop$bascule_newline"
			unanswered="$unanswered		iifname \"$bridge\" drop$bascule_newline"
		elif [ "$address" = - ] || [ "$bridge" != "$hypervisor_switch" ] || [ "$cluster_isolate" = yes ]; then
			warn switch-open "$node_name" "$bridge"
		fi
	done <<-EOF
	${node_bridges%"$bascule_newline"}
	EOF
	guest_bridges
	for bridge in $bridges; do
		word_in "$bridge" "$listed" || bridge_is_vlan "$bridge" || warn bridge-unlisted "$node_name" "$bridge"
	done
}

# NETWORK USE ADDRESS, of a hypervisor's private interface.
isolation_close_migration()
{
	if [ "$2" = heartbeat ]; then
		isolation_close "$3" '21064, 49152-49215'
		migration=
	elif migration_prefers "$1"; then
		isolation_close "$3" 49152-49215
	fi
}

# Without a heartbeat network, DLM and migrations share the LAN with the guests. Only the hypervisors may connect to
# those ports, and no guest may do so in their name. Other connections may have such a port by chance, so only the first
# packet counts. Sets $shared and $forged to the rules.
isolation_close_lan()
{
	local node use address family first='tcp dport { 21064, 49152-49215 } tcp flags & (syn | ack) == syn'
	while IFS=$bascule_tab read -r node _ use _ address _; do
		[ "$use" = enterprise ] && [ "$address" != - ] && isolation_is_hypervisor "$node" || continue
		case $address in *:*) family=ip6 ;; *) family=ip ;; esac
		address="$family saddr ${address%/*} $first"
		shared="$shared		$address accept$bascule_newline"
		forged="$forged		meta iifkind \"tun\" $address counter drop$bascule_newline"
	done <<-EOF
	$addresses
	EOF
	shared="$shared		$first counter drop$bascule_newline"
}

# NODE. One that is leaving still has VMs to hand over.
isolation_is_hypervisor()
{
	local name roles
	while IFS=$bascule_tab read -r name roles _; do
		[ "$name" != "$1" ] || [ "${roles#*hypervisor}" = "$roles" ] || return 0
	done <<-EOF
	$nodes
	EOF
	return 1
}

# Sets $rules, $unanswered (those for ARP), $private (the interfaces that they spare), $closed (the addresses of those)
# and $ports (a filter for ss).
isolation_plan()
{
	local nic network use address role port first second via chap migration=open
	shared='' forged='' rules='' unanswered='' private="lo $tunnel_device" closed='' ports='sport = 21064'
	isolation_close_bridges
	while IFS=$bascule_tab read -r nic network use address role _; do
		case $use,$role,$address in
		*,- | ,,) ;;
		enterprise,* | *,switch,*)
			[ "${node_roles#*hypervisor}" = "$node_roles" ] || ! migration_prefers "$network" ||
				warn migration-public "$node_name" "$nic"
			;;
		*)
			private="$private $nic" closed="$closed ${address%/*}"
			[ "${node_roles#*hypervisor}" = "$node_roles" ] ||
				isolation_close_migration "$network" "$use" "${address%/*}"
			;;
		esac
	done <<-EOF
	$nics
	EOF
	[ -z "$migration" ] || [ "${node_roles#*hypervisor}" = "$node_roles" ] || isolation_close_lan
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
	[ "$isolation_scope" = all ] || text_lines "$isolation_mark"
	isolation_table inet "$rules$shared"
	isolation_table arp "$unanswered"
	[ -n "$forged" ] || return 0
	text_lines 'table bridge bascule-lan' 'delete table bridge bascule-lan' 'table bridge bascule-lan {' \
		'	chain prerouting {' '		type filter hook prerouting priority -200' "$forged	}" '}'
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
	ip -4 neighbour flush all >/dev/null 2>&1 # all others learn it with the next packet to them
	return 0
}

isolation_mark='# Only the ports of DLM and migration: this machine was in service.'

# A machine in service gets no rule that could cut off a client, unless the cluster file asks for that.
isolation_is_wanted()
{
	isolation_scope=all
	[ -n "$rules$shared" ] || return
	[ "$cluster_isolate" != yes ] || return 0
	[ ! -e $isolation_unit ] || file_has $isolation_file "$isolation_mark" || return 0
	set -- /sys/kernel/config/target/iscsi/*.*
	[ -e "$1" ] || [ -e /etc/corosync/authkey ] || return 0
	[ -z "$rules" ] || warn advised "$node_name"
	isolation_scope=lan rules='' unanswered='' closed=''
	[ -n "$shared" ]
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

isolation_open_lan()
{
	! file_has $isolation_file 'table bridge bascule-lan' ||
		run nft 'table bridge bascule-lan; delete table bridge bascule-lan'
}

# The hook 10-vlan loads that table, but `nft flush ruleset` removes it.
isolation_lacks_tags() { filter_needs_tags && filter_lacks bridge; }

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
		! filter_lacks inet arp && return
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
	[ -n "$forged" ] || isolation_open_lan || return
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
		isolation_open_lan && run rm -f $isolation_unit $isolation_file
}
