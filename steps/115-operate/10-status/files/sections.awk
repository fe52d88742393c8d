# Reads the lines "KIND PATH" of the VMs' images, and prints the records `settings` that no definition tells.
# It opens only small files that rarely change.

function pairs_print(name, version, pairs, count,    i, text) {
	for (i = 1; i <= count; i++) {
		text = text "\t" pairs[i]
		if (i % 12 == 0 || i == count) {
			print "settings\tvm-" name "\t" version text
			text = ""
		}
	}
}

# Fills pairs[1…] and value[KEY] from the lines "KEY=VALUE" or "KEY = VALUE", and returns their number.
function pairs_read(file, pairs, value,    count, line) {
	while ((getline line <file) > 0) {
		sub(/ ?= ?/, "=", line)
		pairs[++count] = line
		value[substr(line, 1, index(line, "=") - 1)] = substr(line, index(line, "=") + 1)
	}
	close(file)
	return count
}

function hardware_print(name, version, file,    pairs, value) {
	if (!pairs_read(file, pairs, value))
		return
	pairs[1] = "cloud_init_instance=" (value["seed"] == "" ? 1 : value["seed"] + 0)
	pairs[2] = "cpu_features=" value["cpu"]
	pairs_print(name, version, pairs, 2)
}

# The backup settings are the whole section too, and are all that an earlier release has left.
function folder_print(name, folder,    pairs, value, scheduled, count, recorded) {
	count = pairs_read("/etc/bascule/backup/vms/" name, pairs, scheduled)
	if (count)
		print "settings\tvm-" name "\tdefined\tbackup=" scheduled["backup"] \
			"\tbackup_exclude=" scheduled["backup_exclude"]
	recorded = pairs_read(folder "/applied.section", pairs, value)
	pairs_print(name, "applied", pairs, recorded ? recorded : count)
	if ((getline count <("/run/libvirt/qemu/" name ".pid")) > 0) {
		hardware_print(name, "defined", folder "/hardware")
		hardware_print(name, "running", folder "/booted.hardware")
	}
	close("/run/libvirt/qemu/" name ".pid")
}

$1 == "disk" && sub(/\/disk\.img$/, "") {
	parts = split($0, part, "/")
	folder_print(part[parts], substr($0, length("disk ") + 1))
}
