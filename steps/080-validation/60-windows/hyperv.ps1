function windows_members {
	return @(rows $nodes | Where-Object -FilterScript { ($_[1].Split(',') -contains 'hypervisor') -and ($_[5] -eq 'present') } | ForEach-Object -Process { $_[0] })
}

# What was validated: these machines with these disks.
function windows_what {
	$disks = @(rows $lun_fsuuid_all | ForEach-Object -Process { $_[1] })
	return ((@(windows_members) + $disks) -join ' ')
}

function Check {
	$proof = (proof_get 'validation').Split("`t")
	if (($proof.Count -lt 3) -or ($proof[0] -ne (windows_what))) {
		# A validation that was run by hand leaves no record.
		if ((by_hand) -and (cluster_runs)) {
			warn 'no-record'
			return
		}
		todo 'untested'
	}
	for ($i = 3; $i -lt $proof.Count; $i++) {
		warn 'remark' $proof[$i]
	}
	if ($proof[1] -eq 'accepted') {
		warn 'accepted' $proof[2]
		return
	}
	if ($proof[1] -ne 'passed') {
		warn 'warnings' $proof[2]
	}
}

# The storage tests would take every disk that all nodes see. luns/reservation has run them on the file's LUNs.
function Apply {
	foreach ($report in @(cluster_report_accepted 'validation')) {
		proof_put 'validation' (@((windows_what), 'accepted', $report) -join "`t")
		return
	}
	$path = [IO.Path]::Combine((state_folder 'reports'), 'validation')
	$output = @(Test-Cluster -Node @(windows_members) -Ignore (cluster_storage_tests) -ReportName $path `
		-ErrorAction Stop -WarningAction Continue -Verbose 3>&1 4>&1)
	$result = cluster_tested $output ($path + '.htm')
	if ($result.Verdict -eq 'unknown') {
		cluster_report_unread 'validation' $result.Report
	}
	if ($result.Verdict -eq 'failed') {
		if ($result.Remarks.Count -gt 0) {
			fail 'failed-tests' ($result.Remarks -join '; ') $result.Report
		}
		fail 'refused' $result.Report
	}
	proof_put 'validation' ((@((windows_what), $result.Verdict, $result.Report) + $result.Remarks) -join "`t")
}

function Undo {
	proof_drop 'validation'
}
