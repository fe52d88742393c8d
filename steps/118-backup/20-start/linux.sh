# Overrides the library. An action may have no pins, so the LUN is known by its mount point alone.
vm_mounted() { mountpoint -q "$point" || todo not-mounted "$point" "$lun_name"; }

check()
{
	lun_point
	plain_name "$vm_name" 40
	start_domain=$name
	vm_owner "$name"
	[ -s "$backup_settings/vms/$start_domain" ] || fail not-installed "$node_name" || return
	backup_need && backup_is_started
}

apply()
{
	lun_point
	vm_mounted || return 1
	plain_name "$vm_name" 40
	backup_start "$name" "$point/$name" "$action_text"
}
