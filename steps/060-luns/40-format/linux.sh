# The record of what this program made, kept where it was made: WWID -> file system UUID.
format_record() { proof_file "made-$lun_wwid"; }

# gfs2's own names are short and plain: $table = CLUSTER:LUN.
format_table()
{
	plain_name "$cluster_name" 32
	table=$name
	plain_name "$lun_name" 30
	table=$table:$name
}

# What is on the LUN: $found = wanted, renamed (ours under another cluster's name), begun (a format
# of ours that was cut short), empty or foreign.
format_look()
{
	lun_content || fail unreadable "$lun_name" || return
	format_record
	first_line "$proof"
	format_made=${lun_fsuuid:-${lun_served:-$line}}
	found=foreign
	! by_hand || format_made=$content_uuid
	if [ "$content_type" = gfs2 ] && [ -n "$content_uuid" ] && [ "$content_uuid" = "$format_made" ]; then
		found=wanted
		[ "$content_label" = "$table" ] || found=renamed
		value lun.fsuuid "$content_uuid"
	elif [ "$content" = empty ]; then
		found=empty
	elif [ "$content" = unknown ] && [ -e "$proof.begun" ] && [ "$line" = "$format_made" ]; then
		found=begun
	fi
	case $found in
	empty) value lun.content empty ;;
	foreign) value lun.content "foreign:$content" ;;
	*) value lun.content own ;;
	esac
}

check()
{
	lun_need || return
	format_table
	format_look || return
	# What leaves is only let go of: its data stay.
	[ "$lun_state" != leaving ] || todo given-up "$lun_name" || return
	case $found in
	wanted) ;;
	foreign) todo foreign "$lun_name" "$content" ;;
	empty) todo empty "$lun_name" ;;
	begun) todo begun "$lun_name" ;;
	renamed) todo renamed "$lun_name" "$content_label" "$table" ;;
	esac
}

format_make()
{
	blkid -p "$dev" | was signature
	[ "$found" = empty ] || run wipefs -q -a "$dev" || return
	[ "$found" != foreign ] || warn erased "$lun_name" "$lun_wwid" "$content"
	read -r format_uuid </proc/sys/kernel/random/uuid
	mkdir -p "${proof%/*}" && : >"$proof.begun" || return
	printf '%s\n' "$format_uuid" | put_file "$proof" 644
	sync "$proof"
	# Two for nodes to come: none can be added while the cluster has it mounted (luns/journals).
	format_journals=$((cluster_journals + 2))
	run mkfs.gfs2 -q -O -K -p lock_dlm -t "$table" -j $format_journals -U "$format_uuid" "$dev" ||
		fail mkfs "$lun_name" || return
	rm -f "$proof.begun"
	printf '%s\n' $format_journals >"${proof%/*}/journals-$lun_wwid-$format_uuid"
	value lun.fsuuid "$format_uuid"
}

apply()
{
	lun_need && lun_check_name || return
	lun_idle || return
	format_table
	format_look || return
	case $found in
	wanted) return ;;
	renamed)
		lun_drop_keys
		run tunegfs2 -o locktable="$table" "$dev"
		return
		;;
	foreign) [ "$run_confirmed" = yes ] || fail foreign "$lun_name" "$content" || return ;;
	esac
	lun_drop_keys
	format_make || return
	run udevadm trigger "/sys/block/$disk"
}

# Data goes with it, so it must be the very file system that was made here.
undo()
{
	lun_need && lun_check_name || return
	lun_idle || return
	format_table
	format_look || return
	case $found in
	wanted | renamed) ;;
	*) return 0 ;;
	esac
	run wipefs -q -a "$dev" || return
	rm -f "$proof"
}
