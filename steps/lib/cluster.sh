# The state of Corosync and Pacemaker, and the cluster's nodes.
# shellcheck shell=dash

# cluster_conf
# Reads corosync.conf. Sets $conf_owner (none, example, ours or other), $conf_name and $conf_ids (NAME=NUMBER
# for each node). "example" is the one-node loopback cluster that Debian's package starts.
cluster_conf()
{
	local conf_far conf_node conf_key conf_text
	! reads_recall cluster_conf || return 0
	conf_owner=none
	conf_name=
	conf_ids=
	conf_far=
	[ -s /etc/corosync/corosync.conf ] || return 0
	conf_owner=other
	while IFS=": $bascule_tab" read -r conf_key conf_text; do
		case $conf_key,$conf_text in
		'#,Written by bascule'*) conf_owner=ours ;;
		cluster_name,*) conf_name=$conf_text ;;
		node,*)
			conf_node=
			conf_id=
			;;
		name,*) conf_node=$conf_text ;;
		nodeid,*) conf_id=$conf_text ;;
		ring0_addr,127.*) conf_far=${conf_far:-no} ;;
		ring0_addr,*) conf_far=yes ;;
		'},'*)
			[ -z "${conf_node:-}" ] || [ -z "$conf_id" ] ||
				conf_ids="$conf_ids${conf_ids:+ }$conf_node=$conf_id"
			conf_node=
			;;
		esac
	done </etc/corosync/corosync.conf
	[ "$conf_far" != no ] || conf_owner=example
	reads_keep cluster_conf conf_owner conf_name conf_ids
}

# cluster_end_example
# Stops Debian's example cluster and deletes its CIB. Does nothing to any other cluster. Sets what
# cluster_conf sets. Returns non-zero on failure.
cluster_end_example()
{
	cluster_conf
	[ "$conf_owner" = example ] || return 0
	run systemctl stop pacemaker corosync || return
	run rm -f /var/lib/pacemaker/cib/cib*
}

# cluster_daemons
# Sets $daemons to the process ids of cluster daemons on this node, or to "".
cluster_daemons()
{
	local line
	unit_has_process corosync && daemons=$line && return
	daemons=$(pidof -s dlm_controld corosync pacemakerd)
	[ -n "$daemons" ] || sbd_watching
}

# corosync_up
# True if Corosync runs on this node.
corosync_up() { unit_has_process corosync || pidof -s corosync >/dev/null; }

# cluster_up
# True if Pacemaker runs on this node. Its cgroup is read first, which needs no fork.
cluster_up()
{
	unit_has_process pacemaker || pidof -s pacemakerd >/dev/null
}

# cluster_look
# Runs crm_mon once. Sets $quorate (yes or no), $members (the online nodes), $started (RESOURCE@NODE …),
# $failed (failed or blocked resources) and $cluster_xml. Returns 1 if Pacemaker does not answer here.
cluster_look()
{
	quorate=no
	members=' '
	started=' '
	failed=
	cluster_up || return 1
	! reads_recall cluster_look || return 0
	cluster_xml=$(crm_mon -1 --output-as=xml 2>/dev/null) || return 1
	cluster_parse
	[ -n "$cluster_xml" ] && reads_keep cluster_look quorate members started failed cluster_xml
}

# cluster_parse
# Part of cluster_look. Reads $cluster_xml.
cluster_parse()
{
	local - IFS="$bascule_newline" cluster_item cluster_id
	set -f
	cluster_item=
	for line in $cluster_xml; do
		line="<${line#*<}"
		case $line in
		'<node_attributes>' | '<node_history>') break ;;
		'<current_dc '*' with_quorum="true"'*) quorate=yes ;;
		'<node '*' online="true"'*' pending="false"'*)
			xml_attribute "$line" name && members="$members$REPLY "
			;;
		'<resource '*)
			cluster_item=
			xml_attribute "$line" id && cluster_id=$REPLY
			case $line in
			*' failed="true"'* | *' blocked="true"'*) failed="$failed${failed:+ }$cluster_id" ;;
			# what stops or migrates has not left yet
			*' role="Started"'* | *' role="Stopping"'* | *' role="Migrating"'*) cluster_item=$cluster_id ;;
			esac
			;;
		# nodes are named after the resources too, for other reasons
		'</resource'*) cluster_item= ;;
		'<node '*' online='*) ;;
		'<node '*)
			[ -z "$cluster_item" ] || ! xml_attribute "$line" name ||
				started="$started$cluster_item@$REPLY "
			;;
		esac
	done
}

# cluster_need
# Calls cluster_look and `member`. Returns 7 with a reason unless $node_name is a member of a quorate cluster.
cluster_need()
{
	if ! cluster_look; then
		member no
		todo no-cluster "$node_name"
		return
	fi
	case $quorate$members in
	yes*" $node_name "*)
		member quorate
		# A drained node may be unplugged at any time, so it runs no job for a VM.
		[ -z "${action_vms:-}" ] || ! standby_is "$node_name" || member drained
		;;
	*)
		member no
		todo not-quorate "$node_name"
		;;
	esac
}

# cluster_settle PREFIX
# Call it after a change of resources whose ids begin with PREFIX. If one of them ran at the last cluster_look, waits
# until Pacemaker has acted: it restarts a resource whose parameters have changed, but not at once.
cluster_settle()
{
	case $started in
	*" $1"*) crm_resource --wait --timeout 120s >/dev/null 2>&1 || : ;;
	esac
}

# cluster_nodes
# Reads $nodes. Sets $nodes_in to the hypervisors that stay, in the file's order, and $nodes_n to their
# number.
cluster_nodes()
{
	local in_name in_roles in_state
	nodes_in=
	nodes_n=0
	while IFS=$bascule_tab read -r in_name in_roles _ _ _ in_state _; do
		case ,$in_roles,:$in_state in
		*,hypervisor,*:present) ;;
		*) continue ;;
		esac
		nodes_in="$nodes_in${nodes_in:+ }$in_name"
		nodes_n=$((nodes_n + 1))
	done <<-EOF
	$nodes
	EOF
}

# node_leaves NODE
# True if the node has the state "leaving" in $nodes.
node_leaves()
{
	local leaves_name leaves_state
	case ${nodes:-} in *leaving*) ;; *) return 1 ;; esac
	while IFS=$bascule_tab read -r leaves_name _ _ _ _ leaves_state _; do
		[ "$leaves_name,$leaves_state" != "$1,leaving" ] || return 0
	done <<-EOF
	$nodes
	EOF
	return 1
}

# cluster_stranger
# Sets $stranger to a node that is in the cluster but not in the cluster file. Returns 1 if there is none.
# Reads $cluster_xml from cluster_look, and calls cluster_nodes.
cluster_stranger()
{
	cluster_nodes
	for stranger in $(printf '%s\n' "$cluster_xml" |
		sed -n 's/.*<node name="\([^"]*\)".* type="member".*/\1/p'); do
		word_in "$stranger" "$nodes_in" || return 0
	done
	return 1
}
