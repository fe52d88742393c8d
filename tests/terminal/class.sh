# A server for a class, as docs/exercises.md has it: an sshd whose only command is `bascule exercise`.
# shellcheck shell=sh disable=SC2154

# class_serve OPTION: makes $tmp/ssh, by which a trainee logs in. An sshd is started for each connection, as by inetd.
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
	cat >"$tmp/ssh" <<-END
	#!/bin/sh
	exec ssh -F none -i $tmp/trainee -o IdentitiesOnly=yes -o BatchMode=yes -o UserKnownHostsFile=$tmp/known \\
		-o 'ProxyCommand=/usr/sbin/sshd -i -e -f $tmp/sshd_config' server "\$@"
	END
	chmod +x "$tmp/ssh"
}
