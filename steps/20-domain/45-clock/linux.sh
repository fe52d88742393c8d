clock_sources=/etc/chrony/sources.d/bascule.sources
clock_served=/etc/chrony/conf.d/bascule.conf

# The first controller gives the time, also where nobody gives it one; everybody else takes it from there.
clock_find()
{
	dc_find
	clock_gives=no
	while IFS=$bascule_tab read -r clock_name _ clock_fqdn _; do
		[ "$clock_name,$clock_fqdn" != "$node_name,$dc_fqdn" ] || clock_gives=yes
	done <<-EOF
	$nodes
	EOF
	if [ $clock_gives = yes ]; then
		clock_file=$clock_served
		clock_text=$(printf '%s\n' '# Written by bascule (domain/clock).' allow 'local stratum 10')
	else
		clock_file=$clock_sources
		clock_text="server $dc_address iburst prefer"
	fi
}

clock_runs() { systemctl -q is-active chrony; }

# Now, and after a reboot.
clock_follows()
{
	chronyc -n sources | grep -qwF "$dc_address" &&
		grep -Eqrs "^(server|pool)[[:space:]]+($dc_address|${dc_fqdn%%.*}|${dc_fqdn#*.})" /etc/chrony
}

check()
{
	have chronyd || todo no-package || return
	clock_find
	if by_hand && [ $clock_gives = no ]; then
		clock_follows || todo source "$node_name" || return
	elif [ "$(cat $clock_file 2>/dev/null)" != "$clock_text" ]; then
		[ $clock_gives = no ] || todo gives "$node_name" || return
		todo source "$node_name" || return
	fi
	clock_runs || todo stopped "$node_name"
}

# A clock that is a second off is set at chrony's start, which a cluster that runs would not bear.
clock_start()
{
	cluster_daemons
	if [ -n "$daemons" ]; then
		clock_off=$(chronyd -Q -t 8 "server $dc_address iburst" 2>&1 | sed -n 's/.*wrong by -\{0,1\}\([0-9]*\)\..*/\1/p')
		[ "${clock_off:-0}" -eq 0 ] || fail jump "$node_name" "$clock_off" || return
	fi
	systemctl --no-reload enable chrony 2>&1 && systemctl start chrony
}

apply()
{
	clock_find
	file_keep "${clock_file##*/}" $clock_file || return
	printf '%s\n' "$clock_text" | put_file $clock_file 644
	[ $? -ne 2 ] || return 1
	if ! clock_runs; then
		clock_start
	elif [ $clock_gives = yes ]; then
		systemctl restart chrony 2>&1
	else
		chronyc reload sources
	fi
}

undo()
{
	clock_find
	file_back "${clock_file##*/}" $clock_file 644 || return
	was_drop
	! clock_runs || systemctl restart chrony 2>&1
}
