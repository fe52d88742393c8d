# Sets $memory_list to the memory in bytes of each VM of the cluster file that runs on this node, and
# $memory_stopped to that of each one that `bascule stop`, a clone or a restore has left off.
memory_running()
{
	vm_processes
	memory_list='' memory_stopped=''
	while IFS=$bascule_tab read -r memory_vm memory_want _ _ memory_state; do
		[ "${memory_state:-}" = present ] || continue
		plain_name "$memory_vm" 40
		case $vm_guests in
		*"guest=$name,"* | *"guest=$memory_vm,"*) memory_list="$memory_list${memory_list:+ }$memory_want" ;;
		*)
			! stopped_on_purpose "vm-$name" ||
				memory_stopped="$memory_stopped${memory_stopped:+ }$memory_want"
			;;
		esac
	done <<-EOF
	$vms
	EOF
}

check()
{
	memory_here || return
	value node.memory $((memory_kib * 1024))
	memory_running
	value node.running "${memory_list:--}"
	value node.stopped "${memory_stopped:--}"
	printf '%s: %s MiB for virtual machines\n' "$node_name" $((memory_kib / 1024))
	memory_share
	[ "$share_mib" -gt $((memory_kib / 1024)) ] || [ $((share_mib + overhead_mib)) -le $((memory_kib / 1024)) ] ||
		warn overhead "$node_name" "$share_mib" "$overhead_mib" $((memory_kib / 1024))
	while IFS=$bascule_tab read -r memory_vm memory_want _ _ memory_state; do
		[ "${memory_state:-}" = present ] || continue
		[ $((memory_want / 1024)) -le "$memory_kib" ] || todo too-large "$memory_vm" \
			$((memory_want / 1048576)) "$node_name" $((memory_kib / 1024)) || return
	done <<-EOF
	$vms
	EOF
}
