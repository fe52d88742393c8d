# Images that are packed with gzip, xz, zstd, bzip2 or zip.
# shellcheck shell=dash disable=SC2154

# unpack_knows BYTES
# True if these first eight bytes of a file, as `od -An -tx1` prints them, are those of such a format.
unpack_knows()
{
	case $(printf %s "$1" | tr -d ' ') in
	1f8b08* | fd377a585a00* | 28b52ffd* | 502a4d18* | 425a68??31415926 | 504b0304*) ;;
	*) return 1 ;;
	esac
}

# unpack_is_needed PATH
# True for a packed file.
unpack_is_needed() { [ -f "$1" ] && unpack_knows "$(od -An -N8 -tx1 -- "$1")"; }

# unpack_into PATH FOLDER LIMIT [sample]
# Unpacks it below the folder, and sets $REPLY to the new file. Returns 1 with a reason on failure.
unpack_into()
{
	local into
	into=$(mktemp -d "$2/XXXXXX") || return
	import_python "$unpack_py" "$1" "$into" "$3" "${4:-}" | {
		while IFS=$bascule_tab read -r unpack_row unpack_kind unpack_detail && [ "$unpack_row" = progress ]; do
			progress "$unpack_kind" "$unpack_detail" bytes
			! job_is_cancelled || exit 1
		done
		case $unpack_row,$unpack_kind in
		file,*) ;;
		*,several) fail packed-several "$1" "$unpack_detail" ;;
		*,tool) fail packed-tool "$1" "$unpack_detail" "$node_name" ;;
		*,method) fail packed-method "$1" ;;
		*,large) fail packed-large "$1" "$unpack_detail" ;;
		*) fail packed-damaged "$1" "${unpack_detail:-python3}" ;;
		esac
	} && REPLY=$(find "$into" -type f)
}
