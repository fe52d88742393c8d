# Was it made by somebody who is no administrator? Then nobody else may join with it, since 2022. Of those that an
# administrator has made the directory keeps no name.
function accounts_foreign($account) {
	$creator = [string]$account.'mS-DS-CreatorSID'
	return ($creator -ne '') -and ($creator -notlike '*-500')
}

function Check {
	if ([int](domain_system).DomainRole -lt 4) {
		todo 'no-domain'
	}
	domain_wait
	foreach ($row in @(rows $nodes)) {
		if (($row[1].Split(',') -notcontains 'hypervisor') -or ($row[5] -ne 'present')) {
			continue
		}
		if ($row[0].Length -gt 15) {
			fail 'too-long' $row[0]
		}
		foreach ($account in @(Get-ADComputer -Filter ("Name -eq '" + $row[0] + "'") -Properties DNSHostName, mS-DS-CreatorSID)) {
			if (-not $account.Enabled) {
				fail 'disabled' $row[0]
			}
			if (([string]$account.DNSHostName -ne '') -and ([string]$account.DNSHostName -ne $row[2])) {
				fail 'taken' $row[0] $account.DNSHostName
			}
			if (([string]$account.DNSHostName -eq '') -and (accounts_foreign $account)) {
				fail 'created-by' $row[0] $account.'mS-DS-CreatorSID'
			}
		}
	}
}
