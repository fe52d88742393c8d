strangers_lio=/sys/kernel/config/target

# Is this initiator one of ours? One that is leaving is ours, but is not asked before a change.
strangers_known()
{
	[ "$1" != "$target_console_iqn" ] || return 0
	while IFS=$bascule_tab read -r _ _ _ known_iqn _ known_state _; do
		[ "$1" = "$known_iqn" ] || continue
		[ "$task_guard,$known_state" != yes,leaving ]
		return
	done <<-EOF
	$nodes
	EOF
	return 1
}

# The nodes know a LUN by its number. Only the storage server can tell which file is behind it.
strangers_check_store()
{
	local store_link store_file=- store_serial=-
	for store_link in "$strangers_tpg/lun/lun_$lun_number"/*; do
		first_line "$store_link/udev_path" || continue
		store_file=$line
		first_line "$store_link/wwn/vpd_unit_serial"
		store_serial=${line##* }
	done
	plain_name "$lun_name" 16
	if [ ! "$store_file" -ef "$target_path/$name.img" ] || [ "$store_serial" != "$lun_serial" ]; then
		fail other-store "$lun_number" "$target_name" "$store_file" "$store_serial" "$target_path/$name.img" \
			"$lun_serial"
	fi
}

check()
{
	strangers_tpg=$strangers_lio/iscsi/$target_iqn/tpgt_1
	[ -d "$strangers_tpg" ] || todo no-target "$target_name" || return
	for strangers_acl in "$strangers_tpg"/acls/*; do
		first_line "$strangers_acl/info" || continue
		case $line in
		'No active iSCSI Session'*) continue ;;
		esac
		strangers_known "${strangers_acl##*/}" || fail stranger "${strangers_acl##*/}" "$target_name" || return
	done
	if first_line "$strangers_tpg/dynamic_sessions"; then
		strangers_known "$line" || fail stranger "$line" "$target_name" || return
	fi
	[ "$task_guard" != yes ] || strangers_check_store
}
