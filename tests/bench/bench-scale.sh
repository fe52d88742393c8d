#!/bin/bash
# How the admin host's work grows with the cluster, in the simulated world. For each size: processor time per task of
# the first apply and of a check, also as a ratio to the first size; peak memory; the bytes that one node gets for a
# check; and the estimate of `plan` as a ratio to the simulated clock.
#   SIZES='3x10 16x160 32x320'   hypervisors x VMs
#   AGAINST=FOLDER               another build, in its source folder: adds its figures, and ours as ratios to them
#   AGAINST_SIZES='3x10 16x160'  the sizes at which that build runs
set -u
top=$(cd "$(dirname "$0")/../.." && pwd)
: "${BASCULE:=$top/bascule}" "${BASCULE_DATADIR:=$top}"
: "${SIZES:=3x10 16x160 32x320}" "${AGAINST:=}" "${AGAINST_SIZES:=3x10 16x160}"
for tool in jq python3; do
	command -v $tool >/dev/null || { echo "bench-scale needs $tool" >&2; exit 1; }
done
work=$(mktemp -d) || exit 1
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM

# counted VERB OPTION…: runs $program on the cluster, with its events in $work/events. Prints seconds and MiB.
counted()
{
	BASCULE_DATADIR=$data XDG_STATE_HOME=$work/run python3 -c '
import os, sys
with open(sys.argv[1], "w") as out:
    pid = os.posix_spawn(sys.argv[2], sys.argv[2:], os.environ, file_actions=[(os.POSIX_SPAWN_DUP2, out.fileno(), 1)])
_, status, used = os.wait4(pid, 0)
print(used.ru_utime + used.ru_stime, used.ru_maxrss / 1024)
sys.exit(status != 0)' "$work/events" "$program" "$1" "$work/run/c.ini" --world=simulated --json "${@:2}" ||
		{ echo "FAILED: $program $1 at $size" >&2; return 1; }
}

last() { tail -n 1 "$work/events" | jq "$1"; }

# measure NAME PROGRAM DATA: appends a line of figures for $size to $work/figures
measure()
{
	local program=$2 data=$3 tasks estimate apply clock check bytes
	rm -rf "$work/run"
	mkdir -p "$work/run/record"
	"$top/tests/support/large-cluster.sh" "${size%x*}" "${size#*x}" >"$work/run/c.ini"
	counted plan >/dev/null || return
	tasks=$(grep -c '"event":"planned"' "$work/events")
	estimate=$(last .takes_s)
	apply=$(counted apply --speed=0 --yes) || return
	clock=$(last .wall_ms)
	check=$(counted check --speed=0) || return
	counted check --speed=0 --record="$work/run/record" >/dev/null || return
	bytes=$(awk '/^--- [0-9]+ script, / { n += /compressed to/ ? $NF : $4 } END { print n }' \
		"$work/run/record"/hv-1.*)
	echo "$1 $size $tasks $apply $check $bytes $estimate $clock" >>"$work/figures"
}

for size in $SIZES; do
	measure this "$BASCULE" "$BASCULE_DATADIR" || exit 1
	[[ -z $AGAINST || " $AGAINST_SIZES " != *" $size "* ]] || measure other "$AGAINST/bascule" "$AGAINST" || exit 1
done
awk 'BEGIN {
	printf "%-6s %-7s %6s %9s %6s %9s %6s %5s %8s %9s\n", "build", "size", "tasks", "apply/task", "growth",
		"check/task", "growth", "MiB", "kB/node", "plan/clock"
}
{
	apply = $4 * 1000 / $3; check = $6 * 1000 / $3
	if (!($1 in first_apply)) { first_apply[$1] = apply; first_check[$1] = check }
	printf "%-6s %-7s %6d %7.3f ms %6.2f %7.3f ms %6.2f %5d %8d %10.2f\n", $1, $2, $3,
		apply, apply / first_apply[$1], check, check / first_check[$1],
		($5 > $7 ? $5 : $7), $8 / 1000, $9 * 1000 / $10
	if ($1 == "other")
		printf "%-21s %10.3f %6s %10.3f %12s %8.2f\n", "  this / other", ours_apply / apply, "",
			ours_check / check, "", ours_bytes / $8
	ours_apply = apply; ours_check = check; ours_bytes = $8
}' "$work/figures"
