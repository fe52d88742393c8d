# The state of resources and nodes, and trials on a copy of the CIB. Actions and drills share it.
# shellcheck shell=dash disable=SC2154

# row KIND FIELD…
# Reports one row of an action's result (docs/dev/actions.md).
row() { bascule_mark row "$@"; }

# order_log ACTION OBJECT [COMMAND]
# Logs an administrator's order for `bascule why`. Call it before the first change. COMMAND is the
# command that the action is a part of, unless a running one has a record for that VM.
order_log()
{
	local line command="${3:-}"
	if intent_is_attended "$2" && first_line "$intent_folder/$2"; then
		case $line in
		*"${bascule_tab}open$bascule_tab"*) command=$(printf %s "$line" | cut -f 14) ;;
		esac
	fi
	logger -t bascule "$1 $2${command:+ ${command%% *}}" 2>/dev/null
}

# job_order ACTION [OBJECT]
# Says what this job is at work on, until it ends (docs/dev/jobs.md). OBJECT defaults to $action_resource.
job_order()
{
	local hundredths
	[ -n "${bascule_ran:-}" ] || return 0
	now_hundredths
	printf '%s %s %s\n' "$1" "${2:-$action_resource}" $((hundredths / 100)) >>"${bascule_ran%/*}/orders"
}

# job_orders_each COMMAND
# Runs COMMAND ACTION OBJECT SECONDS FOLDER for each order of the jobs that are running on this node.
job_orders_each()
{
	local line hundredths file action object since
	for file in "${bascule_home:-/run/bascule}"/jobs/*/orders; do
		[ ! -s "${file%/*}/code" ] && first_line "${file%/*}/pid" && [ -e "/proc/$line" ] || continue
		now_hundredths
		while read -r action object since; do
			"$1" "$action" "$object" $((hundredths / 100 - since)) "${file%/*}"
		done <"$file"
	done
}

# deadline_begin SECONDS
# Starts the time that this script may take. With "" there is no deadline. Sets $deadline_seconds.
deadline_begin()
{
	now_hundredths
	deadline_from=$hundredths
	deadline_seconds=$1
}

# deadline_left PERCENT SECONDS
# Sets $REPLY to the seconds until that share of the time is over, or to SECONDS if there is no deadline.
deadline_left()
{
	REPLY=$2
	[ -n "$deadline_seconds" ] || return 0
	now_hundredths
	REPLY=$(((deadline_from + deadline_seconds * $1 - hundredths) / 100))
	[ $REPLY -ge 0 ] || REPLY=0
}

# until_clock SECONDS COMMAND…
# Polls at most once a second. Returns 1 on time-out; unlike until_settled, it gives a slow node no extra time.
until_clock()
{
	local clock_end
	now_hundredths
	look_last=$hundredths
	clock_end=$((hundredths + $1 * 100))
	shift
	until "$@"; do
		[ "$hundredths" -lt $clock_end ] || return 1
		look_pause 100
	done
}

# at_exit COMMAND
# Runs the shell text when the script ends, also by a signal. dash runs no EXIT trap when a signal kills it.
at_exit()
{
	# shellcheck disable=SC2064 # the command is given now
	trap "trap '' INT TERM HUP; $1" EXIT
	trap 'exit 143' INT TERM HUP
}

# resource_where RESOURCE
# Sets $where to the nodes that run it, separated by blanks. Reads $started. Returns 1 if there is none.
resource_where()
{
	local where_one
	where=
	for where_one in $started; do
		[ "${where_one%@*}" != "$1" ] || where="$where${where:+ }${where_one#*@}"
	done
	[ -n "$where" ]
}

# resource_busy RESOURCE
# True if it is starting, stopping or migrating. Reads $cluster_xml.
resource_busy()
{
	local line
	cib_element "$cluster_xml" resource "$1" || return 1
	case $line in
	*' role="Starting"'* | *' role="Stopping"'* | *' role="Migrating"'*) ;;
	*' pending="Start'* | *' pending="Stop'* | *' pending="Migrat'*) ;;
	*) return 1 ;;
	esac
}

# resource_failed RESOURCE
# True if the cluster has recorded a failed start or migration of it. Reads $cluster_xml.
resource_failed()
{
	case $cluster_xml in
	*"<failure op_key=\"$1_start_"* | *"<failure op_key=\"$1_migrate_"*) ;;
	*) return 1 ;;
	esac
}

# stops_clean NODES [RESOURCE]
# Returns 1 with a reason if one of these nodes is no longer a member, or a stop has failed there. The cluster also
# calls a resource stopped whose node it has fenced. Reads what cluster_look sets.
stops_clean()
{
	local clean_node
	for clean_node in $1; do
		word_in "$clean_node" "$members" && ! printf '%s\n' "$cluster_xml" |
			grep -q "<failure op_key=\"${2:-[^\"]*}_stop_0\" node=\"$clean_node\"" ||
			fail unclean-stop "$clean_node" || return
	done
}

# pin_xml ID RESOURCE NODE
# Prints the constraint that moves a resource to a node.
pin_xml() { printf '<rsc_location id="%s" rsc="%s" node="%s" score="INFINITY"/>' "$1" "$2" "$3"; }

# pin_set ID RESOURCE NODE
# Adds that constraint. The caller removes it with at_exit and pin_drop. Returns non-zero on failure.
pin_set() { cib_write cibadmin --create --scope constraints --xml-text "$(pin_xml "$@")"; }

# pin_drop ID
# Removes this constraint, if it exists, and no other. `crm_resource --clear` would remove the owner's bans too.
pin_drop()
{
	cibadmin --query --xpath "//rsc_location[@id='$1']" >/dev/null 2>&1 || return 0
	cib_write cibadmin --delete --scope constraints --xml-text "<rsc_location id=\"$1\"/>"
}

# standby_end NODE
# Ends that standby. Returns non-zero on failure.
standby_end() { cib_write crm_attribute --type nodes --node "$1" --name standby --delete >/dev/null; }

# standby_is NODE
# True if the node is in standby. Reads $cluster_xml.
standby_is()
{
	local - IFS="$bascule_newline" standby_line
	set -f
	for standby_line in $cluster_xml; do
		case $standby_line in
		*"<node name=\"$1\" "*' standby="true"'*) return 0 ;;
		*'</nodes>') break ;;
		esac
	done
	return 1
}

# standby_empty NODE
# True if no resource runs on the node. Calls cluster_look.
standby_empty() { cluster_look && [ "${started#*"@$1 "}" = "$started" ]; }

# $drained_attribute
# The node attribute that `bascule drain` sets: the resources of the VMs that have left the node, or "-".
drained_attribute=bascule-drained

# $stopped_attribute
# The meta attribute that `bascule stop` sets on a VM: the date of the order.
stopped_attribute=bascule-stopped

# $unstarted_role
# The target-role of a VM that waits for ha/start. Pacemaker ignores the case of a value. So capitals mark this one as
# bascule's own, and any order of an administrator replaces the mark in the same write.
unstarted_role=STOPPED

# $autostart_attribute
# The node attribute that marks the standby of a shutdown with autostart. The cluster forgets both when the node leaves.
autostart_attribute=bascule-autostart

# drained_remark
# Removes the nodes that are in standby from $members, with a warning for each. A node that `bascule drain` has
# drained, and a cluster that is shut down, are reported to the engine, which then refuses an apply. Call cluster_look
# first. Returns 7 and calls `member no` if $node_name is in standby itself.
drained_remark()
{
	local drained_node drained_rest=' '
	for drained_node in $members; do
		if standby_is "$drained_node"; then
			warn drained "$drained_node"
			case $cluster_xml in
			*"name=\"$drained_attribute\""*) bascule_mark drained "$drained_node" ;;
			esac
		else
			drained_rest="$drained_rest$drained_node "
		fi
	done
	members=$drained_rest
	! halted_is || bascule_mark halted
	word_in "$node_name" "$members" && return
	member no
	return 7
}

# drained_tell
# Reports each node that `bascule drain` has drained to the engine, which then refuses an apply. Calls cluster_look
# only if this node's copy of the CIB has such a mark.
drained_tell()
{
	local drained_node
	set -- /var/lib/pacemaker/cib/cib.xml
	[ -s "$1" ] && grep -q "name=\"$drained_attribute\"" "$1" && cluster_look || return 0
	for drained_node in $members; do
		! standby_is "$drained_node" || bascule_mark drained "$drained_node"
	done
}

# drained_here
# True if $node_name has no GFS2 mounted because it is in standby. Only then does it call cluster_look.
drained_here()
{
	set -- /sys/fs/gfs2/*
	[ ! -e "$1" ] && cluster_look && standby_is "$node_name"
}

# halted_is
# True if the cluster has been told to stop all its resources. Reads $cluster_xml.
halted_is()
{
	case $cluster_xml in
	*' stop-all-resources="true"'*) ;;
	*) return 1 ;;
	esac
}

# cluster_start
# Starts the cluster's services on this node without waiting for them. The client of a quorum device stops with
# Corosync, but does not start with it.
cluster_start()
{
	set -- corosync pacemaker
	! systemctl -q is-enabled corosync-qdevice 2>/dev/null || set -- "$@" corosync-qdevice
	systemctl start --no-block "$@"
}

# stop_on_purpose RESOURCE
# Has the cluster stop the VM, and marks it so that an apply leaves it off.
stop_on_purpose()
{
	local date
	date=$(date '+%F %H:%M')
	cib_write crm_resource --resource "$1" --meta --set-parameter "$stopped_attribute" \
		--parameter-value "${date:--}" &&
		cib_write crm_resource --resource "$1" --meta --set-parameter target-role --parameter-value Stopped
}

# stopped_on_purpose RESOURCE
# True if `bascule stop` has stopped the VM.
stopped_on_purpose()
{
	# The same question for all VMs: the checks of one request share its answer.
	[ -z "${reads_file:-}" ] ||
		cibadmin --query --xpath "//nvpair[@name='$stopped_attribute']" >/dev/null 2>&1 || return
	cibadmin --query --xpath "//primitive[@id='$1'][.//nvpair[@name='$stopped_attribute']]\
//nvpair[@name='target-role' and @value='Stopped']" >/dev/null 2>&1
}

# quorum_alone
# Lets this node have quorum although it has not seen its peer since it started (wait_for_all). The peer is still
# fenced before anything starts. Returns non-zero if the SBD devices have not recorded that it runs alone.
quorum_alone()
{
	[ ! -x /usr/local/sbin/bascule-alone ] || run /usr/local/sbin/bascule-alone claim || return
	corosync-cmapctl -s quorum.cancel_wait_for_all u8 1
}

# trial_begin
# Copies the CIB to $trial_dir, which is removed when the script ends. Returns 1 with a reason on failure.
trial_begin()
{
	trial_dir=$(mktemp -d) && at_exit "rm -rf '$trial_dir'" || fail no-trial "$node_name" || return
	trial_copy
}

# trial_copy
# Starts again from the live CIB. Returns 1 with a reason on failure.
trial_copy() { cibadmin --query >"$trial_dir/cib.xml" || fail no-trial "$node_name"; }

# trial_write COMMAND…
# Like cib_write, on that copy alone. Returns 1 with a reason on failure.
trial_write() { CIB_file=$trial_dir/cib.xml "$@" >/dev/null || fail no-trial "$node_name"; }

# trial_run
# Lets the scheduler carry out what is pending in the copy. Sets $trial_moves to a line "RESOURCE HOW FROM TO" for
# each VM that it touches; HOW is live, restart, stop or start. Sets $trial_answer to all that scheduler_ask prints.
# Returns 1 with a reason on failure.
trial_run()
{
	trial_answer=$(scheduler_ask "$trial_dir/cib.xml") && mv "$trial_dir/cib.xml.next" "$trial_dir/cib.xml" ||
		fail no-trial "$node_name" || return
	trial_moves=$(scheduler_lines move "$trial_answer")
}

# trial_tell
# Prints $trial_moves as the rows of a what-if.
trial_tell()
{
	local trial_vm trial_how trial_from trial_to
	while read -r trial_vm trial_how trial_from trial_to; do
		[ -z "$trial_vm" ] || row whatif "$trial_vm" "$trial_how" "$trial_from" "$trial_to"
	done <<-EOF
	$trial_moves
	EOF
}

# trial_moves_vm RESOURCE
# True if $trial_moves has a line for the VM.
trial_moves_vm()
{
	case "
$trial_moves" in
	*"
$1 "*) ;;
	*) return 1 ;;
	esac
}

# vms_each COMMAND…
# Runs the command with $action_resource and $vm_name for each line of $action_vms. Returns at the first failure.
vms_each()
{
	while IFS=$bascule_tab read -r action_resource vm_name; do
		[ -z "$action_resource" ] || "$@" </dev/null || return
	done <<-EOF
	$action_vms
	EOF
}

# moves_each HOW COMMAND
# Runs COMMAND RESOURCE TO for each line of $action_moves with this HOW. Returns at the first failure.
moves_each()
{
	local moves_vm moves_how moves_to
	while IFS=$bascule_tab read -r moves_vm moves_how _ moves_to _; do
		[ "$moves_how" != "$1" ] || "$2" "$moves_vm" "$moves_to" </dev/null || return
	done <<-EOF
	$action_moves
	EOF
}

# moved_running RESOURCE NODE
# True if libvirt on that node says that the VM runs there because it has migrated.
moved_running()
{
	local said cib_rows
	# shellcheck disable=SC2016 # for that node
	cib_resolve "$1" && guest_ask "$1" "$2" 'virsh -c qemu:///system domstate --reason "$domain"' &&
		[ "${said#'running (migrated)'}" != "$said" ]
}

# moved_live RESOURCE
# Returns 1 with a reason if the VM was restarted where it should have migrated, or does not run. Pacemaker
# answers a failed migration with a restart. It may also record a start, which finds the VM running, when an
# attribute changes during a migration; so libvirt has the last word. Reads $started.
moved_live()
{
	resource_where "$1" || fail not-migrated "$1" || return
	! cibadmin --query --xpath "//node_state[@uname='$where']//lrm_rsc_op[@id='$1_last_0' and @operation='start']" \
		>/dev/null 2>&1 || moved_running "$1" "$where" || fail not-migrated "$1"
}

# moved_settled RESOURCE
# True if the VM runs and is at rest, or if the cluster has given up on it. Reads what cluster_look sets.
moved_settled() { ! resource_busy "$1" && { resource_where "$1" || resource_failed "$1"; }; }

# move_ready RESOURCE
# True once a cleanup has taken effect and the VM is known to run again. Calls cluster_look.
move_ready() { cluster_look && ! resource_failed "$1" && resource_where "$1"; }
