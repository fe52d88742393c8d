check()
{
	cpu_vendor=$(reads_once virsh -c qemu:///system domcapabilities 2>/dev/null |
		sed -n 's#.*<vendor>\(.*\)</vendor>.*#\1#p')
	cpu_ranked=$(cpu_models | step_python "$cpu_vendor" 2>/dev/null)
	[ -n "$cpu_ranked" ] || todo none "$node_name" || return
	printf '%s: %s\n' "$node_name" "$cpu_ranked"
	# shellcheck disable=SC2046 # a list
	cpu_all=$(cpu_features_of $(reads_once virsh -c qemu:///system domcapabilities 2>/dev/null | cpu_of_host))
	value node.cpu_features "${cpu_all:--}"
	value node.cpus "$cpu_ranked"
}
