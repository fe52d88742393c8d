# Windows has no command for a reservation of one's own: Test-Cluster's storage tests make and
# break them on the disk, from all nodes. The disk is named by its GUID: a number would be taken for
# the signature of an MBR disk. Their report is the evidence.
function reservation_report($wwid = $lun_wwid) {
	return 'reservation-' + $wwid
}

# A cluster holds its disks by reservations: for a node that comes later that is the proof.
function Check {
	if ((lun_disk).IsClustered -and (by_hand)) {
		return
	}
	if (proof_get (reservation_report)) {
		value 'lun.tested' 'yes'
	} elseif (($lun_held -ne 'yes') -or ($task_undo -eq 'yes')) {
		todo 'unproven' $lun_name $node_name
	}
}

# The other untested LUNs that this run has written to, so that their guards have just found them unused.
function reservation_others {
	foreach ($wwid in @(rows $lun_wwid_all | ForEach-Object -Process { $_[1] }) -ne $lun_wwid) {
		$idle = @(lun_disks $wwid | Where-Object -FilterScript { $_.IsOffline -and -not $_.IsClustered })
		foreach ($disk in $idle) {
			$written = proof_get (write_proof $wwid (disk_id $disk))
			if (($written -eq $task_nonce) -and -not (proof_get (reservation_report $wwid))) {
				@{ Wwid = $wwid; Guid = (disk_id $disk) }
			}
		}
	}
}

function reservation_members {
	rows $nodes |
		Where-Object -FilterScript { ($_[1].Split(',') -contains 'hypervisor') -and ($_[5] -eq 'present') } |
		ForEach-Object -Process { $_[0] }
}

function reservation_run($which, $path) {
	Test-Cluster -Node @(reservation_members) -Include (cluster_storage_tests) -Disk $which `
		-ReportName $path -ErrorAction Stop -WarningAction Continue -Verbose 3>&1 4>&1
}

# Microsoft's page allows both GUIDs and objects of Get-Disk, but no published script uses the former.
function reservation_test($disks) {
	$path = [IO.Path]::Combine((state_folder 'reports'), (reservation_report))
	try {
		$output = @(reservation_run ([string[]]@($disks | ForEach-Object -Process { $_.Guid })) $path)
	} catch {
		[Console]::Out.WriteLine($_.Exception.Message)
		$objects = @($disks | ForEach-Object -Process { lun_disks $_.Wwid })
		if ($objects.Count -ne $disks.Count) {
			throw
		}
		$output = @(reservation_run $objects $path)
	}
	$result = cluster_tested $output ($path + '.htm')
	$own = @($result.Rows | Where-Object -FilterScript { $_.Test -match 'SCSI-3' } |
		ForEach-Object -Process { $_.Result })
	if (($own -contains 'failed') -or (@($result.Remarks -match 'SCSI-3.*reported failure').Count -gt 0)) {
		fail 'not-kept' $lun_name $result.Report
	}
	if ($result.Verdict -eq 'failed') {
		fail 'storage-tests' $lun_name $result.Report
	}
	# A test that found no disk to try is only a warning to Windows.
	if (($result.Verdict -eq 'unknown') -or (@($own -ne 'passed').Count -gt 0) -or
		(@($result.Remarks -match 'SCSI-3').Count -gt 0)) {
		cluster_report_unread (reservation_report) $result.Report
	}
	$disks | ForEach-Object -Process { proof_put (reservation_report $_.Wwid) $result.Report }
}

# The first task tests all new LUNs together. Only if that fails is each tested alone, to name the one at fault.
# That test covers the other nodes, which only record it.
function Apply {
	if (proof_get (reservation_report)) {
		return
	}
	if (($lun_tested -eq 'yes') -and ($node_name -ne @(reservation_members)[0])) {
		proof_put (reservation_report) 'tested from another node'
		return
	}
	foreach ($report in @(cluster_report_accepted (reservation_report))) {
		proof_put (reservation_report) $report
		return
	}
	lun_idle (lun_disk)
	$disks = @(@{ Wwid = $lun_wwid; Guid = $lun_fsuuid }) + @(reservation_others)
	if (($disks.Count -eq 1) -or -not (holds { reservation_test $disks })) {
		reservation_test @($disks[0])
	}
}

function Undo {
	proof_drop (reservation_report)
}
