resume_noted() { cib_find "//node[@uname='$action_node']//nvpair[@name='$drained_attribute']"; }

# RESOURCE NODE. A VM that moves by itself, or would leave again, gets no constraint.
resume_try()
{
	! trial_moves_vm "$1" || return 0
	resume_pins="$resume_pins$(pin_xml "bascule-move-${1#vm-}" "$1" "$2")"
}

resume_whatif()
{
	trial_begin && trial_write crm_attribute --type nodes --node "$action_node" --name standby --delete || return
	sed -i '/<nvpair id="status-[^"]*-standby"/d' "$trial_dir/cib.xml"
	trial_run || return
	trial_tell
	resume_pins=
	moves_each live resume_try
	[ -n "$resume_pins" ] || return 0
	trial_write cibadmin --modify --allow-create --scope configuration \
		--xml-text "<configuration><constraints>$resume_pins</constraints></configuration>" &&
		trial_run || return
	trial_tell
}

check()
{
	cluster_need || return
	standby_is "$action_node" || resume_noted || return 0
	[ "$action_whatif" != yes ] || resume_whatif || return
	todo drained "$action_node"
}

# True once the node has mounted every file system that another node has. A VM that is sent there earlier is
# restarted instead of migrated.
resume_mounted()
{
	cluster_look && ! standby_is "$action_node" || return
	for resume_fs in $resume_shared; do
		resource_where "$resume_fs" || continue
		word_in "$action_node" "$where" || return
	done
	case $cluster_xml in
	*' pending="Starting"'*) return 1 ;;
	esac
}

resume_move() { [ "$2" != "$action_node" ] || move_vm "$1" "$2"; }

resume_settled() { cluster_look && moves_each live moved_settled; }

apply()
{
	logger -t bascule "resume $action_node" 2>/dev/null # for `bascule why`
	resume_shared=$(cibadmin --query --xpath '//clone//primitive[@type="Filesystem"]' 2>/dev/null |
		sed -n 's/.*<primitive.* id="\([^"]*\)".*/\1/p')
	standby_end "$action_node" || return
	! cib_find "//node_state[@uname='$action_node']//nvpair[@name='standby']" ||
		cib_write crm_attribute --node "$action_node" --name standby --lifetime reboot --delete || return
	until_settled 400 resume_mounted || fail no-mount "$action_node" || return
	moves_each live resume_move || return
	cib_write crm_attribute --type nodes --node "$action_node" --name "$drained_attribute" --delete >/dev/null ||
		return
	until_moved resume_settled && moves_each live moved_live
}
