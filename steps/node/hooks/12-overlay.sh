#!/bin/sh
# Written by bascule (service/agents).
# A hook of ocf:bascule:vm. After a snapshot with virsh, a guest writes to an overlay that its definition lacks. A boot
# would change the disk under that overlay and ruin the newer data, so the start fails (docs/repair.md).
[ "$1" = pre-start ] || exit 0
definition=/etc/bascule/vm/$2.xml
[ -e "$definition" ] || exit 0

# True if no file beside a drive is a qcow2 image. Then a failover need not wait for Python.
is_plain()
{
	drives=$(grep -Eo "[[:space:]]file=('[^']*'|\"[^\"]*\")" "$definition")
	[ $? -le 1 ] || return
	while IFS= read -r drive; do
		drive=${drive#*=?}
		drive=${drive%?}
		case $drive in '' | *.iso) continue ;; *'&'*) return 1 ;; esac
		[ ! -L "$drive" ] || return
		for file in "${drive%/*}"/* "${drive%/*}"/.[!.]* "${drive%/*}"/snapshot/*; do
			case $file in *.part | *.raw | *.iso | *.state | *.scratch) continue ;; esac
			[ "$file" = "$drive" ] || [ ! -f "$file" ] || set -- "$@" "$file"
		done
	done <<-EOF
	$drives
	EOF
	starts=$(head -qc 3 -- /dev/null "$@" 2>/dev/null) && [ "${starts#*QFI}" = "$starts" ]
}

is_plain || exec python3 -B -X utf8 /usr/local/lib/bascule/current/python/bootguard.py "$definition"
