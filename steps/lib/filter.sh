# The bridges that carry guests, and the packet filters on a node: bascule's own, and the owner's.
# shellcheck shell=dash

# guest_bridges
# Reads $node_bridges. Sets $bridges to those of them that exist, those of the VLANs, and any other with a guest on it.
guest_bridges()
{
	local bridges_path bridges_port
	bridges=
	for bridges_path in /sys/class/net/*/brif; do
		set -- "${bridges_path%/*}"
		case $bascule_newline${node_bridges:-} in
		*"$bascule_newline${1##*/}$bascule_tab"*) bridges="$bridges ${1##*/}" && continue ;;
		esac
		for bridges_port in "$bridges_path"/*; do
			bridge_is_vlan "${1##*/}" || [ -e "/sys/class/net/${bridges_port##*/}/tun_flags" ] || continue
			bridges="$bridges ${1##*/}"
			break
		done
	done
}

# bridge_is_vlan BRIDGE
# True if the hook 10-vlan has made it.
bridge_is_vlan() { [ -e "/sys/class/net/$1/brif/tag${1#vlan}" ]; }

# filter_drops_guests
# True if br_netfilter hands the guests' IPv4 traffic to a firewall that forwards none of it. Sets $dropped to those
# bridges. Reads $node_bridges.
filter_drops_guests()
{
	local line bridges drops_all drops_bridge drops_judged=''
	first_line /proc/sys/net/bridge/bridge-nf-call-iptables || return
	drops_all=$line
	guest_bridges
	for drops_bridge in $bridges; do
		first_line "/sys/class/net/$drops_bridge/bridge/nf_call_iptables"
		[ "$drops_all" != 1 ] && [ "$line" != 1 ] || drops_judged="$drops_judged $drops_bridge"
	done
	[ -n "$drops_judged" ] || return
	dropped=$({
		nft --stateless --terse list ruleset
		! file_has /proc/net/ip_tables_names filter || iptables-legacy-save -t filter
	} 2>/dev/null | awk -v bridges="$drops_judged" "$forward_awk")
	[ -n "$dropped" ]
}

# filter_lacks FAMILY…
# True if one of bascule's tables is not loaded, as after `nft flush ruleset`, or nft cannot tell.
filter_lacks()
{
	local lacks_tables lacks_family
	[ $# -gt 0 ] || return
	lacks_tables=$(nft list tables 2>/dev/null)$bascule_newline
	for lacks_family; do
		[ "${lacks_tables#*"table $lacks_family bascule$bascule_newline"}" != "$lacks_tables" ] || return 0
	done
	return 1
}

# filter_needs_tags
# True if a guest runs here whose tagged frames are to be dropped.
filter_needs_tags()
{
	set -- /sys/class/net/bvm*
	[ -e "$1" ]
}

# filter_tell
# Prints the row of `status` if a table is gone that this node should have. Reads $node_name.
filter_tell()
{
	set --
	[ ! -e /etc/systemd/system/bascule-isolation.service ] || set -- inet arp
	! filter_needs_tags || set -- "$@" bridge
	! filter_lacks "$@" || row local no-filter "$node_name"
}
