# Reads the state files of libvirt, which are there even if libvirt does not answer.

function guest_state(state, reason, job) {
	if (state == "paused" && reason ~ /^(ioerror|user)$/) return "paused"
	if (job ~ /^migration/) return "migrating"
	if (job == "start" || reason == "starting up") return "starting"
	if (job == "save" || state ~ /^shut/ || reason == "shutdown") return "stopping"
	if (state == "pmsuspended") return "asleep"
	if (state == "crashed") return "failed"
	if (state == "paused") return "paused"
	return state ~ /^(running|blocked)?$/ ? "running" : "unknown"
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

# Sets uptime, and neighbour[MAC] to the addresses that this node has talked to.
function host_read(    processors, load) {
	uptime = line_of("/proc/uptime") + 0
	while ((getline <"/proc/stat") > 0 && /^cpu/)
		processors += /^cpu[0-9]/
	if ((load = line_of("/proc/loadavg")) != "")
		printf "load\t%.0f\t%d\t%d\n", load * 100, processors, uptime
	while ((getline <"/proc/net/arp") > 0)
		if ($3 != "0x0")
			neighbour[$4] = $1
}

# stat is the process's line of /proc, whose times are in hundredths of a second.
function usage_print(name, processors, stat,    field) {
	sub(/.*[)] /, "", stat)
	if (split(stat, field, " ") >= 20)
		printf "usage\t%s\t%.0f\t%d\t%.0f\n", name, uptime * 1000 - field[20] * 10, processors,
			(field[12] + field[13]) * 10
}

function guest_read(pid, stem,    name, state, reason, job, mib, tool, processors, ip, stat) {
	name = stem
	sub(/.*\//, "", name)
	while ((getline <(stem ".xml")) > 0) {
		gsub(/\047/, "\"")
		if ($1 == "<domstatus") { state = get("state"); reason = get("reason") }
		if ($1 == "<job") job = get("async")
		if ($1 == "<memory" && !mib && match($0, />[0-9]+</)) mib = int(substr($0, RSTART + 1) / 1024)
		if (match($0, />[0-9]+<.vcpu>/)) processors = get("current") ? get("current") : substr($0, RSTART + 1) + 0
		if ($1 == "<mac" && ip == "") ip = neighbour[get("address")]
		if ($1 == "<source") guest_uses(name, get("file") get("dir"))
		if ($1 == "<disk" && get("type") ~ /^(block|network)$/ && !(name in shared)) shared[name] = "-"
	}
	close(stem ".xml")
	stat = line_of("/proc/" pid "/stat")
	# libvirt does not notice that a signal has stopped the process.
	if (stat ~ /[)] T /) state = "unknown"
	usage_print(name, processors, stat)
	if (ip != "") print "ip", name, ip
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
