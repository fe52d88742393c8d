# There are never fewer than there once were: whoever made them has left a note.
journals_note() { proof_file "journals-$lun_wwid-$lun_fsuuid"; }

journals_noted()
{
	first_line "$proof" || return
	journals=$line
	[ "$journals" -ge "$cluster_journals" ] 2>/dev/null
}

# How many journals the file system has: $journals. The tool opens the disk for writing, although it
# only reads, so it is not asked without need.
journals_count()
{
	journals_list=$(gfs2_edit -p jindex "$dev" 2>/dev/null) || return
	journals=$(printf '%s\n' "$journals_list" | grep -c '[[:space:]]journal[0-9][0-9]*[[:space:]]*$')
	[ "$journals" -gt 0 ]
}

check()
{
	lun_need || return
	lun_content || fail unreadable "$lun_name" || return
	[ "$content_type,$content_uuid" = "gfs2,$lun_fsuuid" ] || todo other "$lun_name" "$content" || return
	journals_note
	journals_noted || journals_count || fail unreadable "$lun_name" || return
	value lun.journals "$journals"
	[ "$journals" -ge "$cluster_journals" ] || todo few "$lun_name" "$journals" "$cluster_journals"
}

# Sets $journals_size to the size in MiB that mkfs chose for the first journal, but at least 32.
journals_size()
{
	journals_size=$(gfs2_edit -p journal0 field di_size "$dev" 2>/dev/null)
	case $journals_size in
	'' | *[!0-9]*) journals_size=0 ;;
	esac
	journals_size=$((journals_size / 1048576))
	[ $journals_size -ge 32 ] || journals_size=32
}

# Only through a mount can one be added, and who had it mounted before never sees the new one: it could
# not clean up after the node that uses it, and the file system would stand still. So it is mounted here,
# alone and without the lock manager, for this. The tool takes no journal below 32 MiB.
journals_add()
{
	journals_size
	journals_point=/run/bascule-journals-$lun_wwid
	mkdir -p "$journals_point" || return
	run mount -t gfs2 -o lockproto=lock_nolock,noatime "$dev" "$journals_point" || fail mount "$lun_name" || return
	run gfs2_jadd -j $((cluster_journals - journals)) -J "$journals_size" "$journals_point" 2>&1
	journals_code=$?
	run umount "$journals_point" || fail umount "$lun_name" "$journals_point" || return
	rmdir "$journals_point"
	[ $journals_code -eq 0 ] || fail no-room "$lun_name"
}

apply()
{
	lun_need || return
	lun_idle || return
	lun_content
	[ "$content_uuid" = "$lun_fsuuid" ] || fail other "$lun_name" "$content" || return
	journals_count || fail unreadable "$lun_name" || return
	[ "$journals" -ge "$cluster_journals" ] || journals_add || return
	journals_note
	printf '%s\n' "$cluster_journals" | put_file "$proof" 644
	[ $? -ne 2 ]
}
