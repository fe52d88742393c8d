connect_multipath() { [ "$target_multipath" = yes ]; }

# connect_call FUNCTION: calls it with the $portal, $record and $iface of the current path. Once a node has interfaces
# for bound paths, iscsiadm uses all of them unless one is named.
connect_call()
{
	portal_name "$path_address" "$target_port"
	record=$path_iqn/$path_address,$target_port
	iface=$path_iface
	for connect_dir in /etc/iscsi/ifaces/bascule-* /var/lib/iscsi/ifaces/bascule-*; do
		[ ! -e "$connect_dir" ] || iface=${iface:-default}
	done
	"$1"
}

connect_each() { path_each "$target_name" connect_call "$1"; }

# connect_unbound FUNCTION: for a bound path, calls it for the unbound session that the portal may still have.
connect_unbound()
{
	[ -n "$path_iface" ] || return 0
	path_iface=default
	connect_call "$1"
}

connect_node() { run iscsiadm -m node -T "$path_iqn" -p "$portal" ${iface:+-I "$iface"} "$@"; }

# The sessions of this path that are logged in: $sessions (how many), $session (the last). Without multipath, every
# session with the target counts.
connect_sessions()
{
	! reads_recall "connect_sessions $record $path_iface" || return 0
	sessions=0
	session=
	for connect_dir in /sys/class/iscsi_session/session*; do
		first_line "$connect_dir/targetname" && [ "$line" = "$path_iqn" ] || continue
		first_line "$connect_dir/state" && [ "$line" = LOGGED_IN ] || continue
		! connect_multipath || path_has_session "$connect_dir" || continue
		session=$connect_dir
		sessions=$((sessions + 1))
	done
	[ $sessions -gt 0 ] && reads_keep "connect_sessions $record $path_iface" sessions session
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
	for connect_dir in /etc/iscsi/nodes /var/lib/iscsi/nodes; do
		for file in "$connect_dir/$record",*/"${iface:-default}"; do
			[ -f "$file" ] && return
		done
		file=$connect_dir/$record
		[ "${iface:-default}" = default ] && [ -f "$file" ] && return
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

# What is written or read while the storage machine is away waits for it, however long that is: an error would
# end the file system, and with it the node. With multipath each path gives up soon, and it is their map that waits.
# COMMAND…: runs it with the two lines of the record as further arguments.
connect_patience()
{
	connect_seconds=-1
	! connect_multipath || connect_seconds=5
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
	! connect_multipath || return 0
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

# --- multipath ---------------------------------------------------------------------------------

# Which paths carry is left to multipath, which knows the makers. It knows a disk by its kind of WWID and the
# WWID, $serial.
connect_map_text() { map_text initiator/connect; }

connect_joined() { lun_find "$wwid" && [ "${disk#dm-}" != "$disk" ] && connect_linked; }

# By multipath's own defaults for most makers a map waits for a minute only.
connect_queues() { map_is_configured "$multipath_folder/bascule-$wwid.conf" connect_map_text; }

connect_join()
{
	connect_joined && connect_queues && return
	serial=$(/usr/lib/udev/scsi_id -g -u -d "/dev/$path_disk") || return
	map_create "$multipath_folder/bascule-$wwid.conf" connect_map_text || return
	until_true 60 connect_joined || fail no-map "$lun_name"
}

# True if this node uses the target's disks without multipath. Such a disk cannot become one path of a map, and a
# second login would make it appear twice.
connect_is_busy()
{
	local busy_session busy_disks='' disk
	target_sessions "$target_name"
	for busy_session in $target_sessions; do
		for lun_dir in "$busy_session"/device/target*/*/block/*; do
			[ -d "$lun_dir" ] || continue
			lun_mapped
			[ -z "$lun_map" ] || return 1
			busy_disks="$busy_disks ${lun_dir##*/}"
		done
	done
	cluster_daemons
	for disk in $busy_disks; do
		lun_user
		[ -z "$daemons$user" ] || return 0
	done
	return 1
}

# One portal has several paths only because of the node's NICs, which is no reason to stop a cluster. So a busy node
# keeps its single session.
connect_postpone()
{
	connect_multipath && [ "$target_portals" = "$target_portal" ] && connect_is_busy || return 0
	target_multipath=no
	node_paths=$(printf '%s\t' "$target_name" "$target_iqn" "$target_portal" "$target_port" - -)
	warn postponed "$node_name" "$target_name"
}

# A path that was set up and is away is no work to do while another one works.
connect_path_holds()
{
	if ! connect_sessions; then
		connect_multipath && connect_lasting && connect_has_chap ||
			todo no-session "$target_name" "$portal${path_iface:+ ($path_nic)}" || return
		away=$away${away:+, }$path_name
		return 0
	fi
	[ "$sessions" -eq 1 ] || fail two-sessions "$target_name" "$sessions" || return
	connect_disk || todo no-disk "$lun_name" "$lun_number" || return
	connect_wwid || todo no-wwid "$lun_name" || return
	[ "${first_wwid:=$wwid}" = "$wwid" ] || fail other-disk "$lun_name" "$portal" || return
	[ -n "$connect_examined" ] || lun_check_outside_use "$disk" || return
	connect_examined=yes
	value lun.wwid "$wwid"
	[ "$task_undo" != yes ] || return 0
	connect_multipath || connect_linked || todo no-link "$lun_name" "$wwid" || return
	connect_lasting || todo not-lasting "$target_name" || return
	connect_has_chap || todo no-chap "$target_name" "$target_chap_user" || return
	connect_same_password || todo other-password "$target_name" || return
	connect_recorded && connect_waits || todo gives-up "$lun_name" "$target_name" || return
	disk_check_size || return
	connect_same_login || warn old-login "$node_name" "$target_name"
}

connect_lacks_disk() { ! { connect_sessions && connect_disk && connect_wwid; }; }

# There is something to undo also if some paths were never opened.
connect_is_left()
{
	! connect_each connect_lacks_disk || ! path_each "$target_name" connect_unbound connect_lacks_disk
}

# True if the target's only LUN is leaving, and the login that bascule made for it has left a session or a record.
connect_is_stray()
{
	local stray_name stray_target stray_rest
	while IFS=$bascule_tab read -r stray_name stray_target stray_rest; do
		[ "$stray_target" = "$target_name" ] || continue
		[ "$stray_name" = "$lun_name" ] && [ "${stray_rest##*"$bascule_tab"}" != present ] || return
	done <<-EOF
	$luns
	EOF
	proof_file "login-$target_name"
	[ -e "$proof" ]
}

check()
{
	away=
	connect_examined=
	first_wwid=
	if [ "$task_undo" = yes ] && connect_multipath && connect_is_left; then
		value lun.wwid "$wwid"
		return
	fi
	if [ "$task_undo" = yes ] && ! connect_is_left && connect_is_stray; then
		return 0
	fi
	connect_postpone
	connect_each connect_path_holds || return
	[ -n "$first_wwid" ] || todo no-session "$target_name" "$away" || return
	connect_multipath || return 0
	connect_joined || todo no-map "$lun_name" || return
	connect_queues || todo gives-up "$lun_name" "$target_name" || return
	disk_check_size || return
	[ -z "$away" ] || warn lost-paths "$node_name" "$lun_name" "$away"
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

connect_bind()
{
	[ -n "$path_iface" ] || return 0
	[ -e "/etc/iscsi/ifaces/$iface" ] || [ -e "/var/lib/iscsi/ifaces/$iface" ] ||
		run iscsiadm -m iface -I "$iface" -o new || return
	# iscsiadm refuses to update an interface that a session uses.
	iscsiadm -m iface -I "$iface" | grep -qxF "iface.net_ifacename = $path_nic" ||
		run iscsiadm -m iface -I "$iface" -o update -n iface.net_ifacename -v "$path_nic"
}

# Without "-o new", a discovery resets the records of every target at the portal. If the portal wants a login for the
# discovery too (status 24), the record is created without one. Only a portal with a group tag has a record for each
# interface; the login corrects a wrong tag.
connect_discover()
{
	connect_bind || return
	run iscsiadm -m discovery -t sendtargets -p "$portal" ${iface:+-I "$iface"} -o new
	case $? in
	0 | 21) ;; # 21: the portal has answered, without any target
	24) run iscsiadm -m node -T "$path_iqn" -p "$portal${iface:+,1}" ${iface:+-I "$iface"} -o new || return ;;
	*)
		ports_rule "tcp/$target_port"
		hint firewall "$node_name" "$portal" "$rule"
		fail no-discovery "$portal${path_iface:+ ($path_nic)}" || return
		;;
	esac
	connect_record || fail not-offered "$path_iqn" "$portal"
}

connect_login()
{
	connect_put_timeouts && login_record || return
	connect_node -l || fail refused "$target_name" "$node_iqn"
}

connect_ready() { connect_sessions && connect_disk && connect_wwid && { connect_multipath || connect_linked; }; }

connect_path()
{
	connect_record || connect_discover || return
	connect_chap || return
	connect_sessions && connect_disk || reservation_end || return
	connect_sessions || connect_login || return
	connect_lasting || connect_node -o update -n node.startup -v automatic || return
	connect_sessions
	connect_disk || run iscsiadm -m session -r "${session##*session}" --rescan || return
	if ! until_true 5 connect_ready; then
		# After an interruption udev may have dropped the lasting name.
		! connect_disk || run udevadm trigger --settle "/sys/block/$disk"
		until_true 25 connect_ready || fail no-disk "$lun_name" "$lun_number" || return
	fi
	[ "${first_wwid:=$wwid}" = "$wwid" ] || fail other-disk "$lun_name" "$portal" || return
	path_disk=$disk
	connect_wait && disk_rescan
}

# The unbound session stays open, and gets new LUNs too. The next boot leaves it out.
connect_retire()
{
	! connect_lasting || connect_node -o update -n node.startup -v manual || return
	! connect_sessions || connect_disk || run iscsiadm -m session -r "${session##*session}" --rescan
}

apply()
{
	first_wwid=
	connect_postpone
	! connect_multipath || ! connect_is_busy || fail cluster-runs "$node_name" "$target_name" || return
	connect_each connect_path || return
	connect_multipath || return 0
	path_each "$target_name" connect_unbound connect_retire && connect_join && disk_rescan
}

connect_part()
{
	connect_sessions && connect_disk && connect_wwid && connect_joined || return 0
	map_remove && run rm -f "$multipath_folder/bascule-$wwid.conf"
}

# Only this LUN's disk goes; the session goes with the last disk.
connect_leave()
{
	connect_sessions || return 0
	if connect_disk; then
		disk_check_unused || return
		echo 1 >"/sys/block/$disk/device/delete" || return
	fi
	for connect_dir in "$session"/device/target*/*:*:*:*/block/*; do
		[ ! -d "$connect_dir" ] || return 0
	done
	connect_node -u || return
	connect_node -o delete
	proof_file "login-$target_name"
	rm -f "$proof"
}

connect_target_is_used()
{
	local used_session used_dir disk
	target_sessions "$target_name"
	for used_session in $target_sessions; do
		for used_dir in "$used_session"/device/target*/*/block/*; do
			[ -d "$used_dir" ] || continue
			disk=${used_dir##*/}
			lun_user
			[ -z "$user" ] && lun_closed || return 0
			[ ! -e /etc/default/sbd ] || lun_no_mailbox || return 0
		done
	done
	return 1
}

# Status 21 means that there is no session, as after a refused login.
connect_abandon()
{
	connect_record || return 0
	connect_node -u || [ $? -eq 21 ] || return
	connect_node -o delete
}

undo()
{
	if connect_multipath; then
		connect_each connect_part && path_each "$target_name" connect_unbound connect_part || return
	fi
	connect_each connect_leave && path_each "$target_name" connect_unbound connect_leave || return
	connect_is_stray || return 0
	connect_target_is_used || connect_each connect_abandon || return
	proof_file "login-$target_name"
	rm -f "$proof"
}
