install_policy=/usr/sbin/policy-rc.d
install_mark='# Written by bascule (operate/install).'

check()
{
	update_state
	word_in "$update_state" 'installed restarted' || todo not-installed "$node_name"
}

# Another administrator may have resumed the node since it was drained.
install_is_empty()
{
	case ,$node_roles, in
	*,hypervisor,*) ;;
	*) return 0 ;;
	esac
	! watchdog_guests && { ! cluster_up || { standby_empty "$node_name" && standby_is "$node_name"; }; }
}

install_leave()
{
	cluster_up || pidof -s corosync >/dev/null || return 0
	run systemctl stop pacemaker && run systemctl stop corosync
}

# A policy of the owner's stays as it is. Ours may be left from an install that a reset has cut off.
install_quiet()
{
	[ ! -e $install_policy ] || return 0
	printf '%s\n' '#!/bin/sh' "$install_mark" 'exit 101' >$install_policy && chmod 755 $install_policy
}

install_end()
{
	! grep -qsxF "$install_mark" $install_policy || rm -f $install_policy
	# shellcheck disable=SC2046 # a list of words
	[ ! -s "$update_list.apt/held" ] || { run apt-mark hold $(cat "$update_list.apt/held") >/dev/null; } 2>&1
}

# Sets $install_due to NAME=VERSION for each package of the list, except those that are as new already, and those
# that the owner has put on hold since.
install_choose()
{
	install_due=
	install_owners=$(update_holds | grep -vxFf "$update_list.apt/held" | tr '\n' ' ')
	while read -r install_name _ install_version; do
		! word_in "$install_name" "$install_owners" || continue
		install_has=$(dpkg-query -W -f='${db:Status-Status} ${Version}' "$install_name" 2>/dev/null)
		case $install_has in
		'installed '*) dpkg --compare-versions "${install_has#* }" lt "$install_version" || continue ;;
		esac
		install_due="$install_due $install_name=$install_version"
	done <"$update_list"
}

# What dpkg cannot configure now is still due, and apt then reports it.
install_packages()
{
	run env DEBIAN_FRONTEND=noninteractive dpkg --force-confdef --force-confold --configure --pending 2>&1
	update_prune
	install_choose
	# shellcheck disable=SC2086 # a list of words
	update_apt "$update_list.apt" -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold \
		-o Dpkg::Use-Pty=0 --no-remove --allow-change-held-packages --mark-auto install $install_due 2>&1
}

apply()
{
	[ -e "$update_list" ] || fail no-list "$node_name" || return
	install_is_empty || fail in-service "$node_name" || return
	update_note begun && install_leave || return
	if ! grep -q '^(reboot) ' "$update_list"; then
		at_exit install_end
		install_quiet && install_packages || fail install-failed "$node_name" || return
		update_prune
		install_end || return
		trap - EXIT
	fi
	sync
	first_line /proc/sys/kernel/random/boot_id && update_note "$line"
}
