found_waits()
{
	if first_line "/sys/block/$disk/dm/name"; then
		dmsetup table "$line" | grep -q queue_if_no_path || warn gives-up "$lun_name" 'no_path_retry queue'
	else
		grep -qsx off "/sys/block/$disk"/device/../../iscsi_session/*/recovery_tmo ||
			warn gives-up "$lun_name" 'node.session.timeo.replacement_timeout = -1'
	fi
}

found_lasting()
{
	grep -Erqs '^node\.(conn\[0\]\.)?startup = (automatic|onboot)' \
		"/etc/iscsi/nodes/$path_iqn" "/var/lib/iscsi/nodes/$path_iqn"
}

check()
{
	lun_named "$lun_name" || todo absent "$lun_name" "$node_name" || return
	[ "$paths" -eq 1 ] || fail two-paths "$lun_name" "$paths" || return
	value lun.wwid "$lun_wwid"
	path_each "$target_name" found_lasting || warn not-lasting "$lun_name" "$node_name"
	[ "$lun_use" = quorum ] || found_waits
}
