# What the steps of this chapter share: the guard of the LUNs' files (10-luns/files/guard.py).
guard_program=/usr/local/sbin/bascule-lun-guard

# guard_allows STORE [LUN]
# Fails while the guard holds the target back, or would do so at its start: a target that is made anew without its
# LUNs would give the waiting nodes I/O errors. Also fails if LUN is still served from a file that has lost its
# place. Returns 7 if the files are back, but the target is not yet. STORE may be empty.
guard_allows()
{
	local lines problem served lun file disk mount
	[ -x $guard_program ] || return 0
	lines=$($guard_program state "$target_iqn" "$1") || fail no-file-state "$target_name" || return
	while IFS=$bascule_tab read -r problem served lun file disk mount; do
		case $problem,$served in
		,) ;;
		waiting,*) todo target-held "$target_name" ;;
		*,served) [ "$lun" != "${2:-}" ] || fail file-displaced "$lun" "$file" ;;
		unmounted,*) fail disk-unmounted "$lun" "$file" "$disk" "$mount" ;;
		missing,*) fail file-missing "$lun" "$file" ;;
		replaced,*) fail file-replaced "$lun" "$file" ;;
		*) fail file-unusable "$lun" "$file" ;;
		esac || return
	done <<-EOF
	$lines
	EOF
}
