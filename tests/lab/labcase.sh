#!/bin/sh
# What may happen to a finished cluster, one case at a time, on practice machines that start from one and the same
# checkpoint: `make check-lab CASE=storage-away`; several names are tried one after the other on one cluster. The demo
# guest counts meanwhile. After each case no number that it had acknowledged is lost, and it never ran twice.
# `flow.test tutorial` saves the checkpoint; without one the first run builds it. It is kept running, as a start of
# the exercises, in the cache folder ("bascule/cases", or BASCULE_CASES). FRESH=1 makes it anew.
# DOMAIN=none: the same cluster without a domain, which flow.test has built.
# HOLD=1: a failure that would end the case leaves its machines running, and can be tried again. It still counts.
# AWAY=SECONDS: how long the storage machine stays away (300; more than 180 is what matters).
# EARLIER=FOLDER: version 0.1.0, built there, makes the cluster; the case "upgrade" needs that.
# shellcheck disable=SC2016,SC2086,SC2317 # what is quoted is for other shells; cases are called by name
images=${XDG_CACHE_HOME:-$HOME/.cache}
. "${top_srcdir:=$(cd "$(dirname "$0")/../.." && pwd)}/tests/support/lib.sh"
. "$top_srcdir/tests/lab/labshared.sh"
cases=$lab_cases
all=$(lab_case_names)
for name in "${@:-?}"; do
	case " $all" in
	*" $name "*) ;;
	*)
		echo "usage: make check-lab CASE=NAME, where NAME is one of: $all" >&2
		exit 2
		;;
	esac
	if [ "$name" = upgrade ] && [ ! -x "${EARLIER:-}/bascule" ]; then
		echo 'the case upgrade needs EARLIER=FOLDER, where version 0.1.0 is built' >&2
		exit 2
	fi
done
serial
XDG_CACHE_HOME=$images
BASCULE_STARTS=$cases/starts
checkpoint=$lab_checkpoint
if [ -n "${EARLIER:-}" ]; then
	XDG_STATE_HOME=$cases/state
	checkpoint=finished
fi
mkdir -p "$cases" "$XDG_STATE_HOME" && chmod 700 "$cases" "$XDG_STATE_HOME" || exit 99
file=$cases/tutorial.ini
export XDG_CACHE_HOME XDG_STATE_HOME
counter=
: >"$tmp/numbers"
trap 'count_stop; lab down --now >/dev/null 2>&1; rm -rf "$tmp" "$BASCULE_STARTS"/before-fault-*' EXIT

# A case with machines of its own sets $own_lab to the program that has their `lab` commands.
own_lab=
lab() { ${own_lab:-"$BASCULE" lab} "$@"; }
on() { lab ssh "$@" 2>/dev/null </dev/null; }
cluster()
{
	verb=$1
	shift
	"$BASCULE" "$verb" "$file" "$@" --world=lab --secrets="$cases/secrets"
}
now() { date +%s; }
began=$(now)
tell() { echo "# $(($(now) - began)) s: $*"; }

# Ends a case that has failed. With HOLD=1, it returns for another try when it gets SIGCONT.
held()
{
	# A machine that has reset explains more than the command that lost it.
	for held_log in "$XDG_STATE_HOME"/bascule/lab/*/console.log; do
		[ -f "$held_log" ] || continue
		held_on=$(basename "${held_log%/*}")
		{
			tail -n 30 "$held_log"
			echo "up for $(on "$held_on" 'cut -d. -f1 /proc/uptime') s"
			on "$held_on" 'journalctl -q -b -p warning | grep -v pam_env | tail -n 20'
		} | sed "s/^/# $held_on: /"
	done
	[ "${HOLD:-}" = 1 ] || finish
	echo "# held, with XDG_STATE_HOME=$XDG_STATE_HOME and $file; kill -CONT $$ tries again"
	kill -STOP $$
}

# until_so SECONDS COMMAND…: polls; 1 when the time is over. A poll slows the emulated node down, so the pause after
# it grows with what it took.
until_so()
{
	so_end=$(($(now) + $1))
	shift
	until so_asked=$(now) && "$@"; do
		[ "$(now)" -lt $so_end ] || return 1
		so_pause=$((1 + 2 * ($(now) - so_asked)))
		sleep $((so_pause < 10 ? so_pause : 10))
	done
}

# wants NAME SECONDS COMMAND…: the same as a test of that name; without it the case makes no sense any more
wants()
{
	wants_name=$1
	shift
	if until_so "$@"; then
		ok "$wants_name"
		tell "$wants_name"
		return
	fi
	{
		lab status
		on hv-1 'crm_mon -1 -rf; journalctl -b -p warning -n 40 --no-pager'
		on hv-2 'crm_mon -1 -rf; journalctl -b -p warning -n 40 --no-pager'
	} >"$tmp/wreck"
	not_ok "$wants_name" "$tmp/wreck"
	held
	wants "$wants_name" "$@"
}

# ---- the guest counts ------------------------------------------------------------------------

# count_start [MACHINE]: one number after the other, asked from there, all on one connection as long as that stands.
# What arrives here is acknowledged: "N NONCE NUMBER". The loop has a process group of its own, to be ended whole.
count_start()
{
	count_stop
	setsid sh -c 'while :; do "$@"; sleep 1; done' counter ${own_lab:-"$BASCULE" lab} \
		ssh "${1:-srv-clust}" \
		'exec bash -c "while exec 3<>/dev/tcp/192.168.1.222/1717; do
			while echo ? >&3 && read -r -t 30 line <&3; do echo \"\$line\"; sleep 1; done
		done"' >>"$tmp/numbers" 2>/dev/null </dev/null 9>&- &
	counter=$!
}

count_stop()
{
	[ -n "$counter" ] || return 0
	kill -TERM -$counter
	wait $counter 2>/dev/null
	counter=
}

counted() { grep -c '^N ' "$tmp/numbers"; }
goes_on() { [ "$(counted)" -gt "$1" ]; }
counts() { wants "$1" 900 goes_on $(($(counted) + 2)); }
steady() { on srv-clust "fping -q -c 5 -p 500 -t 500 ${1:-192.168.1.222} 2>&1" | grep -q 5/5/0%; }
nonce() { sed -n 's/^N \([^ ]*\) .*/\1/p' "$tmp/numbers" | tail -n 1; }

# Each number is greater than all before it, and a boot that was followed by another one never speaks again.
count_judge_numbers()
{
	grep '^N ' "$tmp/numbers" | awk '
		$3 <= most { lost++; print "after " most " came " $3 }
		$3 > most { most = $3 }
		$2 != boot { if ($2 in seen) { twice++; print "boot " $2 " speaks again" } seen[$2]; boot = $2; boots++ }
		END { print "# " NR " numbers, " boots " boots of the guest"; exit lost + twice > 0 }' >"$tmp/judged"
	judged=$?
	grep '^#' "$tmp/judged"
	if [ $judged -eq 0 ] && [ "$(counted)" -gt 0 ]; then
		ok 'no acknowledged number is lost, and no boot speaks again after another'
	else
		not_ok 'no acknowledged number is lost, and no boot speaks again after another' "$tmp/judged"
	fi
}

count_judge()
{
	count_judge_numbers
	is 'the guest runs on one node alone' "$(runs_on | wc -w)" 1
}

# ---- the machines ----------------------------------------------------------------------------

runs_on()
{
	for node in hv-1 hv-2; do
		! on $node 'virsh -q list --name' | grep -qx seven || printf '%s ' $node
	done
}

boots()
{
	for node in hv-1 hv-2; do on $node 'cat /proc/sys/kernel/random/boot_id'; done | tr '\n' ' '
}

# When whom was fenced, as the cluster remembers it.
fenced() { on "${1:-hv-1}" "cibadmin --query --xpath '//nvpair[@name=\"bascule-fenced\"]'" | grep -o ' value="[0-9]*"' | sort | tr -d '\n'; }

whole()
{
	on hv-1 'crm_mon -1' >"$tmp/whole" && grep -q 'Online: \[ hv-1 hv-2 \]' "$tmp/whole" &&
		[ "$(on hv-1 'crm_mon -1 --output-as=xml' | grep -c 'id="fs-vm" .*role="Started"')" -ge 2 ]
}

other() { [ "$1" = hv-1 ] && echo hv-2 || echo hv-1; }

moved_to() { [ "$(runs_on)" = "$1 " ]; }

# did NAME COMMAND…: it ends with 0, or the case makes no sense any more; what it said is in $tmp/out
did()
{
	did_name=$1
	shift
	if "$@" >"$tmp/out" 2>&1; then
		ok "$did_name"
		tell "$did_name"
		return
	fi
	not_ok "$did_name" "$tmp/out"
	held
	did "$did_name" "$@"
}

# said NAME PATTERN: in $tmp/out, wherever its lines were broken
said() { if tr -s ' \n' ' ' <"$tmp/out" | grep -q -e "$2"; then ok "$1"; else not_ok "$1" "$tmp/out"; fi; }

# The table at the end of a drill, from $tmp/out.
measured() { sed -n '/ measured /,/ probes lost/s/^/# /p' "$tmp/out"; }

# The earlier version's cluster would fence a node at a shutdown, so it is stopped by hand first.
earlier_build()
{
	lab reset && lab up && BASCULE_DATADIR=$EARLIER "$EARLIER/bascule" apply "$file" --world=lab --secrets="$cases/secrets" \
		--yes --proofs=later || return
	for node in hv-1 hv-2; do on $node 'systemctl stop pacemaker'; done
	lab save finished
}

finished()
{
	lab_secrets "$cases/secrets"
	[ "${FRESH:-}" != 1 ] || rm -rf "$XDG_STATE_HOME/bascule/lab/checkpoints" "$BASCULE_STARTS"
	lab_tutorial >"$file"
	if [ "${DOMAIN:-}" = none ]; then
		[ -d "$BASCULE_STARTS/$checkpoint" ] || ! echo 'Run tests/lab/flow.test first.'
	elif [ -z "${EARLIER:-}" ]; then
		"$BASCULE" exercise prepare noon
	else
		[ -d "$XDG_STATE_HOME/bascule/lab/checkpoints/finished" ] || earlier_build
	fi
}

begin()
{
	did 'there is a finished cluster' finished
	did 'the machines are as they were then' lab reset --to=$checkpoint
	did 'they come up' lab up
	wants 'the cluster is whole' 900 whole
}

# On Debian 13, sssd gives its provider 7 s to start. On a slow host, the guest's node misses that at every attempt,
# unless sssd comes first.
sssd_hurry()
{
	for node in hv-1 hv-2; do
		[ "$(on $node 'systemctl is-active sssd')" = activating ] || continue
		on $node 'systemctl set-property --runtime sssd.service CPUWeight=10000'
		wants "sssd has started on $node" 900 on $node 'systemctl -q is-active sssd'
		on $node 'systemctl set-property --runtime sssd.service CPUWeight='
	done
}

# How things are before a case: where the guest runs ($at), where not ($peer), and what must not change.
before_case()
{
	sssd_hurry
	count_start
	counts 'the guest counts'
	at=$(runs_on)
	at=${at% }
	peer=$(other "$at")
	first_boots=$(boots)
	first_nonce=$(nonce)
	first_fenced=$(fenced)
	began=$(now)
	tell "$name: it runs on $at"
}

# The power drill on $at. The counter is off afterwards.
power_cut()
{
	count_stop
	wants 'the guest answers steadily' 600 steady
	drilled power:lab "$at"
}

unharmed()
{
	is 'no node has restarted' "$(boots)" "$first_boots"
	is 'nobody was fenced' "$(fenced)" "$first_fenced"
}

# ---- the cases -------------------------------------------------------------------------------

write_through()
{
	is 'no store has a volatile cache' \
		"$(on srv-clust 'grep -ho "Mode: [^ ]*" /sys/kernel/config/target/core/fileio_*/*/info' | sort -u)" 'Mode: O_DSYNC'
	is "the VMs' store is asynchronous, and its file is protected" "$(on srv-clust '
		cd /sys/kernel/config/target/core/fileio_*/vm && grep -o "Async: ." info &&
		lsattr "$(cat udev_path)" | cut -c3' | xargs)" 'Async: 1 S'
	is 'the nodes see no cache' \
		"$(for node in hv-1 hv-2; do on $node 'cat /sys/block/sd*/queue/write_cache'; done | sort -u)" 'write through'
}

both_read_lun() { [ "$(on hv-1 'attrd_updater -n bascule-lun-vm -Q -A' | grep -c 'value="1"')" -eq 2 ]; }

# Who is back later than the other must not be fenced for it: all agents have said that they read the LUN.
storage_back()
{
	counts 'the guest goes on'
	wants 'both nodes read the LUN' 300 both_read_lun
	unharmed
	is 'it was not restarted' "$(nonce)" "$first_nonce"
	is 'no command was given up' "$(for node in hv-1 hv-2; do on $node 'dmesg'; done | grep -c 'timing out command\|I/O error, dev sd')" 0
	write_through
}

# The storage machine is off while the guest writes to a snapshot, for longer than the kernel repeats a command. A
# node asks for the numbers, so that a write is under way all the time.
case_storage_away()
{
	away=${AWAY:-300}
	snapshot_need
	count_start "$peer"
	counts "the guest counts for $peer"
	lab power srv-clust off
	tell "the storage machine is off"
	away_end=$(($(now) + away))
	lost() { [ "$(on hv-1 'attrd_updater -n bascule-lun-vm -Q -A' | grep -c 'value="0"')" -eq 2 ]; }
	wants 'both nodes say that the LUN is away' 120 lost
	before=$(counted)
	cluster drill reboot --node="$at" --yes >"$tmp/out" 2>&1
	said 'a restart is refused meanwhile' 'cannot reach the LUN'
	asked=$(now)
	operate_ends 'status ends with 7' 7 status
	tell "status took $(($(now) - asked)) s"
	operate_all_refused 'LUN'
	while [ "$(now)" -lt $away_end ] && [ "$(boots)" = "$first_boots" ]; do sleep 10; done
	is "the guest stands still for $away s" "$(counted)" "$before"
	lab power srv-clust on
	tell "the storage machine is on"
	storage_back
}

# The storage machine restarts in order: its target goes before its network does.
case_storage_restart()
{
	count_start "$peer"
	counts "the guest counts for $peer"
	boot=$(on srv-clust 'cat /proc/sys/kernel/random/boot_id')
	did 'the file loses its protection, which the boot must restore' on srv-clust \
		'chattr -S "$(cat /sys/kernel/config/target/core/fileio_*/vm/udev_path)"'
	on srv-clust 'systemctl reboot'
	restarted() { on srv-clust "! grep -q $boot /proc/sys/kernel/random/boot_id"; }
	wants 'the storage machine has restarted' 600 restarted
	storage_back
}

# One node alone loses the LUN: it is fenced in the time that the plan tells, and what ran there runs on the other.
case_node_alone()
{
	limit=$("$BASCULE" plan "$file" --json | sed -n 's/.*"lun_lost_fenced_s": *\([0-9]*\).*/\1/p')
	lab cut "$at" storage off
	cut_at=$(now)
	tell "$at is cut off from the storage"
	is_fenced() { sleep 2 && fenced_now=$(fenced "$peer") && [ -n "$fenced_now" ] && [ "$fenced_now" != "$first_fenced" ]; }
	wants "$at is fenced" 600 is_fenced
	took=$(($(now) - cut_at))
	echo "# fenced after $took s; the plan says at most $limit s"
	is 'in the time that the plan tells' "$((took <= limit))" 1
	wants "it runs on $peer" 600 moved_to "$peer"
	wants "$at answers" 600 on "$at" true
	up=$(on "$at" 'cut -d. -f1 /proc/uptime')
	runs=$(on "$peer" 'ps -o etimes= -C qemu-system-x86_64')
	echo "# $at had been reset $((up - runs)) s before that"
	is 'there were never two writers' "$((up < $(now) - cut_at && up > runs))" 1
	counts 'the guest counts there'
	lab cut "$at" storage on
	wants "$at is back" 900 whole
}

# A quick migration; the power goes as soon as the guest has written again. Its state is not used a second time.
case_saved_once()
{
	on "$at" "crm_resource --resource vm-seven --meta --set-parameter allow-migrate --parameter-value false &&
		crm_resource --move --resource vm-seven --node $peer" >/dev/null
	wants "it is restored on $peer" 600 moved_to "$peer"
	counts 'it writes again'
	lab power "$peer" off
	tell "the power of $peer is cut"
	is 'it had gone on from its saved state' "$(nonce)" "$first_nonce"
	on "$at" 'crm_resource --clear --resource vm-seven
		crm_resource --resource vm-seven --meta --set-parameter allow-migrate --parameter-value true' >/dev/null
	counts "the guest counts on $at"
	is 'it has started anew' "$(test "$(nonce)" != "$first_nonce" && echo yes)" yes
	is 'nothing of the state is left' "$(on "$at" 'ls /vm/seven' | grep -c state)" 0
	lab power "$peer" on
	wants "$peer is back" 900 whole
}

# All of it is shut down in order, as a UPS does, and started.
all_down()
{
	did 'all machines are off' lab down
	sed 's/^/# /' "$tmp/out"
	is 'each went off by itself' "$(grep -c 'forcing power off' "$tmp/out")" 0
	did 'they come up' lab up
	wants 'the cluster is whole again' 900 whole
	counts 'the guest counts again'
	is 'it goes on from its saved state' "$(nonce)" "$first_nonce"
	is 'nobody was fenced' "$(fenced)" "$first_fenced"
}

# Memory that a guest has never touched costs a save nothing: so each 8 MiB of zeroes are filled, from outside.
fill_memory='perl -e "my (\$pid, \$size, \$n) = (@ARGV, 8 << 20); open my \$maps, qq(/proc/\$pid/maps) or die;
	open my \$mem, q(+<), qq(/proc/\$pid/mem) or die; my (\$zero, \$full, \$mib) = (chr(0) x \$n, q(full) x (\$n / 4), 0);
	for (<\$maps>) { my (\$from, \$to) = map hex, /^(\w+)-(\w+) rw-p/ or next; (\$to - \$from) >> 20 == \$size or next;
		for (; \$from + \$n <= \$to; \$from += \$n) { sysseek \$mem, \$from, 0; sysread \$mem, my \$was, \$n;
			\$was eq \$zero or next; sysseek \$mem, \$from, 0; syswrite \$mem, \$full; \$mib += 8 } }
	print \$mib"'

# All machines are shut down while a VM is saved that has nearly half of a node's memory.
case_large_down()
{
	printf '\n[vm large]\nlun = vm\naddress = 192.168.1.229\nmemory = 640 MiB\noffline_action = save\n' >>"$file"
	did 'a large machine runs' cluster apply --yes
	filled=$(for node in hv-1 hv-2; do on $node "pid=\$(pgrep -f 'guest=[l]arge,') && $fill_memory \$pid 640"; done)
	is 'its memory is filled' "$((${filled:-0} > 400))" 1
	large_nonce()
	{
		on srv-clust 'timeout 20 bash -c "exec 3<>/dev/tcp/192.168.1.229/1717 && echo ? >&3 && head -n 1 <&3"' |
			cut -d' ' -f2 | grep . >"$tmp/$1"
	}
	wants 'it answers' 300 large_nonce before
	all_down
	wants 'the large one is back' 900 large_nonce after
	is 'where it was' "$(cat "$tmp/after")" "$(cat "$tmp/before")"
}

# An update brings a new corosync whose installation restarts it. It is not taken.
case_update()
{
	for node in hv-1 hv-2; do
		on $node 'set -e
			mkdir -p /root/new/DEBIAN /root/repo
			printf "%s\n" "Package: corosync" "Version: 99:1" "Architecture: amd64" "Maintainer: test <test@localhost>" "Description: newer" >/root/new/DEBIAN/control
			printf "%s\n" "#!/bin/sh" "systemctl restart corosync" >/root/new/DEBIAN/postinst
			chmod 755 /root/new/DEBIAN/postinst
			dpkg-deb --build /root/new /root/repo/corosync.deb >/dev/null
			cd /root/repo
			{ cat /root/new/DEBIAN/control; echo "Filename: ./corosync.deb"; echo "Size: $(stat -c %s corosync.deb)"
			  echo "SHA256: $(sha256sum corosync.deb | cut -d" " -f1)"; } >Packages
			echo "deb [trusted=yes] file:/root/repo ./" >/etc/apt/sources.list.d/newer.list
			apt-get -qq update; pidof corosync >/root/pid'
		on $node 'apt-get -s upgrade' >"$tmp/out"
		is "$node: the newer one is offered, and kept back" "$(sed -n '/kept back/,/^[0-9]/p' "$tmp/out" | grep -cw corosync)" 1
		on $node 'DEBIAN_FRONTEND=noninteractive apt-get -y upgrade' >"$tmp/out" 2>&1
		is "$node: its cluster service goes on" "$(on $node 'test "$(pidof corosync)" = "$(cat /root/pid)" && echo same')" same
	done
	counts 'the guest goes on'
	unharmed
	is 'it was not restarted' "$(nonce)" "$first_nonce"
}

# The cluster is an earlier version's. An apply mends it under the guest, all but the write cache; that is mended as
# its warning says.
case_upgrade()
{
	cluster check >"$tmp/out" 2>&1
	is 'a check finds something to do' $? 7
	grep -v '^ok ' "$tmp/out" | sed 's/^/# /'
	did 'an apply mends it' cluster apply --yes
	did 'then nothing is to do' cluster check
	said 'but the write cache is told, with its remedy' 'uses a write-back cache.*--only=target/luns'
	counts 'the guest goes on'
	is 'it was not restarted' "$(nonce)" "$first_nonce"
	unharmed
	for node in hv-1 hv-2; do on $node 'systemctl poweroff'; done
	nodes_off() { [ "$(lab status | grep -c '^hv-[12] .* off')" -eq 2 ]; }
	wants 'the nodes are off' 600 nodes_off
	did 'the stores are made anew' cluster apply --yes --only=target/luns
	did 'the nodes come up' lab up
	wants 'the cluster is whole again' 900 whole
	counts 'the guest counts again'
	write_through
	is 'nobody was fenced' "$(fenced)" "$first_fenced"
	did 'all holds' cluster check
}

# The longest silence in ms that a bare ping from a machine beside the cluster sees while COMMAND… moves the guest live.
silence_of()
{
	on srv-clust 'ping -D -i 0.5 192.168.1.222 >/tmp/ping 2>&1 & echo $! >/tmp/ping.pid'
	from=$(runs_on)
	silence_to=$(other "${from% }")
	did "$silence_name: it is done" "$@"
	wants "$silence_name: it has moved" 60 moved_to "$silence_to"
	heard() { on srv-clust "test \$(tail -n 1 /tmp/ping | sed 's/^\[\([0-9]*\).*/\1/') -ge \$((\$(date +%s) - 1))"; }
	wants "$silence_name: it answers" 300 heard
	on srv-clust 'kill $(cat /tmp/ping.pid); cat /tmp/ping' | sed -n 's/^\[\([0-9.]*\)\].* bytes from .*/\1/p' |
		awk 'NR > 1 && $1 - last > most { most = $1 - last } { last = $1 } END { printf "%d\n", most * 1000 }' >"$tmp/silence"
	silence=$(cat "$tmp/silence")
	echo "# $silence_name: silent for $silence ms"
}

# Until the source has let go of it, only a process number is looked at: that costs the node nothing.
move_by_hand()
{
	on $from "pid=\$(cat /run/libvirt/qemu/seven.pid) && crm_resource --move --resource vm-seven --node $silence_to &&
		timeout 300 tail --pid=\$pid -f /dev/null && crm_resource --wait && crm_resource --clear --resource vm-seven"
}

# A drill measures, it does not disturb: a bare ping beside it sees what it sees without one. The median of three
# moves each, since the emulation hiccups; a ping every 500 ms tells no finer than that.
case_bare_ping()
{
	count_stop
	for round in 1 2 3; do
		silence_name="by hand, $round"
		silence_of move_by_hand
		echo "$silence" >>"$tmp/bare"
		silence_name="under a drill, $round"
		silence_of cluster drill live --yes
		grep -i 'downtime was\|downtime of' "$tmp/out" | sed 's/^/# the drill says: /'
		echo "$silence" >>"$tmp/beside"
	done
	bare=$(sort -n "$tmp/bare" | sed -n 2p)
	beside=$(sort -n "$tmp/beside" | sed -n 2p)
	is 'the drill makes it no longer by half' "$(test "$beside" -le $((bare * 3 / 2 + 500)) && echo so)" so
	count_start
	counts 'the guest goes on'
}

for more in "$top_srcdir"/tests/lab/labcase-*.sh; do
	# shellcheck source=/dev/null
	. "$more"
done

# These cases build their own cluster, and begin with from_bare.
builds_its_own()
{
	case $1 in
	attached | fast-timers | four-portals | new | release | runbook | servers | stock | two-networks) ;;
	*) false ;;
	esac
}

# from_bare [--to=CHECKPOINT]
from_bare()
{
	count_stop
	began=$(now)
	: >"$tmp/numbers"
	lab down --now >/dev/null 2>&1
	lab_secrets "$cases/secrets"
	cp "$top_srcdir/etc/tutorial.ini" "$file"
	did 'the machines are reset' lab reset "$@"
	did 'they come up' lab up
}

# own_cluster NAME COMMAND: the cluster of the file that COMMAND prints. It is built from bare machines once,
# and then resumed from a checkpoint. Other cases can follow on it. $own_builder replaces the function `cluster`.
own_cluster()
{
	[ "${FRESH:-}" != 1 ] || rm -rf "${BASCULE_STARTS:?}/$1"
	own_start=
	[ ! -d "$BASCULE_STARTS/$1" ] || own_start=--to=$1
	from_bare $own_start
	"$2" >"$file"
	if [ -z "$own_start" ]; then
		did 'apply builds the cluster' ${own_builder:-cluster} apply --yes
		did 'it is saved as a checkpoint' lab keep "$1"
	fi
	wants 'the cluster is whole' 900 whole
	before_case
}

builds_its_own "$1" || begin
for name; do
	builds_its_own "$name" || before_case
	"case_$(printf %s "$name" | tr - _)"
	# The file that `new` proposes has no VM.
	[ "$name" = new ] || count_judge
	nothing_denied
done
finish
