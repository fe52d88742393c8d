#!/bin/sh
# The site of the case `stock`: three QEMU machines in a network namespace. The namespace is their
# router and the admin host. It offers DHCP, DNS, the time and this host's Debian mirrors.
# Everything is kept in the folder $STOCK_SITE. Needs root.
#
#	site.sh install IMAGE	makes the machines' disks and the admin host's home folder
#	site.sh up | down | status | power NODE on|off | ssh NODE [COMMAND]
#	site.sh keep NAME	saves the running machines; `resume NAME` goes on from there
#	site.sh admin COMMAND…	runs a command on the admin host
#	site.sh advertise	the router begins to offer IPv6 addresses
set -eu
PATH=$PATH:/usr/sbin
here=$(cd "$(dirname "$0")" && pwd)
site=${STOCK_SITE:?}
namespace=bascule-stock-${site##*/}
machines='srv-clust hv-1 hv-2'
lan=192.168.1
memory=2048
# shellcheck source=tests/lab/stock/common.sh
. "$here/common.sh"

# The last byte of a machine's address.
number() { case $1 in hv-?) echo "10${1#hv-}" ;; *) echo 100 ;; esac; }

wires() { if [ "$1" = srv-clust ]; then echo lan storage; else echo lan lan heartbeat storage; fi; }

leased() { echo hv-2; }

# ---- the disks ----

interfaces()
{
	printf '%s\n' 'source /etc/network/interfaces.d/*' 'auto lo' 'iface lo inet loopback' \
		'allow-hotplug enp1s0'
	if [ "$1" = hv-2 ]; then
		echo 'iface enp1s0 inet dhcp'
	else
		echo 'iface enp1s0 inet static'
		printf '\t%s\n' "address 192.168.1.$(number "$1")/24" "gateway $router" \
			"dns-nameservers $router" 'dns-search site.test'
	fi
}

# The hypervisors share their machine ID, as after cloning a disk.
install_machine()
{
	copy_disk "$1" "$2"
	interfaces "$1" | put "$1" /etc/network/interfaces
	echo "${1%-*}" | md5sum | cut -c 1-32 | put "$1" /etc/machine-id
	put "$1" /root/.ssh/authorized_keys <"$site/home/.ssh/id_ed25519.pub"
	address=192.168.1.$(number "$1")
	printf '%s\n' "Host $1" "HostName $address" 'User root' >>"$site/home/.ssh/config"
	put_host_keys "$1" | sed "s/^/$address /" >>"$site/home/.ssh/known_hosts"
}

site_install()
{
	site_down
	rm -rf "$site"
	mkdir -p "$site/home/.ssh"
	ssh-keygen -q -t ed25519 -N '' -f "$site/home/.ssh/id_ed25519"
	for machine in $machines; do install_machine "$machine" "$1"; done
}

# ---- the running site ----

site_advertise() { inside ip address replace 2001:db8::1/64 dev lan; }

site_power() { "power_$2" "$1"; }

site_up()
{
	router_start
	for machine in $machines; do power_on "$machine"; done
}

# The logins share a connection, because each new one costs an emulated machine seconds.
site_ssh()
{
	exec ip netns exec "$namespace" ssh -F "$site/home/.ssh/config" -o BatchMode=yes \
		-o "UserKnownHostsFile=$site/home/.ssh/known_hosts" \
		-o ConnectTimeout=60 -o ServerAliveInterval=10 -o ServerAliveCountMax=6 \
		-o ControlMaster=auto -o ControlPersist=600 -S "$site/$1.ssh" \
		-i "$site/home/.ssh/id_ed25519" -o SetEnv=LC_ALL=C.UTF-8 "$@"
}

site_admin() { HOME=$site/home exec ip netns exec "$namespace" "$@"; }

# ---- checkpoints ----

monitors() { for machine in $machines; do "$here/monitor.py" "$site/$machine.qmp" "$1"; done; }

# The machines' clocks have stood still.
go_on()
{
	monitors cont
	for machine in $machines; do
		(site_ssh "$machine" true)
		(site_ssh "$machine" "date -s @$(date +%s.%N)") >/dev/null
	done
}

site_keep()
{
	monitors stop
	monitors "savevm $1"
	go_on
}

site_resume()
{
	site_down
	router_start
	for machine in $machines; do power_on "$machine" -S -loadvm "$1"; done
	go_on
}

verb=$1
shift
"site_$verb" "$@"
