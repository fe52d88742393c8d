# Polling, and the timer that rolls back a change which has cut the SSH connection.
# shellcheck shell=dash

# bascule_rollback
# Sets $rollback_dir and $rollback_unit, the folder and timer of this task's rollback. Reads $bascule_task.
bascule_rollback()
{
	rollback_unit=$(printf %s "$bascule_task" | cksum)
	rollback_unit=bascule-rollback-${rollback_unit%% *}
	rollback_dir=${bascule_home:-/run/bascule}/rollback/$rollback_unit
}

# rollback_arm SECONDS COMMAND
# Starts a timer that runs the shell text COMMAND unless rollback_cancel comes first. The timer outlives the
# script and its connection. Call it before the first change. Returns 1 on failure.
rollback_arm()
{
	rollback_cancel || [ $? -eq 7 ] || return 1
	rm -rf "${rollback_dir:?}"
	(umask 077 && mkdir -p "$rollback_dir") || return 1
	printf '%s\n' "$2" >"$rollback_dir/command" || return 1
	# Who makes the folder "claim" decides: this or the one that cancels.
	cat >"$rollback_dir/run" <<-'RUN' || return 1
		cd "${0%/*}" && mkdir claim || exit 0
		sh ./command >out 2>&1
		echo $? >over
	RUN
	if [ -d /run/systemd/system ]; then
		systemd-run --quiet --collect --unit="$rollback_unit" --on-active="$1" \
			--timer-property=AccuracySec=100ms sh "$rollback_dir/run" && return 0
	fi
	# shellcheck disable=SC2016 # what is quoted is for the inner shell
	setsid sh -c 'echo $$ >"$2.pid"; sleep "$1"; exec sh "$2"' rollback "$1" "$rollback_dir/run" \
		</dev/null >/dev/null 2>&1 &
	until_true 10 [ -s "$rollback_dir/run.pid" ]
}

# rollback_cancel
# Stops the timer. Returns 0 if it was stopped or never armed, 7 if the rollback has run, 1 if the rollback
# does not finish.
rollback_cancel()
{
	bascule_rollback
	[ -d "$rollback_dir" ] || return 0
	if mkdir "$rollback_dir/claim" 2>/dev/null; then
		[ ! -d /run/systemd/system ] || systemctl stop "$rollback_unit.timer" 2>/dev/null
		[ ! -e "$rollback_dir/cancelled" ] || sh "$rollback_dir/cancelled" || return 1
		# Its session is its own; left alone, it would end the wait of the next one.
		first_line "$rollback_dir/run.pid" && kill -TERM "-$line" 2>/dev/null
		rm -rf "${rollback_dir:?}"
		return 0
	fi
	until_true 15 [ -e "$rollback_dir/over" ] || return 1
	return 7
}

# now_hundredths
# Sets $hundredths to the node's uptime in hundredths of a second, without a fork.
now_hundredths()
{
	local now_up
	read -r now_up _ </proc/uptime
	hundredths=$((${now_up%.*} * 100 + 1${now_up#*.} - 100))
}

# $look_share
# How many times longer a pause is than the poll before it. With 2, polling takes at most a third of one
# processor.
look_share=2

# look_pause LEAST
# Sleeps between two polls: $look_share times as long as the last poll took, at least LEAST hundredths of a
# second and at most 30 seconds. Reads and sets $look_last; sets $hundredths.
look_pause()
{
	local look_rest
	reads_file=
	now_hundredths
	look_rest=$(((hundredths - ${look_last:-$hundredths}) * look_share))
	[ "$look_rest" -ge "$1" ] || look_rest=$1
	[ "$look_rest" -le 3000 ] || look_rest=3000
	sleep "$((look_rest / 100)).$((look_rest / 10 % 10))$((look_rest % 10))"
	now_hundredths
	look_last=$hundredths
}

# until_paced PAUSE SECONDS COMMAND…
# Repeats the command until it succeeds, with look_pause PAUSE in between. Returns 1 after SECONDS, but not
# before ten attempts, since a node may just be slow. Do not nest it. If $paced_eager is set, the pause begins at a
# tenth of a second and grows to PAUSE with the time spent.
until_paced()
{
	local paced_least paced_end paced_asked paced_began paced_pause
	# A poll needs fresh answers, and so do the checks after it.
	reads_forget
	paced_least=$1
	now_hundredths
	look_last=$hundredths
	paced_began=$hundredths
	paced_end=$((hundredths + $2 * 100))
	paced_asked=0
	shift 2
	until "$@"; do
		now_hundredths
		paced_asked=$((paced_asked + 1))
		[ "$hundredths" -lt "$paced_end" ] || [ "$paced_asked" -lt 10 ] || return 1
		paced_pause=$((10 + (hundredths - paced_began) / 20))
		[ -n "${paced_eager:-}" ] && [ $paced_pause -lt "$paced_least" ] || paced_pause=$paced_least
		look_pause "$paced_pause"
	done
}

# until_true SECONDS COMMAND…
# Polls up to five times a second. Returns 1 on time-out.
until_true() { until_paced 20 "$@"; }

# until_settled SECONDS COMMAND…
# Polls at most every two seconds, for costly commands such as crm_mon. Returns 1 on time-out.
until_settled() { until_paced 200 "$@"; }
