check()
{
	cib_resolve "$vm_resource" || return
	cib_setting "$vm_resource" param config || todo no-definition "$vm_name" "$node_name" || return
	file=$text
	[ ! -e "/etc/libvirt/qemu/autostart/$vm_name.xml" ] || todo autostart "$vm_name" "$node_name" || return
	if [ ! -r "$file" ]; then
		# The cluster mounts that file system here before it starts the VM.
		recovery_mount "$file" && ! mountpoint -q "$REPLY" ||
			todo no-definition "$vm_name" "$node_name" || return
		warn resting "$vm_name" "$node_name" "$REPLY"
		return 0
	fi
	! word_in "$(findmnt -n -o FSTYPE -T "$file")" 'gfs2 ocfs2 nfs nfs4' || warn shared "$vm_name" "$node_name"
	! vm_fact_of "$file" cpu-mode || [ "$REPLY" != host-passthrough ] || warn host-cpu "$vm_name"
	recovery_disks "$file"
	[ -z "$disks_local" ] || warn disk-not-shared "$vm_name" "$disks_local"
	[ -z "$disks_missing" ] || todo no-disk "$vm_name" "$node_name" "$disks_missing" || return
	! vm_lacks "$file" || todo lacks "$vm_name" "$node_name" "$lacks"
}
