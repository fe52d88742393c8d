# Sets $where, and $move_to to the VM's destination. $move_other replaces the proposed one.
move_ends()
{
	resource_where "$action_resource"
	move_to=$action_to
	moves_each live move_destination
	moves_each restart move_destination
	move_to=${move_other:-$move_to}
}

move_destination() { [ "$1" != "$action_resource" ] || move_to=$2; }

move_pin() { move_ends && echo "$action_resource - - $move_to"; }

move_is_planned()
{
	move_ends
	[ "$where" = "$move_to" ] || printf '%s\n' "$move_plan" |
		grep -qxF -e "$action_resource live $where $move_to" -e "$action_resource restart $where $move_to" ||
		todo not-allowed "$vm_name" "$move_to"
}

move_lasts() { move_ends && ! trial_moves_vm "$action_resource" || todo would-return "$vm_name" "$move_to"; }

# [NODE]. The scheduler is asked twice: with the constraints, and after their removal.
move_try()
{
	move_other=${1:-}
	trial_copy && trial_pins "$(vms_each move_pin)" && trial_run || return
	move_plan=$trial_moves
	vms_each move_is_planned || return
	migrate_paths "$move_plan" &
	move_paths=$!
	trial_pins '' && trial_run
	move_tried=$?
	wait $move_paths || return
	[ $move_tried -eq 0 ] && vms_each move_lasts || return
	trial_moves=$move_plan
	trial_tell
}

# Prints the what-if for the first other node that can take the VM and moves no other.
move_try_others()
{
	for move_node in $members; do
		! word_in "$move_node" "$where $action_to" || continue
		move_said=$(move_try "$move_node" && [ "${move_plan#*"$bascule_newline"}" = "$move_plan" ]) || continue
		printf '%s\n' "$move_said"
		return 0
	done
	return 1
}

# If no node will do, the reason is that of the proposed one.
move_whatif()
{
	trial_begin || return
	move_first=$(move_try)
	move_code=$?
	[ $move_code -eq 7 ] && [ "$action_option" = any ] && move_try_others && return
	printf '%s\n' "$move_first"
	return $move_code
}

move_has_arrived() { move_ends && [ "$where" = "$move_to" ]; }

move_is_unpinned()
{
	! cib_find "${pins_path}[@rsc='$action_resource']" || todo constraint-left "bascule-move-${action_resource#vm-}"
}

check()
{
	cluster_need || return
	if vms_each move_has_arrived; then
		vms_each move_is_unpinned
		return
	fi
	[ "$action_whatif" != yes ] || move_whatif || return
	todo elsewhere "$vm_name" "$move_to"
}

move_log() { order_log move "$action_resource" || :; }

apply()
{
	vms_each move_log
	pins_during migrate_vms "$(moves_of 'live|restart' "$action_moves")"
}
