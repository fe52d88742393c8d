# Files that the admin host sends. Each source has its own folder below ProgramData\bascule\upload.

# upload_folder PATH
# Returns the folder of the upload that PATH belongs to, or nothing.
function upload_folder($path) {
	if ($path -match '^C:\\ProgramData\\bascule\\upload\\\w+(?=\\|$)') {
		return $Matches[0]
	}
}

# upload_ask PATH
# If PATH is an upload, asks the engine to send it before Apply, and returns true.
function upload_ask($path) {
	if (-not (upload_folder $path)) {
		return $false
	}
	bascule_mark 'upload' @($path)
	return $true
}

# upload_drop PATH
# Deletes the upload that PATH belongs to, if any.
function upload_drop($path) {
	foreach ($folder in @(upload_folder $path | Where-Object -FilterScript { [IO.Directory]::Exists($_) })) {
		[IO.Directory]::Delete($folder, $true)
	}
}

# upload_end CODE
# Exits with the code, or returns it under upload_serve.
function upload_end($code) {
	if (-not (have 'upload_is_served')) {
		exit $code
	}
	$code
}

# upload_begin FOLDER STAMP BYTES
# Called by the engine. Keeps what has arrived if the source has the same STAMP. Exits with 7 if the rest would leave
# less than 1 GiB free. The lease has closed ProgramData\bascule to all but administrators.
function upload_begin($folder, $stamp, [long]$bytes) {
	$file = $folder + '\.stamp'
	if (-not [IO.File]::Exists($file) -or ([IO.File]::ReadAllText($file) -cne $stamp)) {
		upload_drop $folder
		$null = put_file $file $stamp
	}
	$bytes -= file_bytes @(files_below $folder)
	upload_end @(0, 7)[[int]((drive_of $folder).TotalFreeSpace -lt $bytes + 1GB)]
}

# upload_receive STREAM LENGTH
# Writes LENGTH bytes, which come as lines of base64 on the standard input.
function upload_receive($stream, $length) {
	while ($length -gt 0) {
		$line = $bascule_stdin.ReadLine()
		if ($null -eq $line) {
			throw (New-Object -TypeName IO.EndOfStreamException)
		}
		$data = [Convert]::FromBase64String($line)
		$stream.Write($data, 0, $data.Length)
		$length -= $data.Length
	}
}

# upload_piece FILE SIZE OFFSET LENGTH SHA256 MODE
# Called by the engine. Receives that part of the file if MODE is write. Exits with 0 if it has that hash, else with 7.
function upload_piece($file, [long]$size, [long]$offset, [int]$length, $sha256, $mode) {
	$null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($file))
	# A session whose connection broke without a word may still have the file open.
	$stream = [IO.File]::Open($file, 'OpenOrCreate', 'ReadWrite', 'ReadWrite, Delete')
	try {
		$stream.SetLength($size)
		$stream.Position = $offset
		if ($mode -eq 'write') {
			upload_receive $stream $length
			$stream.Position = $offset
		}
		$data = (New-Object -TypeName IO.BinaryReader -ArgumentList $stream).ReadBytes($length)
	} finally {
		$stream.Dispose()
	}
	$hash = [BitConverter]::ToString([Security.Cryptography.SHA256]::Create().ComputeHash($data))
	upload_end @(0, 7)[[int]($hash.Replace('-', '') -ne $sha256)]
}

# upload_serve
# Called by the engine. Runs each call of upload_begin or upload_piece that arrives, padded to 4 KiB, until the engine
# closes the connection. Starting PowerShell for each would take hours for a large disk.
function upload_serve {
	function upload_is_served { }
	while ($true) {
		$bascule_lifetime.CancelAfter(660000) # the engine waits 10 minutes for a call
		$call = New-Object -TypeName IO.MemoryStream
		upload_receive $call 4096
		$code = & ([ScriptBlock]::Create([Text.Encoding]::UTF8.GetString($call.ToArray())))
		[Console]::Out.WriteLine("`n@upload " + $code)
	}
}
