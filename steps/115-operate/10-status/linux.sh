# Starts as few programs as it can. Nothing here reads the shared file system, which hangs while a node is being fenced.

status_cib=/var/lib/pacemaker/cib/cib.xml
status_conf=/etc/corosync/corosync.conf

status_guests()
{
	for status_file in /run/libvirt/qemu/*.pid; do
		first_line "$status_file" && [ -e "/proc/$line" ] || continue
		status_file=${status_file##*/}
		[ "$status_file" = driver.pid ] || row guest "${status_file%.pid}"
	done
}

# IQN. Sets $status_word to ok if this node is logged in to the target over at least one path, and else to lost.
# Returns 1 if the session may go by another name: in an adopted cluster, or with capitals in the IQN.
status_session()
{
	status_word=
	for status_file in /sys/class/iscsi_session/*/targetname; do
		first_line "$status_file" && [ "$line" = "$1" ] || continue
		status_word=lost
		first_line "${status_file%/*}/state" && [ "$line" = LOGGED_IN ] && status_word=ok && return
	done
	case $status_word,$1 in
	lost,*) ;;
	, | ,- | *[A-Z]*) return 1 ;;
	*) status_word=lost && [ -z "$resources" ] ;;
	esac
}

# The quorum LUN has no resource, and a mounted LUN hides the loss of its session for a while. Sets $status_names to
# the lines "NAME IN THE CLUSTER<tab>NAME IN THE FILE".
status_luns()
{
	while IFS=$bascule_tab read -r status_lun status_on _ _ _ _ _ status_state _; do
		[ "$status_state" = present ] || continue
		plain_name "$status_lun" 30
		status_names="$status_names$name$bascule_tab$status_lun
"
		while IFS=$bascule_tab read -r status_target status_iqn _; do
			[ "$status_target" != "$status_on" ] || ! status_session "$status_iqn" ||
				row lun "$status_lun" "$node_name" "$status_word"
		done <<-EOF
		$targets
		EOF
	done <<-EOF
	$luns
	EOF
}

# RESOURCE FILE
status_fit_one()
{
	[ -r "$2" ] || return 0
	! grep -Eq "<hostdev|type=.hostdev" "$2" || row tied "$1"
	! vm_lacks "$2" || row lacks "$1" "$lacks"
}

status_fit()
{
	for status_file in /etc/bascule/vm/*.xml; do
		status_id=${status_file##*/}
		status_fit_one "vm-${status_id%.xml}" "$status_file"
	done
	while IFS=$bascule_tab read -r _ status_id _; do
		[ -n "$status_id" ] && cib_resolve "$status_id" 2>/dev/null </dev/null || continue
		! cib_setting "$status_id" param config || status_fit_one "$status_id" "$text" </dev/null
	done <<-EOF
	$resources
	EOF
}

# Reads the node's copy of the CIB, corosync.conf, then the output of corosync-cfgtool and crm_mon.
# shellcheck disable=SC2016 # awk's own
status_program='
function get(key, at) {
	at = index($0, " " key "=\"")
	if (!at)
		return ""
	at = substr($0, at + length(key) + 3)
	return substr(at, 1, index(at, "\"") - 1)
}
function is(key) { return get(key) == "true" }
function row(kind, a, b, c, d) { printf "@%s row\t%s\t%s\t%s\t%s\t%s\n", nonce, kind, a, b, c, d }
function lun(id, host, word) { row("lun", id in called ? called[id] : id, host, word) }
function resource_end(state) {
	if (id == "")
		return
	state = failed ? "failed" : busy != "" ? busy : on != "" ? "running" : off ? "stopped" : "down"
	if (agent ~ /:(VirtualDomain|vm)$/) {
		told[id]
		row("vm", id, state, on == "" ? "-" : on)
		if (state == "stopped" && id in ordered)
			row("note", id, "stopped-at", ordered[id])
		if (unmanaged && !maintenance)
			row("trouble", "unmanaged", id)
	} else if (agent ~ /^stonith:/ && on != "" && !failed) {
		devices++
	} else if (agent ~ /:IPaddr2$/ && on != "" && !addresses++) {
		row("address", on)
	} else if (agent ~ /:Filesystem$/ && cloned) {
		sub(/:[0-9]+$/, "", id)
		if (!off)
			filesystem[id]
		if (state == "running")
			mounted[id, on]
	}
	id = ""
}
# If every node is online with one vote, the count is known. Asking Corosync costs as much as crm_mon does.
function votes_count(    tool) {
	if (quorate && listed && listed == present && !special) {
		votes = expected = listed
		needed = two_node && listed == 2 ? 1 : int(listed / 2) + 1
		return
	}
	for (tool = "exec corosync-quorumtool -s 2>/dev/null"; (tool | getline) > 0;) {
		if (/^Expected votes:/) expected = $3
		if (/^Total votes:/) votes = $3
		if (/^Quorum: /) needed = $2
	}
}

BEGIN {
	for (n = split(ENVIRON["status_names"], names, "[\t\n]") - 1; n > 0; n -= 2)
		called[names[n - 1]] = names[n]
}

FILENAME == cib {
	if ($1 == "<primitive" || $1 == "<node") {
		owner = get($1 == "<node" ? "uname" : "id")
		if (get("type") ~ /^(VirtualDomain|vm)$/)
			configured[owner]
	} else if ($1 == "</primitive>" || $1 == "</node>" || $1 == "</nodes>" || $1 == "<clone" || $1 == "<group") {
		owner = ""
	} else if ($1 == "<rsc_location" && get("id") ~ /^(cli-|bascule-move-)/) {
		row("trouble", "constraint", get("id"), get("rsc"))
	} else if ($1 == "<nvpair") {
		name = get("name")
		if (name == stopped)
			ordered[owner] = get("value")
		if (name == "target-role" && get("value") == "Stopped")
			disabled[owner]
		if (name == "stop-all-resources" && (halted = is("value")))
			row("trouble", "halted")
		if (name == "stonith-watchdog-timeout" && get("value") !~ /^0*s?$/)
			devices++
		for (n = name == drained ? split(get("value"), gone, " ") : 0; n; n--)
			row("left", owner, gone[n])
	}
	next
}

FILENAME == conf {
	sub(/#.*/, "")
	listed += /nodeid *:/
	two_node += /two_node *: *1/
	special += /device|expected_votes|last_man|auto_tie|downscale/ || /quorum_votes/ && $NF != 1
	next
}

$1 == "pacemaker-runs" { runs = 1 }
/^LINK ID/ { links++ }
/^[ \t]*nodeid.*[ \t:]connected/ && !(links in up) { up[links]; links_up++ }

$1 == "<current_dc" { answered = 1; quorate = is("with_quorum") }
$1 == "<cluster_options" {
	fencing = is("stonith-enabled")
	if ((maintenance = is("maintenance-mode")))
		row("trouble", "maintenance")
}
$1 == "<node" && get("online") != "" {
	state = is("unclean") ? "unclean" : is("pending") ? "joining" : !is("online") ? "offline" : \
		is("maintenance") ? "maintenance" : is("standby") ? "drained" : "online"
	if (state == "online")
		online[get("name")]
	if (get("type") == "member") {
		row("node", get("name"), state)
		present += state ~ /^(online|drained|maintenance)$/
	}
	next
}
$1 == "<node" && id != "" && on == "" { on = get("name") }
$1 == "<node" && id == "" { host = get("name") }
$1 == "<clone" && !/\/>$/ { cloned = 1 }
$1 == "</clone>" { resource_end(); cloned = 0 }
$1 == "</resource>" || $1 == "</resources>" { resource_end() }
$1 == "<resource" {
	resource_end()
	id = get("id")
	agent = get("resource_agent")
	on = ""
	failed = is("failed") && !is("failure_ignored")
	off = get("target_role") == "Stopped"
	unmanaged = get("managed") == "false"
	busy = tolower(get("pending") ~ /^(Start|Stopp|Migrat)ing$/ ? get("pending") : get("role"))
	if (get("nodes_running_on") + 0 > 1)
		busy = "migrating"
	if (busy !~ /^(start|stopp|migrat)ing$/)
		busy = ""
}
$1 == "<attribute" && get("name") ~ /^bascule-lun-/ && get("value") == "0" {
	lun(substr(get("name"), 13), host, "lost")
}
$1 == "<failure" { row("trouble", "failed-action", get("op_key"), get("node"), get("exitstatus")) }
$1 == "<fence_event" && get("status") == "success" && get("action") != "on" {
	row("fenced", get("target"), get("completed"))
}

END {
	for (id in filesystem)
		for (host in online)
			if (!halted)
				lun(id ~ /^fs-/ ? substr(id, 4) : id, host, (id, host) in mounted ? "ok" : "lost")
	for (id in configured)
		if (!(id in told))
			row("vm", id, id in disabled ? "stopped" : "down", "-")
	row("fencing", fencing && devices ? "ready" : "no")
	row("host", memory, links_up + 0, links + 0, speed)
	if (runs)
		votes_count()
	row("cluster", !answered ? "down" : quorate ? "quorate" : "inquorate", votes + 0, needed + 0, expected + 0)
}'

status_ask()
{
	cluster_up || return 0
	echo pacemaker-runs
	corosync-cfgtool -s
	crm_mon -1 --output-as=xml
}

check()
{
	status_guests
	[ ! -e "$update_list" ] || row local update "$node_name"
	export status_names=
	! cluster_up || status_luns
	[ "$action_option" != fit ] || status_fit
	memory_here || memory_kib=0
	status_speed=emulated
	[ ! -w /dev/kvm ] || status_speed=-
	[ -r $status_cib ] || status_cib=/dev/null
	[ -r $status_conf ] || status_conf=/dev/null
	status_ask 2>/dev/null | awk -v nonce="$bascule_nonce" -v cib="$status_cib" -v memory=$((memory_kib / 1024)) \
		-v speed=$status_speed -v stopped="$stopped_attribute" -v drained="$drained_attribute" \
		-v conf="$status_conf" "$status_program" "$status_cib" "$status_conf" -
}
