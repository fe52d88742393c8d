# RESOURCE. A VM of the cluster file may be missing in the cluster.
release_runs()
{
	release_vm=$1
	cib_element "$cluster_xml" resource "$1" || return 0
	case $line in
	*'_role="'[Ss]'topped"'*) return 0 ;;
	esac
	resource_where "$1" && ! resource_busy "$1"
}

release_over() { cluster_look && moves_each start release_runs; }

# Prints the nodes that a shutdown with autostart has put in standby, and that have not left the cluster since.
release_waiting()
{
	printf '%s\n' "$cluster_xml" | awk -v mark="$autostart_attribute" "$xml_awk"'
		$1 == "<node" { node = get("name") }
		$1 == "<attribute" && get("name") == mark { print node }'
}

check()
{
	cluster_need || return
	! halted_is && [ -z "$(release_waiting)" ] && moves_each start release_runs || todo halted
}

# RESOURCE NODE. Left to itself, the scheduler may spread the small VMs so that a large one fits nowhere.
release_pin()
{
	release_runs "$1" || resource_busy "$1" || release_pins="$release_pins$1 start - $2$bascule_newline"
}

# All nodes have to become available at once.
release_standby()
{
	[ $# -gt 0 ] || return 0
	[ "${started#*@}" != "$started" ] ||
		cib_write crm_attribute --type crm_config --name stop-all-resources --update true || return
	for release_node; do
		for release_name in standby "$autostart_attribute"; do
			cib_write crm_attribute --node "$release_node" --lifetime reboot --name "$release_name" \
				--delete || return
		done
	done
}

release_pinned()
{
	release_pins=
	moves_each start release_pin
	# shellcheck disable=SC2046 # a list of words
	pins_set "$release_pins" && release_standby $(release_waiting) &&
		cib_write crm_attribute --type crm_config --name stop-all-resources --delete && vms_settle || return
	# A VM may wait for something that the scheduler cannot foresee, such as the promotion of DRBD.
	until_settled 120 release_over || { vms_settle && release_over; } || fail not-started "$release_vm"
}

apply()
{
	release_vm=
	order_log startup -
	cluster_look || fail no-cluster "$node_name" || return
	pin_drop "$halt_ban" && pins_during release_pinned
}
