# Prints a sed script that gives each disk that has still to grow its current size.
section_postponed()
{
	local own wanted file bytes
	printf '.\t%s\n%s\n' "$vm_disk" "$vm_disks" | while IFS=$bascule_tab read -r own wanted; do
		case $wanted in '' | *[!0-9]*) continue ;; esac
		file=disk.$own.raw
		[ "$own" != . ] || file=disk.img own=
		bytes=$(stat -L -c %s "$folder/$file" 2>/dev/null) && [ "$bytes" -lt "$wanted" ] || continue
		printf 's/^\\(disk%s\\)=.*/\\1=%s MiB/\n' "${own:+[.]$own}" $((bytes >> 20 ? bytes >> 20 : 1))
	done
}

# vm/grow leaves the disks alone while the memory is saved.
section_text()
{
	printf '%s\n' "${vm_section%"$bascule_newline"}" |
		sed -e "$([ ! -e "$folder/$domain.state" ] || section_postponed)"
}

# The record must not stop the apply that makes room.
section_lacks_room()
{
	[ -d "$folder" ] && [ $(($(stat -f -c '%a * %S' "$folder") >> 20)) -lt 4 ] || return 1
	warn no-room "$vm_name" "$lun_name"
}

# A drained node is a member, but has no LUNs.
check()
{
	cluster_need || return
	! by_hand || return 0
	! drained_here || { member no && todo not-quorate "$node_name"; } || return
	vm_folder
	if [ "$task_undo" = yes ]; then
		[ -f "$folder/applied.section" ]
	else
		section_text | cmp -s - "$folder/applied.section" || section_lacks_room
	fi || todo differs "$vm_name"
}

apply()
{
	vm_folder
	vm_mounted || return
	! section_lacks_room || return 0
	section_text | put_file "$folder/applied.section" 600
	[ $? -ne 2 ]
}

undo()
{
	vm_folder
	run rm -f "$folder/applied.section"
}
