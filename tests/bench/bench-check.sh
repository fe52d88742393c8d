#!/bin/bash
# `bascule check` beside that of another build, in turns, on the lab as it is. The lab must be up, with the cluster of
# the file built. Seconds (medians), our time as a ratio to the other's, and the tasks that each has checked.
# For etc/servers.ini, also the floor (check-floor.sh), as a ratio to the other's time.
# Usage: AGAINST=FOLDER bench-check.sh [FILE]. The other build is in its source folder; FILE is etc/servers.ini.
set -u
top=$(cd "$(dirname "$0")/../.." && pwd)
: "${AGAINST:?the folder of another build}"
. "$top/tests/bench/benchlab.sh"
file=${1:-$top/etc/servers.ini}
need jq
bench_begin

# check_by NAME PROGRAM DATA-FOLDER: each build has a journal and pins of its own. 7 only means that work was found.
check_by()
{
	mkdir -p "$work/$1/bascule" && ln -sfn "$state" "$work/$1/bascule/lab" || return
	XDG_STATE_HOME=$work/$1 BASCULE_DATADIR=$3 "$2" check "$file" --world=lab --json >"$work/$1.json" ||
		[ $? -eq 7 ]
}

this() { check_by this "$BASCULE" "$BASCULE_DATADIR"; }
other() { check_by other "$AGAINST/bascule" "$AGAINST"; }

# All nodes at once, each with a new connection.
# shellcheck disable=SC2016 # for the node's shell
floor()
{
	local node pid pids='' code=0
	for node in $(machines); do
		{
			printf "ports=\$(cat <<'END'\n%s\nEND\n)\n" \
				"$(cat "$top"/steps/*-validation/*-ports/files/ports.pl)"
			cat "$top/steps/lib/ports.sh" "$top/tests/bench/check-floor.sh"
		} | on "$node" 'sh -c "$(cat)"' &
		pids="$pids $!"
	done
	for pid in $pids; do
		wait "$pid" || code=1
	done
	return $code
}

# remark NAME: how the tasks of its last check ended, and all its times
remark()
{
	jq -rs 'map(select(.event == "task")) | group_by(.task) | map(.[-1].state) | group_by(.) |
		map("\(length) \(.[0])") | join(", ") + "; "' "$work/$1.json" | tr -d '\n'
	paste -sd' ' "$work/$1.times"
}

# The first check of each build learns the LUNs' identities, and is not counted.
timed this
timed other
# shellcheck disable=SC2046 # a list of names
ssh_config $(machines)
for _ in $(seq "$ROUNDS"); do
	[ $# -gt 0 ] || turn floor
	turn this
	turn other
done
own=$(median <"$work/this.times")
row 'bascule check' "$own" '' "$(remark this)"
row 'the check of the other build' "$(median <"$work/other.times")" "$own" "$(remark other)"
# The host's speed drifts, which affects the two medians more than it affects the ratio within a round.
paste "$work/this.times" "$work/other.times" | awk '{ printf "%.2f\n", $1 / $2 }' >"$work/ratios"
echo "# the ratio in each round: $(paste -sd' ' "$work/ratios"); median $(median <"$work/ratios")"
[ $# -gt 0 ] || row 'the other build, against the floor' "$(median <"$work/other.times")" \
	"$(median <"$work/floor.times")" "$(paste -sd' ' "$work/floor.times")"
