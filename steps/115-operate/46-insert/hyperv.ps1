# The image is copied beside the VM's disks, so that the VM can still migrate. VMs may share a folder.
function insert_path($vm) { (guest_folder $vm) + '\bascule-cd-' + ([string]$vm.Id).Substring(0, 8) + '.iso' }

# The first volume descriptor is in sector 16.
function insert_check_image($vm) {
	if (-not [IO.File]::Exists($action_text)) {
		fail 'no-iso' $action_text $node_name
	}
	$signature = New-Object -TypeName byte[] -ArgumentList 5
	$stream = [IO.File]::Open($action_text, 'Open', 'Read', 'Read')
	$stream.Position = 32769
	$null = $stream.Read($signature, 0, 5)
	$stream.Dispose()
	if ([Text.Encoding]::ASCII.GetString($signature) -cnotmatch 'CD001|BEA01') {
		fail 'not-iso' $action_text $node_name
	}
	room_require (file_bytes $action_text) (insert_path $vm) (guest_folder $vm)
}

function Check {
	role_owner_tell $action_resource
	$vm = action_guest
	if (((proof_get 'inserted') -eq $task_nonce) -and (@(guest_files $vm) -contains (insert_path $vm))) {
		return
	}
	# A login by key cannot look at a network share.
	if (-not (upload_ask $action_text) -and ($action_text -notlike '\\*')) {
		foretell { insert_check_image $vm }
	}
	todo 'not-inserted' $vm_name
}

# Generation 2 has no DVD drive at first, and can get one while it runs.
function Apply {
	$vm = action_guest
	$path = insert_path $vm
	$drives = @($vm.DVDDrives | Where-Object -FilterScript { $_ })
	insert_check_image $vm
	file_copy $action_text $path {
		if ($drives.Count -gt 0) {
			Set-VMDvdDrive -VMDvdDrive $drives[0] -Path $null
		}
	}
	if ($drives.Count -gt 0) {
		Set-VMDvdDrive -VMDvdDrive @((action_guest).DVDDrives)[0] -Path $path
	} else {
		Add-VMDvdDrive -VM $vm -Path $path
	}
	upload_drop $action_text
	proof_put 'inserted' $task_nonce
}
