# $action_text has the backup's id, the name of the VM that it becomes, and its LUN or nothing.
check()
{
	backup_need_luns || return
	IFS=$bascule_tab read -r preview_id preview_target preview_lun <<-EOF
	$action_text
	EOF
	plain_name "$action_vm" 40
	set -- "$name" "$preview_id"
	plain_name "$preview_target" 40
	set -- "$@" "$name" "$preview_lun"
	while IFS=$bascule_tab read -r lun_name _ _ preview_use _; do
		[ "$preview_use" = vm ] || continue
		lun_point </dev/null
		! mountpoint -q "$point" || set -- "$@" "$lun_name" "$point"
	done <<-EOF
	$luns
	EOF
	backup_ask preview "$@" || return
	version_backup "$1"
}
