# The records `measures`. They come from the kernel's files, so they cost no process and need no libvirt.

function measure(key, value) { return value == "" ? "" : sprintf("\t%s=%.0f", key, value) }

function measures_print(kind, name, pairs) {
	if (pairs != "")
		printf "measures\t%s\t%s\t%.0f%s\n", kind, name, uptime * 1000, pairs
}

# Fills value[KEY] from the lines "KEY VALUE", until it has the last key.
function values_read(file, value, last) {
	while (!(last in value) && (getline <file) > 0)
		value[$1] = $2
	close(file)
}

# Fills received[NIC] and sent[NIC]. The node's traffic is that of its physical NICs, which bridges and bonds repeat.
function nics_read(    inward, outward) {
	while ((getline <"/proc/net/dev") > 0) {
		if (!sub(/:/, " "))
			continue
		received[$1] = $2
		sent[$1] = $10
		if ($1 ~ /^eth[0-9]+$/ || line_of("/sys/class/net/" $1 "/device/uevent") != "") {
			inward += $2
			outward += $10
		}
	}
	return measure("received_bytes", inward) measure("sent_bytes", outward)
}

function disk_count(count, key) {
	count[key, "read"] += $6 * 512
	count[key, "written"] += $10 * 512
	count[key, "requests"] += $4 + $8
	count[key, "us"] += ($7 + $11) * 1000
}

# A LUN is the sum of its paths, or else the device that is mounted. Returns the sum of all LUNs.
function luns_print(    words, n, lun_of, wwid_of, source, count, wwid, id, key, bytes_read, bytes_written) {
	for (n = split(ENVIRON["status_wwids"], words, "[\t\n]") - 1; n > 0; n -= 2)
		lun_of[words[n - 1]] = words[n]
	for (n = split(ENVIRON["status_devices"], words, "[\t\n]") - 1; n > 0; n -= 2)
		wwid_of[words[n - 1]] = words[n]
	for (id in directory)
		if (directory[id] in mounted)
			source[lun_name(id)] = mounted[directory[id]]
	while ((getline <"/proc/diskstats") > 0) {
		disk_count(count, $1 ":" $2)
		if ((wwid = wwid_of[$3]) in lun_of)
			disk_count(count, source[lun_of[wwid]] = wwid)
	}
	for (id in source) {
		key = source[id]
		if (!((key, "read") in count))
			continue
		bytes_read += count[key, "read"]
		bytes_written += count[key, "written"]
		measures_print("lun", id, measure("read_bytes", count[key, "read"]) \
			measure("written_bytes", count[key, "written"]) \
			measure("requests", count[key, "requests"]) measure("request_us", count[key, "us"]))
	}
	return measure("read_bytes", bytes_read) measure("written_bytes", bytes_written)
}

# A node keeps swapping if it has read back 1 MiB a second in every interval for five minutes. The file has the start
# of that period, and the time and the pages of the last sample.
function swapping_judge(pages,    file, last, passed) {
	split(line_of(file = state_folder "/swapping"), last, " ")
	if ((passed = uptime - last[2]) >= 30) {
		if (last[3] == "" || passed > 600 || pages - last[3] < 256 * passed)
			last[1] = uptime
		last[2] = uptime
		printf "%.0f %.0f %.0f\n", last[1], uptime, pages >file
	}
	if (last[2] - last[1] >= 300)
		print "local", "swapping", self
}

# The time of guests is part of the user time. Waiting for a disk is no work.
function node_measure(    value, tick, pairs) {
	if (split(line_of("/proc/stat"), tick, " ") >= 8)
		pairs = measure("cpu_ms", (tick[2] + tick[3] + tick[4] + tick[7] + tick[8]) * 10)
	values_read("/proc/meminfo", value, "MemAvailable:")
	if ("MemAvailable:" in value)
		pairs = pairs measure("memory_total", value["MemTotal:"] * 1024) \
			measure("memory_used", (value["MemTotal:"] - value["MemAvailable:"]) * 1024)
	values_read("/proc/vmstat", value, "pswpin")
	if ("pswpin" in value) {
		pairs = pairs measure("swapped_bytes", value["pswpin"] * 4096)
		swapping_judge(value["pswpin"])
	}
	measures_print("node", "-", pairs nics_read() luns_print())
}

# A tap receives what its guest sends. A macvtap counts as the guest does.
function port_count(name, port, type) {
	if (!(port in sent))
		return
	guest_received[name] += type == "direct" ? received[port] : sent[port]
	guest_sent[name] += type == "direct" ? sent[port] : received[port]
}

function guest_measure(name, pid, pages,    io) {
	values_read("/proc/" pid "/io", io, "write_bytes:")
	measures_print("vm", name, measure("memory_resident", pages == "" ? "" : pages * 4096) \
		measure("memory_used", balloon_bytes[pid]) \
		measure("read_bytes", io["read_bytes:"]) measure("written_bytes", io["write_bytes:"]) \
		measure("received_bytes", guest_received[name]) measure("sent_bytes", guest_sent[name]))
}
