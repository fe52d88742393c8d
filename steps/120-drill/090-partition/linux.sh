# The names of the networks by their use, the first of each: $heart, $lan, $san; and $second, the last of these if it
# carries a link of the cluster.
partition_networks()
{
	heart=
	lan=
	san=
	while IFS=$bascule_tab read -r net_name net_use _; do
		case $net_use in
		heartbeat) heart=${heart:-$net_name} ;;
		enterprise) lan=${lan:-$net_name} ;;
		storage) san=${san:-$net_name} ;;
		esac
	done <<-EOF
	$networks
	EOF
	second=
	[ -n "$heart" ] || second=${cluster_fallback:+$san}
}

# Adds one order and the one that takes it back.
partition_order()
{
	orders="$orders${orders:+, }$1 $3"
	back="$back${back:+, }$2 $3"
}

# The lab's own words name its networks; so does the cluster file, or this cannot be done to it.
partition_orders()
{
	orders=
	back=
	partition_networks
	case $drill_variant in
	heartbeat) [ -z "$heart" ] || partition_order pull plug "$drill_node $heart" ;;
	clients) [ -z "$lan" ] || partition_order pull plug "$drill_node $lan" ;;
	storage) [ -z "$san" ] || partition_order pull plug "$drill_node $san" ;;
	nodes)
		for peer in $nodes_in; do
			[ "$peer" != "$drill_node" ] || continue
			for net in $heart $lan $second; do
				partition_order part join "$drill_node $peer $net"
			done
		done
		;;
	esac
	[ -n "$orders" ]
}

# When the nodes were shot last, all in a row: $shots.
partition_shots()
{
	if drill_adopted; then
		shots=$(stonith_admin --history '*' --output-as=xml | sed -n '/status="success"/s/.* completed="\([^"]*\)".*/\1/p' | tr ' \n' '_ ')
		return
	fi
	shots=$(cibadmin --query --xpath '//nvpair[@name="bascule-fenced"]' 2>/dev/null | sed -n 's/.* value="\([0-9]*\)".*/\1/p' | sort | tr '\n' ' ')
}

check()
{
	drill_entry || return
	rm -f "$mark-locking" "$mark-locked"
	partition_shots
	value drill.shots "$shots"
	partition_orders || todo no-network "$drill_variant" || return
	value deed.orders "$orders"
	value deed.back "$back"
	[ "$at" = "$node_name" ] || return 0
	partition_predict
}

# How long a node may be without a disk that the others have, in ms: $patience. Its agent looks every 10 s, and
# gives the disk 5 s.
partition_patience()
{
	patience=30
	line=$(cibadmin --query --xpath "//primitive[@id='$judge']//nvpair[@name='wait']" 2>/dev/null)
	! xml_get value || patience=$text
	patience=$((patience * 1000 + 20000))
}

# A ping every 10 s finds out, a minute later the cluster acts: the virtual machine goes on, but is heard again
# only where it arrives.
partition_followed()
{
	if [ "$at" != "$drill_node" ]; then
		predict_nothing
		return
	fi
	value predict.start 90000
	value predict.outage 90000
	value predict.limit 180000
	value expect.nonce same
}

# Between two the side of the virtual machine wins, so that its clients notice nothing; only who is alone
# against several, or cannot reach its disk, has to give it up.
partition_predict()
{
	case $drill_variant in
	storage)
		partition_patience
		predict_lost "$drill_node" "$patience"
		;;
	clients) partition_followed ;;
	nodes)
		[ "$nodes_n" -eq 2 ] || {
			predict_lost "$drill_node"
			return
		}
		drill_times "$drill_node"
		value predict.detect $((token + consensus))
		value predict.fence $((shot - delay + 10000))
		predict_nothing
		;;
	*) predict_nothing ;;
	esac
}

apply() { return 0; }

partition_linked() { ! corosync-cfgtool -n 2>/dev/null | grep 'LINK:' | grep -qv ' connected'; }

# The cables are plugged in again by whoever pulled them; a node that was shot is still on its way up.
undo()
{
	until_settled 300 partition_linked || fail not-linked
}

# Of two that lost each other either may be shot, also the one that looks on: it comes back alone, and
# without a quorum.
partition_pair()
{
	cluster_look || return
	partition_shot=
	[ "$quorate" = yes ] || partition_shot=$node_name
	drill_nodes
	for peer in $nodes_in; do
		case $members$unclean in
		*" $peer "*) ;;
		*) partition_shot=${partition_shot:-$peer} ;;
		esac
	done
	[ -n "$partition_shot" ] || return
	once fence "$partition_shot"
	watch_start || :
	[ "$quorate$at" = yes ] || once settled
}

partition_tunnelled()
{
	partition_networks
	case $drill_variant,${cluster_fallback:+tunnel},$second in
	heartbeat,tunnel,* | clients,tunnel,?*) ;;
	*) return 1 ;;
	esac
}

partition_lock_all()
{
	for peer in $nodes_in; do
		[ "$peer" = "$node_name" ] || peer_ask "$peer" "touch '$point'" quick || return
	done
	touch "$point" && : >"$mark-locking"
}

# A process that waits for a lock cannot be killed, and ends after the repair. Only an answer in time counts.
partition_locks()
{
	partition_lock_all </dev/null >/dev/null 2>&1 &
	! until_true 30 test -e "$mark-locking" || : >"$mark-locked"
}

partition_watch()
{
	partition_linked || once detect
	if [ "$drill_variant$nodes_n" = nodes2 ]; then
		partition_pair
		return
	fi
	watch_node "$drill_node"
	[ -e "$mark" ] || return
	partition_age=$((${partition_age:-0} + 1))
	[ "$partition_age" != 1 ] || ! partition_tunnelled || partition_locks
	! partition_stays || once settled
}

# A link alone was lost. Both sides go on, for a while at least; what is cut off from its clients has to
# go where they are, and that takes longer.
partition_stays()
{
	[ "$quorate" = yes ] || return
	case $drill_variant,${drill_owner:-} in
	"clients,$drill_node") watch_start || [ "$partition_age" -ge 210 ] ;;
	clients,* | heartbeat,*) [ "$partition_age" -ge 20 ] ;;
	*) return 1 ;;
	esac
}

# A node that loses its disk or its peers looks well for a while: only what has settled can be well again.
partition_whole()
{
	first_line "$mark" && partition_linked && watch_redundant
}

watch()
{
	drill_names
	until
		partition_watch
		partition_whole
	do
		look_pause 100
	done
}

# Of two sides that could not hear each other exactly one was shot.
audit_own()
{
	if partition_tunnelled; then
		if [ -e "$mark-locked" ]; then
			passed locks-work
		else
			audit_fails locks-hang
		fi
	fi
	[ "$drill_variant" = nodes ] || return 0
	partition_shots
	new=0
	for shot in $shots; do
		case " ${drill_shots:-} " in
		*" $shot "*) ;;
		*) new=$((new + 1)) ;;
		esac
	done
	if [ $new -eq 1 ]; then
		passed one-side
	elif [ $new -eq 0 ]; then
		audit_fails both-sides
	else
		audit_fails no-side
	fi
}
