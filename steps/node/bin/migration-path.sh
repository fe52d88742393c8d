#!/bin/sh
# Written by bascule (service/agents).
# Finds and watches the network for a live migration (docs/dev/handover.md). The node attribute bascule-migration has
# a word NETWORK,ADDRESS,SPEED for each network with migration = yes. SPEED is in Mbit/s, or 0 for no limit.
#
#	migration-path.sh choose FROM TO             prints "ADDRESS MIB-PER-SECOND"; fails if no network works
#	migration-path.sh lost ADDRESS HOST          succeeds if the destination answers only as HOST
#	migration-path.sh watch ADDRESS HOST DOMAIN MARK    when that happens, creates MARK and aborts the migration
set -fu

# NODE
networks_of() { crm_attribute --type nodes --node "$1" --name bascule-migration --query --quiet 2>/dev/null; }

# HOST SECONDS. Nothing listens on the last of libvirt's ports, so a refusal is the answer.
# shellcheck disable=SC2016 # for bash
connects() { LC_ALL=C timeout "$2" bash -c ': <>/dev/tcp/$0/49215 && echo open' "$1" 2>&1 | grep -Eq 'refused|^open'; }

# ADDRESS SECONDS. True if a packet of full size arrives. Without a carrier, the route would lead to the LAN's gateway.
carries()
{
	route=$(ip -o route get "$1" 2>/dev/null) && [ "${route#* via }" = "$route" ] || return
	route=${route#* dev }
	read -r mtu <"/sys/class/net/${route%% *}/mtu" || return
	case $1 in *:*) headers=48 ;; *) headers=28 ;; esac
	fping -q -M -b $((mtu - headers)) -B 1 -t 1000 -r $(($2 - 1)) "$1" 2>/dev/null
}

# FROM TO. The rate is the one that the time-outs assume: two migrations take 84 % of the slower end.
choose()
{
	theirs=$(networks_of "$2") && ours=" $(networks_of "$1")" || return
	for word in $theirs; do
		own=${ours#*" ${word%%,*},"} address=${word#*,} speed=${word##*,}
		[ "$own" != "$ours" ] || continue
		own=${own%% *} address=${address%,*}
		[ "${own#*,}" -ge "$speed" ] || speed=${own#*,}
		if carries "$address" 3 && connects "$address" 4; then
			echo "$address $(((speed + 19) / 20))"
			return
		fi
		logger -t bascule-vm "$2 does not answer on the migration network ${word%%,*}"
	done
	return 1
}

# The answer is quick for a destination that is dead, because its failover waits for this operation.
lost() { ! carries "$1" 1 && connects "$2" 3 && ! carries "$1" 9; }

# TCP would try for a quarter of an hour. At the switch-over, QEMU takes no command until its connection is closed.
watch()
{
	until sleep 2 && lost "$1" "$2"; do
		kill -0 $PPID || return
	done
	: >"$4"
	ss -Htnp "dst [$1]" | grep -F ",pid=$(cat "/run/libvirt/qemu/$3.pid")," | while read -r _ _ _ own peer _; do
		ss -Htn --kill src "$own" dst "$peer"
	done
	exec virsh --connect qemu:///system domjobabort "$3"
}

case ${1:-} in
choose | lost | watch) "$@" ;;
*) exit 2 ;;
esac
