resume_noted() { cib_find "//node[@uname='$action_node']//nvpair[@name='$drained_attribute']"; }

# Sets $resume_failed to what has failed on the node, other than VMs and fence devices. Returns 1 if nothing has.
resume_failures()
{
	resume_failed=$(printf '%s\n' "$cluster_xml" | awk -v node="$action_node" "$xml_awk"'
		$1 == "<resource" && (is_vm(get("resource_agent")) || / resource_agent="stonith:/) { seen[get("id")]++ }
		$1 == "<failure" && get("node") == node {
			id = get("op_key")
			sub("_" get("task") "_[0-9]+$", "", id)
			if (!seen[id]++) printf "%s%s", n++ ? " " : "", id
		}')
	[ -n "$resume_failed" ]
}

# MOVES: tries the node's return with these pins.
resume_trial()
{
	trial_copy && trial_write crm_attribute --type nodes --node "$action_node" --name standby --delete || return
	resume_state="/<node_state .*uname=\"$action_node\"/,/<\/node_state>/"
	sed -i "$resume_state { /<nvpair .*name=\"standby\"/d }" "$trial_dir/cib.xml"
	for resume_one in $resume_failed; do
		sed -i -e "$resume_state { /name=\"fail-count-${resume_one}[#\"]/d" \
			-e "/<lrm_resource.* id=\"$resume_one\"/,/<\/lrm_resource>/d }" "$trial_dir/cib.xml"
	done
	trial_pins "$1" && trial_run
}

# Sets $resume_held to pins for the VMs that would return by themselves: they have to wait for the node's mounts.
resume_hold()
{
	resume_trial '' || return
	resume_held=$(moves_of 'live|restart' "$trial_moves" | awk '{ print $1, $2, $3, $3 }')
}

resume_whatif()
{
	trial_begin && resume_hold || return
	[ -z "$resume_held" ] || resume_trial "$resume_held" || return
	trial_tell
	trial_pins "$(moves_of live "$action_moves")" && trial_run && migrate_paths "$trial_moves" && trial_tell
}

# RESOURCE NODE
resume_arrived() { word_in "$1@$2" "$started"; }

check()
{
	cluster_need || return
	resume_failures || standby_is "$action_node" || resume_noted || ! moves_each live resume_arrived || return 0
	[ "$action_whatif" != yes ] || resume_whatif || return
	[ -z "$resume_failed" ] || todo has-failures "$action_node" "$resume_failed" || return
	todo drained "$action_node"
}

# True once the node has mounted every file system that it should have. A VM that is sent there earlier is
# restarted instead of migrated.
resume_mounted()
{
	cluster_look && ! standby_is "$action_node" || return
	for resume_fs in $resume_shared; do
		word_in "$resume_fs@$action_node" "$started" || return
	done
	case $cluster_xml in
	*' pending="Starting"'*) return 1 ;;
	esac
}

resume_has_left() { [ "$resume_member" = yes ] && [ "$quorate" = yes ] && ! word_in "$action_node" "$members"; }

resume_over() { resume_mounted || resume_has_left || { resume_failures && vms_at_rest; }; }

resume_pinned()
{
	resume_hold || return
	resume_shared=
	for resume_fs in $(cibadmin --query --xpath '//clone//primitive[@type="Filesystem"]' 2>/dev/null |
		sed -n 's/.*<primitive.* id="\([^"]*\)".*/\1/p'); do
		case $trial_answer in
		*"after $resume_fs $action_node "*) resume_shared="$resume_shared $resume_fs" ;;
		esac
	done
	pins_set "$resume_held" || return
	for resume_one in $resume_failed; do
		cib_write crm_resource --cleanup --resource "$resume_one" --node "$action_node" 2>&1 || return
	done
	standby_end "$action_node" || return
	! cib_find "//node_state[@uname='$action_node']//nvpair[@name='standby']" ||
		cib_write crm_attribute --node "$action_node" --name standby --lifetime reboot --delete || return
	until_settled 400 resume_over && resume_mounted || fail no-mount "$action_node" || return
	migrate_vms "$(moves_of 'live|restart' "$action_moves")"
}

apply()
{
	order_log resume "$action_node"
	job_order resume "$action_node"
	cluster_look || fail no-cluster "$node_name" || return
	resume_member=no
	! word_in "$action_node" "$members" || resume_member=yes
	resume_failures
	pins_during resume_pinned || return
	cib_write crm_attribute --type nodes --node "$action_node" --name "$drained_attribute" --delete >/dev/null
}
