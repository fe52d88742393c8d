luns_lio=/sys/kernel/config/target
luns_saved=/etc/rtslib-fb-target/saveconfig.json
luns_protector=/usr/local/sbin/bascule-protect-lun
luns_records=/etc/bascule/luns
luns_waiter=/etc/systemd/system/bascule-lun-guard.service
# Its name sorts first, because the protector would take a missing file for one that cannot be protected.
luns_hook=/etc/systemd/system/rtslib-fb-targetctl.service.d/00-bascule-guard.conf

luns_names()
{
	plain_name "$lun_name" 16
	store=$name
	tpg=$luns_lio/iscsi/$target_iqn/tpgt_1
	image=$target_path/$store.img
	luns_unit=/etc/systemd/system/rtslib-fb-targetctl.service.d/bascule-$store.conf
}

# The store as the kernel has it: $so; 1 when it is not there.
luns_store()
{
	for so in "$luns_lio"/core/fileio_*/"$store"; do
		[ -d "$so" ] && return
	done
	return 1
}

# Sets $image to the file that the store has opened, if there is a store. A new `path` moves no file.
luns_opened()
{
	if luns_store && first_line "$so/udev_path" && [ -n "$line" ]; then image=$line; fi
}

luns_mine()
{
	first_line "$so/wwn/vpd_unit_serial"
	[ "${line##* }" = "$lun_serial" ]
}

# Which store hangs on this LUN's number: $mapped, "" for none.
luns_mapped()
{
	mapped=
	for luns_link in "$tpg/lun/lun_$lun_number"/*; do
		[ -L "$luns_link" ] || continue
		mapped=$(readlink "$luns_link")
		mapped=${mapped##*/}
		case $mapped in
		default_tg_pt_gp | default_lu_gp) mapped= ;;
		*) return 0 ;;
		esac
	done
	return 1
}

# The initiators that have an access entry but not this LUN, in $unmapped.
luns_unmapped()
{
	unmapped=
	for luns_acl in "$tpg"/acls/*; do
		[ -d "$luns_acl" ] || continue
		[ -d "$luns_acl/lun_$lun_number" ] || unmapped="$unmapped${unmapped:+ }${luns_acl##*/}"
	done
}

# possible|test: asks files/protect.sh about the file that the store has opened. The program may not be installed yet.
luns_protection()
{
	first_line "$so/udev_path"
	luns_file=${line:-$image}
	step_text protect.sh && sh -c "$REPLY" protect "$1" "$luns_file"
}

luns_has_files() { word_in "${lun_use:-}" 'vm data'; }

luns_is_async() { grep -qs 'Async: 1' "$so/info"; }

# The store answers before its data are on the disk, so a crash of this machine takes what the nodes have
# flushed. The kernel settles that when it opens the file: an attribute changed later would only hide it.
luns_volatile() { grep -qs 'Buffered-WCE' "$so/info" || { luns_is_async && ! luns_protection possible; }; }

luns_unit_text()
{
	text_lines '# Written by bascule (target/luns).' '[Service]' "ExecStartPre=$luns_protector boot $store"
}

# A synchronous store takes one request of a node at a time. That suits SBD, whose reads then come from memory.
luns_parallel()
{
	[ "$task_undo" != yes ] || return 0
	if luns_is_async; then
		luns_protection test || todo unprotected "$lun_name" "$luns_file" || return
		! by_hand || return 0
		step_text protect.sh
		[ -x $luns_protector ] && file_is $luns_protector "$REPLY" &&
			file_matches "$luns_unit" luns_unit_text || todo no-boot-check "$lun_name"
	elif by_hand || ! luns_has_files; then
		return 0
	elif ! have chattr || luns_protection possible; then # the same run installs chattr
		todo serial "$lun_name"
	else
		warn stays-serial "$lun_name" "$target_path"
	fi
}

luns_protector_install()
{
	step_file protect.sh | put_file $luns_protector 755
	[ $? -ne 2 ] && chmod 755 $luns_protector && sync -f $luns_protector || return
	luns_unit_text | put_file "$luns_unit" 644
	[ $? -ne 2 ] && sync -f "$luns_unit" && run systemctl daemon-reload
}

# The kernel reads this setting for each request, so the nodes stay logged in. The protection is on the disk first.
luns_accelerate()
{
	luns_store && ! luns_volatile && luns_protection possible || return 0
	luns_has_files || luns_is_async || return 0
	luns_protector_install && run /usr/local/sbin/bascule-protect-lun set "$luns_file" 2>&1 ||
		fail not-protected "$lun_name" "$luns_file" || return
	luns_is_async || { echo fd_async_io=1 >"$so/control" && luns_save; }
}

luns_hook_text()
{
	text_lines '# Written by bascule (target/luns).' '[Unit]' 'Wants=bascule-lun-guard.service' \
		'[Service]' "ExecStartPre=$guard_program hold" 'Restart=on-failure' 'RestartSec=10'
}

luns_waiter_text()
{
	text_lines '# Written by bascule (target/luns).' '[Unit]' \
		'Description=Serve iSCSI targets when the files of their LUNs are back' \
		'After=rtslib-fb-targetctl.service' 'PartOf=rtslib-fb-targetctl.service' \
		'ConditionPathExists=/etc/rtslib-fb-target/bascule-held.json' 'StartLimitIntervalSec=0' \
		'[Service]' "ExecStart=$guard_program wait" 'Restart=on-failure' 'RestartSec=10'
}

luns_guard_is_installed()
{
	step_text guard.py
	[ -x $guard_program ] && file_is $guard_program "$REPLY" && file_matches $luns_hook luns_hook_text &&
		file_matches $luns_waiter luns_waiter_text
}

luns_guard_install()
{
	! luns_guard_is_installed || return 0
	step_file guard.py | put_file $guard_program 755
	[ $? -ne 2 ] && chmod 755 $guard_program && sync -f $guard_program || return
	luns_waiter_text | put_file $luns_waiter 644
	[ $? -ne 2 ] || return
	luns_hook_text | put_file $luns_hook 644
	[ $? -ne 2 ] && sync -f $luns_hook && run systemctl daemon-reload
}

luns_record()
{
	luns_guard_install && run /usr/local/sbin/bascule-lun-guard record "$store" "$lun_name" "$image" 2>&1 ||
		fail not-guarded "$lun_name" "$image"
}

luns_guarded()
{
	[ "$task_undo" != yes ] && ! by_hand || return 0
	[ "$image" = "$target_path/$store.img" ] || warn other-path "$lun_name" "$image" "$target_path"
	[ -e "$luns_records/$store.json" ] && luns_guard_is_installed || todo no-guard "$lun_name"
}

# The LUN's last record takes the guard with it.
luns_guard_remove()
{
	[ -e "$luns_records/$store.json" ] || return 0
	run rm -f "$luns_records/$store.json" || return
	set -- "$luns_records"/*.json
	[ -e "$1" ] || { run rm -f $luns_hook $luns_waiter $guard_program && run systemctl daemon-reload; }
}

# Fails if a LUN that has been served is without its file. Until the guard has a record, the signs of that are a saved
# store without a file, and a file that is smaller than its store: LIO has then created it.
luns_present()
{
	local size
	if [ "$task_undo" = yes ] || by_hand; then
		guard_allows "$store"
		return
	fi
	guard_allows "$store" "$lun_name" || return
	if [ ! -e "$image" ]; then
		[ ! -e "$luns_records/$store.json" ] && ! grep -qs "$lun_serial" $luns_saved ||
			fail file-missing "$lun_name" "$image"
	elif [ ! -e "$luns_records/$store.json" ] && luns_store && luns_mine; then
		size=$(sed -n 's/.* Size: \([0-9]*\) .*/\1/p' "$so/info" 2>/dev/null)
		[ ! -f "$image" ] || [ "$(stat -L -c %s "$image")" -ge "${size:-0}" ] ||
			fail file-blank "$lun_name" "$image" "$size"
	fi
}

luns_is_released() { ! grep -qsF "\"$target_iqn\"" /etc/rtslib-fb-target/bascule-held.json; }

# The nodes that are logged in to the target: $busy.
luns_busy()
{
	busy=
	for luns_acl in "$tpg"/acls/*; do
		[ -d "$luns_acl" ] && [ "${luns_acl##*/}" != "$target_console_iqn" ] || continue
		first_line "$luns_acl/info" || continue
		case $line in
		'No active iSCSI Session'*) ;;
		*) busy="$busy${busy:+ }${luns_acl##*/}" ;;
		esac
	done
	[ -n "$busy" ]
}

# LIO keeps reservations that shall survive a power loss in this folder, but does not make it.
luns_reservations() { ! first_line $luns_lio/dbroot || [ -d "$line/pr" ]; }

# Fails if the LUN's name, number or file is in other use. Sets $mapped and $luns_size.
luns_free()
{
	if luns_store && ! luns_mine; then
		fail store-taken "$store" "$lun_name" || return
	fi
	if luns_mapped && [ "$mapped" != "$store" ]; then
		fail number-taken "$lun_number" "$mapped" "$target_name" || return
	fi
	luns_size=$(stat -c %s "$image" 2>/dev/null) || return 0
	[ "$luns_size" != "$lun_size" ] || return 0
	! by_hand && luns_store || fail size "$image" "$luns_size" "$lun_size" || return
	[ "$luns_size" -lt "$lun_size" ] || fail shrink "$lun_name" "$luns_size" "$lun_size"
}

# True if the store's file, as luns_free has found it, is smaller than the cluster file says.
luns_small() { [ "${luns_size:-$lun_size}" -lt "$lun_size" ]; }

# The kernel takes a new size while the nodes stay logged in. The file is extended last, so that an interrupted run
# is repeated: with the old size in the saved configuration, the LUN would shrink at the next boot.
luns_grow()
{
	luns_store && echo "fd_dev_size=$lun_size" >"$so/control" || return
	luns_save || return
	grep -qsw "\"size\": $lun_size" $luns_saved && run truncate -s ">$lun_size" "$image"
}

# Name, file and serial number of whichever store hangs on this LUN's number.
luns_as_made()
{
	luns_mapped && store=$mapped && luns_store || return
	first_line "$so/udev_path"
	image=$line
	first_line "$so/wwn/vpd_unit_serial"
	lun_serial=${line##* }
}

# What allocating a LUN leaves free for the storage server itself, in MiB.
luns_spare=1024

# True if the file has holes. Sets $luns_holes to their size and $luns_room to the space for them, both in MiB.
luns_thin()
{
	[ -f "$image" ] || return
	luns_holes=$((($(stat -L -c '%s - %b * %B' "$image")) / 1048576))
	[ "$luns_holes" -gt 0 ] || return
	luns_room=$(($(stat -f -c '%a * %S' "$image") / 1048576 - luns_spare))
	luns_room=$((luns_room > 0 ? luns_room : 0))
}

# A write into a hole fails when the server is full, and then every node panics. Allocating writes no data. Where the
# file system cannot do it, a mark beside the file says so.
luns_allocate()
{
	luns_thin && [ "$luns_holes" -le "$luns_room" ] || return 0
	run fallocate -l "$lun_size" "$image" 2>&1
	if luns_thin; then : >"$image.sparse"; else rm -f "$image.sparse"; fi
}

luns_allocated()
{
	[ "$task_undo" != yes ] && ! by_hand && luns_thin || return 0
	if [ "$luns_holes" -gt "$luns_room" ]; then
		warn overbooked "$lun_name" "$luns_holes" "$target_path" "$luns_room"
	elif [ -e "$image.sparse" ]; then
		warn stays-thin "$lun_name" "$luns_holes" "$target_path"
	else
		todo thin "$lun_name" "$luns_holes"
	fi
}

# FOLDER: prints the disks under its file system.
luns_disks()
{
	lsblk -nslo NAME,TYPE "$(findmnt -nvo SOURCE -T "$1")" 2>/dev/null | grep ' disk$' | sort -u
}

# If a disk of fstab without nofail is 90 s late, the boot ends in the emergency shell, without SSH. Sets $luns_late to
# the mount points of the LUNs' folder for which that holds, except those that the system itself needs.
luns_fstab_read()
{
	local source point options
	luns_late=
	[ -r /etc/fstab ] || return 0
	while read -r source point _ options _ || [ -n "$source" ]; do
		case $source in '#'*) continue ;; esac
		point=${point%/}
		case $target_path/ in "${point:-none}"/*) ;; *) continue ;; esac
		case ${point#/} in etc | usr | var | var/lib) continue ;; esac
		case ,$options, in *,nofail,* | *,noauto,* | *,_netdev,*) continue ;; esac
		[ "$(luns_disks "$point")" = "$(luns_disks /)" ] || luns_late="${luns_late:+$luns_late }$point"
	done </etc/fstab
}

luns_check_fstab()
{
	[ "$task_undo" != yes ] && ! by_hand || return 0
	luns_fstab_read
	[ -z "$luns_late" ] || todo needs-nofail "$target_name" "$luns_late"
}

# Prints fstab with nofail for $luns_late. That option alone would also let other services start before the mount.
luns_fstab_text()
{
	awk -v late=" $luns_late " -v added=nofail,x-systemd.before=local-fs.target '
		{ point = $2; sub(/\/$/, "", point) }
		$1 ~ /^#/ || NF < 3 || !index(late, " " point " ") || $4 ~ /(^|,)(nofail|noauto|_netdev)(,|$)/ {
			print
			next
		}
		NF == 3 { print $0, added; next }
		{
			match($0, /^[ \t]*[^ \t]+[ \t]+[^ \t]+[ \t]+[^ \t]+[ \t]+[^ \t]+/)
			print substr($0, 1, RLENGTH) "," added substr($0, RLENGTH + 1)
		}' /etc/fstab
}

# Call it once the guard has the LUN's record: the target then waits for a late disk. The option stays after an undo.
luns_fstab_write()
{
	local file text
	luns_fstab_read
	[ -n "$luns_late" ] || return 0
	file=$(readlink -f /etc/fstab) && text=$(luns_fstab_text) && [ -n "$text" ] || return 1
	printf '%s\n' "$text" | put_file "$file" "$(stat -c %a "$file")"
	[ $? -ne 2 ] && sync "$file" "${file%/*}" && run systemctl daemon-reload
}

check()
{
	have targetcli || todo no-targetcli || return
	luns_names
	luns_opened
	luns_present || return
	! by_hand || luns_as_made || todo no-lun "$lun_number" "$target_name" || return
	luns_free || return
	luns_store || todo no-store "$lun_name" || return
	[ -n "$mapped" ] || todo no-lun "$lun_number" "$target_name" || return
	luns_unmapped
	[ -z "$unmapped" ] || todo unmapped "$lun_name" "$unmapped" || return
	luns_reservations || todo no-reservations "$line" || return
	grep -qs "$lun_serial" $luns_saved || todo unsaved "$lun_name" || return
	[ -L /etc/systemd/system/multi-user.target.wants/rtslib-fb-targetctl.service ] ||
		todo not-at-boot || return
	[ "$task_undo" = yes ] || ! luns_small || todo smaller "$lun_name" "$luns_size" "$lun_size" || return
	luns_allocated || return
	if ! luns_volatile; then
		luns_parallel
	elif luns_busy; then
		warn volatile-busy "$lun_name" "$busy"
	else
		todo volatile "$lun_name"
	fi && luns_guarded && luns_check_fstab
}

# The whole change as targetcli's own commands, only those that are still needed.
luns_commands()
{
	echo 'set global auto_add_default_portal=false auto_add_mapped_luns=false auto_save_on_exit=false'
	luns_store || echo "/backstores/fileio create name=$store file_or_dev=$image wwn=$lun_serial write_back=false"
	[ -d "$tpg" ] || echo "/iscsi create $target_iqn"
	luns_mapped ||
		echo "/iscsi/$target_iqn/tpg1/luns create /backstores/fileio/$store lun=$lun_number add_mapped_luns=false"
	luns_unmapped
	for luns_initiator in $unmapped; do
		luns_readonly=0
		[ "$luns_initiator" != "$target_console_iqn" ] || luns_readonly=1
		echo "/iscsi/$target_iqn/tpg1/acls/$luns_initiator create mapped_lun=$lun_number tpg_lun_or_backstore=$lun_number write_protect=$luns_readonly"
	done
	[ "$luns_closed" = no ] || echo "/iscsi/$target_iqn/tpg1 enable"
	echo '/ saveconfig'
	echo exit
}

luns_cli() { run_input env TARGETCLI_HOME=/var/lib/bascule/targetcli targetcli; }

luns_save() { printf '%s\n' 'set global auto_save_on_exit=false' '/ saveconfig' exit | luns_cli; }

# Only a store that is made anew loses its write cache; its file stays. A node that is logged in meanwhile would
# have its writes refused, and its file system would give up: so nobody is, and the door is shut until it is done.
luns_still()
{
	luns_closed=no
	luns_store && luns_volatile && ! luns_busy || return 0
	! first_line "$tpg/enable" || [ "$line" != 1 ] || luns_closed=yes
	{
		echo 'set global auto_save_on_exit=false'
		[ "$luns_closed" = no ] || echo "/iscsi/$target_iqn/tpg1 disable"
		! luns_mapped || echo "/iscsi/$target_iqn/tpg1/luns delete lun$lun_number"
		echo "/backstores/fileio delete $store"
		echo exit
	} | luns_cli
	! luns_store || fail still-there "$lun_name"
}

# A machine that has a saved configuration but has not loaded it must not save an empty one over it.
luns_wake()
{
	for luns_dir in "$luns_lio"/iscsi/*/tpgt_*; do
		[ ! -d "$luns_dir" ] || break
	done
	if [ -d "$luns_dir" ]; then
		run systemctl --no-reload enable rtslib-fb-targetctl 2>&1
	else
		run systemctl enable --now rtslib-fb-targetctl 2>&1
	fi
}

apply()
{
	luns_names
	case $target_path in
	/*) ;;
	*) fail bad-path "$target_path" || return ;;
	esac
	case $target_path in
	*[!A-Za-z0-9._/+-]*) fail bad-path "$target_path" || return ;;
	esac
	luns_opened
	luns_present >/dev/null || [ $? -eq 7 ] || luns_present || return
	luns_wake || fail no-service || return
	until_true 60 luns_is_released || fail target-held "$target_name" || return
	luns_opened
	luns_reservations || (umask 077 && mkdir -p "$line/pr") || return
	luns_free || return
	if [ ! -e "$image" ]; then
		(umask 077 && mkdir -p "$target_path" && run truncate -s "$lun_size" "$image") ||
			fail no-room "$image" || return
	fi
	luns_record || return
	mkdir -p /var/lib/bascule/targetcli
	luns_still || return
	luns_commands | luns_cli || return
	if luns_small; then
		luns_grow || fail not-grown "$lun_name" "$lun_size" || return
		luns_record || return
	fi
	luns_allocate && luns_accelerate && luns_fstab_write
}

# The store's file stays: taking a LUN away never deletes data.
undo()
{
	luns_names
	luns_store || return 0
	luns_mine || return 0
	{
		echo 'set global auto_save_on_exit=false'
		! luns_mapped || echo "/iscsi/$target_iqn/tpg1/luns delete lun$lun_number"
		echo "/backstores/fileio delete $store"
		luns_others=0
		for luns_dir in "$tpg"/lun/lun_* "$tpg"/acls/* "$tpg"/np/*; do
			[ ! -d "$luns_dir" ] || luns_others=$((luns_others + 1))
		done
		[ ! -d "$tpg/lun/lun_$lun_number" ] || luns_others=$((luns_others - 1))
		[ $luns_others -ne 0 ] || [ ! -d "$tpg" ] || echo "/iscsi delete $target_iqn"
		echo '/ saveconfig'
		echo exit
	} | luns_cli
	! luns_store || fail still-there "$lun_name" || return
	luns_guard_remove || return
	[ -e "$luns_unit" ] || return 0
	run rm -f "$luns_unit" && run systemctl daemon-reload || return
	set -- "${luns_unit%/*}"/bascule-*.conf
	[ -e "$1" ] || run rm -f $luns_protector
}
