tunnel_settings=/etc/bascule/tunnel
tunnel_program=/usr/local/sbin/bascule-tunnel
tunnel_unit=/etc/systemd/system/bascule-tunnel.service

tunnel_text()
{
	cluster_links
	node_link "$node_name" "${link_uses% *}"
	text_lines "$link $cluster_fallback"
	cluster_nodes
	for tunnel_peer in $nodes_in; do
		[ "$tunnel_peer" != "$node_name" ] && node_link "$tunnel_peer" "${link_uses% *}" || continue
		tunnel_line=$link
		node_link "$tunnel_peer" "${link_uses#* }" || continue
		case $link in *:*) link=[$link] ;; esac
		text_lines "$tunnel_line $link"
	done
}

check()
{
	if [ "$task_undo" = yes ]; then
		[ -e $tunnel_unit ] || todo no-tunnel "$node_name"
	elif [ -z "$cluster_fallback" ]; then
		[ ! -e $tunnel_unit ] || todo unwanted "$node_name"
	else
		file_matches $tunnel_settings tunnel_text &&
			step_text tunnel.sh && [ "$(cat $tunnel_program 2>/dev/null)" = "$REPLY" ] &&
			step_text tunnel.service && [ "$(cat $tunnel_unit 2>/dev/null)" = "$REPLY" ] &&
			[ -L /etc/systemd/system/multi-user.target.wants/bascule-tunnel.service ] &&
			systemctl -q is-active bascule-tunnel || todo no-tunnel "$node_name"
	fi
}

files()
{
	[ -n "$cluster_fallback" ] || return 0
	tunnel_text | show_file $tunnel_settings
	step_file tunnel.sh | show_file $tunnel_program
	step_file tunnel.service | show_file $tunnel_unit
}

apply()
{
	if [ -z "$cluster_fallback" ]; then
		undo
		return
	fi
	# It removes its routes by the settings with which it started.
	[ ! -e $tunnel_unit ] || run systemctl stop bascule-tunnel
	tunnel_text | put_file $tunnel_settings 644
	[ $? -ne 2 ] || return 1
	step_file tunnel.sh | put_file $tunnel_program 755
	[ $? -ne 2 ] || return 1
	step_file tunnel.service | put_file $tunnel_unit 644
	[ $? -ne 2 ] || return 1
	run systemctl -q enable --now bascule-tunnel || fail not-started "$node_name"
}

undo()
{
	[ -e $tunnel_unit ] || return 0
	tunnel_cut_off
	[ -z "$cut_off" ] || fail in-use "$node_name" || return
	run systemctl -q disable --now bascule-tunnel && run rm -f $tunnel_unit $tunnel_program $tunnel_settings
}
