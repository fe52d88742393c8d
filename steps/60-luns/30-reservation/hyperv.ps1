# Windows has no command for a reservation of one's own: Test-Cluster's storage tests make and
# break them on the disk, from all nodes. The disk is named by its GUID: a number would be taken for
# the signature of an MBR disk. Their report is the evidence.
function reservation_report {
	return 'reservation-' + $lun_wwid
}

# A cluster holds its disks by reservations: for a node that comes later that is the proof.
function Check {
	$null = lun_disk
	if (((proof_get (reservation_report)) -eq '') -and (($lun_held -ne 'yes') -or ($task_undo -eq 'yes'))) {
		todo 'unproven' $lun_name $node_name
	}
}

function Apply {
	$disk = lun_disk
	lun_idle $disk
	$members = @(rows $nodes | Where-Object -FilterScript { ($_[1].Split(',') -contains 'hypervisor') -and ($_[5] -eq 'present') } | ForEach-Object -Process { $_[0] })
	$path = [IO.Path]::Combine((state_folder 'reports'), (reservation_report))
	$result = cluster_tested @(Test-Cluster -Node $members -Include 'Storage' -Disk @($lun_fsuuid) -ReportName $path -WarningAction Continue -Verbose 3>&1 4>&1)
	# A test that found no disk to try is only a remark to Windows.
	if (($result.Verdict -eq '') -or (@($result.Remarks -match 'SCSI-3').Count -gt 0)) {
		fail 'not-kept' $lun_name $result.Report
	}
	proof_put (reservation_report) $result.Report
}

function Undo {
	proof_drop (reservation_report)
}
