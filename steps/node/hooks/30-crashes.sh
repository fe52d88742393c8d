#!/bin/sh
# Written by bascule (service/agents).
# libvirt reports a guest's crash only as an event. So virsh copies these events to the journal, for `bascule why`.
# No restart depends on it.
unit=bascule-events
[ "$1" = started ] && grep -qs '<panic ' "/run/libvirt/qemu/$2.xml" || exit 0
[ ! -e /run/systemd/transient/$unit.service ] || exit 0
# The VM must not wait for systemd, and another one may create the unit at the same time.
timeout 3 systemd-run --quiet --no-block --collect --unit=$unit --description="Log the crashes of guests" \
	-p DefaultDependencies=no -p PartOf=pacemaker.service -p SyslogIdentifier=$unit -p StandardError=null \
	-p Restart=always -p RestartSec=5 -p LogRateLimitIntervalSec=60 -p LogRateLimitBurst=300 --setenv=LC_ALL=C \
	virsh --readonly --connect qemu:///system event --event lifecycle --loop ||
	[ -e /run/systemd/transient/$unit.service ]
