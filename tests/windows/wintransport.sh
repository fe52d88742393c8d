# Cases of winmodel.test on the way to PowerShell (docs/dev/windows-ssh.md). Bare machines will do.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

# sessions_are MACHINE COUNT
sessions_are() { sh "$top_srcdir/lab/winmodel/lab.sh" control "$world" sessions "$@" >/dev/null; }

check_name() { console check --only=machines/identity --nodes=hv-1 "$@"; }

# Starts the check that hangs on hv-1, as process $hanging.
check_hangs()
{
	rm -f "$world/disks/hv-1/programdata/bascule/proof/hangs"
	"$BASCULE" check "$file" --world=lab --only=machines/identity --nodes=hv-1 >"$tmp/out" 2>&1 </dev/null &
	hanging=$!
	prepare eventually test -e "$world/disks/hv-1/programdata/bascule/proof/hangs"
}

case_transport()
{
	lab 2019 fr
	control shell powershell
	spoil 010-machines/20-identity/hyperv.ps1 's/^function Check {/& throw "déjà €"/'
	control powershell hv-1 no-console
	check_name --json
	stops "accents arrive from a console that keeps code page 850" 'déjà €'
	BASCULE_DATADIR=$top_srcdir
	control powershell hv-1 constrained
	check_name
	stops "Constrained Language Mode is named" 'runs in Constrained Language Mode'
	control powershell hv-1 fine

	spoil 010-machines/20-identity/hyperv.ps1 's/^function Check {/& proof_put hangs 1; Get-Volume/'
	control hang hv-1 Get-Volume
	check_hangs
	kill -KILL "$hanging"
	wait "$hanging" 2>/dev/null
	patience_s=60 eventually sessions_are hv-1 0 # before the check's own limit
	judged "a check that hangs ends with its connection"
	check_hangs
	control kill hv-1
	code=0
	wait "$hanging" || code=$?
	stops "a killed PowerShell is no result" "without the script's exit code.*antivirus"
	BASCULE_DATADIR=$top_srcdir
	control allow hv-1

	control deny hv-1 Add-Type
	control powershell hv-1 slow
	check_name --json
	printed 'should be hv-1' && ! printed "no response from 'hv-1'"
	judged "the fallback waits while its EOF blocks sshd"
	control powershell hv-1 fine
	console apply --only=machines/identity --nodes=hv-1
	good "without Add-Type, a job runs and its machine restarts" 'cannot open its input with Add-Type'
}

# self_test OPTION…: on hv-1, from inside the machines' network
self_test()
{
	mkdir -p "$HOME/.ssh"
	cp "$world/ssh/login" "$HOME/.ssh/id_ed25519"
	cp "$world/ssh/known" "$HOME/.ssh/known_hosts"
	run nsenter "--net=/proc/$(cat "$world/pid")/ns/net" \
		"$BASCULE" doctor --windows=Administrator@192.168.1.101 --answers="$tmp/answers" "$@"
	sed 's/^/# /' "$tmp/out"
}

# answers_of PROBE…
answers_of() { for probe; do awk -v id="$probe" '$1 == id { print $2 }' "$tmp/answers"; done | xargs; }

# account_test PASSWORD PEER
account_test()
{
	(umask 077 && echo "domain.admin = $1" >"$tmp/password")
	self_test --account='CLUSTER\Administrator' --peer="$2" --secrets="$tmp/password"
}

selftest_account()
{
	console apply --through=domain
	good "the machines are in a domain"
	control logging hv-1
	find "$world/disks/hv-1" >"$tmp/files"
	account_test "$secret" hv-2
	good "doctor passes with the domain's account"
	is "its task reaches the directory and the peer" \
		"$(answers_of account-task account-admin account-directory account-peer account-profile)" \
			'ok ok ok ok ok'
	is "no task and no profile is left" \
		"$(in_world 'machines["hv-1"]["Profiles"] + [*machines["hv-1"]["Tasks"]]')" ''
	is "and no file" "$(find "$world/disks/hv-1" | diff - "$tmp/files")" ''
	is "the password is in no output and no log" \
		"$(grep -l "$secret" "$tmp/out" "$tmp/answers" "$world/module-log")" ''
	account_test wrong-word hv-2
	stops "a wrong password" "FAIL account-task found '1326'"
	account_test "$secret" nobody
	stops "a peer that does not answer" "FAIL account-peer found 'failed'"
}

case_selftest()
{
	lab 2025 en
	control shell powershell
	find "$world/disks/hv-1" >"$tmp/files"
	self_test --with-job
	good "doctor --windows passes"
	is "it finds the build, the default shell and its exit code" \
		"$(answers_of windows-build default-shell process-code exit-code job)" '26100 powershell.exe 1 75 75'
	is "only the handle survives an empty pipe" \
		"$(answers_of handle-paused input-early input-late console-paused)" 'ok ok hangs hangs'
	is "errors and forwards work" "$(answers_of error-text forward closed-port)" 'ok ok unreachable'
	is "the report names nobody" "$(grep -i '192\.168\|Administrator\|hv-1\|WIN-' "$tmp/out" "$tmp/answers")" ''
	eventually sessions_are hv-1 0 && ! grep -q bascule-doctor "$world/world.json" &&
		find "$world/disks/hv-1" | cmp -s - "$tmp/files"
	judged "no process, task or file is left"

	selftest_account

	control shell cmd
	control powershell hv-1 antivirus
	self_test
	stops "antivirus software is found out" 'FAIL handle-early .*warn detections'
	is "the other probes go on, without a job" \
		"$(answers_of script process-code upload disconnect job)" 'ok 75 no-start stays'
	eventually sessions_are hv-1 0
	judged "each probe has ended by itself"
}
