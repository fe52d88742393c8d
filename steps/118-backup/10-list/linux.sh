check()
{
	cluster_need && backup_need || return
	said=$(timeout 240 bascule-backup list "$backup_domain" 2>&1) ||
		fail unreadable "$node_name" "$backup_repository" "${said#*"$bascule_tab"}" || return
	while IFS= read -r line; do
		[ -z "$line" ] || backup_row "ok$bascule_tab$line"
	done <<-EOF
	$said
	EOF
}
