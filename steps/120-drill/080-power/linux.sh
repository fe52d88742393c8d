check()
{
	drill_entry || return
	if [ "$drill_variant" = agent ]; then
		if ! drill_power "$drill_node"; then
			# Every node finds this, and that of the VM reports it.
			[ "$at" != "$node_name" ] || reason no-agent "$drill_node"
			return 7
		fi
		[ "$drill_node" = "$node_name" ] || value drill.on "$node_name"
		switched_off=yes
	else
		value deed.by "$drill_variant"
		value deed.orders "off $drill_node"
		value deed.back "on $drill_node"
	fi
	case $drill_variant,${drill_unplugs:-} in
	hand,* | lab,yes) unplugged=yes ;;
	esac
	[ "$at" != "$node_name" ] || predict_lost "$drill_node"
}

apply() { stonith_admin --fence "$drill_node" --timeout 120; }

# What was switched off from outside has been switched on from there.
undo()
{
	[ "$drill_variant" != agent ] || stonith_admin --unfence "$drill_node" --timeout 120
}

watch()
{
	drill_names
	until
		watch_node "$drill_node"
		watch_redundant
	do
		look_pause 100
	done
}
