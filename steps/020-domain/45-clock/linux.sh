clock_sources=/etc/chrony/sources.d/bascule.sources
clock_served=/etc/chrony/conf.d/bascule.conf

# The controller serves the networks of the cluster file, and no others.
clock_rules()
{
	while IFS=$bascule_tab read -r _ _ clock_subnet; do
		[ -z "$clock_subnet" ] || text_lines "allow $clock_subnet"
	done <<-EOF
	$networks
	EOF
	text_lines 'local stratum 10'
}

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
		text_of clock_rules
		clock_text="# Written by bascule (domain/clock).$bascule_newline$REPLY"
	else
		clock_file=$clock_sources
		clock_text="server $dc_address iburst prefer"
	fi
}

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
	elif by_hand; then
		grep -qs '^allow' $clock_file || todo gives "$node_name" || return
	elif ! file_is $clock_file "$clock_text"; then
		[ $clock_gives = no ] || todo gives "$node_name" || return
		todo source "$node_name" || return
	fi
	chrony_runs || todo stopped "$node_name" || return
	[ $clock_gives = yes ] || chrony_selected || clock_unselected
}

clock_unselected()
{
	if ports_closed 3 "$dc_address" udp/123; then
		ports_rule "$closed"
		warn closed "$node_name" "$dc_fqdn" "$closed" "$rule"
	else
		warn unselected "$node_name" "$dc_fqdn"
	fi
}

# A restart would let the clock jump, so under a running cluster chrony gets the new rules by command.
clock_serve()
{
	cluster_daemons
	if [ -z "$daemons" ]; then
		run systemctl restart chrony 2>&1
	else
		{ echo 'deny all' && clock_rules; } | run_input chronyc
	fi
}

files() { clock_find && printf '%s\n' "$clock_text" | show_file "$clock_file"; }

apply()
{
	clock_find
	file_keep "${clock_file##*/}" $clock_file || return
	printf '%s\n' "$clock_text" | put_file $clock_file 644
	[ $? -ne 2 ] || return 1
	# The controller is being set up at the same time, and chrony asks again only after a minute.
	[ $clock_gives = yes ] || ports_closed 20 "$dc_address" udp/123
	if ! chrony_runs; then
		! chrony_jumps "$dc_address" || fail jump "$node_name" "$jump" || return
		chrony_start
	elif [ $clock_gives = yes ]; then
		clock_serve
	else
		run chronyc reload sources
	fi || return
	[ $clock_gives = yes ] || chrony_wait
}

undo()
{
	clock_find
	file_back "${clock_file##*/}" $clock_file 644 || return
	was_drop
	! chrony_runs || run systemctl restart chrony 2>&1
}
