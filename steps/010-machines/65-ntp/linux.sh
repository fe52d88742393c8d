ntp_file=/etc/chrony/sources.d/bascule-site.sources

# Installing chrony removes systemd-timesyncd or ntpsec, but leaves their configuration. Debian's pool is in
# chrony's own. In timesyncd's files, an empty NTP= drops the servers before it.
ntp_found()
{
	local conf
	set --
	for conf in /etc/systemd/timesyncd.conf /etc/systemd/timesyncd.conf.d/*.conf /etc/ntpsec/ntp.conf \
		/etc/ntp.conf; do
		[ ! -f "$conf" ] || set -- "$@" "$conf"
	done
	[ $# -eq 0 ] || awk '
		function keep(host) {
			if (host ~ /debian[.]pool[.]ntp[.]org$|^127[.]127[.]/) return
			if (host ~ /^[A-Za-z0-9:][A-Za-z0-9.:-]*$/) hosts = hosts " " host
		}
		sub(/^[ \t]*NTP[ \t]*=/, "") { if (!NF) hosts = ""; for (i = 1; i <= NF; i++) keep($i); next }
		$1 == "server" || $1 == "pool" { keep($2 ~ /^-/ ? $3 : $2) }
		END { print substr(hosts, 2) }' "$@"
}

# Sets $servers, and $ntp_text to the file that names them.
ntp_wanted()
{
	servers=${cluster_ntp:-$(ntp_found)}
	ntp_text=
	# shellcheck disable=SC2086 # a list of hosts
	[ -z "$servers" ] ||
		ntp_text=$(echo '# Written by bascule (machines/ntp).' && printf 'server %s iburst prefer\n' $servers)
}

ntp_written() { file_is $ntp_file "$ntp_text"; }

# With a domain, domain/clock starts chrony and checks the members. A controller without a source still keeps the
# cluster's clocks together, so that is a warning only if the site has named servers.
check()
{
	if [ "$task_undo" = yes ]; then
		[ -e $ntp_file ] || return 7
		return 0
	fi
	have chronyd || todo no-package || return
	ntp_wanted
	ntp_written || todo servers "$node_name" || return
	if [ -z "$domain_dc" ]; then
		chrony_runs || todo stopped "$node_name" || return
		chrony_selected || warn unselected "$node_name"
	elif [ "$node_dc" = first ] && chrony_runs && ! chrony_selected; then
		if [ -n "$servers" ]; then warn unselected "$node_name"; else hint own-clock "$node_name"; fi
	fi
}

files()
{
	ntp_wanted
	{ [ -z "$ntp_text" ] || printf '%s\n' "$ntp_text"; } | show_file $ntp_file
}

apply()
{
	ntp_wanted
	# shellcheck disable=SC2086 # a list of hosts
	! chrony_jumps ${servers:-2.debian.pool.ntp.org} || fail jump "$node_name" "$jump" || return
	if [ -z "$ntp_text" ]; then
		run rm -f $ntp_file
	else
		printf '%s\n' "$ntp_text" | put_file $ntp_file 644
		[ $? -ne 2 ] || return 1
		[ -n "$cluster_ntp" ] || hint carried "$node_name" "$servers"
	fi
	if chrony_runs; then
		run chronyc reload sources || return
	elif [ -z "$domain_dc" ]; then
		chrony_start || return
	else
		return 0
	fi
	chrony_wait
}

undo()
{
	run rm -f $ntp_file
	! chrony_runs || run chronyc reload sources
}
