#!/bin/sh
# A site for walking through the wizard by hand: freshly installed servers without any key, and a
# NAS. docs/dev/lab.md describes it. Needs root.
#
#	walk.sh image			builds the servers' disk, a cloud image and an ISO, once
#	walk.sh new [SETTING=VALUE…]	discards the site, and installs a new one
#	walk.sh on [MACHINE…]		switches the site on, and waits for SSH
#	walk.sh off MACHINE		cuts its power
#	walk.sh in COMMAND…		runs a command on the admin host
#	walk.sh block MACHINE | unblock	drops new SSH connections to that machine, or no longer
#	walk.sh status | down
set -eu
PATH=$PATH:/usr/sbin
here=$(cd "$(dirname "$0")" && pwd)
images=${XDG_CACHE_HOME:-$HOME/.cache}/bascule/stock
image=$images/walk/base.img
export STOCK_SITE="${STOCK_SITE:-$images/site-walk}"
site=$STOCK_SITE
namespace=bascule-stock-${site##*/}

# The settings. `first` is the last byte of the first machine's address.
machines='kvm-a kvm-b' lan=172.20.5 first=11 san=172.20.7 sudo=no memory=3072
if [ "${1:-}" != new ] && [ -e "$site/settings" ]; then
	# shellcheck source=/dev/null
	. "$site/settings"
fi
# shellcheck source=tests/lab/stock/common.sh
. "$here/common.sh"

number() { echo "$machines" | tr ' ' '\n' | awk -v name="$1" -v n="$first" '$0 == name { print n + NR - 1 }'; }

wires() { echo lan heartbeat storage; }

leased() { echo "$machines"; }

# ---- the disks ----

site_image()
{
	[ -s "$image" ] || "$here/image.sh" 13 "$image" "$here/accounts.sh"
	[ ! -d "$images/walk/guests" ] || return 0
	rm -rf "$images/walk/guests.new"
	mkdir -p "$images/walk/guests.new" "$images/../soak"
	python3 -B "$here/../../soak/importdisks.py" "$images/walk/guests.new"
	mv "$images/walk/guests.new" "$images/walk/guests"
}

# Without a root password, the installer gives its user sudo.
install_machine()
{
	copy_disk "$1" "$image"
	printf '%s\n' 'source /etc/network/interfaces.d/*' '' 'auto lo' 'iface lo inet loopback' '' \
		'# The primary network interface' 'allow-hotplug enp1s0' 'iface enp1s0 inet dhcp' \
		'# This is an autoconfigured IPv6 interface' 'iface enp1s0 inet6 auto' |
		put "$1" /etc/network/interfaces
	tr -d - </proc/sys/kernel/random/uuid | put "$1" /etc/machine-id 444
	put_host_keys "$1" >"$site/$1.keys"
	[ "$sudo" = yes ] || return 0
	printf '%s\n' '#!/bin/sh -e' 'dpkg -i /var/cache/sudo.deb' 'usermod -aG sudo ops' 'passwd -l root' \
		'rm /etc/rc.local' | put "$1" /etc/rc.local 755
}

site_new()
{
	site_image
	settings=
	for setting; do
		case $setting in
		*\'*) ;;
		machines=* | lan=* | first=* | san=* | sudo=* | memory=*)
			settings="$settings ${setting%%=*}='${setting#*=}'"
			continue
			;;
		esac
		echo "walk.sh: '$setting' is no setting" >&2
		exit 2
	done
	eval "$settings"
	site_down
	rm -rf "$site"
	mkdir -p "$site/home"
	echo "$settings" >"$site/settings"
	cp -R "$images/walk/guests" "$site/home/images"
	for machine in $machines; do install_machine "$machine"; done
}

# ---- the NAS ----

# nas PORTAL ARG…: each portal has a tgtd of its own, and goes by the last byte of its address
nas()
{
	portal=$1
	shift
	TGT_IPC_SOCKET=$site/tgt tgtadm -C "$portal" --lld iscsi "$@"
}

# wait_for SECONDS COMMAND…
wait_for()
{
	end=$(($(date +%s) + $1))
	shift
	until "$@" >/dev/null 2>&1; do
		[ "$(date +%s)" -lt $end ] || { echo "walk.sh: timed out: $*" >&2 && return 1; }
		sleep 1
	done
}

# portal_start PORTAL
portal_start()
{
	inside ip address replace "$san.$1/24" dev storage
	daemon "nas-$1" env TGT_IPC_SOCKET="$site/tgt" ip netns exec "$namespace" \
		tgtd -f -C "$1" --iscsi "portal=$san.$1:3260"
	wait_for 30 nas "$1" --op show --mode sys
	nas "$1" --op new --mode account --user atlas --password Chap.Secret.2027
}

# target PORTAL ID IQN INITIATORS SIZE…: the ID is part of each WWID, so no two targets share one
target()
{
	at=$1 id=$2 lun=0
	nas "$at" --op new --mode target --tid "$id" --targetname "$3"
	nas "$at" --op bind --mode account --tid "$id" --user atlas
	for initiator in $4; do
		nas "$at" --op bind --mode target --tid "$id" --initiator-address "$initiator"
	done
	shift 4
	for size; do
		lun=$((lun + 1))
		truncate -s "$size" "$site/lun-$id-$lun"
		nas "$at" --op new --mode logicalunit --tid "$id" --lun $lun -b "$site/lun-$id-$lun"
	done
}

# The portals answer on the storage network and to the admin host, but not through the router. The admin host comes
# from the first portal's address.
nas_start()
{
	! is_running nas-20 || return 0
	inside sysctl -q net.ipv4.conf.all.arp_ignore=1
	inside nft -f - <<-EOF
	table ip site {
		chain input { type filter hook input priority 0; iifname lan ip daddr $san.0/24 drop; }
		chain output { type filter hook output priority 0; }
	}
	EOF
	[ -e "$site/lun-1-3" ] || mke2fs -q -t ext4 -L backup "$site/lun-1-3" 2G >/dev/null
	for at in 20 30 31; do portal_start $at; done
	target 20 1 iqn.2004-04.com.qnap:store ALL 12G 1G 2G
	target 20 2 iqn.2004-04.com.qnap:more ALL 4G
	target 30 3 iqn.2005-10.org.freenas.ctl:witness "$san.20 $san.$first $san.$((first + 2))" 1G
	target 31 4 iqn.2005-10.org.freenas.ctl:witness ALL 1G
}

# ---- the running site ----

has_ssh() { inside ssh-keyscan -T 20 -t ed25519 "$lan.$(number "$1")" 2>/dev/null | grep -q ed25519; }

site_on()
{
	[ -e "$site/settings" ] || { echo "walk.sh: there is no site yet: run 'walk.sh new'" >&2 && exit 2; }
	# shellcheck disable=SC2086 # a list
	[ $# -gt 0 ] || set -- $machines
	router_start
	nas_start
	for machine; do
		power_on "$machine" -kernel "$image.kernel" -initrd "$image.initrd" \
			-append "$(cat "$image.options")"
	done
	for machine; do
		wait_for 900 has_ssh "$machine"
		echo "$machine $lan.$(number "$machine") $(grep ed25519 "$site/$machine.keys" | ssh-keygen -lf -)"
	done
}

site_off() { power_off "$1"; }

site_block() { inside nft add rule ip site output ip daddr "$lan.$(number "$1")" tcp dport 22 tcp flags syn drop; }

site_unblock() { inside nft flush chain ip site output; }

# OpenSSH ignores $HOME, so the admin host's folder covers /root.
site_in()
{
	# shellcheck disable=SC2016 # for the inner shell
	exec env -u STOCK_SITE -u SSH_AUTH_SOCK -u XDG_CACHE_HOME -u XDG_CONFIG_HOME -u XDG_STATE_HOME HOME=/root \
		ip netns exec "$namespace" sh -c 'mount --bind "$0" /root && cd /root && exec "$@"' "$site/home" "$@"
}

verb=${1:?a command: see the top of this file}
shift
"site_$verb" "$@"
