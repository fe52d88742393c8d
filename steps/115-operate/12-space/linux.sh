check()
{
	filter_tell
	! space_read / || row space root / "$space_free_mib" "$space_size_mib"
	[ -d "$target_path" ] || return 0
	space_read "$target_path" || return
	space_holes=$(find -H "$target_path" -maxdepth 1 -type f -name '*.img' -printf '%s %b\n' |
		awk '$1 > $2 * 512 { bytes += $1 - $2 * 512 } END { printf "%d", bytes / 1048576 }')
	row space backing "$target_path" "$space_free_mib" "$space_size_mib" "$space_holes"
}
