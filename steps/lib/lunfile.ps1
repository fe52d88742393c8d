# Which file a storage server has been serving as a LUN (docs/dev/disks.md). The folder `served` has the lines TARGET,
# LUN and PATH for each LUN, `identity` the identity of its file, and `held` a file for each target that was disabled.

# lunfile_identity PATH
# Returns "CREATED ID". A copy has another id, and a file on another volume another time of creation. ID is missing
# if fsutil gives none; the words around it are translated.
function lunfile_identity($path) {
	try {
		$answer = [string](run_program { & fsutil.exe file queryfileid $path })
	} catch {
		$answer = ''
	}
	return ([string][IO.File]::GetCreationTimeUtc($path).Ticks + ' ' + [regex]::Match($answer, '0x\w{16,}').Value)
}

# lunfile_state STATE RECORD
# Returns the Target, Lun and Path of a record in `served`, and as its Problem missing, replaced or nothing. STATE is
# the folder of all records. No VHDX is smaller than 1 MiB.
function lunfile_state($state, $record) {
	$target, $lun, $path = [IO.File]::ReadAllText($record).Split("`n")
	$file = [IO.Path]::Combine($state, 'identity', [IO.Path]::GetFileName($record))
	$problem = ''
	if (-not [IO.File]::Exists($path)) {
		$problem = 'missing'
	} elseif ((New-Object -TypeName IO.FileInfo -ArgumentList $path).Length -lt 1MB) {
		$problem = 'replaced'
	} elseif ([IO.File]::Exists($file)) {
		$was, $now = [IO.File]::ReadAllText($file).Split(' '), (lunfile_identity $path).Split(' ')
		if (($was[0] -ne $now[0]) -or ($was[1] -and $now[1] -and ($was[1] -ne $now[1]))) {
			$problem = 'replaced'
		}
	}
	return @{ Target = $target; Lun = $lun; Path = $path; Problem = $problem; Identity = $file }
}

# lunfile_states STATE
# Returns lunfile_state for every LUN.
function lunfile_states($state) {
	foreach ($record in @([IO.Directory]::GetFiles([IO.Path]::Combine($state, 'served')) -notlike '*.new')) {
		lunfile_state $state $record
	}
}

# lunfile_accept STATE
# Records each file beside which the user has put FILE.accepted. That counts once.
function lunfile_accept($state) {
	foreach ($lun in @(lunfile_states $state)) {
		if (($lun.Problem -ne 'missing') -and [IO.File]::Exists($lun.Path + '.accepted')) {
			[IO.File]::WriteAllText($lun.Identity, (lunfile_identity $lun.Path))
			[IO.File]::Delete($lun.Path + '.accepted')
		}
	}
}

# lunfile_lacking STATE
# Returns the names of the targets that lack a file. A missing one does not count if the service no longer lists its
# disk, as after a removal in Server Manager.
function lunfile_lacking($state) {
	foreach ($lun in @(lunfile_states $state | Where-Object -FilterScript { $_.Problem })) {
		if (($lun.Problem -eq 'replaced') -or
			(Get-IscsiVirtualDisk | Where-Object -FilterScript { $_.Path -eq $lun.Path })) {
			$lun.Target
		}
	}
}

# lunfile_enable TARGET ENABLE
# Enables or disables the target, if it still exists.
function lunfile_enable($name, [bool]$enable) {
	if (Get-IscsiServerTarget | Where-Object -FilterScript { $_.TargetName -eq $name }) {
		Set-IscsiServerTarget -TargetName $name -Enable $enable
	}
}

# lunfile_release STATE
# Enables the held targets that have all their files again. Returns the names of the others.
function lunfile_release($state) {
	lunfile_accept $state
	foreach ($mark in [IO.Directory]::GetFiles([IO.Path]::Combine($state, 'held'))) {
		$name = [IO.File]::ReadAllText($mark)
		if (@(lunfile_lacking $state) -contains $name) {
			$name
			continue
		}
		lunfile_enable $name $true
		[IO.File]::Delete($mark)
	}
}

# lunfile_retry TRIES BLOCK
# Runs the block every five seconds, until it neither fails nor returns anything.
function lunfile_retry($tries, [scriptblock]$attempt) {
	for (; $tries -gt 0; $tries--) {
		try {
			if (-not (& $attempt)) {
				return
			}
		} catch {
			[Console]::Out.WriteLine($_.Exception.Message)
		}
		[Threading.Thread]::Sleep(5000)
	}
}

# lunfile_guard STATE
# The task at boot. It starts the target service, whose own start is delayed. A target that lacks one of its files is
# disabled until it has them; that needs the service, so the port is blocked meanwhile. The service may not answer at
# first, and is stopped while somebody puts a file back.
function lunfile_guard($state) {
	$ErrorActionPreference = 'Stop'
	try {
		lunfile_accept $state
		if (lunfile_states $state | Where-Object -FilterScript { $_.Problem }) {
			$null = New-NetFirewallRule -Name 'bascule-iscsi-boot' -DisplayName 'bascule-iscsi-boot' `
				-Action Block -Protocol TCP -LocalPort 3260 -ErrorAction SilentlyContinue
		}
		lunfile_retry 36 {
			Start-Service -Name WinTarget
			foreach ($name in @(lunfile_lacking $state)) {
				[IO.File]::WriteAllText([IO.Path]::Combine($state, 'held', $name), $name)
				lunfile_enable $name $false
			}
		}
	} finally {
		Remove-NetFirewallRule -Name 'bascule-iscsi-boot' -ErrorAction SilentlyContinue
	}
	lunfile_retry ([int]::MaxValue) { lunfile_release $state }
}

# lunfile_folder
# Returns STATE for the functions above, and creates the folders in it.
function lunfile_folder {
	$null = (state_folder 'identity'), (state_folder 'held')
	return [IO.Path]::GetDirectoryName((state_folder 'served'))
}

# lunfile_is_held TARGET
# True if the task at boot has disabled the target.
function lunfile_is_held($target) { [IO.File]::Exists([IO.Path]::Combine((state_folder 'held'), $target)) }
