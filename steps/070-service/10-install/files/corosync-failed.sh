#!/bin/sh
# Written by bascule (service/install).
# usage: bascule-corosync-failed SECONDS
# When Corosync fails, dlm_controld abandons its lockspaces, and only a reboot lets the node rejoin. A peer fences the
# node within SECONDS, and its VMs may run until then. But nobody fences the last node, so that one resets itself.
PATH=/usr/sbin:/usr/bin:/sbin:/bin

has_lockspaces()
{
	set -- /sys/kernel/dlm/*/
	[ -d "$1" ]
}

has_lockspaces || exit 0
echo "Corosync has failed under mounted file systems: this node resets in $1 s, unless it is fenced first"
sleep "$1" || exit
has_lockspaces || exit 0
# dlm_controld does not start beside abandoned lockspaces, so these are new ones.
if systemctl -q is-active corosync && pidof -s dlm_controld >/dev/null; then
	exit 0
fi
echo 'Nobody has fenced this node: resetting it'
# A shutdown would wait for GFS2 for ever. So might the journal, if the system disk has failed.
journalctl --sync &
sleep 2
echo b >/proc/sysrq-trigger
