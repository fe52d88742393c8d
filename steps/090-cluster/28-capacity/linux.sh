# VirtualDomain gives each VM these utilization attributes whenever it starts or is probed. Turning that off would
# change the resource's parameters and restart the VM. So every node gets more of them than any VM can use.
capacity_unlimited='cpu host_memory hv_memory'
capacity_plenty=1000000000
capacity_networks=bascule-migration

# Sets $capacity_paths to the words that steps/node/bin/migration-path.sh reads, and $mbit to the lowest of
# their speeds. The list ends at the default way, which needs no entry. Only a heartbeat network may be filled.
capacity_migration()
{
	local network link link_nic link_use default limit slowest=''
	capacity_paths=
	while read -r network _; do
		[ -n "$network" ] || continue
		migration_link "$node_name"
		default=$link mbit=
		node_in_network "$node_name" "$network" || continue
		[ "$link" != "$default" ] || break
		mbit_lower "/sys/class/net/$link_nic"
		limit=${mbit:-1000}
		[ "$limit" -ge "${slowest:-10000000}" ] || slowest=$limit
		[ "$link_use" != heartbeat ] || limit=0
		capacity_paths="$capacity_paths${capacity_paths:+ }$network,$link,$limit"
	done <<-EOF
	${cluster_migration:-}
	EOF
	mbit=$slowest
}

# Sets $mbit to the speed of the slowest link for migration or storage, or to "" if none reports one. The
# default way counts too, since any migration may fall back on it.
capacity_link()
{
	capacity_migration
	capacity_uses='enterprise storage'
	while IFS=$bascule_tab read -r _ _ capacity_use _; do
		[ "$capacity_use" != heartbeat ] || capacity_uses='heartbeat storage'
	done <<-EOF
	$nics
	EOF
	while IFS=$bascule_tab read -r capacity_nic _ capacity_use _; do
		! word_in "$capacity_use" "$capacity_uses" || mbit_lower "/sys/class/net/$capacity_nic"
	done <<-EOF
	$nics
	EOF
}

# Sets $capacity_cib to this node's element and $capacity_id to its id.
capacity_get()
{
	cib_node "$node_name" && capacity_cib=$node_xml && xml_attribute "$node_xml" id && capacity_id=$REPLY
}

# Sets $capacity_mib to the memory that Pacemaker should have. MemTotal changes a little with each kernel, so a
# stored figure within 1% stays. So does one that cannot be lowered without moving or stopping a VM.
# A new figure leaves room for QEMU itself; a stored one is never lowered for that. Call capacity_get first.
capacity_memory()
{
	memory_here && memory_parse || return
	capacity_mib=$((memory_kib / 1024))
	memory_share
	memory_used "$node_name"
	capacity_least=$((capacity_mib - (overhead_mib < capacity_mib / 8 ? overhead_mib : capacity_mib / 8)))
	[ "$memory_taken" -le $capacity_least ] || capacity_least=$capacity_mib
	memory_size "$node_name" || { capacity_mib=$capacity_least && return; }
	capacity_stored=$memory_mib
	[ "$capacity_stored" -ge $capacity_mib ] ||
		capacity_mib=$((capacity_stored > capacity_least ? capacity_stored : capacity_least))
	capacity_gap=$((capacity_stored - capacity_mib))
	if [ $((${capacity_gap#-} * 100)) -le $capacity_mib ]; then
		capacity_mib=$capacity_stored
	elif [ "$memory_strategy" != default ] && [ $capacity_gap -gt 0 ] && [ "$memory_taken" -gt $capacity_mib ]; then
		warn shrunk "$node_name" $capacity_mib "$memory_taken"
		capacity_mib=$capacity_stored
	fi
}

capacity_pairs()
{
	text_lines "$memory_attribute $capacity_mib"
	for capacity_name in $capacity_unlimited; do
		text_lines "$capacity_name $capacity_plenty"
	done
}

# The figures go when the node leaves the cluster. Deleting them earlier would stop its VMs.
check()
{
	[ "$task_undo" != yes ] || return 7
	! by_hand || return 0
	cluster_look || todo no-cluster "$node_name" || return
	capacity_id=
	capacity_get || [ -n "$cib_xml" ] || return
	capacity_memory || return
	[ -n "$capacity_id" ] || todo no-capacity "$node_name" "$capacity_mib" || return
	text_of capacity_pairs
	while read -r capacity_name capacity_want; do
		cib_value "$capacity_cib" "$capacity_name"
		[ "$text" = "$capacity_want" ] || todo no-capacity "$node_name" "$capacity_mib" || return
	done <<-EOF
	$REPLY
	EOF
	program_level
	cib_value "$capacity_cib" $program_attribute
	[ "${text:-0}" = "$level" ] || todo level "$node_name" "$level" || return
	capacity_link
	cib_value "$capacity_cib" $capacity_networks
	[ "$text" = "$capacity_paths" ] || todo migration "$node_name" || return
	cib_value "$capacity_cib" $link_attribute
	[ "${mbit:-$text}" = "$text" ] || todo link-speed "$node_name" "$mbit"
}

capacity_attribute() { printf '<nvpair id="nodes-%s-%s" name="%s" value="%s"/>' "$capacity_id" "$1" "$1" "$2"; }

capacity_xml()
{
	printf '<nodes><node id="%s" uname="%s">' "$capacity_id" "$node_name"
	printf '<utilization id="bascule-capacity-%s">' "$capacity_id"
	capacity_pairs | while read -r capacity_name capacity_want; do
		printf '<nvpair id="bascule-capacity-%s-%s" name="%s" value="%s"/>' \
			"$capacity_id" "$capacity_name" "$capacity_name" "$capacity_want"
	done
	printf '</utilization>'
	printf '<instance_attributes id="nodes-%s">' "$capacity_id"
	[ -z "$mbit" ] || capacity_attribute $link_attribute "$mbit"
	[ -z "$capacity_paths" ] || capacity_attribute $capacity_networks "$capacity_paths"
	program_level
	capacity_attribute $program_attribute "$level"
	printf '</instance_attributes></node></nodes>'
}

apply()
{
	until_settled 120 capacity_get && cluster_look || fail no-cluster "$node_name" || return
	capacity_memory || return
	capacity_link
	[ -n "$capacity_paths" ] || ! cib_value "$capacity_cib" $capacity_networks ||
		cib_drop "//node[@id='$capacity_id']//nvpair[@name='$capacity_networks']" || return
	cib_merge "$(capacity_xml)" || fail refused "$node_name"
}

undo() { return 0; }
