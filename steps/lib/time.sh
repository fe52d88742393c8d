# chrony, the time service.
# shellcheck shell=dash

# chrony_runs
# True if chrony is running.
chrony_runs() { unit_has_process chrony || systemctl -q is-active chrony; }

# chrony_jumps SERVER…
# True if the cluster runs here and the clock is a second or more away from these servers. chrony corrects that in
# one jump when it first gets the time. Sets $jump to the seconds, and $daemons.
chrony_jumps()
{
	local jump_server
	cluster_daemons
	[ -n "$daemons" ] || return 1
	for jump_server; do
		set -- "$@" "server $jump_server iburst"
		shift
	done
	jump=$(chronyd -Q -t 8 "$@" 2>&1 | sed -n 's/.*wrong by -\{0,1\}\([0-9]*\)\..*/\1/p')
	[ "${jump:-0}" -ne 0 ]
}

# chrony_start
# Enables and starts chrony. Returns non-zero on failure.
chrony_start() { run systemctl --no-reload enable chrony 2>&1 && run systemctl start chrony; }

# chrony_selected
# True if chrony has selected a time server. Its own clock, which a domain controller may serve, does not count.
chrony_selected()
{
	case $bascule_newline$(chronyc -n sources 2>/dev/null) in
	*"$bascule_newline"?'*'*) ;;
	*) return 1 ;;
	esac
}

# chrony_wait
# Gives chrony ten seconds to select a server, so that the check after apply does not warn too early.
chrony_wait() { chronyc waitsync 10 0 0 1 >/dev/null 2>&1 || :; }
