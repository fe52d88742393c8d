# This drill is the test that the others require.
drill_proven() { :; }

# Does this node have the commands of $devices as the cluster file describes them?
level_installed()
{
	while IFS=$bascule_tab read -r device agent _ plugs; do
		! word_in "$device" "$devices" || fence_installed </dev/null ||
			todo not-installed "$node_name" "$device" || return
	done <<-EOF
	$fences
	EOF
}

# Sets $devices to those of $reserved_luns.
level_luns()
{
	devices=
	reservation_luns
	for level_lun in $reserved_luns; do
		lun_named "$level_lun" || return
		devices=$devices${devices:+ }$dev
	done
}

level_reserves()
{
	[ "$cluster_reserves" = yes ] || todo no-reservation || return
	[ -x /usr/local/sbin/bascule-test-reservation ] && level_luns || todo no-program "$node_name" || return
	# shellcheck disable=SC2086 # a list of devices
	! reservation_obstacle $devices || todo bar-obstacle "$obstacle"
}

check()
{
	drill_entry && drill_all_live "$drill_node" || return
	if [ "$drill_variant" = reservation ]; then
		level_reserves || return
	elif [ "$drill_variant" != sbd ]; then
		power_devices "$drill_node" "$drill_variant" || todo no-level "$drill_node" "$drill_variant" || return
		level_installed || return
	fi
	[ "$drill_node" = "$node_name" ] || value drill.on "$node_name"
	[ "$at" = "$node_name" ] || return 0
	if [ "$at" = "$drill_node" ]; then drill_live; else predict_nothing; fi
}

# The cluster forgets this standby when the node leaves.
level_standby() { cib_write crm_attribute --node "$drill_node" --name standby --lifetime reboot "$@"; }

# Sets $said to the node's boot id. Returns non-zero if the node does not answer.
level_boot() { peer_ask "$drill_node" 'cat /proc/sys/kernel/random/boot_id'; }

level_survived() { level_boot && [ "$said" = "$old_boot" ]; }

# MESSAGE: writes it to the node's slot on all SBD devices, and waits for msgwait.
level_message()
{
	level_text=$1
	set --
	for level_disk in $(sed -n 's/^SBD_DEVICE=//p' /etc/default/sbd | tr '";' '  '); do
		set -- "$@" -d "$level_disk"
	done
	sbd "$@" message "$drill_node" "$level_text"
}

level_sbd()
{
	level_message reset
	level_code=$?
	if level_survived; then
		level_message clear
		fail lives "$drill_node" SBD || return
	fi
	[ $level_code -eq 0 ] || fail refuses "$drill_node" SBD
}

level_is_gone() { ! level_survived; }

# The node records its results, as in cluster/reservation-test.
level_reservation()
{
	level_luns || fail no-program "$node_name" || return
	peer_ask "$drill_node" "/usr/local/sbin/bascule-test-reservation prove $node_name $devices"
	for level_lun in $reserved_luns; do
		level_result=${said%% *}
		case $said in *"$bascule_newline"*) said=${said#*"$bascule_newline"} ;; *) said= ;; esac
		[ "$level_result" != passed ] || continue
		word_in "$level_result" 'unsupported no-reset not-barred locked-out not-released foreign not-ours' ||
			level_result=silent
		reservation_explain "$level_result" "$drill_node" "$level_lun"
		fail not-barred "$drill_node" "$level_lun" || return
	done
	text_lines action=reboot "nodename=$drill_node" "arbiter=${devices%% *}" "luns=${devices#* }" |
		/usr/sbin/fence_bascule || fail refuses "$drill_node" "$node_name" || return
	until_true 60 level_is_gone || fail lives "$drill_node" SBD
}

# ACTION: for all devices of the level, even if one fails.
level_switch()
{
	level_code=0
	for device in $devices; do
		"$fence_commands/$device" "$1" "$drill_node" || level_code=1
	done
	return $level_code
}

# The result is recorded as cluster/power-test does it.
level_power()
{
	power_level "$drill_node" "$drill_variant" || return
	level_off=yes
	level_switch off || fail refuses "$drill_node" "$devices" || return
	! level_survived || fail lives "$drill_node" "$devices" || return
	level_switch on || fail stays-off "$drill_node" "$devices" || return
	level_off=no
	cib_write crm_attribute --type nodes --node "$drill_node" --name "$power_note" --update "$power_sum/$old_boot"
}

level_tidy()
{
	[ "$level_off" = no ] || level_switch on
	level_standby --delete
}

apply()
{
	drill_names
	level_off=no
	level_boot || fail no-peer "$drill_node" "$said" || return
	old_boot=$said
	drill_finally level_tidy
	node_drain "$drill_node" reboot || return
	until_moved power_idle "$drill_node" || fail not-empty "$drill_node" || return
	peer_ask "$drill_node" '! pidof -s qemu-system-x86_64 qemu-kvm kvm && sync' ||
		fail not-empty "$drill_node" || return
	case $drill_variant in
	sbd) level_sbd ;;
	reservation) level_reservation ;;
	*) level_power ;;
	esac || return
	trap - EXIT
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
