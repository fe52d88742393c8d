function Check {
	if (by_hand) {
		lun_format_as_made
	} else {
		lun_format_check
	}
}

function Apply {
	lun_format_apply
}

function Undo {
	lun_format_undo
}
