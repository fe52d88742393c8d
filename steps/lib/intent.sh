# The records of actions that have several steps, and what their jobs leave on the LUNs (docs/dev/intents.md).
# shellcheck shell=dash disable=SC2154,SC2034

# $intent_folder
# Has a file of one line for each key. libvirt's hook adds KEY.booted when that VM starts.
intent_folder=/var/lib/bascule/intents

# $intent_sessions
# Has a file for each key: the process of the command's SSH connection, and the uptime at its last script.
intent_sessions=/run/bascule/intents

# intent_write KEY LINE
# The sync is not awaited, so that a slow disk delays no shutdown. The other nodes have the record too.
intent_write()
{
	printf '%s\n' "$2" >"$intent_folder/$1.$$" && mv "$intent_folder/$1.$$" "$intent_folder/$1" || return
	sync "$intent_folder/$1" "$intent_folder" </dev/null >/dev/null 2>&1 &
}

# intent_attend KEY
# Notes that the command is alive. A script without an sshd among its ancestors has lost its connection.
intent_attend()
{
	local pid="$$" stat now
	while [ "$pid" -gt 1 ] && read -r stat <"/proc/$pid/stat" && [ "${stat#*' (sshd'}" = "$stat" ]; do
		stat=${stat##*') '? }
		pid=${stat%% *}
	done
	read -r now _ </proc/uptime
	[ "$pid" -le 1 ] || echo "$pid ${now%.*}" >"$intent_sessions/$1"
}

# intent_is_replaced KEY 'RUN SINCE'
# True if another run has written the record after the serial SINCE. Sets $intent_owner and $intent_command.
intent_is_replaced()
{
	local serial writer
	[ -s "$intent_folder/$1" ] || return
	IFS=$bascule_tab read -r _ serial _ _ _ _ _ _ intent_owner _ _ _ _ intent_command writer _ \
		<"$intent_folder/$1"
	[ "${writer% *}" != "${2% *}" ] && [ "$serial" -gt "${2#* }" ] 2>/dev/null
}

# intent_require 'KEY RUN SINCE'
# Before a job: ends the script of a command that was finished, given up or taken over, or is older than a shutdown.
intent_require()
{
	intent_is_replaced "${1%% *}" "${1#* }" || return 0
	bascule_mark ended "${1%% *}" "$intent_owner" "$intent_command"
	exit 75
}

# intent_keep LINE
# Stores the record, unless the node has a newer one, or one that has replaced it. A failure stops no action.
intent_keep()
{
	local key="${1%%"$bascule_tab"*}" serial="${1#*"$bascule_tab"}" stored=0
	serial=${serial%%"$bascule_tab"*}
	! intent_is_replaced "$key" "${1##*"$bascule_tab"}" || return 0
	[ -d "$intent_folder" ] || mkdir -p "$intent_folder"
	[ -d "$intent_sessions" ] || (umask 077 && mkdir -p "$intent_sessions")
	[ ! -s "$intent_folder/$key" ] || read -r _ stored _ <"$intent_folder/$key"
	! [ "$stored" -gt "$serial" ] 2>/dev/null || return 0
	intent_attend "$key"
	[ "$stored" != "$serial" ] || return 0
	[ ! -e "$intent_folder/$key.booted" ] || rm -f "$intent_folder/$key.booted"
	intent_write "$key" "$1" || :
}

# intents_each FUNCTION
# Calls it with each record's line, and with $key, $serial, $state, $step and $token.
intents_each()
{
	local file line key serial state step token
	for file in "$intent_folder"/*; do
		first_line "$file" || continue
		IFS=$bascule_tab read -r key serial state step _ token _ <<-EOF
		$line
		EOF
		[ "$key" != "${file##*/}" ] || "$1" "$line"
	done
}

# intent_settle LINE
# For intents_settle.
intent_settle()
{
	[ "$state $step" != 'open apply' ] ||
		intent_write "$key" "$key$bascule_tab$serial${bascule_tab}closed${1#*"$bascule_tab"open}"
}

# intents_settle
# After an apply of the whole file: closes the records that had only an apply left.
intents_settle() { intents_each intent_settle || :; }

# intent_is_attended KEY
# A command sends no script for up to two minutes, while a guest boots.
intent_is_attended()
{
	first_line "$intent_sessions/$1" && [ -e "/proc/${line% *}" ] || return
	now_hundredths
	[ $((hundredths / 100 - ${line#* })) -le 150 ]
}

# intent_tell LINE
# Prints the status rows of one record.
intent_tell()
{
	printf '@%s row\tintent\t%s\n' "$bascule_nonce" "$1"
	[ "$state" = open ] || return 0
	! intent_is_attended "$key" || row intent-sign "$key" "$serial" attended
	[ ! -e "$intent_folder/$key.booted" ] || row intent-sign "$key" "$serial" booted
	[ -d "/run/bascule-backup/$token" ] || return 0
	if [ ! -e "/run/bascule-backup/$token/result" ] && systemctl --quiet is-active "bascule-backup-$token"; then
		row intent-job "$token" running
	elif first_line "/run/bascule-backup/$token/result" && [ "${line%%"$bascule_tab"*}" = ok ]; then
		row intent-job "$token" ok
	fi
}

# leftovers_list [LUN…]
# Prints "receipt ID" for each job that has put its disks in place, and "leftover VM PATH ID" for each copy that no VM
# uses, with tabs. Looks in those folders, or else in all of $hypervisor_path. A failed read shows no leftover.
leftovers_list()
{
	local IFS=' ' lun path vm line
	[ $# -gt 0 ] || set -- "$hypervisor_path" "$hypervisor_path"-*
	for lun; do
		for path in "$lun"/*/.receipt "$lun"/*/restore.ready/.receipt; do
			first_line "$path" || continue
			path=${path%/*}
			[ "${path%.part}" = "$path" ] || continue
			printf 'receipt\t%s\n' "${line% *}"
			[ "${line#* } ${path%.ready}" = "copy $path" ] || continue
			if [ ! -e "/etc/bascule/vm/${path##*/}.xml" ] && file_is_absent "$path/.booted"; then
				printf 'leftover\t-\t%s\t%s\n' "$path" "${line% *}"
			fi
		done
		for path in "$lun"/*.clone.part "$lun"/*/restore.part; do
			[ -d "$path" ] || continue
			file_is_absent "${path%/*}/restore.unfinished" || continue # or that VM has no other disks
			if ! first_line "$path/.receipt"; then
				file_is_absent "$path/.receipt" || continue
				line=-
			fi
			vm=${path#"$lun"/}
			printf 'leftover\tvm-%s\t%s\t%s\n' "${vm%%[./]*}" "$path" "${line% *}"
		done
	done
}
