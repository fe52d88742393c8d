trial_attribute() { cib_node_value "$node_name" "$1" && printf '%s\n' "$text"; }

trial_note() { cib_write crm_attribute --type nodes --node "$node_name" --name "$@"; }

# SUM/BOOT: is it about the devices of power_level, and a boot that has ended?
trial_earlier() { [ "${1%/*}" = "$power_sum" ] && [ "${1#*/}" != "$trial_boot" ]; }

# $proof notes SUM/BOOT before an attempt.
trial_names()
{
	cluster_nodes
	read -r trial_boot </proc/sys/kernel/random/boot_id
	proof_file power-asked
}

# Sets $untested to the levels that have not passed, and $together to yes if earlier versions have tested all
# devices of this node at once. Returns 1 if all levels have passed.
trial_untested()
{
	untested=
	together=no
	cib_node_value "$node_name" bascule-switched
	trial_old=$text
	! power_level "$node_name" all || ! trial_earlier "$trial_old" || together=yes
	for level in bmc outlets; do
		power_level "$node_name" $level || continue
		trial_earlier "$trial_old" || { cib_node_value "$node_name" "$power_note" && trial_earlier "$text"; } ||
			untested="$untested${untested:+ }$level"
	done
	[ -n "$untested" ]
}

# True if this node has just restarted after an attempt. Sets $line to the attempt's SUM/BOOT.
trial_just_back()
{
	now_hundredths
	[ "$hundredths" -lt 30000 ] && first_line "$proof" && [ "${line#*/}" != "$trial_boot" ]
}

trial_needs_drill() { power_in_service && ! power_first_run "${task_nonce:-}"; }

check()
{
	trial_names
	! trial_just_back || until_settled 240 all_online
	cluster_need || return
	if [ "$task_undo" = yes ]; then
		[ -n "$(trial_attribute bascule-switched; trial_attribute bascule-switched-bmc
			trial_attribute bascule-switched-outlets)" ] || return 7
		return 0
	fi
	if ! trial_untested; then
		value node.untested none
		return 0
	fi
	if [ $together = yes ]; then value node.untested together; else value node.untested "$untested"; fi
	for level in $untested; do
		power_devices "$node_name" "$level"
		trial_needs_drill || todo never "$node_name" "$devices" || return
		if [ $together = yes ]; then
			warn together "$node_name" "$devices" "$level"
		else
			warn untested "$node_name" "$devices" "$level"
		fi
	done
}

# For the peer: all off, then all on, whatever came of it. It goes on when this node's connection dies.
trial_orders()
{
	cat <<-EOF
	systemd-run --quiet --wait --collect sh -c 'off=true
	for device in $devices; do $fence_commands/\$\$device off $node_name || off=false; done
	! \$\$off || crm_attribute --type nodes --node $node_name --name $power_note --update $power_sum/$trial_boot
	for device in $devices; do $fence_commands/\$\$device on $node_name; done
	\$\$off'
	EOF
}

# Tests the first untested level. If all goes well this job ends with its node; the engine then runs the check
# again, and another apply for the next level.
apply()
{
	trial_names
	until_settled 240 all_online || fail alone "${members# }" || return
	trial_untested || return 0
	level=${untested%% *}
	power_level "$node_name" "$level"
	if trial_just_back && trial_earlier "$line"; then
		rm -f "$proof"
		fail unconfirmed "$node_name" "$devices" || return
	fi
	! trial_needs_drill || fail untested "$node_name" "$devices" "$level" || return
	fence_drain || return
	trap 'fence_standby --delete; trial_note "$power_note" --delete; rm -f "$proof"' EXIT
	trap 'exit 143' INT TERM HUP
	fence_standby --update on && until_settled 300 power_idle "$node_name" ||
		fail busy "$node_name" "$started" || return
	for trial_peer in $nodes_in; do
		[ "$trial_peer" = "$node_name" ] || break
	done
	mkdir -p "${proof%/*}" && echo "$power_sum/$trial_boot" >"$proof" && sync || return
	peer_ask "$trial_peer" "$(trial_orders)"
	case $? in
	0) fail lives "$node_name" "$devices" ;;
	255) fail no-peer "$trial_peer" "$said" ;;
	*) fail stays-on "$node_name" "$devices" ;;
	esac
}

undo()
{
	trial_names
	rm -f "$proof"
	cluster_look || return 0
	for trial_name in bascule-switched bascule-switched-bmc bascule-switched-outlets; do
		! trial_attribute $trial_name >/dev/null || trial_note $trial_name --delete || return
	done
}
