agents_folder=/usr/lib/ocf/resource.d/bascule
agents_job=/usr/local/sbin/bascule-job
agents_catch_up=/usr/local/sbin/bascule-catch-up
agents_hook_folder=/usr/local/lib/bascule/vm.d

# The programs in files/. Any change to their text, even to a comment, is a change on every node.
agents_hooks='10-vlan 15-snapshot 20-tpm'
agents_all="job catch-up $agents_hooks lun vm"

# Sets $agents_path to the place of $agents_one.
agents_place()
{
	case $agents_one in
	job) agents_path=$agents_job ;;
	catch-up) agents_path=$agents_catch_up ;;
	lun | vm) agents_path=$agents_folder/$agents_one ;;
	*) agents_path=$agents_hook_folder/$agents_one ;;
	esac
}

check()
{
	for agents_one in $agents_all; do
		agents_place
		step_text "$agents_one.sh"
		[ -x "$agents_path" ] && [ "$(cat "$agents_path")" = "$REPLY" ] ||
			todo missing "${agents_path##*/}" "$node_name" || return
	done
}

files()
{
	for agents_one in $agents_all; do
		agents_place
		step_file "$agents_one.sh" | show_file "$agents_path"
	done
}

# Each takes the place of the one before at once: the cluster may call it at any moment.
apply()
{
	for agents_one in $agents_all; do
		agents_place
		step_file "$agents_one.sh" | put_file "$agents_path" 755
		[ $? -ne 2 ] || return 1
	done
}

undo()
{
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
	run rm -rf "$agents_folder" "$agents_job" "$agents_catch_up" "$agents_hook_folder" /usr/local/lib/bascule/jobs
}
