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

case_preview()
{
	printf '\n[lun preview]\ntarget = nas\nnumber = 7\nsize = 1 GiB\nuse = vm\n' >>"$file"
	did 'a dry run for one more LUN ends with 0' cluster apply --dry-run
	is 'it has made no backing file' "$(on srv-clust 'ls /srv/iscsi' | grep -c preview)" 0
	printf '\n[vm preview]\nlun = preview\nmemory = 64 MiB\n' >>"$file"
	applies_as_forecast 'a LUN and a VM are added'
	says 'the format of the new LUN was announced' 'luns/format(preview)' "$tmp/announced"
	is 'no LUN or VM in use was named' "$(grep '[(,]\(vm\|quorum\|seven\))' "$tmp/announced")" ''
	did 'a second dry run ends with 0' cluster apply --dry-run
	said 'and has nothing to change' '0 to change, [0-9]* unchanged'
	counts 'the guest goes on'
}
