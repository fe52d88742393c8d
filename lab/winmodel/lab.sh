#!/bin/sh
# The practice lab of a cluster on Windows: machines of the model, in a network of their own that outlives the
# console. `bascule lab` calls it.
#   lab.sh build PROGRAMS             makes the model's programs there
#   lab.sh up PROGRAMS FOLDER FILE    starts the machines that the cluster file describes
#   lab.sh down|status FOLDER     control FOLDER WORDS…   their switches and cables   ssh FOLDER MACHINE COMMAND…
#   lab.sh keep|resume FOLDER STARTS NAME   to a start state of exercises, and back     client FOLDER   an sh beside them
# Codes that are no failure of a program: 10 not root · 11 no .NET SDK · 12 no network namespace · 13 a program is
# missing (told) · 14 the model's library cannot be had · 15 the machines are off
set -eu
here=$(cd "$(dirname "$0")" && pwd)
verb=$1 folder=$2
shift 2

need()
{
	for program; do
		command -v "$program" >/dev/null || [ -x "/usr/sbin/$program" ] || {
			echo "$program"
			exit 13
		}
	done
}

running()
{
	read -r pid 2>/dev/null <"$folder/pid" && [ -e "/proc/$pid/ns/net" ] && grep -q winmodel "/proc/$pid/cmdline" 2>/dev/null
}

# The source may lie where nothing can be written: it is built from a copy.
build()
{
	[ "$(id -u)" = 0 ] || exit 10
	dotnet --list-sdks 2>/dev/null | grep -Eq '^(1[1-9]|[2-9][0-9])\.' || exit 11
	need cc chroot flock fping ip unshare nsenter setpriv sshd openssl ssh-keygen
	unshare --mount --net true 2>/dev/null || exit 12
	mkdir -p "$(dirname "$folder")"
	exec 8>"$folder.lock"
	flock 8
	sum=$(cat "$here"/*.cs "$here"/*.c "$here"/*.csproj | cksum)
	[ "$(cat "$folder/sum" 2>/dev/null)" != "$sum" ] || return 0
	rm -rf "$folder"
	mkdir -p "$folder/source" "$folder/programs"
	chmod 755 "$folder" "$folder/programs"
	cp "$here"/*.cs "$here"/*.csproj "$folder/source"
	export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 UseSharedCompilation=false MSBUILDDISABLENODEREUSE=1
	dotnet restore "$folder/source" >"$folder/log" 2>&1 || exit 14
	dotnet build --no-restore -v q -o "$folder/programs" "$folder/source" >"$folder/log" 2>&1 || {
		grep -m 1 error "$folder/log"
		exit 1
	}
	cc -O1 -o "$folder/programs/winsh" "$here/winsh.c"
	rm -rf "$folder/source"
	chmod -R a+rX "$folder/programs"
	echo "$sum" >"$folder/sum"
}

up()
{
	programs=$folder folder=$1 file=$2
	! running || return 0
	mkdir -p "$folder"
	cp "$file" "$folder/file.ini"
	rm -f "$folder/pid"
	setsid "$here/start.sh" "$programs/programs" "$here" "$folder/file.ini" "$folder" >"$folder/start.log" 2>&1 </dev/null &
	tries=1000
	until [ -s "$folder/pid" ]; do
		tries=$((tries - 1))
		if [ $tries -eq 0 ] || ! kill -0 $! 2>/dev/null; then
			tail -n 1 "$folder/start.log"
			exit 1
		fi
		sleep 0.1
	done
}

down()
{
	running || return 0
	if read -r client 2>/dev/null <"$folder/client.pid" &&
		[ "$(readlink "/proc/$client/ns/net")" = "$(readlink "/proc/$pid/ns/net")" ]; then
		kill "$client"
	fi
	kill "$pid"
	while [ -e "/proc/$pid" ]; do
		sleep 0.1
	done
	rm -f "$folder/pid"
}

case $verb in
build) build ;;
up) up "$@" ;;
down) down ;;
keep)
	down
	install -d "$1"
	rm -rf "$1/$2.new"
	cp -a "$folder" "$1/$2.new"
	rm -f "$1/$2.new/ssh/passwd" "$1/$2.new/ssh/shadow"
	mv -T "$1/$2.new" "$1/$2"
	;;
resume)
	[ "$(id -u)" = 0 ] || exit 10
	down
	rm -rf "$folder"
	cp -a "$1/$2" "$folder"
	rm -f "$folder/trainee"
	: >"$folder/trainee"
	;;
client)
	running || exit 15
	cd "$folder"
	exec nsenter "--net=/proc/$pid/ns/net" sh
	;;
status)
	running || exit 15
	echo "$pid"
	WINMODEL=$folder "$(cat "$folder/programs")/winsh" -control status | tr ';' '\n'
	;;
control)
	running || exit 15
	WINMODEL=$folder "$(cat "$folder/programs")/winsh" -control "$@"
	;;
ssh)
	running || exit 15
	address=$(awk -v name="$1" '$1 == name { print $2 }' "$folder/addresses")
	shift
	if [ -e "$folder/trainee" ]; then
		# By password, as at a server's own screen: a login by key could not form a cluster.
		export SSH_ASKPASS="$here/password.sh" SSH_ASKPASS_REQUIRE=force
		set -- -o PreferredAuthentications=password -l 'CLUSTER\Administrator' "$address" "$@"
	else
		set -- -i "$folder/ssh/login" -o IdentitiesOnly=yes -o BatchMode=yes "Administrator@$address" "$@"
	fi
	exec nsenter "--net=/proc/$pid/ns/net" ssh -F none -o StrictHostKeyChecking=yes -o "UserKnownHostsFile=$folder/ssh/known" \
		-o LogLevel=ERROR "$@"
	;;
esac
