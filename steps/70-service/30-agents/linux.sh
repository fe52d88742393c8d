agents_folder=/usr/lib/ocf/resource.d/bascule

# The OCF agents in files/. Any change to their text, even to a comment, is a change on every node.
agents_all='lun vm'

check()
{
	for agents_one in $agents_all; do
		step_text "$agents_one.sh"
		[ -x "$agents_folder/$agents_one" ] && [ "$(cat "$agents_folder/$agents_one")" = "$REPLY" ] ||
			todo missing "$agents_one" "$node_name" || return
	done
}

files()
{
	for agents_one in $agents_all; do
		step_file "$agents_one.sh" | show_file "$agents_folder/$agents_one"
	done
}

# Each takes the place of the one before at once: the cluster may call it at any moment.
apply()
{
	for agents_one in $agents_all; do
		step_file "$agents_one.sh" | put_file "$agents_folder/$agents_one" 755
		[ $? -ne 2 ] || return 1
	done
}

undo()
{
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
	run rm -rf "$agents_folder"
}
