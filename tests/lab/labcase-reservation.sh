# Lab cases (see labcase.sh): two nodes fence by a reservation of the LUNs. They need no domain, and can follow
# two-networks. ROUNDS=N: how many power cuts or splits. REWIND=1: the machines are saved before a fault and resumed
# after it. That saves minutes on a slow host, but tests neither the node's return nor the boot of the guest's copy.
# shellcheck shell=sh disable=SC2154,SC2317,SC2016

reserves() { [ "$(on hv-1 'cibadmin --query -o fencing-topology' | grep -c 'fencing[.]reservation')" = 2 ]; }
vm_lun() { on "$1" 'findmnt -no SOURCE /vm'; }
boot_of() { on "$1" 'cat /proc/sys/kernel/random/boot_id'; }

keys_left()
{
	on "$1" 'for disk in /dev/sd?; do sg_persist -n --readonly -k $disk; done' | grep -c '^ *0x'
}

released() { [ "$(keys_left "$1")" = 0 ]; }

# Each node has recorded that it is paired, and so can be fenced. $at and $peer follow the guest.
pair_is_back()
{
	wants 'the cluster is whole' 600 whole
	for node in hv-1 hv-2; do until_so 120 alone_is $node paired; done
	counts 'the guest counts'
	at=$(runs_on | tr -d ' ')
	peer=$(other "$at")
}

pair_save()
{
	[ -n "${REWIND:-}" ] || return 0
	# The disks may still be based on an earlier one.
	pair_saved=before-fault-$(now)
	did 'the running machines are saved' lab keep "$pair_saved"
}

# NODE: the one that was fenced.
pair_restore()
{
	if [ -z "${REWIND:-}" ]; then
		! is_off "$1" || lab power "$1" on
		pair_is_back
		return
	fi
	count_stop
	count_judge_numbers
	lab down --now >/dev/null 2>&1
	did 'they are resumed' eval 'lab reset --to=$pair_saved && lab up'
	: >"$tmp/numbers"
	count_start
	counts 'the guest counts'
}

is_off() { ! qemu_of "$1" >/dev/null; }
is_favoured() { until_so 60 on "$1" "cibadmin --query -o resources | grep -q 'fencing-delay.*$1:[1-9]'"; }

short_token()
{
	grep -qx 'token = 3000' "$file" || {
		sed -i 's/^token = .*/token = 3000/' "$file"
		did 'the token is shortened' cluster apply --yes --only=service/install,cluster/create
	}
	is 'the token is 3 s' "$(token_in_use)" 3000
}

# ---- power cuts ----

# The survivor's log, as it is written.
survivor_follow()
{
	: >"$tmp/followed"
	setsid "$BASCULE" lab ssh "$peer" 'journalctl -f -n 1 -o cat -t pacemaker-controld -t bascule-reserved' \
		>>"$tmp/followed" 2>/dev/null </dev/null 9>&- &
	follower=$!
	until_so 60 test -s "$tmp/followed"
}

start_is_ordered() { grep -q 'Initiating start operation vm-seven' "$tmp/followed"; }

# Following the log would slow the emulated node down. So it only tells its time until it runs the guest, and then
# sends the log. The admin host dates each line, and the quickest one gives the difference between the clocks.
survivor_time()
{
	: >"$tmp/followed"
	setsid sh -c '"$@" 2>/dev/null </dev/null | while IFS= read -r line; do echo "$(date +%s.%N) $line"; done' \
		time "$BASCULE" lab ssh "$peer" 'exec 3<> <(:); began=$EPOCHSECONDS
		until [ -e /run/libvirt/qemu/seven.pid ]; do echo "$EPOCHREALTIME clock"; read -r -t 1 -u 3; done
		journalctl -q -o short-unix --since=@$began -t corosync -t pacemaker-controld -t pacemaker-fenced' \
		>>"$tmp/followed" 9>&- &
	until_so 60 test -s "$tmp/followed"
}

# The guest needs minutes to boot in an emulated node. Its disk tells at once what it will count on from.
disk_has_all()
{
	on_disk=$(on "$1" 'dd if=/vm/seven/disk.img bs=64K count=1 iflag=direct' |
		grep -ao 'bascule-guest [0-9]*' | cut -d ' ' -f 2 | sort -n | tail -n 1)
	confirmed=$(sed -n 's/^N [^ ]* //p' "$tmp/numbers" | tail -n 1)
	is "the disk has the last confirmed number, $confirmed" "$((on_disk >= ${confirmed:?}))" 1
}

# cuts_time NAME ROUNDS: cuts the power of the guest's node, and notes in $tmp/NAME when its start is ordered.
cuts_time()
{
	: >"$tmp/$1"
	pair_save
	for round in $(seq "$2"); do
		is_favoured "$at"
		cut_boot=$(boot_of "$peer")
		survivor_time
		cut_at=$(date +%s.%N)
		lab power "$at" off
		wants "cut $round: $peer starts the guest" 300 start_is_ordered
		awk -v cut="$cut_at" -v times="$tmp/$1" '
			function note(what) {
				if (!(what in seen)) printf "%s %s %.1f s", n++ ? "," : "#", what, $2 + ahead - cut
				seen[what]
			}
			$3 == "clock" && (NR == 1 || $1 - $2 < ahead) { ahead = $1 - $2 }
			/A new membership/ { note("lost") }
			/wants to fence/ { note("asked") }
			/Operation .reboot. targeting .*: OK/ { note("fenced") }
			/Initiating start operation vm-seven/ { note("ordered"); print $2 + ahead - cut >>times; exit }
			END { print "" }' "$tmp/followed"
		[ -z "${LOGS:-}" ] || cp "$tmp/followed" "$LOGS/$1-$round"
		disk_has_all "$peer"
		is 'the survivor has not restarted' "$(boot_of "$peer")" "$cut_boot"
		pair_restore "$at"
	done
}

# NAME: sets $median.
cuts_tell()
{
	median=$(sort -n "$tmp/$1" |
		awk '{ at[NR] = $1 } END { printf "%.1f", (at[int((NR + 1) / 2)] + at[int(NR / 2) + 1]) / 2 }')
	echo "# $1: median $median s of $(sort -n "$tmp/$1" | xargs printf '%.1f ')"
}

case_reserved_cuts()
{
	short_token
	wants 'the cluster fences by reservation' 0 reserves
	cuts_time reservation "${ROUNDS:-10}"
	cuts_tell reservation
	is 'no key is left' "$(keys_left "$at")" 0
}

# For `make bench-failover`.
case_failover_times()
{
	case_reserved_cuts
	fast=$median
	sed -i 's/^\[cluster\]$/&\nreservation = no/' "$file"
	did 'the level is turned off' cluster apply --yes --only=cluster/power
	is 'it is gone' "$(on hv-1 'cibadmin --query -o configuration' | grep -c reservation)" 0
	cuts_time sbd "${SBD_ROUNDS:-3}"
	cuts_tell sbd
	echo "# SBD alone takes $(awk "BEGIN { printf \"%.1f\", $median / $fast }") times as long"
	sed -i '/^reservation = no/d' "$file"
	did 'the level is turned on again, without a drill' \
		cluster apply --yes --only=cluster/power --confirm=cluster-1
	wants 'it is back' 0 reserves
}

# ---- splits ----

# off|on
split_links()
{
	for network in enterprise "$(grep -m 1 -x 'use = \(heartbeat\|storage\)' "$file" | cut -d ' ' -f 3)"; do
		lab cut --between hv-1 hv-2 "$network" "$1" >/dev/null
	done
}

split_writers()
{
	writers=
	for node in 1 2; do
		: >"$tmp/hv-$node.wrote"
		lab ssh hv-$node "python3 -IS - $(vm_lun hv-$node) $((4 + node)) $((7 - node))" \
			<"$top_srcdir/tests/lab/splitwriter.py" >"$tmp/hv-$node.wrote" 2>&1 9>&- &
		writers="$writers $!"
	done
	wants 'both nodes write to the LUN' 90 both_write
}

both_write() { grep -q writing "$tmp/hv-1.wrote" && grep -q writing "$tmp/hv-2.wrote"; }

split_is_won() { grep -q '^won' "$tmp/hv-1.wrote" "$tmp/hv-2.wrote"; }

# split_once NAME [COMMAND]: sets $winner and $loser. COMMAND runs just before the links are cut.
split_once()
{
	split_begin
	split_writers
	${2:-:}
	split_links off
	wants "$1: one node has won" 120 split_is_won
	winner=hv-1
	grep -q '^won' "$tmp/hv-1.wrote" || winner=hv-2
	loser=$(other $winner)
	is "$winner alone has won, without an error, and $loser has written nothing since" \
		"$(xargs <"$tmp/$winner.wrote") $(grep -c '^won' "$tmp/$loser.wrote")" \
		'writing won: the other node has written nothing 0'
	# shellcheck disable=SC2086 # a list of process ids
	kill $writers 2>/dev/null
}

resets() { grep -ac 'sysrq: Resetting\|Kernel panic' "$XDG_STATE_HOME/bascule/lab/$1/console.log"; }

split_begin()
{
	split_boots=$(boots)
	for node in hv-1 hv-2; do resets $node >"$tmp/$node.resets"; done
}

loser_is_down() { is_off "$loser" || [ "$(resets "$loser")" -gt "$(cat "$tmp/$loser.resets")" ] || loser_has_reset; }

loser_has_reset()
{
	loser_boot=$(timeout 5 "$BASCULE" lab ssh "$loser" 'cat /proc/sys/kernel/random/boot_id' 2>&1 </dev/null) &&
		[ "${split_boots#*"$loser_boot"}" = "$split_boots" ]
}

# A node records that it runs alone only if it has no SBD message, and the loser can no longer write one.
split_end()
{
	loser=$(other "$winner")
	wants "$loser is down" 180 loser_is_down
	[ -z "${REWIND:-}" ] || lab power "$loser" off >/dev/null
	wants "$winner runs alone" 60 alone_is "$winner" alone
	wants 'it runs or starts the guest, and writes to GFS2' 300 on "$winner" '
		{ test -e /run/libvirt/qemu/seven.pid ||
		pgrep -f "resource[.]d/.*/(vm|VirtualDomain) start" >/dev/null; } &&
		timeout 60 dd if=/dev/zero of=/vm/.split count=1 conv=fsync && rm /vm/.split'
	split_links on
	[ -n "${REWIND:-}" ] || pair_restore "$loser"
	is 'it has not restarted' "$(echo "$split_boots" | tr ' ' '\n' | grep . | grep -cx "$(boot_of "$winner")")" 1
	[ -z "${REWIND:-}" ] || pair_restore "$loser"
}

# head_start SECONDS: for the guest's node.
head_start() { on hv-1 "crm_resource -r fencing -p pcmk_delay_base -v '$at:${1}s;$peer:0s' && crm_resource --wait"; }

case_splits()
{
	short_token
	wants 'the cluster fences by reservation' 0 reserves
	head_start 0
	pair_save
	for round in $(seq "${ROUNDS:-20}"); do
		split_once "split $round"
		split_end
	done
	is 'no key is left' "$(keys_left "$at")" 0
	did 'the head start is restored' head_start 15
}

# ---- faults ----

# WRITES: a second, for the disk of the storage server; 0 is no limit.
disk_limit()
{
	python3 - "$(grep -aoz '/[^,]*[.]qmp' "/proc/$(qemu_of srv-clust)/cmdline" | tr -d '\0')" "$1" <<-'EOF'
	import json, socket, sys
	monitor = socket.socket(socket.AF_UNIX)
	monitor.connect(sys.argv[1])
	limits = dict(device="disk", bps=0, bps_rd=0, bps_wr=0, iops=0, iops_rd=0, iops_wr=int(sys.argv[2]))
	replies = (reply for reply in map(json.loads, monitor.makefile()) if "return" in reply or "error" in reply)
	for command, arguments in ("qmp_capabilities", {}), ("block_set_io_throttle", limits):
	    monitor.send(json.dumps({"execute": command, "arguments": arguments}).encode())
	    assert "return" in next(replies)
	EOF
}

disk_is_slow() { did 'the disk takes 10 writes a second' disk_limit 10; }

# The loser's writes are still waiting in the target when it is barred.
case_slow_split()
{
	short_token
	pair_save
	split_once 'a slow disk' disk_is_slow
	disk_limit 0
	split_end
}

# Neither SBD nor bascule-reserved reads the message of the guest's node.
loser_is_deaf()
{
	on "$at" 'for pid in $(pgrep -f "^sbd: watcher: /dev|bascule-reserved [w]atch"); do
		! ls -l /proc/$pid/fd | grep -Eq " /dev/(sd|dm-)" || kill -STOP $pid
	done'
}

# must_lose NODE: an emulated node can lag by more than its head start.
must_lose() { on hv-1 "crm_resource -r fencing.reservation -p pcmk_delay_base -v '$1:0s;$(other "$1"):9s'"; }

# The guest's node loses, and lives on until its watchdog fires.
case_deaf_loser()
{
	short_token
	pair_save
	must_lose "$at"
	setsid "$BASCULE" lab ssh "$at" 'journalctl -f -n 0 -o cat -u bascule-reserved' \
		>"$tmp/cut" 2>&1 </dev/null 9>&- &
	follower=$!
	split_once 'a deaf loser' loser_is_deaf
	kill -TERM -$follower
	is "it is the guest's node" "$loser" "$at"
	says 'its writes were refused' 'refused: Invalid exchange' "$tmp/$loser.wrote"
	says 'it had disconnected its guest' 'guests are disconnected' "$tmp/cut"
	echo "# $(grep -c refused "$tmp/$loser.wrote") writes were refused"
	split_end
	on hv-1 'crm_resource -r fencing.reservation -d pcmk_delay_base'
}

# The guest's node freezes, and wakes when the start of the copy is ordered. The copy needs far longer to boot, so
# all answers in the next seconds are the old guest's.
case_woken()
{
	short_token
	pair_save
	survivor_follow
	split_begin
	winner=$peer
	woken_pid=$(qemu_of "$at")
	wants 'the guest answers pings' 60 on srv-clust 'ping -c 3 -i 0.1 192.168.1.222 >/dev/null'
	kill -STOP "$woken_pid"
	wants "$peer starts the guest" 120 start_is_ordered
	kill -TERM -$follower
	# Unlike fping, ping counts late answers.
	on srv-clust 'ping -O -c 100 -i 0.1 -W 2 192.168.1.222' |
		while IFS= read -r line; do echo "$(date +%s.%N) $line"; done >"$tmp/pings" &
	wants 'pings are under way' 20 grep -qs icmp_seq "$tmp/pings"
	woken_at=$(date +%s.%N)
	kill -CONT "$woken_pid"
	wait $!
	woken_for=$(awk -v at="$woken_at" '/ bytes from / { last = $1 - at } END { printf "%.1f", last }' "$tmp/pings")
	echo "# the old guest answered $(grep -c ' bytes from ' "$tmp/pings") pings, for $woken_for s"
	is 'it has fallen silent within 5 s' "$((${woken_for%.*} < 5))" 1
	is 'its node has reset itself, and was not stopped by its watchdog' \
		"$(resets "$at")" "$(($(cat "$tmp/$at.resets") + 1))"
	split_end
}

# agent_trap NODE STEP COMMAND: runs once, in the fencing process. The steps are 1, the arbitration; 2, the message; and
# 3, the reservation of the VMs' LUN.
agent_trap()
{
	trap_line=$(echo 'Only a node that is sure,luns. proofs =,lunbar.write.lunbar.WON' | cut -d , -f "$2")
	lab ssh "$1" 'cat >/run/trap.sh' <<-EOF
	cd /usr/local/lib/bascule-cluster && mv lunfence.py.kept lunfence.py && sync -f . && rm /run/trap.sh || exit 0
	$3
	EOF
	on "$1" "cd /usr/local/lib/bascule-cluster && cp lunfence.py lunfence.py.kept &&
		sed -i '/$trap_line/i\        os.system(\". /run/trap.sh\")' lunfence.py &&
		systemctl restart bascule-reserved"
	until_so 60 on "$1" 'test -p /run/bascule-reserved/reply'
}

case_agent_killed()
{
	short_token
	pair_save
	for step in 1 2 3; do
		agent_trap "$peer" $step 'systemctl kill -s KILL bascule-reserved'
		split_begin
		winner=$peer
		lab power "$at" off
		wants "after step $step, SBD fences instead, and the guest runs on $peer" 300 moved_to "$peer"
		is 'the agent was killed' "$(on "$peer" 'ls /run/trap.sh')" ''
		wants 'the LUNs are released' 120 released "$peer"
		split_end
	done
}

# The winner of a split loses its power. After step 1 the loser takes over; later, both have to boot.
case_winner_lost()
{
	short_token
	for step in 1 2 3; do
		must_lose "$peer"
		agent_trap "$at" $step 'echo o >/proc/sysrq-trigger; sleep 30'
		split_links off
		wants "$at has lost its power after step $step" 120 is_off "$at"
		[ $step != 1 ] || wants "$peer takes over" 300 moved_to "$peer"
		split_links on
		lab power "$at" on
		pair_is_back
		is 'no key is left' "$(keys_left "$at")" 0
	done
	on hv-1 'crm_resource -r fencing.reservation -d pcmk_delay_base'
}

conflicts() { on "$peer" dmesg | grep -c 'reservation conflict error\|critical nexus error'; }

# before_release NAME COMMAND: runs between a fencing and its release.
before_release()
{
	pair_save
	split_begin
	winner=$peer refused=$(conflicts)
	survivor_follow
	lab power "$at" off
	wants "$peer has fenced $at" 120 grep -q 'is fenced: it has' "$tmp/followed"
	kill -TERM -$follower
	# Before that, SBD resets it if the storage stalls for longer than the watchdog time-out.
	wants "$peer runs alone" 60 alone_is "$peer" alone
	is 'the LUNs are still reserved' "$(on "$peer" 'ls /run/bascule/reserved' | grep -c '^due-')" 2
	$2
	counts "$1: the guest counts on $peer"
	wants 'the LUNs are released' 120 released "$peer"
	is 'no write of the survivor was refused' "$(conflicts)" "$refused"
	split_end
}

target_restart() { lab power srv-clust off && lab power srv-clust on && count_start "$peer"; }

case_target_restart()
{
	short_token
	before_release 'the target has lost its power' target_restart
	count_start
}

# As on a cluster that was built before this level existed.
case_reservation_drill()
{
	on "$at" 'rm /var/lib/bascule/proof/barred-*'
	on "$peer" 'rm /var/lib/bascule/proof/barred-*'
	no_level() { ! reserves; }
	wants 'without the proofs, the nodes turn the level off' 60 no_level
	did 'apply leaves it off' cluster apply --yes --only=cluster/reservation-test,cluster/power
	said 'and names the drill' "fence:reservation --node=$at"
	is 'it is off' "$(reserves && echo on)" ''
	unharmed
	for node in $peer $at; do
		reset_drill fence:reservation "$node"
		pair_is_back
	done
	did 'apply turns it on' cluster apply --yes --only=cluster/reservation-test,cluster/power
	wants 'it is on' 0 reserves
}

# tgt serves one more LUN, beside LIO.
case_tgt()
{
	did 'tgt serves a LUN' on srv-clust 'export DEBIAN_FRONTEND=noninteractive
		apt-get install -y -qq --no-install-recommends tgt
		systemctl disable --now tgt; truncate -s 1G /srv/tgt.img
		systemd-run --unit=lab-tgt tgtd -f --iscsi portal=10.10.20.100:3261
		until tgtadm --op show --mode system >/dev/null 2>&1; do sleep 1; done
		tgtadm --op new --mode target --tid 1 -T iqn.2026-11.lan.cluster:tgt &&
		tgtadm --op new --mode logicalunit --tid 1 --lun 1 -b /srv/tgt.img &&
		tgtadm --op bind --mode target --tid 1 -I ALL'
	printf '%s\n' '' '[target tgt]' 'kind = nas' 'iqn = iqn.2026-11.lan.cluster:tgt' 'portal = 10.10.20.100' \
		'port = 3261' 'probe_via = hv-1' 'cache = safe' '' '[lun more]' 'target = tgt' 'number = 1' \
		'size = 1 GiB' >>"$file"
	did 'the cluster gets it' cluster apply --yes
	said 'apply says why the level is off' 'more refuses SCSI-3 reservations that survive a power loss'
	is 'it is off' "$(on hv-1 'cibadmin --query -o configuration' | grep -c reservation)" 0
	is 'no key is left' "$(keys_left "$at")" 0
	unharmed
	guest_never_restarted
}
