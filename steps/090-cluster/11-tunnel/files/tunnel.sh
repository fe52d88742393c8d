#!/bin/sh
# Carries the TCP connections of the cluster's first link (DLM, live migration) through a WireGuard tunnel on the
# second, to each node that does not answer on the first. Pings and Corosync never take it, and see the link as it is.
#
#	bascule-tunnel up|watch|down
set -u
# The first line is "OWN-ADDRESS SUBNET". Each other node has a line "FIRST-ADDRESS SECOND-ADDRESS".
settings=/etc/bascule/tunnel
secret=/etc/corosync/authkey
device=bascule-hb
number=5413 # of the UDP port, the routing table and the rule

read -r own subnet <$settings || exit
case $own in
*:*) family=-6 ;;
*) family=-4 ;;
esac

# ADDRESS: all nodes share Corosync's key and may log in to each other, so separate keys would protect nothing more.
private_key()
{
	{ echo "bascule tunnel $1" && cat $secret; } | sha256sum | cut -c1-64 | tr a-f A-F | basenc --base16 -d | base64
}

# add|del: systemd-networkd removes all foreign rules and routes but the kernel's. The unreachable route keeps
# plain text away from the default gateway when the interface has lost its own route.
routing()
{
	ip $family rule "$1" priority $number to "$subnet" ipproto tcp table $number protocol kernel
	ip $family route "$1" unreachable "$subnet" metric 4000000 protocol kernel
}

up()
{
	set -e
	[ -s $secret ]
	ip link show $device >/dev/null 2>&1 || ip link add $device type wireguard
	private_key "$own" | wg set $device listen-port $number private-key /dev/stdin
	sed 1d $settings | while read -r peer second; do
		wg set $device peer "$(private_key "$peer" | wg pubkey)" allowed-ips "$peer" \
			endpoint "$second:$number" persistent-keepalive 25
	done
	# An interface without a carrier may lose its address, and the open connections need it.
	ip address add "$own" dev $device noprefixroute
	ip link set $device up
	routing add
}

down()
{
	routing del
	ip link del $device
	return 0
} 2>/dev/null

# Every three seconds, fping prints "ADDRESS : xmt/rcv/%loss = SENT/RECEIVED/…" for each node. The way back takes two
# such periods without a loss.
watch()
{
	diverted=' ' recovering=' '
	sed '1d; s/ .*//' $settings | fping --loop --period=1000 --squiet=3 2>&1 |
		while IFS=' /' read -r address _ word _ _ _ requests replies _; do
			[ "$word" != xmt ] || follow "$address" "$requests" "$replies"
		done
	return 1
}

follow()
{
	peer=$1 sent=$2 received=$3
	if [ "${diverted#*" $peer "}" = "$diverted" ]; then
		[ "$received" = 0 ] && ip route replace "$peer" dev $device table $number || return
		diverted="$diverted$peer "
		echo "$peer does not answer: its connections take the tunnel"
		return
	fi
	clean=$((received > 0 && received >= sent))
	if [ "${recovering#*" $peer "}" = "$recovering" ]; then
		[ $clean = 0 ] || recovering="$recovering$peer "
		return
	fi
	recovering="${recovering%" $peer "*} ${recovering#*" $peer "}"
	[ $clean = 1 ] || return
	ip route del "$peer" table $number
	diverted="${diverted%" $peer "*} ${diverted#*" $peer "}"
	echo "$peer answers again: its connections take the first link"
}

case ${1:-} in
up | watch | down) "$1" ;;
*) exit 2 ;;
esac
