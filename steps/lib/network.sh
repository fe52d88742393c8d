# Network interfaces, addresses, and commands on other nodes.
# shellcheck shell=dash

# portal_name ADDRESS PORT
# Sets $portal to ADDRESS:PORT as the kernel and ss write it, with brackets for IPv6.
portal_name()
{
	case $1 in
	*:*) portal=[$1]:$2 ;;
	*) portal=$1:$2 ;;
	esac
}

# nic_has NIC ADDRESS/PREFIX
# True if the interface has the address, and it has passed duplicate detection. Sets $nic_flags to what `ip`
# prints after it.
nic_has()
{
	local - IFS="$IFS" REPLY nic_line
	# The checks of one request share the list of all interfaces.
	if [ -n "${reads_file:-}" ]; then reads_get ip -o address show; else reads_get ip -o address show dev "$1"; fi \
		2>/dev/null || return 1
	set -f
	IFS=$bascule_newline
	for nic_line in $REPLY; do
		case "${nic_line#* } " in
		*' tentative '* | *' dadfailed '*) ;;
		"$1 "*"inet $2 "* | "$1 "*"inet6 $2 "*) nic_flags=${nic_line#*" $2 "} && return ;;
		esac
	done
	return 1
}

# nic_keeper NIC
# True if another tool manages the interface. Sets $other to that tool or its file.
nic_keeper()
{
	local nic_mac
	other=
	first_line "/sys/class/net/$1/address"
	nic_mac=$line
	if grep -Eqs "^[[:space:]]*iface[[:space:]]+$1[[:space:]]" \
		/etc/network/interfaces /etc/network/interfaces.d/*; then
		other=ifupdown
	elif grep -iqsxF -e "interface-name=$1" -e "mac-address=${nic_mac:-none}" \
		/etc/NetworkManager/system-connections/* /run/NetworkManager/system-connections/*; then
		other=NetworkManager
	else
		nic_networkd "$1"
	fi
	[ -n "$other" ]
}

# nic_networkd NIC
# Part of nic_keeper. Sets $other if systemd-networkd configures the interface from a file that is not ours. A
# file that matches every interface counts only if this one got an address from it. Reads $nic_mac.
nic_networkd()
{
	local nic_file nic_match nic_key nic_text
	first_line "/sys/class/net/$1/ifindex" && [ -r "/run/systemd/netif/links/$line" ] || return
	nic_file=
	nic_match='(Name|MACAddress|PermanentMACAddress)'
	while IFS='=' read -r nic_key nic_text; do
		[ "$nic_key" != NETWORK_FILE ] || nic_file=$nic_text
	done <"/run/systemd/netif/links/$line"
	grep -qx ADDRESS_STATE=routable "/run/systemd/netif/links/$line" ||
		grep -Eiqs "^$nic_match=(.*[[:space:]])?($1|${nic_mac:-none})([[:space:]]|\$)" "$nic_file" || return
	case ${nic_file##*/} in
	*-bascule-*) ;;
	*-netplan-*) other=netplan ;;
	*cloud-init*) other=cloud-init ;;
	*) other=$nic_file ;;
	esac
}

# networkd_reload
# Enables and starts systemd-networkd if necessary, and reloads it. Returns non-zero on failure.
networkd_reload()
{
	systemctl -q is-enabled systemd-networkd || run systemctl --no-reload enable systemd-networkd 2>&1
	systemctl -q is-active systemd-networkd || run systemctl start systemd-networkd || return
	run networkctl reload
}

# ssh_doors
# Prints each local address that has an established SSH session, on any port. Reads $SSH_CONNECTION.
ssh_doors()
{
	local door_who
	# shellcheck disable=SC2086 # CLIENT PORT SERVER PORT
	set -- ${SSH_CONNECTION:-}
	[ $# -lt 4 ] || printf '%s\n' "${3#::ffff:}"
	ss -Htnp state established | while read -r _ _ door _ door_who; do
		case $door_who in
		*'"sshd'* | *'"dropbear'*) ;;
		*) continue ;;
		esac
		door=${door%:*}
		door=${door#[}
		door=${door%]}
		door=${door#::ffff:}
		printf '%s\n' "${door%%%*}"
	done
}

# nic_arp_lines NIC
# Prints the lines for /etc/sysctl.d by which the interface uses only its own addresses in ARP.
nic_arp_lines()
{
	local arp_prefix="net.ipv4.conf.$1."
	case $1 in
	*.*) arp_prefix=net/ipv4/conf/$1/ ;;
	esac
	text_lines "${arp_prefix}arp_ignore=1" "${arp_prefix}arp_announce=2"
}

# $peer_kex
# An option of ssh for logins that carry no secret. It prefers the cheapest of OpenSSH's default key exchanges.
peer_kex='KexAlgorithms=^ecdh-sha2-nistp256,curve25519-sha256'

# peer_socket NODE
# Sets $peer_socket to the path by which the checks of one request share a login to the node, or to "none".
peer_socket()
{
	peer_socket=none
	[ -z "${reads_file:-}" ] || peer_socket=/run/bascule-ssh.$$.$1
	[ ${#peer_socket} -le 90 ] || peer_socket=none # a socket's path is short
}

# peer_ask ADDRESS COMMAND [quick [SOCKET]]
# Runs the command on another node over SSH and returns its status. Sets $said to its output, without banners,
# login messages or warnings of ssh. Returns 255 if there is no connection; $said is then the error.
# With `quick` it uses $peer_kex, which needs OpenSSH 8.1. The login then stays open at SOCKET for a minute.
peer_ask()
{
	local peer_mark peer_line peer_code
	peer_mark=@bascule-$$-
	peer_line=$bascule_newline
	said=$(ssh -n -o BatchMode=yes -o StrictHostKeyChecking=yes -o ConnectTimeout=20 -o ServerAliveInterval=10 \
		-o ServerAliveCountMax=2 ${3:+-o "$peer_kex"} ${4:+-M -S "$4" -o ControlPersist=60} "root@$1" \
		"echo; echo ${peer_mark}begin; { $2$peer_line} 2>/dev/null; echo ${peer_mark}end \$?" 2>&1)
	case $said in
	*"${peer_mark}begin"*"${peer_mark}end "*) ;;
	*) return 255 ;;
	esac
	said=${said#*"${peer_mark}begin"}
	peer_code=${said##*"${peer_mark}end "}
	said=${said%"${peer_mark}end "*}
	# the line breaks of the two marks
	said=${said#?}
	said=${said%"$peer_line"}
	peer_code=${peer_code%%[!0-9]*}
	return "${peer_code:-255}"
}

# $heartbeat_suffix
# Appended to a node's name, this names its address on the heartbeat network.
heartbeat_suffix=-heartbeat

# node_link NODE USE
# Reads $addresses. Sets $link to the node's address on the network of that use, without the prefix; of
# several, the management address. Returns 1 if it has none.
node_link()
{
	local - IFS="$bascule_newline" link_node="$1" link_use="$2" link_row
	set -f
	link=
	for link_row in ${addresses:-}; do
		case $link_row in
		"$link_node$bascule_tab"*) IFS=$bascule_tab ;;
		*) continue ;;
		esac
		# shellcheck disable=SC2086 # NODE NETWORK USE NIC ADDRESS ROLE
		set -- $link_row
		[ "${3:-}" = "$link_use" ] && [ "${5:--}" != - ] || continue
		[ -z "$link" ] || [ "${6:-}" = manage ] || continue
		link=${5%/*}
	done
	[ -n "$link" ]
}

# migration_link NODE
# Reads $nodes and $addresses. Sets $link to the address on which the node receives live migrations. That is its
# heartbeat address if every hypervisor has one. Otherwise it is its management address, and the status is 1.
migration_link()
{
	local migration_node migration_roles migration_at migration_own migration_apart
	migration_own=
	migration_apart=yes
	while IFS=$bascule_tab read -r migration_node migration_roles _ _ migration_at _; do
		[ "$migration_node" != "$1" ] || migration_own=$migration_at
		case ,$migration_roles, in
		*,hypervisor,*) node_link "$migration_node" heartbeat || migration_apart=no ;;
		esac
	done <<-EOF
	$nodes
	EOF
	[ $migration_apart = yes ] && node_link "$1" heartbeat && return
	link=$migration_own
	return 1
}

# migration_prefers NETWORK
# True if it has migration = yes. Reads $cluster_migration.
migration_prefers()
{
	case $bascule_newline${cluster_migration:-} in
	*"$bascule_newline$1$bascule_tab"*) ;;
	*) return 1 ;;
	esac
}

# node_in_network NODE NETWORK
# Reads $addresses. Sets $link to the node's first address there, $link_nic to its interface, and $link_use to the
# network's use. Returns 1 if it has none.
node_in_network()
{
	local in_rest="$bascule_newline${addresses:-}" in_key="$bascule_newline$1$bascule_tab$2$bascule_tab"
	while [ "${in_rest#*"$in_key"}" != "$in_rest" ]; do
		in_rest=${in_rest#*"$in_key"}
		IFS=$bascule_tab read -r link_use link_nic link _ <<-EOF
		${in_rest%%"$bascule_newline"*}
		EOF
		link=${link%/*}
		[ "$link" = - ] || return 0
	done
	return 1
}

# migration_pairs PEER
# Sets $pairs to a word "OWN-ADDRESS,ITS-ADDRESS" for each network with migration = yes that this node shares with
# the peer. Reads $node_name, $addresses and $cluster_migration.
migration_pairs()
{
	local link link_nic link_use pairs_network pairs_own
	pairs=
	while read -r pairs_network _; do
		[ -n "$pairs_network" ] && node_in_network "$node_name" "$pairs_network" || continue
		pairs_own=$link
		! node_in_network "$1" "$pairs_network" || pairs="$pairs $pairs_own,$link"
	done <<-EOF
	${cluster_migration:-}
	EOF
}

# mbit_lower FOLDER
# Lowers $mbit to the speed of the interface with this sysfs folder, if it reports one. A bond reports the sum of its
# members, but one migration uses only one of them.
mbit_lower()
{
	local mbit_member mbit_stacked=''
	for mbit_member in "$1"/lower_*; do
		[ -e "$mbit_member" ] && [ ! -e "$mbit_member/tun_flags" ] || continue
		mbit_stacked=yes
		mbit_lower "$mbit_member"
	done
	[ -z "$mbit_stacked" ] && first_line "$1/speed" 2>/dev/null || return 0
	case $line in
	0* | *[!0-9]* | ????????*) return 0 ;;
	esac
	[ "$line" -ge "${mbit:-10000000}" ] || mbit=$line
}
