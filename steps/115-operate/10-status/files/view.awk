# Reads the node's copy of the CIB, corosync.conf, the mounts, then the output of corosync-cfgtool and crm_mon. Records
# whose kind begins with a dot are for status_follow.

function is(key) { return tolower(get(key)) ~ /^(true|yes|y|on|1)$/ }

function lun_name(id) {
	sub(/^fs-/, "", id)
	return id in called ? called[id] : id
}

function resource_end(    state) {
	if (id == "")
		return
	state = failed ? "failed" : copies > 1 ? "twice" : moving != "" ? moving : copies ? "running" : \
		off ? "stopped" : "down"
	if (is_vm(agent) && (copies || !orphaned)) {
		if (!(id in vm_state))
			vms[++vm_count] = id
		vm_state[id] = state == "twice" && moving == "migrating" ? moving : state
		vm_on[id] = on
		# After a failed migration, the VM is blocked and then probed until its watcher has rescued it.
		if (id in watcher && watcher[id] in online && (blocked || state == "down")) {
			vm_state[id] = "migrating"
			vm_on[id] = copies == 1 ? on : watcher[id]
			if (blocked && watcher[id] == self)
				print ".blocked", id
		} else if (unmanaged && !maintenance) {
			print "trouble", "unmanaged", id
		}
		if (moving == "stopping" && !off)
			print "recovers", id
		if (moving != "" && !(id in watcher))
			print "note", id, "holds-up"
	} else if (agent == "stonith:fence_bascule") {
		# It relies on SBD, so it does not count as a fence device.
	} else if (agent ~ /^stonith:/ && copies && !failed) {
		devices++
	} else if (agent ~ /^stonith:/ && !failed) {
		idle[id]
	} else if (agent ~ /:IPaddr2$/ && copies && (address == "" || setting[id, "ip"] == own_address)) {
		address = on OFS setting[id, "ip"]
	} else if (cloned) {
		sub(/:[0-9]+$/, "", id)
		if (agent ~ /:controld$/)
			dlm = id
		if (agent ~ /:Filesystem$/ && !off)
			filesystem[id]
		if (state == "running")
			runs_on[id, on]
	}
	id = ""
}

function vm_print(id,    state, on, hosts, n, config, folder, mib) {
	state = vm_state[id]
	on = vm_on[id]
	# Between the two halves of a migration, Pacemaker lists the VM on both nodes.
	if (split(on, hosts, ", ") == 2 && state == "twice")
		for (n = 1; n <= 2; n++)
			if (last_task[id, hosts[n]] == "migrate_to")
				state = "migrating"
	mib = setting[id, memory_name] ? setting[id, memory_name] : setting[id, "hv_memory"]
	print "vm", id, state, (on == "" ? "-" : state == "twice" ? on : hosts[1]), mib
	if (state == "stopped" && setting[id, stopped] != "")
		print "note", id, "stopped-at", setting[id, stopped]
	if (on == "")
		print ".off", id
	config = setting[id, "config"]
	folder = on == "" ? setting[id, "snapshot"] : ""
	print ".files", id, (config == "" ? "-" : config), folder
}

function filesystem_print(id, host) {
	if ((id, host) in runs_on)
		print "lun", lun_name(id), host, "ok"
	else if ((id, host) in has_failed || (dlm, host) in has_failed)
		print "lun", lun_name(id), host, "lost"
	else if (host == self)
		print ".gap", id, lun_name(id)
}

# If every node is online with one vote, the count is known. Asking Corosync costs as much as crm_mon does.
function votes_count(    tool) {
	if (quorate && listed && listed == present && !special) {
		votes = expected = listed
		needed = two_node && listed == 2 ? 1 : int(listed / 2) + 1
		if (votes > needed)
			print ".spare"
		return
	}
	for (tool = "exec corosync-quorumtool -s 2>/dev/null"; (tool | getline) > 0;) {
		if (/^Expected votes:/) expected = $3
		if (/^Total votes:/) votes = $3
		if (/^Quorum: /) needed = $2
	}
}

BEGIN {
	OFS = "\t"
	for (n = split(ENVIRON["status_names"], names, "[\t\n]") - 1; n > 0; n -= 2)
		called[names[n - 1]] = names[n]
}

FILENAME == cib {
	configuration = 1
	if ($1 == "<primitive" || $1 == "<node") {
		owner = get($1 == "<node" ? "uname" : "id")
		type = get("type")
		if (is_vm(type))
			configured[owner]
		if ($1 == "<node")
			cib_nodes[owner]
	} else if ($1 ~ /^<(\/primitive>|\/nodes?>|\/resources>|clone|group)/) {
		owner = ""
	} else if ($1 == "<rsc_location" && get("id") ~ /^(cli-|bascule-move-)/) {
		print "trouble", "constraint", get("id"), get("rsc"), get("role")
	} else if ($1 == "<fencing-level") {
		if (get("devices") == "fencing.reservation" && get("target") == self)
			print "reservable"
	} else if (/ id="bascule-guard[.]block[.]/) {
		watcher[owner] = get("id")
		sub(/.*[.]by[.]/, "", watcher[owner])
	} else if ($1 == "<nvpair") {
		name = get("name")
		setting[owner, name] = value = get("value")
		if (name == "directory" && type ~ /^(Filesystem)?$/ && sub(/\/*$/, "", value))
			directory[owner] = value
		if (name == "stop-all-resources" && (halted = is("value")))
			print "trouble", "halted"
		if (name == "stonith-watchdog-timeout" && value !~ /^0*s?$/)
			devices++
		for (n = name == drained ? split(value, gone, " ") : 0; n; n--)
			print "left", owner, gone[n]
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

FILENAME ~ /mountinfo$/ {
	gsub(/\\040/, " ", $5)
	mounted[$5] = $3
	next
}

/^LINK ID/ { links++ }
/^[ \t]*nodeid.*[ \t:]disconnected/ && links == 1 { cut_off[$2] }
/^[ \t]*nodeid.*[ \t:]connected/ {
	links_up += !up[links]++
	frozen += ($2 in cut_off)
}

$1 == "<current_dc" { answered = 1; elected = is("present"); quorate = is("with_quorum") }
$1 == "<cluster_options" {
	fencing = is("stonith-enabled")
	if ((maintenance = is("maintenance-mode")))
		print "trouble", "maintenance"
}
$1 == "<node" && get("online") != "" {
	state = is("unclean") ? "unclean" : is("pending") ? "joining" : !is("online") ? "offline" : \
		is("maintenance") ? "maintenance" : is("standby") ? "drained" : "online"
	if (state == "online")
		online[get("name")]
	if (get("type") != "remote") {
		print "node", get("name"), state
		if (state ~ /^(online|drained|maintenance)$/) {
			present++
			members = members " " get("name")
		}
	}
	next
}
$1 == "<node" && id != "" { on = on (copies++ ? ", " : "") get("name") }
$1 == "<node" && id == "" { host = get("name") }
$1 == "<clone" && !/\/>$/ { resource_end(); cloned = 1 }
$1 == "</clone>" { resource_end(); cloned = 0 }
$1 == "</resource>" || $1 == "</resources>" { resource_end() }
$1 == "<resource" {
	resource_end()
	id = get("id")
	agent = get("resource_agent")
	on = ""
	copies = 0
	failed = is("failed") && !is("failure_ignored")
	blocked = is("blocked")
	orphaned = is("orphaned")
	off = tolower(get("target_role")) == "stopped"
	unmanaged = get("managed") == "false"
	moving = tolower(get("pending") ~ /^(Start|Stopp|Migrat)ing$/ ? get("pending") : get("role"))
	if (moving ~ /^(start|stopp|migrat)ing$/)
		print "busy"
	else
		moving = ""
}
$1 == "<resource_history" { history = get("id") }
# A migration lasts until the stop on its source has ended.
$1 == "<operation_history" && get("task") == "stop" && get("call") == "-1" { next }
$1 == "<operation_history" && get("task") !~ /^(monitor|probe)$/ { last_task[history, host] = get("task") }
$1 == "<attribute" && get("value") == "0" {
	if (get("name") ~ /^bascule-lun-/)
		print "lun", lun_name("fs-" substr(get("name"), 13)), host, "lost"
	if (get("name") == clients && host in online)
		print "trouble", "clients", host
}
$1 == "<failure" {
	name = key = get("op_key") get("id")
	sub("(:[0-9]+)?_(" get("task") "|last_failure)_[0-9]+$", "", name)
	has_failed[name, get("node")]
	delete idle[name]
	value = get("status") ~ /^(complete|[Dd]one)?$/ ? get("exitstatus") : get("status")
	if (get("exitreason") !~ /^(none)?$/)
		value = value ": " get("exitreason")
	if (get("last-rc-change") != "")
		value = value ", " get("last-rc-change")
	if (!(name in watcher && get("task") == "migrate_to"))
		print "trouble", "failed-action", key, get("node"), value, name
}
# If a node has asked for its own fencing, perhaps through the fencer of a peer, only that node knows why.
# The requests of the controller and of DLM, which then miss the node, are merged with it and end in the same second.
$1 == "<fence_event" && get("status") == "success" && get("action") != "on" {
	key = get("target") SUBSEP substr(get("completed"), 1, 19)
	fence_target[key] = get("target")
	fence_time[key] = get("completed")
	if (get("client") ~ /^pacemaker-fenced/ || get("origin") == get("target"))
		fence_own[key]
}

END {
	missing = runs && !answered ? "unknown" : "down"
	for (key in fence_target)
		if (!(key in fence_own))
			print "fenced", fence_target[key], fence_time[key]
		else if (fence_target[key] == self)
			print ".fenced", fence_time[key]
	for (id in filesystem)
		for (host in online)
			if (!halted)
				filesystem_print(id, host)
	for (id in directory)
		if (directory[id] in mounted)
			print ".mount", id, lun_name(id), mounted[directory[id]], directory[id]
	for (id in directory)
		print ".shared", id, directory[id]
	for (id in configured)
		if (!(id in vm_state) && !((id ":0") in vm_state)) {
			vms[++vm_count] = id
			vm_state[id] = tolower(setting[id, "target-role"]) == "stopped" ? "stopped" : missing
		}
	for (k = 1; k <= vm_count; k++)
		vm_print(vms[k])
	host_read()
	n = split(ENVIRON["status_guests"], names, "[\t\n]")
	for (k = 1; k < n; k += 2)
		guest_read(names[k], names[k + 1])
	if (address != "")
		print "address", address
	# DLM uses only the first link, unless its protocol is SCTP.
	if (frozen && (dlm, self) in runs_on && protocol != 1)
		print ".frozen"
	if (fencing && quorate && !devices)
		for (id in idle)
			print ".idle", id
	print "fencing", (answered && !fencing ? "disabled" : fencing && devices ? "ready" : "no")
	print "host", memory, links_up + 0, links + 0, speed
	if (runs)
		votes_count()
	if (answered && !elected && votes && votes >= needed)
		print "trouble", "election"
	print ".preferred", setting[self, "bascule-migration"] " "
	print ".members", members " "
	print ".cluster", (!answered ? missing : quorate ? "quorate" : "inquorate"), votes + 0, needed + 0, expected + 0
}

END {
	for (owner in cib_nodes)
		print "recorded", owner, setting[owner, level_name] + 0
}
