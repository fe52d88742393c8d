check()
{
	zone=$(timedatectl show --property=Timezone --value) || return 1
	[ "$zone" = "$cluster_timezone" ] || todo other "$node_name" "$zone" "$cluster_timezone"
}

apply()
{
	run timedatectl set-timezone "$cluster_timezone" || fail refused "$node_name" "$cluster_timezone"
}
