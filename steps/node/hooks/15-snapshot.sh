#!/bin/sh
# Written by bascule (service/agents).
# A hook of ocf:bascule:vm. While a guest writes to overlays, a unit allocates room ahead of it.
# The event "saving" ends that unit early: saved memory is used only if the files stay as they are.
event=$1 domain=$2 folder=$3
unit=bascule-window-$domain
qemu=/run/libvirt/qemu/$domain

window_stop() { [ ! -e "/run/systemd/transient/$unit.service" ] || systemctl stop "$unit"; }

# It does not read the LUN, which may be frozen. Without the unit, the guest is only slower.
window_start()
{
	grep -qs "/snapshot/[^/]*\.qcow2['\"]" "$qemu.xml" && pid=$(cat "$qemu.pid") || return 0
	window_stop
	systemd-run --quiet --no-block --collect --unit="$unit" -p DefaultDependencies=no \
		--description="Allocate the snapshot of $domain ahead of its guest" \
		-p Restart=on-failure -p RestartSec=10 -p TimeoutStopSec=10 \
		python3 -B /usr/local/lib/bascule/current/python/window.py "$folder" "$pid"
}

case $event in
started) [ -z "$folder" ] || window_start ;;
saving | stopped | migrated | absent) window_stop ;;
esac
