# The runbook of the tutorial, typed on bare machines.
# shellcheck shell=sh disable=SC2154,SC2034,SC2317

runbook_boot() { on "$1" 'cat /proc/sys/kernel/random/boot_id'; }
runbook_back() { runbook_now=$(runbook_boot "$1") && [ -n "$runbook_now" ] && [ "$runbook_now" != "$2" ]; }
runbook_online() { on hv-1 'crm_mon -1' | grep -q 'Online: \[ hv-1 hv-2 \]'; }
runbook_disks() { [ "$(on "$1" 'ls /dev/disk/by-path' | grep -c -- '-iscsi-')" -ge 2 ]; }
runbook_domain() { on srv-clust 'samba-tool domain info 127.0.0.1' >/dev/null; }
runbook_accepted() { cluster check --by-hand >"$tmp/out" 2>&1; }

# The admin host reaches the lab's machines by their names.
runbook_admin()
(
	ssh()
	{
		[ "$1" != -n ] || { shift && exec </dev/null; }
		case ${1#root@} in
		*.101) runbook_host=hv-1 ;;
		*.102) runbook_host=hv-2 ;;
		*) runbook_host=srv-clust ;;
		esac
		shift
		lab ssh "$runbook_host" "$*"
	}
	set -e
	# shellcheck source=/dev/null
	. "$1"
)

# FILE. Prints the block with the optional commands that are meant for the lab's release.
runbook_for_release()
{
	awk -v note="# On Debian ${BASCULE_LAB_DEBIAN:-13}" '
		!/^# / { wanted = 0 }
		{ print wanted ? substr($0, 3) : $0 }
		index($0, note) == 1 { wanted = 1 }' "$1"
}

# runbook_type FILE NODE: types one block, and waits where its notes say so
runbook_type()
{
	runbook_before=$(runbook_boot "$2")
	runbook_for_release "$1" |
		sed -e 's/<password domain.admin>/Practice.2026/' -e '/^# .*"TSIG error/{ n; s/^/! /; }' |
		lab ssh "$2" 'umask 077; cat >/run/typed; umask 022; sh -ex /run/typed </dev/null'
	runbook_code=$?
	if grep -Eq '^(systemctl reboot|systemd-run )' "$1"; then
		until_so 900 runbook_back "$2" "$runbook_before" && until_so 300 runbook_disks "$2" || return
		! grep -q '^systemd-run .*stonith_admin' "$1" || until_so 900 runbook_online
		return
	fi
	[ $runbook_code -eq 0 ] || return $runbook_code
	case $2:$(cat "$1") in
	*'systemctl restart samba-ad-dc'*) until_so 600 runbook_domain ;;
	hv-2:*'systemctl start pacemaker'*) until_so 900 runbook_online ;;
	*'networkctl reload'*) until_so 60 on "$2" '! networkctl --no-legend | grep -q configuring' || : ;;
	esac
}

case_runbook()
{
	from_bare
	rm -f "$file.pins"
	mkdir -p "$tmp/blocks"
	"$BASCULE" --lang=en plan "$file" --commands |
		sed '/^## Check the result/,/^```$/d' >"$tmp/runbook.md"
	python3 "$top_srcdir/tests/support/runbook.py" blocks "$tmp/runbook.md" "$tmp/blocks"
	for block in "$tmp"/blocks/*; do
		case $block in
		*.admin) did "block ${block##*/}" runbook_admin "$block" ;;
		*) did "block ${block##*/}" runbook_type "$block" "${block##*.}" ;;
		esac
	done
	sssd_hurry
	if until_so 600 runbook_accepted; then ok 'check --by-hand accepts it'; else
		not_ok 'check --by-hand accepts it' "$tmp/out"
	fi
	before_case
}
