# Overrides the library. An action may have no pins, so the LUN is known by its mount point alone.
vm_mounted() { mountpoint -q "$point" || todo not-mounted "$point" "$lun_name"; }

check()
{
	lun_point
	plain_name "$vm_name" 40
	vm_owner "$name"
	backup_need || return
	[ -d "$backup_requests/$action_option" ] || todo not-started "$vm_name" || return
	row started "$action_option"
}

# The request goes through a file, because systemd would expand parts of an argument.
apply()
{
	lun_point
	vm_mounted && backup_need || return 1
	mkdir -p "$backup_requests/$action_option" &&
		printf '%s\n' "$backup_domain" "$point/$backup_domain" "$action_option" "$action_text" |
		tr '\t' '\n' >"$backup_requests/$action_option/request" || return
	run systemd-run --quiet --collect --unit="bascule-backup-$action_option" \
		/usr/local/sbin/bascule-backup supervise "$action_option" && row started "$action_option"
}
