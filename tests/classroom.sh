# A server for a class, as docs/exercises.md has it: an sshd whose only command is `bascule exercise`.
# shellcheck shell=sh disable=SC2154

# class_serve [OPTION]: its keys and its configuration
class_serve()
{
	[ "$(id -u)" != 0 ] || mkdir -p /run/sshd
	ssh-keygen -q -t ed25519 -N '' -f "$tmp/server"
	ssh-keygen -q -t ed25519 -N '' -f "$tmp/trainee"
	echo "server $(cat "$tmp/server.pub")" >"$tmp/known"
	cat >"$tmp/sshd_config" <<-END
	HostKey $tmp/server
	AuthorizedKeysFile $tmp/trainee.pub
	StrictModes no
	UsePAM no
	LogLevel ERROR
	SetEnv HOME=$HOME $(env | grep -E '^(XDG_(STATE_HOME|CACHE_HOME|RUNTIME_DIR)|BASCULE_(DATADIR|STARTS))=' | xargs)
	ForceCommand $BASCULE --lang=en exercise $*
	DisableForwarding yes
	END
}

# class_ssh [OPTION…] [COMMAND]: a trainee logs in. The server answers this one connection, as under inetd.
class_ssh()
{
	ssh -F none -i "$tmp/trainee" -o IdentitiesOnly=yes -o BatchMode=yes -o "UserKnownHostsFile=$tmp/known" \
		-o LogLevel=ERROR -o "ProxyCommand=/usr/sbin/sshd -i -e -f $tmp/sshd_config" server "$@"
}

# soon COMMAND…: within a minute
soon()
{
	soon_end=$(($(date +%s) + 60))
	until "$@"; do
		[ "$(date +%s)" -lt $soon_end ] || return 1
		sleep 0.1
	done
}
