check() { backup_need_luns && backup_is_started; }

# $action_text begins with the folder of a VM that is to be created, or with "-".
apply()
{
	launch_folder=${action_text%%"$bascule_tab"*}
	[ "$launch_folder" = - ] || mountpoint -q "${launch_folder%/*}" ||
		fail no-lun "${launch_folder%/*}" "$node_name" || return
	plain_name "${action_vm:-repository}" 40
	backup_start "$name" "$launch_folder" "${action_text#*"$bascule_tab"}"
}
