# Reads the list of boots, the lines of the cluster's daemons, and all warnings. No text from a log reaches the shell.

why_conf=/etc/corosync/corosync.conf

# Reads corosync.conf, the list of boots, and then lines such as "1772334727.123456 corosync[812]: text".
# shellcheck disable=SC2016 # awk's own
why_program='
function row(fields) { printf "@%s row\tlog\t%s\n", nonce, fields }
function entry(kind, what, subject, detail, node) {
	return ms "\t" kind "\t" what "\t" substr(subject, 1, 200) "\t" (detail == "" ? "-" : substr(detail, 1, 200)) \
		"\t" substr(who ": " text, 1, 300) (node == "" ? "" : "\t" substr(node, 1, 200))
}
# Gives the newest line a slot. Returns 1 if that has pushed an older line out.
function occupy(slot, taken) {
	if ((taken = slot in slots))
		delete kept[slots[slot]]
	slots[slot] = count
	return taken
}
# Of the lines that say the same within ten minutes, the first and the last ten are kept.
function keep(kind, what, subject, detail, node, key) {
	known = 1
	understood[$0]
	kept[++count] = entry(kind, what, subject, detail, node)
	key = kind SUBSEP what SUBSEP subject SUBSEP detail SUBSEP int($1 / 600)
	if (++alike[key] > 10)
		dropped += occupy(key SUBSEP alike[key] % 10)
}
# Of each program and minute, the last eight different warnings are kept.
function warning(key, shape) {
	understood[$0]
	if (match(tolower(text), /(passw(or)?d|secret|community)[^ ]? ?[=:]|--password/) || match(text, / -P /))
		text = substr(text, 1, RSTART + RLENGTH - 1) " ..."
	kept[++count] = entry("other", "warning", "-", "-")
	key = who SUBSEP boot_of($1) SUBSEP int($1 / 60)
	shape = substr(text, 1, 100)
	gsub(/[0-9]+/, "", shape)
	if (!((key, shape) in shapes))
		shapes[key, shape] = ++alike[key] % 8
	occupy(key SUBSEP shapes[key, shape])
}
# The text between the first match of `before` and the next match of `after`.
function between(before, after, rest) {
	if (!match(text, before))
		return "-"
	rest = substr(text, RSTART + RLENGTH)
	return match(rest, after) ? substr(rest, 1, RSTART - 1) : rest
}
function named(node) { return node in names ? names[node] : node }
function stamp_take(stamp) {
	if (!match($0, /[0-9]+-[0-9]+-[0-9]+ [0-9]+:[0-9]+:[0-9]+/))
		return 0
	stamp = substr($0, RSTART, RLENGTH)
	$0 = substr($0, RSTART + RLENGTH)
	gsub(/[-:]/, " ", stamp)
	return mktime(stamp)
}
function boot_of(seconds, boot) {
	for (boot = boots; boot > 1 && seconds + 0 < first[boot]; boot--)
		continue
	return boot
}
# Pacemaker 2.0 says "0 (ok)", 2.1 "ok" and 3 "OK". The reason that may follow in parentheses is free text.
function result(op, id, outcome, vm) {
	op = between("^Result of ", " ")
	id = between(" operation for ", " ")
	outcome = tolower(between(" on [^ ]+: ([0-9]+ [(])?", "[)]| [(|]"))
	vm = id ~ /^vm-/ || index(ENVIRON["resources"], "\t" id "\t")
	if (op == "probe" || outcome ~ /^(cancel|pending)/)
		return
	if (op ~ /monitor/ && outcome ~ /^not running/)
		keep("vm", "failed", id, op)
	else if (outcome !~ /^(ok|promoted|master) *$/ || tolower(text) ~ /(promoted|master) [(]failed[)]/) {
		keep("vm", "stuck", id, (outcome ~ /^timed out/ ? "timeout:" : "") op)
		failure[id, op] = count
	} else if (!vm && op == "start")
		keep("vm", "started", id, "-")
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
	# All nodes log a failed stop, which a fenced node may not have written down. A joining node logs old ones.
	else if (name ~ /^last-failure-.*#stop_0$/ && $1 - value < 10)
		keep("vm", "stuck", between("last-failure-", "#"), "stop", node)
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
	else if (text ~ /^Operation .reboot. .*targeting [^ ]+ using fencing[.]reservation returned 0/)
		keep("fence", "barred", named(between(" targeting ", " ")), "-")
	else if (text ~ /^Cluster node [^ ]+ will be fenced/)
		keep("fence", "reason", between("^Cluster node ", " "), between("will be fenced:? ", " [|]"))
	else if (text ~ /^Initiating monitor operation [^ ]+_monitor_[1-9][0-9]* on /)
		keep("vm", "monitored", between(" operation ", "_monitor_"), "-", between(" on ", " "))
	else if (text ~ /^Transition [0-9]+ action [0-9]+ [(][^ ]+_stop_0 on [^ ]+[)]: expected /)
		keep("vm", "stuck", between("[(]", "_stop_0 "), "stop", between(" on ", "[)]"))
	else if (text ~ /^(Forcing recovery of|Resource) [^ ]+ .*(can no longer migrate|is migrating from)/)
		keep("vm", "abandoned", between("^(Forcing recovery of|Resource) ", " "), "-")
	else if (who == "pacemakerd" && text ~ /^[^ ]+ (terminated with signal|exited with status [1-9])/)
		keep("service", "process", "-", substr(text, 1, match(text, /[[ ]/) - 1))
	else if (who == "pacemakerd" && text ~ /^Shutting down Pacemaker/)
		keep("order", "leave", "-", "-")
	else if (text ~ /^(Lost connection to cluster layer|Shutting cluster down because|We were allegedly just)/)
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
	else if (text ~ /main process was not scheduled|Process pause detected/)
		keep("service", "stalled", "-", "-")
}
function session() { return between("(connection|session) ?", "[^0-9]") }
# "e1000e 0000:00:19.0 eno1: NIC Link is Down", "e1000e: eno1 NIC Link is Down"
function interface(words, n) {
	match(text, /:? (NIC |Link |Detected )/)
	n = split(substr(text, 1, RSTART - 1), words, " ")
	return words[n]
}
# The kernel also reports a connection error at a logout, so that line counts only if a recovery follows.
function broken_confirm(id) {
	if (id in broken)
		kept[++count] = broken[id]
	delete broken[id]
}
function iscsid() {
	if (text ~ /Kernel reported iSCSI connection .* state [(]3[)]/) {
		delete broken[session()]
		keep("lun", "lost", "-", session())
	} else if (text ~ /connect to .* failed/ && $1 - broken_at < 60)
		broken_confirm(broken_last)
	else if (text ~ /is operational after recovery/) {
		broken_confirm(session())
		keep("lun", "back", "-", session())
	}
}
function multipath(map, paths) {
	map = substr(text, 1, index(text, ":") - 1)
	paths = between("remaining active paths: ", "[^0-9]")
	if (paths == "0" || pathless[map])
		keep("lun", paths == "0" ? "lost" : "back", "-", map)
	pathless[map] = paths == "0"
	keep("lun", "paths", "-", paths)
}
function kernel() {
	if (text ~ /^ *(connection[0-9:]+ ping timeout of|session[0-9]+: session recovery timed out)/)
		keep("lun", "lost", "-", session())
	else if (text ~ /^ *connection[0-9:]+ detected conn error/) {
		broken[broken_last = session()] = entry("lun", "lost", "-", session())
		broken_at = $1
	} else if (text ~ /Detected (Hardware|Tx) Unit Hang/)
		keep("link", "hung", "-", interface())
	else if (text ~ /^NETDEV WATCHDOG: .* timed out/)
		keep("link", "hung", "-", between("WATCHDOG: ", " "))
	else if (text ~ /^(Memory cgroup o|O)ut of memory.*: Killed process /)
		keep("memory", "killed", "-", between("process [0-9]+ [(]", "[)]"))
	else if (text ~ /(NIC Link is|: Link is|: Link) [Dd]own/)
		keep("link", "nic", "-", interface())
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
$0 == "warnings" { warnings = 1 }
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
	known = 0
	warns = text ~ /(^|: ) *(warning|error|crit|emerg): |:stderr |error output/ ||
		who !~ /^pacemaker/ && tolower(text) ~ /error|fail(ed|ure|ing)|timed out|lockup|blocked for/
}
!($0 in understood) && tolower(text) ~ /failed to connect to the hypervisor/ { keep("service", "libvirt", "-", "-") }
warnings {
	if (!($0 in understood))
		warning()
	next
}
who ~ /^pacemaker/ { pacemaker() }
who == "corosync" { corosync() }
who == "kernel" { kernel() }
who == "sbd" && text ~ /Received command (reset|off|crashdump) from/ { keep("fence", "received", "-", "-") }
who == "sbd" && text ~ /Rebooting system: / { keep("fence", "self", "-", "-") }
who == "bascule" && text ~ /^(drain|resume|leave) [^ ]+$/ { keep("order", $3, $4, "-") }
who == "bascule" && text ~ /^(move|start|stop|restart|cancel) [^ ]+( [a-z]+)?$/ {
	keep("order", "vm", $4, $3 (NF > 4 ? ":" $5 : ""))
}
who == "bascule" && text ~ /^(shutdown|startup|alone|itself)( -)?$/ { keep("order", "cluster", "-", $3) }
who == "bascule" && text ~ /^forced [^ :]+$/ { keep("vm", "forced", $4, "-") }
who == "bascule" && text ~ /^panicked [^ :]+$/ { keep("vm", "panicked", $4, "-") }
who == "bascule-events" && text ~ /^event .lifecycle. for domain .*: Crashed (Panicked|Crashloaded)$/ {
	keep("vm", $NF == "Panicked" ? "panicked" : "dumped", "vm-" between("for domain .", ".: "), "-")
}
# Pacemaker takes a cancelled migration for a failed one.
who == "bascule" && text ~ /^kept [^ ]+ [^ ]+ [a-z]/ {
	if ($6 != "failed")
		delete kept[failure[$4, "migrate_to"]]
	keep("vm", "kept", $4, $6, $5)
}
who == "sbd" && text ~ /No liveness for/ { keep("fence", "watchdog", "-", "-") }
who == "corosync-qdevice" && text ~ /send echo reply message on time/ { keep("quorum", "witness", "-", "-") }
who == "iscsid" { iscsid() }
who == "multipathd" && text ~ /remaining active paths: [0-9]/ { multipath() }
who ~ /^(libvirtd|virtqemud)$/ && text ~ /End of file from qemu monitor [(]vm=/ {
	keep("vm", "exited", between("[(]vm=.", ".[)]"), "-")
}
who == "systemd" && text ~ /^(corosync|pacemaker|sbd|dlm)[.]service: Main process exited/ {
	keep("service", "ended", "-", "-")
}
who == "systemd-logind" && text ~ /^System is (rebooting|powering down|halting)/ {
	keep("order", text ~ /rebooting/ ? "reboot" : "poweroff", "-", "-")
}
# journald also stops when it is restarted.
who == "systemd-journald" && text == "Journal started" { delete clean[boot_of($1)] }
who == "systemd-shutdown" || who == "systemd-journald" && text == "Journal stopped" && $1 + 5 > last[boot_of($1)] {
	clean[boot_of($1)]
}
warns && !known { warning() }

END {
	if (!complete || !boots)
		exit 1
	# Each sort of line has its own limit, and so have the last minutes of a boot.
	for (i = count; i > 0; i--) {
		if (!(i in kept))
			continue
		split(kept[i], field, "\t")
		seconds = field[1] / 1000
		if (++printed[field[2], field[3], seconds + 600 > last[boot_of(seconds)]] <= limit)
			row(kept[i])
		else
			dropped++
	}
	who = "journalctl --list-boots"
	for (i = 1; i <= boots && (i == 1 || last[i - 1] < until); i++) {
		# The end of a boot that is older than the lines that were read is not known.
		crashed = i > 1 && !((i - 1) in clean) && last[i - 1] >= since - 900
		ms = sprintf("%.0f000", first[i])
		text = crashed ? "boot without a shutdown before it" : "boot"
		if (first[i] >= since)
			row(entry("boot", crashed ? "crashed" : "started", "-",
				crashed ? sprintf("%.0f000", last[i - 1]) : "-"))
	}
	printf "@%s row\tcovers\t%.0f000\t%s\t%d\n", nonce, first[1], storage, dropped
}'

# A migration ends with a stop on its source, which only the lines before it explain. The engine drops those.
why_lines()
{
	LC_ALL=C journalctl --quiet --no-pager --no-hostname --output=short-unix --since="@$((why_since - 900))" \
		--until="@$why_until" "$@"
}

# Any user can log under the name of a daemon, so only root, the cluster's account and the kernel are believed.
why_journal()
{
	why_account=_UID=$(id -u hacluster 2>/dev/null || echo 0)
	set -- _UID=0 "$why_account"
	for why_name in pacemakerd pacemaker-controld pacemaker-fenced pacemaker-attrd pacemaker-schedulerd \
		pacemaker-execd corosync-qdevice multipathd bascule-events \
		corosync sbd iscsid libvirtd virtqemud systemd-logind systemd-journald systemd-shutdown bascule; do
		set -- "$@" "SYSLOG_IDENTIFIER=$why_name"
	done
	set -- "$@" + _TRANSPORT=kernel + _PID=1
	for why_name in corosync pacemaker sbd dlm; do
		set -- "$@" "UNIT=$why_name.service"
	done
	TZ=UTC LC_ALL=C journalctl --list-boots --quiet --no-pager || return
	echo entries
	why_lines "$@" || return
	echo warnings
	why_lines --priority=warning _UID=0 "$why_account" + _TRANSPORT=kernel && echo end
}

check()
{
	why_now=$(date +%s%3N)
	row clock "$why_now"
	why_since=$((why_now / 1000 - ${action_text:-86400}))
	why_until=$((why_now / 1000 - ${action_option:--86400}))
	why_storage=volatile
	for why_file in /var/log/journal/*/system.journal; do
		[ ! -e "$why_file" ] || [ ! -e /run/systemd/journal/flushed ] || why_storage=-
	done
	[ -r $why_conf ] || why_conf=/dev/null
	export resources
	why_journal | LC_ALL=C TZ=UTC0 awk -v nonce="$bascule_nonce" -v conf="$why_conf" -v since="$why_since" \
		-v limit=3000 -v until="$why_until" -v storage=$why_storage -v self="$node_name" "$why_program" \
		"$why_conf" - || fail unreadable "$node_name"
}
