service_file=/etc/iscsi/initiatorname.iscsi
service_rule=/etc/udev/rules.d/60-bascule-iscsi.rules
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
service_rule_text()
{
	text_lines \
	'# Written by bascule (initiator/service): what waits for a storage machine that is away never fails.' \
	'ACTION=="add|change", SUBSYSTEM=="scsi_disk", DEVPATH=="*/session[0-9]*/target*", ATTR{max_retries}="-1"'
}

service_patient() { file_matches $service_rule service_rule_text; }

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
	service_patient || todo impatient "$node_name"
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
	service_patient && return
	service_rule_text | put_file $service_rule 644
	[ $? -ne 2 ] || return 1
	run udevadm control --reload && run udevadm trigger --settle --subsystem-match=scsi_disk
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
