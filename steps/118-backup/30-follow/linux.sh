follow_runs() { unit_has_process "$1" || systemctl --quiet is-active "$1"; }

follow_ended()
{
	[ ! -e "$follow_folder/result" ] && follow_runs "bascule-backup-$action_option" || return 0
	! first_line "$follow_folder/progress" || progress "${line% *}" "${line#* }" bytes
	return 1
}

check()
{
	follow_folder=$backup_requests/$action_option
	[ "${action_text:-}" != cancel ] || systemctl stop --no-block "bascule-backup-$action_option" 2>/dev/null
	until_clock 60 follow_ended || todo running || return
	first_line "$follow_folder/result" || fail lost "$node_name" || return
	backup_row "$line"
	[ ! -e "$follow_folder/read" ] || while IFS= read -r line; do
		backup_row "$line"
	done <"$follow_folder/read"
}
