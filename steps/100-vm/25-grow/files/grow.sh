#!/bin/sh
# Written by bascule (vm/grow).
# Grows a raw disk, as a job of bascule-job: grow run DOMAIN FILE BYTES
set -eu
[ "$1" = run ] || exit 0
domain=$2 file=$3 wanted=$4 target=
export LC_ALL=C.UTF-8 LIBVIRT_DEFAULT_URI=qemu:///system
[ ! -d "${file%/*}/snapshot" ] || { echo "$domain has got a snapshot meanwhile"; exit 1; }

# GFS2 holds up the guest's writes while it allocates, so each call is short.
first=$(stat -L -c %s "$file")
at=$first shown=
while [ "$at" -lt "$wanted" ] && [ ! -e "$file.sparse" ]; do
	bytes=$((wanted - at < 16777216 ? wanted - at : 16777216))
	fallocate --keep-size --offset "$at" --length $bytes "$file"
	at=$((at + bytes))
	percent=$(((at - first) * 100 / (wanted - first)))
	[ "$shown" != $percent ] || continue
	shown=$percent
	echo $percent >"$JOB_PROGRESS"
	echo progress $((at - first)) $((wanted - first))
done

running=$(virsh list --name)
if printf '%s\n' "$running" | grep -qx "$domain"; then
	disks=$(virsh --quiet domblklist "$domain")
	target=$(printf '%s\n' "$disks" | while read -r one path; do
		[ "$(readlink -f -- "$path")" != "$(readlink -f "$file")" ] || echo "$one"
	done)
fi
if [ -n "$target" ]; then
	# blockresize would also shrink.
	capacity=$(virsh domblkinfo "$domain" "$target" | sed -n 's/^Capacity: *//p')
	[ "${capacity:?}" -ge "$wanted" ] || virsh --quiet blockresize "$domain" "$target" "${wanted}B"
elif [ -e "${file%/*}/$domain.state" ]; then
	echo "$domain has been saved meanwhile"
	exit 1
else
	truncate --size ">$wanted" "$file"
fi
sync "$file"
