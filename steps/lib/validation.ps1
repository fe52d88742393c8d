# Reading the result of Test-Cluster, which never fails by itself.

# cluster_storage_tests
# Returns the name of the category of the storage tests. It is translated, but "SCSI-3" is not.
function cluster_storage_tests {
	foreach ($test in @(Test-Cluster -List | Where-Object -FilterScript { $_.DisplayName -match 'SCSI-3' })) {
		return [string]$test.Category
	}
	return 'Storage'
}

# cluster_report_rows HTML
# Returns @{ Test; Result } for each test of a report. Result is passed, warnings, failed, skipped or unknown. It
# is taken from the name of the row's icon, which is the same in every language.
function cluster_report_rows($html) {
	foreach ($row in @($html -split '<tr\b')) {
		if ($row -notmatch '(?s)^(.*?)</tr>') {
			continue
		}
		$cells = $Matches[1]
		if ($cells -notmatch '(?s)<a\b[^>]*href=["'']?#[^>]*>(.*?)</a>') {
			continue
		}
		$test = ($Matches[1] -replace '<[^>]*>', '').Trim()
		if ($cells -match '<img\b[^>]*\bname=["'']?(\w+)Img') {
			$result = switch -Regex ($Matches[1]) {
				'^Success$' { 'passed' }
				'^Warning$' { 'warnings' }
				'Error|Fail' { 'failed' }
				'^(NotRun|NotApplicable|Skipped)$' { 'skipped' }
				default { 'unknown' }
			}
			@{ Test = $test; Result = $result }
		}
	}
}

# cluster_verdict ROWS LAST_WORDS REMARKS
# Returns passed, warnings, failed or unknown. Any sign of a failure wins. Nobody has published the last words
# after a failure, so without rows a remark counts as harmless only if it says so.
function cluster_verdict($rows, $words, $remarks) {
	$results = @($rows | ForEach-Object -Process { $_.Result })
	if (($results -contains 'failed') -or ($words -cmatch 'NotApproved|Fail') -or
		(@($remarks -match 'reported failure').Count -gt 0)) {
		return 'failed'
	}
	if ($words -cmatch 'Cancel') {
		return 'unknown'
	}
	if (($results -contains 'passed') -and ($results -notcontains 'unknown')) {
		return @('passed', 'warnings')[[int]($results -contains 'warnings')]
	}
	if (($words -cnotmatch '\bCluster(Approved|ConditionallyApproved|SkippedTestsCompleted)\b') -or
		(@($remarks -notmatch 'reported some warnings').Count -gt 0)) {
		return 'unknown'
	}
	return @('passed', 'warnings')[[int](($remarks.Count -gt 0) -or ($words -cmatch 'Conditionally'))]
}

# cluster_tested OUTPUT [REPORT]
# Parses all output streams of Test-Cluster and its report, and prints its messages. Returns @{ Verdict; Rows;
# Remarks; Report }; see cluster_verdict and cluster_report_rows. REPORT is the file, unless the output names one.
function cluster_tested($output, $report = '') {
	$result = @{ Verdict = 'unknown'; Rows = @(); Remarks = @(); Report = $report }
	$words = ''
	foreach ($one in $output) {
		if ($one -isnot [Management.Automation.InformationalRecord]) {
			if (($null -ne $one) -and (holds { $one.FullName })) {
				$result.Report = [string]$one.FullName
			}
			continue
		}
		[Console]::Out.WriteLine($one.Message)
		if ($one.Message -cmatch '(?m)^((Had|Cluster)[A-Z]\w+(, )?)+\s*$') {
			$words = $Matches[0]
		} elseif ($one -is [Management.Automation.WarningRecord]) {
			$result.Remarks += ($one.Message -replace '\s+', ' ').Trim().TrimEnd('.')
		}
	}
	$null = holds { $result.Rows = @(cluster_report_rows ([IO.File]::ReadAllText($result.Report))) }
	$result.Verdict = cluster_verdict $result.Rows $words $result.Remarks
	return $result
}

# cluster_report_unread NAME REPORT
# Fails with a reason that tells the user how to accept the report, and remembers it under NAME. Reads $node_name.
function cluster_report_unread($name, $report) {
	proof_put ('unread-' + $name) $report
	fail 'verdict-unknown' $report $node_name
}

# cluster_report_accepted NAME
# Returns the report of cluster_report_unread if the user has accepted it since. That counts once.
function cluster_report_accepted($name) {
	$report = proof_get ('unread-' + $name)
	proof_drop ('unread-' + $name)
	if (($report -ne '') -and [IO.File]::Exists($report + '.accepted')) {
		[IO.File]::Delete($report + '.accepted')
		$report
	}
}
