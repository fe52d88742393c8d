# Files that the admin host sends. Each source has its own folder below /var/lib/bascule/upload.
# shellcheck shell=dash

# upload_folder PATH
# Sets $REPLY to the folder of the upload that PATH belongs to. Returns 1 if it is no upload.
upload_folder()
{
	REPLY=${1#/var/lib/bascule/upload/}
	case $REPLY in
	[0-9a-f]*) [ "$REPLY" != "$1" ] && REPLY=/var/lib/bascule/upload/${REPLY%%/*} ;;
	*) return 1 ;;
	esac
}

# upload_ask PATH
# For a check: asks the engine to send this source before the apply. Returns 1 if PATH is no upload.
upload_ask() { upload_folder "$1" && bascule_mark upload "$1"; }

# upload_drop PATH
# Deletes the upload that PATH belongs to, if any.
upload_drop() { ! upload_folder "$1" || rm -rf "$REPLY"; }

# upload_fits FOLDER BYTES
# True if that much more would leave 1 GiB free: the cluster needs its system disk.
upload_fits() { [ $(($(stat -f -c '%a * %S' "$1") - $2)) -ge 1073741824 ]; }

# upload_begin FOLDER STAMP BYTES
# Called by the engine. Keeps what has arrived if the source has the same STAMP, and deletes uploads that were given
# up a week ago. Returns 7 if the rest does not fit.
upload_begin()
{
	mkdir -p "${1%/*}" && chmod 700 "${1%/*}" || return 1
	find "${1%/*}/" -mindepth 2 -maxdepth 2 -name .stamp -mtime +7 -printf '%h\0' | xargs -0r rm -rf
	first_line "$1/.stamp" && [ "$line" = "$2" ] || upload_drop "$1"
	mkdir -p "$1" && echo "$2" >"$1/.stamp" || return 1
	upload_fits "$1" $(($3 - $(du -s -B1 "$1" | cut -f1))) || return 7
}

# upload_piece FILE SIZE OFFSET LENGTH SHA256 write|compare
# Called by the engine. With `write`, stores the standard input as that part of the file. Returns 0 if the part has
# this sum, 7 if it has not, and 1 on failure.
upload_piece()
{
	if [ "$3" -eq 0 ]; then
		mkdir -p "${1%/*}" && truncate -s "$2" "$1" || return 1
	fi
	if [ "$6" = write ]; then
		upload_fits "$1" 0 || { df -h "$1"; return 1; }
		dd of="$1" bs=1M seek="$3" iflag=fullblock oflag=seek_bytes conv=notrunc,nocreat,fdatasync \
			status=none || return 1
	fi
	[ "$(dd if="$1" bs=1M skip="$3" count="$4" iflag=skip_bytes,count_bytes status=none | sha256sum)" = "$5  -" ] ||
		return 7
}
