power_cib() { cibadmin --query --scope configuration | step_python "$1" "$fences" "$fence_params"; }

power_started()
{
	for device in $(printf %s "$fences" | cut -f1); do
		case $started in
		*" fencing-$device@"*) ;;
		*) return 1 ;;
		esac
	done
}

power_up() { cluster_look && power_started; }

check()
{
	cluster_need || return
	[ "$task_undo" != yes ] || fences=
	power_differs=$(power_cib differs) || return
	if [ "$task_undo" = yes ]; then
		[ -n "$power_differs" ] || return 7
		return
	fi
	[ -z "$power_differs" ] || todo differs "$power_differs" || return
	power_started || todo not-started "$device"
}

# What is too much goes first, levels before their devices; then all that is wanted comes in one change.
power_set()
{
	power_surplus=$(power_cib surplus) || return
	for power_id in $power_surplus; do
		cib_drop "//configuration//*[@id='$power_id']" || fail refused || return
	done
	[ -n "$fences" ] || return 0
	power_xml=$(power_cib wanted) && cib_merge "$power_xml" || fail refused
}

apply()
{
	power_set || return
	power_up || crm_resource --cleanup --resource "fencing-$device" 2>&1
	until_settled 150 power_up || fail not-started "$device"
}

undo()
{
	cluster_look || return 0
	fences=
	power_set
}
