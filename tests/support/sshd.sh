# An sshd of the test's own on the loopback, in the current folder: the key ./id logs in, ./known knows it.
# shellcheck shell=sh disable=SC2154

[ -x /usr/sbin/sshd ] || skip_all "there is no /usr/sbin/sshd"
sshd_pids=
# shellcheck disable=SC2086 # a list of numbers
trap '[ -z "$sshd_pids" ] || kill $sshd_pids 2>/dev/null; rm -rf "$tmp"' EXIT
port=$((20000 + $$ % 20000))

# sshd_start NAME=VALUE…: with that environment. Its $port and $sshd_pid.
sshd_start()
{
	[ -e id ] || { ssh-keygen -q -t ed25519 -N '' -f id && ssh-keygen -q -t ed25519 -N '' -f host; } || exit 99
	[ "$(id -u)" != 0 ] || mkdir -p /run/sshd
	sshd_pid=
	until [ -n "$sshd_pid" ]; do
		port=$((port + 1))
		printf '%s\n' "Port $port" 'ListenAddress 127.0.0.1' "HostKey $PWD/host" 'PidFile none' 'UsePAM no' \
			"AuthorizedKeysFile $PWD/id.pub" 'StrictModes no' 'PermitRootLogin yes' "SetEnv $*" >sshd.conf
		: >log
		/usr/sbin/sshd -D -f sshd.conf -E "$PWD/log" &
		sshd_pid=$!
		until grep -q 'Server listening' log; do
			kill -0 $sshd_pid 2>/dev/null || { sshd_pid= && break; }
		done
	done
	sshd_pids="$sshd_pids $sshd_pid"
	echo "[127.0.0.1]:$port $(cut -d' ' -f1,2 host.pub)" >>known
}
