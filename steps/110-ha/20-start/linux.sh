start_guest_port=1717

start_names()
{
	plain_name "$vm_name" 40
	role=vm-$name
	start_excuse=
}

# The node where the cluster runs it: $start_node.
start_where()
{
	cluster_look || return
	case $started in
	*" $role@"*) ;;
	*) return 1 ;;
	esac
	start_node=${started#*" $role@"}
	start_node=${start_node%% *}
}

start_installs() { [ "${vm_install:-done}" != 'done' ]; }

start_by_port() { [ "${vm_watch_port:-0}" != 0 ]; }

# A firewall that drops pings still answers ARP. Beyond a router, nothing tells the two apart.
start_excused()
{
	[ "$vm_origin" != demo ] || return 1
	if [ -n "$(ip neighbour show to "$vm_address" nud reachable nud delay)" ]; then
		until_true 8 start_is_neighbour && start_excuse=blocks
	else
		case $(ip route get "$vm_address" 2>&1) in
		*' via '* | *unreachable*) start_excuse=routed ;;
		*) return 1 ;;
		esac
	fi
}

start_is_neighbour() { [ -n "$(ip neighbour show to "$vm_address" nud reachable)" ]; }

start_ping()
{
	[ -n "$vm_address" ] && ! start_installs || return 0
	vm_answers "$vm_address" "${vm_watch_port:-0}" || { ! start_by_port && start_excused; }
}

# A ping costs a starting machine less than a question to its cluster, so it comes first.
start_lives() { start_ping && start_where; }

# True once its start has failed on every node. Only every fifth call asks the cluster.
start_given_up()
{
	start_polls=$((${start_polls:-0} + 1))
	[ $((start_polls % 5)) -eq 0 ] && cluster_look && [ "$members" != ' ' ] || return
	for start_node in $members; do
		printf '%s\n' "$cluster_xml" |
			grep -qF "<failure op_key=\"${role}_start_0\" node=\"$start_node\"" || return
	done
}

start_decided() { start_lives || start_given_up; }

# The demo guest tells a number once it is on its disk: "N NONCE NUMBER".
start_number()
{
	[ "$vm_origin" = demo ] && [ -n "$vm_address" ] || return 0
	# shellcheck disable=SC2016 # bash's own
	start_told=$(timeout 15 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo "?" >&3 && head -n 1 <&3' \
		bash "$vm_address" $start_guest_port 2>/dev/null) || return
	case $start_told in
	'N '*' '[0-9]*) ;;
	*) return 1 ;;
	esac
	start_told=${start_told#N }
	value vm.boot "${start_told%% *}"
}

# Nodes where it failed, with the cluster's count: one more question, and only if there is something to tell.
start_failures()
{
	case $cluster_xml in
	*'<failure '*) ;;
	*) return 0 ;;
	esac
	start_told=' '
	while read -r line; do
		case $line in
		'<failure'*" op_key=\"${role}_"*) ;;
		*) continue ;;
		esac
		xml_get node || continue
		case $start_told in
		*" $text "*) continue ;;
		esac
		start_told="$start_told$text "
		start_count=$(crm_failcount --query --resource "$role" --node "$text" 2>/dev/null)
		start_count=${start_count##*value=}
		case $start_count in
		'' | 0) ;;
		*) warn failed "$vm_name" "$text" "$start_count" ;;
		esac
	done <<-EOF
	$cluster_xml
	EOF
}

# Sets $line to the VM's element in $cluster_xml, which has the effective values of its meta attributes.
start_element() { cib_element "$cluster_xml" resource "$role"; }

start_is_ordered_off()
{
	start_element && xml_get "target_role" || return
	case $text in
	"$unstarted_role") return 1 ;;
	[Ss][Tt][Oo][Pp][Pp][Ee][Dd]) ;;
	*) return 1 ;;
	esac
}

# A failure can unmanage a resource too, and ha/role ends an is-managed of its own.
start_is_unmanaged()
{
	start_element && xml_get managed && [ "$text" = false ] &&
		cib_find "//primitive[@id='$role']/meta_attributes/nvpair[@name='maintenance' or\
 (@name='is-managed' and @value!='FALSE')]"
}

start_is_wanted() { [ "${vm_state:-present}" = present ] && [ "${task_undo:-}" != yes ]; }

# True, with a warning, if an administrator has told Pacemaker to keep the VM off or to leave it alone.
start_is_held()
{
	! by_hand && start_is_wanted || return
	if start_is_unmanaged; then
		warn unmanaged "$vm_name"
	else
		start_is_ordered_off && warn stopped-on-purpose "$vm_name"
	fi
}

check()
{
	cluster_need || return
	start_names
	start_failures
	if ! start_where; then
		if start_is_wanted; then start_is_held; else ! by_hand && stopped_on_purpose "$role"; fi ||
			todo stopped "$vm_name"
		return
	fi
	value vm.node "$start_node"
	! start_is_held || return 0
	! start_installs || warn installs "$vm_name"
	! start_by_port || start_ping || todo port-closed "$vm_name" "$vm_address" "$vm_watch_port" || return
	start_by_port || start_ping || todo silent "$vm_name" "$vm_address" || return
	[ "$start_excuse" != blocks ] || warn blocks-ping "$vm_name" "$vm_address"
	[ "$start_excuse" != routed ] || warn routed "$vm_name" "$vm_address"
	start_number || todo no-number "$vm_name"
}

# With memory limits, a VM that fits nowhere would be waited for in vain.
start_room()
{
	! start_where && [ "$members" != ' ' ] && memory_read || return 0
	for start_node in $members; do
		! memory_fits "$role" "$start_node" || return 0
	done
	return 1
}

# Pacemaker takes a paused VM for a running one, which would be waited for in vain.
start_paused()
{
	local said
	# shellcheck disable=SC2016 # for that node
	start_where && cib_resolve "$role" &&
		guest_ask "$role" "$start_node" 'virsh -c qemu:///system domstate --reason "$domain"' &&
		[ "${said#'paused (user)'}" != "$said" ]
}

# A node where it failed to start before is out of the question for the cluster until it is told to forget.
apply()
{
	start_names
	if [ "${vm_stays_off:-}" = yes ]; then
		stop_on_purpose "$role"
		return
	fi
	cluster_look && start_is_held && return
	start_room || fail no-room "$vm_name" || return
	! start_paused || fail paused "$vm_name" "$start_node" "${role#vm-}" || return
	order_log start "$role" apply
	vm_cleanup "$role" || return
	cib_write crm_resource --resource "$role" --meta --set-parameter target-role --parameter-value Started || return
	until_moved start_decided
	start_where || fail trouble "$vm_name" || return
	! start_by_port || start_ping || fail port-closed "$vm_name" "$vm_address" "$vm_watch_port" || return
	start_by_port || start_ping || fail silent "$vm_name" "$vm_address" || return
	until_settled 60 start_number || fail no-number "$vm_name"
}

start_stopped()
{
	cluster_look && ! start_where
}

undo()
{
	cluster_look || return 0
	start_names
	! start_where || order_log stop "$role" undo
	! cib_find "//primitive[@id='$role']//nvpair[@name='$stopped_attribute']" ||
		cib_write crm_resource --resource "$role" --meta --delete-parameter "$stopped_attribute" || return
	cib_write crm_resource --resource "$role" --meta --set-parameter target-role \
		--parameter-value "$unstarted_role" || return
	until_moved start_stopped || fail does-not-stop "$vm_name"
}
