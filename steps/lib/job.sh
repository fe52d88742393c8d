# shellcheck disable=SC2154 # bascule_nonce, bascule_task, bascule_text are assigned by the engine
# What the engine itself needs on a node, after the library and before any step: checks with a
# deadline each, jobs that outlive the console, and the lease that keeps a second console out.

: "${bascule_home:=/run/bascule}"

bascule_folder() {
	[ -d "$bascule_home/jobs" ] || (umask 077 && mkdir -p "$bascule_home/jobs")
}

# Tells which boot this is; a restart is over when it is another one.
bascule_boot() {
	read -r bascule_boot_id </proc/sys/kernel/random/boot_id
	bascule_mark boot "$bascule_boot_id"
}

# bascule_reboot BOOT: restarts the machine if it still is in that boot, once its answer is out.
bascule_reboot() {
	[ "$bascule_boot_id" = "$1" ] || return 0
	[ ! -e "$bascule_home/restarting" ] || return 0
	bascule_folder
	: >"$bascule_home/restarting"
	setsid sh -c 'sleep 0.3; systemctl reboot || reboot' </dev/null >/dev/null 2>&1 &
}

# ---- checks ----

# bascule_one TASK LIMIT SCRIPT PARAMETERS VERB
# The clock below sends ALRM at every tick; wait(1) then returns early, and the age is looked at. What
# ends in that very moment has a code that not every shell remembers, so it tells it itself; 99 says
# that it did. A script that leaves by itself (exit, a variable that is not set) does not get there.
bascule_one() {
	reads_inherit
	bascule_mark begin "$1"
	(
		trap - ALRM
		eval "$4"
		eval "$3"
		bascule_run "$5"
		bascule_mark end "$1" "$?"
		exit 99
	) </dev/null 2>&1 &
	bascule_pid=$!
	bascule_age=0
	while :; do
		bascule_struck=no
		wait "$bascule_pid"
		bascule_code=$?
		[ "$bascule_code" -gt 128 ] && [ "$bascule_struck" = yes ] || break
		kill -0 "$bascule_pid" 2>/dev/null || return 0
		if [ $((bascule_age - ${bascule_tick:-1} + 1)) -ge "$2" ]; then
			bascule_pids=
			bascule_tree "$bascule_pid"
			# shellcheck disable=SC2086 # several
			kill -KILL $bascule_pids 2>/dev/null
			wait "$bascule_pid" 2>/dev/null
			bascule_code=timeout
			break
		fi
	done
	[ "$bascule_code" = 99 ] || bascule_mark end "$1" "$bascule_code"
}

# A process and whatever it started, into $bascule_pids.
bascule_tree() {
	bascule_pids="$bascule_pids $1"
	for bascule_child in $(pgrep -P "$1"); do
		bascule_tree "$bascule_child"
	done
}

# bascule_clock_start [SECONDS]: a tick each second by default. Every tick starts a process.
# $$ is not this shell where a script runs in a subshell; what opens the file is.
# shellcheck disable=SC2120 # the engine passes it
bascule_clock_start() {
	bascule_age=0
	bascule_tick=${1:-1}
	read -r bascule_self _ </proc/self/stat
	trap 'bascule_age=$((bascule_age + bascule_tick)) bascule_struck=yes' ALRM
	(
		trap - ALRM
		while sleep "$bascule_tick"; do kill -ALRM "$bascule_self" 2>/dev/null || exit 0; done
	) >/dev/null 2>&1 &
	bascule_clock=$!
}

bascule_clock_stop() {
	[ -n "${bascule_clock:-}" ] || return 0
	kill "$bascule_clock" 2>/dev/null
	wait "$bascule_clock" 2>/dev/null
	bascule_clock=
	trap '' ALRM
}

# The check after a job that ended well: arguments as bascule_one.
bascule_verify() {
	[ "$bascule_code" = 0 ] || return 0
	[ -n "${bascule_clock:-}" ] || bascule_clock_start 1
	bascule_one "$@"
}

# ---- the lease ----

# bascule_lease take|share|seize|renew|lend|resume|drop HOLDER SECONDS
# One line "HOLDER UPTIME-OF-EXPIRY". Up to its first colon the holder is a state folder of a machine:
# a new console there has the lock of that folder, and may take over what an older one left.
# "seize" takes the lease from any holder. A holder that was replaced is listed in lease.lost, so that it cannot
# renew after its successor has left. It also marks the running jobs as replaced.
# "lend" frees the lease. The lender may "resume" after holders that "share" it, but not after one that takes it.
bascule_lease() {
	bascule_lease_read
	# Ours for a while yet: nobody else may touch it, so there is nothing to lock.
	[ "$1:$bascule_held" != "renew:$2" ] ||
		[ $((bascule_until - bascule_up)) -le $(($3 * 3 / 4)) ] || return 0
	bascule_folder
	exec 9>>"$bascule_home/lease.lock"
	flock 9
	bascule_lease_read
	[ "$1:$bascule_held" != renew: ] || ! grep -qsxF -e "$2" "$bascule_home/lease.lost" || bascule_held=-
	case $1 in
	share) bascule_verb=take ;;
	resume) bascule_verb=take && ! grep -qsxF -e "$2" "$bascule_home/lease.lost" || bascule_verb=lost ;;
	*) bascule_verb=$1 ;;
	esac
	case $bascule_verb:$bascule_held in
	seize:* | take:"$2" | renew:"$2" | renew: | drop:"$2" | lend:"$2" | take:"${2%%:*}":*) ;;
	take:*)
		if [ -n "$bascule_held" ] && [ "$bascule_until" -gt "$bascule_up" ]; then
			bascule_mark busy "$bascule_held" "$((bascule_until - bascule_up))"
			exit 75
		fi
		;;
	drop:* | lend:*)
		exec 9>&-
		return 0
		;;
	*)
		bascule_mark lost "$bascule_held"
		exit 75
		;;
	esac
	if [ "$1" = drop ]; then
		rm -f "$bascule_home/lease"
	else
		bascule_lease_pass "$1" "$2"
		printf '%s %s\n' "$2" "$((bascule_up + $3))" >"$bascule_home/lease"
	fi
	exec 9>&-
}

# bascule_lease_pass VERB HOLDER: notes who has lent the lease, and who has lost it.
bascule_lease_pass() {
	[ "${bascule_held:-$2}" = "$2" ] || grep -qsxF -e "$bascule_held" "$bascule_home/lease.lent" ||
		printf '%s\n' "$bascule_held" >>"$bascule_home/lease.lost"
	case $1 in
	lend) [ "$bascule_until" -le "$bascule_up" ] || printf '%s\n' "$2" >>"$bascule_home/lease.lent" ;;
	take | seize)
		if [ -e "$bascule_home/lease.lent" ]; then
			cat "$bascule_home/lease.lent" >>"$bascule_home/lease.lost" && rm "$bascule_home/lease.lent"
		fi
		;;
	esac
	[ "$1" = seize ] || return 0
	for bascule_dir in "$bascule_home/jobs/"*; do
		[ ! -e "$bascule_dir/nonce" ] || echo >"$bascule_dir/replaced"
	done
}

bascule_lease_read() {
	read -r bascule_up _ </proc/uptime
	bascule_up=${bascule_up%%.*}
	bascule_held='' bascule_until=0
	[ ! -s "$bascule_home/lease" ] || read -r bascule_held bascule_until <"$bascule_home/lease"
}

# ---- jobs ----

# Names of jobs whose result the console has: NAME… One that runs again stays.
bascule_take() {
	for bascule_name; do
		bascule_dir=${bascule_home:?}/jobs/$bascule_name
		if [ -s "$bascule_dir/code" ] || ! bascule_alive "$bascule_dir"; then
			rm -rf "$bascule_dir"
		fi
	done
}

# Tells every job folder of one cluster: PREFIX
bascule_list() {
	for bascule_dir in "$bascule_home/jobs/$1"*; do
		[ -e "$bascule_dir/nonce" ] || continue
		bascule_code=running
		[ ! -s "$bascule_dir/code" ] || read -r bascule_code <"$bascule_dir/code"
		[ "$bascule_code" != running ] || bascule_alive "$bascule_dir" || bascule_code=dead
		bascule_mark left "${bascule_dir##*/}" "$bascule_code"
	done
}

# Asks the running jobs of one cluster to give up what they safely can (job_is_cancelled): PREFIX
bascule_cancel() {
	for bascule_dir in "$bascule_home/jobs/$1"*; do
		[ ! -e "$bascule_dir/nonce" ] || [ -s "$bascule_dir/code" ] || echo >"$bascule_dir/cancel"
	done
}

# A job without a code whose process is gone died without a word (killed, out of memory).
bascule_alive() {
	[ -s "$1/pid" ] || return 0
	read -r bascule_pid <"$1/pid"
	kill -0 "$bascule_pid" 2>/dev/null
}

# What a job runs, in its folder. The files pid and code count once there is something in them. Few forks:
# this is paid for every change, and the practice machines are emulated.
# shellcheck disable=SC2016 # it is for the job's shell
bascule_runner='cd "${0%/*}" || exit 1
echo $$ >pid
exec 3<secrets </dev/null >>out 2>&1
[ ! -s secrets ] || rm -f secrets
bascule_secrets=/proc/self/fd/3 BASCULE_JOB=1 bascule_ran=$PWD/out
export bascule_secrets BASCULE_JOB
(. ./script)
echo $? >code'

# bascule_job NAME ATTEMPT LIMIT: starts the job unless it is there already. The script is
# in bascule_text, the secrets' file in bascule_secrets.
bascule_job() {
	bascule_folder
	bascule_dir=$bascule_home/jobs/$1
	if [ -s "$bascule_dir/code" ] || { [ -d "$bascule_dir" ] && ! bascule_alive "$bascule_dir"; }; then
		read -r bascule_was 2>/dev/null <"$bascule_dir/attempt"
		[ "$bascule_was" = "$2" ] || rm -rf "$bascule_dir"
	fi
	[ ! -d "$bascule_dir" ] || return 0
	bascule_new=$bascule_dir.new.$$
	# A script that could not be written whole must not run.
	(
		umask 077
		[ ! -e "$bascule_new" ] || rm -rf "$bascule_new"
		mkdir "$bascule_new" &&
			printf '%s\n' "$bascule_nonce" >"$bascule_new/nonce" &&
			printf '%s\n' "$2" >"$bascule_new/attempt" &&
			printf '%s\n' "$bascule_text" >"$bascule_new/script" &&
			printf '%s\n' "$bascule_runner" >"$bascule_new/run" &&
			: >"$bascule_new/out" || exit 1
		if [ -n "${bascule_secrets:-}" ] && [ -f "$bascule_secrets" ]; then
			mv "$bascule_secrets" "$bascule_new/secrets" || exit 1
		else
			: >"$bascule_new/secrets" || exit 1
		fi
		mv -T "$bascule_new" "$bascule_dir"
	) || {
		rm -rf "$bascule_new"
		[ -d "$bascule_dir" ] && return 0
		bascule_mark nojob "$1"
		exit 70
	}
	if bascule_logout_kills; then
		# The unit must not kill the job itself: a script that is late would have no time to clean up.
		systemd-run --quiet --collect --unit="$1" --description="bascule: $bascule_task" \
			--property=KillMode=process --property=IgnoreSIGPIPE=no --property=User=root \
			timeout -k 10 "$3" sh "$bascule_dir/run" && return 0
	fi
	read -r _ _ _ _ _ _ bascule_tty _ </proc/self/stat
	if [ "$bascule_tty" = 0 ]; then
		timeout -k 10 "$3" sh "$bascule_dir/run" </dev/null >/dev/null 2>&1 &
	else # which hangs up on what it has started
		setsid timeout -k 10 "$3" sh "$bascule_dir/run" </dev/null >/dev/null 2>&1 &
	fi
	bascule_started=$!
}

# May the end of the login take down what it has started? logind does so where it is told to, but by default
# never to root, and sshd itself never does. A unit of its own is always safe, and dearer than many a job.
bascule_logout_kills() {
	[ -d /run/systemd/system ] || return 1
	read -r bascule_group </proc/self/cgroup
	case $bascule_group in
	0::/user.slice/user-0.slice/* | 0::/system.slice/ssh*.service) return 1 ;;
	esac
}

# bascule_follow NAME OFFSET: its output from there on, then its code (or that it died).
bascule_follow() {
	bascule_dir=$bascule_home/jobs/$1
	if [ ! -e "$bascule_dir/nonce" ]; then
		bascule_mark jobgone "$1"
		return 0
	fi
	read -r bascule_was <"$bascule_dir/nonce"
	read -r bascule_try <"$bascule_dir/attempt"
	bascule_mark job "$1" "$bascule_try" "$bascule_was"
	if [ -n "${bascule_started:-}" ]; then
		bascule_follow_own
	else
		bascule_follow_other "$2"
	fi
	bascule_code=died
	[ ! -s "$bascule_dir/code" ] || read -r bascule_code <"$bascule_dir/code"
	printf '\n'
	if [ "$bascule_code" = died ] && [ ! -d "$bascule_dir" ]; then
		bascule_mark jobgone "$1" # another admin host has found it finished, and removed it
	else
		bascule_mark jobend "$1" "$bascule_code"
	fi
}

# One that this shell has started. Most end within a second: those are not worth a process that looks on.
bascule_follow_own() {
	bascule_clock_start 1
	bascule_struck=no
	wait "$bascule_started"
	if [ "$bascule_struck" = no ]; then
		bascule_tell "$bascule_dir/out"
		return
	fi
	bascule_clock_stop
	tail -c +1 -s 1 --pid="$bascule_started" -f "$bascule_dir/out" 2>/dev/null &
	bascule_tail=$!
	wait "$bascule_started"
	# it looks whether the job is there still when the file grows
	[ ! -e "$bascule_dir/out" ] || echo >>"$bascule_dir/out"
	wait "$bascule_tail"
}

# Lines for the engine without a process; whatever else there is, byte by byte as it is.
# shellcheck disable=SC2094 # both only read
bascule_tell() {
	bascule_lines=
	while IFS= read -r bascule_line || [ -n "$bascule_line" ]; do
		case $bascule_line in
		"@$bascule_nonce "*) ;;
		*)
			cat "$1"
			return
			;;
		esac
		bascule_lines="$bascule_lines$bascule_line
"
	done <"$1"
	printf %s "$bascule_lines"
}

bascule_follow_other() {
	bascule_pid='' bascule_wait=0
	while [ -z "$bascule_pid" ] && [ ! -s "$bascule_dir/code" ] && [ "$bascule_wait" -lt 200 ]; do
		[ ! -s "$bascule_dir/pid" ] || read -r bascule_pid <"$bascule_dir/pid"
		[ -n "$bascule_pid" ] || sleep 0.05
		bascule_wait=$((bascule_wait + 1))
	done
	if [ -n "$bascule_pid" ] && [ ! -s "$bascule_dir/code" ]; then
		tail -c "+$(($1 + 1))" -s 0.03 --pid="$bascule_pid" -f "$bascule_dir/out" 2>/dev/null
	else
		tail -c "+$(($1 + 1))" "$bascule_dir/out" 2>/dev/null
	fi
}
