agents_folder=/usr/lib/ocf/resource.d/bascule

# Who has lost the disk alone, and who only waits for it with everybody else?
agents_lun()
{
	cat <<'AGENT'
#!/bin/sh
# Written by bascule (service/agents).
# ocf:bascule:lun: does this node still reach the LUN, and if not, does another one? When nobody does, the
# storage machine is away: everything waits for it, and nothing is wrong here. Who alone has lost it for "wait"
# seconds has failed, and is fenced for it (on-fail=fence).
PATH=/usr/sbin:/usr/bin:/sbin:/bin
export PATH
device=${OCF_RESKEY_device:-}
name=${OCF_RESKEY_name:-}
patience=${OCF_RESKEY_wait:-30}
run=/run/bascule/lun-$name
attribute=bascule-lun-$name

say() { logger -t bascule-lun "$name: $*"; }

now()
{
	read -r now _ </proc/uptime
	now=${now%.*}
}

# A read that finds no disk may hang in the kernel for hours. So it is a process of its own that nobody waits
# for, and a lock sees to it that there is one at a time.
look()
{
	rm -f "$run/answer"
	setsid flock -n "$run/lock" sh -c 'dd if="$1" of=/dev/null bs=4096 count=1 iflag=direct && : >"$2"' \
		reader "$device" "$run/answer" </dev/null >/dev/null 2>&1 &
	for pause in 0.1 0.2 0.4 0.8 1.5 2; do
		sleep $pause
		[ ! -e "$run/answer" ] || return 0
	done
	return 1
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

# The time counts from when the others have it: who is back some seconds after them is not alone for long.
monitor()
{
	[ -d "$run" ] || return 7
	if withdrawn; then
		say 'its file system has given up on this node'
		return 1
	fi
	if look; then
		tell 1
		[ ! -e "$run/alone" ] || rm -f "$run/alone"
		return 0
	fi
	tell 0
	there=$(others)
	if [ "$there" -eq 0 ] || ! enough "$there"; then
		[ ! -e "$run/alone" ] || say 'the others have lost it too'
		rm -f "$run/alone"
		return 0
	fi
	now
	if [ ! -s "$run/alone" ]; then
		echo "$now" >"$run/alone"
		say "lost here, but not on $there other node(s)"
	fi
	read -r since <"$run/alone"
	[ $((now - since)) -ge "$patience" ] || return 0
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
	rm -f "$run/told" "$run/alone"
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
AGENT
}

# A machine whose memory is saved when it has to stop.
agents_vm()
{
	cat <<'AGENT'
#!/bin/sh
# Written by bascule (service/agents).
# ocf:bascule:vm: a virtual machine whose memory is saved to the shared disk when it has to stop, and that goes on
# from there. All else is done by ocf:heartbeat:VirtualDomain. A saved state is used once: it loses its name, for
# certain, before it is read, so that no power cut brings it back to meet a disk that has changed since. And it has
# that name only once it is whole.
: "${OCF_ROOT:=/usr/lib/ocf}"
agent=$OCF_ROOT/resource.d/heartbeat/VirtualDomain
folder=${OCF_RESKEY_snapshot:-}
domain=${OCF_RESKEY_config:-}
domain=${domain##*/}
domain=${domain%.xml}
state=$folder/$domain.state

# Its functions are found by the name that the cluster gave the agent.
OCF_RESOURCE_TYPE=VirtualDomain
export OCF_RESOURCE_TYPE

say() { logger -t bascule-vm "$domain: $*"; }
hypervisor() { virsh --quiet --connect "${OCF_RESKEY_hypervisor:-qemu:///system}" "$@"; }

runs()
{
	case $(LC_ALL=C hypervisor domstate "$domain" 2>/dev/null) in
	'' | 'shut off' | crashed) return 1 ;;
	esac
}

has_agent() { hypervisor dumpxml "$domain" | grep -q "guest_agent.0' state='connected'"; }

# Its file systems are clean: rather a new start than a machine that stays frozen.
thaw()
{
	[ -e "$state.frozen" ] || return 0
	for try in 1 2 3 4 5 6 7 8 9 10; do
		if hypervisor domfsthaw "$domain"; then
			hypervisor domtime "$domain" --now
			return 0
		fi
		sleep $try
	done
	say 'its agent does not thaw its file systems: it is switched off'
	hypervisor destroy "$domain"
}

# Where a guest agent listens, the disks are made whole first: the state may never be used. Only an agent that
# can thaw is asked, and a freeze that was not answered may have happened all the same.
freeze()
{
	rm -f "$state.frozen"
	has_agent && timeout 20 virsh --connect qemu:///system domfsthaw "$domain" >/dev/null && : >"$state.frozen" || return 0
	timeout 40 virsh --connect qemu:///system domfsfreeze "$domain" && say 'its file systems are frozen'
}

go_on()
{
	mv -f "$state" "$state.used" && sync "$folder" || return
	if [ "$(head -c 16 "$state.used")" != LibvirtQemudSave ]; then
		say 'its state was not saved to the end: it starts anew'
	elif ! hypervisor restore "$state.used"; then
		say 'its saved state cannot be used: it starts anew'
	else
		thaw
	fi
	rm -f "$state.used" "$state.frozen"
}

save()
{
	freeze
	hypervisor save "$domain" "$state.part" && sync "$state.part" && mv -f "$state.part" "$state" && sync "$folder" && return
	say 'its state could not be saved: it is shut down'
	rm -f "$state.part"
	! runs || thaw
}

case ${1:-} in
meta-data)
	"$agent" meta-data | sed 's/<resource-agent name="VirtualDomain"/<resource-agent name="vm"/'
	exit
	;;
start)
	[ ! -e "$state" ] || runs || go_on || exit 1
	[ ! -e "$state.used" ] || rm -f "$state.used"
	;;
stop) ! runs || save ;;
esac
unset OCF_RESKEY_snapshot
exec "$agent" "$@"
AGENT
}

agents_all='lun vm'

check()
{
	for agents_one in $agents_all; do
		[ -x "$agents_folder/$agents_one" ] && [ "$(cat "$agents_folder/$agents_one")" = "$("agents_$agents_one")" ] ||
			todo missing "$agents_one" "$node_name" || return
	done
}

# Each takes the place of the one before at once: the cluster may call it at any moment.
apply()
{
	for agents_one in $agents_all; do
		"agents_$agents_one" | put_file "$agents_folder/$agents_one" 755
		[ $? -ne 2 ] || return 1
	done
}

undo()
{
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
	rm -rf "$agents_folder"
}
