#!/bin/sh
# Written by bascule (service/agents).
# A hook of ocf:bascule:vm that makes the bridges for the key vlan. The bridge vlanID-HASH carries that VLAN of the
# uplink of the bridge whose name has this hash. They last until the next boot, after which bascule-catch-up calls this.
#
#	10-vlan pre-start DOMAIN, 10-vlan make DEFINITION…, or 10-vlan filter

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

case $1 in
filter) tags_filter; exit ;;
pre-start) set -- "/etc/bascule/vm/$2.xml" ;;
make) shift ;;
*) exit 0 ;;
esac

# HASH
uplink_of()
{
	for port in /sys/class/net/*/brif/*; do
		parent=${port%/brif/*} port=${port##*/}
		[ -e "/sys/class/net/$port/tun_flags" ] ||
			[ "$(echo "${parent##*/}" | sha256sum | cut -c1-4)" != "$1" ] || echo "$port"
	done
}

# NAME. The kernel refuses a VLAN that the node uses itself. The node gets no address in the guests' one.
bridge_make()
{
	id=${1%-*} tagged=tag${1#vlan}
	[ ! -e "/sys/class/net/$1/brif/$tagged" ] || return 0
	[ -e "/sys/class/net/$tagged" ] ||
		ip link add link "$(uplink_of "${1#*-}")" name "$tagged" type vlan id "${id#vlan}" || return
	[ -e "/sys/class/net/$1" ] || ip link add name "$1" type bridge forward_delay 0 mcast_snooping 0 || return
	for link in "$tagged" "$1"; do
		sysctl -qe "net.ipv6.conf.$link.disable_ipv6=1" "net.ipv4.conf.$link.arp_ignore=8" \
			"net.ipv4.conf.$link.rp_filter=1" && ip link set dev "$link" up || return
	done
	ip link set dev "$tagged" master "$1"
}

# A VM starts without the filter too, and `bascule check` then reports that.
! grep -qs 'dev=.bvm' "$@" || tags_filter || logger -t bascule-vm 'cannot filter VLAN tags'
bridges=$(grep -Eohs 'bridge=.vlan[0-9]+-[0-9a-f]{4}\b' "$@") || exit 0
exec 9>/run/bascule-vlan.lock && flock 9
code=0
for bridge in $bridges; do
	bridge_make "${bridge#bridge=?}" || code=1
done
exit $code
