service_file=/etc/iscsi/initiatorname.iscsi
service_rule=/etc/udev/rules.d/99-bascule-iscsi.rules
service_wants=/etc/systemd/system/sysinit.target.wants

# A session that was opened under another name: $service_alias.
service_alias()
{
	for service_session in /sys/class/iscsi_session/session*; do
		first_line "$service_session/initiatorname" || continue
		service_alias=$line
		[ "$line" = "$node_iqn" ] || return 0
	done
	return 1
}

service_named() { file_has $service_file "InitiatorName=$node_iqn"; }

# iscsid reads its name once, when it starts.
service_runs()
{
	first_line /run/iscsid.pid && [ -d "/proc/$line" ] &&
		[ ! $service_file -nt /run/iscsid.pid ]
}

service_lasting() { [ -L $service_wants/iscsid.service ] && [ -L $service_wants/open-iscsi.service ]; }

# A disk that is back after an interruption first answers that it has changed. The kernel repeats a command then
# only while that is younger than all its tries together may take (three minutes), unless it may try for ever.
# A path of a multipath map keeps the kernel's five tries: only when it fails does the map take
# another one, or wait.
service_rule_text()
{
	local disk='ACTION=="add|change", ENV{DEVTYPE}=="disk", DEVPATH=="*/session[0-9]*/block/sd*"'
	local tries='ATTR{device/scsi_disk/*/max_retries}'
	text_lines \
	'# Written by bascule (initiator/service): I/O waits for a storage server that is away.' \
		"$disk, ENV{DM_MULTIPATH_DEVICE_PATH}!=\"1\", $tries=\"-1\"" \
		"$disk, ENV{DM_MULTIPATH_DEVICE_PATH}==\"1\", $tries=\"5\""
}

service_patient() { file_matches $service_rule service_rule_text; }

# service_each_disk FUNCTION: calls it with each iSCSI disk's file max_retries, and sets $lun_map.
service_each_disk()
{
	local lun_dir tries
	for lun_dir in /sys/class/iscsi_session/session*/device/target*/*/block/*; do
		lun_dir=/sys/block/${lun_dir##*/}
		for tries in "$lun_dir"/device/scsi_disk/*/max_retries; do
			[ -e "$tries" ] || continue
			lun_mapped
			"$1" "$tries" || return
		done
	done
}

service_path_yields() { [ -z "$lun_map" ] || ! first_line "$1" || [ "$line" != -1 ]; }

# A udev event would read the disk, which hangs while its storage server is away.
service_put_tries()
{
	if [ -z "$lun_map" ]; then echo -1 >"$1"; else service_path_yields "$1" || echo 5 >"$1"; fi
}

# What "systemctl enable" does, without the run through the old init scripts that it adds to it.
service_enable()
{
	mkdir -p $service_wants || return
	for service_unit in iscsid.service open-iscsi.service; do
		run ln -sf "/lib/systemd/system/$service_unit" "$service_wants/$service_unit" || return
	done
}

check()
{
	if [ "${cluster_attached_only:-}" = yes ]; then
		[ "$task_undo" != yes ] || todo stopped
		return
	fi
	have iscsiadm || todo no-package || return
	! service_alias || fail alias "$service_alias" "$node_iqn" || return
	service_named || todo name "$node_iqn" || return
	service_lasting || todo not-at-boot || return
	service_runs || todo stopped || return
	service_each_disk service_path_yields || [ "$task_undo" = yes ] || todo sick-path "$node_name" || return
	[ "$task_undo" = yes ] || service_patient || todo impatient "$node_name"
}

files()
{
	printf 'InitiatorName=%s\n' "$node_iqn" | show_file $service_file
	service_rule_text | show_file $service_rule
}

apply()
{
	! service_alias || fail alias "$service_alias" "$node_iqn" || return
	if ! service_named; then
		[ ! -e $service_file ] || was initiatorname <$service_file
		printf 'InitiatorName=%s\n' "$node_iqn" | put_file $service_file 600
		[ $? -ne 2 ] || return 1
	fi
	service_enable || return
	service_runs || run systemctl restart iscsid || return
	until_true 10 service_runs || fail stopped || return
	if ! service_patient; then
		service_rule_text | put_file $service_rule 644
		[ $? -ne 2 ] || return 1
		run udevadm control --reload || return
	fi
	service_each_disk service_put_tries
}

undo()
{
	for service_session in /sys/class/iscsi_session/session*; do
		[ ! -d "$service_session" ] || fail sessions "$node_name" || return
	done
	run systemctl disable --now open-iscsi iscsid 2>&1
	run rm -f $service_rule
	if was_get initiatorname >/dev/null; then
		was_get initiatorname | put_file $service_file 600
		[ $? -ne 2 ] || return 1
	fi
	was_drop
}
