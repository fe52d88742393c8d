# $action_text is the time of the VM's last backup, or 0.

# DOMAIN MOUNT-POINT. A repository that does not answer leaves the backup unknown, and prevents no removal.
contents_backup()
{
	said=$(timeout 60 bascule-backup list "$1" | awk -F '\t' -v time="$action_text" \
		'$2 == time && $8 != "incomplete" { print $1; exit }')
	[ -n "$said" ] && said=$(timeout 120 bascule-backup preview "$1" "$said" "$1" own own "$2") || return 0
	version_backup "$1"
}

check()
{
	cluster_need || return
	! drained_here || { member no && todo not-quorate "$node_name"; } || return
	plain_name "$action_vm" 40
	contents_point=
	for contents_file in "$hypervisor_path/$name"/disk.* "$hypervisor_path"-*/"$name"/disk.*; do
		case ${contents_file%.before*} in
		*.img | *.raw)
			row settings "vm-$name" folder "disk:${contents_file##*/}="
			contents_point=${contents_file%/*/*}
			;;
		esac
	done
	[ "$action_text" = 0 ] || [ -z "$contents_point" ] || contents_backup "$name" "$contents_point"
}
