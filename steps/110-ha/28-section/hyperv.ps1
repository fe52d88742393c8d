function section_pairs { rows $vm_section | ForEach-Object -Process { $_[0] } }

function Check {
	cluster_member
	if (by_hand) {
		return
	}
	$recorded = @(section_get ('section-' + $vm_name)) -join "`t"
	if (($recorded -eq '') -or (($task_undo -ne 'yes') -and ($recorded -cne (@(section_pairs) -join "`t")))) {
		todo 'differs' $vm_name
	}
}

function Apply { section_set ('section-' + $vm_name) @(section_pairs) }

function Undo {
	order_drop ('section-' + $vm_name)
	order_drop ('snapshot-' + $vm_name)
}
