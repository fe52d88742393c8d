readback_evidence() { proof_file "readback-$lun_wwid-$lun_fsuuid"; }

readback_mounted()
{
	lun_user
	case $user in
	/*) first_line "$user/.bascule-proof" && [ "$line" = "$lun_nonce" ] ;;
	*) return 1 ;;
	esac
}

# A running cluster holds it, and this machine is to join: nobody mounts it here before. That the
# head of this very file system or mailbox can be read has to do, until the cluster mounts it.
readback_beside()
{
	[ "$lun_held,$task_undo" = yes, ] && lun_content || return
	[ "$content" != sbd ] || { sbd_header && content_uuid=$sbd_uuid; }
	[ "$content_uuid" = "$lun_fsuuid" ]
}

# A person's proof: each node has left a file with its name, and has let go. Read without a mount.
readback_marks()
{
	lun_user
	[ -z "$user" ] || todo in-use "$lun_name" "$user" || return
	readback_names=$(gfs2_edit -p root "$dev") || fail unreadable "$lun_name" || return
	cluster_nodes
	for readback_node in $nodes_in; do
		printf '%s\n' "$readback_names" | grep -q "[[:space:]]${readback_node}[[:space:]]*\$" ||
			todo no-mark "$lun_name" "$node_name" "$readback_node" || return
	done
}

check()
{
	lun_need || return
	if by_hand && ! cluster_up && lun_content && [ "$content_type" = gfs2 ]; then
		readback_marks
		return
	fi
	readback_evidence
	# Without a word from the first node in this run, evidence for this very file system is enough.
	first_line "$proof" && [ "$line" = "${lun_nonce:-$line}" ] || readback_mounted || readback_beside ||
		todo unread "$lun_name" "$node_name"
}

# The file that the first node left, through a mount without the lock manager: $line.
readback_file()
{
	readback_point=/run/bascule-proof-$lun_wwid
	mkdir -p "$readback_point" || return
	run blockdev --flushbufs "$dev"
	run mount -t gfs2 -o lockproto=lock_nolock,noatime "$dev" "$readback_point" ||
		fail mount "$lun_name" || return
	first_line "$readback_point/.bascule-proof"
	run umount "$readback_point" || fail umount "$lun_name" "$readback_point" || return
	rmdir "$readback_point"
}

apply()
{
	readback_evidence
	lun_need || return
	lun_idle || return
	lun_content || fail unreadable "$lun_name" || return
	if [ "$content" = sbd ]; then
		sbd_header
		line=$sbd_uuid
	else
		[ "$content_uuid" = "$lun_fsuuid" ] || fail other "$lun_name" "$content" || return
		readback_file || return
	fi
	[ "$line" = "$lun_nonce" ] || fail differs "$lun_name" "$line" "$lun_nonce" || return
	mkdir -p "${proof%/*}"
	printf '%s\n' "$line" | put_file "$proof" 644
	[ $? -ne 2 ]
}

undo()
{
	readback_evidence
	rm -f "$proof"
}
