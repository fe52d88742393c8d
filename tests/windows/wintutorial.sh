# Cases of winmodel.test: the whole tutorial by keys in the full-screen wizard, with its drills and the quorum move.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

is_gone() { ! shows "$1"; }
offers_proceed() { printed 'F12 \(Go to \[\)\?Proceed'; }
is_on_proceed() { shows . && ! offers_proceed; }
has_proceeded() { is_gone '\[ Proceed' || offers_proceed; }

# press WORDS KEY…: once the screen shows the words
press() { eventually shows "$1" && shift && screen send-keys "$@"; }

# Answers the question on the screen that was last read, if there is one.
wizard_answer()
{
	if printed 'Your input is hidden'; then
		screen send-keys "$secret" Enter
		patience_s=10 eventually is_gone 'Your input is hidden'
	elif printed '┌ Passwords'; then
		screen send-keys "$secret" Enter
		! shows 'Repeat it' || screen send-keys "$secret" Enter
		patience_s=10 eventually is_gone '┌ Passwords'
	elif printed 'F12 Continue'; then
		screen send-keys Enter
		eventually is_gone 'F12 Continue'
	elif offers_proceed; then
		screen send-keys F12
		patience_s=5 eventually is_on_proceed
	elif printed '\[ Proceed'; then
		screen send-keys Enter
		eventually has_proceeded
	fi
}

# wizard_ends PATTERN: agrees to every question until the screen shows that
wizard_ends()
{
	limit=$(($(date +%s) + 1800))
	until shows "$1"; do
		[ "$(date +%s)" -lt "$limit" ] || return 1
		wizard_answer
		sleep 1
	done
}

# wizard_shows NAME WORDS
wizard_shows()
{
	if printed "$2" && [ -z "$(accidents)" ]; then
		ok "$setting: $1"
	else
		accidents >>"$tmp/out"
		not_ok "$setting: $1" "$tmp/out"
		return 1
	fi
}

# wizard_applies NAME WORDS: the changes that are being previewed
wizard_applies()
{
	press 'Go to \[Apply\]' F12 Enter &&
		wizard_ends 'Done in .*The cluster manages\|The quorum is now on\|tasks* failed\|Some tasks could not'
	wizard_shows "$1" "$2"
}

# wizard_drill TITLE: its first variant
wizard_drill()
{
	screen send-keys F2 d
	press 'Enter Begin' / "$1" Enter Enter && wizard_ends 'r Repeat'
	wizard_shows "drill: $1" 'PASSED · .*confirmed writes, none lost'
}

tutorial_keys()
{
	press 'F12 Build the rest' F12
	wizard_applies "the wizard builds the cluster from bare machines" 'Done in .*The cluster manages' || return
	screen send-keys Enter
	system_install
	impatient
	for title in 'Live migration' 'Quick migration' 'Offline migration' 'Cluster service stop'; do
		wizard_drill "$title"
	done
	screen send-keys F2 Q
	press 'Move to' Up Up Up Up Up Up Space && press 'a file share' Home Enter && press 'LUN name' F12
	wizard_applies "the quorum moves to a new LUN" 'The quorum is now on quorum-2' || return
	is "$setting: which is the witness" "$(asked hv-1 '(Get-ClusterQuorum).QuorumResource.Name')" quorum-2
	wizard_drill 'Node power failure'
}

# tutorial VERSION LANGUAGE DEFAULT-SHELL READING…: of the servers
tutorial()
{
	command -v tmux >/dev/null || {
		skip "the tutorial in the wizard: there is no tmux"
		return
	}
	lab "$1" "$2"
	control shell "$3"
	strict
	setting="$setting, $3"
	shift 3
	for reading; do control reading "$reading"; done
	screen -u new-session -d -x 120 -y 40 env LC_ALL=C.UTF-8 "$BASCULE" "$file" --world=lab --lang=en
	tutorial_keys
	screen kill-server
	eventually sessions_are hv-1 0 && eventually sessions_are hv-2 0 && eventually sessions_are srv-clust 0
	judged "no PowerShell outlives the wizard"
	console check
	good "a check finds nothing to do"
	{ printf '%32774s' CD001 && seq 1300000; } >"$tmp/tools.iso"
	console insert seven "admin:$tmp/tools.iso" --yes --secrets="$tmp/secrets"
	[ "$code" = 0 ] && cmp "$tmp/tools.iso" "$world"/volumes/*/seven/bascule-cd-*.iso
	judged "an upload of two pieces arrives"
	did "$setting: the module log has the calls of the domain's jobs" grep -q ' New-Cluster ' "$world/module-log"
	canaries
}

case_tutorial_2025() { tutorial 2025 en powershell plain-strings letter-changes ipv6-portal; }
case_tutorial_2019() { tutorial 2019 fr cmd young-domain role-needs-logon set-disk-elsewhere module-race; }
