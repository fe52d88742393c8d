move_tpm_hook=/usr/local/lib/bascule/vm.d/20-tpm

# True if a disk of the running VM has been switched to its copy.
move_switched() { [ -n "$(find "$moving_from/" -maxdepth 1 -type l ! -name '*.link')" ]; }

# Sets $move_work to none, begin, continue or abandon, and for these $moving_from and $moving_to.
move_find()
{
	move_work=none
	vm_home
	if vm_moving "$home" || vm_moving "$folder"; then
		if [ "$moving_to" = "$folder" ]; then
			[ -L "$moving_from" ] || [ ! -e "$moving_from" ] || move_work='continue'
			[ -e "$moving_from" ] || mountpoint -q "${moving_from%/*}" ||
				fail unreadable "$vm_name" "$moving_from" "$node_name"
		elif [ "$moving_from" = "$folder" ] && [ ! -L "$folder" ] && ! move_switched; then
			move_work=abandon
		else
			fail unfinished "$vm_name" "$moving_from" "$moving_to"
		fi
	elif [ "$home" = "$folder" ] || [ "$home" -ef "$folder" ]; then
		return 0
	elif [ -e "$home/disk.img" ]; then
		move_work=begin moving_from=$home moving_to=$folder
	else
		# Its LUN has another mount point after a change of [hypervisor] path.
		[ -e "$folder/disk.img" ] || fail unreadable "$vm_name" "$home" "$node_name"
	fi
}

# Prints what the move could not carry: a link, a file beside the folder, or a disk that may have a backing file.
move_foreign()
{
	find "$moving_from" -maxdepth 1 -type l ! -lname "$folder/*"
	vm_facts "$moving_from/$domain.xml" "/run/libvirt/qemu/$domain.xml"
	printf '%s\n' "$facts" | awk -F '\t' -v lun="${moving_from%/*}/" -v own="$moving_from/" '
		$1 == "unreadable" { print $2 }
		$1 == "drive" && $8 !~ /^(raw|-)$/ { print $5 " (" $8 ")" }
		$1 == "path" && index($3, lun) == 1 && (index($3, own) != 1 || substr($3, length(own) + 1) ~ /\//) {
			print $3
		}'
}

# FOLDER. Saved memory has its reserve on the LUN already.
move_bytes()
{
	du -sbL --exclude='*.state' --exclude='*.part' --exclude='*.moved' "$1" 2>/dev/null | cut -f1 | grep . || echo 0
}

move_possible()
{
	local node said task=move
	[ "$move_work" = begin ] || task=end-move
	vm_admit $task "$moving_from" || return
	[ "$move_work" != begin ] || { [ ! -L "$folder" ] && [ -z "$(ls -A "$folder" 2>/dev/null)" ]; } ||
		fail folder-taken "$vm_name" "$moving_from" "$folder" || return
	[ -L "$moving_from.moved" ] || [ ! -e "$moving_from.moved" ] ||
		fail old-copy "$vm_name" "$moving_from.moved" || return
	said=$(move_foreign | head -n 1)
	[ -z "$said" ] || fail foreign-file "$vm_name" "$said" || return
	[ ! -d "$moving_from/disk.tpm" ] || ! vm_runs "$domain" || fail open-tpm "$vm_name" || return
	cluster_look
	cluster_nodes
	for node in $nodes_in; do
		# Every node had the LUN when the move began, so it can end without one that has died since.
		if [ $task = end-move ] && word_in "$node" "${task_away:-}"; then continue; fi
		word_in "$fs@$node" "$started" || fail node-away "$vm_name" "$node" "$lun_name" || return
	done
	vm_job_allowed && vm_room $(($(move_bytes "$moving_from") - $(move_bytes "$folder")))
}

check()
{
	vm_folder
	vm_owner "$domain"
	[ "$task_undo" != yes ] || return 7
	! vm_elsewhere "$domain" || return 0
	vm_mounted && move_find || return
	case $move_work in
	none) ;;
	abandon) todo to-abandon "$vm_name" "$moving_to" ;;
	*) move_possible && todo to-move "$vm_name" "$moving_from" "$folder" ;;
	esac
}

# From now on the VM needs both file systems.
move_constrain()
{
	set -- "vm-$domain"
	cib_find "//primitive[@id='$1']"
	[ $? -eq 105 ] || cib_merge "<constraints>
		<rsc_order id=\"$1-after-$fs\" first=\"$fs-clone\" then=\"$1\" kind=\"Mandatory\"/>
		<rsc_colocation id=\"$1-with-$fs\" rsc=\"$1\" with-rsc=\"$fs-clone\" score=\"INFINITY\"/></constraints>"
}

# QEMU keeps a CD or UEFI variables open while their folder gets another name. Once the copy has reloaded its AppArmor
# profile, each access is judged by that name.
move_allow_old()
{
	local profile rule="  \"$moving_from.moved/*\" rwk,"
	vm_runs "$domain" || return 0
	profile=/etc/apparmor.d/libvirt/libvirt-$(virsh -q -c qemu:///system domuuid "$domain")
	[ ! -f "$profile" ] || file_has "$profile" "$rule" || sed -i "/^}/i\\$rule" "$profile"
}

move_job() { vm_job_run move /usr/local/lib/bascule/current/python/move.py "$@"; }

apply()
{
	vm_folder
	vm_mounted && move_find || return 1
	case $move_work in
	none) return 0 ;;
	abandon)
		move_job "$folder" "$moving_to" abandon && vm_release_luns && rm "$folder/moving"
		return
		;;
	esac
	move_possible || return
	[ "$move_work" != begin ] || move_job "$moving_from" "$folder" begin || return
	move_constrain && move_allow_old || return
	move_job "$moving_from" "$folder" || return
	[ ! -x $move_tpm_hook ] || ! vm_runs "$domain" || $move_tpm_hook flush "$domain" "$folder"
}
