# Reads the facts of the running guests. They come from libvirt's files, so libvirt need not answer.

function guest_state(state, reason, job) {
	if (state == "paused" && reason ~ /^(ioerror|user)$/) return "paused"
	if (job ~ /^migration/) return "migrating"
	if (job == "start" || reason == "starting up") return "starting"
	if (job == "save" || state ~ /^shut/ || reason == "shutdown") return "stopping"
	if (state == "pmsuspended") return "asleep"
	if (state == "crashed") return "failed"
	if (state == "paused") return "paused"
	return state ~ /^(running|blocked)$/ ? "running" : "unknown"
}

function guest_uses(name, path,    id) {
	for (id in directory)
		if (index(path, directory[id] "/") == 1 && !used[name, id]++) {
			print "uses", name, lun_name(id)
			shared[name] = "yes"
		}
}

function line_of(file,    text) {
	getline text <file
	close(file)
	return text
}

# Takes in the last answers of agents.py, and sets answers_due. An agent stays silent until it has answered again.
function answers_read(    file, text, field, pid, age) {
	for (file = state_folder "/answers"; (getline text <file) > 0;) {
		split(text, field, "\t")
		pid = field[2]
		age = uptime - field[3]
		text = substr(text, length(field[1] pid field[3]) + 4)
		had_agent[pid] += field[1] == "agent"
		if (field[1] == "agent" && (field[4] == "silent" || field[4] == "ok" && age <= 150))
			agent_state[pid] = field[4] OFS (field[3] - field[5])
		if (field[1] == "balloon" && age <= 150) balloon_bytes[pid] = text
		if (field[1] == "ip" && age <= 600) agent_addresses[pid] = text
		if (field[1] == "filesystem" && age <= 600) volume[pid, ++volumes[pid]] = text
	}
	text = line_of(file = state_folder "/asked")
	if ((answers_due = depth == "" && (text == "" || uptime - text >= 30)))
		printf "%d\n", uptime >file
}

function has_job(name) { return line_of("/run/bascule-job/" name "/kind") != "" }

function answers_print(name, pid, ip,    i) {
	if (pid in agent_addresses) ip = agent_addresses[pid]
	if (ip != "") print "ip", name, ip
	if (pid in agent_state) print "agent", name, agent_state[pid]
	for (i = 1; i <= volumes[pid]; i++)
		print "filesystem", name, volume[pid, i]
}

# Sets uptime, and neighbour[MAC] to the addresses that this node has talked to.
function host_read(    processors, load) {
	uptime = line_of("/proc/uptime") + 0
	node_measure()
	answers_read()
	while ((getline <"/proc/stat") > 0 && /^cpu/)
		processors += /^cpu[0-9]/
	if ((load = line_of("/proc/loadavg")) != "")
		printf "load\t%.0f\t%d\t%d\n", load * 100, processors, uptime
	while ((getline <"/proc/net/arp") > 0)
		if ($3 != "0x0")
			neighbour[$4] = $1
}

# stat is the process's line of /proc, whose times are in hundredths of a second.
function usage_print(name, pid, processors, stat,    field) {
	sub(/.*[)] /, "", stat)
	if (split(stat, field, " ") >= 20)
		printf "usage\t%s\t%.0f\t%d\t%.0f\n", name, uptime * 1000 - field[20] * 10, processors,
			(field[12] + field[13]) * 10
	guest_measure(name, pid, field[22])
}

function guest_read(pid, stem,    name, state, reason, job, mib, tool, processors, ip, stat, i, field,
	channel, balloon, macs) {
	name = stem
	sub(/.*\//, "", name)
	for (i = 1; i <= fact_count[stem ".xml"]; i++) {
		split(fact[stem ".xml", i], field, "\t")
		if (field[1] == "state") {
			state = field[3]; reason = field[4]; job = field[5]
			mib = int(field[6] / 1024); processors = field[7]
		}
		if (field[1] == "mac" && ip == "") ip = neighbour[field[3]]
		if (field[1] == "mac") macs = macs " " field[3]
		if (field[1] == "nic") port_count(name, field[6], field[7])
		if (field[1] == "agent") channel = field[3]
		if (field[1] == "balloon") balloon = "yes"
		if (field[1] == "path") guest_uses(name, field[3])
		if (field[1] == "drive" && field[4] ~ /^(dev|network)$/ && !(name in shared)) shared[name] = "-"
	}
	stat = line_of("/proc/" pid "/stat")
	if (state == "" && stat == "")
		return # it has just ended
	# libvirt does not notice that a signal has stopped the process.
	if (stat ~ /[)] T /) state = "unknown"
	usage_print(name, pid, processors, stat)
	answers_print(name, pid, ip)
	# An agent takes one command at a time, and a job may need it for a freeze.
	if (answers_due && guest_state(state, reason, job) == "running")
		if (channel == "connected" || had_agent[pid] || balloon)
			print ".ask", pid, name, (has_job(name) ? "busy" : channel), balloon, macs
	# A path in the definition may lead to the shared storage through a symbolic link.
	if (!(name in shared)) {
		tool = "exec find /proc/" (pid + 0) "/fd -type l -printf \"%l\\n\" 2>/dev/null"
		while ((tool | getline) > 0) {
			if (configuration && !(name in shared)) shared[name] = "no"
			guest_uses(name, $0)
		}
		close(tool)
	}
	print "guest", name, guest_state(state, reason, job), mib, shared[name], reason
}

FILENAME != conf && /^[a-z-]+\t\// {
	split($0, fact_field, "\t")
	fact[fact_field[2], ++fact_count[fact_field[2]]] = $0
	next
}
