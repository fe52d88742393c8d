# Events are chosen by provider and number, and read by their properties: Windows translates their texts.

# Each line: provider, number, kind, what, and the indexes of the properties that are the subject and the detail.
function why_table {
	'Microsoft-Windows-Kernel-General 12 boot started - -'
	'Microsoft-Windows-Kernel-Power 41 boot crashed - -'
	'User32 1074 order poweroff - -'
	'Microsoft-Windows-Resource-Exhaustion-Detector 2004 memory killed - -'
	'Microsoft-Windows-Hyper-V-VMMS 16060 vm full 0 -'
	'iScsiPrt 20 lun lost - -'
	'iScsiPrt 34 lun back - -'
	'Service_Control_Manager 7031 service ended - 0'
	'Service_Control_Manager 7034 service ended - 0'
	foreach ($rest in '1135 member lost 0 -', '1672 member lost 0 -', '1061 member joined - -',
		'1062 member joined - -', '1177 quorum lost - -', '1554 member timeout - -', '1126 link down 1 2',
		'1127 link down 1 2', '1125 link up 1 2', '1038 lun lost - 0', '1146 service process - -',
		'5120 lun lost - 0', '5142 lun lost - 0', '1558 quorum witness - -', '1562 quorum witness - -',
		'1564 quorum witness - -', '1069 vm failed 1 0', '1201 vm started 0 -', '1204 vm stopped 0 -') {
		"Microsoft-Windows-FailoverClustering $rest"
	}
}

function why_property($record, $index) {
	if ($index -eq '-' -or @($record.Properties).Count -le [int]$index) { return '-' }
	[string]@($record.Properties)[[int]$index].Value
}

function why_row($record, $rule) {
	$what = $rule[3]
	$detail = why_property $record $rule[5]
	if ($what -eq 'ended' -and $detail -ne $script:why_service) { return }
	if ($what -eq 'process') { $detail = 'Resource Hosting Subsystem (RHS)' }
	$line = "event $($record.Id): $($record.Message)" -replace '\s+', ' '
	if ($what -eq 'warning') { $line = "$($record.ProviderName) $line" }
	if ($line.Length -gt 300) { $line = $line.Substring(0, 300) }
	$at = epoch_ms $record.TimeCreated
	row 'log' $at $rule[2] $what (why_property $record $rule[4]) $detail $line
	if ($rule[2] -eq 'lun' -and $record.Id -in 5120, 5142) {
		row 'log' $at 'lun' 'volume' '-' "$detail ($(why_property $record 2))" $line
	}
	# The first property is the code of a bug check.
	if ($what -eq 'crashed' -and (why_property $record 0) -notin '0', '-') {
		row 'log' $at 'boot' 'panic' '-' '-' $line
	}
}

# The newest events that match. Finding no event, or no such log, is an ObjectNotFound error.
function why_events($query, $limit) {
	$query['StartTime'] = $now.AddSeconds(-[long]$action_text)
	if ([string]$action_option -ne '' -and -not $query.ContainsKey('EndTime')) {
		$query['EndTime'] = $now.AddSeconds(-[long]$action_option)
	}
	found { Get-WinEvent -FilterHashtable $query -MaxEvents $limit }
}

function why_warnings($query, $limit) {
	$query['Level'] = 1, 2, 3
	foreach ($record in @(why_events $query $limit)) {
		if (-not $rules.ContainsKey("$($record.ProviderName) $($record.Id)")) {
			why_row $record '- - other warning - -'.Split(' ')
		}
	}
}

function why_forced {
	foreach ($one in @(rows (proof_get 'forced') | Where-Object -FilterScript { $_[1] -notlike 'guest:*' })) {
		$age = ((epoch_ms $now) - [long]$one[0]) / 1000
		if (($age -le [long]$action_text) -and ($age -ge [long]$action_option)) {
			row 'log' $one[0] 'vm' 'forced' $one[1] '-' "bascule: forced $($one[1])"
		}
	}
}

function check {
	$now = (Get-CimInstance -ClassName Win32_OperatingSystem).LocalDateTime
	row 'clock' (epoch_ms $now)
	$script:why_service = ''
	foreach ($service in @(found { Get-Service -Name 'ClusSvc' })) {
		$script:why_service = $service.DisplayName
	}
	$rules = @{}
	foreach ($line in why_table) {
		$rule = $line.Split(' ')
		$rules["$($rule[0].Replace('_', ' ')) $($rule[1])"] = $rule
	}
	$from = epoch_ms (Get-WinEvent -LogName 'System' -Oldest -MaxEvents 1).TimeCreated
	$vmms = 'Microsoft-Windows-Hyper-V-VMMS-Admin'
	$limit = 1000
	$dropped = 0
	# One query for each number, so that a flood of one event hides no other.
	foreach ($key in $rules.Keys) {
		$id = [int]$rules[$key][1]
		$log = 'System'
		if ($id -in 1061, 1062, 1125, 1201, 1204) { $log = 'Microsoft-Windows-FailoverClustering/Operational' }
		if ($id -eq 16060) { $log = $vmms }
		$records = @(why_events @{ LogName = $log; Id = @($id) } $limit)
		if ($records.Count -eq $limit) { $dropped++ }
		foreach ($record in $records) {
			if ("$($record.ProviderName) $id" -ne $key) { continue }
			why_row $record $rules[$key]
			if ($id -eq 41) { why_warnings @{ LogName = 'System'; EndTime = $record.TimeCreated } 20 }
		}
	}
	why_forced
	why_warnings @{ LogName = 'System' } $limit
	why_warnings @{ LogName = $vmms } $limit
	row 'covers' $from '-' $dropped
	return 0
}
