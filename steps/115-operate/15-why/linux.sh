# One pass over the journal, and its list of boots. No text from a log reaches the shell.

why_conf=/etc/corosync/corosync.conf

# Reads corosync.conf, the list of boots, and then lines such as "1772334727.123456 corosync[812]: text".
# shellcheck disable=SC2016 # awk's own
why_program='
function row(time, kind, what, subject, detail, line) {
	line = time "\t" kind "\t" what "\t" substr(subject, 1, 200) "\t" substr(detail, 1, 200) "\t" \
		substr(line, 1, 300)
	printf "@%s row\tlog\t%s\n", nonce, line
}
# Only the newest lines are kept.
function keep(kind, what, subject, detail) {
	kept[count++ % limit] = ms "\t" kind "\t" what "\t" subject "\t" detail "\t" who ": " text
}
# The text between the first match of `before` and the next match of `after`.
function between(before, after, rest) {
	if (!match(text, before))
		return "-"
	rest = substr(text, RSTART + RLENGTH)
	return match(rest, after) ? substr(rest, 1, RSTART - 1) : rest
}
function named(node) { return node in names ? names[node] : node }
# "2026-03-01 03:12:07" in UTC as seconds since 1970.
function epoch(stamp, part, year, month, days) {
	split(stamp, part, /[-: ]/)
	year = part[1] - (part[2] + 0 < 3)
	month = (part[2] + 9) % 12
	days = 365 * year + int(year / 4) - int(year / 100) + int(year / 400) + int((153 * month + 2) / 5) + part[3]
	return (days - 719469) * 86400 + part[4] * 3600 + part[5] * 60 + part[6]
}
function stamp_take(stamp) {
	if (!match($0, /[0-9]+-[0-9]+-[0-9]+ [0-9]+:[0-9]+:[0-9]+/))
		return 0
	stamp = substr($0, RSTART, RLENGTH)
	$0 = substr($0, RSTART + RLENGTH)
	return epoch(stamp)
}
function shutdown_seen(boot) {
	for (boot = 1; boot <= boots; boot++)
		if ($1 + 0 >= first[boot] && $1 + 0 < last[boot] + 1)
			clean[boot]
}
# Pacemaker 2.0 says "0 (ok)", 2.1 "ok" and 3 "OK".
function result(op, id, outcome, good, vm) {
	op = between("^Result of ", " ")
	id = between(" operation for ", " ")
	outcome = tolower(between(" on [^ ]+: ", " [|]"))
	good = outcome ~ /^(0 [(])?ok|promoted|master/
	vm = id ~ /^vm-/ || index(ENVIRON["resources"], "\t" id "\t")
	if (op == "probe" || outcome ~ /cancel|pending/)
		return
	if (!good)
		keep("vm", op ~ /monitor/ ? "failed" : "stuck", id, op)
	else if (vm && op == "migrate_to") {
		leaving[id]
		keep("vm", "sent", id, "-")
	} else if (vm && op == "stop" && id in leaving)
		delete leaving[id]
	else if (vm && op ~ /^(start|stop|migrate_from)$/) {
		delete leaving[id]
		keep("vm", op == "start" ? "started" : op == "stop" ? "stopped" : "migrated", id, "-")
	}
}
function attribute(name, node, value) {
	name = between("^Setting ", "[[]")
	node = between("[[]", "[]]")
	value = between(" -> ", " ")
	if (name == "standby" && value ~ /^(on|true|yes|1)$/)
		keep("order", "drain", node, "-")
	else if (name == "standby" && text ~ /: (on|true|yes|1) -> /)
		keep("order", "resume", node, "-")
	else if (value !~ /^[0-9]+$/)
		return
	else if (name == "shutdown" && value != "0")
		keep("order", "leave", node, "-")
	else if (name == "bascule-clients")
		keep("link", value == "0" ? "clients-lost" : "clients-back", node, "-")
	else if (name ~ /^bascule-lun-/)
		keep("lun", value == "0" ? "lost" : "back", node, substr(name, 13))
}
function pacemaker() {
	sub(/^ *[a-z]+: +/, "", text)
	if (who == "pacemaker-controld" && text ~ /^Result of [^ ]+ operation for /)
		result()
	else if (who == "pacemaker-controld" && text ~ /^Node [^ ]+ state is now (lost|member)/)
		keep("member", text ~ /now lost/ ? "lost" : "joined", between("^Node ", " "), "-")
	else if (who == "pacemaker-controld" && text ~ /^Quorum (lost|acquired)/)
		keep("quorum", text ~ /lost/ ? "lost" : "back", "-", "-")
	else if (who == "pacemaker-attrd" && text ~ /^Setting /)
		attribute()
	else if (text ~ /^Client stonith_admin[^ ]* wants to fence [(](reboot|off)/)
		keep("order", "fence", named(between("fence [(][a-z]+[)] [^-0-9A-Za-z]?", "[^-0-9A-Za-z_.]")), "-")
	else if (text ~ /^Operation .(reboot|off). targeting [^ ]+ (by|on) .*: OK/)
		keep("fence", "done", named(between(" targeting ", " ")), between(" (by|on) ", " "))
	else if (text ~ /^Operation .(reboot|off). targeting [^ ]+ (by|on) /)
		keep("fence", "failed", named(between(" targeting ", " ")), "-")
	else if (text ~ /^Cluster node [^ ]+ will be fenced/)
		keep("fence", "reason", between("^Cluster node ", " "), "-")
	else if (who == "pacemakerd" && text ~ /^Shutting down Pacemaker/)
		keep("order", "leave", "-", "-")
	else if (text ~ /^Lost connection to cluster layer/)
		keep("service", "ended", "-", "-")
}
function corosync() {
	if (text ~ /host: [0-9]+ link: [0-9]+ is (down|up)/)
		keep("link", text ~ /down/ ? "down" : "up", named(between("host: ", " ")), between("[0-9] link: ", " "))
	else if (text ~ /Resetting MTU for link [0-9]+ because host [0-9]+ joined/ &&
		named(between("because host ", " ")) != self)
		keep("link", "up", named(between("because host ", " ")), between("for link ", " "))
	else if (text ~ /A processor failed, forming new configuration/)
		keep("member", "timeout", "-", "-")
	else if (text ~ /main process was not scheduled/)
		keep("service", "stalled", "-", "-")
}
function kernel() {
	if (text ~ /^ *(connection[0-9:]+ ping timeout of|session[0-9]+: session recovery timed out)/)
		keep("lun", "lost", "-", "-")
	else if (text ~ /^(Memory cgroup o|O)ut of memory.*: Killed process /)
		keep("memory", "killed", "-", between("process [0-9]+ [(]", "[)]"))
	else if (text ~ /(NIC Link is|: Link is|: Link) [Dd]own/)
		keep("link", "nic", "-", "-")
	else if (text ~ /^Kernel panic - not syncing/)
		keep("boot", "panic", "-", "-")
}

FILENAME == conf {
	if ($1 == "name:")
		name = $2
	if ($1 == "nodeid:")
		id = $2
	if ($1 == "}" && id != "" && name != "")
		names[id] = name
	if (/[{}]/)
		id = name = ""
	next
}
$0 == "end" && entries { complete = 1 }
$0 == "entries" { entries = 1 }
!entries {
	if ($1 ~ /^-?[0-9]+$/ && (began = stamp_take())) {
		first[++boots] = began
		last[boots] = stamp_take()
	}
	next
}
# The further lines of a message are indented.
!/^[0-9]+[.][0-9][0-9][0-9]+ [^ ]+: / { next }
{
	gsub(/[\001-\037]/, " ")
	ms = substr($1, 1, index($1, ".") + 3)
	sub(/[.]/, "", ms)
	who = $2
	sub(/([[][0-9]+[]])?:$/, "", who)
	text = substr($0, length($1 $2) + 3, 1000)
}
who ~ /^pacemaker/ { pacemaker() }
who == "corosync" { corosync() }
who == "kernel" { kernel() }
who == "sbd" && text ~ /Received command (reset|off|crashdump) from/ { keep("fence", "received", "-", "-") }
who == "sbd" && text ~ /Rebooting system: / { keep("fence", "self", "-", "-") }
who == "bascule" && text ~ /^(drain|resume) [^ ]+$/ { keep("order", $3, $4, "-") }
who == "iscsid" && text ~ /is operational after recovery/ { keep("lun", "back", "-", "-") }
who ~ /^(libvirtd|virtqemud)$/ && text ~ /End of file from qemu monitor [(]vm=/ {
	keep("vm", "exited", between("[(]vm=.", ".[)]"), "-")
}
who == "systemd" && text ~ /^(corosync|pacemaker|sbd|dlm)[.]service: Main process exited/ {
	keep("service", "ended", "-", "-")
}
who == "systemd-logind" && text ~ /^System is (rebooting|powering down|halting)/ {
	keep("order", text ~ /rebooting/ ? "reboot" : "poweroff", "-", "-")
}
who == "systemd-shutdown" || who == "systemd-journald" && text == "Journal stopped" { shutdown_seen() }

END {
	if (!complete || !boots)
		exit 1
	from = sprintf("%.0f000", first[1])
	for (i = count > limit ? count - limit : 0; i < count; i++) {
		split(kept[i % limit], field, "\t")
		row(field[1], field[2], field[3], field[4], field[5], field[6])
		if (i && i == count - limit)
			from = field[1]
	}
	for (i = 1; i <= boots; i++) {
		# The end of a boot that is older than the lines that were read is not known.
		crashed = i > 1 && !((i - 1) in clean) && last[i - 1] >= since
		if (first[i] >= since)
			row(sprintf("%.0f000", first[i]), "boot", crashed ? "crashed" : "started", "-",
				crashed ? sprintf("%.0f000", last[i - 1]) : "-",
				"journalctl --list-boots: " (crashed ? "boot without a shutdown before it" : "boot"))
	}
	printf "@%s row\tcovers\t%s\t%s\n", nonce, from, storage
}'

# Any user can log under the name of a daemon, so only root, the cluster's account and the kernel are believed.
why_journal()
{
	set -- _UID=0 "_UID=$(id -u hacluster 2>/dev/null || echo 0)"
	for why_name in pacemakerd pacemaker-controld pacemaker-fenced pacemaker-attrd pacemaker-schedulerd \
		corosync sbd iscsid libvirtd virtqemud systemd-logind systemd-journald systemd-shutdown bascule; do
		set -- "$@" "SYSLOG_IDENTIFIER=$why_name"
	done
	set -- "$@" + _TRANSPORT=kernel + _PID=1
	for why_name in corosync pacemaker sbd dlm; do
		set -- "$@" "UNIT=$why_name.service"
	done
	TZ=UTC LC_ALL=C journalctl --list-boots --quiet --no-pager || return
	echo entries
	# A migration ends with a stop on its source, which only the lines before it explain. The engine drops those.
	LC_ALL=C journalctl --quiet --no-pager --no-hostname --output=short-unix --since="@$((why_since - 900))" "$@" &&
		echo end
}

check()
{
	why_now=$(date +%s%3N)
	row clock "$why_now"
	why_since=$((why_now / 1000 - ${action_text:-86400}))
	why_storage=volatile
	for why_file in /var/log/journal/*/system.journal; do
		[ ! -e "$why_file" ] || [ ! -e /run/systemd/journal/flushed ] || why_storage=-
	done
	[ -r $why_conf ] || why_conf=/dev/null
	export resources
	why_journal | LC_ALL=C awk -v nonce="$bascule_nonce" -v conf="$why_conf" -v since="$why_since" -v limit=5000 \
		-v storage=$why_storage -v self="$node_name" "$why_program" "$why_conf" - ||
		fail unreadable "$node_name"
}
