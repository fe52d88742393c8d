check()
{
	still_ours link || return
	[ "$cluster_adopted" = yes ] || [ -e /usr/sbin/dlm_stonith ] || todo no-package dlm-controld || return
	! dlm_stonith_library_missing || todo deaf "$node_name" "$dlm_library"
}

# The two functions that dlm_stonith takes from it, stonith_api_time and stonith_api_kick, are the same in both.
apply()
{
	dlm_stonith_library_missing || return 0
	for file in /usr/lib/*/libstonithd.so.56; do
		[ "$dlm_library" = libstonithd.so.26 ] && [ -e "$file" ] || continue
		was link "${file%/*}/$dlm_library" && run ln -sf "${file##*/}" "${file%/*}/$dlm_library" &&
			sync -f "$file"
		return
	done
	fail unknown "$node_name" "$dlm_library"
}

undo()
{
	file=$(was_get link) || return 0
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
	[ "$(readlink "$file")" != libstonithd.so.56 ] || run rm -f "$file"
	was_drop
}
