check()
{
	cib_find "//primitive[@id='$vm_resource']" && cib_value "$line" config && [ -r "$text" ] ||
		todo no-definition "$vm_name" "$node_name" || return
	file=$text
	! word_in "$(findmnt -n -o FSTYPE -T "$file")" 'gfs2 ocfs2 nfs nfs4' || warn shared "$vm_name" "$node_name"
	! grep -q 'mode=.host-passthrough' "$file" || warn host-cpu "$vm_name"
	[ ! -e "/etc/libvirt/qemu/autostart/$vm_name.xml" ] || todo autostart "$vm_name" "$node_name" || return
	! vm_lacks "$file" || todo lacks "$vm_name" "$node_name" "$lacks"
}
