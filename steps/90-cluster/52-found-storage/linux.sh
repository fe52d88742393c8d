check()
{
	cluster_need || return
	lun_named "$lun_name" || todo no-lun "$lun_name" || return
	point=$(lsblk -nlo MOUNTPOINT "$dev" | grep -m 1 .)
	found_fs="//clone//primitive[.//nvpair[@name='directory' and (@value='$point' or @value='$point/')]]"
	if ! cib_find "$found_fs"; then
		warn one-node "$lun_name"
		return 0
	fi
	value lun.point "$point"
	! findmnt -n -t gfs2 -o OPTIONS "$point" | grep -qv errors=panic || warn withdraws "$point"
	cib_find "$found_fs//op[@name='monitor']" || return 0
	xml_get timeout || text=20s
	[ ${#text} -gt 5 ] || warn impatient "$point" "$text"
}
