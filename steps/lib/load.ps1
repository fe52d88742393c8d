# The load of a Hyper-V node, its VMs and its LUNs, as the rows `measures` of the status.

# load_begin
# Starts the read for load_end. Each class is asked once for all VMs, and one that is broken costs only its own figures.
# In a raw class, a counter whose name ends in Persec is a running total.
function load_begin {
	read_begin {
		$classes = @{
			Counters_HyperVVirtualStorageDevice = 'ReadBytesPersec WriteBytesPersec'
			NvspNicStats_HyperVVirtualNetworkAdapter = 'BytesReceivedPersec BytesSentPersec'
			Tcpip_NetworkInterface = 'BytesReceivedPersec BytesSentPersec'
			PerfDisk_PhysicalDisk = 'DiskReadBytesPersec DiskWriteBytesPersec
				DiskTransfersPersec PercentDiskTime'
		}
		$all = @{}
		foreach ($class in $classes.Keys) {
			$all[$class] = @{}
			try {
				foreach ($one in @(Get-CimInstance -ClassName "Win32_PerfRawData_$class")) {
					$all[$class][[string]$one.Name] = @(foreach ($name in -split $classes[$class]) {
						[long]$one.psobject.Properties[$name].Value
					})
				}
			} catch {
				$all[$class] = @{}
			}
		}
		$all['Clock'] = [long]([DateTime]::UtcNow - [DateTime]::MinValue).TotalMilliseconds
		$all
	}
}

# load_end READ
# Returns the counters, by class and instance. A slow read must not hold the status up, and gives none.
function load_end($read) {
	try {
		read_end $read 2
	} catch {
		@{ Clock = '-' }
	}
}

# load_pairs INSTANCES PATTERN KEYS
# Returns KEY=SUM for each counter in turn, over the instances whose names match; or nothing if none does.
function load_pairs($instances, $pattern, $keys) {
	$names = @(if ($instances -and $pattern) { @($instances.Keys) -match $pattern })
	for ($i = 0; $names -and ($i -lt $keys.Count); $i++) {
		$sum = [long]0
		foreach ($name in $names) {
			$sum += $instances[$name][$i]
		}
		# PercentDiskTime counts in units of 100 ns.
		$keys[$i] + '=' + $(if ($keys[$i] -eq 'request_us') { [long]($sum / 10) } else { $sum })
	}
}

# load_guest COUNTERS NAME GUEST
# A disk's instance is its path with other punctuation, and a NIC's contains the id of its VM. MemoryAvailable is a
# percentage, and out of range if the guest reports none.
function load_guest($counters, $name, $guest) {
	$files = @($guest.HardDrives | Where-Object -FilterScript { $_.Path } |
		ForEach-Object -Process { ($_.Path.TrimStart('\') -replace '\W', '.') + '$' }) -join '|'
	$bytes, $free = ([long]$guest.Summary.MemoryUsage * 1MB), $guest.Summary.MemoryAvailable
	bascule_mark 'row' @(
		'measures', 'vm', $name, $counters['Clock'], "memory_resident=$bytes"
		if (($null -ne $free) -and ([Math]::Abs([long]$free) -le 100)) {
			'memory_used=' + [long]($bytes / 100 * (100 - $free))
		}
		load_pairs $counters['Counters_HyperVVirtualStorageDevice'] $files @('read_bytes', 'written_bytes')
		load_pairs $counters['NvspNicStats_HyperVVirtualNetworkAdapter'] $guest.VM.Id `
			@('received_bytes', 'sent_bytes')
	)
}

# load_lun COUNTERS NAME DISK-NUMBER
# A physical disk's instance is its number, and then its drive letters.
function load_lun($counters, $name, $number) {
	bascule_mark 'row' @(
		'measures', 'lun', $name, $counters['Clock']
		load_pairs $counters['PerfDisk_PhysicalDisk'] "^$number( |`$)" `
			@('read_bytes', 'written_bytes', 'requests', 'request_us')
	)
}

# load_node COUNTERS SYSTEM PERCENT
# SYSTEM is the node's Win32_OperatingSystem.
function load_node($counters, $system, $percent) {
	$total = [long]$system.TotalVisibleMemorySize * 1KB
	bascule_mark 'row' @(
		'measures', 'node', '-', $counters['Clock'], "cpu_percent=$percent", "memory_total=$total"
		'memory_used=' + ($total - [long]$system.FreePhysicalMemory * 1KB)
		load_pairs $counters['PerfDisk_PhysicalDisk'] '^\d' @('read_bytes', 'written_bytes')
		load_pairs $counters['Tcpip_NetworkInterface'] '^(?!Hyper-V Virtual)' @('received_bytes', 'sent_bytes')
	)
}
