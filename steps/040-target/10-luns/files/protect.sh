#!/bin/sh
# Written by bascule (target/luns).
# LIO's asynchronous I/O flushes a write only if the LUN's file has the attribute S, which a copy loses. This program
# runs before the target starts. It restores the attribute, or else has the LUN served synchronously.
#
#	bascule-protect-lun boot STORE
#	bascule-protect-lun possible|test|set FILE
saved=/etc/rtslib-fb-target/saveconfig.json

# FILE. Older kernels ignore the attribute here, and initiators may write single sectors of 512 bytes.
is_possible()
{
	read -r kernel </proc/sys/kernel/osrelease && [ "${kernel%%.*}" -ge 6 ] || return
	command -v chattr >/dev/null || return
	# shellcheck disable=SC2046 # two words
	set -- $(findmnt -nrf -d backward -o FSTYPE,MAJ:MIN -T "$1")
	[ "${1:-}" = ext4 ] || [ "${1:-}" = xfs ] || return
	disk=/sys/dev/block/$2
	[ ! -e "$disk/partition" ] || disk=$disk/..
	read -r sector <"$disk/queue/logical_block_size" && [ "$sector" = 512 ]
} 2>/dev/null

# FILE
is_protected()
{
	is_possible "$1" || return
	attributes=$(lsattr "$1")
	case ${attributes%% *} in *S*) ;; *) return 1 ;; esac
}

# FILE
protect() { is_possible "$1" && chattr +S "$1" && sync "$1" && is_protected "$1"; }

# STORE. If this fails, the target does not start.
boot()
{
	grep -qs '"aio": *true' $saved || return 0
	umask 077
	python3 - $saved "$0" "$1" <<'END'
import json, os, subprocess, sys
path, program, name = sys.argv[1:]
with open(path) as file:
    saved = json.load(file)
for store in saved["storage_objects"]:
    if store["name"] == name and store.get("aio") and subprocess.call([program, "set", store["dev"]]):
        print(f"{store['dev']} cannot be protected, so {name} is served synchronously")
        store["aio"] = False
        with open(path + ".new", "w") as file:
            print(json.dumps(saved, indent=2, sort_keys=True), file=file, flush=True)
            os.fsync(file)
        os.replace(path + ".new", path)
END
}

file=${2:-}
[ ! -L "$file" ] || file=$(readlink -f "$file")
case ${1:-},$file in
boot,?*) boot "$2" ;;
possible,?*) is_possible "$file" ;;
test,?*) is_protected "$file" ;;
set,?*) protect "$file" ;;
*) echo 'usage: bascule-protect-lun boot STORE | possible FILE | test FILE | set FILE' >&2 && exit 2 ;;
esac
