# status and the everyday actions. Read by labcase.sh.
# shellcheck shell=sh disable=SC2154

operate_pins() { on hv-1 'cibadmin --query --scope constraints' | grep -c 'bascule-move-'; }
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

operate_says() { cluster status 2>&1 | tr -s ' \n' ' ' | grep -q -e "$1"; }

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

# The heartbeat cable is pulled twice: with the fallback tunnel, and then without it.
case_heartbeat()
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

# The lab makes a new disk for a machine that has none. It keeps the host key.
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
	before_case
	power_is_explained
}

# The everyday actions on the adopted cluster of $file.
operate_adopted()
{
	before_case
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
