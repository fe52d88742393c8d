#!/bin/sh
# Machines of a model of Windows, bare, as a cluster file describes them; then a command beside them.
#   start.sh PROGRAMS TABLES CLUSTER-FILE FOLDER [COMMAND…]
# PROGRAMS holds winmodel and winsh, TABLES what the cmdlets take. The command runs in a network
# namespace where nothing but the machines' own addresses exists, and can read FOLDER/cluster.ini: the
# same cluster file with the way in. Needs root, unshare, sshd and a .NET runtime.
set -eu
if [ "${WINMODEL_INSIDE-}" != yes ]; then
	export WINMODEL_INSIDE=yes
	exec unshare --mount --net --propagation private "$0" "$@"
fi
programs=$1 tables=$2 file=$3 folder=$4
shift 4
mkdir -p "$folder/ssh"
chmod 755 "$folder"
# The model cannot change these (confine.sh).
for name in addresses client.pid cluster.ini file.ini lab.ini log model.pid pid programs start.log; do
	: >>"$folder/$name"
done

# Nobody's address but those that machines have answers here.
ip link set lo up
ip route add blackhole default
sysctl -qw net.ipv4.ip_nonlocal_bind=1 net.ipv6.ip_nonlocal_bind=1

# A bare machine has the address that it is managed by; its other cards have none yet.
machines()
{
	awk -v managed=" $(managed | tr '\n' ' ')" -v version="${WINMODEL_VERSION-2022}" \
		-v language="${WINMODEL_LANGUAGE-en}" -f "$tables/machines.awk" "$file"
}

# NAME ADDRESS of each machine, as it is managed: by the card that says so, else by its first.
managed()
{
	awk '
		/^\[node / { name = $0; gsub(/^\[node +|\].*/, "", name) }
		/^nic\./ && (/ manage/ || !(name in address)) {
			sub(/^[^=]*= */, "")
			split($0, word, " ")
			sub(/\/.*/, "", word[2])
			address[name] = word[2]
		}
		END { for (name in address) print name, address[name] }
	' "$file"
}

# Words for the model's control socket: what a person would have set up before, a NAS with its LUNs, or StarWind.
boxes()
{
	awk '
		/^\[/ { section = $0; gsub(/^\[|\].*/, "", section); all[section] }
		/^[a-z]+ *=/ { key = $0; sub(/ *=.*/, "", key); sub(/^[^=]*= */, ""); is[section, key] = $0 }
		END {
			for (s in all) {
				t = "target " is[s, "target"]
				unit = match(is[s, "size"], /[KMGT]/) ? index("KMGT", substr(is[s, "size"], RSTART, 1)) : 0
				if (is[s, "kind"] == "starwind")
					print "starwind", is[s, "node"]
				if (is[t, "kind"] == "nas")
					printf "box %s %s %s %d %.0f\n", is[s, "target"], is[t, "portal"], is[t, "iqn"],
						is[s, "number"], is[s, "size"] * 1024 ^ unit
			}
		}
	' "$file"
}

if [ ! -f "$folder/world.json" ]; then
	rm -f "$folder/world.json"
	machines >"$folder/world.json"
fi

# Accounts whose login shell is the model, seen in this mount namespace alone.
hash=$("$tables/password.sh" | openssl passwd -6 -stdin)
rm -f "$folder/passwd" "$folder/shadow"
cp /etc/passwd /etc/shadow "$folder/ssh"
for user in Administrator Administrateur 'CLUSTER\Administrator'; do
	echo "$user:x:0:0::$folder/ssh:$programs/winsh" >>"$folder/ssh/passwd"
	echo "$user:$hash:19000:0:99999:7:::" >>"$folder/ssh/shadow"
done
chmod 644 "$folder/ssh/passwd"
mount --bind "$folder/ssh/passwd" /etc/passwd
mount --bind "$folder/ssh/shadow" /etc/shadow
mkdir -p /run/sshd

[ -f "$folder/ssh/login" ] || ssh-keygen -q -t ed25519 -N '' -f "$folder/ssh/login"
: >"$folder/ssh/known"
managed | while read -r name address; do
	[ -f "$folder/ssh/$name.key" ] || ssh-keygen -q -t ed25519 -N '' -f "$folder/ssh/$name.key"
	echo "$address $(cut -d' ' -f1,2 "$folder/ssh/$name.key.pub")" >>"$folder/ssh/known"
	cat >"$folder/ssh/$name.conf" <<E
ListenAddress $address
HostKey $folder/ssh/$name.key
PidFile none
UsePAM no
KexAlgorithms curve25519-sha256
StrictModes no
PermitRootLogin yes
PrintMotd no
AllowAgentForwarding no
AllowStreamLocalForwarding no
ExposeAuthInfo yes
AuthorizedKeysFile $folder/ssh/login.pub
SetEnv WINMODEL=$folder WINMACHINE=$name
Match User Administrator,Administrateur
AuthorizedKeysCommand /bin/sh -c "WINMODEL='$folder' '$programs/winsh' -control keys $name || :"
AuthorizedKeysCommandUser root
E
done
awk -v more="ssh.user = Administrator\nssh.key = $folder/ssh/login\nssh.known_hosts = $folder/ssh/known" \
	'{ print } /^\[node / { print more }' "$file" >"$folder/cluster.ini"

: >"$folder/log"
rm -f "$folder/ssh/requests" "$folder/ssh/answers"
mkfifo "$folder/ssh/requests" "$folder/ssh/answers"
sh "$tables/keeper.sh" "$folder/ssh" <"$folder/ssh/requests" >"$folder/ssh/answers" &
keeper=$!
unshare --mount --ipc sh "$tables/confine.sh" "$programs" "$tables" "$folder" \
	3>"$folder/ssh/requests" 4<"$folder/ssh/answers" >"$folder/log" 2>&1 &
model=$!
echo $model >"$folder/model.pid"
trap 'kill $model 2>/dev/null || :; wait $model $keeper 2>/dev/null || :' EXIT
until grep -qx ready "$folder/log"; do
	kill -0 $model 2>/dev/null || {
		cat "$folder/log" >&2
		exit 99
	}
	sleep 0.05
done
export WINMODEL="$folder"
boxes | xargs -r -L 1 "$programs/winsh" -control >>"$folder/log"
# Without a command the machines run until this process is ended; who comes later finds the way in written down.
if [ $# -eq 0 ]; then
	trap 'exit 0' TERM INT HUP
	managed >"$folder/addresses"
	echo "$programs" >"$folder/programs"
	managed | while read -r name address; do
		printf '[node %s]\nssh.host = %s\nssh.user = Administrator\n' "$name" "$address"
		printf 'ssh.key = %s\nssh.known_hosts = %s\n' "$folder/ssh/login" "$folder/ssh/known"
	done >"$folder/lab.ini"
	echo $$ >"$folder/pid"
	wait $model || :
	exit 0
fi
code=0
"$@" || code=$?
exit $code
