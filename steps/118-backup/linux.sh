# Each request has a folder here, named by its token.
backup_requests=/run/bascule-backup

# Sets $backup_domain. Returns 1 with a reason unless this node would use the repository of the cluster file.
backup_need()
{
	plain_name "$vm_name" 40
	backup_domain=$name
	[ -s /etc/bascule/backup/password ] && [ -s "/etc/bascule/backup/vms/$name" ] &&
		file_has /etc/bascule/backup/settings "repository = $backup_repository" ||
		fail not-installed "$node_name" "$vm_name"
}

# Prints a line with tabs as a row.
backup_row()
{
	local - IFS="$bascule_tab"
	set -f
	# shellcheck disable=SC2086 # its fields
	row $1
}
