# Writing files, saving the earlier state for undo, and recording passed tests.

# state_folder KIND
# Returns the path of ProgramData\bascule\KIND, and creates that folder.
function state_folder($kind) {
	$data = [Environment]::GetEnvironmentVariable('ProgramData')
	if ([string]$data -eq '') {
		$data = [Environment]::GetFolderPath('CommonApplicationData')
	}
	$folder = [IO.Path]::Combine($data, 'bascule', $kind)
	$null = [IO.Directory]::CreateDirectory($folder)
	return $folder
}

# plain_file NAME
# Returns the name with "+" in place of each character that is unsafe in a file name.
function plain_file($name) {
	return ($name -replace '[^A-Za-z0-9_.()-]', '+')
}

# put_file PATH TEXT
# Replaces the file atomically if it differs. Returns whether it changed.
function put_file($path, $text) {
	if ([IO.File]::Exists($path) -and ([IO.File]::ReadAllText($path) -ceq $text)) {
		return $false
	}
	$null = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($path))
	[IO.File]::WriteAllText($path + '.new', $text)
	if ([IO.File]::Exists($path)) {
		[IO.File]::Replace($path + '.new', $path, [NullString]::Value)
	} else {
		[IO.File]::Move($path + '.new', $path)
	}
	return $true
}

# was_file KEY
# Returns the path where `was` saves KEY. Reads $bascule_task.
function was_file($key) {
	$folder = state_folder ([IO.Path]::Combine('was', (plain_file $bascule_task)))
	return [IO.Path]::Combine($folder, (plain_file $key))
}

# was KEY TEXT
# Saves TEXT unless an earlier attempt has saved KEY.
function was($key, $text) {
	$file = was_file $key
	if (-not [IO.File]::Exists($file)) {
		$null = put_file $file ([string]$text)
	}
}

# was_get KEY
# Returns what `was` saved, or $null.
function was_get($key) {
	$file = was_file $key
	if ([IO.File]::Exists($file)) {
		return [IO.File]::ReadAllText($file)
	}
	return $null
}

# was_drop
# Deletes all of this task's saved state.
function was_drop {
	$folder = [IO.Path]::GetDirectoryName((was_file 'x'))
	if ([IO.Directory]::Exists($folder)) {
		[IO.Directory]::Delete($folder, $true)
	}
}

# proof_file NAME
# Returns the path of the file that records a passed test.
function proof_file($name) {
	return [IO.Path]::Combine((state_folder 'proof'), (plain_file $name))
}

# proof_get NAME
# Returns the recorded text, or an empty string.
function proof_get($name) {
	$file = proof_file $name
	if ([IO.File]::Exists($file)) {
		return [IO.File]::ReadAllText($file).Trim()
	}
	return ''
}

# proof_put NAME TEXT
# Records the text.
function proof_put($name, $text) {
	$null = put_file (proof_file $name) ([string]$text)
}

# proof_drop NAME
# Deletes the record.
function proof_drop($name) {
	[IO.File]::Delete((proof_file $name))
}

# folder_is_open PATH
# True if the folder exists, and inherits a right for ordinary users. Rights that were set on it are the owner's choice.
function folder_is_open($path) {
	return [IO.Directory]::Exists($path) -and
		([string](Get-Acl -Path $path).Sddl -cmatch '\(A;(\w\w)*ID(\w\w)*;[^)]*;(BU|AU|WD|IU|DU)\)')
}

# private_folder PATH
# Creates the folder if necessary, and closes it to ordinary users. As on Hyper-V's own folders, the VMs' group may
# list it and create files, each of which then belongs to its VM. Rights that were set on it, as for its VM, stay.
function private_folder($path) {
	if ([IO.Directory]::Exists($path) -and -not (folder_is_open $path)) {
		return
	}
	$null = [IO.Directory]::CreateDirectory($path)
	$acl = Get-Acl -Path $path
	$own = @([regex]::Matches([string]$acl.Sddl, '\([AD];[^)]*\)') | ForEach-Object -Process { $_.Value }) `
		-cnotmatch '^\(.;(\w\w)*ID(\w\w)*;'
	$acl.SetSecurityDescriptorSddlForm('O:BAD:PAI' + ($own -join '') + '(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)' +
		'(A;OICI;FA;;;S-1-5-32-578)(A;OICIIO;FA;;;CO)(A;CI;0x12008f;;;S-1-5-83-0)')
	Set-Acl -Path $path -AclObject $acl
}
