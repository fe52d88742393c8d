# For shell tests: `. "$top_srcdir/tests/support/lib.sh"`, then `ok`, `not_ok`, `is`, `run` and
# at the end `finish`. Everything written goes to $tmp, which is gone afterwards.
# shellcheck shell=sh disable=SC2034

: "${top_srcdir:=$(cd "$(dirname "$0")/../.." && pwd)}"
: "${top_builddir:=$top_srcdir}"
: "${BASCULE:=$top_builddir/bascule}"
: "${BASCULE_DATADIR:=$top_srcdir}"
export top_srcdir top_builddir BASCULE BASCULE_DATADIR
# An ordinary user of Debian lacks these folders.
PATH=$PATH:/usr/sbin:/sbin

test_file=$(cd "$(dirname "$0")" && pwd)/${0##*/}
tmp=$(mktemp -d "${TMPDIR:-/tmp}/bascule-test.XXXXXX") || exit 99
trap 'rm -rf "$tmp"' EXIT
trap 'exit 99' HUP INT TERM
real_home=${real_home:-${HOME:-/}}
export HOME="$tmp/home" XDG_STATE_HOME="$tmp/state" XDG_CACHE_HOME="$tmp/cache"
export XDG_RUNTIME_DIR="$tmp/run" BASCULE_STARTS="$tmp/starts"
mkdir -m 700 "$HOME" "$XDG_STATE_HOME" "$XDG_CACHE_HOME" "$XDG_RUNTIME_DIR"

# A version manager's python3 is a bash script, which starts slowly and fails where bash is a stand-in.
if [ -x /usr/bin/python3 ] && [ "$(head -c 2 "$(command -v python3)")" = '#!' ]; then
	mkdir "$tmp/.python" && ln -s /usr/bin/python3 "$tmp/.python/python3"
	PATH=$tmp/.python:$PATH
fi

# version_line: what a key script or piped answers for lab or real machines must begin with
version_line() { sed -n 's/.*SCRIPT_VERSION = \([0-9]*\).*/version \1/p' "$top_srcdir/base/scriptversion.h"; }

unset BASCULE_USE BASCULE_TEST_BEGAN BASCULE_TEST_HINT
test_count=0
test_failed=0

ok()
{
	test_count=$((test_count + 1))
	echo "ok $test_count - $*"
}

# not_ok NAME [FILE with what went wrong]
not_ok()
{
	test_count=$((test_count + 1))
	test_failed=$((test_failed + 1))
	echo "not ok $test_count - $1"
	[ $# -lt 2 ] || sed 's/^/# /' "$2"
}

skip()
{
	test_count=$((test_count + 1))
	echo "ok $test_count # SKIP $*"
}

# left_out WHAT COMMAND: a named test that no tier runs
left_out() { skip "left out: $1; run it with: $2"; }

# All of this file is skipped.
skip_all()
{
	echo "1..0 # SKIP $*"
	exit 77
}

# is NAME GOT WANTED
is()
{
	if [ "$2" = "$3" ]; then
		ok "$1"
	else
		printf 'got:    %s\nwanted: %s\n' "$2" "$3" >"$tmp/.is"
		not_ok "$1" "$tmp/.is"
	fi
}

# run COMMAND...: output and errors in $tmp/out and $tmp/err, the code in $code
run()
{
	code=0
	"$@" >"$tmp/out" 2>"$tmp/err" </dev/null || code=$?
}

# commands_listed: the commands in --help, one on each line
commands_listed() { "$BASCULE" --help | awk '/^  [a-z]+  / { print $1 }'; }

# says NAME TEXT FILE: passes if the file contains the text
says() { if grep -qF -- "$2" "$3"; then ok "$1"; else not_ok "$1" "$3"; fi; }

# lacks NAME PATTERN [FILE]: passes if the file, or $tmp/out, has text, and no line of it matches
lacks()
{
	set -- "$1" "$2" "${3:-$tmp/out}"
	[ -s "$3" ] || { is "$1" 'no output' 'some output'; return; }
	grep -Eq -- "$2" "$3"
	if [ $? = 1 ]; then ok "$1"; else not_ok "$1" "$3"; fi
}

# none NAME FILE: passes if the file of findings is empty
none() { if [ -s "$2" ]; then not_ok "$1" "$2"; else ok "$1"; fi; }

# did NAME COMMAND…: passes if the command succeeds; returns 1 if it does not
did()
{
	did_name=$1
	shift
	if "$@" >"$tmp/log" 2>&1 </dev/null; then
		ok "$did_name"
		return
	fi
	tail -n 40 "$tmp/log" >"$tmp/tail"
	not_ok "$did_name" "$tmp/tail"
	return 1
}

# row FIELD…: one line of a table, as the engine passes it to a step
row()
{
	printf '%s' "$1"
	shift
	printf '\t%s' "$@"
	printf '\n'
}

# run_cases [NAME…]: runs these functions case_NAME of the test, or all in the order of the file.
# Each runs in a subshell, after before_case if the test defines it. A "-" in NAME means "_".
run_cases()
{
	# shellcheck disable=SC2046 # a list of names
	[ $# -gt 0 ] || set -- $(sed -n 's/^case_\([a-z0-9_]*\)().*/\1/p' "$test_file")
	for case_name; do
		case_name=$(printf %s "$case_name" | tr - _)
		if ! command -v "case_$case_name" >/dev/null; then
			not_ok "there is a case $case_name"
			continue
		fi
		echo "$test_count $test_failed stopped" >"$tmp/.counts"
		(
			case_counts=$tmp/.counts case_end=stopped
			trap 'echo "$test_count $test_failed $case_end" >"$case_counts"' EXIT
			! command -v before_case >/dev/null || before_case
			"case_$case_name"
			case_end=ended
		)
		read -r test_count test_failed case_end <"$tmp/.counts"
		[ "$case_end" = ended ] || not_ok "the case $case_name runs to its end"
	done
}

# eventually COMMAND…: asks until it is so, for $patience_s seconds (180) at most
eventually()
{
	deadline=$(($(date +%s) + ${patience_s:-180}))
	until "$@"; do
		[ "$(date +%s)" -lt $deadline ] || return 1
		sleep 0.2
	done
}

# Tests that need the machine for themselves come one after the other.
serial()
{
	exec 9>"$top_builddir/tests/serial.lock"
	flock 9
}

finish()
{
	echo "1..$test_count"
	[ "$test_failed" = 0 ]
	exit
}

# Is the image of the practice machines there? 1 = no, 2 = of an older recipe: good enough for who has no
# time to build, not for who asked for the whole (BASCULE_TEST_LAB=1).
lab_image()
{
	"$BASCULE" lab status --json >"$tmp/image" 2>/dev/null
	grep -q '"built":true' "$tmp/image" || return 1
	[ "${BASCULE_TEST_LAB:-}" != 1 ] || grep -q '"stale":false' "$tmp/image" || return 2
}
