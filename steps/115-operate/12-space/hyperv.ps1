function space_row($kind, $path) {
	$drive = drive_of $path
	row 'space' $kind $path (mebibytes $drive.TotalFreeSpace) (mebibytes $drive.TotalSize)
}

# Reads the records of target/luns.
function space_lun_files {
	foreach ($record in [IO.Directory]::GetFiles((state_folder 'served'))) {
		$lines = @([IO.File]::ReadAllText($record) -split "`n")
		if (($lines.Count -eq 3) -and ($lines[0] -eq $target_name) -and -not [IO.File]::Exists($lines[2])) {
			$drive = [IO.Path]::GetPathRoot($lines[2])
			row 'lunfile' 'missing' 'failed' $lines[1] $lines[2] $drive '-' $target_name
		}
	}
}

function Check {
	space_lun_files
	space_row 'root' ([IO.Path]::GetPathRoot([Environment]::SystemDirectory))
	if ([IO.Directory]::Exists($target_path)) {
		space_row 'backing' $target_path
	}
}
