check()
{
	cpu_ranked=$(cpu_models | step_python 2>/dev/null)
	[ -n "$cpu_ranked" ] || todo none "$node_name" || return
	printf '%s: %s\n' "$node_name" "$cpu_ranked"
	value node.cpus "$cpu_ranked"
}
