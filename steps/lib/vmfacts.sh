# The one reader of a VM's definition and of its running guest (docs/dev/vm-facts.md).
# shellcheck shell=dash disable=SC2154

# facts_cached NAME KEY PROGRAM ARG…
# Sets $facts to the output of a Python program, which runs only if the key, the program or its arguments have changed.
# With the exit code 3, the output is valid but is not cached. Returns 1 if the program fails.
facts_cached()
{
	local REPLY IFS=' ' cached_file="/run/bascule/facts/$1" cached_key='' cached_wanted cached_new
	cached_wanted=$*
	shift 2
	# shellcheck disable=SC1090 # written below
	[ -r "$cached_file" ] && command . "$cached_file" && [ "$cached_key" = "$cached_wanted" ] && return
	facts=$(python3 -IS -X utf8 -c "$@" </dev/null) || return $(($? != 3))
	[ -d "${cached_file%/*}" ] || mkdir "${cached_file%/*}" 2>/dev/null || return 0
	cached_new=$(mktemp "$cached_file.XXXXXX" 2>/dev/null) || return 0
	{
		reads_quote "$facts" && printf 'facts=%s\n' "$REPLY" &&
			reads_quote "$cached_wanted" && printf 'cached_key=%s\n' "$REPLY"
	} >"$cached_new" && mv -f "$cached_new" "$cached_file" || rm -f "$cached_new"
}

# vm_facts FILE…
# Sets $facts to the rows of these definitions or status files, or of stdin for "-". Returns 1 if one of them is
# missing or unreadable; its row says so.
vm_facts()
{
	local facts_key
	facts=
	[ $# -gt 0 ] || return 0
	if [ "$1" = - ]; then
		facts=$(python3 -IS -X utf8 -c "$vmfacts_py" -) || [ $? -eq 3 ]
	elif [ $# -eq 1 ] && [ ! -e "$1" ]; then
		facts=missing$bascule_tab$1
	else
		facts_key=$(set +f && exec stat -L -c '%n %d %i %s %.9Z' -- "$@" /run/libvirt/qemu/driver.pid \
			/var/lib/libvirt/qemu/snapshot/*/*.xml 2>/dev/null)
		facts_cached "${1##*/}.${#1}.$(($# > 1))" "$facts_key" "$vmfacts_py" "$@"
	fi || facts=$(printf 'unreadable\t%s\tpython3\n' "$@")
	case $bascule_newline$facts in
	*"${bascule_newline}missing$bascule_tab"* | *"${bascule_newline}unreadable$bascule_tab"*) return 1 ;;
	esac
}

# vm_facts_on NODE FILE…
# Sets $facts to the rows of these files and of all guests on a node. Returns non-zero if the node does not answer.
# shellcheck disable=SC2016 # for the other node
vm_facts_on()
{
	local said facts_node="$1"
	shift
	if [ "$facts_node" = "$node_name" ]; then
		vm_facts "$@" /run/libvirt/qemu/*.xml
		return 0
	fi
	node_ask "$facts_node" 'timeout 60 python3 -IS -X utf8 -c "$@" /run/libvirt/qemu/*.xml || [ $? -eq 3 ]' \
		"$vmfacts_py" "$@" && facts=$said
}

# vm_fact KIND…
# Sets $REPLY to the last field of each such row of $facts, separated by commas. Returns 1 if there is none.
vm_fact()
{
	local - IFS="$bascule_newline" fact_row fact_kind
	set -f
	REPLY=
	for fact_row in $facts; do
		for fact_kind; do
			case $fact_row in
			"$fact_kind$bascule_tab"*) REPLY=$REPLY${REPLY:+, }${fact_row##*"$bascule_tab"} ;;
			esac
		done
	done
	[ -n "$REPLY" ]
}

# vm_fact_of FILE KIND…
# Calls vm_facts and vm_fact, and keeps $facts.
vm_fact_of()
{
	local facts
	vm_facts "$1"
	shift
	vm_fact "$@"
}

# $vm_needs_awk
# A function for an awk program that reads $facts. need() gives the word of vm_needs for the current row, or "".
# shellcheck disable=SC2016 # for awk
vm_needs_awk='
	function need(    word) {
		if ($1 != "needs" || $3 ~ /^(data|network|nic)$/) return ""
		if ($3 == "machine" && ($4 == "pc-i440fx-7.2" || $4 ~ /[^A-Za-z0-9._-]/)) return ""
		word = $3 ":" $4
		gsub(/\047/, "\"", word)
		return word
	}
	'

# guest_hazards DEFINITION
# Compares that definition in $facts with its running guest. Prints rows with tabs: "overlay FILE" for each overlay on
# one of its disks, "blocker WHAT", and "needs PATH NAME" for what the destination of a migration must have as well.
guest_hazards() { printf '%s\n' "$facts" | definition=$1 awk -F '\t' -v OFS='\t' "$hazards_awk"; }
