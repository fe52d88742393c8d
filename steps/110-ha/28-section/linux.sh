section_text() { printf '%s\n' "${vm_section%"$bascule_newline"}"; }

# A drained node is a member, but has no LUNs.
check()
{
	cluster_need || return
	! by_hand || return 0
	! drained_here || { member no && todo not-quorate "$node_name"; } || return
	vm_folder
	[ -f "$folder/applied.section" ] || todo differs "$vm_name" || return
	[ "$task_undo" = yes ] || section_text | cmp -s - "$folder/applied.section" || todo differs "$vm_name"
}

apply()
{
	vm_folder
	vm_mounted || return
	section_text | put_file "$folder/applied.section" 600
	[ $? -ne 2 ]
}

undo()
{
	vm_folder
	run rm -f "$folder/applied.section"
}
