#!/bin/sh
# Records the log rows of the running lab as a sample for tests/steps/why-long.test. It only reads.
# usage: why-record.sh CLUSTER-FILE NAME [SECONDS]     how far back to read; the default is a day
set -eu
top_srcdir=$(cd "$(dirname "$0")/../.." && pwd)
: "${BASCULE:=$top_srcdir/bascule}"
file=${1:?the cluster file} since=${3:-86400} sample=$top_srcdir/tests/steps/why-samples/${2:?a name}.txt
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
# shellcheck source=/dev/null
. "$top_srcdir/tests/support/why.sh"

b() { "$BASCULE" why "$file" --world="${WORLD:-lab}" --json --since="${since}s" --record="$tmp/record" >"$tmp/out"; }

# A transcript has the output in pieces, which may end within a line.
output()
{
	LC_ALL=C awk '/^--- [0-9]+ output, / { left = $4; next }
		left > 0 { printf "%s", substr($0 "\n", 1, left); left -= length($0) + 1 }' "$1"
}

mkdir -p "$tmp/record" "${sample%/*}"
from=$(($(date +%s) - since))000
answer=$(causes)
{
	echo "$answer"
	for transcript in "$tmp"/record/*; do
		node=${transcript##*/}
		output "$transcript" | sed -n "s/^@[0-9a-f]* row	log	/${node%.*}	/p"
	done | awk -F '\t' -v from=$from '$2 >= from' # a node also sends some earlier lines, which `why` drops
} >"$sample"
echo "$sample: $(($(wc -l <"$sample") - 1)) rows: $answer"
