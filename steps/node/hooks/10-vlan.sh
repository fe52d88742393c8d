#!/bin/sh
# Written by bascule (service/agents).
# A hook of ocf:bascule:vm that makes the bridges for the key vlan. The bridge vlanID-HASH carries that VLAN of the
# bridge whose name has this hash. They last until the next boot, after which bascule-catch-up calls this.
#
# A VLAN device takes its frames from a port before the port's own bridge sees them. So the uplink gets one, and so
# does each guest's port that may tag. Unlike VLAN filtering, that changes no bridge of the owner's, and no guest.
#
#	10-vlan pre-start DOMAIN, 10-vlan make DEFINITION…, 10-vlan started, or 10-vlan filter

# vm/define gives the ports of a VM without a trunk this name. VLAN 0 only gives an untagged frame a priority.
tags_filter()
{
	nft 'table bridge bascule; delete table bridge bascule; table bridge bascule {
		chain sent {
			type filter hook prerouting priority -300
			iifname "bvm*" ether type { 8021q, 8021ad, 0x9100 } counter drop
		}
		chain received {
			type filter hook postrouting priority 300
			oifname "bvm*" vlan id 0 vlan type != { 8021q, 8021ad, 0x9100 } accept
			oifname "bvm*" ether type { 8021q, 8021ad, 0x9100 } drop
		}
	}'
}

# BRIDGE. Prints its hash.
hash_of() { echo "$1" | sha256sum | cut -c1-4; }

# HASH
uplink_of()
{
	for port in /sys/class/net/*/brif/*; do
		parent=${port%/brif/*} port=${port##*/}
		case ${parent##*/} in vlan*-"$1") continue ;; esac
		[ -e "/sys/class/net/$port/tun_flags" ] || [ "$(hash_of "${parent##*/}")" != "$1" ] || echo "$port"
	done
}

# LINK. The node gets no address in the guests' VLAN.
link_raise()
{
	sysctl -qe "net.ipv6.conf.$1.disable_ipv6=1" "net.ipv4.conf.$1.arp_ignore=8" "net.ipv4.conf.$1.rp_filter=1" &&
		ip link set dev "$1" up
}

# BRIDGE PORT DEVICE. Joins that VLAN of the port to the bridge. The kernel refuses a VLAN that the node uses itself.
port_join()
{
	id=${1%-*}
	[ -e "/sys/class/net/$3" ] || ip link add link "$2" name "$3" type vlan id "${id#vlan}" || return
	[ -e "/sys/class/net/$1" ] || ip link add name "$1" type bridge forward_delay 0 mcast_snooping 0 || return
	link_raise "$3" && link_raise "$1" && ip link set dev "$3" master "$1"
}

# NAME
bridge_make()
{
	[ -e "/sys/class/net/$1/brif/tag${1#vlan}" ] || port_join "$1" "$(uplink_of "${1#*-}")" "tag${1#vlan}"
}

# The devices go away with the guest's port, which may happen at any moment.
trunks_join()
{
	for path in /sys/class/net/*/brif/*; do
		parent=${path%/brif/*} tap=${path##*/}
		[ "${tap#bvm}" = "$tap" ] && [ -e "/sys/class/net/$tap/tun_flags" ] || continue
		read -r index <"/sys/class/net/$tap/ifindex" || continue
		for bridge in /sys/class/net/vlan[0-9]*-"$(hash_of "${parent##*/}")"; do
			device=trk${bridge##*/vlan}
			device=${device%-*}-$index
			[ -d "$bridge/brif" ] && [ ! -e "$bridge/brif/$device" ] || continue
			port_join "${bridge##*/}" "$tap" "$device" ||
				logger -t bascule-vm "cannot join the trunk $tap to ${bridge##*/}"
		done
	done
}

lock() { exec 9>/run/bascule-vlan.lock && flock 9; }

case $1 in
filter) tags_filter; exit ;;
started)
	set -- /sys/class/net/vlan*/brif/tag*
	[ ! -e "$1" ] || { lock && trunks_join; }
	exit 0
	;;
pre-start) set -- "/etc/bascule/vm/$2.xml" ;;
make) shift ;;
*) exit 0 ;;
esac

# A VM starts without the filter too, and `bascule status` then reports that.
! grep -qs 'dev=.bvm' "$@" || tags_filter || logger -t bascule-vm 'cannot filter VLAN tags'
bridges=$(grep -Eohs 'bridge=.vlan[0-9]+-[0-9a-f]{4}\b' "$@") || exit 0
lock
code=0
for bridge in $bridges; do
	bridge_make "${bridge#bridge=?}" || code=1
done
trunks_join
exit $code
