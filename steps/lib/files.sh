# Writing files, and saving the earlier state so that undo can restore it.
# shellcheck shell=dash

# file_is PATH TEXT
# True if the file has this text, apart from newlines at its end. A missing file counts as empty. It starts no
# process, and is faster than cat for up to a few kB.
file_is()
{
	local is_line is_text is_blank
	is_text=
	is_blank=
	if [ -f "$1" ]; then
		while IFS= read -r is_line || [ -n "$is_line" ]; do
			[ -z "$is_line" ] || { is_text=$is_text$is_blank$is_line && is_blank=; }
			is_blank=$is_blank$bascule_newline
		done <"$1"
	fi 2>/dev/null
	[ "$is_text" = "$2" ]
}

# text_lines LINE…
# Prints each argument as a line. Within text_of it collects them instead.
text_lines()
{
	local IFS="$bascule_newline"
	if [ -n "${lines_text+set}" ]; then lines_text=$lines_text$*$IFS; else printf '%s\n' "$@"; fi
}

# text_of FUNCTION ARG…
# Sets $REPLY to the function's lines, less the last newline, without a fork. The function must print only with
# text_lines, and not in a subshell. It runs in this shell, so its variables stay set. Returns its status.
text_of()
{
	local lines_text=''
	"$@"
	set -- $?
	REPLY=${lines_text%?}
	return "$1"
}

# file_matches PATH FUNCTION ARG…
# True if the file has the lines of the function (see text_of and file_is).
file_matches()
{
	local REPLY matches_path="$1"
	shift
	text_of "$@"
	file_is "$matches_path" "$REPLY"
}

# file_has PATH LINE
# True if the file has exactly this line. Like file_is, it starts no process and is meant for small files.
file_has()
{
	local has_line
	[ -f "$1" ] || return 1
	while IFS= read -r has_line || [ -n "$has_line" ]; do
		[ "$has_line" != "$2" ] || return 0
	done 2>/dev/null <"$1"
	return 1
}

# file_block PATH FIRST LAST
# Sets $REPLY to every run of lines from the line FIRST to the line LAST, both included. Like file_is, it starts no
# process.
file_block()
{
	local block_line block_open=''
	REPLY=
	[ -f "$1" ] || return 0
	while IFS= read -r block_line || [ -n "$block_line" ]; do
		[ "$block_line" != "$2" ] || block_open=yes
		[ -z "$block_open" ] || REPLY=$REPLY${REPLY:+$bascule_newline}$block_line
		[ "$block_line" != "$3" ] || block_open=
	done 2>/dev/null <"$1"
}

# put_file PATH MODE
# Replaces the file atomically with stdin, if they differ. Returns 0 if it changed, 1 if it was the same, 2 on
# failure.
put_file()
{
	local put_dir put_new
	put_dir=${1%/*}
	[ -d "$put_dir" ] || mkdir -p "$put_dir" || return 2
	put_new=$1.bascule-new
	rm -f "$put_new"
	(umask 077 && cat >"$put_new") || return 2
	if cmp -s "$put_new" "$1"; then
		rm -f "$put_new"
		return 1
	fi
	if chmod "$2" "$put_new" && mv -f "$put_new" "$1"; then
		ran_file "$1" "$2"
		return 0
	fi
	rm -f "$put_new"
	return 2
}

# bascule_was
# Sets $was_dir to the folder of this task's saved state. Reads $bascule_task.
bascule_was()
{
	was_dir=$bascule_task
	while :; do
		case $was_dir in
		*/*) was_dir=${was_dir%%/*}+${was_dir#*/} ;;
		*) break ;;
		esac
	done
	was_dir=/var/lib/bascule/was/$was_dir
}

# was KEY [TEXT]
# Saves TEXT, or stdin, unless an earlier attempt has saved KEY. Returns 1 on failure.
was()
{
	bascule_was
	[ ! -e "$was_dir/$1" ] || return 0
	(umask 077 && mkdir -p "$was_dir") || return 1
	if [ $# -gt 1 ]; then
		printf '%s\n' "$2"
	else
		cat
	fi >"$was_dir/$1.new" && mv "$was_dir/$1.new" "$was_dir/$1"
}

# was_get KEY
# Prints what `was` saved. Returns 1 if there is nothing.
was_get()
{
	was_has "$1" && cat "$was_dir/$1"
}

# was_has KEY
# True if `was` has saved KEY.
was_has() { bascule_was && [ -e "$was_dir/$1" ]; }

# still_ours KEY
# Returns 7 during an undo if apply never saved KEY, since there is then nothing to restore. Returns 0
# otherwise. Reads $task_undo.
still_ours() { [ "$task_undo" != yes ] || was_has "$1" || return 7; }

# was_drop
# Deletes all of this task's saved state.
was_drop()
{
	bascule_was
	rm -rf "$was_dir"
}

# file_keep KEY PATH
# Saves the file, or the fact that it does not exist. Returns 1 on failure.
file_keep()
{
	bascule_was
	[ ! -e "$was_dir/$1.none" ] || return 0
	if [ -e "$2" ]; then was "$1" <"$2"; else was "$1.none" ''; fi
}

# file_back KEY PATH MODE
# Restores what file_keep saved, which may mean deleting the file. Returns 1 on failure.
file_back()
{
	bascule_was
	if [ -e "$was_dir/$1" ]; then
		put_file "$2" "$3" <"$was_dir/$1"
		[ $? -ne 2 ]
	elif [ -e "$was_dir/$1.none" ]; then
		rm -f "$2"
	fi
}

# proof_file NAME
# Sets $proof to the path of the file that records a passed test.
proof_file() { proof=/var/lib/bascule/proof/$1; }
