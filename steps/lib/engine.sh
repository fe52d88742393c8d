# The verbs of a step, the lines that a script sends to the engine, secrets and small helpers.
# shellcheck shell=dash

# $bascule_tab
# The tab character, which separates the columns of a table.
bascule_tab='	'

# $bascule_newline
# The newline. As IFS, with `set -f`, it splits a long text into lines far faster than `read` does.
bascule_newline='
'

# check
# Default for a step that has no check. Returns 3 (unknown verb).
check() { return 3; }

# apply
# Default for a step that has no apply. Returns 3.
apply() { return 3; }

# undo
# Default for a step that has no undo. Returns 3.
undo() { return 3; }

# confirm
# Default for a step that has no confirm. Returns 3.
confirm() { return 3; }

# watch
# Default for a step that has no watch. Returns 3.
watch() { return 3; }

# audit
# Default for a step that has no audit. Returns 3.
audit() { return 3; }

# bascule_run VERB
# Called by the engine. Sets `set -u`, umask 022, $LC_ALL and $PATH, then runs the verb. Returns the verb's
# status, or 3 for an unknown verb.
bascule_run()
{
	set -u
	umask 022
	LC_ALL=C
	PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin${PATH:+:$PATH}
	# Or enabling a unit runs through its old init script as well, and that reloads all of systemd.
	SYSTEMCTL_SKIP_SYSV=1
	# systemctl would give up after 25 s, while a busy systemd reloads for another step.
	export LC_ALL PATH SYSTEMCTL_SKIP_SYSV SYSTEMD_BUS_TIMEOUT=120
	case ${1:-} in
	check) if [ -n "${bascule_look:-}" ]; then bascule_preview; else check; fi ;;
	apply | undo | confirm | watch | audit) "$1" ;;
	*) return 3 ;;
	esac
}

# bascule_mark KIND ARG…
# Prints one line for the engine in a single write, with control characters replaced by spaces. Reads
# $bascule_nonce.
bascule_mark()
{
	local mark_format mark_kind mark_arg
	mark_format='@%s %s'
	mark_kind=$1
	shift
	for mark_arg; do
		case $mark_arg in
		*[[:cntrl:]]*) mark_arg=$(printf %s "$mark_arg" | tr '[:cntrl:]' ' ') ;;
		esac
		mark_format="$mark_format\\t%s"
		set -- "$@" "$mark_arg"
		shift
	done
	# shellcheck disable=SC2059 # the format has one %s for each argument
	printf "$mark_format\\n" "$bascule_nonce" "$mark_kind" "$@"
}

# value NAME TEXT
# Reports a value, which other steps can name in `uses`.
value() { bascule_mark value "$@"; }

# progress DONE TOTAL [bytes]
# Reports how far a long apply has come. With `bytes`, the user sees a bar, the size and the remaining time.
progress() { bascule_mark progress "$@"; }

# apply_takes SECONDS
# For `check`: reports how long apply will probably take on this node. Estimates use it in place of the step's `takes`.
apply_takes() { bascule_mark takes "$1"; }

# reason ID ARG…
# Reports the message that explains the verb's status.
reason() { bascule_mark reason "$@"; }

# warn ID ARG…
# Reports a message as a warning.
warn() { bascule_mark warn "$@"; }

# hint ID ARG…
# Reports a message as advice, which is shown under the task's line.
hint() { bascule_mark hint "$@"; }

# member quorate|no|drained
# For `on = any`: reports whether this node is a member of a quorate cluster. After `quorate`,
# `drained` says that another member should take the task.
member() { bascule_mark member "$1"; }

# owner yes|free|no
# For `on = owner`: reports whether this node holds the disk or VM. `free` means that this node is a quorate
# member and sees that no node holds it.
owner() { bascule_mark owner "$1"; }

# phase NAME [NODE [AGE_MS]]
# Reports that a drill reached a phase, AGE_MS milliseconds ago.
phase() { bascule_mark phase "$@"; }

# passed ID ARG…
# Reports a condition that a drill's audit found to be met.
passed() { bascule_mark passed "$@"; }

# reboot
# Asks the engine to restart the node after this apply has succeeded, and to wait for it.
reboot() { if cluster_up; then bascule_mark reboot member; else bascule_mark reboot; fi; }

# todo ID ARG…
# Reports the reason and returns 7 (not configured yet). The caller must return as well.
todo()
{
	reason "$@"
	return 7
}

# fail ID ARG…
# Reports the reason and returns 1 (failed). The caller must return as well.
fail()
{
	reason "$@"
	return 1
}

# job_is_cancelled
# True once the user has pressed Ctrl-C during this job. Work that can be given up without harm polls it.
job_is_cancelled() { [ -n "${bascule_ran:-}" ] && [ -e "${bascule_ran%/*}/cancel" ]; }

# job_is_replaced
# True if a shutdown with a deadline has come after this job.
job_is_replaced() { [ -n "${bascule_ran:-}" ] && [ -e "${bascule_ran%/*}/replaced" ]; }

# job_give_up ID ARG…
# Like `fail`, for work that the user has cancelled. The run then ends as stopped.
job_give_up()
{
	bascule_mark cancelled
	fail "$@"
}

# secret NAME
# Prints a secret from the file $bascule_secrets. Returns 1 if it was not sent.
secret()
{
	local secret_name secret_data
	while IFS=$bascule_tab read -r secret_name secret_data; do
		[ "$secret_name" = "$1" ] || continue
		printf '%s\n' "$secret_data"
		return
	done <"${bascule_secrets:-/dev/null}"
	return 1
}

# have COMMAND
# True if the command is installed.
have() { command -v "$1" >/dev/null 2>&1; }

# step_python ARG…
# Runs the linux.py of the step, or else of its chapter, and returns its status. Reads $bascule_python, which
# the engine sets.
# shellcheck disable=SC2120 # not every step has arguments for it
step_python() { python3 -c "$bascule_python" "$@"; }

# step_file NAME
# Prints files/NAME of the step's folder. Returns 1 if there is none. The engine sends these files as the
# function bascule_files.
step_file()
{
	local REPLY
	bascule_files "$1" && printf %s "$REPLY"
}

# step_text NAME
# Sets $REPLY to what step_file prints, less the last newline, without a fork. Returns 1 if there is no such file.
step_text() { bascule_files "$1" && REPLY=${REPLY%?}; }

# debian_is VERSION
# True if this node runs that release of Debian.
debian_is() { file_has /etc/os-release "VERSION_ID=\"$1\""; }

# word_in WORD LIST
# True if the space-separated list contains the word.
word_in()
{
	case " $2 " in
	*" $1 "*) ;;
	*) return 1 ;;
	esac
}

# lower_case TEXT
# Sets $REPLY to the text in lower case. It forks only if there is a capital.
lower_case()
{
	case $1 in
	*[[:upper:]]*) REPLY=$(printf %s "$1" | tr '[:upper:]' '[:lower:]') ;;
	*) REPLY=$1 ;;
	esac
}

# upper_case TEXT
# Sets $REPLY to a short text with its ASCII letters in upper case, without a fork.
upper_case()
{
	local upper_rest="$1" upper_letter upper_pairs=aAbBcCdDeEfFgGhHiIjJkKlLmMnNoOpPqQrRsStTuUvVwWxXyYzZ
	REPLY=
	while [ -n "$upper_rest" ]; do
		case $upper_rest in
		[a-z]*) upper_letter=${upper_pairs#*"${upper_rest%"${upper_rest#?}"}"} ;;
		*) upper_letter=$upper_rest ;;
		esac
		REPLY=$REPLY${upper_letter%"${upper_letter#?}"}
		upper_rest=${upper_rest#?}
	done
}

# by_hand
# True if a trainee's work is being checked. The check then accepts any correct configuration, whatever its
# names. Reads $task_by_hand.
by_hand() { [ "${task_by_hand:-}" = yes ]; }

# first_line FILE
# Sets $line to the file's first line, without a fork. Returns 1 if it is unreadable or empty.
first_line()
{
	line=
	{ read -r line <"$1"; } 2>/dev/null
	[ -n "$line" ]
}

# unit_has_process SERVICE
# True if the service's cgroup has a process, whose id is then in $line. It needs no fork. If it is false, ask
# systemctl or pidof: the node may have another layout of cgroups.
unit_has_process() { first_line "/sys/fs/cgroup/system.slice/$1.service/cgroup.procs"; }

# plain_name TEXT MAX
# Sets $name to TEXT if it has at most MAX letters, digits, - and _. Otherwise $name is "x" and a checksum of
# TEXT.
plain_name()
{
	name=$1
	case $name in
	'' | -* | *[!A-Za-z0-9_-]*) ;;
	*) [ ${#name} -gt "$2" ] || return 0 ;;
	esac
	name=$(printf %s "$1" | cksum)
	name=x${name%% *}
}
