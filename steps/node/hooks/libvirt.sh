#!/bin/sh
# Written by bascule (service/agents).
# A hook of libvirt, so it also sees a start by hand. It never fails, and does not wait for the LUN, which may be
# frozen. libvirtd's AppArmor profile lets it run the programs of /usr/bin, and those are unconfined.
case $2 in
started | stopped) setsid --fork /usr/local/lib/bascule/current/bin/record-boot.sh "$2" >/dev/null 2>&1 ;;
esac
# An incoming migration counts as started before its memory is copied, so a trunk has its VLANs at the switch-over.
[ "$2" != started ] || setsid --fork /usr/local/lib/bascule/current/hooks/10-vlan.sh started </dev/null >/dev/null 2>&1
[ "$2" != started ] || [ ! -e "/var/lib/bascule/intents/vm-$1" ] || touch "/var/lib/bascule/intents/vm-$1.booted"
exit 0
