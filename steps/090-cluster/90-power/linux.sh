power_cib()
{
	cibadmin --query --scope configuration |
		step_python "$1" "$fences" "$fence_params" "${node_untested_all:-}" "${power_reserved:-}"
}

# Sets $power_reserved to "MSGWAIT NODE NODE ARBITER LUN…" if both nodes have passed cluster/reservation-test. A level
# for one of them alone would let a split reset both.
power_reservation()
{
	local barred first='' count=0
	power_reserved=
	[ "${cluster_reserves:-}" = yes ] || return 0
	while IFS=$bascule_tab read -r _ barred; do
		[ "${first:=$barred}" != "$barred" ] || count=$((count + 1))
	done <<-EOF
	${node_barred_all:-}
	EOF
	[ $count -eq 2 ] && [ "${first#/* /}" != "$first" ] || return 0
	# shellcheck disable=SC2086 # a list of devices
	if reservation_obstacle ${first#* }; then
		[ "$obstacle" = - ] || warn bar-obstacle "$obstacle"
		return 0
	fi
	cluster_nodes
	power_reserved="$cluster_msgwait $nodes_in $first"
}

# Reads $power_used, the resources of the devices that have passed their test.
power_started()
{
	for device in $power_used; do
		case $started in
		*" $device@"*) ;;
		*) return 1 ;;
		esac
	done
}

power_up() { cluster_look && power_started; }

check()
{
	cluster_need || return
	! by_hand || [ -n "$fences" ] || return 0
	if [ "$task_undo" = yes ]; then fences=; else power_reservation; fi
	power_used=$(power_cib state) || return
	power_differs=${power_used%%:*}
	power_used=${power_used#*:}
	if [ "$task_undo" = yes ]; then
		[ -n "$power_differs" ] || return 7
		return
	fi
	[ -z "$power_differs" ] || todo differs "$power_differs" || return
	power_started && return
	# A device never runs on the node that it fences, so it may have no node while another one is drained.
	for power_node in $members; do
		! standby_is "$power_node" || return 0
	done
	todo not-started "$device"
}

# What is wanted comes first, in one change, so that SBD is the last level at every moment. Then the rest goes,
# levels before their devices.
power_set()
{
	power_used=$(power_cib devices) || return
	if [ -n "$power_used" ]; then
		power_xml=$(power_cib wanted) && cib_merge "$power_xml" || fail refused || return
	fi
	power_surplus=$(power_cib surplus) || return
	for power_id in $power_surplus; do
		cib_drop "//configuration//*[@id='$power_id']" || fail refused || return
	done
}

apply()
{
	cluster_look
	power_reservation
	power_set || return
	[ -n "$power_used" ] || return 0
	cluster_settle "${power_used%% *}"
	device=${power_used%% *}
	power_up || cib_write crm_resource --cleanup --resource "$device" 2>&1
	until_settled 150 power_up || fail not-started "$device"
}

undo()
{
	cluster_look || return 0
	fences=
	power_set
}
