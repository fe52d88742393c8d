# For vm/disk: sources that are packed with gzip, xz, zstd, bzip2 or zip.
# shellcheck shell=dash

# unpack_is_needed PATH
# True for a file that begins like one of these.
unpack_is_needed()
{
	[ -f "$1" ] && case $(od -An -N8 -tx1 -- "$1" | tr -d ' ') in
	1f8b08* | fd377a585a00* | 28b52ffd* | 425a68??31415926 | 504b0304*) ;;
	*) return 1 ;;
	esac
}

# unpack PATH FOLDER LIMIT [sample]
# Unpacks it below the folder, and sets $REPLY to the new file. Returns 1 with a reason on failure.
unpack()
{
	local into
	into=$(mktemp -d "$2/XXXXXX") || return
	import_python "$(step_file unpack.py)" "$1" "$into" "$3" "${4:-}" | {
		while IFS=$bascule_tab read -r unpack_row unpack_kind unpack_detail && [ "$unpack_row" = progress ]; do
			progress "$unpack_kind" "$unpack_detail" bytes
			! job_is_cancelled || exit 1
		done
		case $unpack_row,$unpack_kind in
		file,*) ;;
		*,several) fail packed-several "$1" "$unpack_detail" ;;
		*,large) fail packed-large "$1" "$unpack_detail" ;;
		*) fail packed-damaged "$1" "${unpack_detail:-python3}" ;;
		esac
	} && REPLY=$(find "$into" -type f)
}
