# The dry run against the apply that follows it. Read by labcase.sh.
# shellcheck shell=sh disable=SC2154

# preview_tasks PATTERN FILE: the tasks of the JSON lines that match
preview_tasks() { grep '^{"event":"task"' "$2" | grep -e "$1" | sed 's/.*"task":"\([^"]*\)".*/\1/' | sort -u; }

# applies_as_forecast NAME [OPTION…]: a dry run, then the apply. The announced tasks are left in $tmp/announced.
applies_as_forecast()
{
	preview_name=$1
	shift
	did "$preview_name: the dry run ends with 0" cluster apply --dry-run --json
	preview_tasks '"forecast":"change"' "$tmp/out" >"$tmp/certain"
	preview_tasks '"forecast":"\(change\|expected\)"' "$tmp/out" >"$tmp/announced"
	did "$preview_name" cluster apply --yes --json "$@"
	preview_tasks '"state":"\(changed\|undone\)"' "$tmp/out" >"$tmp/changed"
	echo "# will change: $(wc -l <"$tmp/certain"), announced: $(wc -l <"$tmp/announced")," \
		"changed: $(wc -l <"$tmp/changed")"
	is 'every "will change" was made' "$(comm -23 "$tmp/certain" "$tmp/changed")" ''
	is 'every change was announced' "$(comm -13 "$tmp/announced" "$tmp/changed")" ''
}
