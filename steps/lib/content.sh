# What is stored on a LUN. These functions only read.
# shellcheck shell=dash

# lun_content
# Reads $dev. Sets $content to "empty", "unknown" (data without a signature) or "TYPE LABEL", and sets
# $content_type, $content_label and $content_uuid. Returns 1 if the disk is unreadable.
lun_content()
{
	! reads_recall "lun_content $dev" || return 0
	content_type=
	content_uuid=
	content_label=
	lun_probe=$(blkid -p -o export "$dev" 2>&1)
	case $? in
	0 | 8) ;;
	2) lun_probe= ;;
	*) return 1 ;;
	esac
	while IFS='=' read -r lun_key lun_text; do
		case $lun_key in
		TYPE | PTTYPE) content_type=${content_type:-$lun_text} ;;
		UUID) content_uuid=$lun_text ;;
		LABEL) content_label=$lun_text ;;
		esac
	done <<-EOF
	$lun_probe
	EOF
	content="$content_type${content_label:+ $content_label}"
	if [ -n "$content" ] || lun_sbd; then
		reads_keep "lun_content $dev" content content_type content_uuid content_label
		return 0
	fi
	lun_zero
	case $? in
	0) content=empty ;;
	1) content=unknown ;;
	*) return 1 ;;
	esac
}

# lun_sbd
# True if $dev starts with an SBD header, which blkid does not recognize. Then sets $content and $content_type
# to "sbd".
lun_sbd()
{
	local sbd_uuid sbd_watchdog sbd_allocate sbd_loop sbd_msgwait
	sbd_header_read || return
	[ -z "${reads_file:-}" ] || sbd_header_decode || : # for the later checks of this request
	content_type=sbd
	content=sbd
}

# lun_zero
# True if the first and last 4 MiB of $dev are zeroes. Returns 1 if not, 2 if the disk is unreadable. Reads
# $disk.
lun_zero()
{
	local lun_bytes lun_window
	first_line "/sys/block/$disk/size" || return 2
	lun_bytes=$((line * 512))
	lun_window=4194304
	[ $lun_window -le $lun_bytes ] || lun_window=$lun_bytes
	lun_zero_at 0 && lun_zero_at $((lun_bytes - lun_window))
}

# lun_zero_at OFFSET
# Part of lun_zero, with the same statuses: tests $lun_window bytes of $dev.
lun_zero_at()
{
	lun_read "$1" | cmp -s -n "$lun_window" - /dev/zero && return
	lun_read "$1" >/dev/null || return 2
	return 1
}

# lun_read OFFSET
# Prints 4 MiB of $dev. It bypasses the page cache, since another node may have written to the disk.
lun_read() { dd if="$dev" bs=1M skip="$1" count=4 iflag=direct,skip_bytes 2>/dev/null; }
