#!/bin/sh
# Written by bascule (service/agents).
# Completes an interrupted restore before the VM starts, so that it never sees disks of two dates. The two folders are
# tested in the order in which they come to exist.
[ "$1" = pre-start ] && [ -n "$3" ] || exit 0
if [ -d "$3/restore.part" ] || [ -d "$3/restore.ready" ]; then
	/usr/local/sbin/bascule-backup swap "$2" "$3" || exit
fi
[ -e "$3/restore.unfinished" ] || exit 0
echo "ocf-exit-reason:the restore of $2 is unfinished: run bascule restore again" >&2
exit 1
