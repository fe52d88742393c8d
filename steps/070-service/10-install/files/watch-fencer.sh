#!/bin/sh
# Written by bascule (service/install).
# Pacemaker's fencer tries the CIB for ten seconds, and then runs on without it for good. It knows no fencing levels
# then, and would take one outlet of two for a completed fencing. Once it is ended, pacemakerd starts another.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
mark=/run/bascule-watch-fencer/unconfigured # for `bascule status`

# The fencer answers only after it has reached the CIB, or has logged that it cannot.
fencer_has_started() { fencer=$(pidof -s pacemaker-fenced) && stonith_admin --list-registered >/dev/null 2>&1; }

fencer_lacks_cib()
{
	timeout 60 journalctl --sync
	journalctl -q -b -o cat "_PID=$fencer" |
		grep -Eq '(Could not connect|No connection) to the CIB manager|Could not set CIB notification'
}

fencer_end()
{
	: >$mark
	until cibadmin --query --scope nodes >/dev/null 2>&1; do
		sleep 2
	done
	[ "$(pidof -s pacemaker-fenced)" = "$fencer" ] || return 0
	echo "the fencer ($fencer) runs without the cluster's configuration: restarting it"
	kill "$fencer"
}

while sleep 10; do
	fencer_has_started || continue
	if fencer_lacks_cib; then
		fencer_end
	fi
	tail --pid="$fencer" -s 5 -f /dev/null
	rm -f $mark
done
