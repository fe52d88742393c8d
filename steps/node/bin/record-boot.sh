#!/bin/sh
# Written by bascule (service/agents).
# Records which disks a guest writes to. On Debian 13, its writes to GFS2 leave the modification time alone.
# Only the first record of a disk needs room on the LUN (docs/dev/node.md).
#
#	record-boot.sh started|stopped <DEFINITION
event=$1 began=$(date +%s)
umask 077

# libvirt indents the source of a backing file or a mirror more deeply.
writable_disks()
{
	awk -F "'" '
		/^    <disk / { file = ""; writable = /device=.disk/ }
		/^      <source file=/ { file = $2 }
		/^      <(readonly|transient)/ { writable = 0 }
		/^    <\/disk>/ && writable && file != "" { print file }' |
		sed "s/&lt;/</g; s/&gt;/>/g; s/&quot;/\"/g; s/&apos;/'/g; s/&amp;/\\&/g"
}

# LIST DISK. Adds a line that no disk matches, so that the guards of all releases refuse the list.
outdate() { grep -qsxF -- "- booted $2" "$1" || { printf '%s\n' "- booted $2" >>"$1" && sync "$1"; }; }

# DISK. A slow LUN may hold this program up, so what is younger than the start is left alone. The agent renames saved
# memory before it restores it, and a merge begins by deleting snapshot/ready.
start_judge()
{
	if [ -e "$state" ] && [ "$(stat -c %Y "$state")" -lt "$began" ]; then
		outdate "$state.disks" "- $1"
	fi
	[ -e "$folder/snapshot/$name.qcow2" ] && [ -e "$folder/snapshot/ready" ] || return 0
	if read -r _ taken _ <"$folder/snapshot/ready" && [ "$taken" -lt "$began" ]; then
		outdate "$folder/snapshot/ready" "$name"
	fi
}

# DISK
record()
{
	name=${1##*/} folder=${1%/*}
	[ -e "$folder/${folder##*/}.xml" ] || folder=${folder%/snapshot}
	state=$folder/${folder##*/}.state
	[ -e "${state%.*}.xml" ] || [ -d "$folder/.booted" ] || return 0
	[ "$event" != started ] || start_judge "$1"
	[ -d "$folder/.booted" ] || mkdir "$folder/.booted"
	touch "$folder/.booted/$name" && sync "$folder/.booted/$name" || return
	[ "$event" != stopped ] || sync "$1" # with lazytime, only this node knows its time so far
}

# libvirt waits until the definition has been read, so that comes before any access to the LUN.
disks=$(writable_disks)
printf '%s\n' "$disks" | while IFS= read -r disk; do
	[ -f "$disk" ] || continue
	record "$(readlink -f "$disk")" || logger -t bascule-vm "cannot record that a guest has $event on $disk"
done
