role_units='libvirtd.socket libvirtd-ro.socket libvirtd-admin.socket virtlogd.socket'
role_wants=/etc/systemd/system/sockets.target.wants
role_conf=/etc/libvirt/qemu.conf
role_mark='# bascule (hypervisors/role)'
role_stale=/run/bascule-stale-libvirtd
role_daemon_conf=/etc/libvirt/libvirtd.conf
role_stale_uuid=/run/bascule-stale-host-uuid

# Sets $role_lines to what qemu.conf needs. Without migration_address, the QEMU that receives a VM listens on all
# addresses and accepts any sender. migration_host tells that address to a `virsh migrate` run by hand.
# Settings of the administrator's own are left alone.
role_migration()
{
	role_lines=
	migration_link "$node_name" || return 0
	role_set=$(sed -n -e '/^#/d' -e '/# bascule /d' -e '/migration_/p' $role_conf 2>/dev/null)
	for role_key in migration_address migration_host; do
		role_own=
		[ -z "$role_set" ] || role_own=$(printf '%s\n' "$role_set" |
			sed -n "s/^[[:space:]]*${role_key}[[:space:]]*=[[:space:]]*[\"']\([^\"']*\).*/\1/p")
		if [ -z "$role_own" ]; then
			role_lines="$role_lines${role_lines:+$bascule_newline}$role_key = \"$link\" $role_mark"
		elif [ "$role_own" != "$link" ]; then
			warn own-address "$node_name" $role_key "$role_own" "$link"
		fi
	done
}

role_written() { [ "$(grep -sF "$role_mark" $role_conf)" = "$role_lines" ]; }

# libvirtd reads the file only when it starts, and it is never restarted here: a Pacemaker monitor that loses its
# connection takes the VM for stopped, and Pacemaker then restarts it. Without VMs, libvirtd ends after two idle
# minutes. Until then $role_stale has its process id.
role_write()
{
	! role_written || return 0
	role_mode=$(stat -c %a $role_conf 2>/dev/null) || role_mode=600
	{
		grep -svF "$role_mark" $role_conf
		[ -z "$role_lines" ] || printf '%s\n' "$role_lines"
	} | put_file $role_conf "$role_mode"
	[ $? -ne 2 ] || return 1
	! first_line /run/libvirtd.pid || printf '%s\n' "$line" >$role_stale
}

# FILE: true if the libvirtd whose process id is in FILE still runs.
role_pending()
{
	first_line "$1" || return
	role_pid=$line
	first_line /run/libvirtd.pid && [ "$line" = "$role_pid" ]
}

# libvirt refuses a migration between hosts with one UUID, and many boards share theirs. So each node gets its own.
# The line names the node, because a cloned disk brings along another node's line.
# Sets $role_uuid to ours. True if the node has that, or a setting of the administrator's own.
role_has_uuid()
{
	role_uuid=
	# The source "smbios" is libvirt's default: the board's UUID.
	role_set=$(grep -Es '^[[:space:]]*host_uuid([[:space:]=]|_source[[:space:]=]*.machine-id)' $role_daemon_conf)
	case $role_set in
	*" $role_mark $node_name")
		role_uuid=${role_set##*= \"}
		role_uuid=${role_uuid%%\"*}
		;;
	'' | *"$role_mark"*) return 1 ;;
	esac
}

# [LINE]: replaces our line in libvirtd.conf. Like qemu.conf, it takes effect when libvirtd next starts.
role_put_uuid()
{
	[ $# -gt 0 ] || grep -qsF "$role_mark" $role_daemon_conf || return 0
	role_mode=$(stat -c %a $role_daemon_conf 2>/dev/null) || role_mode=644
	{
		grep -svF "$role_mark" $role_daemon_conf
		[ $# -eq 0 ] || printf '%s\n' "$1"
	} | put_file $role_daemon_conf "$role_mode"
	[ $? -ne 2 ] || return 1
	! first_line /run/libvirtd.pid || printf '%s\n' "$line" >$role_stale_uuid
}

# Reports the UUID that libvirtd uses now.
role_report_uuid()
{
	if role_pending $role_stale_uuid && first_line /sys/class/dmi/id/product_uuid; then
		role_uuid=$line
	fi
	[ -z "$role_uuid" ] || value node.host_uuid "$role_uuid"
}

# With the processor's help or by emulation: $acceleration. Emulation works, twenty times slower.
role_acceleration()
{
	acceleration=emulation
	[ ! -c /dev/kvm ] || acceleration=KVM
	[ "$acceleration" = emulation ] || return 0
	if grep -Eqm1 '^flags[[:space:]]*:.*[[:space:]](vmx|svm)([[:space:]]|$)' /proc/cpuinfo; then
		warn kvm-asleep "$node_name"
	else
		warn emulated "$node_name"
	fi
}

check()
{
	if [ "$task_undo" = yes ] && grep -qsF "$role_mark" $role_conf $role_daemon_conf; then
		return 0
	fi
	still_ours units || return
	have virsh && have qemu-system-x86_64 || todo no-package || return
	for role_unit in $role_units; do
		[ -L "$role_wants/$role_unit" ] || todo not-at-boot "$role_unit" || return
	done
	[ -S /run/libvirt/libvirt-sock ] && [ -S /run/libvirt/virtlogd-sock ] || todo silent || return
	if ! by_hand && [ "$task_undo" != yes ]; then
		role_migration
		role_written || todo migration "$node_name" || return
		! role_pending $role_stale || warn pending "$node_name"
		role_has_uuid || todo uuid "$node_name" || return
		role_report_uuid
	fi
	role_acceleration
	value node.acceleration "$acceleration"
	package_versions libvirt-daemon qemu-system-x86
	value node.hypervisor "$versions"
}

# Links instead of "systemctl enable", which runs through the old init scripts as well.
apply()
{
	role_migration
	role_write || return
	if ! role_has_uuid; then
		role_put_uuid "host_uuid = \"$(cat /proc/sys/kernel/random/uuid)\" $role_mark $node_name" || return
	fi
	role_new=
	mkdir -p $role_wants
	for role_unit in $role_units; do
		[ ! -L "$role_wants/$role_unit" ] || continue
		[ -e "/lib/systemd/system/$role_unit" ] || fail no-unit "$role_unit" || return
		role_new="$role_new $role_unit"
		run ln -s "/lib/systemd/system/$role_unit" "$role_wants/$role_unit" || return
	done
	[ -z "$role_new" ] || was units "$role_new"
	# shellcheck disable=SC2086 # a list of units
	run systemctl start $role_units || return
	until_true 60 virsh -q -c qemu:///system version || fail silent
}

undo()
{
	role_lines=
	role_ours=$(was_get units) || { role_write && role_put_uuid; return; }
	role_guests=$(virsh -q -c qemu:///system list --name 2>/dev/null)
	[ -z "$role_guests" ] || fail guests "$role_guests" || return
	for role_unit in $role_ours; do
		run rm -f "$role_wants/$role_unit"
	done
	# shellcheck disable=SC2086 # a list of units
	run systemctl stop libvirtd.service virtlogd.service $role_ours 2>&1
	role_write && role_put_uuid && was_drop
}
