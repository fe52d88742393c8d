trust_begin='# bascule: nodes of the cluster'
trust_end='# bascule: end'
trust_keys=/root/.ssh/authorized_keys
trust_hosts=/etc/ssh/ssh_known_hosts
trust_ports=/etc/ssh/ssh_config.d/60-bascule.conf

# trust_addresses NODE [USE]: all its addresses, or all but those for the disks, with commas between.
trust_addresses()
{
	trust_list=
	while IFS=$bascule_tab read -r trust_node _ trust_use _ trust_at _; do
		[ "$trust_node" = "$1" ] && [ "$trust_at" != - ] && [ "$trust_use" != "${2:-}" ] || continue
		trust_list="$trust_list${trust_list:+,}${trust_at%/*}"
	done <<-EOF
	$addresses
	EOF
}

# Root of each other node is let in, from its own addresses only.
trust_keys_block()
{
	text_lines "$trust_begin"
	while IFS=$bascule_tab read -r trust_peer trust_key; do
		[ -n "$trust_peer" ] && [ "$trust_peer" != "$node_name" ] || continue
		trust_addresses "$trust_peer"
		text_lines "from=\"$trust_list\" $trust_key bascule:$trust_peer"
	done <<-EOF
	$node_root_key_all
	EOF
	text_lines "$trust_end"
}

# The port of a node's SSH server, as it said itself: $port.
trust_port()
{
	port=22
	while IFS=$bascule_tab read -r port_node port_told; do
		[ "$port_node" != "$1" ] || port=${port_told:-22}
	done <<-EOF
	$node_ssh_port_all
	EOF
}

# For ssh, and libvirt by it. Without time limits, a migration to a node that dies holds up the whole failover.
trust_ports_text()
{
	while IFS=$bascule_tab read -r trust_peer _; do
		[ -n "$trust_peer" ] || continue
		trust_port "$trust_peer"
		trust_names "$trust_peer"
		text_lines "Host $(printf %s "$names" | tr , ' ')" '    ConnectTimeout 30' '    ServerAliveInterval 5' \
			'    ServerAliveCountMax 6'
		[ "$port" = 22 ] || text_lines "    Port $port"
	done <<-EOF
	$node_host_key_all
	EOF
}

# Every node by each name and address that may be used for it; the storage network is for disks.
trust_names()
{
	trust_addresses "$1" storage
	names=$1
	while IFS=$bascule_tab read -r trust_node _ trust_fqdn _; do
		[ "$trust_node" != "$1" ] || [ "$trust_fqdn" = "$1" ] || names=$trust_fqdn,$1
	done <<-EOF
	$nodes
	EOF
	! node_link "$1" heartbeat || names=$names,$1$heartbeat_suffix
	names=$names${trust_list:+,$trust_list}
}

trust_hosts_block()
{
	text_lines "$trust_begin"
	while IFS=$bascule_tab read -r trust_peer trust_key; do
		[ -n "$trust_peer" ] || continue
		trust_names "$trust_peer"
		trust_port "$trust_peer"
		[ "$port" = 22 ] || names=[$(printf %s "$names" | sed "s/,/]:$port,[/g")]:$port
		text_lines "$names $trust_key"
	done <<-EOF
	$node_host_key_all
	EOF
	text_lines "$trust_end"
}

# trust_holds FILE FUNCTION: true if the file's block is the one that the function prints.
trust_holds()
{
	text_of "$2"
	trust_wanted=$REPLY
	file_block "$1" "$trust_begin" "$trust_end"
	[ "$REPLY" = "$trust_wanted" ]
}

trust_rest() { sed -e "/^$trust_begin\$/,/^$trust_end\$/d" "$1" 2>/dev/null; }

# Two machines with one host key prove nothing to each other: $trust_twin has it.
trust_twins()
{
	trust_seen=' '
	while IFS=$bascule_tab read -r trust_peer trust_key; do
		[ -n "$trust_peer" ] || continue
		trust_twin=$trust_peer
		case $trust_seen in *" ${trust_key#* } "*) return 0 ;; esac
		trust_seen="$trust_seen${trust_key#* } "
	done <<-EOF
	$node_host_key_all
	EOF
	return 1
}

check()
{
	! trust_twins || fail twins "$trust_twin" || return
	trust_holds $trust_keys trust_keys_block || todo not-let-in "$node_name" || return
	trust_holds $trust_hosts trust_hosts_block && file_matches $trust_ports trust_ports_text ||
		todo not-known "$node_name"
}

files()
{
	{ trust_rest $trust_keys; trust_keys_block; } | show_file $trust_keys
	{ trust_rest $trust_hosts; trust_hosts_block; } | show_file $trust_hosts
	trust_ports_text | show_file $trust_ports
}

apply()
{
	! trust_twins || fail twins "$trust_twin" || return
	[ -d /root/.ssh ] || mkdir -m 700 /root/.ssh || return
	{
		trust_rest $trust_keys
		trust_keys_block
	} | put_file $trust_keys 600
	[ $? -ne 2 ] || return 1
	{
		trust_rest $trust_hosts
		trust_hosts_block
	} | put_file $trust_hosts 644
	[ $? -ne 2 ] || return 1
	trust_ports_text | put_file $trust_ports 644
	[ $? -ne 2 ]
}

undo()
{
	run rm -f $trust_ports
	for trust_file in $trust_keys $trust_hosts; do
		file_has "$trust_file" "$trust_begin" || continue
		trust_mode=644
		[ "$trust_file" != $trust_keys ] || trust_mode=600
		trust_left=$(trust_rest "$trust_file")
		if [ -n "$trust_left" ]; then
			printf '%s\n' "$trust_left" | put_file "$trust_file" "$trust_mode"
			[ $? -ne 2 ] || return 1
		else
			run rm -f "$trust_file"
		fi
	done
}
