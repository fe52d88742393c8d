# Rows of name, address and state: every member and every VM. The cluster makes its own record, and
# could not change one that somebody else had made.
function dns_rows {
	foreach ($row in @(rows $nodes)) {
		if ($row[4] -ne '') {
			, @($row[0], $row[4], $row[5])
		}
	}
	foreach ($row in @(rows $vms)) {
		if (($row[3] -ne '') -and ($row[0] -match '^[A-Za-z0-9-]+$')) {
			, @($row[0], $row[3], $row[4])
		}
	}
}

function dns_known($zone, $name, $type) {
	return @(found { Get-DnsServerResourceRecord -ZoneName $zone -Name $name -RRType $type })
}

function dns_leads($name, $address) {
	$known = @(dns_known $domain_name $name 'A')
	return ($known.Count -eq 1) -and ([string]$known[0].RecordData.IPv4Address -eq $address)
}

# "192.168.1.100" is "100" in "1.168.192.in-addr.arpa".
function dns_reverse($address) {
	$part = $address.Split('.')
	return @(($part[2] + '.' + $part[1] + '.' + $part[0] + '.in-addr.arpa'), $part[3])
}

function dns_back($name, $address) {
	$where = dns_reverse $address
	$known = @(dns_known $where[0] $where[1] 'PTR')
	return ($known.Count -eq 1) -and ((([string]$known[0].RecordData.PtrDomainName).TrimEnd('.')) -eq ($name + '.' + $domain_name))
}

function Check {
	domain_wait
	domain_check_listening
	foreach ($row in @(dns_rows)) {
		if ($row[2] -ne 'present') {
			if (@(dns_known $domain_name $row[0] 'A').Count -gt 0) {
				todo 'stale' $row[0]
			}
			continue
		}
		if (-not (dns_leads $row[0] $row[1])) {
			todo 'record' $row[0] $row[1]
		}
		if (-not (dns_back $row[0] $row[1])) {
			todo 'reverse' $row[1] $row[0]
		}
	}
}

function dns_drop($zone, $name, $type) {
	if (@(dns_known $zone $name $type).Count -gt 0) {
		Remove-DnsServerResourceRecord -ZoneName $zone -Name $name -RRType $type -Force
	}
}

function dns_zone($address) {
	$zone = (dns_reverse $address)[0]
	if (@(found { Get-DnsServerZone -Name $zone }).Count -eq 0) {
		$part = $address.Split('.')
		Add-DnsServerPrimaryZone -NetworkId ($part[0] + '.' + $part[1] + '.' + $part[2] + '.0/24') -ReplicationScope Forest -DynamicUpdate Secure
	}
}

function Apply {
	domain_limit_listening
	foreach ($row in @(dns_rows)) {
		$where = dns_reverse $row[1]
		if ($row[2] -eq 'present') {
			dns_zone $row[1]
			if ((dns_leads $row[0] $row[1]) -and (dns_back $row[0] $row[1])) {
				continue
			}
		}
		dns_drop $domain_name $row[0] 'A'
		dns_drop $where[0] $where[1] 'PTR'
		if ($row[2] -eq 'present') {
			Add-DnsServerResourceRecordA -ZoneName $domain_name -Name $row[0] -IPv4Address $row[1] -CreatePtr
		}
	}
}
