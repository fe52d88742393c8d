#!/bin/sh
# library.sh sh|ps1
# Prints the whole library of the steps, for tests that call its functions directly.
for file in "$(dirname "$0")"/../../steps/lib/*."$1"; do
	case ${file##*/} in
	job.* | ping.*) ;;
	*) cat "$file" && echo ;;
	esac
done
[ "$1" = sh ] || exit 0
# Its programs are variables, as in backends/file/catalog.c.
echo '# ---- programs'
for file in "$(dirname "$0")"/../../steps/lib/*.py "$(dirname "$0")"/../../steps/lib/*.awk \
	"$(dirname "$0")"/../../steps/node/python/folder.py; do
	name=${file##*/}
	[ "$name" = ping.py ] || printf "# shellcheck disable=all\n%s='%s'\n" "${name%.*}_${name#*.}" \
		"$(sed "s/'/'\\\\''/g" "$file")"
done
