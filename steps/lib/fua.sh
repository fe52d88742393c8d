# Whether a crash of the storage can lose writes that a guest has flushed (docs/dev/disks.md).
# shellcheck shell=dash disable=SC2154

# fua_is_offered FOLDER
# True if the LUN that is mounted there has a write cache, and takes writes with FUA. It does not touch the LUN.
fua_is_offered()
{
	local line mount_rows fua_device fua_point
	mount_table
	while read -r fua_device fua_point; do
		[ "$fua_point" = "$1" ] || continue
		first_line "/sys/dev/block/$fua_device/queue/fua" && [ "$line" = 1 ]
		return
	done <<-EOF
	$mount_rows
	EOF
	return 1
}

# lun_cache_is LUN unknown|safe
# True if the cluster file says so of the LUN's NAS or array. Reads $luns_caches.
lun_cache_is()
{
	case $bascule_newline${luns_caches:-}$bascule_newline in
	*"$bascule_newline$1$bascule_tab$2$bascule_newline"*) ;;
	*) return 1 ;;
	esac
}

# lun_loses_flushes LUN FOLDER
# True if nothing protects the writes to that mounted LUN from a cache, which a NAS may have without reporting it.
lun_loses_flushes() { lun_cache_is "$1" unknown && ! fua_is_offered "$2"; }

# fua_ask VERB FILE…
# Runs fua.py of steps/node, which travels with the script.
fua_ask() { python3 -IS -X utf8 -c "$fua_py" "$@" </dev/null; }

# fua_admit VM
# Fails with no-fua if a new VM would lose flushed writes on the LUN $lun_name, which is mounted at $point.
fua_admit() { ! lun_loses_flushes "$lun_name" "$point" || fail no-fua "$1" "$lun_name"; }
