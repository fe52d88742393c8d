# Is it mounted here, by the cluster, and is it the disk that was meant?
storage_here()
{
	lun_user
	[ "$user" = "$point" ]
}

# The mount table is read first: crm_mon would slow the node down while it mounts.
storage_up()
{
	storage_node=$node_name
	lun_user
	[ -n "$user" ] && cluster_look || return
	for storage_node in $members; do
		word_in "$fs@$storage_node" "$started" && word_in "$judge@$storage_node" "$started" || return
	done
}

# The disk the cluster was told for this file system, by its lasting name: $storage_device.
storage_told()
{
	cib_find "//primitive[@id='$fs']" && cib_value "$line" device || return
	storage_device=$text
}

# Who reads the disk while the storage machine is away hangs. So does who asks for the file system while another
# node holds a lock: the monitor is given a week. Whether a node has lost the disk alone is told by an agent of its
# own, which never waits for an answer.
storage_patience=604800s

# A probe would inherit that week. Pacemaker does nothing else while it waits for one whose result was lost.
storage_probe=120s

storage_watched()
{
	cib_read || return
	storage_cib=$cib_xml
	cib_patience "$storage_cib" "$fs-monitor" $storage_patience && cib_element "$storage_cib" primitive "$judge" &&
		cib_patience "$storage_cib" "$judge-monitor" 60s
}

# How long a node may be alone without the disk. Those that lose it together notice it some seconds apart.
storage_alone()
{
	storage_wait=$cluster_msgwait
	[ "$storage_wait" -ge 30 ] || storage_wait=30
}

# Whatever the resource is called that mounts this folder: $fs.
storage_as_made()
{
	line=$(cibadmin --query --xpath "//primitive[.//nvpair[@name='directory' and @value='$point']]" 2>/dev/null | head -n 1)
	! xml_get id || fs=$text
}

# Sets $storage_needed to the resources that start after the file system. Returns 1 if there is none.
storage_users()
{
	storage_needed=$(cibadmin --query --xpath "//rsc_order[@first='$fs-clone']" 2>/dev/null |
		sed -n 's/.* then="\([^"]*\)".*/\1/p' | tr '\n' ' ')
	storage_needed=${storage_needed% }
	[ -n "$storage_needed" ]
}

# True if [hypervisor] path has changed since the LUN was mounted. Sets $storage_new to the folder it would get now.
storage_misplaced()
{
	local point="$point" point_table
	case $point in
	"$hypervisor_path" | "$hypervisor_path-$name") return 1 ;;
	*"-$name") point=$hypervisor_path-$name ;;
	*) point=$hypervisor_path ;;
	esac
	point_table || return
	! point_taken "$point" || point=$hypervisor_path-$name
	storage_new=$point
}

# Compares the mounted GFS2 with the LUN. Returns 7 if it can be grown, and 1 if the LUN was shrunk below it.
# Its own bookkeeping takes less than 1 %, and gfs2_grow needs room for a whole resource group.
storage_fits()
{
	# shellcheck disable=SC2046 # GFS2's magic number, the number of blocks and their size
	set -- $(stat -f -c '%t %b %S' "$point" 2>/dev/null)
	[ "${1:-}" = 1161970 ] || return 0
	storage_bytes=$(($2 * $3))
	[ $storage_bytes -le $((lun_size + lun_size / 100 + 1048576)) ] || return 1
	[ $storage_bytes -ge $((lun_size - lun_size / 100 - 67108864)) ] || return 7
}

# Every node sees the new size by now: luns/identity has checked that.
storage_grow()
{
	storage_fits
	[ $? -eq 7 ] || return 0
	run gfs2_grow "$point" 2>&1 || fail not-grown "$lun_name" "$node_name" "$point"
}

check()
{
	cluster_up || obstacle_halted
	cluster_need || return
	lun_need || return
	lun_resources
	! by_hand || { lun_point; storage_as_made; }
	if ! storage_told; then
		[ -z "${task_away:-}" ] || [ "$task_undo" = yes ] ||
			fail node-away "$lun_name" "${task_away% }" || return
		todo no-resource "$lun_name" || return
	fi
	by_hand || lun_point
	[ "$storage_device" -ef "/dev/$disk" ] || fail device "$point" "$storage_device" || return
	by_hand || drained_remark || return
	for storage_node in $members; do
		case $started in
		*" $fs@$storage_node "*) ;;
		*) todo not-mounted "$lun_name" "$storage_node" || return ;;
		esac
	done
	storage_here || todo not-mounted "$lun_name" "$node_name" || return
	! by_hand || return 0
	storage_watched || todo unjudged "$lun_name" || return
	[ "$task_undo" = yes ] || cib_patience "$storage_cib" "$fs-probe" $storage_probe ||
		todo probe "$lun_name" || return
	for storage_node in $members; do
		case $started in
		*" $judge@$storage_node "*) ;;
		*) todo unjudged "$lun_name" || return ;;
		esac
	done
	value lun.point "$point"
	[ "$task_undo" != yes ] || return 0
	storage_fits
	case $? in
	1) fail shrunk "$lun_name" "$storage_bytes" "$lun_size" || return ;;
	7) todo to-grow "$lun_name" "$storage_bytes" "$lun_size" || return ;;
	esac
	storage_misplaced || return 0
	storage_users || todo to-move "$lun_name" "$point" "$storage_new" || return
	warn not-moved "$lun_name" "$point" "$storage_new" "$storage_needed"
}

# One clone for each file system: a second one that joins must not stop what runs on the first. A node that
# has lost the disk dies of it (errors=panic): otherwise it would let go of the file system alone, the
# cluster would take its virtual machines for stopped, and they would run twice.
storage_xml()
{
	storage_alone
	xml_text "$point"
	cat <<-EOF
	<resources><clone id="dlm-clone"><meta_attributes id="dlm-clone-meta">
	<nvpair id="dlm-clone-interleave" name="interleave" value="true"/></meta_attributes>
	<primitive id="dlm" class="ocf" provider="pacemaker" type="controld"><operations>
	<op id="dlm-monitor" name="monitor" interval="60s" timeout="120s" on-fail="fence"/>
	<op id="dlm-start" name="start" interval="0s" timeout="120s"/>
	<op id="dlm-stop" name="stop" interval="0s" timeout="120s" on-fail="fence"/></operations></primitive></clone>
	<clone id="$fs-clone"><meta_attributes id="$fs-clone-meta">
	<nvpair id="$fs-clone-interleave" name="interleave" value="true"/></meta_attributes>
	<primitive id="$fs" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="$fs-attributes">
	<nvpair id="$fs-device" name="device" value="$dev"/>
	<nvpair id="$fs-directory" name="directory" value="$xml"/>
	<nvpair id="$fs-fstype" name="fstype" value="gfs2"/>
	<nvpair id="$fs-options" name="options" value="noatime,errors=panic"/></instance_attributes><operations>
	<op id="$fs-monitor" name="monitor" interval="30s" timeout="$storage_patience" on-fail="fence"/>
	<op id="$fs-probe" name="monitor" interval="0s" timeout="$storage_probe"/>
	<op id="$fs-start" name="start" interval="0s" timeout="120s"/>
	<op id="$fs-stop" name="stop" interval="0s" timeout="120s" on-fail="fence"/></operations></primitive></clone>
	<clone id="$judge-clone"><primitive id="$judge" class="ocf" provider="bascule" type="lun"><instance_attributes id="$judge-attributes">
	<nvpair id="$judge-device" name="device" value="$dev"/>
	<nvpair id="$judge-name" name="name" value="${fs#fs-}"/>
	<nvpair id="$judge-wait" name="wait" value="$storage_wait"/></instance_attributes><operations>
	<op id="$judge-monitor" name="monitor" interval="10s" timeout="60s" on-fail="fence"/>
	<op id="$judge-start" name="start" interval="0s" timeout="60s"/>
	<op id="$judge-stop" name="stop" interval="0s" timeout="60s"/></operations></primitive></clone></resources>
	<constraints><rsc_order id="$fs-after-dlm" first="dlm-clone" then="$fs-clone" kind="Mandatory"/>
	<rsc_colocation id="$fs-with-dlm" rsc="$fs-clone" with-rsc="dlm-clone" score="INFINITY"/></constraints>
	EOF
}

apply()
{
	cluster_up || fail no-cluster "$node_name" || return
	lun_need || return
	lun_resources
	lun_content
	[ "$content_uuid" = "$lun_fsuuid" ] || fail other "$lun_name" "$content" || return
	point_table || fail no-cluster "$node_name" || return
	point_configured || point_new
	storage_new=
	! storage_misplaced || storage_users || point=$storage_new
	! point_taken "$point" || fail taken "$lun_name" "$point" "$REPLY" || return
	storage_told || reservation_off || return
	cib_merge "$(storage_xml)" || fail refused || return
	[ "$point" != "$storage_new" ] || until_true 240 storage_here ||
		fail not-mounted "$lun_name" "$node_name" || return
	until_settled 600 storage_up || fail not-mounted "$lun_name" "$storage_node" || return
	storage_grow
}

# The file system stays as it is; it only leaves the cluster.
undo()
{
	cluster_look || return 0
	lun_point
	! storage_users || fail needed "$storage_needed" || return
	storage_told || return 0
	cib_write crm_resource --resource "$fs-clone" --meta --set-parameter target-role --parameter-value Stopped ||
		return
	until_settled 120 storage_down || fail needed "$fs" || return
	cib_drop "//rsc_order[@id='$fs-after-dlm']" "//rsc_colocation[@id='$fs-with-dlm']" "//clone[@id='$fs-clone']" "//clone[@id='$judge-clone']"
	cibadmin --query --xpath '//primitive[@type="Filesystem"]' >/dev/null 2>&1 ||
		cib_drop '//rsc_order[@first="dlm-clone"]' '//clone[@id="dlm-clone"]'
}

storage_down()
{
	cluster_look || return
	case $started in
	*" $fs@"*) return 1 ;;
	esac
}
