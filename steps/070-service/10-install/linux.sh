install_agent=/usr/local/sbin/bascule-alert
install_connector=/etc/systemd/system/bascule-connect.service
install_list=/etc/bascule/storage
install_plugin=/usr/lib/stonith/plugins/external/sbd
install_modules=/usr/local/lib/bascule-cluster
# The modules come before the programs that import them.
install_programs='cmap.py pair.py sbddisk.py scsi.py lunbar.py lunfence.py lib/handover.py
	reserved.py reserved.service fence-agent.sh test-reservation.py mount-gfs2.sh
	connect.sh start-sbd.sh fence-sbd.py drain.py
	dlm-guard.py dlm-guard.service alone.py alone.service
	watch-fencer.sh watch-fencer.service corosync-failed.sh corosync-failed@.service'
# Our services, each after the daemon that starts it.
install_watchers='corosync:bascule-dlm-guard corosync:bascule-alone corosync:bascule-reserved
	pacemaker:bascule-watch-fencer'

# Who shoots a node first has to miss it (token, then consensus), may have to wait its turn (of two nodes one
# does, as long as a watchdog) and then waits for the mailbox's message time. A machine that is back before
# that would join, be told that it was fenced, and restart again, for ever: $install_late seconds.
install_delay()
{
	install_late=$((cluster_token / 1000 + (cluster_token * 12 / 10 + 999) / 1000 + cluster_watchdog + cluster_msgwait))
}

# Sets $mounts to the units of every folder where the cluster may mount a LUN: a new node cannot know which it does.
install_mounts()
{
	set --
	while IFS=$bascule_tab read -r lun_name _ _ install_use _; do
		[ -n "$lun_name" ] && [ "$install_use" != quorum ] || continue
		lun_point
		set -- "$@" "$point" "$hypervisor_path" "$hypervisor_path-$name"
	done <<-EOF
	$luns
	EOF
	mounts=
	[ $# -gt 0 ] || return 0
	# shellcheck disable=SC2046 # names of units, which have no blanks
	for install_mount in $(printf '%s\n' $(systemd-escape -p --suffix=mount "$@") | sort -u); do
		mounts="$mounts${mounts:+ }$install_mount"
	done
}

# UNIT: what it has to know beyond its package.
install_text()
{
	case $1 in
	open-iscsi.service)
		text_lines '# Storage that is not there at boot may come later.' '[Unit]' 'StartLimitIntervalSec=0' \
			'[Service]' 'Restart=on-failure' 'RestartSec=10'
		;;
	sbd.service)
		text_lines '# SBD waits for its devices, which may move while the cluster runs.' \
			'[Unit]' 'After=open-iscsi.service iscsid.service' \
			'Wants=bascule-connect.service' 'RefuseManualStart=no' \
			'[Service]' 'TimeoutStartSec=infinity' \
			"ExecStartPre=/usr/bin/awk '{ left = $install_late - \$\$1; if (left > 0) system(\"sleep \" left) }' /proc/uptime" \
			'ExecStart=' 'ExecStart=/usr/local/sbin/bascule-start-sbd'
		;;
	system.slice)
		text_lines '# Without a weight, Nice= has no effect between services until a VM runs.' \
			'[Slice]' 'CPUWeight=100'
		;;
	corosync-qdevice.service)
		text_lines '# After five quick failures, systemd would give up.' \
			'[Unit]' 'StartLimitIntervalSec=0' '[Service]' 'RestartSec=2'
		;;
	corosync.service)
		text_lines '# Who cannot be fenced is no member: its peers would wait for it.' '[Unit]' \
			'After=sbd.service' 'Wants=bascule-dlm-guard.service bascule-alone.service bascule-reserved.service' \
			"OnFailure=bascule-corosync-failed@$install_late.service"
		;;
	resource-agents-deps.target)
		text_lines '# What the resources need: so it starts before the cluster and stops after it. Virtual machines' \
			'# stop after virt-guest-shutdown.target, if that was ever started.' \
			'[Unit]' 'After=libvirtd.service virtlogd.service open-iscsi.service iscsid.service virt-guest-shutdown.target' \
			'Wants=libvirtd.service open-iscsi.service virt-guest-shutdown.target'
		;;
	pacemaker.service)
		timeout_shutdown
		text_lines '# The cluster stops while what it has mounted is still there: a file system that goes first is' \
			'# a failure to it, and the node is fenced for that. A large virtual machine may be saved meanwhile.' \
			'[Unit]' "After=remote-fs.target${mounts:+ $mounts}" 'Wants=remote-fs.target bascule-watch-fencer.service' \
			'[Service]' \
			'# On a busy node, pacemakerd kills daemons that answer too slowly. Agents run at nice 0.' \
			'Nice=-10' 'ExecStop=-/usr/local/sbin/bascule-drain' \
			"TimeoutStopSec=$((shutdown_minutes + 10))min"
		;;
	*)
		timeout_shutdown
		text_lines '# After 30 minutes, systemd would kill the VMs that are still leaving.' \
			'[Unit]' "JobTimeoutSec=$((shutdown_minutes + 40))min"
		;;
	esac
}

install_connector_text()
{
	text_lines '# Written by bascule (service/install).' '[Unit]' \
		'Description=Connect the LUNs and paths that come late' \
		'After=open-iscsi.service iscsid.service multipathd.service' \
		'StartLimitIntervalSec=0' '[Service]' 'ExecStart=/usr/local/sbin/bascule-connect' \
		'Restart=on-failure' 'RestartSec=10'
}

install_list_path()
{
	text_lines "iscsi $list_number $path_iqn $path_address $path_port $list_name"
}

# What bascule-connect waits for.
install_list_text()
{
	local list_name list_target list_number list_state list_wwid
	text_lines '# Written by bascule (service/install): the paths to wait for at boot.'
	while IFS=$bascule_tab read -r list_name list_target list_number _ _ _ _ list_state; do
		[ "$list_state" != present ] || path_each "$list_target" install_list_path
	done <<-EOF
	$luns
	EOF
	while IFS=$bascule_tab read -r list_name list_wwid; do
		[ -z "$list_name" ] || text_lines "attached - $list_wwid - - $list_name"
	done <<-EOF
	${luns_attached:-}
	EOF
}

# NAME: sets $install_path, $install_mode and $REPLY, the text, for that one of $install_programs.
install_place()
{
	step_text "$1"
	case $1 in
	cmap.py | pair.py | sbddisk.py | scsi.py | lun*.py | */*)
		install_path=$install_modules/${1#*/} install_mode=644
		;;
	fence-agent.sh) install_path=/usr/sbin/fence_bascule install_mode=755 ;;
	mount-gfs2.sh) install_path=/usr/sbin/mount.gfs2 install_mode=755 ;;
	*.service) install_path=/etc/systemd/system/bascule-$1 install_mode=644 ;;
	*) install_path=/usr/local/sbin/bascule-${1%.*} install_mode=755 ;;
	esac
}

# Sets $install_path to the first one that is not.
install_programs_are_current()
{
	for install_program in $install_programs; do
		install_place "$install_program"
		{ [ $install_mode = 644 ] || [ -x "$install_path" ]; } && file_is "$install_path" "$REPLY" || return
	done
}

# SBD's unit needs them at the next boot, which may follow a power cut.
install_put_programs()
{
	install_renewed=
	! install_programs_are_current || return 0
	install_renewed=yes
	for install_program in $install_programs; do
		install_place "$install_program"
		text_lines "$REPLY" | put_file "$install_path" $install_mode
		[ $? -ne 2 ] && chmod $install_mode "$install_path" || return
		sync "$install_path" "${install_path%/*}" || return
	done
}

install_plugin_is_current()
{
	step_text sbd-plugin.sh
	[ -x $install_plugin ] && [ -e $install_plugin.distrib ] && file_is $install_plugin "$REPLY"
}

install_plugin_is_ours() { file_has $install_plugin '# Written by bascule (service/install).'; }

# Under the package's own name, the fence resource needs no change, and a node that is away keeps a plugin that works.
# The cluster may call it at any moment, so it is replaced by one rename.
install_put_plugin()
{
	! install_plugin_is_current || return 0
	if [ ! -e $install_plugin.distrib ] && install_plugin_is_ours; then
		fail no-plugin "$node_name" $install_plugin.distrib
		return
	fi
	run dpkg-divert --quiet --local --no-rename --divert $install_plugin.distrib --add $install_plugin || return
	if ! install_plugin_is_ours; then
		run cp -p $install_plugin $install_plugin.distrib && sync $install_plugin.distrib || return
	fi
	step_file sbd-plugin.sh | put_file $install_plugin 755
	[ $? -ne 2 ] && chmod 755 $install_plugin && sync $install_plugin "${install_plugin%/*}"
}

install_restore_plugin()
{
	[ -e $install_plugin.distrib ] || return 0
	! install_plugin_is_ours || run mv -f $install_plugin.distrib $install_plugin || return
	run dpkg-divert --quiet --local --no-rename --remove $install_plugin && run rm -f $install_plugin.distrib
}

# Debian starts a cluster of its own on a new machine.
install_is_member() { [ -L /etc/systemd/system/corosync.service.requires/sbd.service ]; }

# Sets $install_due to the watchers whose daemon runs without them, or with an earlier version. Returns 1 if none does.
install_watchers_due()
{
	install_due=
	install_is_member || return
	for install_pair in $install_watchers; do
		unit_has_process "${install_pair%:*}" || continue
		[ -z "${install_renewed:-}" ] && unit_has_process "${install_pair#*:}" && continue
		install_due=$install_due${install_due:+ }${install_pair#*:}
	done
	[ -n "$install_due" ]
}

install_units='open-iscsi.service sbd.service corosync.service corosync-qdevice.service
	resource-agents-deps.target pacemaker.service system.slice
	reboot.target poweroff.target halt.target kexec.target soft-reboot.target'
install_file() { file=/etc/systemd/system/$1.d/bascule.conf; }

# Two nodes that lose sight of each other shoot at the same moment unless one of them waits. The
# agent gives the longer wait to whoever would shoot the node with the weightier virtual machines;
# and it notes who was fenced, so that there is evidence.
# It is installed without its indentation, as on the clusters that already have it.
install_agent_text()
{
	step_text alert.sh
	sed "s/^$bascule_tab*//" <<-EOF
	$REPLY
	EOF
}

check()
{
	install_delay
	install_mounts
	for install_tool in corosync pacemakerd sbd dlm_controld mkfs.gfs2 cibadmin crm_mon; do
		have $install_tool || todo no-package "$install_tool" || return
	done
	[ -e $install_plugin ] || todo no-package cluster-glue || return
	[ -e /usr/lib/ocf/resource.d/heartbeat/VirtualDomain ] || todo no-package resource-agents || return
	# It is held too, once it is there.
	[ "${node_vote:-}" != has ] || have corosync-qdevice || todo no-package corosync-qdevice || return
	for install_unit in $install_units; do
		install_file "$install_unit"
		file_matches "$file" install_text "$install_unit" || todo order "$install_unit" || return
	done
	file_matches $install_connector install_connector_text && file_matches $install_list install_list_text ||
		todo late-storage "$node_name" || return
	[ "$task_undo" = yes ] || install_plugin_is_current || todo plugin "$node_name" || return
	[ "$task_undo" = yes ] || install_programs_are_current || todo program "$install_path" "$node_name" || return
	[ -x $install_agent ] && [ "$(cat $install_agent)" = "$(install_agent_text)" ] || todo agent || return
	[ "$task_undo" = yes ] || ! install_watchers_due || todo unwatched "${install_due%% *}" "$node_name" || return
	install_habits
}

files()
{
	for install_unit in $install_units; do
		install_file "$install_unit"
		install_text "$install_unit" | show_file "$file"
	done
	for install_program in $install_programs; do
		install_place "$install_program"
		text_lines "$REPLY" | show_file "$install_path"
	done
	step_file sbd-plugin.sh | show_file $install_plugin
	install_connector_text | show_file $install_connector
	install_list_text | show_file $install_list
	install_agent_text | show_file $install_agent
	install_panic_text | show_file $install_panic
	install_restarts_text | show_file $install_restarts
	install_journal_text | show_file $install_journal
}

apply()
{
	install_delay
	install_mounts
	install_put_programs && install_put_plugin || return
	install_list_text | put_file $install_list 644
	[ $? -ne 2 ] || return 1
	install_connector_text | put_file $install_connector 644
	case $? in
	0) install_changed=yes install_is_new=yes ;;
	1) install_changed='' install_is_new='' ;;
	*) return 1 ;;
	esac
	for install_unit in $install_units; do
		install_file "$install_unit"
		install_text "$install_unit" | put_file "$file" 644
		case $? in
		0) install_changed=yes ;;
		2) return 1 ;;
		esac
	done
	install_agent_text | put_file $install_agent 755
	[ $? -ne 2 ] || return 1
	install_mend_habits || return
	[ -z "$install_changed$install_renewed" ] || run systemctl daemon-reload
	# shellcheck disable=SC2086 # a list of units
	! install_watchers_due || run systemctl restart $install_due || return
	[ -n "$install_changed" ] || return 0
	run systemctl start virt-guest-shutdown.target || :
	# A node that has booted without the connector may still lack a path, or wait for one.
	[ -n "$install_is_new" ] && install_is_member || return 0
	run systemctl start --no-block bascule-connect
}

undo()
{
	cluster_daemons
	[ -z "$daemons" ] || fail cluster-runs "$node_name" || return
	for install_unit in $install_units; do
		install_file "$install_unit"
		run rm -f "$file"
		rmdir "${file%/*}" 2>/dev/null
	done
	[ ! -e $install_connector ] || run systemctl stop bascule-connect
	# A daemon that has failed leaves its watcher running.
	for install_pair in $install_watchers; do
		! unit_has_process "${install_pair#*:}" || run systemctl stop "${install_pair#*:}"
	done
	install_restore_plugin || return
	run rm -f $install_connector $install_list
	for install_program in $install_programs; do
		install_place "$install_program"
		run rm -f "$install_path"
	done
	rmdir $install_modules 2>/dev/null
	run rm -f $install_agent $install_panic $install_restarts $install_journal
	! was_get flush >/dev/null || run systemctl --no-reload mask $install_flush
	! was_get panic >/dev/null || was_get panic >/proc/sys/kernel/panic
	! was_get oops >/dev/null || was_get oops >/proc/sys/kernel/panic_on_oops
	# shellcheck disable=SC2046 # a list of words
	! was_get held >/dev/null || run apt-mark unhold $(was_get held)
	was_drop
	run systemctl daemon-reload
}
