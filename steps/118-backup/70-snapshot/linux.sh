# $action_text has the task, then: the bytes to reserve and a label; or a clone's folder (in the preview, its name),
# whether it has user data, and its LUN. The preview has no $action_option.
# That of a copy which is kept has the task "cloned".

# Overrides the library. An action may have no pins, so the LUN is known by its mount point alone.
vm_mounted() { mountpoint -q "$point" || todo not-mounted "$point" "$lun_name"; }

# The admin host has judged the other nodes, by the levels in the status.
snapshot_is_known()
{
	program_level
	[ "$level" -gt 0 ] || todo old-node "$node_name"
}

# RESERVE
snapshot_fits()
{
	set -- $(($1 > 0 && $1 < snapshot_needs ? $1 : snapshot_needs))
	vm_room "$1" >/dev/null || todo no-reserve "$vm_name" $(($1 >> 20)) "$lun_name"
}

# NAME LUN ORIGINAL
snapshot_clone_fits()
{
	[ "$2" = "$lun_name" ] || lun_saved=
	vm_name=$1 lun_name=$2
	vm_folder
	vm_mounted || return
	row folder "$folder"
	[ "$snapshot_task" != cloned ] || return 0
	[ ! -e "$folder" ] || todo folder-used "$folder" || return
	fua_admit "$1" || return 7
	# The job first deletes what a power cut has left.
	snapshot_left=$(du -s -B 1 "$point/$3.clone.part" 2>/dev/null | cut -f 1)
	vm_room $((snapshot_needs - ${snapshot_left:-0})) || return 7
}

snapshot_preview()
{
	IFS=$bascule_tab read -r snapshot_task snapshot_first _ snapshot_lun <<-EOF
	$action_text
	EOF
	vm_mounted && snapshot_is_known || return
	[ "$snapshot_task" != cloned ] || { snapshot_clone_fits "$snapshot_first" "$snapshot_lun"; return; }
	vm_job_allowed || return 7
	[ -s "$folder/$domain.xml" ] || todo other-folder "$vm_name" "$folder" || return
	snapshot_needs=$(bascule-backup needs "$domain" "$folder" "$snapshot_task" 2>&1) ||
		todo impossible "$vm_name" "${snapshot_needs#*"$bascule_tab"}" || return
	row needs "$snapshot_needs"
	case $snapshot_task in
	snapshot) snapshot_fits "$snapshot_first" ;;
	snapshot-revert) version_snapshot "$domain" "$folder" && version_defined "$domain" "$folder" ;;
	clone) snapshot_clone_fits "$snapshot_first" "$snapshot_lun" "$domain" ;;
	esac
}

check()
{
	vm_folder
	vm_owner "$domain"
	if [ -n "$action_option" ]; then
		backup_is_started
	elif [ "$vm_there" != no ]; then
		snapshot_preview
	fi
}

apply()
{
	vm_folder
	vm_mounted && snapshot_is_known || return 1
	backup_start "$domain" "$folder" "$(printf '%s\n' "$action_text" | cut -f 1-3)"
}
