key_file=/etc/corosync/authkey

# Corosync takes no shorter and no longer key.
key_fits() { [ "$1" -ge 128 ] && [ "$1" -le 4096 ]; }

check()
{
	cluster_conf
	[ "$conf_owner" = ours ] || conf_ids=
	value node.ids "${conf_ids:--}"
	[ -s $key_file ] || todo no-key "$node_name" || return
	key_fits "$(stat -c %s $key_file)" || todo bad-key "$node_name" || return
	key_sum=$(sha256sum $key_file)
	key_sum=${key_sum%% *}
	value node.authkey "${key_sum%"${key_sum#????????????}"}"
}

# The key of whichever node has one already: 0 = got it, 1 = none has, 2 = somebody is silent, 3 = it is none.
key_fetch()
{
	for key_peer in $nodes_in; do
		[ "$key_peer" != "$node_name" ] || continue
		peer_ask "$key_peer" "[ ! -s $key_file ] || { stat -c %s $key_file && base64 -w0 $key_file; }" || return 2
		[ -n "$said" ] || continue
		key_size=${said%%"
"*}
		case $key_size in *[!0-9]*) return 3 ;; esac
		key_fits "$key_size" || continue
		[ "$(printf %s "${said#*"
"}" | base64 -d 2>/dev/null | wc -c)" -eq "$key_size" ] || return 3
		printf %s "${said#*"
"}" | base64 -d | put_file $key_file 400
		[ $? -ne 2 ] || return 2
		return 0
	done
	return 1
}

apply()
{
	if [ -s $key_file ]; then
		! key_fits "$(stat -c %s $key_file)" || return 0
		cluster_daemons
		[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
		run rm -f $key_file
	fi
	cluster_nodes
	key_fetch
	case $? in
	0) return ;;
	2) fail refused "$key_peer" || return ;;
	3) fail bad-key "$key_peer" || return ;;
	esac
	(umask 077 && run corosync-keygen -l -k $key_file.new) || fail not-made || return
	chmod 400 $key_file.new && mv $key_file.new $key_file
}

undo()
{
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
	run rm -f $key_file
}
