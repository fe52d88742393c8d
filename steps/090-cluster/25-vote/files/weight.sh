#!/bin/sh
# Written by bascule (cluster/vote). Called by corosync-qdevice when the members have changed.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
export PATH
node=$(uname -n)
favoured="//nvpair[@name='bascule-favoured' or @name='pcmk_delay_base']"
delay=$(timeout 4 cibadmin --query --local --xpath "$favoured" 2>/dev/null)
case $delay in
*[\;\"]"$node:0s"*) exit 1 ;;
*[\;\"]"$node:"[1-9]*s*) exit 0 ;;
esac
pgrep -f '^[^ ]*qemu[^ ]* .*guest=' >/dev/null
