#!/bin/sh
# Written by bascule (service/install).
# Starts SBD once enough of its devices can be read, and again until that succeeds. SBD itself waits
# for one device only. The repetition is here, because a unit that fails cancels the start of
# Corosync and Pacemaker, which require it. So this ends only when SBD runs.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
run=/run/bascule/sbd-start

# report STATE READABLE NEEDED: for `bascule status` and the journal.
report()
{
	[ "$*" != "${reported:-}" ] || return 0
	reported=$*
	echo "$$ $*" >$run/state.new && mv $run/state.new $run/state
	echo "$1: $2 devices can be read, and SBD needs $3"
}

# device_ask DEVICE: a read may hang until the storage server is back. So nobody waits for it, and a
# lock allows one at a time.
device_ask()
(
	exec </dev/null >/dev/null 2>&1 9>>"$run/${1##*/}.lock"
	flock -n 9 || exit
	case $(dd if="$1" bs=4096 count=1 iflag=direct,fullblock) in
	SBD_SBD_*) : >"$run/${1##*/}.read" ;;
	esac &
)

# devices_sort DEVICE…: sets $readable to the number of those that have answered since the last
# call, and puts them first in $SBD_DEVICE. SBD would hang at a first device that hangs.
devices_sort()
{
	readable=0 first='' last=''
	for device; do
		if [ -e "$run/${device##*/}.read" ] && rm "$run/${device##*/}.read"; then
			readable=$((readable + 1)) first="$first;$device"
		else
			last="$last;$device"
		fi
	done
	SBD_DEVICE=$first$last
	SBD_DEVICE=${SBD_DEVICE#;}
}

# `apply` may replace a lost device while this node waits, long after systemd has read the file.
settings_read()
{
	[ -r /etc/default/sbd ] || return 0
	while IFS='=' read -r key text; do
		case $key in
		SBD_DEVICE | SBD_OPTS | SBD_WATCHDOG_DEV | SBD_WATCHDOG_TIMEOUT)
			text=${text#[\"\']}
			export "$key=${text%[\"\']}"
			;;
		esac
	done </etc/default/sbd
}

mkdir -p $run
rm -f $run/*.read
pause=0.2
while :; do
	settings_read
	# shellcheck disable=SC2046 # a list of paths without blanks
	set -- $(echo "${SBD_DEVICE:-}" | tr ';' ' ')
	# SBD's own rule. One of two is enough, since a fencing message has to reach both.
	needed=$((($# + 1) / 2))
	for device; do
		device_ask "$device"
	done
	sleep $pause
	if [ $pause = 0.2 ]; then pause=1; else pause=5; fi
	devices_sort "$@"
	if [ $readable -lt $needed ]; then
		report waiting $readable $needed
		continue
	fi
	# A reservation that a fencing has left would keep SBD from writing.
	for tested in /var/lib/bascule/proof/barred-*; do
		[ ! -e "$tested" ] || /usr/local/sbin/bascule-reserved start
		break
	done
	# shellcheck disable=SC2086 # a list of options
	if /usr/sbin/sbd ${SBD_OPTS:-} -s 10 -p /run/sbd.pid watch; then
		rm -f $run/state
		exit 0
	fi
	report failing $readable $needed
	sleep 10
done
