#!/bin/sh
# Written by bascule (service/agents).
# Brings this node's copies of the VMs' definitions up to date after it was away. vm/copy publishes each definition as
# FOLDER/applied.definition. A node takes each version once, so that it never overwrites a later change to its copy.
#
#	bascule-catch-up vm DOMAIN [FOLDER]   before a VM starts here; fails if its definition cannot be copied
#	bascule-catch-up lun NAME             waits for the LUN's mount, does the same for all its VMs, and tunes it
set -u
umask 077
copies=/etc/bascule/vm

# RESOURCE
mount_point() { crm_resource --resource "$1" --get-parameter directory 2>/dev/null; }

# A VM that migrates here needs them too.
vlans_make() { /usr/local/lib/bascule/vm.d/10-vlan make "$copies"/*.xml; }

# DOMAIN FOLDER
take()
{
	published=$2/applied.definition own=$copies/$1.xml
	[ -e "$published" ] || return 0
	[ ! -e "$own" ] || ! cmp -s "$published" "$own.taken" || return 0
	mkdir -p $copies && cp "$published" "$own.$$" && cp "$own.$$" "$own.taken.$$" && sync "$own.$$" &&
		mv -f "$own.$$" "$own" && sync $copies && mv -f "$own.taken.$$" "$own.taken" &&
		logger -t bascule-vm "$1: took its new definition from $2" && return
	rm -f "$own.$$" "$own.taken.$$"
	cmp -s "$published" "$own"
}

# DOMAIN FOLDER. A VM that is new to this node is found through the LUN that it starts after.
vm_take()
{
	[ ! -e "$2/$1.xml" ] || { take "$1" "$2"; return; }
	for resource in $(cibadmin --query --xpath "//rsc_order[@then='vm-$1']" 2>/dev/null |
		sed -n 's/.* first="\(fs-[^"]*\)-clone".*/\1/p'); do
		take "$1" "$(mount_point "$resource")/$1" || return
	done
}

# NAME
lun_take()
{
	vlans_make
	point=$(mount_point "fs-$1") && [ -n "$point" ] || return 0
	until mountpoint -q "$point"; do
		[ -d "/run/bascule/lun-$1" ] || return 0
		sleep 2
	done
	for folder in "$point"/*; do
		case ${folder##*/} in *.*) continue ;; esac # left by a move or a clone
		take "${folder##*/}" "$folder"
	done
	for own in "$copies"/*.xml; do
		name=$(basename "$own" .xml)
		[ ! -e "$point/$name/$name.xml" ] && [ "$(bascule-job folder "$name")" = "$point/$name" ] || continue
		cibadmin --query --xpath "//primitive[@id='vm-$name']" >/dev/null 2>&1
		[ $? -ne 105 ] || rm -f "$own" "$own.taken" # the VM was removed
	done
	vlans_make
	/usr/local/lib/bascule/current/bin/lazytime.sh set "$point" || :
}

case ${1:-},${2:-} in
vm,?*) vm_take "$2" "${3:-}" ;;
lun,?*) lun_take "$2" ;;
*) echo 'usage: bascule-catch-up vm DOMAIN [FOLDER] | lun NAME' >&2 && exit 2 ;;
esac
