function space_row($kind, $path) {
	$drive = drive_of $path
	row 'space' $kind $path (mebibytes $drive.TotalFreeSpace) (mebibytes $drive.TotalSize)
}

# Reads the records of target/luns.
function space_lun_files {
	$service = @('failed', 'stopped')[[int](lunfile_is_held $target_name)]
	foreach ($lun in @(lunfile_states (lunfile_folder))) {
		if ($lun.Problem -and ($lun.Target -eq $target_name)) {
			$drive = [IO.Path]::GetPathRoot($lun.Path)
			row 'lunfile' $lun.Problem $service $lun.Lun $lun.Path $drive '-' $target_name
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
