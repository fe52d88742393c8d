# The everyday actions on the model of Windows. Sourced by winmodel.test.
# shellcheck shell=sh disable=SC2016,SC2154,SC2317

act()
{
	console "$@" --yes --secrets="$tmp/secrets"
}

cluster_is()
{
	is "$1" "$(asked "${3-hv-1}" '$g = Get-ClusterGroup seven
		"$((Get-ClusterNode).State) $($g.State) $($g.OwnerNode.Name)"')" "$2"
}

# status_is NAME CODE WORDS
status_is()
{
	console status --json
	[ "$code" = "$2" ] && printed "$3"
	judged "status: $1"
}

marks_query='"$((Get-ClusterParameter -InputObject (Get-Cluster) | Sort-Object Name).Name)"'

is_off() { "$BASCULE" lab status | grep -q "^$1 *off"; }
taken_over() { answers hv-2 '(Get-ClusterGroup seven).OwnerNode.Name' hv-2; }

operate_vm()
{
	status_is "all is well" 0 '"name":"seven","state":"running"'
	act move seven --to=hv-2
	good "move"
	cluster_is "the VM has moved" "Up Up Online hv-2"
	act stop seven
	good "stop"
	status_is "a stopped VM is no fault" 0 '"name":"seven","state":"stopped"'
	console apply --only=ha/start
	good "apply remarks on it" 'left off on purpose'
	cluster_is "and leaves it off" "Up Up Offline hv-2"
	act start seven
	good "start"
	on hv-1 'Stop-ClusterGroup seven'
	console apply --only=ha/start
	good "apply remarks on a role that was stopped natively" 'taken offline outside bascule'
	cluster_is "and leaves that off too" "Up Up Offline hv-1"
	act start seven
	good "start ends that"
	on hv-1 'Set-Date -Adjust ([TimeSpan]::FromSeconds(120))'
	console apply --only=machines/time
	good "a member's clock is neither set nor blamed" 'either may be wrong'
	on hv-1 'Set-Date -Adjust ([TimeSpan]::FromSeconds(-120))'
	act move seven --to=hv-1
	cluster_is "the VM runs again" "Up Up Online hv-1"
}

operate_drain()
{
	act drain hv-1 --dry-run
	good "a dry run names the move" 'seven.*hv-2'
	cluster_is "and changes nothing" "Up Up Online hv-1"
	act drain hv-1
	good "drain"
	cluster_is "the node is paused and empty" "Paused Up Online hv-2"
	status_is "a drained node" 7 '"name":"hv-1","state":"drained"'
	act drain hv-2
	stops "the last node is not drained" 'last node'
	console check --only=cluster/create
	good "check remarks on the drain" 'hv-1 is drained'
	console apply --only=cluster/create
	stops "apply refuses" 'hv-1 is drained, so'
	console apply --only=machines/reach
	stops "at its first check" 'hv-1 is drained, so'
	act resume hv-1
	good "resume"
	cluster_is "the VM is back" "Up Up Online hv-1"
	is "only the VM's section is left as a mark" "$(asked hv-1 "$marks_query")" bascule-section-seven
}

is_migrating() { [ -n "$(find "$world/disks" -name migrating -size +0)" ]; }

# interrupted SIGNAL ACTION ARG…: sends the signal during its migration, which never ends by itself
interrupted()
{
	signal=$1 verb=$2
	shift 2
	control migrations held
	env --default-signal=INT "$BASCULE" "$verb" "$file" --world=lab "$@" --yes --secrets="$tmp/secrets" \
		>"$tmp/action" 2>&1 </dev/null &
	action=$!
	eventually is_migrating
	kill -s "$signal" $action
	[ "$signal" != INT ] || eventually grep -q 'still running' "$tmp/action"
	control migrations free
	wait $action
	code=$?
	cp "$tmp/action" "$tmp/out"
}

operate_cancel()
{
	interrupted INT move seven --to=hv-2
	[ $code = 3 ] && printed 'seven is still running on hv-1'
	judged "Ctrl-C cancels a move"
	status_is "which leaves no fault" 0 '"name":"seven","state":"running"'
	interrupted INT drain hv-1
	is "and a drain" $code 3
	cluster_is "whose node keeps the VM, and stays paused" "Paused Up Online hv-1"
	act resume hv-1
	cluster_is "until it is resumed" "Up Up Online hv-1"
	interrupted TERM move seven --to=hv-2
	cluster_is "SIGTERM lets a migration finish" "Up Up Online hv-2"
}

has_order() { find "$world/disks" -name orders -exec cat {} + | grep -q "^$1"; }

# waiting ACTION ARG…: begins an action that waits for the guest of seven
waiting()
{
	verb=$1
	shift
	control guest seven slow
	"$BASCULE" "$verb" "$file" --world=lab "$@" --yes --secrets="$tmp/secrets" >"$tmp/action" 2>&1 </dev/null &
	action=$!
	eventually has_order "$verb"
}

start_is_refused() { act start seven; printed "still at work on 'restart seven'"; }

operate_urgent()
{
	asked hv-1 'Get-ClusterResource | Where-Object { "$($_.ResourceType)" -eq "Virtual Machine" } |
		Set-ClusterParameter -Name OfflineAction -Value 3' >/dev/null
	waiting restart seven
	did "a start is refused while a job waits" eventually start_is_refused
	act stop seven --force
	good "a forced stop gets through"
	wait $action
	is "and the older job does not start the VM" "$? $(asked hv-1 '"$((Get-VM seven).State)"')" '3 Off'
	act start seven
	waiting shutdown --confirm=cluster-1
	act shutdown --confirm=cluster-1 --deadline=45 --autostart
	good "a deadline replaces a plain shutdown" 'POWERED OFF'
	wait $action
	did "which does not succeed" [ $? -ne 0 ]
}

operate_shutdown()
{
	act shutdown --confirm=cluster-1 --poweroff
	good "shutdown"
	is "the VM and the cluster service are stopped" \
		"$(asked hv-1 '"$((Get-VM seven).State -eq 2) $((Get-Service ClusSvc).Status)"')" "False Stopped"
	status_is "a cluster that is shut down" 1 ''
	for machine in hv-1 hv-2 srv-clust; do
		did "$machine powers off" eventually is_off $machine
	done
	for machine in srv-clust hv-1 hv-2; do
		control on $machine
	done
	eventually all_answer
	eventually answers hv-1 '"$((Get-ClusterNode).State)"' 'Up Up'
	console apply --only=cluster/create
	stops "apply does not start it" 'the cluster is shut down'
	act startup
	good "startup after a power-off"
	act shutdown --confirm=cluster-1
	act startup
	good "startup with stopped services"
	status_is "all is well again" 0 '"name":"seven","state":"running"'
}

# The status of neither node ever ends. The guest is off before its node has reached the cluster service.
operate_slow_status()
{
	control costs real
	for node in hv-1 hv-2; do control hang $node Get-ClusterQuorum; done
	began=$(date +%s)
	act shutdown --deadline=120 --confirm=cluster-1 &
	shutting=$!
	did "a UPS shutdown does not wait for it" eventually vms_are seven:Off
	echo "# the guest was off after $(($(date +%s) - began)) s"
	wait $shutting
	printed 'cluster is shut down' && ! printed 'did not shut down in time'
	judged "and its guest has shut down by itself"
	control costs counted
	for node in hv-1 hv-2; do control allow $node; done
	act startup
	is "startup knows that it ran" "$code $(vm_states)" '0 seven:Running'
}

operate_node_down()
{
	act move seven --to=hv-1
	impatient
	control off hv-1
	eventually taken_over
	status_is "a node is down" 7 '"name":"hv-1","state":"offline"'
	act move seven --to=hv-1
	stops "no VM moves there" 'hv-1 is offline'
	act stop seven --confirm=seven
	good "stop with a node down"
	act start seven
	good "start with a node down"
	on hv-2 'Stop-Service ClusSvc'
	act resume hv-2 --alone --confirm=hv-2
	good "one node goes on alone"
	cluster_is "and runs the VM" "Down Up Online hv-2" hv-2
}

# A disk limit, a failback, and the waves of a startup.
case_guests()
{
	lab 2025 en '$a [vm eight]\nlun = pool\naddress = 192.168.1.223\nmemory = 512 MiB\ndisk = 2 GiB\npriority = 5
		$a disk_limit = 50 MiB\n[lun pool]\ntarget = nas\nnumber = 2\nsize = 40 GiB\ncsv = yes'
	console apply
	good "a VM with a disk limit"
	act move seven eight --to=hv-1
	impatient
	control off hv-1
	eventually taken_over
	eventually runs_on eight hv-2
	is "it outlasts a failover" "$(asked hv-2 '(Get-VM eight).HardDrives.MaximumIOPS')" 6400
	control on hv-1
	eventually answers hv-1 '"$((Get-ClusterNode).State)"' 'Up Up'
	act resume hv-1
	good "resume offers a failback" 'it had these VMs'
	act resume hv-1 --failback
	is "which brings the VMs back" "$code $(host_of seven) $(host_of eight)" '0 hv-1 hv-1'
	sed -i '/^disk_limit/d' "$file"
	console apply --only=vm/define
	is "the limit goes with its key" "$code $(asked hv-1 '(Get-VM eight).HardDrives.MaximumIOPS')" '0 0'
	act shutdown --confirm=cluster-1
	edit 'vm eight' watch_port 9
	act startup &
	starting=$!
	did "the higher priority starts alone" eventually vms_are 'eight:Running seven:Off'
	wait $starting
	printed 'without an answer from eight' && vms_are 'eight:Running seven:Running'
	judged "a wave that never answers is passed over"
}

case_operate()
{
	[ -f "$tmp/saved.whole" ] || { lab 2025 en && console apply && save whole; }
	for part in ${PARTS:-vm drain cancel urgent shutdown slow_status node_down}; do
		from whole
		eventually all_answer
		"operate_$part"
	done
}
