speed_file_mib=32
speed_room_mib=256

# COUNT BYTES DEPTH OPTION…: sets $speed_ms to the time of these requests, with the settings of a VM's disk.
speed_time()
{
	local count="$1" bytes="$2" depth="$3" said
	shift 3
	said=$(timeout 60 qemu-img bench -f raw -t directsync -i native -c "$count" -s "$bytes" -d "$depth" "$@" \
		/proc/self/fd/3) || return
	said=${said##*completed in } && said=${said%% *}
	case $said in [0-9]*.[0-9][0-9][0-9]) ;; *) return 1 ;; esac
	speed_ms=$((${said%.*} * 1000 + 1${said#*.} - 1000))
	[ $speed_ms -gt 0 ] || speed_ms=1
}

# OPTION…: prints the latency in ms, the IOPS and the MiB/s. The step of 1237 blocks visits the whole file, and keeps
# requests from being merged. Storage that takes one request at a time is kept busy for about four seconds.
speed_figures()
{
	local rate latency count
	speed_time $speed_file_mib 1M 2 "$@" || return
	rate=$((speed_file_mib * 1000 / speed_ms))
	speed_time 50 4k 1 -S 4948k "$@" || return
	latency=$((speed_ms * 2)) count=$((200000 / speed_ms))
	count=$((count < 64 ? 64 : count > 8192 ? 8192 : count))
	speed_time $count 4k 32 -S 4948k "$@" || return
	printf '%d.%02d %d %d\n' $((latency / 100)) $((latency % 100)) $((count * 1000 / speed_ms)) $rate
}

# Prints the figures for reads, then those for writes. The file is new, and loses its name before it takes any room.
speed_measure()
{
	local file reads writes
	file=$(mktemp "$point/.bascule-speed.XXXXXX") || return
	# shellcheck disable=SC2094 # it stays open
	{
		rm "$file" && run fallocate -l ${speed_file_mib}M /proc/self/fd/3 && sync /proc/self/fd/3 &&
			writes=$(speed_figures -w --pattern=165) && reads=$(speed_figures) && echo "$reads $writes"
	} 3<>"$file"
}

# DATE FIGURE…
speed_report()
{
	[ $# -eq 7 ] || { warn incomplete "$lun_name" "$point/.bascule-speed" && return; }
	value lun.measured "$1"
	value lun.reads "$2 ms, $3 IOPS, $4 MiB/s"
	value lun.writes "$5 ms, $6 IOPS, $7 MiB/s"
}

speed_has_room() { space_read "$point" && [ "$space_free_mib" -ge $speed_room_mib ]; }

check()
{
	cluster_need || return
	[ "$task_undo" != yes ] || return 7
	! by_hand || return 0
	lun_point
	vm_mounted || { set -- $? && member no && return "$1"; }
	if first_line "$point/.bascule-speed"; then
		# shellcheck disable=SC2086 # its words
		speed_report $line
	elif speed_has_room; then
		todo unmeasured "$lun_name"
	else
		warn too-full "$lun_name" "${space_free_mib:-0}"
	fi
}

# A failed measurement is recorded too: it is only advice, and must not load the storage again at every apply.
apply()
{
	lun_point
	vm_mounted || return
	speed_has_room || return 0
	speed_result=$(speed_measure)
	echo "$(date +%F) $speed_result" >"$point/.bascule-speed" && sync "$point/.bascule-speed" || return
	# shellcheck disable=SC2086 # six figures
	[ -z "$speed_result" ] || hint measured "$node_name" $speed_result
}

undo() { return 0; }
