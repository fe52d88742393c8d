backup_settings=/etc/bascule/backup
backup_library=/usr/local/lib/bascule/backup
backup_program=/usr/local/sbin/bascule-backup
backup_hook=/usr/local/lib/bascule/vm.d/10-restore
backup_unit=/etc/systemd/system/bascule-backup

backup_settings_text()
{
	printf '%s = %s\n' cluster "$cluster_name" node "$node_name" vm_folder "$hypervisor_path" \
		repository "$backup_repository" at "$backup_at" keep "$backup_keep" host_key "$backup_host_key" \
		rate_limit "$backup_rate_limit" check_days "$backup_check_days" \
		"drill_days" "$backup_drill_days" read_only "$backup_read_only" |
		sed '/ = $/d'
}

backup_service_text()
{
	printf '%s\n' '[Unit]' 'Description=Back up the VMs that are due' '[Service]' 'Type=oneshot' \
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
	for one in node repository access outcome check definition overlay download take restore snapshot clone \
		extract drill schedule preview jobs main; do
		step_file $one.py | "$1" $backup_library/$one.py 755 || return
	done
	[ -n "$backup_repository" ] || return 0
	step_file hook.sh | "$1" $backup_hook 755 &&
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

# Sets $backup_left to the file of a VM that has left the cluster file. Returns 1 if there is none.
backup_leftover()
{
	for backup_left in "$backup_settings"/vms/*; do
		[ ! -e "$backup_left" ] || word_in "${backup_left##*/}" "$backup_domains" || return 0
	done
	return 1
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
	[ -L $backup_program ] || todo differs $backup_program "$node_name" || return
	[ "$task_undo" != yes ] || return 0
	backup_each backup_compare || return
	[ -n "$backup_repository" ] || return 0
	! backup_leftover || todo differs "$backup_left" "$node_name" || return
	first_line $backup_settings/id_ed25519.pub ||
		todo differs $backup_settings/id_ed25519.pub "$node_name" || return
	value node.backup_key "$line"
	systemctl --quiet is-active bascule-backup.timer || todo no-timer "$node_name"
}

files() { backup_each backup_show; }

apply()
{
	run mkdir -p $backup_settings/vms && backup_each backup_put &&
		run ln -sf $backup_library/main.py $backup_program || return
	[ -n "$backup_repository" ] || return 0
	while backup_leftover; do
		run rm "$backup_left" || return
	done
	if [ ! -s $backup_settings/id_ed25519.pub ]; then
		rm -f $backup_settings/id_ed25519
		run ssh-keygen -q -t ed25519 -N '' -C "backup@$node_name" -f $backup_settings/id_ed25519 || return
	fi
	run systemctl --quiet enable bascule-backup.timer && run systemctl restart bascule-backup.timer
}

# A job needs the program for its clean-up, and an interrupted restore or a snapshot needs it at the next start.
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
	run rm -rf $backup_unit.timer $backup_unit.service $backup_hook $backup_settings $backup_library \
		/var/cache/bascule-backup $backup_program
}
