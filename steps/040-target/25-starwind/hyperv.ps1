# StarWind tells nothing without its password: a note says that it was asked, the console's probe proves the rest.
function Check {
	if (-not (have 'New-SWServer')) {
		warn 'by-hand' $node_name
	} elseif ((proof_get ('starwind-' + $target_iqn)) -eq '') {
		todo 'no-target' $target_name
	}
}

# In the order of their numbers, which is how a target counts its devices.
function starwind_luns {
	$all = @(rows $luns | Where-Object -FilterScript { ($_[1] -eq $target_name) -and ($_[7] -eq 'present') })
	for ($number = 0; $number -lt $all.Count; $number++) {
		$found = @($all | Where-Object -FilterScript { [int]$_[2] -eq $number })
		if ($found.Count -eq 0) {
			fail 'numbers' $target_name $number
		}
		, $found[0]
	}
}

function starwind_device($server, $row) {
	$file = $target_name + '-' + $row[2]
	if ($null -eq (was_get $file)) {
		if (-not [IO.File]::Exists([IO.Path]::Combine($target_path, $file + '.img'))) {
			$null = New-ImageFile -server $server -path $target_path -fileName $file -size ([long]$row[4] / 1MB)
		}
		was $file (Add-ImageDevice -server $server -path $target_path -fileName $file -sectorSize 512).Name
	}
	return (was_get $file)
}

function starwind_target($server) {
	foreach ($target in @($server.Targets)) {
		if ([string]$target.Name -eq $target_iqn) {
			return $target_iqn
		}
	}
	if ($null -eq (was_get 'target')) {
		target_folder_make
		$devices = @(@(starwind_luns) | ForEach-Object -Process { starwind_device $server $_ })
		was 'target' (New-Target -server $server -alias $target_name -devices $devices).Name
		warn 'open' $target_name
	}
	return (was_get 'target')
}

function Apply {
	$password = [string](secret ('starwind.' + $target_name))
	if ($password -eq '') {
		fail 'no-secret' ('starwind.' + $target_name)
	}
	$server = New-SWServer -host '127.0.0.1' -port 3261 -user 'root' -password 'unused'
	$server.AuthentificationInfo.Password = $password # module logging would record an argument
	$server.Connect()
	try {
		$name = starwind_target $server
	} finally {
		$server.Disconnect()
	}
	if ($name -ne $target_iqn) {
		fail 'other-name' $name
	}
	proof_put ('starwind-' + $target_iqn) $name
}
