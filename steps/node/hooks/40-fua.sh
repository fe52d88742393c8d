#!/bin/sh
# Written by bascule (service/agents).
# Makes a guest's writes carry FUA from the first one on. A failure must not cost a failover: `status` names the VM.
[ "$1" = pre-start ] && [ -n "$3" ] || exit 0
grep -qsx 1 "/sys/dev/block/$(stat -L -c %Hd:%Ld "$3")/queue/fua" || exit 0
python3 -IS /usr/local/lib/bascule/current/python/fua.py set "$3"/disk*.img "$3"/disk.*.raw "$3"/snapshot/*.qcow2 ||
	logger -t bascule-vm "$2: its disks could not get the attribute S, so its writes do not carry FUA"
