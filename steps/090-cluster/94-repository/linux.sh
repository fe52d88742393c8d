repository_settings=/etc/bascule/backup

# repository_ask ARG…
# Runs bascule-backup, and sets $said to its output. After a failure, $repository_failure is its kind.
repository_ask()
{
	said=$(timeout "${repository_seconds:-100}" bascule-backup "$@" 2>&1) && return
	repository_failure=${said%%"$bascule_tab"*}
	said=${said#*"$bascule_tab"}
	return 1
}

repository_show_keys()
{
	while IFS=$bascule_tab read -r _ line; do
		[ -z "$line" ] || printf 'restrict %s\n' "$line"
	done <<-EOF
	$node_backup_key_all
	EOF
}

repository_fail()
{
	case $repository_failure in
	host-key)
		[ -z "$backup_host_key" ] || fail other-key "$node_name" "$said" || return
		repository_show_keys
		fail confirm-key "$said"
		;;
	login)
		repository_show_keys
		fail login "$node_name"
		;;
	password) fail repository-password "$backup_repository" ;;
	changed) fail repository-changed "$backup_repository" "$node_name" ;;
	not-mounted) fail system-disk "$said" "$node_name" ;;
	on-lun) fail on-lun "$said" ;;
	*) fail unreachable "$node_name" "$backup_repository" "${said:-time-out}" ;;
	esac
}

# repository_shared ID
# Returns 1 with a reason if another node opens a repository with another id, or has known one at this place.
repository_shared()
{
	local peer
	cluster_nodes
	for peer in $nodes_in; do
		[ "$peer" != "$node_name" ] || continue
		if peer_ask "$peer" 'bascule-backup identify password'; then
			[ "$said" = "$1" ] || fail not-shared "$backup_repository" "$node_name" "$peer"
			return
		fi
		! peer_ask "$peer" 'bascule-backup pinned' || [ "${said:-$1}" = "$1" ] ||
			fail repository-changed "$backup_repository" "$peer" || return
	done
}

repository_advise()
{
	local advice first second third
	repository_ask advice || return 0
	while IFS=$bascule_tab read -r advice first second third; do
		case $advice in
		no-second-copy) warn no-second-copy "$first" "$second" ;;
		night) hint night "$first" "$second" ;;
		nights) hint nights "$first" "$second" "$third" ;;
		long-night) warn long-night "$first" ;;
		esac
	done <<-EOF
	$said
	EOF
}

# A backup server that is away must not keep `apply` from repairing the cluster.
check()
{
	if [ "$task_undo" = yes ]; then
		[ -e $repository_settings/password ] || return 7
		return 0
	fi
	[ -s $repository_settings/password ] && [ -s $repository_settings/id_ed25519 ] &&
		file_is $repository_settings/verified "$backup_repository $backup_host_key" ||
		todo not-opened "$node_name" || return
	if repository_ask identify password; then
		repository_advise
		return
	fi
	! word_in "$repository_failure" 'changed absent' ||
		fail repository-changed "$backup_repository" "$node_name" || return
	! word_in "$repository_failure" 'password login' || todo not-opened "$node_name" || return
	warn unreachable "$node_name" "$backup_repository" "${said:-time-out}"
	repository_advise
}

# A wrong password never replaces the one that works.
apply()
{
	repository_seconds=250
	at_exit "rm -f $repository_settings/password.new"
	(umask 077 && secret backup.password >$repository_settings/password.new) || return
	repository_ask trust || repository_fail || return
	if repository_ask identify password.new; then
		repository_id=$said
		repository_shared "$repository_id" || return
	else
		[ "$repository_failure" = absent ] || repository_fail || return
		[ "$backup_read_only" != yes ] || fail absent "$backup_repository" || return
		repository_shared none || return
		repository_ask init password.new && repository_ask identify password.new || repository_fail || return
		repository_id=$said
		warn created "$backup_repository"
	fi
	sync $repository_settings/password.new && mv $repository_settings/password.new $repository_settings/password &&
		{ repository_ask pin "$repository_id" || repository_fail; } &&
		printf '%s\n' "$backup_repository $backup_host_key" >$repository_settings/verified
}

undo() { run rm -f $repository_settings/password $repository_settings/verified $repository_settings/pinned; }
