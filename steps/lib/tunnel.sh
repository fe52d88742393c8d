# The cluster's links, and the tunnel that stands in for the first one.
# shellcheck shell=dash

# cluster_links
# Sets $link_uses to the uses of the networks that carry Corosync's links, in their order. The storage network gets one
# only with the tunnel: without it, the loss of the LAN would freeze GFS2 for good. Reads $addresses and
# $cluster_fallback.
cluster_links()
{
	local link
	link_uses='heartbeat enterprise'
	node_link "$node_name" heartbeat || link_uses=enterprise${cluster_fallback:+ storage}
}

# $tunnel_device
# The name of its interface.
tunnel_device=bascule-hb

# tunnel_cut_off
# Sets $cut_off to the link 0 addresses of the nodes that Corosync reaches only on another link.
tunnel_cut_off()
{
	cut_off=$(corosync-cfgtool -n 2>/dev/null | sed -n '/ connected/!s/.*LINK: 0 .*->\([0-9a-fA-F.:]*\)).*/\1/p')
}

# tunnel_carries
# True if link 0 is down, and each node behind it answers through the tunnel. Nothing listens on the last of libvirt's
# ports, so a refusal is the answer.
tunnel_carries()
{
	local carries_peer
	tunnel_cut_off
	for carries_peer in $cut_off; do
		ip route get "$carries_peer" ipproto tcp 2>/dev/null | grep -q " dev $tunnel_device " || return
		# shellcheck disable=SC2016 # for bash
		timeout 4 bash -c ': <>/dev/tcp/$0/49215 && echo open' "$carries_peer" 2>&1 |
			grep -Eq 'refused|^open' || return
	done
	[ -n "$cut_off" ]
}
