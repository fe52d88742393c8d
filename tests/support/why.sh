# For the tests of `bascule why` in the simulated world.
# shellcheck shell=sh disable=SC2154
. "$top_srcdir/tests/support/simcluster.sh"
export TZ=UTC

# causes [ARG…]: "CAUSE NODE VM" of each incident, with semicolons. "open" follows if it has not ended.
causes()
{
	b why --json "$@" </dev/null
	awk '
		function get(before) {
			if (!match($0, before "\"[^\"]*\""))
				return "-"
			found = substr($0, RSTART, RLENGTH - 1)
			sub(/.*"/, "", found)
			return found
		}
		/"event": ?"incident"/ {
			print get("\"cause\": ?"), get("\"cause\": ?\"[a-z-]*\", ?\"node\": ?"),
				get("\"vms\": ?[[][{]\"name\": ?") (/"ended":/ ? "" : " open")
		}' "$tmp/out" | paste -sd';'
}

# says NAME PATTERN: the text of `why`, on one line, matches. The sentences of a routine order are only in --json.
says()
{
	b why --json
	jq -r 'select(.cause == "order").text' "$tmp/out" >"$tmp/orders"
	b why
	cat "$tmp/orders" >>"$tmp/out"
	if tr -s ' \n' ' ' <"$tmp/out" | grep -Eq -- "$2"; then ok "$1"; else not_ok "$1" "$tmp/out"; fi
}
