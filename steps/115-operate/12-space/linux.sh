# Prints what the guard of target/luns finds wrong with the LUNs' files. Returns 1 if their folder is not to be read.
space_lun_files()
{
	local lines problem served lun file disk mount
	[ -x /usr/local/sbin/bascule-lun-guard ] || return 0
	if ! lines=$(/usr/local/sbin/bascule-lun-guard state "$target_iqn"); then
		row lunfile unknown - - - - - "$target_name"
		return 0
	fi
	[ -n "$lines" ] || return 0
	while IFS=$bascule_tab read -r problem served lun file disk mount; do
		row lunfile "$problem" "$served" "$lun" "$file" "$disk" "$mount" "$target_name"
	done <<-EOF
	$lines
	EOF
	return 1
}

space_is_served()
{
	set -- "$(printf %s "${target_iqn:-}" | tr '[:upper:]' '[:lower:]')"
	[ -d "/sys/kernel/config/target/iscsi/$1" ]
}

check()
{
	filter_tell
	! space_read / || row space root / "$space_free_mib" "$space_size_mib"
	space_is_served || row unserved "${target_name:-}"
	space_lun_files && [ -d "$target_path" ] || return 0
	space_read "$target_path" || return
	space_holes=$(find -H "$target_path" -maxdepth 1 -type f -name '*.img' -printf '%s %b\n' |
		awk '$1 > $2 * 512 { bytes += $1 - $2 * 512 } END { printf "%d", bytes / 1048576 }')
	row space backing "$target_path" "$space_free_mib" "$space_size_mib" "$space_holes"
}
