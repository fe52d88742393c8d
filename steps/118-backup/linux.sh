# Each request has a folder here, named by its token.
backup_requests=/run/bascule-backup
backup_settings=/etc/bascule/backup

# Returns 1 with a reason unless this node has the program, and would use the repository of the cluster file.
backup_need()
{
	program_level
	[ "$level" -gt 0 ] && [ -s $backup_settings/password ] &&
		file_has $backup_settings/settings "repository = $backup_repository" ||
		fail not-installed "$node_name"
}

# For `on = any`. A drained node is a member, but has no LUNs.
backup_need_luns()
{
	cluster_need || return
	! drained_here || { member no && todo not-quorate "$node_name"; } || return
	backup_need
}

# backup_ask ARG…
# Runs bascule-backup, and sets $said to its output. Returns 1 with a reason on failure.
backup_ask()
{
	said=$(timeout 240 bascule-backup "$@" 2>&1) && return
	case $said in
	changed*) fail repository-changed "$backup_repository" "$node_name" ;;
	password*) fail repository-password "$backup_repository" ;;
	*) fail failed "$node_name" "$backup_repository" "${said#*"$bascule_tab"}" ;;
	esac
}

# Returns 7 unless this node has taken the request $action_option.
backup_is_started()
{
	[ -d "$backup_requests/$action_option" ] || todo not-started || return
	row started "$action_option"
}

# backup_start DOMAIN FOLDER TASK
# TASK has its arguments after tabs. They go through a file, because systemd would expand parts of an argument.
backup_start()
{
	mkdir -p "$backup_requests/$action_option" &&
		printf '%s\n' "$1" "$2" "$action_option" "$3" |
		tr '\t' '\n' >"$backup_requests/$action_option/request" || return
	run systemd-run --quiet --collect --unit="bascule-backup-$action_option" -p OOMPolicy=continue \
		/usr/local/sbin/bascule-backup supervise "$action_option" && row started "$action_option"
}

# backup_with_password SECRET ARG…
# Like backup_ask, with the secret in the file password.new. Marks the request as taken.
backup_with_password()
{
	at_exit "rm -f $backup_settings/password.new"
	(umask 077 && secret "$1" >$backup_settings/password.new) || return
	shift
	backup_ask "$@" && mkdir -p "$backup_requests/$action_option"
}

# Prints a line with tabs as a row.
backup_row()
{
	local - IFS="$bascule_tab"
	set -f
	# shellcheck disable=SC2086 # its fields
	row $1
}
