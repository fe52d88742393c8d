#!/bin/sh
# Written by bascule (service/agents).
# libvirt reports a guest's crash only as an event. So virsh copies these events to the journal, for `bascule why`.
# No restart depends on it.
unit=bascule-events
[ "$1" = started ] && grep -qs '<panic ' "/run/libvirt/qemu/$2.xml" || exit 0
# Another VM may start at the same time.
systemctl --quiet is-active $unit ||
	systemd-run --quiet --collect --unit=$unit --description="Log the crashes of guests" --setenv=LC_ALL=C \
		-p DefaultDependencies=no -p PartOf=pacemaker.service -p SyslogIdentifier=$unit -p StandardError=null \
		-p Restart=always -p RestartSec=5 -p LogRateLimitIntervalSec=60 -p LogRateLimitBurst=300 \
		virsh --readonly --connect qemu:///system event --event lifecycle --loop ||
	systemctl --quiet is-active $unit
