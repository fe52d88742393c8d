lazytime_program=/usr/local/lib/bascule/current/bin/lazytime.sh

check()
{
	[ "$task_undo" != yes ] || return 7
	! by_hand && debian_is 12 || return 0
	[ -x $lazytime_program ] || todo eager "$lun_name" "$node_name" || return
	lun_point
	$lazytime_program check "$point" || todo eager "$lun_name" "$node_name"
}

apply()
{
	lun_point
	run /usr/local/lib/bascule/current/bin/lazytime.sh set "$point" 2>&1 ||
		fail not-remounted "$lun_name" "$node_name"
}

# The option ends with the mount.
undo() { return 0; }
