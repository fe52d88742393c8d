# The watchers that keep a guest running when its migration fails or is cancelled (docs/dev/handover.md).
# shellcheck shell=dash disable=SC2154

# $guards_path
# The XPath of all that the watchers add to the CIB. Each id ends with ".by." and the watcher's node.
guards_path="//*[starts-with(@id,'bascule-guard.')][not(starts-with(../@id,'bascule-guard.'))]"

# $handover_prelude
# For a script of node_ask. It enters the watchers' folder. `launch SOURCE` returns once the guard is in place.
# shellcheck disable=SC2016 # for the other node
handover_prelude='
	umask 077
	{ [ -d /run/bascule-handover ] || mkdir /run/bascule-handover; } && cd /run/bascule-handover || exit 1
	launch() {
		systemd-run --quiet --collect --unit="bascule-handover-$1-$$" -p Type=notify -p Restart=on-failure \
			-p User=root -p TimeoutStartSec=300 python3 -IS -X utf8 "$PWD/$1/watch.py"
	}
	'

# handover_start SOURCE HOST URI MOVES
# Part of handover_begin. Starts the watcher on HOST, and sets $said to the VMs that it cannot guard.
# shellcheck disable=SC2016 # for the other node
handover_start()
{
	node_ask "$2" "$handover_prelude"'
		rm -rf "./$1" && mkdir "$1" && printf "%s\n" "$2" >"$1/watch.py" && printf "%s\n" "$3" >"$1/order" &&
			launch "$1" || { rm -rf "./$1"; exit 1; }
		[ ! -s "$1/unguarded" ] || cat "$1/unguarded"' "$1" "$handover_py" "$1 $2 $node_name $3
$(printf '%s\n' "$4" | awk -v source="$1" '$3 == source { print $1, $4 }')" || return
	printf '%s ' "$1@$2" >>"$trial_dir/watchers"
}

# handover_source SOURCE MOVES
# Part of handover_begin. The nodes of an adopted cluster may reach each other only through libvirt.
handover_source()
{
	local said conf_owner conf_name conf_ids cib_rows source_vms source_uri
	if ! handover_start "$1" "$1" qemu:///system "$2"; then
		cluster_conf
		[ "$conf_owner" != ours ] || fail no-watcher "$1" || return
		source_vms=$(printf '%s\n' "$2" | awk -v source="$1" '$3 == source { printf "%s ", $1 }')
		[ "$1" != "$node_name" ] && cib_resolve &&
			source_uri=$(migrate_routes "${source_vms%% *} live $node_name $1" | cut -d ' ' -f 4) &&
			handover_start "$1" "$node_name" "$source_uri" "$2" || said=${source_vms% }
	fi
	[ -z "$said" ] || warn unguarded "$said"
}

# handover_begin MOVES
# Has these migrations watched, in the background. Sets $handover_job.
handover_begin()
{
	: >"$trial_dir/watchers"
	for begin_source in $(printf '%s\n' "$1" | awk '!seen[$3]++ { print $3 }'); do
		handover_source "$begin_source" "$1" || exit
	done </dev/null &
	handover_job=$!
}

# handover_await
# Waits for handover_begin. Sets $handover_watchers to words SOURCE@HOST. Returns 1 with a reason on failure.
handover_await()
{
	local await_code=0
	[ -z "$handover_job" ] || wait "$handover_job" || await_code=1
	handover_job=
	read -r handover_watchers <"$trial_dir/watchers"
	return $await_code
}

# handover_write COMMAND…
# Part of handover_run. The watchers start while the gate tries the pins.
handover_write() { handover_await && run "$@"; }

# handover_stop CAUSE
# Asks $handover_watchers to end their migrations. Returns non-zero if one of them was not reached.
# shellcheck disable=SC2016 # for the other node
handover_stop()
{
	local said stop_watcher stop_code=0
	for stop_watcher in ${handover_watchers:-}; do
		node_ask "${stop_watcher#*@}" "$handover_prelude"'[ -s "$1/stop" ] || echo "$2" >"$1/stop"' \
			"${stop_watcher%@*}" "$1" || stop_code=1
	done
	return $stop_code
}

# handover_cancel
# Passes the user's wish to stop on to the watchers, once. Sets $handover_cancelled.
handover_cancel()
{
	[ -n "${handover_watchers:-}" ] && [ -z "${handover_cancelled:-}" ] && job_is_cancelled || return 0
	handover_stop cancelled && handover_cancelled=yes
}

# handover_tend CIB
# For guards that are left while nothing happens. A watcher that waits for a migration that will not come is told so.
# One that has died is started again once, and then its guard is removed, as is that of a node that has gone.
# shellcheck disable=SC2016 # for the other node
handover_tend()
{
	local said tend_host tend_plans tend_again
	cluster_look && [ "$quorate" = yes ] && [ "${cluster_xml#*' unclean="true"'}" = "$cluster_xml" ] || return 0
	tend_plans=$(printf '%s\n' "$1" | scheduler_pipe 2>/dev/null | grep -c '^move ')
	for tend_host in $(printf '%s\n' "$1" | sed -n 's/.* id="bascule-guard[^"]*\.by\.\([^"]*\)".*/\1/p' |
		sort -u); do
		tend_again=yes
		! word_in "$tend_host" "${handover_revived:-}" || tend_again=no
		said=
		! word_in "$tend_host" "$members" || node_ask "$tend_host" "$handover_prelude"'
			for one in *; do
				[ -e "$one/memory" ] && [ ! -e "$one/report" ] || continue
				[ "$1" != 0 ] || [ -s "$one/stop" ] || echo withdrawn >"$one/stop"
				if ! flock -n "$one/order" true; then
					echo alive
					[ ! -s "$one/waiting" ] || echo "waiting $one $(cat "$one/waiting")"
				elif [ "$2" = yes ]; then
					launch "$one"
					echo revived
				fi
			done' "$tend_plans" $tend_again || continue
		case $said in
		*revived*) handover_revived="${handover_revived:-} $tend_host" ;;
		*'waiting '*) handover_tell_waiting "${said##*waiting }" ;;
		'') guards_drop "[substring-after(@id,'.by.')='$tend_host']" ;;
		esac
	done
}

# handover_tell_waiting "SOURCE RESOURCE NODE"
# Part of handover_tend. Warns once for each VM.
handover_tell_waiting()
{
	local tell_source tell_vm tell_node
	read -r tell_source tell_vm tell_node <<-EOF
	$1
	EOF
	word_in "$tell_vm" "${handover_told:-}" || warn rescue-waits "${tell_vm#vm-}" "$tell_source" "$tell_node"
	handover_told="${handover_told:-} $tell_vm"
}

# guards_drop [PREDICATE]
# Removes guards, which ends their watchers. Pacemaker then recovers from a failed migration as it would without them.
guards_drop() { cibadmin --delete-all --force --xpath "$guards_path${1:-}" >/dev/null 2>&1; }

# handover_reports
# Prints the lines "RESOURCE OUTCOME REASON" of $handover_watchers. Reads $members.
# shellcheck disable=SC2016 # for the other node
handover_reports()
{
	local said reports_watcher
	for reports_watcher in $handover_watchers; do
		word_in "${reports_watcher#*@}" "$members" &&
			node_ask "${reports_watcher#*@}" "$handover_prelude"'cat "$1/report"' "${reports_watcher%@*}" &&
			printf '%s\n' "$said"
	done
}

# handover_stayed MOVES
# Prints the lines whose VM runs on its node FROM. Reads $started.
handover_stayed() { printf '%s\n' "$1" | awk -v started="$started" 'index(started, " " $1 "@" $3 " ")'; }

# handover_may_repeat MOVES
# True if the cluster would now carry out exactly these moves. A failover may have taken their
# room. A guest that is being restarted boots first.
handover_may_repeat()
{
	until_clock 300 pins_boots_are_over || return
	! job_is_cancelled && trial_copy &&
		trial_write cibadmin --modify --allow-create --scope constraints --xml-text "$(pins_xml "$1")" &&
		trial_run && [ "$(printf '%s\n' "$trial_moves" | sort)" = "$(moves_of live "$1" | sort)" ]
}

# handover_judge MOVES again|last
# Part of handover_run, for the VMs that have stayed. Returns 1 with the reason, or 0 if the watchers know none.
handover_judge()
{
	local judge_vm judge_from judge_to judge_outcome judge_why
	read -r judge_outcome judge_vm judge_from judge_to judge_why <<-EOF
	$({ printf '%s\n' "$1" && handover_reports; } | awk '
		$2 == "live" { way[$1] = $1 " " $3 " " $4 }
		$1 in way && (rank = index("yielded cancelled failed lost", $2)) > best {
			best = rank
			line = $2 " " way[$1] substr($0, length($1 $2) + 2)
		}
		END { print line }')
	EOF
	set -- "$1" "$2" "${judge_vm#vm-}" "$judge_from" "$judge_to"
	case $judge_outcome in
	failed) fail migration-failed "$3" "$4" "$5" "${judge_why:-journalctl -u pacemaker}" ;;
	lost) fail migration-lost "$3" "$4" "$5" ;;
	cancelled) job_give_up migration-cancelled "$3" "$4" ;;
	yielded)
		[ "$2" = again ] && handover_may_repeat "$1" || fail migration-yielded "$3" "$4" "$5" || return
		warn migration-repeated "$3"
		handover_run "$1" "$1" last
		;;
	esac
}

# handover_run PINS MOVES [last]
# Sets the pins, which bring about MOVES, and waits until the VMs are at rest. Migrations that have given way to a
# recovery or a boot are tried once more. Call it under pins_during. Returns 1 with a reason on
# failure. Reads $vms.
handover_run()
{
	local handover_watchers='' handover_cancelled='' handover_job run_live run_vm run_rest
	run_live=$(printf '%s\n' "$2" | while read -r run_vm run_rest; do
		[ "${run_rest%% *}" != live ] || migrate_is_restart "$run_vm" || echo "$run_vm $run_rest"
	done)
	handover_begin "$run_live"
	if ! pins_set "$1" handover_write; then
		handover_await
		handover_stop withdrawn
		[ -z "$handover_watchers" ] || vms_settle
		return 1
	fi
	vms_settle || return
	run_live=$(handover_stayed "$run_live")
	[ -z "$run_live" ] || handover_judge "$run_live" "${3:-again}"
}
