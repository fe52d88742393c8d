/* The probes that a node sends, told as lines "@NONCE ping UPTIME LINE" that ping_line()
 * reads. They come once a second, together: what a node encrypts and sends for the measurement is taken from
 * the VMs. */
#include "backends/watch/pingnet.h"
#include "base/str.h"

/* Each line gets the time of the node's own clock, without a fork. */
static void
script_sh(struct str *out, const struct ping_spec *spec, const char *nonce)
{
	str_add(out, "LC_ALL=C; export LC_ALL; to=");
	str_quote_sh(out, spec->vm->address);
	str_addf(out,
		 "\nif command -v ping >/dev/null 2>&1; then\n"
		 "\tset -- ping -n -O -i 0.%d \"$to\"\nelse\n"
		 "\tset -- fping -D -l -p %d -t 1000 \"$to\"\nfi\n"
		 "command -v \"$1\" >/dev/null 2>&1 || exit 127\n"
		 "lines=\nsecond=\n"
		 "\"$@\" 2>&1 | while IFS= read -r line; do\n"
		 "\tread -r up _ </proc/uptime\n"
		 "\tlines=\"$lines@%s ping\t$up\t$line\n\"\n"
		 "\t[ \"${up%%.*}\" != \"$second\" ] || continue\n"
		 "\tsecond=${up%%.*}\n\tprintf %%s \"$lines\" || break\n\tlines=\ndone\n",
		 ping_interval_ms(spec) / 100, ping_interval_ms(spec), nonce);
}

/* Windows' own ping sends one a second: .NET's does what is asked of it. All that are on their way are kept in
 * $sent, the oldest first. No part of it needs a module, or anything newer than PowerShell 4. */
static void
script_powershell(struct str *out, const struct ping_spec *spec, const char *nonce)
{
	str_add(out, "$to = ");
	str_quote_ps(out, spec->vm->address);
	str_addf(out,
		 "\n$mark = '@%s ping'\n"
		 "$clock = [Diagnostics.Stopwatch]::StartNew()\n"
		 "$plain = [Globalization.CultureInfo]::InvariantCulture\n"
		 "$sent = New-Object -TypeName Collections.ArrayList\n"
		 "$seq = 0\n$second = 0\n$lines = ''\n"
		 "while ($true) {\n"
		 "\tif ($clock.ElapsedMilliseconds -ge $seq * %d) {\n"
		 "\t\t$ping = New-Object -TypeName Net.NetworkInformation.Ping\n"
		 "\t\t$null = $sent.Add(@{ Seq = $seq; Answer = $ping.SendPingAsync($to, 1000) })\n"
		 "\t\t$seq++\n\t}\n"
		 "\twhile (($sent.Count -gt 0) -and $sent[0].Answer.IsCompleted) {\n"
		 "\t\t$one = $sent[0]\n\t\t$sent.RemoveAt(0)\n"
		 "\t\t$said = 'no answer yet for icmp_seq=' + $one.Seq\n"
		 "\t\tif (-not $one.Answer.IsFaulted -and ([string]$one.Answer.Result.Status -eq 'Success')) {\n"
		 "\t\t\t$said = 'answer icmp_seq=' + $one.Seq + ' time=' + $one.Answer.Result.RoundtripTime + ' ms'\n\t\t}\n"
		 "\t\t$up = ($clock.ElapsedMilliseconds / 1000).ToString('0.000', $plain)\n"
		 "\t\t$lines += $mark + \"`t\" + $up + \"`t\" + $said + \"`n\"\n\t}\n"
		 "\tif ($clock.ElapsedMilliseconds -ge $second * 1000) {\n"
		 "\t\t[Console]::Out.Write($lines)\n\t\t[Console]::Out.Flush()\n\t\t$lines = ''\n\t\t$second++\n\t}\n"
		 "\t[Threading.Thread]::Sleep(20)\n}\n", nonce, ping_interval_ms(spec));
}

void
ping_script(struct str *out, const struct ping_spec *spec, const char *nonce)
{
	if (spec->powershell)
		script_powershell(out, spec, nonce);
	else
		script_sh(out, spec, nonce);
}
