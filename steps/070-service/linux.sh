# What a node would do by itself behind the cluster's back, in one that is built here and in an adopted one.

install_panic=/etc/sysctl.d/60-bascule-panic.conf
install_journal=/etc/systemd/journald.conf.d/bascule.conf
install_flush=systemd-journal-flush.service
install_restarts=/etc/needrestart/conf.d/bascule.conf

# Sets $loose to the installed packages of the cluster that are not held. Returns 1 if there is none.
install_loose()
{
	package_read
	loose=$package_loose
	[ -n "$loose" ]
}

# needrestart looks for services whose libraries have changed, and may restart them unasked.
# shellcheck disable=SC2016 # a variable of Perl
install_restarts_text()
{
	printf '%s\n' '# Written by bascule (service/install): the cluster is restarted node by node, by hand.' \
		'$nrconf{override_rc}{qr(^(corosync|corosync-qdevice|dlm|pacemaker|sbd|iscsid|open-iscsi)[.]service$)} = 0;'
}

install_panic_text()
{
	printf '%s\n' '# Written by bascule (service/install): a node whose kernel has given up comes back by itself.' \
		'kernel.panic = 10' 'kernel.panic_on_oops = 1'
}

# Who stays down after a panic is missed until somebody comes. The kernel tells `read`, which takes single
# bytes, only the first digit.
install_put_panic()
{
	was panic "$(cat /proc/sys/kernel/panic)" && was oops "$(cat /proc/sys/kernel/panic_on_oops)" || return
	install_panic_text | put_file $install_panic 644
	[ $? -ne 2 ] && echo 10 >/proc/sys/kernel/panic && echo 1 >/proc/sys/kernel/panic_on_oops
}

# After an oops, Corosync and SBD may run on while the node keeps its GFS2 locks.
install_panics_on_oops()
{
	first_line /proc/sys/kernel/panic_on_oops && [ "$line" = 1 ] && file_has $install_panic 'kernel.panic_on_oops = 1'
}

install_hold()
{
	install_restarts_text | put_file $install_restarts 644
	[ $? -ne 2 ] || return 1
	install_loose || return 0
	# An earlier apply may have held some already, and undo releases all of them.
	was held '' && echo "$loose" >>"$was_dir/held" || return
	# shellcheck disable=SC2086 # a list of words
	run apt-mark hold $loose
}

install_journal_text()
{
	printf '%s\n' '# Written by bascule (service/install): the last lines of a fenced node survive its reset.' \
		'[Journal]' 'Storage=persistent' 'SyncIntervalSec=10s'
}

# Without the flush unit the journal stays in memory, whatever its settings. A journald that does not restart
# gets them at the next boot.
install_put_journal()
{
	install_journal_text | put_file $install_journal 644
	case $? in
	1) return 0 ;;
	2) return 1 ;;
	esac
	if [ -L /etc/systemd/system/$install_flush ]; then
		was flush masked || return
		run systemctl --no-reload unmask $install_flush 2>&1 || :
	fi
	run systemctl try-restart systemd-journald || :
	run timeout 60 journalctl --flush || :
}

install_habits()
{
	[ ! -L /etc/systemd/system/multi-user.target.wants/libvirt-guests.service ] || todo guests || return
	[ "$(cat /proc/sys/kernel/panic)" = 10 ] && [ -e $install_panic ] || todo panic "$node_name" || return
	by_hand || install_panics_on_oops || todo oops "$node_name" || return
	! install_loose && [ -e $install_restarts ] || todo loose "${loose:-needrestart}" || return
	by_hand || [ -e $install_journal ] || todo journal "$node_name"
}

install_mend_habits()
{
	install_put_panic && install_hold && install_put_journal || return
	run systemctl --no-reload disable libvirt-guests 2>&1 || :
}
