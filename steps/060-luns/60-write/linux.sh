write_evidence() { proof_file "write-$lun_wwid-$lun_fsuuid"; }

# Once the cluster has the file system mounted here, the file can simply be read.
write_mounted()
{
	lun_user
	case $user in
	/*) first_line "$user/.bascule-proof" ;;
	*) return 1 ;;
	esac
}

# True if the cluster has it mounted on another node: the first node of the file may be one that has yet to join.
write_served() { [ "${lun_served:-none}" = "$lun_fsuuid" ]; }

check()
{
	lun_need || return
	lun_user
	case $user in
	/*) value lun.held yes ;;
	*) if write_served; then value lun.held yes; else value lun.held no; fi ;;
	esac
	write_evidence
	if first_line "$proof" || write_mounted; then
		value lun.nonce "$line"
	else
		[ "$task_undo" != yes ] && write_served || todo unwritten "$lun_name"
	fi
}

write_away()
{
	run umount "$write_point"
	write_code=$?
	rmdir "$write_point"
	return $write_code
}

# The file system is mounted without its lock manager: on one machine at a time, or it is lost.
apply()
{
	write_evidence
	lun_need || return
	lun_idle || return
	lun_content || return
	[ "$content_uuid" = "$lun_fsuuid" ] || fail other "$lun_name" "$content" || return
	write_point=/run/bascule-proof-$lun_wwid
	mkdir -p "$write_point" "${proof%/*}" || return
	run mount -t gfs2 -o lockproto=lock_nolock,noatime "$dev" "$write_point" || fail mount "$lun_name" || return
	printf '%s\n' "$task_nonce" >"$write_point/.bascule-proof" && sync -f "$write_point/.bascule-proof"
	write_done=$?
	write_away || fail umount "$lun_name" "$write_point" || return
	[ $write_done -eq 0 ] || fail write "$lun_name" || return
	printf '%s\n' "$task_nonce" | put_file "$proof" 644
	[ $? -ne 2 ] || return 1
	value lun.nonce "$task_nonce"
}

undo()
{
	write_evidence
	rm -f "$proof"
}
