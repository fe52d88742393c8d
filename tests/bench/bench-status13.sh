#!/bin/sh
# bench-status.sh without emulation, on the cluster of tests/support/cluster13.sh. Needs root and a Debian mirror.
# shellcheck disable=SC2154
. "${top_srcdir:=$(cd "$(dirname "$0")/../.." && pwd)}/tests/support/cluster13.sh"
ssh-keygen -q -t ed25519 -N '' -f "$nodes/login"
ssh-keygen -q -t ed25519 -N '' -f "$nodes/host"
cp "$top_srcdir/etc/tutorial.ini" "$tmp/cluster.ini"
for n in 1 2; do
	echo "10.0.0.$n $(cat "$nodes/host.pub")" >>"$nodes/known_hosts"
	echo sshd:x:902:902::/run/sshd:/bin/false >>"$nodes/hv-$n/etc/passwd"
	sed -i 's/^root:x:/root::/' "$nodes/hv-$n/etc/passwd"
	on hv-$n "mkdir -m 755 /run/sshd && /usr/sbin/sshd -f /dev/null -h $nodes/host -o StrictModes=no \
		-o AuthorizedKeysFile=$nodes/login.pub -o 'SetEnv PATH=$nodes/bin:/usr/sbin:/usr/bin'" || exit 1
	printf 'ssh.%s\n' "host = 10.0.0.$n" 'port = 22' "key = $nodes/login" "known_hosts = $nodes/known_hosts" |
		sed -i "/^\[node hv-$n\]/r /dev/stdin" "$tmp/cluster.ini"
done
whole
awaits 'vm-seven[^*]*Started'
wired hv-1 env WORLD=real "$top_srcdir/tests/bench/bench-status.sh" "$tmp/cluster.ini"
