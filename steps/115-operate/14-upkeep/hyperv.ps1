function Check {
	$updates = (proof_get 'updates').Split(' ') + @('-', '-', '-')
	row 'updates' $updates[0] $updates[1] $updates[2] $updates[3]
}
