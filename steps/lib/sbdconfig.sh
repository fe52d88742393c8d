# Where SBD is configured, on any distribution.
# shellcheck shell=dash

# sbd_find
# Sets $sbd_file to SBD's configuration (Debian's place, or that of SUSE and Red Hat) and $sbd_devices to the
# devices that it names, or else to those of the SBD fence resource. Returns 1 if there are no devices.
sbd_find()
{
	local find_file find_key find_text
	sbd_file=/etc/default/sbd
	sbd_devices=
	[ -r $sbd_file ] || sbd_file=/etc/sysconfig/sbd
	for find_file in /etc/default/sbd /etc/sysconfig/sbd; do
		[ -z "$sbd_devices" ] || break
		[ -r $find_file ] || continue
		while IFS="= $bascule_tab" read -r find_key find_text || [ -n "$find_key" ]; do
			[ "$find_key" != SBD_DEVICE ] || sbd_devices=${find_text%%#*}
		done <$find_file
		sbd_words
		[ -z "$sbd_devices" ] || sbd_file=$find_file
	done
	[ -z "$sbd_devices" ] || return 0
	sbd_devices=$(cib_resolve 2>/dev/null && printf '%s\n' "$cib_rows" | awk -F '\t' '
		$2 == "agent" && $3 == "type" { is_sbd = $4 == "fence_sbd" || $4 == "external/sbd" }
		is_sbd && $2 == "param" && ($3 == "devices" || $3 == "sbd_device") && !n++ { print $4 }')
	sbd_words
	[ -n "$sbd_devices" ]
}

# sbd_options
# Prints SBD_OPTS for $cluster_watchdog: how long a read may take. A node that loses its device runs on for up to two
# such reads, a second and the watchdog's time, and that has to stay within msgwait. The least is SBD's own default.
sbd_options() { echo "-I$(((cluster_watchdog + 7) / 4))"; }

# sbd_words
# Rewrites $sbd_devices without quotes, and with one space between devices.
sbd_words()
{
	local IFS words_one words_all
	IFS=";, \"'$bascule_tab"
	words_all=
	for words_one in $sbd_devices; do
		[ -z "$words_one" ] || words_all="$words_all${words_all:+ }$words_one"
	done
	sbd_devices=$words_all
}

# sbd_start_state
# True if SBD's start is under way on this node. Sets $sbd_start to "waiting" (for devices) or
# "failing", $sbd_readable to the number of devices that can be read, and $sbd_needed.
sbd_start_state()
{
	local start_pid start_file=/run/bascule/sbd-start/state
	{ read -r start_pid sbd_start sbd_readable sbd_needed <$start_file; } 2>/dev/null &&
		[ -d "/proc/$start_pid" ]
}
