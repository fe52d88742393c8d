role_units='libvirtd.socket libvirtd-ro.socket libvirtd-admin.socket virtlogd.socket'
role_wants=/etc/systemd/system/sockets.target.wants
role_conf=/etc/libvirt/qemu.conf
role_mark='# bascule (hypervisors/role)'
role_stale=/run/bascule-stale-libvirtd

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

role_pending()
{
	first_line $role_stale || return
	role_pid=$line
	first_line /run/libvirtd.pid && [ "$line" = "$role_pid" ]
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
	if [ "$task_undo" = yes ] && grep -qsF "$role_mark" $role_conf; then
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
		! role_pending || warn pending "$node_name"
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
	role_ours=$(was_get units) || { role_write; return; }
	role_guests=$(virsh -q -c qemu:///system list --name 2>/dev/null)
	[ -z "$role_guests" ] || fail guests "$role_guests" || return
	for role_unit in $role_ours; do
		run rm -f "$role_wants/$role_unit"
	done
	# shellcheck disable=SC2086 # a list of units
	run systemctl stop libvirtd.service virtlogd.service $role_ours 2>&1
	role_write && was_drop
}
