function Check {
	role_owner_tell $action_resource
	if (guest_media (action_guest)) {
		todo 'inserted' $vm_name
	}
}

function Apply {
	foreach ($drive in @(guest_media (action_guest))) {
		$path = [string]$drive.Path
		Set-VMDvdDrive -VMDvdDrive $drive -Path $null
		if (iso_is_inserted $path) {
			[IO.File]::Delete($path)
		}
	}
}
