# Copies stdin with the paths of the old folder changed to the new one.
moved_paths()
{
	python3 -c 'import os, re, sys
old, new = map(os.fsencode, sys.argv[1:])
sys.stdout.buffer.write(re.sub(b"(?<=[\"\47> ])" + re.escape(old) + b"(?=/)", lambda _: new, sys.stdin.buffer.read()))
' "$moving_from" "$folder"
}

# VIRSH-ARG…. Sets $moved_xml to that definition with the new paths. Returns 7 if it has them already.
moved_definition()
{
	local before
	before=$(LC_ALL=C.UTF-8 virsh -c qemu:///system "$@" --security-info) &&
		moved_xml=$(printf '%s\n' "$before" | moved_paths) || return 1
	[ "$moved_xml" != "$before" ] || return 7
}

# Sets $moved_node to a node that the VM can migrate to without a restart of any VM. Call it under pins_during.
moved_destination()
{
	for moved_node in $members; do
		trial_copy && trial_pins "$role - - $moved_node" && trial_run || return
		[ -z "$(moves_of 'restart|stop' "$trial_moves")" ] || continue
		! printf '%s\n' "$trial_moves" | grep -qxF "$role live $node_name $moved_node" || return 0
	done
	return 1
}

# Only a new QEMU lets go of UEFI variables, a kernel or a CD. The agent gives $moved_file to the next migration.
moved_round_trip()
{
	moved_definition dumpxml "$domain" --migratable || return $(($? != 7))
	[ "$(virsh -q -c qemu:///system domstate "$domain")" = running ] &&
		! vm_fact_of "/run/libvirt/qemu/$domain.xml" blocker unreadable &&
		pins_during moved_destination || fail no-migration "$vm_name" "$moving_from" || return
	printf '%s\n' "$moved_xml" >"$moved_file" || return
	order_log move "$role" apply
	move_vm "$role" "$moved_node" && move_vm "$role" "$node_name" || return
	moved_definition dumpxml "$domain" --migratable
	[ $? -eq 7 ] || fail no-migration "$vm_name" "$moving_from"
}

# Saved memory has a definition of its own.
moved_saved()
{
	local state="$folder/$domain.state"
	[ -e "$state" ] || return 0
	if [ -e "$state.disks" ]; then
		moved_paths <"$state.disks" >"$state.disks.part" && sync "$state.disks.part" &&
			mv "$state.disks.part" "$state.disks" || return
	fi
	moved_definition save-image-dumpxml "$state" || return $(($? != 7))
	printf '%s\n' "$moved_xml" >"$moved_file" &&
		run virsh -q -c qemu:///system save-image-define "$state" "$moved_file" && sync "$state"
}

# True if a move to $folder has begun, or is about to. Sets $moving_from.
moved_pending()
{
	if vm_moving "$folder"; then
		[ "$moving_to" = "$folder" ]
	else
		vm_home
		moving_from=$home
		[ -e "$home" ] && [ ! "$home" -ef "$folder" ]
	fi
}

check()
{
	vm_folder
	vm_owner "$domain"
	[ "$task_undo" != yes ] || return 7
	! vm_elsewhere "$domain" || return 0
	vm_mounted || return
	! moved_pending || todo to-release "$vm_name" "${moving_from%/*}" || return
	for moved_old in "$hypervisor_path/$domain.moved" "$hypervisor_path"-*/"$domain.moved"; do
		[ -L "$moved_old" ] || [ ! -d "$moved_old" ] || warn old-copy "$vm_name" "$moved_old"
	done
}

apply()
{
	vm_folder
	role=vm-$domain moved_file=/run/bascule-job/$domain.xml
	vm_mounted && vms_settle || return 1
	vm_moving "$folder" || return 0
	[ -L "$moving_from" ] || [ ! -e "$moving_from" ] || fail not-moved "$vm_name" "$moving_from" || return
	mkdir -p "${moved_file%/*}" && at_exit "rm -f $moved_file" || return
	umask 077 # a definition may hold the password of a screen
	if vm_runs "$domain"; then
		moved_round_trip
	elif resource_where "$role"; then
		fail job-busy "$vm_name"
	else
		moved_saved
	fi || return
	vm_release_luns && run rm -f "$moving_from" && sync "${moving_from%/*}" && run rm "$folder/moving"
}
