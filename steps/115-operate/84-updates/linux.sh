updates_tell()
{
	while read -r updates_name updates_old updates_new; do
		row package "$updates_name" "$updates_old" "$updates_new"
	done <"$1"
}

check()
{
	update_state
	if [ "$action_option" = preview ]; then
		updates_dir=$(mktemp -d) && at_exit "rm -rf '$updates_dir'" && update_resolve "$updates_dir" || return 1
		[ -s "$updates_dir/list" ] || update_stale >"$updates_dir/list"
		updates_tell "$updates_dir/list"
		update_state=fetched
	elif [ "$action_option" = reboot ]; then
		row package '(reboot)' - -
		update_state=fetched
	elif [ $update_state != none ]; then
		updates_tell "$update_list"
	fi
	row update $update_state
}
