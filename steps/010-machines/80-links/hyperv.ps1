# The addresses of the others that stay, on the networks that this machine is on.
function links_peers {
	$stay = @(rows $nodes | Where-Object -FilterScript { $_[5] -eq 'present' } | ForEach-Object -Process { $_[0] })
	$mine = @(rows $nics | Where-Object -FilterScript { $_[3] -ne '' } | ForEach-Object -Process { $_[1] })
	foreach ($row in @(rows $addresses)) {
		if (($row[0] -ne $node_name) -and ($stay -contains $row[0]) -and ($row[4] -ne '') -and ($mine -contains $row[1])) {
			$row[4].Split('/')[0]
		}
	}
}

# All at once: every question is sent before the first answer is awaited.
function links_silent {
	$asked = @(links_peers | ForEach-Object -Process {
		$ping = New-Object -TypeName Net.NetworkInformation.Ping
		@{ Address = $_; Answer = $ping.SendPingAsync($_, 1500) }
	})
	$silent = @()
	foreach ($one in $asked) {
		$reply = $null
		try {
			$reply = $one.Answer.Result
		} catch {
			$reply = $null
		}
		if (($reply -eq $null) -or ([string]$reply.Status -ne 'Success')) {
			$silent += $one.Address
		}
	}
	return ($silent -join ' ')
}

# The IP and ICMP headers take 28 bytes of the frame, or 48 with IPv6.
function links_carries($address, [int]$mtu) {
	$ping = New-Object -TypeName Net.NetworkInformation.Ping
	$data = New-Object -TypeName byte[] -ArgumentList ($mtu - @(28, 48)[[int]$address.Contains(':')])
	$whole = New-Object -TypeName Net.NetworkInformation.PingOptions -ArgumentList 64, $true
	try {
		return [string]$ping.Send($address, 1500, $data, $whole).Status -eq 'Success'
	} catch {
		return $false
	}
}

function links_check_frames {
	$peers = @(links_peers)
	foreach ($own in @(rows $node_mtus)) {
		foreach ($row in @(rows $addresses | Where-Object -FilterScript { $_[1] -eq $own[2] })) {
			$address = $row[4].Split('/')[0]
			if (($peers -contains $address) -and -not (until_true 3 { links_carries $address $own[1] })) {
				todo 'small-frames' $node_name $address $own[1]
			}
		}
	}
}

# The login tests each iSCSI path, but only with small frames. A portal need not answer pings at all.
function links_check_portals {
	foreach ($own in @(rows $node_mtus)) {
		foreach ($path in @(rows $node_paths)) {
			$uses_it = @($path[4], ('vEthernet (' + $path[4] + ')')) -contains $own[0]
			if ($uses_it -and (links_carries $path[2] 576) -and
				-not (until_true 3 { links_carries $path[2] $own[1] })) {
				warn 'small-frames' $node_name $path[2] $own[1]
			}
		}
	}
}

function Check {
	# A peer may be away for a moment: its switch is being made, or it restarts.
	if (-not (until_true 8 { (links_silent) -eq '' })) {
		$silent = links_silent
		if ($silent -ne '') {
			todo 'silent' $node_name $silent
		}
	}
	links_check_frames
	links_check_portals
}

# Nothing to change here: gives machines that are still on their way up some time to answer.
function Apply {
	if (-not (until_true 60 { (links_silent) -eq '' })) {
		fail 'silent' $node_name (links_silent)
	}
}
