limits_xml()
{
	printf '<cluster_property_set id="%s">' "$1"
	printf '<nvpair id="%s" name="placement-strategy" value="%s"/></cluster_property_set>' "$2" "$3"
}

# STRATEGY OPTION…: prints "Started RESOURCE NODE" for each VM that the scheduler would run. Reads $limits_cib.
limits_placement()
{
	limits_set=$(limits_xml bascule-trial bascule-trial-strategy "$1")
	shift
	limits_result=$(printf '%s\n' "$limits_cib" |
		sed -e '/<nvpair.* name="placement-strategy"/d' -e "s#<crm_config>#&$limits_set#" |
		placement_simulate "$@") || return
	printf '%s\n' "$limits_result" | sed -n '/^Started /p'
}

# [NODE]: sets $limits_hit to the VMs that the limits would move or stop now, or leave stopped if NODE failed.
limits_compare()
{
	limits_without=$(limits_placement default ${1:+--node-fail "$1"}) &&
		limits_with=$(limits_placement utilization ${1:+--node-fail "$1"}) ||
		fail no-scheduler "$node_name" || return
	limits_hit=
	while read -r _ limits_role limits_node; do
		[ -n "$limits_role" ] || continue
		[ -z "${1:-}" ] || limits_node=
		case "$limits_with
" in
		*"Started $limits_role ${limits_node:+$limits_node
}"*) ;;
		*) limits_hit="$limits_hit${limits_hit:+, }${limits_role#vm-}" ;;
		esac
	done <<-EOF
	$limits_without
	EOF
}

# Returns 0 if the limits can be switched on, 7 if they have to stay off, and 1 if that is unknown.
limits_possible()
{
	limits_cib=$(cibadmin --query) || fail no-cluster "$node_name" || return
	limits_compare || return
	if [ -n "$limits_hit" ]; then
		[ "$hypervisor_overcommit" = auto ] || fail overfull "$limits_hit" || return
		warn overfull "$limits_hit"
		return 7
	fi
	[ "$hypervisor_overcommit" = auto ] || return 0
	for limits_lost in $members; do
		case $started in
		*' vm-'*"@$limits_lost "*) ;;
		*) continue ;;
		esac
		limits_compare "$limits_lost" || return
		[ -n "$limits_hit" ] || continue
		warn no-reserve "$limits_lost" "$limits_hit"
		return 7
	done
}

# The nodes and VMs may not have their figures yet: cluster/capacity and ha/role come first.
limits_figures()
{
	for limits_item in $members $started; do
		case $limits_item in
		vm-*@*) memory_size "${limits_item%@*}@" ;;
		*@*) ;;
		*) memory_size "$limits_item" ;;
		esac || return
	done
}

# A cluster file without wishes has no step ha/wishes, which would delete the last ones.
limits_has_old_wishes()
{
	[ "${cluster_wishes:-}" = no ] && cib_read || return
	case $cib_xml in
	*'"bascule-wish.'*) cib_find "$wishes_path" ;;
	*) return 1 ;;
	esac
}

check()
{
	cluster_need || return
	! by_hand || return 0
	memory_read || fail no-cluster "$node_name" || return
	[ "$task_undo" = yes ] || ! limits_has_old_wishes || todo old-wishes || return
	if [ "$task_undo" = yes ]; then
		[ "$memory_strategy" != default ] || todo not-enforced
	elif [ "$hypervisor_overcommit" = allow ]; then
		[ "$memory_strategy" = default ] || todo enforced
	elif [ "$memory_strategy" = default ]; then
		[ "$hypervisor_overcommit" = auto ] && limits_figures || todo not-enforced || return
		limits_possible
		case $? in
		0) todo not-enforced ;;
		7) return 0 ;;
		*) return 1 ;;
		esac
	fi
}

# STRATEGY: somebody may have set the property under another id.
limits_set_strategy()
{
	text=bascule-placement-strategy
	! cib_find "//cluster_property_set[@id='cib-bootstrap-options']/nvpair[@name='placement-strategy']" ||
		xml_get id
	cib_merge "<crm_config>$(limits_xml cib-bootstrap-options "$text" "$1")</crm_config>" ||
		fail refused "$node_name"
}

apply()
{
	! limits_has_old_wishes || wishes_drop '' || return
	if [ "$hypervisor_overcommit" = allow ]; then
		limits_set_strategy default
		return
	fi
	cluster_look || fail no-cluster "$node_name" || return
	limits_possible
	case $? in
	0) limits_set_strategy utilization ;;
	7) return 0 ;;
	*) return 1 ;;
	esac
}

undo()
{
	cluster_look || return 0
	cib_drop "//crm_config//nvpair[@name='placement-strategy']"
}
