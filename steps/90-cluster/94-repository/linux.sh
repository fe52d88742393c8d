repository_settings=/etc/bascule/backup

# repository_ask ARG…
# Runs bascule-backup, and sets $said to its output. After a failure, $repository_failure is its kind.
repository_ask()
{
	said=$(timeout 100 bascule-backup "$@" 2>&1) && return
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
	password) fail password "$backup_repository" ;;
	not-mounted) fail system-disk "$said" "$node_name" ;;
	on-lun) fail on-lun "$said" ;;
	*) fail unreachable "$node_name" "$backup_repository" "${said:-time-out}" ;;
	esac
}

# repository_shared ID
# Returns 1 with a reason if another node opens a repository with another id.
repository_shared()
{
	local peer
	cluster_nodes
	for peer in $nodes_in; do
		[ "$peer" != "$node_name" ] && peer_ask "$peer" 'bascule-backup identify password' || continue
		[ "$said" = "$1" ] || fail not-shared "$backup_repository" "$node_name" "$peer"
		return
	done
}

# A backup server that is away must not keep `apply` from repairing the cluster.
check()
{
	if [ "$task_undo" = yes ]; then
		[ -e $repository_settings/password ] || return 7
		return 0
	fi
	[ -s $repository_settings/password ] &&
		file_is $repository_settings/verified "$backup_repository $backup_host_key" ||
		todo not-opened "$node_name" || return
	repository_ask identify password && return
	! word_in "$repository_failure" 'password absent login' || todo not-opened "$node_name" || return
	warn unreachable "$node_name" "$backup_repository" "${said:-time-out}"
}

# A wrong password never replaces the one that works.
apply()
{
	at_exit "rm -f $repository_settings/password.new"
	(umask 077 && secret backup.password >$repository_settings/password.new) || return
	repository_ask trust || repository_fail || return
	if repository_ask identify password.new; then
		repository_shared "$said" || return
	else
		[ "$repository_failure" = absent ] || repository_fail || return
		repository_shared none || return
		repository_ask init password.new || repository_fail || return
		warn created "$backup_repository"
	fi
	sync $repository_settings/password.new && mv $repository_settings/password.new $repository_settings/password &&
		printf '%s\n' "$backup_repository $backup_host_key" >$repository_settings/verified
}

undo() { run rm -f $repository_settings/password $repository_settings/verified; }
