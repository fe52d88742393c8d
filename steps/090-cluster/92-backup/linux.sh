backup_settings=/etc/bascule/backup
backup_program=/usr/local/sbin/bascule-backup
backup_unit=/etc/systemd/system/bascule-backup
backup_pieces_level=4

backup_settings_text()
{
	printf '%s = %s\n' cluster "$cluster_name" node "$node_name" vm_folder "$hypervisor_path" \
		repository "$backup_repository" at "$backup_at" keep "$backup_keep" host_key "$backup_host_key" \
		rate_limit "$backup_rate_limit" check_days "$backup_check_days" \
		"drill_days" "$backup_drill_days" read_only "$backup_read_only" incremental "$backup_incremental" |
		sed '/ = $/d'
}

# If restic is killed for lack of memory, the program goes on to clean up and to report it.
backup_service_text()
{
	printf '%s\n' '[Unit]' 'Description=Back up the VMs that are due' '[Service]' 'Type=oneshot' \
		'OOMPolicy=continue' \
		'ExecCondition=systemctl --quiet is-active pacemaker' "ExecStart=$backup_program schedule"
}

# It runs every hour, to repeat what has failed or was cancelled.
backup_timer_text()
{
	printf '%s\n' '[Timer]' "OnCalendar=*:${backup_at#*:}" '[Install]' 'WantedBy=timers.target'
}

# backup_section_text VM
backup_section_text()
{
	printf '%s\n' "$vms_settings" | vm=$1 awk -F '\t' '$1 "" == ENVIRON["vm"] { print $2 " = " $3 }'
}

# backup_each FUNCTION
# Calls FUNCTION PATH MODE for each file, with its text on stdin. Sets $backup_domains. Returns at the first failure.
backup_each()
{
	local one state
	[ -n "$backup_repository" ] || return 0
	backup_settings_text | "$1" $backup_settings/settings 644 &&
		backup_service_text | "$1" $backup_unit.service 644 &&
		backup_timer_text | "$1" $backup_unit.timer 644 || return
	backup_domains=
	while IFS=$bascule_tab read -r one _ _ _ state _; do
		[ "$state" = present ] || continue
		plain_name "$one" 40
		backup_domains="$backup_domains $name"
		backup_section_text "$one" | "$1" "$backup_settings/vms/$name" 644 || return
	done <<-EOF
	$vms
	EOF
}

# DOMAIN. A VM whose section was only deleted keeps its backups, unless the saved CIB is known to lack it.
backup_is_unlisted()
{
	local one name
	while IFS=$bascule_tab read -r one _; do
		[ -z "$one" ] || { plain_name "$one" 40 && [ "$name" != "$1" ]; } || return
	done <<-EOF
	$vms
	EOF
	grep -qsF " id=\"vm-$1\"" /var/lib/pacemaker/cib/cib.xml
	[ $? -ne 1 ]
}

# Sets $backup_left to the file of a VM that is leaving the cluster, or has left it. Returns 1 if there is none.
backup_leftover()
{
	for backup_left in "$backup_settings"/vms/*; do
		[ ! -e "$backup_left" ] || word_in "${backup_left##*/}" "$backup_domains" ||
			backup_is_unlisted "${backup_left##*/}" || return 0
	done
	return 1
}

backup_becomes_incremental()
{
	[ "$backup_incremental" = yes ] && ! file_has $backup_settings/settings 'incremental = yes'
}

# An older program could not restore a backup in pieces. The CIB has an absent node's level.
backup_away_suffice()
{
	local peer
	for peer in ${task_away:-}; do
		program_recorded "$peer" $backup_pieces_level || fail old-program "$peer" || return
	done
}

# Every node asks all others, so that none begins with pieces unless all can.
backup_peers_suffice()
{
	local peer said
	cluster_nodes
	for peer in $nodes_in; do
		! word_in "$peer" "${task_away:-}" || continue
		node_ask "$peer" "$program_probe [ \$level -ge $backup_pieces_level ] || exit 3
			bascule-backup try-view 2>&1"
		case $? in
		0) ;;
		1) fail no-fuse "$peer" "${said#*"$bascule_tab"}" || return ;;
		3) fail old-program "$peer" || return ;;
		*) fail not-asked "$peer" "$node_name" || return ;;
		esac
	done
}

# The first backups in pieces store most of the data again.
backup_warn_of_room()
{
	local said
	[ -s $backup_settings/password ] &&
		file_has $backup_settings/settings "repository = $backup_repository" || return 0
	if ! said=$(timeout 60 bascule-backup lacking-room 2>/dev/null); then
		warn room-unknown
	elif [ -n "$said" ]; then
		warn no-room "${said%"$bascule_tab"*}" "${said#*"$bascule_tab"}"
	fi
}

backup_compare() { cmp -s - "$1" || todo differs "$1" "$node_name"; }

backup_show() { show_file "$1"; }

backup_put()
{
	put_file "$1" "$2"
	[ $? -ne 2 ]
}

check()
{
	[ -n "$backup_repository" ] || ! by_hand || return 0
	if [ "$task_undo" != yes ] && backup_becomes_incremental; then
		backup_away_suffice || return
		backup_warn_of_room
	fi
	[ -d $backup_settings/vms ] || todo differs $backup_settings/vms "$node_name" || return
	[ "$task_undo" != yes ] || return 0
	backup_each backup_compare || return
	[ -n "$backup_repository" ] || return 0
	! backup_leftover || todo differs "$backup_left" "$node_name" || return
	first_line $backup_settings/id_ed25519.pub ||
		todo differs $backup_settings/id_ed25519.pub "$node_name" || return
	value node.backup_key "$line"
	bascule-backup published 2>/dev/null || todo not-published "$node_name" || return
	systemctl --quiet is-active bascule-backup.timer || todo no-timer "$node_name"
}

files() { backup_each backup_show; }

apply()
{
	! backup_becomes_incremental || backup_peers_suffice || return
	run mkdir -p $backup_settings/vms && backup_each backup_put || return
	[ -n "$backup_repository" ] || return 0
	while backup_leftover; do
		run rm "$backup_left" || return
	done
	run bascule-backup publish || return
	if [ ! -s $backup_settings/id_ed25519.pub ]; then
		rm -f $backup_settings/id_ed25519
		run ssh-keygen -q -t ed25519 -N '' -C "backup@$node_name" -f $backup_settings/id_ed25519 || return
	fi
	run systemctl --quiet enable bascule-backup.timer && run systemctl restart bascule-backup.timer
}

# An interrupted restore or a snapshot needs the node program, which service/agents removes once the LUNs are gone.
undo()
{
	for backup_left in "$hypervisor_path"*/*/restore.ready "$hypervisor_path"*/*/restore.unfinished; do
		[ ! -e "$backup_left" ] || fail unfinished "$backup_left" || return
	done
	for backup_left in "$hypervisor_path"*/*/snapshot; do
		[ ! -d "$backup_left" ] || fail has-snapshot "$(basename "${backup_left%/*}")" || return
	done
	[ ! -e $backup_unit.timer ] || run systemctl --quiet disable --now bascule-backup.timer bascule-backup.service
	for backup_left in /run/bascule-job/*; do
		! first_line "$backup_left/kind" || ! word_in "$line" 'backup restore drill clone' ||
			bascule-job cancel "${backup_left##*/}" || return
	done
	run rm -rf $backup_unit.timer $backup_unit.service $backup_settings /var/cache/bascule-backup
}
