#!/bin/sh
# Written by bascule (service/agents).
# ocf:bascule:lun: does this node still reach the LUN, and if not, does another one? When nobody does, the
# storage machine is away: everything waits for it, and nothing is wrong here. Who alone has lost it for "wait"
# seconds has failed, and is fenced for it (on-fail=fence). A LUN that answers late is not lost.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
export PATH
device=${OCF_RESKEY_device:-}
name=${OCF_RESKEY_name:-}
patience=${OCF_RESKEY_wait:-30}
# For a read that is still waiting on a path that is up.
slow_patience=600
run=/run/bascule/lun-$name
attribute=bascule-lun-$name

say() { logger -t bascule-lun "$name: $*"; }

now()
{
	read -r now _ </proc/uptime
	now=${now%.*}
}

# A read that finds no disk may hang in the kernel for hours. So it is a process of its own that nobody waits
# for, and a lock sees to it that there is one at a time. An answer that came after the last look counts for this one.
look()
{
	late=
	[ ! -e "$run/answer" ] || { late=yes && rm -f "$run/answer"; }
	setsid flock -n "$run/lock" sh -c 'read -r began _ </proc/uptime && echo "${began%.*}" >"$2/asked" &&
		dd if="$1" of=/dev/null bs=4096 count=1 iflag=direct && read -r now _ </proc/uptime &&
		took=$((${now%.*} - ${began%.*})) && : >"$2/answer" && [ $took -ge 3 ] &&
		echo "${now%.*} $took" >"$2/slow"' reader "$device" "$run" </dev/null >/dev/null 2>&1 &
	for pause in 0.1 0.2 0.4 0.8 1.5 2; do
		sleep $pause
		[ ! -e "$run/answer" ] || { rm -f "$run/answer"; return 0; }
	done
	[ -n "$late" ]
}

# The kernel blocks a SCSI device when its session no longer answers pings. Multipath also gives up a path whose
# commands fail.
has_path()
{
	disk=$(readlink -e "$device") || return
	disk=/sys/block/${disk##*/}
	if [ -d "$disk/dm" ]; then
		grep -qsx running "$disk"/slaves/*/device/state &&
			dmsetup status --noflush "$(cat "$disk/dm/name")" | grep -Eq ':[0-9]+ A '
	else
		[ ! -e "$disk/device/state" ] || grep -qx running "$disk/device/state"
	fi
}

# True if the read is still waiting, and may yet be answered. `bascule status` shows the file "slow".
is_slow()
{
	now
	{ ! flock -n "$run/lock" true || [ -e "$run/answer" ]; } && read -r asked <"$run/asked" &&
		[ $((now - asked)) -lt $slow_patience ] && has_path && echo "$now $((now - asked))" >"$run/slow"
}

# The others learn it when it changes, and every five minutes in case the cluster has forgotten.
tell()
{
	now
	told=
	told_at=0
	[ ! -s "$run/told" ] || read -r told told_at <"$run/told"
	[ "$told" != "$1" ] || [ $((now - told_at)) -ge 300 ] || return 0
	attrd_updater -n "$attribute" -U "$1" -d 0 && echo "$1 $now" >"$run/told"
	[ "$told" = "$1" ] || say "reached: $1"
}

# How many others reach it. With an agent's environment the tool would answer for this node alone.
others()
{
	env -i PATH="$PATH" attrd_updater -n "$attribute" -Q -A 2>/dev/null |
		grep -v "host=\"$(uname -n)\"" | grep -c 'value="1"'
}

# Could so many go on without this node? They need the quorum; a third vote would be theirs.
enough()
{
	corosync-quorumtool -s 2>/dev/null | awk -v votes="$1" '
		$1 == "Quorum:" { quorum = $2 }
		$NF == "Qdevice" && $2 ~ /^[0-9]+$/ { votes += $2 }
		END { exit !(quorum > 0 && votes >= quorum) }'
}

withdrawn()
{
	for file in /sys/fs/gfs2/*:"$name"/withdraw; do
		[ ! -e "$file" ] || { read -r line <"$file" && [ "$line" = 0 ]; } || return 0
	done
	return 1
}

is_mounted()
{
	set -- /sys/fs/gfs2/*:"$name"
	[ -e "$1" ]
}

# True once a LUN that was absent at the start can be mounted. With multipath, its name leads to a
# single path at first.
has_arrived()
{
	disk=$(readlink -e "$device") || return
	[ ! -e "/etc/multipath/conf.d/bascule-${device##*/wwn-0x}.conf" ] ||
		[ -d "/sys/block/${disk##*/}/dm" ]
}

# Its mount has failed meanwhile, and Pacemaker would wait for the failure-timeout.
mount_again()
{
	rm -f "$run/absent"
	systemd-run --quiet --collect --no-block \
		crm_resource --cleanup --resource "fs-$name" --node "$(uname -n)" --operation start
}

# The time counts from when the others have it: who is back some seconds after them is not alone for long.
monitor()
{
	[ -d "$run" ] || return 7
	if withdrawn; then
		say 'its file system has given up on this node'
		return 1
	fi
	# A node that has not had the LUN since its boot holds nothing of it. Fencing would only stop
	# its other VMs.
	if [ -e "$run/absent" ] && [ ! -e "$device" ] && ! is_mounted; then
		tell 0
		return 0
	fi
	if look; then
		[ ! -e "$run/absent" ] || ! has_arrived || mount_again
		tell 1
		[ ! -e "$run/alone" ] || rm -f "$run/alone"
		return 0
	fi
	# 2: neither reached nor lost.
	reached=2
	is_slow || { reached=0 && rm -f "$run/slow"; }
	tell $reached
	there=$(others)
	if [ "$there" -eq 0 ] || ! enough "$there"; then
		[ ! -e "$run/alone" ] || say 'the others have lost it too'
		rm -f "$run/alone"
		return 0
	fi
	now
	if [ ! -s "$run/alone" ]; then
		echo "$now" >"$run/alone"
		say "no answer here, but on $there other node(s)"
	fi
	read -r since <"$run/alone"
	# A slow target may drop a session for a moment. The kernel notices a real loss within 15 seconds.
	[ $reached = 0 ] || [ $((now - since)) -le 15 ] || echo "$now" >"$run/alone"
	[ $reached = 0 ] && [ $((now - since)) -ge "$patience" ] || return 0
	say "lost here alone for $((now - since)) s: failed"
	return 1
}

meta()
{
	cat <<'XML'
<?xml version="1.0"?>
<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
<resource-agent name="lun" version="1.0">
<version>1.0</version>
<longdesc lang="en">Tells a node that has lost a shared disk alone from a storage machine that is away for all.</longdesc>
<shortdesc lang="en">Watches a shared disk</shortdesc>
<parameters>
<parameter name="device" unique="0" required="1">
<longdesc lang="en">The disk, by its lasting name</longdesc><shortdesc lang="en">Disk</shortdesc><content type="string"/></parameter>
<parameter name="name" unique="1" required="1">
<longdesc lang="en">The lock space of its file system</longdesc><shortdesc lang="en">Name</shortdesc><content type="string"/></parameter>
<parameter name="wait" unique="0" required="0">
<longdesc lang="en">So many seconds a node may be alone without it</longdesc><shortdesc lang="en">Patience</shortdesc><content type="integer" default="30"/></parameter>
</parameters>
<actions>
<action name="start" timeout="60s"/>
<action name="stop" timeout="60s"/>
<action name="monitor" timeout="60s" interval="10s"/>
<action name="meta-data" timeout="5s"/>
<action name="validate-all" timeout="20s"/>
</actions>
</resource-agent>
XML
}

case ${1:-} in
meta-data) meta ;;
start)
	mkdir -p "$run" || exit 1
	rm -f "$run/told" "$run/alone" "$run/absent"
	[ -e "$device" ] || : >"$run/absent"
	[ ! -x /usr/local/sbin/bascule-catch-up ] ||
		systemd-run --quiet --collect --no-block /usr/local/sbin/bascule-catch-up lun "$name"
	monitor
	;;
stop)
	[ ! -d "$run" ] || attrd_updater -n "$attribute" -D
	rm -rf "$run"
	;;
monitor) monitor ;;
validate-all) [ -n "$device" ] && [ -n "$name" ] || exit 6 ;;
*) exit 3 ;;
esac
