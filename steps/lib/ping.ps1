# Probes a VM from a node during a drill, as ping.sh does. The engine sets $to, $interval_ms and $nonce.
# If $port is not 0, it probes that TCP port as ping.py does, and with $hold it keeps a connection open.
# ping.exe sends only one probe a second, so this uses .NET. $sent holds the unanswered probes, oldest first.
$mark = '@' + $nonce + ' ping'
$clock = [Diagnostics.Stopwatch]::StartNew()
$plain = [Globalization.CultureInfo]::InvariantCulture
$sent = [Collections.ArrayList]@()
$seq = 0
$second = 0
$lines = ''
$buffer = New-Object -TypeName 'byte[]' -ArgumentList 65536
$held = $null
$held_began = -1000

function tcp_begin($number) {
	$address = [Net.IPAddress]::Parse($to)
	$client = New-Object -TypeName Net.Sockets.TcpClient -ArgumentList $address.AddressFamily
	$answer = $client.ConnectAsync($address, $port)
	return @{ Seq = $number; Client = $client; Answer = $answer; Began = $clock.ElapsedMilliseconds; Open = $false }
}

function tcp_is_over($one) {
	return $one.Answer.IsCompleted -or ($clock.ElapsedMilliseconds - $one.Began -gt 1000)
}

# What has happened to the held connection: open, closed, reset, failed, or nothing.
function held_event($one) {
	$socket = $one.Client.Client
	if ($one.Open) {
		try {
			if ($socket.Poll(0, 'SelectRead') -and ($socket.Receive($buffer) -eq 0)) {
				return 'closed'
			}
		} catch {
			return 'reset'
		}
	} elseif ([string]$one.Answer.Status -eq 'RanToCompletion') {
		$socket.SetSocketOption('Socket', 'KeepAlive', $true)
		# TCP_KEEPIDLE, TCP_KEEPINTVL and TCP_KEEPCNT have no names in the .NET Framework.
		$socket.SetSocketOption('Tcp', [Net.Sockets.SocketOptionName]3, 2)
		$socket.SetSocketOption('Tcp', [Net.Sockets.SocketOptionName]17, 2)
		$socket.SetSocketOption('Tcp', [Net.Sockets.SocketOptionName]16, 127)
		$one.Open = $true
		return 'open'
	} elseif (tcp_is_over $one) {
		return 'failed'
	}
	return ''
}

# Nothing else ends a session that cannot see its connection go (steps/session.ps1).
while ($bascule_sees_hangup -or ($clock.Elapsed.TotalSeconds -lt 3600)) {
	if (($hold -eq 1) -and ($null -eq $held) -and ($clock.ElapsedMilliseconds - $held_began -ge 1000)) {
		$held = tcp_begin 0
		$held_began = $held.Began
	}
	if ($null -ne $held) {
		$happened = held_event $held
		if ($happened -ne '') {
			$lines += '@' + $nonce + " held`t" + $happened + "`n"
		}
		if (($happened -ne '') -and ($happened -ne 'open')) {
			$held.Client.Close()
			$held = $null
		}
	}
	if (($port -ne 0) -and ($clock.ElapsedMilliseconds -ge $seq * $interval_ms)) {
		$null = $sent.Add((tcp_begin $seq))
		$seq++
	}
	while (($port -ne 0) -and ($sent.Count -gt 0) -and (tcp_is_over $sent[0])) {
		$one = $sent[0]
		$sent.RemoveAt(0)
		$now = $clock.ElapsedMilliseconds
		# The engine dates a lost probe one interval before its line.
		$at = $one.Began + $interval_ms
		$said = 'no answer yet for icmp_seq=' + $one.Seq
		if ([string]$one.Answer.Status -eq 'RanToCompletion') {
			$at = $now
			$said = 'answer icmp_seq=' + $one.Seq + ' time=' + ($now - $one.Began) + ' ms'
		}
		$one.Client.Close()
		$lines += $mark + "`t" + ([Math]::Min($at, $now) / 1000).ToString('0.000', $plain) + "`t" + $said + "`n"
	}
	if (($port -eq 0) -and ($clock.ElapsedMilliseconds -ge $seq * $interval_ms)) {
		$ping = New-Object -TypeName Net.NetworkInformation.Ping
		$null = $sent.Add(@{ Seq = $seq; Answer = $ping.SendPingAsync($to, 1000) })
		$seq++
	}
	while (($port -eq 0) -and ($sent.Count -gt 0) -and $sent[0].Answer.IsCompleted) {
		$one = $sent[0]
		$sent.RemoveAt(0)
		$said = 'no answer yet for icmp_seq=' + $one.Seq
		if (-not $one.Answer.IsFaulted -and ([string]$one.Answer.Result.Status -eq 'Success')) {
			$said = 'answer icmp_seq=' + $one.Seq + ' time=' + $one.Answer.Result.RoundtripTime + ' ms'
		}
		$up = ($clock.ElapsedMilliseconds / 1000).ToString('0.000', $plain)
		$lines += $mark + "`t" + $up + "`t" + $said + "`n"
	}
	if ($clock.ElapsedMilliseconds -ge $second * 1000) {
		[Console]::Out.Write($lines)
		[Console]::Out.Flush()
		$lines = ''
		$second++
	}
	[Threading.Thread]::Sleep(20)
}
