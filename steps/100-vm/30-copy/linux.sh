copy_names()
{
	lun_point
	plain_name "$vm_name" 40
	shared=$point/$name/$name.xml
	own=/etc/bascule/vm/$name.xml
	copy_autostart=/etc/libvirt/qemu/autostart/$name.xml
	copy_tpm=$point/$name/disk.tpm
	copy_rules=/etc/apparmor.d/abstractions/libvirt-qemu.d/bascule-$name
}

# libvirt's AppArmor profile lets swtpm open its state in the default place only, whatever the definition says.
copy_needs_rules() { [ -d /etc/apparmor.d/abstractions ] && grep -Fq "$copy_tpm" "$shared"; }

copy_rules_text() { printf '%s\n' '# Written by bascule (vm/copy).' "\"$copy_tpm/\" r," "\"$copy_tpm/**\" rwk,"; }

# Does the cluster still look after the machine here? Without its definition the agent would call it stopped.
copy_used() { cluster_up && cibadmin --query --xpath "//primitive[@id='vm-$name']" >/dev/null 2>&1; }

copy_vlans=/usr/local/lib/bascule/vm.d/10-vlan

# BRIDGE. True if its uplink is a VLAN. Sets $copy_uplink.
copy_is_tagged()
{
	for copy_uplink in "/sys/class/net/$1"/brif/*; do
		copy_uplink=${copy_uplink##*/}
		[ ! -e "/proc/net/vlan/$copy_uplink" ] || return 0
	done
	return 1
}

# Only a warning, since the physical switches may carry two tags. A trunk needs just one NIC on which it can tag.
# shellcheck disable=SC2086 # lists
copy_judge_tags()
{
	local bridge trunk="${vm_trunk:-no}"
	set -- ${vm_vlan:-}
	for bridge in ${vm_cards:-${hypervisor_switch:-}}; do
		if ! copy_is_tagged "$bridge"; then
			trunk=no
		elif [ "${1:-0}" != 0 ]; then
			warn two-tags "$vm_name" "$node_name" "$bridge" "$copy_uplink"
			return
		fi
		[ $# -eq 0 ] || shift
	done
	[ "$trunk" != yes ] || warn two-tags "$vm_name" "$node_name" "$bridge" "$copy_uplink"
}

# A restore publishes a new generation ID, which a node takes when it starts the VM.
copy_is_current()
{
	! cmp -s "$shared" "$own" || return 0
	[ -s "$own" ] && cmp -s "$shared" "${shared%/*}/applied.definition" &&
		[ "$(sed 's/<genid>[^<]*//' "$shared")" = "$(sed 's/<genid>[^<]*//' "$own")" ]
}

check()
{
	copy_names
	if [ "$task_undo" = yes ]; then
		[ -e "$own" ] || return 7
		# A VM that is being removed still has its resource at the first check.
		[ "${vm_state:-present}" != present ] || ! copy_used || return 7
		return 0
	fi
	copy_judge_tags
	[ -n "$lun_wwid" ] || todo no-definition "$vm_name" || return
	[ ! -s "$own" ] || ! drained_here || return 0
	vm_mounted || return
	[ -s "$shared" ] || folder=${shared%/*} vm_arrived "$name" || return
	[ -s "$shared" ] || todo no-definition "$vm_name" || return
	[ ! -e "$copy_autostart" ] || todo autostart "$vm_name" "$node_name" || return
	copy_is_current || { vm_away_catch_up "$name" && todo differs "$vm_name" "$node_name"; } || return
	! copy_needs_rules || copy_rules_text | cmp -s - "$copy_rules" ||
		todo apparmor "$vm_name" "$node_name" || return
	! vm_lacks "$own" || todo lacks "$vm_name" "$node_name" "$lacks"
}

files() { [ ! -s "$shared" ] || [ ! -e "$own" ] || show_file "$own" <"$shared"; }

copy_mounted()
{
	lun_user
	[ "$user" = "$point" ]
}

# For the nodes that are away, or fail before their turn (bascule-catch-up).
copy_publish()
{
	set -- "${shared%/*}/applied.definition" "${shared%/*}/applied.$node_name.part"
	cmp -s "$shared" "$1" || { install -m 600 "$shared" "$2" && sync "$2" && mv -f "$2" "$1" && sync "${1%/*}"; }
}

apply()
{
	copy_names
	lun_need || return
	# The cluster mounts the LUN on a new node some time after that node has joined.
	! cluster_up || until_true 240 copy_mounted || :
	vm_mounted || return
	[ -s "$shared" ] || fail no-definition "$vm_name" || return
	[ ! -e "$copy_autostart" ] || run virsh autostart --disable "$(basename "$own" .xml)" || return
	[ ! -x $copy_vlans ] || $copy_vlans make "$shared" 2>&1 || fail vlan "$vm_name" "$node_name" || return
	! vm_lacks "$shared" || fail lacks "$vm_name" "$node_name" "$lacks" || return
	if copy_needs_rules; then
		copy_rules_text | put_file "$copy_rules" 644
		[ $? -ne 2 ] || return 1
	fi
	copy_publish || return
	put_file "$own" 600 <"$shared"
	[ $? -ne 2 ] && sync "$own" && install -m 600 "$own" "$own.taken"
}

undo()
{
	copy_names
	! copy_used || return 0
	run rm -f "$own" "$copy_rules"
	rm -f "$own.taken"
	rmdir "${own%/*}" 2>/dev/null || :
}
