mtu_folder=/etc/systemd/network
mtu_mark='# Written by bascule (machines/mtu).'

# Sets $drop_ins for the first of bascule's files for $nic, and for that of the virtual switch, which may come later.
mtu_drop_ins()
{
	local file name role
	drop_ins=
	for file in "$mtu_folder"/0[356]-bascule-"$nic".network; do
		[ ! -e "$file" ] || drop_ins=${drop_ins:-$file.d/mtu.conf}
	done
	while IFS=$bascule_tab read -r name _ _ _ role _; do
		[ "$name,$role" = "$nic,switch" ] && ! nic_keeper "$hypervisor_switch" || continue
		if ! nic_keeper "$nic" || ifupdown_yields "$nic"; then
			drop_ins="$drop_ins $mtu_folder/04-bascule-port.network.d/mtu.conf"
		fi
	done <<-EOF
	$nics
	EOF
}

# FUNCTION: calls it with $nic, its $drop_ins, its $present MTU and the $wanted one. An undo wants what apply has found.
mtu_each()
{
	while IFS=$bascule_tab read -r nic wanted network; do
		[ -n "$nic" ] || continue
		first_line "/sys/class/net/$nic/mtu"
		present=$line
		mtu_drop_ins
		if [ "$task_undo" = yes ]; then
			[ -n "$present" ] && wanted=$(was_get "$nic") || continue
		elif [ "$drop_ins$network" = - ] && [ "${present:-0}" -gt "$wanted" ]; then
			continue # a larger MTU of the owner's carries these frames too
		fi
		"$1" </dev/null || return
	done <<-EOF
	$node_mtus
	EOF
}

mtu_text() { text_lines "$mtu_mark" '[Link]' "MTUBytes=$wanted"; }

mtu_is_set() { [ "$present" = "$wanted" ]; }

mtu_judge()
{
	mtu_is_set || todo other-mtu "$nic" "$node_name" "$wanted" || return
	for file in $drop_ins; do
		file_has "$file" "MTUBytes=$wanted" || todo not-lasting "$nic" "$node_name" || return
	done
}

# Many drivers reset the NIC. And DLM's open connections would go on sending frames that a lowered NIC drops.
mtu_may()
{
	[ -n "$present" ] && ! mtu_is_set || return 0
	[ -n "$drop_ins" ] || ! nic_keeper "$nic" || fail other-manager "$nic" "$node_name" "$other" "$wanted" || return
	for file in /run/libvirt/qemu/*.pid; do
		[ "${file##*/}" != driver.pid ] && first_line "$file" && [ -e "/proc/$line" ] || continue
		file=${file##*/}
		fail guests "$node_name" "${file%.pid}" || return
	done
	[ "$wanted" -lt "$present" ] && [ -e /etc/corosync/authkey ] || return 0
	cluster_daemons
	[ -z "$daemons" ] || fail lowers "$nic" "$node_name"
}

check()
{
	if [ "$task_undo" = yes ]; then
		grep -rqsxF "$mtu_mark" $mtu_folder || return 7
		return
	fi
	mtu_each mtu_judge && network_check && return
	# The dry run shows what apply would refuse.
	mtu_each mtu_may
	return 7
}

mtu_show() { for file in $drop_ins; do mtu_text | show_file "$file"; done; }

files() { mtu_each mtu_show; }

mtu_write()
{
	[ -n "$drop_ins" ] || return 0
	was "$nic" "$present" || return
	for file in $drop_ins; do
		mtu_text | put_file "$file" 644
		[ $? -ne 2 ] || return
	done
}

mtu_has_link() { first_line "/sys/class/net/$nic/carrier" && [ "$line" = 1 ]; }

# Each interface is up again before the next restarts, so that a bond or a second storage path carries the traffic.
mtu_set()
{
	local had_link=no
	! mtu_is_set || return 0
	! mtu_has_link || had_link=yes
	run ip link set dev "$nic" mtu "$wanted" 2>&1 || fail no-jumbo "$nic" "$node_name" "$wanted" || return
	[ $had_link = no ] || until_true 40 mtu_has_link || fail no-link "$nic" "$node_name"
}

mtu_back() { echo "ip link set dev $nic mtu $present"; }

# COMMAND…: changes the files. A reload makes networkd configure those interfaces anew, so it needs a reason.
mtu_change()
{
	mtu_each mtu_may && network_arm "$(mtu_each mtu_back)" || return
	"$@" && { mtu_each mtu_is_set || { mtu_each mtu_set && run networkctl reload; }; } || network_restore
}

apply() { mtu_change mtu_each mtu_write; }

confirm() { network_confirm; }

mtu_erase() { grep -rlZxF "$mtu_mark" $mtu_folder | xargs -0 rm -f; }

undo() { mtu_change mtu_erase && was_drop; }
