check()
{
	cdrom_find && cdrom_drives || return
	[ -z "$(cdrom_loaded)" ] && [ ! -e "$folder/cd.iso" ] && [ ! -e "$folder/cd.iso.part" ] ||
		todo inserted "$vm_name"
}

apply()
{
	cdrom_find && cdrom_drives || return 1
	while read -r eject_target eject_source; do
		case $eject_source in
		'' | -) continue ;;
		*/cd.iso | */disk.iso) ;;
		*) warn returns "$vm_name" "$eject_source" "$folder/$domain.xml" ;;
		esac
		cdrom_change "$eject_target" --eject </dev/null || return
	done <<-EOF
	$drives
	EOF
	run rm -rf "$folder/cd.iso" "$folder/cd.iso.part" "$folder/cd.iso.run" "$folder/cd.iso.unpack"
}
