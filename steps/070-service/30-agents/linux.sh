agents_home=/usr/local/lib/bascule
agents_libvirt_hook=/etc/libvirt/hooks/qemu.d/bascule

# Sets $agents_ours to the level of steps/node, and $agents_theirs to that of the folder on this node.
agents_levels()
{
	step_text node/LEVEL
	agents_ours=$REPLY
	first_line $agents_home/current/LEVEL
	agents_theirs=${line:-0}
}

# Any change to the text of a file, even to a comment, is a change on every node.
# shellcheck disable=SC2086 # a list
agents_are_current()
{
	local file names
	step_text node/
	names=$REPLY
	for file in $names; do
		[ -x "$agents_home/current/$file" ] || return
	done
	[ "$(cd $agents_home/current && cat $names)" = "$(for file in $names; do step_file "node/$file"; done)" ]
}

check()
{
	agents_levels
	program_level
	if [ "$level" -gt "$agents_ours" ]; then
		warn newer "$node_name" "$level" "$agents_ours"
	elif [ "$task_undo" = yes ] && [ -e /usr/lib/ocf/resource.d/bascule ]; then
		return 0
	elif [ "$level" != "$agents_ours" ] || ! agents_are_current ||
		! cmp -s $agents_home/current/hooks/libvirt.sh $agents_libvirt_hook; then
		todo missing "$node_name"
	fi
}

files()
{
	[ "$agents_theirs" -le "$agents_ours" ] || return 0
	step_text node/
	for agents_file in $REPLY; do
		step_file "node/$agents_file" | show_file "$agents_home/current/$agents_file"
	done
}

# A newer folder that has lost a link only gets that back.
apply()
{
	agents_levels
	if [ "$agents_theirs" -gt "$agents_ours" ] || { [ -s $agents_home/current/FILES ] && agents_are_current; }; then
		run $agents_home/current/bin/install.sh
		return
	fi
	rm -rf $agents_home/new
	step_text node/
	for agents_file in $REPLY; do
		step_file "node/$agents_file" | put_file "$agents_home/new/$agents_file" 755 || return 1
	done
	run $agents_home/new/bin/install.sh
}

undo()
{
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
	run rm -rf $agents_libvirt_hook /usr/lib/ocf/resource.d/bascule /usr/local/sbin/bascule-job \
		/usr/local/sbin/bascule-catch-up /usr/local/sbin/bascule-backup $agents_home
}
