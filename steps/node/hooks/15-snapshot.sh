#!/bin/sh
# Written by bascule (service/agents).
# A hook of ocf:bascule:vm. It stays if an older release installs its own agent, which would boot the outdated disks of
# a VM that has a snapshot.
[ "$1" = pre-start ] && [ -z "${BASCULE_BOOTS_OVERLAYS:-}" ] && [ -n "$3" ] && [ -d "$3/snapshot" ] || exit 0
echo "ocf-exit-reason:$2 has a snapshot: run apply with a newer release of bascule" >&2
exit 1
