# The loop that stops guests, against stand-ins for Hyper-V and a clock that jumps. Runs after the library.
# Prints what happens to each kind of guest, and after how many seconds.

. ([scriptblock]::Create([IO.File]::ReadAllText("$env:STEPS_DIR/115-operate/hyperv.ps1")))
Set-StrictMode -Version 2

$vms_stops = "web`t900"
function note($text) { $guest.Notes += $text }
function warn { note $args[0] }
function guest_tell_forced { note 'recorded' }
function guest_migrations_end { }
function guests_clock { $guest.Now }
function guests_active { if ($guest.State -eq 'Running') { $guest } }

function until_true {
	$guest.Now += 10
	if (($guest.State -eq 'Running') -and $guest.DownAt -and ($guest.Now -ge $guest.DownAt)) {
		$guest.State = 'Off'
		note "down at $($guest.Now)"
	}
}

# The guest's service ends as soon as its shutdown has begun.
function Get-CimInstance {
	@{ OperationalStatus = @(if ($guest.DownAt -or ($guest.Kind -match 'deaf|huge')) { 12 } else { 2 }) }
}

function Invoke-CimMethod($Arguments) {
	if (($guest.Kind -eq 'booting') -and ($guest.Now -lt 40)) {
		return @{ ReturnValue = [uint32]32780 }
	}
	if (($guest.Kind -eq 'locked') -and -not $Arguments.Force) {
		return @{ ReturnValue = [uint32]32781 }
	}
	$guest.DownAt = $guest.Now + [Math]::Max(10, [int]@{ slow = 720; stuck = 9999; timeout = 200 }[$guest.Kind])
	@{ ReturnValue = [uint32]$(if ($guest.Kind -eq 'timeout') { 32772 } else { 0 }) }
}

function Stop-VM([switch]$Save, [switch]$TurnOff) {
	note "$(if ($Save) { 'save' } elseif ($TurnOff) { 'off' }) at $($guest.Now)"
	if ($TurnOff -or ($guest.Kind -ne 'stuck')) {
		$guest.State = 'Off'
	}
	$job = [pscustomobject]@{ State = 'Running' }
	$job.psobject.Methods.Add([psscriptmethod]::new('StopJob', { note "cancelled at $($guest.Now)" }))
	$job
}

function trial($name, $how, $deadline, $kinds) {
	foreach ($kind in -split $kinds) {
		$guest = @{ Name = 'web'; Id = 'a1'; State = 'Running'; Kind = $kind; Now = 0; DownAt = 0; Notes = @()
			MemoryAssigned = @(1GB, 64GB)[[int]($kind -eq 'huge')] }
		if (guests_stop @(stop_order $guest $how) $deadline) {
			note 'still runs'
		}
		"$name ${kind}: " + ($guest.Notes -join ', ')
	}
}

trial 'stop' 'shutdown' '' 'fine booting slow locked deaf stuck timeout'
trial 'restart' 'forced' '' 'locked slow deaf'
trial 'ups' 'shutdown' '800' 'booting slow deaf huge stuck'
trial 'ups-save' 'save' '800' 'stuck'
