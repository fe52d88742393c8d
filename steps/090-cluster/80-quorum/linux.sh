check()
{
	cluster_up || todo no-cluster "$node_name" || return
	quorum_find || return
	quorum_told
	[ "$boxes" = "$named" ] || todo others "$node_name" "$boxes" || return
	quorum_watching "$named" || todo not-watched "$node_name" "$quorum_box"
}

files() { quorum_named && quorum_text "$named" | show_file "$quorum_file"; }

# Every node listens at the new mailbox by now: the old one may go, on one node after the other.
apply()
{
	quorum_find || return
	! quorum_untold || fail not-told "$untold" "$node_name" || return
	quorum_switch "$named"
}
