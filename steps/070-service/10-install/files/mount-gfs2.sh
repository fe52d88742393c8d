#!/bin/sh
# Written by bascule (service/install).
# mount calls this for GFS2. A reservation that a fencing has left on the LUN would fail the first write, and the node
# would panic.
set -- "$@" --internal-only --types gfs2
for due in /run/bascule/reserved/due-*; do
	[ ! -e "$due" ] || /usr/local/sbin/bascule-reserved mount "$1" || exit 32
	break
done
exec mount "$@"
