# The record of luns/write. It holds the nonce of the run that wrote the test file.
function write_proof($wwid, $guid) { 'write-' + $wwid + '-' + $guid }

# A trainee's work on a disk, read from its sectors: a check may not bring it online.

function disk_bytes($disk, [long]$at, $count) {
	$bytes = New-Object -TypeName byte[] -ArgumentList $count
	$stream = disk_stream $disk
	try {
		$null = $stream.Seek($at, [IO.SeekOrigin]::Begin)
		$null = $stream.Read($bytes, 0, $count)
	} finally {
		$stream.Dispose()
	}
	return , $bytes
}

# Where the file table of its NTFS volume begins; 0 = there is none. GPT, with sectors of 512 bytes.
function ntfs_table($disk) {
	$entries = disk_bytes $disk 1024 512
	foreach ($entry in 0..3) {
		$start = [BitConverter]::ToInt64($entries, $entry * 128 + 32) * 512
		$boot = disk_bytes $disk $start 512
		if ([Text.Encoding]::ASCII.GetString($boot, 3, 4) -ceq 'NTFS') {
			return $start + [BitConverter]::ToInt64($boot, 48) * $boot[13] * 512
		}
	}
	return 0
}

# Is there a record in use with this name, among the first 256? A name stands behind its length and one more byte.
function ntfs_has($disk, $name) {
	$table = disk_bytes $disk (ntfs_table $disk) 262144
	$pattern = '[\u00{0:x2}\u01{0:x2}\u03{0:x2}]{1}' -f $name.Length, [regex]::Escape($name)
	for ($at = 0; $at -lt $table.Length; $at += 1024) {
		if (($table[$at + 22] -band 1) -and ([Text.Encoding]::Unicode.GetString($table, $at, 1024) -match $pattern)) {
			return $true
		}
	}
	return $false
}

function lun_format_as_made {
	$disk = lun_disk
	if ((disk_style $disk) -eq 'RAW') {
		todo 'empty' $lun_name
	}
	# The sectors of a disk that another node owns cannot be read here.
	if (((disk_style $disk) -ne 'GPT') -or (($disk.Number -ne $null) -and ((ntfs_table $disk) -eq 0))) {
		todo 'no-ntfs' $lun_name
	}
	value 'lun.fsuuid' (disk_id $disk)
}
