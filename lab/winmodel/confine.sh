#!/bin/sh
# Runs the model as a user of its own, without capabilities. It sees /usr, .NET and its programs, and can write only
# FOLDER, less the files there that root relies on. Start it in a new mount namespace.
#   confine.sh PROGRAMS TABLES FOLDER
set -eu
programs=$1 tables=$2 folder=$3
user=65417 # Debian gives the numbers from 65000 to 65533 to no account
root=$folder/ssh/root
umask 022

# show SOURCE PATH [OPTION]
show()
{
	if [ -d "$1" ]; then mkdir -p "$root$2"; elif [ ! -e "$root$2" ]; then : >"$root$2"; fi
	mount --bind -o "${3-ro}" "$1" "$root$2"
}

mkdir -p "$root"
find "$folder/" -path "$folder/ssh" -prune -o ! -user $user -exec chown -h $user:$user {} +
mount -t tmpfs -o mode=755 model "$root"
mkdir "$root/dev" "$root/etc" "$root/proc" "$root/tables"
for path in /usr /bin /sbin /lib /lib64; do
	if [ -L $path ]; then cp -P $path "$root"; elif [ -d $path ]; then show $path $path; fi
done
show "$(dirname "$(readlink -f "$(command -v dotnet)")")" /dotnet
show "$programs" /programs
for device in null zero urandom; do
	show /dev/$device /dev/$device rw
done
mount -t proc -o ro,hidepid=2 proc "$root/proc" 2>/dev/null || mount --rbind /proc "$root/proc"
install -m 644 "$tables"/*.tsv "$root/tables"
install -m 644 "$tables/../../steps/members.tsv" "$root"
[ ! -e /etc/localtime ] || install -m 644 /etc/localtime "$root/etc"
echo "model:x:$user:$user::/tmp:/bin/false" >"$root/etc/passwd"
ln -s machines/tmp "$root/tmp"

show "$folder" /machines rw,nosuid,nodev
mount -t tmpfs -o ro,mode=0 hidden "$root/machines/ssh"
for name in addresses client.pid cluster.ini file.ini lab.ini log model.pid pid programs start.log; do
	show "$folder/$name" "/machines/$name"
done
mount -o remount,ro "$root"

# .NET optimizes a method after 30 calls, which costs more than it saves for most of PowerShell. The number is hex.
# With EnableWriteXorExecute, all compiled code is mapped twice.
exec env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/tmp LANG=C.UTF-8 MALLOC_ARENA_MAX=1 DOTNET_ROOT=/dotnet \
	DOTNET_TC_CallCountThreshold=1000 DOTNET_EnableWriteXorExecute=0 DOTNET_EnableDiagnostics=0 \
	POWERSHELL_TELEMETRY_OPTOUT=1 \
	chroot "$root" setpriv --reuid=$user --regid=$user --clear-groups --no-new-privs --inh-caps=-all \
	sh -c 'mkdir -p /machines/tmp /machines/disks /machines/volumes
		exec /programs/winmodel /machines /members.tsv /tables/*.tsv'
