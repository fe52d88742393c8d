check()
{
	cluster_up || todo no-cluster "$node_name" || return
	quorum_find || return
	quorum_told
	[ "$boxes" = "$named" ] || todo others "$node_name" "$boxes" || return
	quorum_watching "$named" || todo not-watched "$node_name" "$quorum_box"
}

files() { quorum_named && quorum_text "$named" | show_file "$quorum_file"; }

# FOLDER: of a disk in sysfs. Fails the reads that wait for its storage. A disk that works is left alone.
quorum_unblock()
{
	local line
	if first_line "$1/dm/name"; then
		run dmsetup message "$line" 0 fail_if_no_path
	elif first_line "$1/device/state" && [ "$line" = blocked ]; then
		echo 1 >"$1/device/delete"
	fi
}

# SBD stops only when all its watchers have ended, and a watcher only when its last read has.
quorum_release()
{
	for quorum_box in $boxes; do
		! word_in "$quorum_box" "$named" && quorum_disk=$(readlink -e "$quorum_box") || continue
		quorum_unblock "/sys/block/${quorum_disk##*/}" || return
	done
}

# Every node listens at the new mailbox by now: the old one may go, on one node after the other.
apply()
{
	quorum_find || return
	! quorum_untold || fail not-told "$untold" "$node_name" || return
	quorum_release || return
	if [ "$boxes" = "$named" ]; then
		quorum_switch "$named"
	else
		quorum_switch "$named" restart # a device that is away has no watcher to count
	fi
}
