attach_names()
{
	lun_wwid=$lun_given_wwid
	attach_file=$multipath_folder/bascule-attached-$lun_wwid.conf
	# Version 0.9.9 has renamed the value, and has given the old name a weaker meaning.
	attach_flush=never
	# shellcheck disable=SC2016 # a variable of dpkg
	reads_get dpkg-query -W '-f=${Version}' multipath-tools 2>/dev/null
	case $REPLY in 0.[0-8].* | 0.9.[0-8]-*) attach_flush=no ;; esac
}

# For some arrays, multipath's own table stops the waiting when the last path is deleted. Maps of old partitions
# would keep the LUN busy.
attach_text() { map_text initiator/attach "flush_on_last_del $attach_flush" 'skip_kpartx yes'; }

# Sets $attach_disks to the SCSI disks that have the LUN's WWID, and $serial. Returns 1 if there is none.
attach_find()
{
	attach_disks=
	for lun_dir in /sys/block/sd*; do
		first_line "$lun_dir/device/wwid"
		case $line in
		"naa.$lun_wwid") serial=3$lun_wwid ;;
		"eui.$lun_wwid") serial=2$lun_wwid ;;
		*) continue ;;
		esac
		attach_disks="$attach_disks ${lun_dir##*/}"
	done
	[ -n "$attach_disks" ]
}

attach_check_unused()
{
	# shellcheck disable=SC2086 # a list of names
	lun_check_outside_use $attach_disks
}

# Reports what is on the LUN, for the dry run. A path to the passive controller of an array cannot be read.
attach_inspect()
{
	local disk dev
	for disk in $attach_disks; do
		dev=/dev/$disk
		first_line "/sys/block/$disk/device/state"
		[ "$line" = running ] || continue
		first_line "/sys/block/$disk/device/access_state"
		case $line in '' | active*) ;; *) continue ;; esac
		lun_content || continue
		value lun.signature "$content"
		return
	done
}

attach_joined()
{
	local joined_disk
	lun_find "$lun_wwid" && attached_map "$lun_wwid" || return
	for joined_disk in $attach_disks; do
		[ -e "/sys/block/$disk/slaves/$joined_disk" ] || return
	done
}

# Sets $attach_ports to the addresses by which an array knows this node.
attach_ports()
{
	local ports_file
	attach_ports=
	for ports_file in /sys/class/fc_host/host*/port_name /sys/class/scsi_host/host*/host_sas_address; do
		! first_line "$ports_file" || attach_ports=$attach_ports${attach_ports:+ }${line#0x}
	done
}

# True if the record of the paths needs no update. It is never replaced while a path is lost.
attach_recorded()
{
	local recorded_path
	attached_paths
	first_line "$proof" || return
	[ "$paths_up" -eq "$paths_all" ] || return 0
	for recorded_path in $paths_names; do
		word_in "$recorded_path" "$line" || return
	done
}

check()
{
	attach_names
	if [ "$task_undo" = yes ]; then
		[ -e "$attach_file" ] || todo no-map "$lun_name" || return
		value lun.wwid "$lun_wwid"
		return
	fi
	attach_ports
	attach_find || todo unseen "$node_name" "$lun_name" "$lun_wwid" "${attach_ports:--}" || return
	attach_check_unused || return
	if [ ! -e "$attach_file" ] || ! attach_joined; then
		attach_inspect
		todo no-map "$lun_name" || return
	fi
	value lun.wwid "$lun_wwid"
	map_is_configured "$attach_file" attach_text || todo gives-up "$lun_name" "$target_name" || return
	disk_check_size || return
	attach_recorded || todo new-paths "$node_name" "$lun_name" || return
	[ -z "$paths_lost" ] || warn lost-paths "$node_name" "$lun_name" "$paths_lost"
	[ "$paths_all" -gt 1 ] || warn single-path "$node_name" "$lun_name"
}

# A scan only adds disks. It would reset the link of a SATA port, and bring back iSCSI LUNs that were removed.
attach_scan()
{
	local scan_host
	for scan_host in /sys/class/scsi_host/host*; do
		first_line "$scan_host/proc_name"
		case $line in ahci | ata_* | [ps]ata_* | iscsi_tcp) continue ;; esac
		[ ! -e "$scan_host/scan" ] || echo '- - -' >"$scan_host/scan" || :
	done
	udevadm settle
}

apply()
{
	attach_names
	reservation_end || return
	attach_scan
	attach_ports
	until_true 10 attach_find || fail unseen "$node_name" "$lun_name" "$lun_wwid" "${attach_ports:--}" || return
	attach_check_unused || return
	if ! attach_joined || ! map_is_configured "$attach_file" attach_text; then
		map_create "$attach_file" attach_text || return
		until_true 60 attach_joined || fail no-map "$lun_name" || return
	fi
	proof_file "login-$target_name"
	[ -e "$proof" ] || login_record || return
	disk_rescan || return
	attach_recorded && return
	printf '%s\n' "$paths_names" | put_file "$proof" 644
	[ $? -ne 2 ]
}

# The disks stay for as long as the array maps the LUN to this node.
undo()
{
	attach_names
	! attached_map "$lun_wwid" || map_remove || return
	proof_file "paths-$lun_wwid"
	run rm -f "$attach_file" "$proof"
}
