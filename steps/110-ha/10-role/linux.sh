# The value of is-managed during role_quietly. As in $unstarted_role, capitals mark it as bascule's own.
role_unmanaged=FALSE

role_names()
{
	lun_point
	plain_name "$vm_name" 40
	role_dom=$name
	role=vm-$name
	folder=$point/$role_dom
	role_config=/etc/bascule/vm/$role_dom.xml
}

# Sets $role_mib. A running or saved VM whose memory was lowered in the cluster file still has the size that
# VirtualDomain recorded when it started.
role_memory()
{
	role_mib=$(((vm_memory + 1048575) / 1048576))
	{ role_started || [ -e "$folder/$role_dom.state" ]; } && cib_value "$role_cib" hv_memory || return 0
	case $text in
	'' | 0* | *[!0-9]*) ;;
	*) [ "$text" -le $role_mib ] || role_mib=$text ;;
	esac
}

# Sets $role_patience to the seconds that the guest gets to shut down. An import may have found that it is Windows.
role_patience()
{
	role_patience=${vm_shutdown_seconds:-600}
	[ -z "${vm_shutdown_timeout:-}${vm_os:-}" ] && [ "$vm_offline_action" != forced ] || return 0
	! hardware_read "$folder" || [ "$hw_os" != windows ] || role_patience=$guest_seconds
}

# Sets the agent, its parameters and the time-outs in seconds (docs/placement.md). Call cluster_look and role_get
# first. A stop that times out fences the node, so bascule:vm keeps the last 60 seconds for `virsh destroy`.
role_settings()
{
	role_memory
	timeout_link
	timeout_copy "$role_mib" "$link_speed"
	role_suspend=$((480 + 2 * pass_seconds))
	role_migrate=$((role_suspend + pass_seconds + 120))
	role_start=300
	role_stop=180
	role_force=false
	role_snapshot=
	role_agent=bascule:vm
	role_patience
	case $vm_offline_action in
	save)
		role_snapshot=$folder
		# All that are saved at once share one link of the storage server, and its disks.
		role_shared=$((role_mib * ${cluster_savers:-1} * 12 / (link_speed < 1000 ? link_speed : 1000)))
		[ $role_shared -le "$save_seconds" ] || save_seconds=$((role_shared < 200000 ? role_shared : 200000))
		[ "$vm_origin" = demo ] || save_seconds=$((save_seconds + 60)) # for its guest agent
		role_start=$((role_start + save_seconds))
		role_stop=$((role_stop + save_seconds + role_patience))
		;;
	shutdown | forced) role_stop=$((role_patience + 60)) ;;
	off) role_force=true ;;
	esac
	role_keep_agent
}

# Earlier versions used VirtualDomain directly for all but "save". Another agent would mean a restart, so
# such a VM keeps it while it runs.
role_keep_agent()
{
	word_in "$vm_offline_action" 'shutdown forced off' && role_started || return 0
	cib_element "$role_cib" primitive "$role" && xml_get type && [ "$text" = VirtualDomain ] || return 0
	role_agent=heartbeat:VirtualDomain
	[ "$vm_offline_action" = off ] || role_stop=$((role_stop - 60))
}

role_started()
{
	case $started in
	*" $role@"*) ;;
	*) return 1 ;;
	esac
}

# Has every hypervisor an address by which migration keeps out of the clients' way?
role_beside()
{
	while IFS=$bascule_tab read -r role_node role_roles _; do
		case ,$role_roles, in
		*,hypervisor,*) node_link "$role_node" heartbeat || return ;;
		esac
	done <<-EOF
	$nodes
	EOF
}

# NAME VALUE, of what the agent is told and of what the cluster does with it. Without an address the agent draws a
# port of its own for each migration, and two draw the same; libvirt hands them out one by one. %n is the
# node, with the suffix.
role_attributes()
{
	printf '%s\t%s\n' config "$role_config" hypervisor qemu:///system migration_transport ssh \
		migrateuri tcp://%n migrate_options --auto-converge force_stop "$role_force"
	! role_beside || printf 'migration_network_suffix\t%s\n' "$heartbeat_suffix"
	[ -z "$role_snapshot" ] || printf 'snapshot\t%s\n' "$role_snapshot"
}

# A node where it has failed to start is left alone for ten minutes, not for good.
role_meta() { printf '%s\t%s\n' allow-migrate true priority "$((vm_priority))" failure-timeout 600s; }

# Left to itself each monitor also asks libvirt and the cluster three times for sizes that no rule here looks at.
role_lightly() { printf 'autoset_utilization_%s\tfalse\n' cpu host_memory hv_memory; }

role_get()
{
	role_cib=$(cibadmin --query --xpath "//primitive[@id='$role']" 2>/dev/null) && return
	role_cib=
	return 1
}

# What the agent is told in another way than it should be: $role_key $text $role_want; 1 when there is nothing.
role_differs()
{
	cib_element "$role_cib" primitive "$role"
	role_key=agent
	role_want=$role_agent
	xml_get type && role_has=$text && xml_get provider && text=$text:$role_has
	[ "$text" = "$role_want" ] || return 0
	while IFS=$bascule_tab read -r role_key role_want; do
		cib_value "$role_cib" "$role_key"
		[ "$text" = "$role_want" ] || return 0
	done <<-EOF
	$(role_attributes)
	EOF
	role_key=snapshot
	role_want=
	[ -z "$role_snapshot" ] && cib_value "$role_cib" snapshot
}

role_left_unmanaged() { cib_value "$role_cib" is-managed && [ "$text" = $role_unmanaged ]; }

check()
{
	cluster_need || return
	role_names
	role_get || todo no-role "$vm_name" || return
	role_settings
	! role_differs || todo differs "$vm_name" "$role_key" "$text" "$role_want" || return
	while IFS=$bascule_tab read -r role_key role_want; do
		cib_value "$role_cib" "$role_key"
		[ "$text" = "$role_want" ] || todo differs "$vm_name" "$role_key" "$text" "$role_want" || return
	done <<-EOF
	$(role_meta)
	EOF
	! role_left_unmanaged || todo differs "$vm_name" is-managed "$text" '' || return
	role_timeout start $role_start && role_timeout stop $role_stop || return
	role_timeout migrate_to $role_migrate || return
	role_want=$(role_late)
	cib_element "$role_cib" nvpair "$role-late-migrate_options" && xml_get value || text=
	[ "$text" = "$role_want" ] || todo differs "$vm_name" migrate_options "$text" "$role_want" || return
	cib_value "$role_cib" $memory_attribute
	[ "$text" = "$role_mib" ] || todo differs "$vm_name" "$memory_attribute" "$text" "$role_mib"
}

# OPERATION SECONDS
role_timeout()
{
	text=
	cib_patience "$role_cib" "$role-$1" "$2s" || todo differs "$vm_name" "$1" "$text" "$2s"
}

# A migration that is late is finished with the guest paused. This is a parameter of migrate_to alone, which
# Pacemaker does not compare with those of the last start: changing it restarts nothing.
role_late() { echo "--auto-converge --timeout $role_suspend --timeout-suspend"; }

# The part of the stop's time-out that a save must leave for a shutdown. Like role_late, it restarts nothing.
role_after_save()
{
	[ -n "$role_snapshot" ] || return 0
	printf '<instance_attributes id="%s-after-save">%s</instance_attributes>' "$role" \
		"$(printf 'shutdown_timeout\t%s\n' "$role_patience" | role_pairs)"
}

role_pairs()
{
	while IFS=$bascule_tab read -r role_key role_want; do
		xml_text "$role_want"
		printf '<nvpair id="%s-%s" name="%s" value="%s"/>' "$role" "$role_key" "$role_key" "$xml"
	done
}

# It is made at rest: starting it is a step of its own.
role_xml()
{
	cat <<-EOF
	<resources><primitive id="$role" class="ocf" provider="${role_agent%:*}" type="${role_agent#*:}">
	<instance_attributes id="$role-attributes">$(role_attributes | role_pairs)</instance_attributes>
	<meta_attributes id="$role-meta">$(role_meta | role_pairs)$role_rest</meta_attributes>
	<utilization id="$role-memory">
	<nvpair id="$role-memory-mib" name="$memory_attribute" value="$role_mib"/></utilization><operations>
	<op id="$role-monitor" name="monitor" interval="15s" timeout="120s">
	<instance_attributes id="$role-lightly">$(role_lightly | role_pairs)</instance_attributes></op>
	<op id="$role-start" name="start" interval="0s" timeout="${role_start}s"/>
	<op id="$role-stop" name="stop" interval="0s" timeout="${role_stop}s">$(role_after_save)</op>
	<op id="$role-migrate_to" name="migrate_to" interval="0s" timeout="${role_migrate}s">
	<instance_attributes id="$role-late">
	<nvpair id="$role-late-migrate_options" name="migrate_options" value="$(role_late)"/></instance_attributes></op>
	<op id="$role-migrate_from" name="migrate_from" interval="0s" timeout="180s"/></operations></primitive></resources>
	<constraints><rsc_order id="$role-after-$fs" first="$fs-clone" then="$role" kind="Mandatory"/>
	<rsc_colocation id="$role-with-$fs" rsc="$role" with-rsc="$fs-clone" score="INFINITY"/>
	$(clients_rule "$role")</constraints>
	EOF
}

# A machine that was started without looking for a saved state has outdated any that lies there.
role_old_state()
{
	[ -n "$role_snapshot" ] && [ -n "$role_cib" ] && ! cib_value "$role_cib" snapshot || return 0
	[ ! -e "$folder/$role_dom.state" ] || { rm "$folder/$role_dom.state" && sync "$folder"; }
}

role_merge()
{
	role_old_state || return
	[ -n "$role_snapshot" ] || cib_drop "//nvpair[@id='$role-snapshot']" || return
	cib_merge "$(role_xml)" || fail refused
}

role_runs() { cluster_look && role_started; }

# Restores the administrator's is-managed, $role_was_managed.
role_managed()
{
	set -- --delete-parameter is-managed
	[ -z "${role_was_managed:-}" ] || set -- --set-parameter is-managed --parameter-value "$role_was_managed"
	cib_write crm_resource --resource "$role" --meta "$@"
}

# The cluster stops a machine and starts it anew when its agent is told something else. So it looks on without
# acting meanwhile, forgets what it knew, and asks the agents again what runs: their answer to the new words is
# what it compares with from then on. Whatever happens, it looks after the machine again in the end.
role_quietly()
{
	role_left_unmanaged || role_was_managed=$text
	case ${role_was_managed:-true} in
	[Tt][Rr][Uu][Ee] | [Yy]* | [Oo][Nn] | 1) ;;
	*) fail unmanaged "$vm_name" "$role" || return ;;
	esac
	cib_write crm_resource --resource "$role" --meta --set-parameter is-managed \
		--parameter-value $role_unmanaged || return
	trap role_managed EXIT
	trap 'exit 143' INT TERM HUP
	role_merge && cib_write crm_resource --refresh --resource "$role" 2>&1 && until_settled 90 role_runs
	role_code=$?
	trap - EXIT INT TERM HUP
	role_managed || return
	[ $role_code -eq 0 ] || fail refused
}

apply()
{
	role_names
	role_rest=
	cluster_look
	role_get
	role_settings
	if [ -z "$role_cib" ]; then
		role_rest="<nvpair id=\"$role-target-role\" name=\"target-role\" value=\"$unstarted_role\"/>"
		role_merge
	elif role_differs && role_started; then
		role_quietly
	else
		role_merge && { ! role_left_unmanaged || role_managed; }
	fi
}

role_stopped() { cluster_look && ! role_started; }

undo()
{
	cluster_look || return 0
	role_names
	role_get || return 0
	! role_started || order_log stop "$role" undo
	cib_write crm_resource --resource "$role" --meta --set-parameter target-role \
		--parameter-value "$unstarted_role" || return
	until_moved role_stopped || fail does-not-stop "$vm_name" || return
	wishes_drop "[@rsc='$role' or @with-rsc='$role']" || return
	cib_drop "//rsc_order[@then='$role']" "//rsc_colocation[@rsc='$role']" "//rsc_location[@rsc='$role']" "//primitive[@id='$role']"
}
