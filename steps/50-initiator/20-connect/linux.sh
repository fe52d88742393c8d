connect_two() { [ -n "${target_portal2:-}" ]; }

# connect_each FUNCTION: once for each path, with its $address, $portal and $record.
connect_each()
{
	proof_file "login-$target_name"
	for address in "$target_portal" ${target_portal2:-}; do
		portal_name "$address" "$target_port"
		record=$target_iqn/$address,$target_port
		"$1" || return
	done
}

# The sessions with this target (of two paths: on this one) that are logged in: $sessions (how many), $session (the last).
connect_sessions()
{
	! reads_recall "connect_sessions $target_iqn $address" || return 0
	sessions=0
	session=
	for connect_dir in /sys/class/iscsi_session/session*; do
		first_line "$connect_dir/targetname" && [ "$line" = "$target_iqn" ] || continue
		first_line "$connect_dir/state" && [ "$line" = LOGGED_IN ] || continue
		first_line "/sys/class/iscsi_connection/connection${connect_dir##*session}:0/persistent_address"
		! connect_two || [ "$line" = "$address" ] || continue
		session=$connect_dir
		sessions=$((sessions + 1))
	done
	[ $sessions -gt 0 ] && reads_keep "connect_sessions $target_iqn $address" sessions session
}

# The disk that came through the session under this LUN's number: $disk.
connect_disk()
{
	disk=
	for connect_dir in "$session"/device/target*/*:*:*:"$lun_number"/block/*; do
		[ -d "$connect_dir" ] || continue
		disk=${connect_dir##*/}
		return 0
	done
	return 1
}

# Its identity, in the form of a by-id name: $wwid.
connect_wwid()
{
	first_line "/sys/block/$disk/device/wwid" || return 1
	wwid=${line#naa.}
}

connect_linked()
{
	for dev in "/dev/disk/by-id/wwn-0x$wwid" "/dev/disk/by-id/scsi-3$wwid"; do
		[ "$dev" -ef "/dev/$disk" ] && return
	done
	case $wwid in
	eui.* | t10.*) ls /dev/disk/by-id/scsi-* >/dev/null 2>&1 ;;
	*) return 1 ;;
	esac
}

# The record that open-iscsi reads at boot; a folder in newer layouts, a file in old ones.
connect_record()
{
	for file in "/etc/iscsi/nodes/$record",*/default "/etc/iscsi/nodes/$record" \
		"/var/lib/iscsi/nodes/$record",*/default "/var/lib/iscsi/nodes/$record"; do
		[ -f "$file" ] && return
	done
	return 1
}

connect_timeouts='session\.timeo\.replacement_timeout|conn\[0\]\.timeo\.login_timeout'

# LINE…: true if the record has all these lines, and leaves its settings in $REPLY. The checks of one request read
# it once, without its password.
connect_has()
{
	local connect_line
	reads_get grep -E "^node\\.(startup|session\\.auth\\.(authmethod|username)|$connect_timeouts) =" "$file" ||
		return
	for connect_line; do
		case $bascule_newline$REPLY$bascule_newline in
		*"$bascule_newline$connect_line$bascule_newline"*) ;;
		*) return 1 ;;
		esac
	done
}

connect_lasting() { connect_record && connect_has 'node.startup = automatic'; }

# True if the record can log in with CHAP, or need not. Any password is accepted here.
connect_has_chap()
{
	[ -n "$target_chap_user" ] || return 0
	connect_has 'node.session.auth.authmethod = CHAP' "node.session.auth.username = $target_chap_user" &&
		reads_once grep -q '^node\.session\.auth\.password = .' "$file"
}

# Sets $connect_password to the record's password. Only the shell itself handles it: arguments are public.
connect_read_password()
{
	connect_password=
	while IFS= read -r connect_line; do
		case $connect_line in
		'node.session.auth.password = '*) connect_password=${connect_line#* = } ;;
		esac
	done <"$file"
}

# A check has the password only if it was given with --secrets.
connect_same_password()
{
	[ -n "$target_chap_user" ] && connect_secret=$(secret "chap.$target_name" 2>/dev/null) || return 0
	connect_read_password
	[ "$connect_password" = "$connect_secret" ]
}

# iscsid reconnects a session with the credentials that it logged in with, whatever the record says by then.
connect_same_login()
{
	[ -n "$target_chap_user" ] || return 0
	! first_line "$session/username" || [ "$line" = "$target_chap_user" ] || return
	connect_read_password
	! first_line "$session/password" || [ "$line" = "$connect_password" ]
}

# True if this node sees $disk smaller than the cluster file says. Sets $connect_bytes.
connect_small()
{
	first_line "/sys/block/$disk/size" || return
	connect_bytes=$((line * 512))
	[ "$task_undo" != yes ] && [ $connect_bytes -lt "${lun_size:-0}" ]
}

connect_rescan()
{
	connect_small || return 0
	echo 1 >"/sys/block/$disk/device/rescan" || return
	! connect_small || fail too-small "$lun_name" "$connect_bytes" "$lun_size"
}

# What is written or read while the storage machine is away waits for it, however long that is: an error would
# end the file system, and with it the node. Of two paths each gives up soon, and it is their map that waits.
# COMMAND…: runs it with the two lines of the record as further arguments.
connect_patience()
{
	connect_seconds=-1
	! connect_two || connect_seconds=5
	"$@" "node.session.timeo.replacement_timeout = $connect_seconds" 'node.conn[0].timeo.login_timeout = 5'
}

# A second line for a time-out could override ours.
connect_recorded()
{
	connect_patience connect_has || return
	case $REPLY in
	*'replacement_timeout ='*'replacement_timeout ='* | *'login_timeout ='*'login_timeout ='*) return 1 ;;
	esac
}

connect_put_timeouts() { connect_recorded || connect_patience printf '%s\n' | connect_put "$connect_timeouts"; }

# The same of the session that is open, and of the disk: the rule of initiator/service sees to its tries.
connect_waits()
{
	! connect_two || return 0
	! first_line "$session/recovery_tmo" || [ "$line" = off ] || return
	for connect_tries in "/sys/block/$disk/device/scsi_disk"/*/max_retries; do
		! first_line "$connect_tries" || [ "$line" = -1 ] || return
	done
}

connect_wait()
{
	connect_put_timeouts || return
	connect_waits && return
	[ ! -e "$session/recovery_tmo" ] || echo off >"$session/recovery_tmo" || return
	for connect_tries in "/sys/block/$disk/device/scsi_disk"/*/max_retries; do
		[ ! -e "$connect_tries" ] || echo -1 >"$connect_tries" || return
	done
}

# --- two paths ---------------------------------------------------------------------------------

# Which paths carry is left to multipath, which knows the makers. It knows a disk by its kind of WWID and the
# WWID, $serial.
connect_map_text()
{
	text_lines '# Written by bascule (initiator/connect).' 'multipaths {' '	multipath {' "		wwid $serial" \
		'		no_path_retry queue' '	}' '}'
}

connect_joined() { lun_find "$wwid" && [ "${disk#dm-}" != "$disk" ] && connect_linked; }

# By multipath's own defaults for most makers a map waits for a minute only.
connect_queues()
{
	first_line "/sys/block/$disk/dm/uuid" && serial=${line#mpath-} &&
		file_matches "$multipath_folder/bascule-$wwid.conf" connect_map_text &&
		[ -L /etc/systemd/system/sysinit.target.wants/multipathd.service ]
}

connect_join()
{
	connect_joined && connect_queues && return
	serial=$(/usr/lib/udev/scsi_id -g -u -d "/dev/$path_disk") || return
	udevadm settle
	connect_map_text | put_file "$multipath_folder/bascule-$wwid.conf" 644
	[ $? -ne 2 ] || return 1
	systemctl -q is-enabled multipathd || run systemctl --no-reload enable multipathd 2>&1 || return
	run modprobe dm-multipath && run multipath -a "$serial" && run systemctl reload-or-restart multipathd || return
	until_true 60 connect_joined || fail no-map "$lun_name"
}

# A map keeps its size until it is told that all its paths have grown.
connect_resize()
{
	connect_small || return 0
	first_line "/sys/block/$disk/dm/name" && run multipathd resize map "$line" || return
	! connect_small || fail too-small "$lun_name" "$connect_bytes" "$lun_size"
}

# A path that was set up and is away is no work to do while the other one carries.
connect_path_holds()
{
	if ! connect_sessions; then
		connect_two && connect_lasting && connect_has_chap && [ -z "$away" ] ||
			todo no-session "$target_name" "$portal" || return
		away=$portal
		return 0
	fi
	[ "$sessions" -eq 1 ] || fail two-sessions "$target_name" "$sessions" || return
	connect_disk || todo no-disk "$lun_name" "$lun_number" || return
	connect_wwid || todo no-wwid "$lun_name" || return
	[ "${first_wwid:=$wwid}" = "$wwid" ] || fail other-disk "$lun_name" "$portal" || return
	value lun.wwid "$wwid"
	connect_two || connect_linked || todo no-link "$lun_name" "$wwid" || return
	connect_lasting || todo not-lasting "$target_name" || return
	connect_has_chap || [ "$task_undo" = yes ] || todo no-chap "$target_name" "$target_chap_user" || return
	connect_same_password || [ "$task_undo" = yes ] || todo other-password "$target_name" || return
	connect_recorded && connect_waits || todo gives-up "$lun_name" "$target_name" || return
	! connect_small || todo smaller "$lun_name" "$connect_bytes" "$lun_size" || return
	connect_same_login || warn old-login "$node_name" "$target_name"
}

check()
{
	away=
	first_wwid=
	connect_each connect_path_holds || return
	connect_two || return 0
	connect_joined || todo no-map "$lun_name" || return
	connect_queues || todo gives-up "$lun_name" "$target_name" || return
	! connect_small || todo smaller "$lun_name" "$connect_bytes" "$lun_size" || return
	[ -z "$away" ] || warn one-path "$node_name" "$lun_name" "$away"
}

# connect_put NAMES: the lines from stdin take the place of those that the record has under these names (a
# regular expression, without the "node." before each).
connect_put()
{
	{
		grep -Ev "^(node\\.($1) =|# END RECORD)" "$file"
		cat
		echo '# END RECORD'
	} | put_file "$file" 600
	[ $? -ne 2 ]
}

# Writes the password into the record itself: iscsiadm would want it as an argument.
connect_chap()
{
	[ -n "$target_chap_user" ] || return 0
	connect_secret=$(secret "chap.$target_name") || fail no-secret "$target_name" || return
	printf 'node.session.auth.%s\n' 'authmethod = CHAP' "username = $target_chap_user" \
		"password = $connect_secret" | connect_put 'session\.auth\.(authmethod|username|password)'
}

# Without "-o new", a discovery resets the records of every target at the portal. If the portal wants a login for the
# discovery too (status 24), the record is created without one.
connect_discover()
{
	run iscsiadm -m discovery -t sendtargets -p "$portal" -o new
	case $? in
	0) ;;
	24) run iscsiadm -m node -T "$target_iqn" -p "$portal" -o new || return ;;
	*)
		ports_rule "tcp/$target_port"
		hint firewall "$node_name" "$portal" "$rule"
		fail no-discovery "$portal" || return
		;;
	esac
	connect_record || fail not-offered "$target_iqn" "$portal"
}

connect_login()
{
	connect_put_timeouts || return
	mkdir -p "${proof%/*}"
	first_line /proc/sys/kernel/random/boot_id
	printf '%s\n' "$line" | put_file "$proof" 644
	run iscsiadm -m node -T "$target_iqn" -p "$portal" -l || fail refused "$target_name" "$node_iqn" || return
}

connect_ready() { connect_sessions && connect_disk && connect_wwid && { connect_two || connect_linked; }; }

connect_path()
{
	connect_record || connect_discover || return
	connect_chap || return
	connect_sessions || connect_login || return
	if ! connect_lasting; then
		run iscsiadm -m node -T "$target_iqn" -p "$portal" -o update -n node.startup -v automatic || return
	fi
	connect_sessions
	connect_disk || run iscsiadm -m session -r "${session##*session}" --rescan || return
	if ! until_true 5 connect_ready; then
		# After an interruption udev may have dropped the lasting name.
		! connect_disk || run udevadm trigger --settle "/sys/block/$disk"
		until_true 25 connect_ready || fail no-disk "$lun_name" "$lun_number" || return
	fi
	path_disk=$disk
	connect_wait && connect_rescan
}

# A disk that is in use cannot become one path of a map, and a second login would make it appear twice.
connect_at_rest()
{
	cluster_daemons
	[ -n "$daemons" ] && connect_sessions || return 0
	for lun_dir in "$session"/device/target*/*/block/*; do
		lun_mapped
		[ -z "$lun_map" ] || return 0
	done
	fail cluster-runs "$node_name" "$target_name"
}

apply()
{
	! connect_two || connect_each connect_at_rest || return
	connect_each connect_path || return
	connect_two || return 0
	connect_join && connect_resize
}

# Nobody on this machine counts on the disk: neither the fencing service nor any other program.
connect_let_go()
{
	lun_user
	[ -z "$user" ] || fail in-use "$lun_name" "$user" || return
	[ ! -e /etc/default/sbd ] || lun_no_mailbox || fail mailbox "$lun_name" "$node_name" || return
	until_true 10 lun_closed || fail in-use "$lun_name" "${spare_text%%
*}"
}

connect_part()
{
	connect_sessions && connect_disk && connect_wwid && connect_joined || return 0
	connect_let_go || return
	first_line "/sys/block/$disk/dm/uuid"
	serial=${line#mpath-}
	first_line "/sys/block/$disk/dm/name"
	run multipath -w "$serial" && run multipath -f "$line" && run rm -f "$multipath_folder/bascule-$wwid.conf"
}

# Only this LUN's disk goes; the session goes with the last disk.
connect_leave()
{
	connect_sessions || return 0
	if connect_disk; then
		connect_let_go || return
		echo 1 >"/sys/block/$disk/device/delete" || return
	fi
	for connect_dir in "$session"/device/target*/*:*:*:*/block/*; do
		[ ! -d "$connect_dir" ] || return 0
	done
	run iscsiadm -m node -T "$target_iqn" -p "$portal" -u || return
	run iscsiadm -m node -T "$target_iqn" -p "$portal" -o delete
	rm -f "$proof"
}

undo()
{
	! connect_two || connect_each connect_part || return
	connect_each connect_leave
}
