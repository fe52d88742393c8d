# A power drill, and what bascule why says of it. Read by labcase.sh.
# shellcheck shell=sh disable=SC2154

power_is_explained()
{
	count_stop
	since=$(now)
	drilled power:lab "$at"
	count_start
	counts 'the guest counts again'
	did 'why ends with 0' cluster why "$at" --since=$(($(now) - since))s
	sed 's/^/# /' "$tmp/out"
	tr -s ' \n' ' ' <"$tmp/out" >"$tmp/line" && mv "$tmp/line" "$tmp/out"
	said 'it finds one incident and its cause' ": 1 .*node went down .$at."
	said 'the fencing' "$(other "$at") fenced $at after"
	said 'the downtime' "seven was down for at least .* started on $(other "$at")"
	said 'and the recovery' 'had recovered at'
}
