# status and the everyday actions. Read by labcase.sh.
# shellcheck shell=sh disable=SC2154

operate_pins() { on hv-1 'cibadmin --query --scope constraints' | grep -c 'bascule-move-'; }
operate_pinned() { [ "$(operate_pins)" = "$1" ]; }
operate_well() { cluster status >"$tmp/out" 2>&1; }

# operate_ends NAME CODE COMMAND ARG…
operate_ends()
{
	operate_name=$1 operate_code=$2
	shift 2
	cluster "$@" >"$tmp/out" 2>&1
	if [ $? = "$operate_code" ]; then ok "$operate_name"; else not_ok "$operate_name" "$tmp/out"; fi
}

case_operate_drain()
{
	at=$(runs_on | tr -d ' ')
	boot=$(nonce)
	did 'status ends with 0' cluster status
	said 'it says where the VM runs' "seven running $at"
	did 'the node is drained' cluster drain "$at" --yes
	sed 's/^/# /' "$tmp/out"
	operate_ends 'the last node is refused' 7 drain "$(other "$at")" --yes
	operate_ends 'check only remarks on it' 0 check
	said 'and names the node' "$at is drained"
	# This admin host has applied no file yet, so the file may hold an edit of the VMs.
	operate_ends 'apply does without the node' 0 apply --yes
	said 'and says so' "Out of service: $at"
	did 'the node is resumed' cluster resume "$at" --yes
	sed 's/^/# /' "$tmp/out"
	counts 'the guest counts'
	is 'it is home, in the same boot, and no constraint is left' "$(runs_on)$(nonce) $(operate_pins)" "$at $boot 0"
}

case_operate_move_killed()
{
	at=$(runs_on | tr -d ' ')
	"$BASCULE" move "$file" seven --yes --world=lab >"$tmp/out" 2>&1 &
	mover=$!
	wants 'the move has begun' 300 operate_pinned 1
	kill -KILL "$mover"
	wait "$mover"
	wants 'the VM arrives without bascule' 600 moved_to "$(other "$at")"
	wants 'and no constraint is left' 120 operate_pinned 0
}

case_operate_stop()
{
	did 'the VM is stopped' cluster stop seven --confirm=seven
	did 'apply ends with 0' cluster apply --yes
	is 'and leaves it off' "$(runs_on)" ''
	did 'the VM is started' cluster start seven --yes
	counts 'the guest counts'
}

case_operate_shutdown()
{
	before=$(boots)
	did 'the cluster is shut down' cluster shutdown --confirm=cluster-1
	operate_ends 'status ends with 1' 1 status
	said 'and says why' 'was shut down'
	did 'the cluster is started' cluster startup --yes
	counts 'the guest counts'
	is 'no node has restarted' "$(boots)" "$before"
}

case_operate_node_off()
{
	idle=$(other "$(runs_on | tr -d ' ')")
	lab power "$idle" off
	asked=$(now)
	cluster status --nagios >"$tmp/out" 2>&1
	tell "status took $(($(now) - asked)) s with a node off"
	wants 'a node that is off is critical' 120 operate_critical
	lab power "$idle" on
	wants 'status is OK again' 900 operate_well
}

operate_critical() { cluster status --nagios 2>&1 | grep -q "^BASCULE CRITICAL - $idle is "; }

# operate_quick NAME CODE PATTERN: status says so, within 10 s
operate_quick()
{
	asked=$(now)
	operate_ends "$1: status ends with $2" "$2" status
	took=$(($(now) - asked))
	said "$1: it says why" "$3"
	tell "$1: status took $took s"
	is "$1: within 10 s" $((took <= 10)) 1
}

operate_says() { cluster status 2>&1 | tr -s ' \n' ' ' | grep -q -e "$1"; }

case_operate_storage_away()
{
	lab cut srv-clust storage off
	wants 'status sees that the storage is away' 180 operate_says 'LUN vm is not available on'
	operate_quick 'storage away' 7 'LUN vm is not available on'
	operate_all_refused 'LUN'
	lab cut srv-clust storage on
	storage_back
}

# operate_all_refused PATTERN: each action that would touch the VM is refused, for that reason
operate_all_refused()
{
	for words in 'move seven' 'stop seven' 'restart seven' "drain $at"; do
		# shellcheck disable=SC2086 # two words
		operate_ends "$words is refused" 7 $words --yes --confirm=seven
		said 'with the reason' "$1.*Nothing was changed"
		tell "$words has ended"
	done
}

operate_direct() { [ -z "$(for node in hv-1 hv-2; do on "$node" 'ip route show table 5413'; done)" ]; }

case_operate_heartbeat_tunnel()
{
	lab cut "$at" heartbeat off
	tell 'the cable is out'
	for node in hv-1 hv-2; do did "$node takes a lock" timeout 120 "$BASCULE" lab ssh $node 'touch /vm'; done
	wants 'status reports the link' 180 operate_says '1 of the 2 cluster links'
	did 'the node is drained' cluster drain "$at" --yes
	did 'and resumed' cluster resume "$at" --yes
	lab cut "$at" heartbeat on
	wants 'status is OK again' 600 operate_well
	wants 'the tunnel is idle again' 60 operate_direct
	counts 'the guest counts'
	unharmed
	is 'it was not restarted' "$(nonce)" "$first_nonce"
}

# Without the tunnel, DLM has the heartbeat network alone.
case_operate_heartbeat_away()
{
	did 'the tunnel is stopped' on "$at" 'systemctl stop bascule-tunnel'
	lab cut "$at" heartbeat off
	wants 'status sees that GFS2 is frozen' 180 operate_says 'GFS2 and live migration are frozen'
	operate_all_refused 'frozen'
	on "$at" 'systemctl start bascule-tunnel'
	lab cut "$at" heartbeat on
	wants 'status is OK again' 600 operate_well
	counts 'the guest counts'
	unharmed
	is 'it was not restarted' "$(nonce)" "$first_nonce"
}

case_operate_lun_full()
{
	# shellcheck disable=SC2016 # for the node's shell
	did 'the LUN is filled' on "$at" 'fallocate -l $(($(stat -f -c "%a * %S" /vm) - 200000000)) /vm/filler'
	wants 'status warns of it' 120 operate_says 'LUN vm is nearly full'
	on "$at" 'rm /vm/filler'
	wants 'status is OK again' 180 operate_well
	sed 's/^/# /' "$tmp/out"
}

case_operate_restart()
{
	did 'the VM is restarted' cluster restart seven --confirm=seven
	counts 'the guest counts'
	is 'it has booted on the same node' "$(runs_on)$([ "$(nonce)" = "$first_nonce" ] || echo booted)" "$at booted"
	did 'status is OK' operate_well
	unharmed
}

# Both cluster links are cut. Either node may be the one that is fenced.
case_operate_partition()
{
	for network in heartbeat enterprise; do lab cut --between hv-1 hv-2 $network; done
	wants 'status sees the split' 300 operate_says 'hv-. is \(lost\|offline\|up, but\)'
	asked=$(now)
	cluster status >"$tmp/out" 2>&1
	is 'it ends with 1 or 7, within 10 s' "$(($? % 6)) $(($(now) - asked <= 10))" '1 1'
	sed 's/^/# /' "$tmp/out"
	wants 'it names the fenced node' 600 operate_says 'Last node failure: hv-'
	for network in heartbeat enterprise; do lab cut --between hv-1 hv-2 $network on; done
	wants 'status is OK again' 1200 operate_well
	counts 'the guest counts'
}

operate_migrates() { on hv-1 "crm_resource --resource vm-seven --meta -p allow-migrate -v $1" >/dev/null; }

case_operate_cannot_migrate()
{
	operate_migrates false
	operate_ends 'a drain with --yes alone is refused' 7 drain "$at" --yes
	said 'it names the VM' 'seven will be RESTARTED.*--confirm=seven'
	is 'nothing has moved' "$(runs_on)$(nonce)" "$at $first_nonce"
	did 'with its name, the VM is moved' cluster move seven --confirm=seven
	is 'to the other node' "$(runs_on)" "$peer "
	operate_migrates true
	counts 'the guest counts'
}

# `crm_resource --clear` would remove this ban. It is finite, so that the VM can still be sent to that node.
case_operate_ban_stays()
{
	ban="cli-ban-vm-seven-on-$at"
	on hv-1 "cibadmin -C -o constraints -X '<rsc_location id=\"$ban\" rsc=\"vm-seven\" node=\"$at\" score=\"-1\"/>'"
	did 'the VM is moved away' cluster move seven --yes
	did 'and back' cluster move seven --yes
	did "the owner's ban stays" on hv-1 "cibadmin --query --xpath \"//*[@id='$ban']\""
	is 'and no constraint of bascule' "$(operate_pins)" 0
	on hv-1 "cibadmin -D -X '<rsc_location id=\"$ban\" score=\"-1\"/>'; crm_resource --ban -r vm-seven -N $peer"
	operate_ends 'a real ban refuses a move' 7 move seven --yes
	on hv-1 'crm_resource --clear --resource vm-seven'
}

# The script of the job is killed on whichever node runs it: the oldest child of the job's shell.
case_operate_job_killed()
{
	cluster move seven --yes >"$tmp/out" 2>&1 &
	mover=$!
	wants 'the move has begun' 300 operate_pinned 1
	for node in hv-1 hv-2; do
		# shellcheck disable=SC2016 # for the node's shell
		on $node 'for job in /run/bascule/jobs/*; do
			[ -s $job/code ] || [ ! -s $job/pid ] || kill -KILL $(pgrep -o -P $(cat $job/pid)); done'
	done
	wait "$mover"
	is 'the move fails' $? 1
	wants 'the VM arrives' 600 moved_to "$peer"
	wants 'and no constraint is left' 120 operate_pinned 0
}

# The demo guest's counter is the service.
case_operate_watch_port()
{
	sed -i '/^\[vm seven\]/a watch_port = 1717' "$file"
	wants 'the guest answers steadily' 600 steady
	drilled live "$at"
	said 'a connection stayed open' 'open connection to port 1717 survived'
	sed -i '/^watch_port/d' "$file"
}

# The lab makes a new disk for a machine that has none. It keeps the host key.
# CASE='operate-replace power' also cuts the power of the new node.
case_operate_replace()
{
	lab power hv-2 off
	wants 'hv-2 is fenced' 600 operate_says 'hv-2 is offline'
	counts 'the guest counts'
	first_nonce=$(nonce)
	rm "$XDG_STATE_HOME/bascule/lab/hv-2/disk.qcow2" "$XDG_STATE_HOME/bascule/lab/hv-2/id"
	did 'a bare hv-2 comes up' lab up
	did 'it replaces the old one' cluster apply --replace=hv-2 --confirm=hv-2 --yes
	is 'the guest was not restarted' "$(nonce)" "$first_nonce"
	did 'the VM moves there' cluster move seven --to=hv-2 --yes
	counts 'the guest counts'
}

# After adopt-pcs or adopt-crm, which leave $file as the adopted cluster's: CASE='adopt-pcs operate-adopted'.
case_operate_adopted()
{
	did 'the cluster is adopted' grep -q '^adopted = yes' "$file"
	vm=$(sed -n 's/^\[vm \(.*\)\]/\1/p' "$file")
	wants 'status names the VM' 600 operate_says "$vm running $at"
	for words in "move $vm" "drain $peer" "resume $peer" "backup --to=$tmp/adopted-backup" why; do
		case $words in backup* | why) ;; *) words="$words --yes" ;; esac
		# shellcheck disable=SC2086 # several words
		did "$words" cluster $words
	done
	counts 'the guest counts'
	is 'it was not restarted, and no constraint is left' "$(nonce) $(operate_pins)" "$first_nonce 0"
	did 'stop' cluster stop "$vm" --confirm="$vm"
	is 'the VM is off' "$(runs_on)" ''
	did 'start' cluster start "$vm" --yes
	counts 'the guest counts'
}

case_operate_unmanaged()
{
	on hv-1 'crm_resource --resource vm-seven --meta -p is-managed -v false' >/dev/null
	operate_ends 'a drain with --yes alone is refused' 7 drain "$at" --yes
	said 'it names the VM' 'seven'
	on hv-1 'crm_resource --resource vm-seven --meta -d is-managed' >/dev/null
	guest_never_restarted
}
