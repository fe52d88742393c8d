check()
{
	cluster_need || return
	lun_named "$lun_name" || todo no-lun "$lun_name" || return
	point=$(lsblk -nlo MOUNTPOINT "$dev" | grep -m 1 .)
	cib_resolve || return
	if ! cib_setting - mount "$point"; then
		# Logical volumes that VMs use as disks need no file system.
		[ -z "$point" ] && ! printf '%s\n' "$cib_rows" | cut -f 2 | grep -qx mount || warn one-node "$lun_name"
		return 0
	fi
	found_fs=$text
	if ! cib_setting "$found_fs" parent clone; then
		warn one-node "$lun_name"
		return 0
	fi
	value lun.point "$point"
	! findmnt -n -t gfs2 -o OPTIONS "$point" | grep -qv errors=panic || warn withdraws "$point"
	cib_setting "$found_fs" monitor timeout || return 0
	text=${text:-20s}
	! cib_seconds "$text" || [ "$REPLY" -ge 10000 ] || warn impatient "$point" "$text"
}
