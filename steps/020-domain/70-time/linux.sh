time_file=/etc/chrony/conf.d/bascule-domain.conf

# Every controller registers its address under the domain's name, so the pool follows added and removed ones.
time_text() { printf '%s\n' '# Written by bascule (domain/time).' "pool $domain_name iburst prefer" 'maxdistance 16'; }

check()
{
	if [ "$task_undo" = yes ]; then
		[ -e $time_file ] || return 7
		return 0
	fi
	file_is $time_file "$(time_text)" || todo source "$node_name" "$domain_name" || return
	chrony_runs || todo stopped "$node_name" || return
	chrony_selected || warn unselected "$node_name" "$domain_name"
}

# chrony reads maxdistance only when it starts.
apply()
{
	! chrony_jumps "$domain_name" || fail jump "$node_name" "$jump" || return
	time_text | put_file $time_file 644
	[ $? -ne 2 ] || return 1
	if chrony_runs; then systemctl restart chrony 2>&1; else chrony_start; fi || return
	chrony_wait
}

undo()
{
	run rm -f $time_file
	cluster_daemons
	[ -n "$daemons" ] || ! chrony_runs || run systemctl restart chrony 2>&1
}
