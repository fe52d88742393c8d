#!/bin/sh
# Written by bascule (service/agents).
# Makes the folder of this file the node's program. The cluster may call the program at any moment, and the node may
# lose its power, so each change is one rename.
set -eu
umask 022
home=/usr/local/lib/bascule
libvirt_hooks=/etc/libvirt/hooks

# TARGET LINK. The agent ignores a hook with this ending.
link()
{
	[ "$(readlink "$2")" != "$1" ] || return 0
	mkdir -p "${2%/*}"
	ln -sfn "$1" "$2.bascule-new"
	mv -fT "$2.bascule-new" "$2"
}

# Renames the folder "new" to its digest, and sets $version to that name. A damaged folder may have the name already.
version_store()
{
	files=$(find new -type f ! -name FILES -printf '%P\n' | LC_ALL=C sort)
	echo "$files" >new/FILES
	version=$(cd new && xargs sha256sum <FILES | sha256sum | cut -c1-16)
	while [ -e "$version" ]; do
		version=$version+
	done
	chmod -R a+rX new
	find new -exec sync {} +
	mv -T new "$version"
	sync .
}

# AppArmor lets libvirtd run only a real file in its own folder. libvirtd looks for hooks when it starts or reloads.
libvirt_hook_install()
{
	if [ -x $libvirt_hooks/qemu.d/bascule ] && cmp -s current/hooks/libvirt.sh $libvirt_hooks/qemu.d/bascule; then
		return
	fi
	mkdir -p $libvirt_hooks/qemu.d
	install -m 755 current/hooks/libvirt.sh $libvirt_hooks/bascule-new
	sync $libvirt_hooks/bascule-new
	mv -f $libvirt_hooks/bascule-new $libvirt_hooks/qemu.d/bascule
	if ! systemctl reload libvirtd 2>/dev/null && systemctl --quiet is-active libvirtd; then
		echo "systemctl reload libvirtd has failed: see journalctl -u libvirtd" >&2
		rm $libvirt_hooks/qemu.d/bascule # so that the next check finds work
		return 1
	fi
}

# A job cleans up with the version that began it. The previous version stays for a call that is just starting.
versions_prune()
{
	set -- /run/bascule-job/*/
	[ ! -d "$1" ] || return 0
	for one in */FILES; do
		case ${one%/*} in
		current | "$version" | "$previous") ;;
		*) rm -rf "${one%/*}" ;;
		esac
	done
	rm -rf backup jobs # the program of releases without a level
}

version=$(basename "$(readlink -f "${0%/*}/..")")
cd $home
previous=$(readlink current) || previous=
[ "$version" != new ] || version_store
link "$version" $home/current
sync .
while read -r file path; do
	link "$home/current/$file" "$path"
done <current/LINKS
sed 's#.* ##; s#/[^/]*$##' current/LINKS | xargs sync
libvirt_hook_install
versions_prune
# Guests that have started under another program get what its hooks would have done. First, the VLANs of their trunks.
current/hooks/10-vlan.sh started
# A snapshot may fill its LUN before any job has set room aside.
for definition in /etc/bascule/vm/*.xml; do
	[ ! -e "$definition" ] || timeout 20 current/bin/job.sh spare "$(basename "$definition" .xml)" || break
done
# A running guest with a snapshot needs its window.
for status in /run/libvirt/qemu/*.xml; do
	grep -qs '/snapshot/' "$status" || continue
	domain=$(basename "$status" .xml)
	folder=$(current/bin/job.sh folder "$domain") || continue
	timeout 20 current/hooks/15-snapshot.sh started "$domain" "$folder" || :
done
