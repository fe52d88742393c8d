# Reads the lines "config RESOURCE DEFINITION FOLDER-OF-SAVED-MEMORY", then the facts of the definitions, then those of
# the running guests. Records whose kind begins with a dot are for status_vms_follow and status_disks_select.

# The mount point of the shared file system that has this path, or "-".
function point_of(path,    folders, n, found) {
	for (n = split(ENVIRON["status_shared"], folders, "\n"); n; n--)
		if (index(path, folders[n] "/") == 1 && length(folders[n]) > length(found))
			found = folders[n]
	return found == "" ? "-" : found
}

function is_shared(path) { return point_of(path) != "-" }

# A snapshot's file is looked at together with the disks of its VM, wherever it is.
function image(kind, path,    points, n) {
	if (path !~ /^\//)
		return
	if (kind == "disk")
		disk_points[vm] = disk_points[vm] point_of(path) "\n"
	for (n = split(kind == "snapshot" ? disk_points[vm] : point_of(path), points, "\n"); n; n--)
		if (points[n] != "" && !listed[points[n], kind, path]++)
			print ".image", points[n], kind " " path
}

function requires(kind, what) {
	if (running && !((vm, what) in defined) && !is_shared(what))
		print "attached", vm, kind, what
	else if (!running && !defined[vm, what]++)
		print ".needs", point_of(what), vm, kind, what
}

function name_read(name,    file) {
	vm_named[name] = vm
	print "domain", vm, name
	file = saves[vm] "/" name ".state"
	if (saves[vm] != "")
		print ".needs", point_of(file), vm, "memory", file
}

$1 == "config" {
	vm_of[$3] = $2
	config[$2] = $3
	saves[$2] = $4
	if ($3 == "/etc/bascule/vm/" substr($2, 4) ".xml")
		vm_named[substr($2, 4)] = $2
	next
}
$1 == "view" { running = $3 == "running" }
$1 == "name" && running && $3 in vm_named { vm_of[$2] = vm_named[$3] }
(vm = vm_of[$2]) == "" { next }

# A VM's page shows the devices of its guest, or those of its definition while it is off.
{ shown = running || index(ENVIRON["status_idle"], "\t" vm "\t") }
$1 == "nic" && shown { print "nic", vm, $3, $4, $5 }
$1 == "drive" && shown && $5 != "-" && $6 == "writable" { print ".drive", point_of($5), vm, $3, $8, $5 }
$1 == "backing" && shown && $5 ~ /\/disk[^\/]*[.](img|raw)$/ { print ".drive", point_of($5), vm, $3, "raw", $5 }

$1 == "missing" { print ".needs", point_of($2), vm, "file", $2 }
$1 == "unreadable" { print "unreadable", vm, $2 ": " $3 }
$1 == "name" && !running { name_read($3) }
$1 == "type" && running && $3 == "qemu" && kvm { print "emulated", vm }
$1 == "settings" { print "settings", vm, (running ? "running" : "defined"), substr($0, length($1 $2) + 3) }
$1 == "disk" { print "settings", vm, (running ? "running" : "defined"), "disk:" $3 "=" }
$1 == "blocker" && running { print "tied", vm, $3 }
$1 == "snapshot" && running { print "snapshot", vm, $3, $4 }
$1 == "snapshot" { image("snapshot", $4) }
$1 == "backing" && running { print "backing", vm, $3, $5; image("open", $5) }
$1 == "drive" && $5 != "-" {
	if ($6 == "writable") {
		print (running ? "writes" : "boots"), vm, $3, $5, $9
		image(running ? "open" : "disk", $5)
	} else if (!running) {
		image("other", $5)
	}
	# The cluster may activate a block device only where the VM runs.
	if ($4 ~ /^(file|dir)$/ && (running || $7 == "required"))
		requires($6 == "writable" ? "disk" : "file", $5)
}
$1 == "needs" {
	if ($3 ~ /^(bridge|nic)$/)
		requires("nic", $4)
	else if ($3 == "network")
		requires("network", $4)
	else if ($3 == "data" && !running)
		requires("file", $4)
	else if (!running && need() != "" && need() != "cpu:qemu64")
		software[vm] = software[vm] " " need()
}

END {
	for (vm in software)
		print ".software", vm, config[vm], substr(software[vm], 2)
}
