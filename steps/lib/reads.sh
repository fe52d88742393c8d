# Answers that the checks of one request share, so that each costly question is asked once.
# shellcheck shell=dash

# reads_share
# Called by the engine before several checks, never before a guard, a verification after a job, or a job. From
# here on `crm_mon -1 --output-as=xml`, `cibadmin --query` and `pidof` run once. Each check passes its answers on
# through an unlinked file. A check that polls stops sharing (until_paced). Sets $reads_file.
# shellcheck disable=SC2317 # the checks call these functions
reads_share()
{
	reads_known=
	reads_file=$(mktemp 2>/dev/null) || return 0
	exec 8<"$reads_file"
	rm -f "$reads_file"
	reads_file=/proc/self/fd/8
	[ -x /usr/sbin/cibadmin ] && [ -x /usr/sbin/crm_mon ] || return 0
	pidof() { reads_once pidof "$@"; }
	cibadmin() { reads_cibadmin "$@"; }
	crm_mon() { if [ "$*" = '-1 --output-as=xml' ]; then reads_once crm_mon "$@"; else reads_run crm_mon "$@"; fi; }
}

# reads_run COMMAND…
# Runs the program itself, with the CIB file that the caller has named.
reads_run()
{
	if [ -n "${CIB_file:-}" ]; then CIB_file=$CIB_file command "$@"; else command "$@"; fi
}

# reads_quote TEXT
# Sets $REPLY to the text as one word of the shell.
reads_quote()
{
	local - IFS="'" reads_part reads_glue
	case $1 in
	*\'*) ;;
	*) REPLY="'$1'" && return ;;
	esac
	# The loop copies the text once for each quote.
	[ ${#1} -lt 16384 ] || ! REPLY=\'$(printf %s "$1" | LC_ALL=C sed "s/'/'\\\\''/g" && echo \') || return 0
	set -f
	REPLY=\'
	reads_glue=
	# The last field is only there if a separator follows it.
	reads_part=$1\'
	for reads_part in $reads_part; do
		REPLY=$REPLY$reads_glue$reads_part
		reads_glue="'\\''"
	done
	REPLY=$REPLY\'
}

# reads_name KEY
# Sets $reads_name to the name of the function that holds the answer for that key. Different keys may get the same
# name. Returns 1 if the answer is not to be shared.
reads_name()
{
	[ -n "${reads_file:-}" ] && [ -z "${CIB_file:-}" ] || return 1
	# shellcheck disable=SC2141 # the backslash is meant
	local - IFS=' !"#$%&'\''()*+,-./:;<=>?@[\]^`{|}~'
	set -f
	# shellcheck disable=SC2086 # split at punctuation
	set -- $1
	IFS=_
	reads_name="reads_of_$*"
	case $reads_name in
	*[!A-Za-z0-9_]*) return 1 ;;
	esac
}

# reads_load
# Loads the answers that the current check has stored. Returns 1 if there are none.
# shellcheck disable=SC1090 # written by reads_keep
reads_load() { [ -s "${reads_file:-}" ] && { command . "$reads_file" || reads_known=; }; }

# reads_inherit
# Called by the engine before each check. Moves the stored answers into this shell, where all later checks find them.
reads_inherit() { ! reads_load || true >"$reads_file"; }

# reads_forget
# Drops all shared answers, and stops sharing for the rest of this check.
reads_forget()
{
	[ -z "${reads_file:-}" ] || echo reads_known= >"$reads_file"
	reads_file=
}

# reads_recall KEY
# Sets the variables that reads_keep has stored under that key in this request. Returns 1 if there are none.
reads_recall()
{
	local reads_name
	reads_name "$1" || return
	word_in "$reads_name" "$reads_known" || { reads_load && word_in "$reads_name" "$reads_known"; } || return
	"$reads_name" "$1"
}

# reads_keep KEY VARIABLE…
# Stores the variables for the later checks of this request. Does nothing where reads are not shared.
reads_keep()
{
	local REPLY reads_entry reads_name reads_variable
	reads_name "$1" || return 0
	reads_quote "$1"
	reads_entry="$reads_name() { [ \"\$1\" = $REPLY ] &&"
	shift
	for reads_variable; do
		eval "reads_quote \"\$$reads_variable\""
		reads_entry="$reads_entry $reads_variable=$REPLY"
	done
	# On a full disk, half an entry must not stay.
	printf '%s\n' "$reads_entry; }; reads_known=\"\$reads_known $reads_name\"" 2>/dev/null >>"$reads_file" ||
		reads_forget 2>/dev/null
}

# reads_get COMMAND…
# Sets $REPLY to the output of a command that only reads, and returns its status. Within a request it runs once. A
# failure is not kept, except Pacemaker's status 105 (no such object) and the status 1 of pidof (no process).
reads_get()
{
	local IFS=' ' reads_text reads_code
	if ! reads_recall "$*"; then
		reads_text=$([ -z "${CIB_file:-}" ] || export CIB_file; exec "$@")
		reads_code=$?
		case $reads_code,$1 in
		0,* | 105,* | 1,pidof) reads_keep "$*" reads_text reads_code ;;
		esac
	fi
	REPLY=$reads_text
	return "$reads_code"
}

# reads_once COMMAND…
# Like reads_get, but prints the output.
reads_once()
{
	local REPLY
	reads_get "$@"
	set -- $?
	[ -z "$REPLY" ] || printf '%s\n' "$REPLY"
	return "$1"
}

# reads_cibadmin ARG…
# Stands in for cibadmin while reads are shared.
reads_cibadmin()
{
	local reads_id
	case $#,${1:-},${2:-} in
	1,--query, | 3,--query,--scope | 3,--query,--xpath) ;;
	*) reads_run cibadmin "$@"; return ;;
	esac
	reads_id=${3:-}
	reads_id=${reads_id#"//primitive[@id='"}
	reads_id=${reads_id%"']"}
	case $reads_id in
	*[!A-Za-z0-9_.-]*) reads_id= ;;
	esac
	if [ -n "$reads_file" ] && [ -n "$reads_id" ] && [ "$3" = "//primitive[@id='$reads_id']" ]; then
		reads_primitive "$reads_id"
	elif [ "$*" = '--query --scope configuration' ]; then
		cib_read && printf '%s\n' "$cib_xml"
	else
		reads_once cibadmin "$@"
	fi
}

# reads_primitive ID
# Prints one resource's definition, cut out of the shared configuration. Returns 105 if there is none.
reads_primitive()
{
	local cib_xml
	cib_read || return
	awk -v id=" id=\"$1\"" '
		!from && $1 == "<primitive" && index($0, id) { from = index($0, "<"); whole = /\/>$/ }
		from { print substr($0, from); if (whole || $1 == "</primitive>") exit }
		END { exit from ? 0 : 105 }' <<-EOF
	$cib_xml
	EOF
}
