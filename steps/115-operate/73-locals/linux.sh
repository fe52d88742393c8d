# Prints the lines of $action_moves for the guests outside the cluster that still run here.
locals_confirmed()
{
	node_ask "$node_name" "${guest_prelude}domains" &&
		printf %s "$said" | sed "s/.*/guest:&\tstop\t$node_name\t-/" |
		if node_was_slow "$node_name"; then cat; else grep -xF -e "$action_moves"; fi
}

check() { [ -z "$(locals_confirmed)" ] || todo running "$node_name"; }

apply()
{
	cib_rows=
	guests_shut_down "$(locals_confirmed)" "${action_text:-$guest_seconds}" force
}
