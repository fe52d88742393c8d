# The program of guest_hazards. The rows of the definition come before those of the guests.

function requires(path, what) {
	if (defined)
		known[path]
	else if (!(path in known))
		print "needs", path, what
}

function snapshot_overlay(disk) {
	sub(/[^\/]*$/, "snapshot/&.qcow2", disk)
	return disk
}

$1 == "view" { defined = $2 == ENVIRON["definition"]; running = $3 == "running"; chosen = defined }
$1 == "name" && defined { name = $3 }
$1 == "name" && running { chosen = $3 == name }
!chosen { next }
$1 == "drive" && $6 == "writable" && defined { boots[$5] }
$1 == "drive" { top = $5 }
$1 == "drive" && $6 == "readonly" && defined { next } # an ISO image is often on one node only
# libvirt would silently take an optional medium away from the guest.
$1 == "drive" && $4 ~ /^(file|dev|dir)$/ { requires($5, $5) }
# The agent knows the overlays of a snapshot.
$1 == "backing" && running && $5 in boots && top != snapshot_overlay($5) { print "overlay", top }
$1 == "needs" && $3 == "data" { requires($4, $4) }
$1 == "needs" && $3 ~ /^(bridge|nic)$/ { requires("/sys/class/net/" $4, $4) }
$1 == "needs" && $3 == "network" { requires("/run/libvirt/network/" $4 ".xml", $4) }
$1 == "blocker" && running { print "blocker", $3 }
