check()
{
	cluster_need && backup_need || return
	plain_name "$action_vm" 40
	backup_ask list ${action_vm:+"$name"} || return
	while IFS= read -r line; do
		[ -z "$line" ] || backup_row "ok$bascule_tab$line"
	done <<-EOF
	$said
	EOF
}
