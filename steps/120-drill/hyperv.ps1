# What the drills share on Windows: who is where, the cluster's own times, phases as a node that looks on tells
# them, and what is left over. A deed is done by SYSTEM on a member of the cluster: the cluster does the rest.

# This machine, as the cluster file calls it.
function drill_me {
	foreach ($row in @(rows $nodes)) {
		if ($row[0] -eq [Environment]::MachineName) {
			return $row[0]
		}
	}
	return [Environment]::MachineName
}

function drill_hypervisors {
	return @(rows $nodes | Where-Object -FilterScript { ($_[1].Split(',') -contains 'hypervisor') -and ($_[5] -eq 'present') } |
		ForEach-Object -Process { $_[0] })
}

# A property that not every version has.
function drill_number($object, $name, $other) {
	$property = $object.psobject.Properties[$name]
	if (($property -eq $null) -or ($property.Value -eq $null)) {
		return [long]$other
	}
	return [long]$property.Value
}

# Isolated and Quarantined stand beside the state: such a node is there, but out of the cluster's hands.
function drill_state($node) {
	$outside = cluster_node_outside $node
	if ($outside -ne '') {
		return $outside
	}
	return [string]$node.State
}

function drill_groups {
	return @(Get-ClusterGroup | Where-Object -FilterScript { [string]$_.GroupType -eq 'VirtualMachine' })
}

# Where the cluster runs the virtual machine, '' = nowhere.
function drill_at {
	foreach ($group in @(drill_groups)) {
		if (([string]$group.Name -eq $drill_vm) -and ([string]$group.State -eq 'Online')) {
			return [string]$group.OwnerNode.Name
		}
	}
	return ''
}

# --- would another failure be borne? ----------------------------------------------------------

function because {
	return , $args
}

function drill_nodes_whole {
	$all = @(Get-ClusterNode)
	foreach ($name in @(drill_hypervisors)) {
		$found = @($all | Where-Object -FilterScript { [string]$_.Name -eq $name })
		$state = 'Down'
		if ($found.Count -gt 0) {
			$state = drill_state $found[0]
		}
		if ($state -eq 'Isolated') {
			return (because 'isolated' $name (drill_number (Get-Cluster) 'ResiliencyDefaultPeriod' 0))
		}
		if ($state -eq 'Quarantined') {
			return (because 'quarantined' $name)
		}
		if ($state -ne 'Up') {
			return (because 'not-clean' $name)
		}
	}
}

# Nothing, or why not: an id and its words.
function drill_whole {
	$why = @(drill_nodes_whole)
	if ($why.Count -gt 0) {
		return $why
	}
	foreach ($resource in @(Get-ClusterResource) + @(Get-ClusterSharedVolume)) {
		if ([string]$resource.State -eq 'Failed') {
			return (because 'trouble' $resource.Name)
		}
	}
	if ((drill_at) -eq '') {
		return (because 'not-running' $drill_vm)
	}
}

# --- entry conditions ---------------------------------------------------------------------------

# Does this node have room for it, if it may come here?
function drill_room($at, $me) {
	if (($at -eq $me) -or (($drill_to -ne '') -and ($drill_to -ne $me))) {
		return
	}
	$free = [long](Get-CimInstance -ClassName Win32_OperatingSystem).FreePhysicalMemory * 1024
	if ($free -lt ((drill_memory) + 67108864)) {
		todo 'no-room' $me $drill_vm
	}
}

# SECONDS, plus a minute for each VM and the time to save and restore it at 10 MiB/s.
function drill_wait_seconds($seconds) {
	foreach ($row in @(rows $vms)) {
		$seconds = $seconds + 60 + [long]([long]$row[1] / 5242880)
	}
	return $seconds
}

function drill_memory {
	foreach ($row in @(rows $vms)) {
		if ($row[0] -eq $drill_vm) {
			return [long]$row[1]
		}
	}
	return 0
}

# Answers whether this node runs the machine; ends the check where the drill may not begin.
function drill_entry {
	$node_name = drill_me
	proof_drop 'drill-hit'
	cluster_member
	$why = @(drill_whole)
	if ($why.Count -gt 0) {
		todo @why
	}
	$at = drill_at
	if ($at -eq $node_name) {
		owner 'yes'
	} else {
		owner 'no'
	}
	drill_room $at $node_name
	return ($at -eq $node_name)
}

# The same for a drill that takes a node away: the others must not depend on it for their storage.
function drill_entry_loss {
	$node_name = drill_me
	$here = drill_entry
	cluster_storage_must_be_outside
	foreach ($volume in @(Get-ClusterSharedVolume | Where-Object -FilterScript { [string]$_.State -eq 'Online' })) {
		foreach ($state in @(Get-ClusterSharedVolumeState -Name $volume.Name -Node $node_name)) {
			if ((cluster_volume_reach $state) -ne 'ok') {
				todo 'redirected' $volume.Name $node_name $state.BlockRedirectedIOReason
			}
		}
	}
	return $here
}

# What Windows would only tell afterwards, as event 21502. Each node looks at its own end: a login by key cannot
# compare the machine with another host.
function drill_fits($here) {
	$me = drill_me
	if ($here) {
		$shared = @(rows $luns | ForEach-Object -Process { $_[5] })
		foreach ($drive in @(cluster_vm $drill_vm |
			ForEach-Object -Process { Get-VMDvdDrive -VMName $_.Name })) {
			if (([string]$drive.Path -match '^([A-Z]):(?!\\ClusterStorage\\)') -and
				($shared -notcontains $Matches[1])) {
				todo 'local-image' $drill_vm $drive.Path
			}
		}
	} elseif ((@('', $me) -contains $drill_to) -and (@(Get-VMSwitch | ForEach-Object -Process { $_.Name }) -cnotcontains $hypervisor_switch)) {
		todo 'no-switch' $drill_vm $me $hypervisor_switch
	}
}

# The same for a drill that moves it: there has to be another place.
function drill_entry_move {
	$here = drill_entry
	if (($drill_to -ne '') -and ((drill_at) -eq $drill_to)) {
		todo 'there-already' $drill_vm $drill_to
	}
	drill_fits $here
	if ($here) {
		value 'drill.on' (drill_me)
	}
	return $here
}

# --- times ----------------------------------------------------------------------------------------

# In ms: how long a node may be silent until it is missed.
function drill_noticed {
	$cluster = Get-Cluster
	return (drill_number $cluster 'SameSubnetDelay' 1000) * (drill_number $cluster 'SameSubnetThreshold' 10)
}

# For so long a node that is missed keeps what it runs, in case that it is only unheard. 2012 R2 does not wait.
function drill_patience {
	return (drill_number (Get-Cluster) 'ResiliencyDefaultPeriod' 0) * 1000
}

# Of two nodes without a witness only one has a vote, and the cluster stops if that one fails.
function drill_warn_no_witness {
	if ((@(Get-ClusterNode).Count -eq 2) -and ((Get-ClusterQuorum).QuorumResource -eq $null)) {
		warn 'two-without-witness' $drill_node
	}
}

function predict_lost {
	drill_warn_no_witness
	$noticed = drill_noticed
	$patience = drill_patience
	value 'predict.detect' $noticed
	value 'predict.fence' $patience
	if ((drill_at) -ne $drill_node) {
		predict_nothing
		return
	}
	value 'predict.start' 10000
	value 'predict.answer' 30000
	value 'predict.outage' ($noticed + $patience + 40000)
	value 'predict.limit' ($noticed + $patience + 100000)
	value 'expect.nonce' 'new'
}

function predict_nothing {
	value 'predict.outage' 0
	value 'predict.limit' 3000
	value 'expect.nonce' 'same'
	value 'expect.connection' 'kept'
}

# It moves while it runs: only its last moment stands still. A disk that is no shared volume goes offline in that
# moment, and comes online on the other node.
function predict_live {
	$has_disk = @(role_resources $drill_vm 'Physical Disk').Count -gt 0
	value 'predict.outage' @(1000, 5000)[[int]$has_disk]
	value 'predict.limit' @(8000, 30000)[[int]$has_disk]
	value 'expect.nonce' 'same'
	value 'expect.connection' 'kept'
}

# Its memory is written to the shared disk and read again, at some 100 MiB a second.
function predict_saved {
	$memory = [long]((drill_memory) / 1048576)
	value 'predict.outage' ($memory * 20 + 5000)
	value 'predict.limit' ($memory * 60 + 30000)
	value 'expect.nonce' 'same'
}

# --- deeds -------------------------------------------------------------------------------------------

function drill_dest {
	if ($drill_to -ne '') {
		return $drill_to
	}
	$at = drill_at
	return @(drill_hypervisors | Where-Object -FilterScript { $_ -ne $at })[0]
}

function drill_arrived($dest) {
	return ((drill_at) -eq $dest)
}

# The order is given, the cluster carries it out: how is TurnOff, Quick, Shutdown, ShutdownForce or Live.
function drill_move($how) {
	$dest = drill_dest
	try {
		$null = Move-ClusterVirtualMachineRole -Name $drill_vm -Node $dest -MigrationType $how -Wait 0
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
		fail 'refused' $drill_vm $dest
	}
	if (-not (until_true (drill_wait_seconds 280) { drill_arrived $dest })) {
		fail 'not-there' $drill_vm $dest
	}
}

# Takes this node back in, also after it was away too often: 2012 R2 knows no such thing, nor its switch.
function node_start {
	$words = @{ Name = (drill_me) }
	$start = Get-Command -Name 'Start-ClusterNode'
	if ($start.Parameters.ContainsKey('ClearQuarantine')) {
		$words['ClearQuarantine'] = $true
	}
	$null = & $start @words
}

function node_back {
	if (-not (holds { Get-ClusterNode })) {
		return $false
	}
	$found = @(cluster_node (drill_me))
	return ($found.Count -gt 0) -and ((drill_state $found[0]) -eq 'Up')
}

# Ends a service without a word, as if it had crashed.
function service_kill($name) {
	$service = Get-CimInstance -ClassName Win32_Service -Filter ("Name = '" + $name + "'")
	[Diagnostics.Process]::GetProcessById([int]$service.ProcessId).Kill()
}

# --- looking on ----------------------------------------------------------------------------------------

# The milliseconds since this node logged the phase, on its own clock. Nothing if it has logged none during the watch.
function phase_age($name) {
	$query = @{ LogName = 'Microsoft-Windows-FailoverClustering/Operational'; StartTime = $watch_began }
	if ($name -eq 'detect') {
		$query['LogName'] = 'System'
		$query['Id'] = @(1135)
	} elseif ($name -eq 'start') {
		$query['Id'] = @(1201)
	} elseif ($name -in 'stopped', 'saved') {
		$query['Id'] = @(1204)
	} else {
		return
	}
	foreach ($record in @(found { Get-WinEvent -FilterHashtable $query -Oldest })) {
		if ($name -eq 'detect' -or [string]@($record.Properties)[0].Value -eq $drill_vm) {
			$now = (Get-CimInstance -ClassName Win32_OperatingSystem).LocalDateTime
			return [long](($now - $record.TimeCreated).TotalSeconds * 1000)
		}
	}
}

# A phase is told the first time only. $reported belongs to the watch; a watch that was begun anew knows by a note
# that the deed has had its effect.
function once($name, $node) {
	if ($reported.Contains($name)) {
		return
	}
	$reported[$name] = $true
	proof_put 'drill-hit' $name
	try { $age = phase_age $name } catch { $age = $null }
	if ($null -ne $age) {
		phase $name ([string]$node) $age
	} elseif ([string]$node -eq '') {
		phase $name
	} else {
		phase $name $node
	}
}

# Where the machine runs now, if that is another place than before.
function watch_start {
	$at = drill_at
	if (($at -ne '') -and ($at -ne [string]$drill_owner)) {
		once 'start' $at
	}
}

# What becomes of a node that falls silent (fence: nobody waits for it any more) or stops in order (left), and of
# the machine that ran there.
function watch_node($word) {
	$state = drill_state @(Get-ClusterNode -Name $drill_node)[0]
	if ($state -ne 'Up') {
		once 'detect'
	}
	if (@('Down', 'Quarantined') -contains $state) {
		once $word $drill_node
		$at = drill_at
		if (($at -ne '') -and ($at -ne $drill_node)) {
			once 'settled'
		}
	}
	watch_start
}

# Looks until all is well again, once something has happened. While the cluster sorts itself out it may refuse to answer.
function watch_until_whole([scriptblock]$look) {
	$reported = @{}
	$watch_began = (Get-CimInstance -ClassName Win32_OperatingSystem).LocalDateTime
	$whole = $false
	while (-not $whole) {
		try {
			& $look
			$whole = ((proof_get 'drill-hit') -ne '') -and (@(drill_whole).Count -eq 0)
		} catch {
			if (cluster_refuses_login $_) {
				throw
			}
			$whole = $false
		}
		[Threading.Thread]::Sleep(300)
	}
	phase 'redundant'
}

# --- what is left over -----------------------------------------------------------------------------------

function audit_vm {
	$at = drill_at
	$here = @(cluster_vm $drill_vm | Where-Object -FilterScript { [string]$_.State -eq 'Running' }).Count -gt 0
	if ($at -eq '') {
		reason 'not-running' $drill_vm
		return $false
	}
	if ($here -ne ($at -eq (drill_me))) {
		reason 'vm-twice' $drill_vm (drill_me) $at
		return $false
	}
	passed 'vm-once' $drill_vm
	return $true
}

function Audit {
	$good = audit_vm
	$null = until_true 30 { @(drill_nodes_whole).Count -eq 0 }
	$why = @(drill_whole)
	if ($why.Count -gt 0) {
		reason @why
		$good = $false
	} else {
		passed 'nodes-back'
	}
	proof_drop 'drill-hit'
	if (-not $good) {
		end_with 7
	}
}
