function disk_path {
	$type = '.vhdx'
	if ($vm_image -like '*.vhd') {
		$type = '.vhd'
	}
	return $lun_letter + ':\' + $vm_name + '\' + $vm_name + $type
}

function Check {
	cluster_member
	if (cluster_vm_leaves) {
		owner 'free'
		return
	}
	cluster_owner $lun_fsuuid
	if (by_hand) {
		vm_disk_as_made
		return
	}
	if (-not [IO.File]::Exists((disk_path))) {
		todo 'no-disk' $vm_name
	}
	if ([IO.File]::Exists((disk_path) + '.part')) {
		todo 'half' $vm_name
	}
}

# Copied under another name first: what has its name is whole.
function disk_copy($to) {
	if (-not [IO.File]::Exists($vm_image)) {
		fail 'no-image' $vm_image
	}
	$part = $to + '.part'
	$from = [IO.File]::Open($vm_image, 'Open', 'Read', 'Read')
	try {
		$out = [IO.File]::Open($part, 'Create', 'Write', 'None')
		try {
			$buffer = New-Object -TypeName byte[] -ArgumentList 4194304
			while (($got = $from.Read($buffer, 0, $buffer.Length)) -gt 0) {
				$out.Write($buffer, 0, $got)
				progress $out.Position $from.Length
			}
		} finally {
			$out.Dispose()
		}
	} finally {
		$from.Dispose()
	}
	[IO.File]::Move($part, $to)
}

# Without an image the machine gets an empty disk: its system is installed there.
function Apply {
	$path = disk_path
	$null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($path))
	if ([IO.File]::Exists($path)) {
		return
	}
	if ($vm_image -ne '') {
		disk_copy $path
	} else {
		$size = [long]$vm_disk
		# No size was named: half of the LUN, of which a dynamic disk takes only what is written.
		if ($size -eq 0) {
			$size = [long]([long]$lun_size / 2MB) * 1MB
		}
		$null = New-VHD -Path $path -SizeBytes $size -Dynamic
	}
}

function Undo {
	if (@(named $vm_name @(Get-VM) | Where-Object -FilterScript { [string]$_.State -ne 'Off' }).Count -gt 0) {
		fail 'runs' $vm_name
	}
	[IO.File]::Delete((disk_path))
}
