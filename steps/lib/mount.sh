# Where the cluster mounts a LUN.
# shellcheck shell=dash

# lun_resources
# Sets $name, $fs and $judge as lun_point does, without asking Pacemaker.
lun_resources()
{
	plain_name "$lun_name" 30
	fs=fs-$name
	judge=lun-$name
}

# lun_point
# Reads $lun_name, $luns and $hypervisor_path. Sets $point (the mount point), $name (see plain_name), $fs (the
# id of the file system resource) and $judge (the id of the resource that monitors the LUN). A LUN that the
# cluster has keeps its mount point. The order of $luns does not matter.
lun_point()
{
	local line REPLY point_table
	lun_resources
	point_mounted && return
	point_table
	point_configured || point_new
}

# mount_table
# Sets $mount_rows to one line "MAJOR:MINOR FOLDER" for each mount of a block device on this node.
mount_table()
{
	local mount_device mount_folder mount_rest
	! reads_recall mount_table || return 0
	mount_rows=
	while read -r _ _ mount_device _ mount_folder mount_rest; do
		case $mount_device,$mount_rest in
		0:*' - '*' /dev/'*) mount_source "${mount_rest#* - * }" ;;
		esac
		[ "${mount_device%:*}" = 0 ] || mount_rows="$mount_rows$mount_device $mount_folder$bascule_newline"
	done </proc/self/mountinfo
	reads_keep mount_table mount_rows
}

# mount_source FIELDS
# Part of mount_table. A file system such as btrfs has a device number of its own, so this sets $mount_device to that of
# its source, which is the first field.
mount_source()
{
	local source_dir line
	for source_dir in /sys/block/* /sys/block/*/*[0-9]; do
		[ "${1%% *}" -ef "/dev/${source_dir##*/}" ] || continue
		! first_line "$source_dir/dev" || mount_device=$line
	done
}

# point_mounted
# Sets $point if this node has the GFS2 file system $name mounted at one of the two folders that a LUN can get.
# Returns 1 otherwise. It needs no fork and does not touch the disk.
point_mounted()
{
	local point_id point_device mount_rows
	for point_id in /sys/fs/gfs2/*:"$name"/id; do
		first_line "$point_id" || continue
		mount_table
		while read -r point_device point; do
			case $point_device,$point in
			"$line,$hypervisor_path" | "$line,$hypervisor_path-$name") return 0 ;;
			esac
		done <<-EOF
		$mount_rows
		EOF
	done
	return 1
}

# point_table
# Sets $point_table to one line for each Filesystem resource: its id, a space and its mount point. If Pacemaker
# does not answer, the copy of the CIB on this node's disk is read. Returns 1 if neither can be read.
point_table()
{
	local point_xml point_xpath point_id point_file
	point_table=
	point_id=
	point_file=/var/lib/pacemaker/cib/cib.xml
	point_xpath="//primitive[@type='Filesystem']"
	point_xml=$(cibadmin --query --xpath "$point_xpath" 2>/dev/null)
	case $? in
	0) ;;
	105) return 0 ;; # there is none
	*)
		[ -s $point_file ] || return 1
		point_xml=$(CIB_file=$point_file cibadmin --query --xpath "$point_xpath" 2>/dev/null) || return 1
		;;
	esac
	while read -r line; do
		case $line in
		'<primitive '*) xml_attribute "$line" id && point_id=$REPLY ;;
		'<nvpair'*' name="directory"'*)
			xml_attribute "$line" value || continue
			case $REPLY in
			*\&*) REPLY=$(printf %s "$REPLY" |
				sed -e 's/&lt;/</g; s/&gt;/>/g; s/&quot;/"/g' -e "s/&apos;/'/g" -e 's/&amp;/\&/g') ;;
			esac
			point_table="$point_table$point_id $REPLY
"
			;;
		esac
	done <<-EOF
	$point_xml
	EOF
}

# point_configured
# Sets $point to the mount point of $fs in $point_table. Returns 1 if the cluster has no such resource.
point_configured()
{
	local point_id
	while read -r point_id point; do
		[ "$point_id" != "$fs" ] || return 0
	done <<-EOF
	$point_table
	EOF
	return 1
}

# point_taken FOLDER
# True if a resource of $point_table other than $fs mounts that folder. Sets $REPLY to its id.
point_taken()
{
	local point_folder
	while read -r REPLY point_folder; do
		[ "$REPLY" = "$fs" ] || [ "$point_folder" != "$1" ] || return 0
	done <<-EOF
	$point_table
	EOF
	return 1
}

# point_new
# Sets $point for a LUN that has no mount point yet. The VM LUN with the lowest number (of several, the first by
# name) gets $hypervisor_path if that is free. Any other gets $hypervisor_path-$name. Reads $luns and $point_table.
point_new()
{
	local point_lun point_number point_use point_state point_best point_least
	point_best=
	point_least=
	while IFS=$bascule_tab read -r point_lun _ point_number point_use _ _ _ point_state _; do
		[ "$point_use,${point_state:-present}" = vm,present ] || continue
		if [ -n "$point_best" ]; then
			[ "$point_number" -le "$point_least" ] || continue
			[ "$point_number" -lt "$point_least" ] || [ "$point_lun" \< "$point_best" ] || continue
		fi
		point_best=$point_lun
		point_least=$point_number
	done <<-EOF
	$luns
	EOF
	point=$hypervisor_path-$name
	[ "$point_best" != "$lun_name" ] || { ! by_hand && point_taken "$hypervisor_path"; } || point=$hypervisor_path
}

# vm_mounted
# Calls lun_need, then returns 7 with a reason unless the LUN is mounted at $point. Without the mount, files
# would be written to the node's own disk. Sets $user.
vm_mounted()
{
	lun_need || return
	lun_user
	[ "$user" = "$point" ] || todo not-mounted "$point" "$lun_name"
}
