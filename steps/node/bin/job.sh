#!/bin/sh
# Written by bascule (service/agents).
# Runs a long job on a VM's disks, such as a move or a backup, so that the cluster can cancel it. libvirt neither
# migrates nor saves a VM during such a job, and Pacemaker would answer that with a restart.
#
#	bascule-job run DOMAIN KIND PROGRAM [ARG…]   runs "PROGRAM run DOMAIN ARG…", and always "PROGRAM clean …"
#	bascule-job cancel DOMAIN [AGENT-PID]        ends the job on this node; none begins while that agent runs
#	bascule-job valid DOMAIN                     fails once a start on another node has cancelled the job
#	bascule-job folder DOMAIN                    prints the VM's folder, without reading the LUN
#	bascule-job spare DOMAIN                     sets room aside on the VM's LUN, for the marks of jobs
set -u
self=$0
verb=${1:-} domain=${2:-}
unit=bascule-job-$domain.service
state=/run/bascule-job/$domain
busy=75 cancelled=76 other_agent=77

folder()
{
	[ -e "/etc/bascule/vm/$domain.xml" ] || return 0
	sed -z 's/-->/\x01/g; s/<!--[^\x01]*\x01//g' "/etc/bascule/vm/$domain.xml" |
		sed -n -E "/.*file=([\"'])([^<]*\\/$domain)\\/disk\\.img\\1.*/ {
			s//\\2/; s/&lt;/</g; s/&gt;/>/g; s/&quot;/\"/g; s/&apos;/'/g; s/&amp;/\\&/g; p; q
		}"
}

runs_here() { pid=$(cat "/run/libvirt/qemu/$domain.pid" 2>/dev/null) && [ -e "/proc/$pid/exe" ]; }

agent_works()
{
	pid=$(cat "$state.agent" 2>/dev/null) && grep -qsz "^OCF_RESKEY_config=.*/$domain.xml" "/proc/$pid/environ"
}

# A stopped VM may be started on any node. Its job therefore keeps a mark on the LUN, which a start deletes.
mark_set()
{
	[ -z "$(find "$JOB_FOLDER/job" -newermt '30 seconds ago' 2>/dev/null)" ] || exit $busy
	echo "$(uname -n) $INVOCATION_ID" >"$state/id" && ln -s "$JOB_FOLDER/job" "$state/mark" &&
		cat "$state/id" >"$JOB_FOLDER/job" || exit 1
}

valid() { [ -d "$state" ] && { [ ! -L "$state/mark" ] || cmp -s "$state/id" "$state/mark"; }; }

mark_watch()
{
	while valid; do
		touch -c "$state/mark"
		sleep 2
	done
	systemctl stop --no-block "$unit"
}

# The job has announced itself before it looks for the agent, and the agent does the reverse. So one sees the other.
admit()
{
	[ -z "$(find "$state.shutdown" -newermt '1 minute ago' 2>/dev/null)" ] || exit $busy
	! agent_works && cluster=$(crm_mon -1 --inactive --output-as=xml) || exit $busy
	case $(printf '%s\n' "$cluster" | grep "<resource id=\"vm-$domain\" ") in
	'') ;;
	*:VirtualDomain\"*) exit $other_agent ;;
	*' pending="St'* | *' pending="Migrat'* | *' failed="true"'*) exit $busy ;;
	*' role="Started"'*) [ ! -L "$state/mark" ] && runs_here || exit $busy ;;
	*' role="Stopped"'*) ;;
	*) exit $busy ;;
	esac
}

environment()
{
	JOB_FOLDER=$(folder) JOB_PROGRESS=$state/progress
	export JOB_FOLDER JOB_PROGRESS
}

# Even a job that frees room has to write its marks first. The file .spare keeps 4 MiB of each LUN for that.
spare_keep()
{
	if [ -d "$JOB_FOLDER" ] && [ ! -s "${JOB_FOLDER%/*}/.spare" ]; then
		fallocate --length 4MiB "${JOB_FOLDER%/*}/.spare" 2>/dev/null || rm -f "${JOB_FOLDER%/*}/.spare"
	fi
}

# KIND. The file is truncated, because GFS2 may free a deleted one late.
spare_use()
{
	spare_keep
	case $1 in backup | drill | clone | grow) return ;; esac
	if [ -s "${JOB_FOLDER%/*}/.spare" ] && [ $(($(stat -f -c '%a * %S' "${JOB_FOLDER%/*}") >> 20)) -lt 64 ]; then
		truncate --size 0 "${JOB_FOLDER%/*}/.spare" && sync "${JOB_FOLDER%/*}/.spare"
	fi
}

# KIND PROGRAM ARG…
unit_main()
{
	trap 'exit $cancelled' TERM
	environment
	echo "$1" >"$state/kind"
	spare_use "$1"
	program=$2
	[ ! -e "$2" ] || program=$(readlink -f "$2")
	shift 2
	runs_here || [ ! -d "$JOB_FOLDER" ] || mark_set
	admit
	[ ! -L "$state/mark" ] || mark_watch >/dev/null 2>&1 &
	printf '%s\0' "$program" clean "$domain" "$@" >"$state/clean" || exit 1
	"$program" run "$domain" "$@" || { code=$? && valid && exit $code; } || exit $cancelled
}

unit_end()
{
	environment
	[ ! -s "$state/clean" ] || xargs -0 -a "$state/clean" env 2>&1 | logger -t bascule-job
	[ ! -L "$state/mark" ] || ! valid || rm -f "$(readlink "$state/mark")"
	spare_keep
}

# Links are resolved, so that a job cleans up with the version that began it.
run()
{
	[ ! -d "$state" ] || exit $busy
	self=$(readlink -f "$self")
	for word; do # systemd would expand variables
		shift
		set -- "$@" "$(printf %s "$word" | sed 's/\$/$$/g')"
	done
	systemd-run --quiet --collect --wait --pipe --unit="$unit" --description="bascule: $1 of $domain" \
		-p User=root -p IgnoreSIGPIPE=no -p 'After=libvirtd.service pacemaker.service' -p TimeoutStopSec=300 \
		-p "RuntimeDirectory=${state#/run/}" -p "ExecStopPost=-$self unit-end $domain" -p OOMPolicy=continue \
		"$self" unit-main "$domain" "$@"
	code=$?
	exit $((code > 128 ? cancelled : code))
}

cancel()
{
	[ $# -eq 0 ] || { mkdir -p "${state%/*}" && echo "$1" >"$state.agent"; }
	[ -d "$state" ] || return 0
	logger -t bascule-job "$domain: cancelling its $(cat "$state/kind")"
	# The cluster cannot wait as long as a job may take to clean up on slow storage.
	timeout 25 systemctl stop "$unit" || [ ! -d "$state" ] ||
		{ systemctl kill --signal=KILL "$unit"; timeout 10 systemctl stop "$unit"; } || [ ! -d "$state" ]
}

case $domain in
'' | *[!A-Za-z0-9_-]*) verb= ;;
*) shift 2 ;;
esac
case $verb in
run) run "$@" ;;
cancel) cancel "$@" ;;
valid) valid ;;
folder) folder ;;
spare) environment && spare_keep ;;
unit-main) unit_main "$@" ;;
unit-end) unit_end ;;
*)
	echo 'usage: bascule-job run|cancel|valid|folder|spare DOMAIN …' >&2
	exit 2
	;;
esac
