#!/bin/sh
# Installs or removes the data folders, and no file that somebody else has put there.
#
#	data.sh install|uninstall SOURCE DESTINATION FOLDER…
#
# DESTINATION/installed-files lists what is bascule's. $INSTALL is the program that copies.
set -eu
export LC_ALL=C
action=$1 from=$2 to=$3
shift 3
list=$to/installed-files

# The model of Windows is for tests, and etc/systemd has its own rules.
files_new()
{
	(cd "$from" && find -H "$@" -type f ! -name '*~' ! -name '.*' ! -path '*/__pycache__/*' \
		! -path 'lab/winmodel/*' ! -path 'etc/systemd/*') | sort
}

files_old()
{
	if [ -e "$list" ]; then
		cat "$list"
	elif [ -d "$to/steps" ]; then
		awk '!/^#/ { for (i = 2; i <= NF; i++) print $1 "/" $i }' "$from/packaging/unlisted-files.txt"
	fi
}

# Reads their names. A folder goes with its last file, since an empty one would count as a broken step.
files_remove()
{
	while IFS= read -r file; do
		case /$file/ in // | *//* | */../*) continue ;; esac
		[ -f "$to/$file" ] || continue
		rm -f "$to/$file"
		(cd "$to" && rmdir -p "${file%/*}" 2>/dev/null) || :
	done
}

files_copy()
{
	while IFS= read -r file; do
		mode=644
		[ ! -x "$from/$file" ] || mode=755
		[ -d "$to/${file%/*}" ] || ${INSTALL:-install} -d "$to/${file%/*}"
		${INSTALL:-install} -m $mode "$from/$file" "$to/$file"
	done
}

list_write() { sort -u | sed '/^$/d' >"$list.new" && chmod 644 "$list.new" && mv -f "$list.new" "$list"; }

new=$(files_new "$@")
[ -n "$new" ] || exit 1
old=$(files_old)
if [ "$action" = uninstall ]; then
	printf '%s\n' "$old" | files_remove
	rm -f "$list"
	rmdir "$to" 2>/dev/null || :
	exit
fi
${INSTALL:-install} -d "$to"
# The new names come first, so that an interrupted installation leaves no file unlisted.
printf '%s\n' "$old" "$new" | list_write
printf '%s\n' "$new" | { grep -vxFf - "$list" || [ $? -eq 1 ]; } | files_remove
printf '%s\n' "$new" | files_copy
printf '%s\n' "$new" | list_write
