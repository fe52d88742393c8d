#!/bin/sh
# Does for the model what needs root, inside the lab's network: keeper.sh FOLDER <REQUESTS >ANSWERS
# FOLDER has the settings of each machine's sshd. Whoever sits at the model's prompt can write any request.
#   add|del ADDRESS/LENGTH     serve|unserve MACHINE     STOP|CONT PID-OF-AN-SSHD
folder=$1

kill_tree()
{
	kill -STOP "$1" || return 0
	for child in $(cat "/proc/$1/task/$1/children" || pgrep -P "$1"); do
		kill_tree "$child"
	done
	kill -KILL "$1"
}

unserve()
{
	read -r server <"$1" || return 0
	rm "$1"
	! is_sshd "$server" || kill_tree "$server"
	wait "$server"
}

is_sshd()
{
	read -r name <"/proc/$1/comm" && [ "${name#sshd}" != "$name" ] &&
		[ "$(readlink "/proc/$1/ns/net")" = "$(readlink /proc/self/ns/net)" ]
}

obey()
{
	case $1 in
	add | del)
		case $2 in *[!0-9a-fA-F.:/]*) return ;; esac
		ip address "$1" "$2" dev lo
		;;
	serve | unserve)
		case $2 in */*) return ;; esac
		[ -f "$folder/$2.conf" ] || return
		unserve "$folder/$2.pid"
		[ "$1" = serve ] || return
		/usr/sbin/sshd -D -f "$folder/$2.conf" -E "$folder/$2.log" &
		echo $! >"$folder/$2.pid"
		;;
	STOP | CONT)
		case $2 in *[!0-9]*) return ;; esac
		! is_sshd "$2" || kill "-$1" "$2"
		;;
	esac
}

rm -f "$folder"/*.pid
while read -r verb what; do
	obey "$verb" "$what" </dev/null >/dev/null 2>&1
	(echo) 2>/dev/null # a model that has gone must not end this shell
done
for file in "$folder"/*.pid; do
	unserve "$file"
done 2>/dev/null
