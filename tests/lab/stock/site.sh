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
router=192.168.1.1

inside() { ip netns exec "$namespace" "$@"; }

# The last byte of a machine's address.
number() { case $1 in hv-?) echo "10${1#hv-}" ;; *) echo 100 ;; esac; }

# ---- the disks ----

# put MACHINE PATH [MODE]: standard input becomes that file on the machine's disk
put()
{
	cat >"$site/put"
	chmod "${3:-644}" "$site/put"
	printf '%s\n' "cd ${2%/*}" "rm ${2##*/}" "write $site/put ${2##*/}" |
		debugfs -w -f - "$site/$1.img?offset=1048576" >/dev/null 2>&1
	debugfs -R "cat $2" "$site/$1.img?offset=1048576" 2>/dev/null | cmp - "$site/put"
}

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

# put_host_keys MACHINE ADDRESS
put_host_keys()
{
	mkdir -p "$site/keys/etc/ssh"
	ssh-keygen -A -f "$site/keys" >/dev/null
	for key in "$site"/keys/etc/ssh/*_key; do
		put "$1" "${key#"$site/keys"}" 600 <"$key"
		put "$1" "${key#"$site/keys"}.pub" <"$key.pub"
		echo "$2 $(cat "$key.pub")" >>"$site/home/.ssh/known_hosts"
	done
	rm -r "$site/keys"
}

# The hypervisors share their machine ID, as after cloning a disk.
install_machine()
{
	cp --sparse=always "$2" "$site/$1.img"
	echo "$1" | put "$1" /etc/hostname
	printf '%s\n' '127.0.0.1	localhost' "127.0.1.1	$1.site.test	$1" \
		'::1	localhost ip6-localhost ip6-loopback' | put "$1" /etc/hosts
	interfaces "$1" | put "$1" /etc/network/interfaces
	echo "${1%-*}" | md5sum | cut -c 1-32 | put "$1" /etc/machine-id
	put "$1" /root/.ssh/authorized_keys <"$site/home/.ssh/id_ed25519.pub"
	qemu-img create -q -f qcow2 -F raw -b "$1.img" "$site/$1.qcow2"
	address=192.168.1.$(number "$1")
	printf '%s\n' "Host $1" "HostName $address" 'User root' >>"$site/home/.ssh/config"
	put_host_keys "$1" "$address"
}

site_install()
{
	site_down
	rm -rf "$site"
	mkdir -p "$site/home/.ssh"
	ssh-keygen -q -t ed25519 -N '' -f "$site/home/.ssh/id_ed25519"
	for machine in $machines; do install_machine "$machine" "$1"; done
}

# ---- the router ----

# daemon NAME COMMAND…
daemon()
{
	daemon_name=$1
	shift
	setsid "$@" </dev/null >>"$site/router.log" 2>&1 9>&- &
	echo $! >"$site/$daemon_name.pid"
}

# Each mirror gets an address of the router, from which a relay leads out of the namespace.
# Prints dnsmasq's options for their names.
relay_mirrors()
{
	last=1
	"$here/sources.sh" any |
		awk -F / '{ print $3 ($3 ~ /:/ ? "" : /https:/ ? ":443" : ":80") }' | sort -u |
	while IFS=: read -r host port; do
		last=$((last + 1))
		inside ip address add 192.168.1.$last/24 dev lan
		daemon "out-$last" socat "UNIX-LISTEN:$site/mirror-$last,fork,unlink-early" \
			"TCP:$host:$port"
		daemon "in-$last" ip netns exec "$namespace" socat \
			"TCP-LISTEN:$port,bind=192.168.1.$last,fork,reuseaddr" \
			"UNIX:$site/mirror-$last"
		echo "--address=/$host/192.168.1.$last"
	done
}

router_start()
{
	[ ! -e "/run/netns/$namespace" ] || return 0
	ip netns add "$namespace"
	inside ip link set lo up
	for wire in lan heartbeat storage; do
		inside ip link add $wire up address 52:54:00:00:00:01 type bridge
	done
	inside sysctl -q net.ipv6.conf.heartbeat.disable_ipv6=1 net.ipv6.conf.storage.disable_ipv6=1
	inside ip address add $router/24 dev lan
	daemon clock ip netns exec "$namespace" python3 "$here/clock.py" $router
	# shellcheck disable=SC2046 # a list of options
	daemon dnsmasq ip netns exec "$namespace" dnsmasq --keep-in-foreground --pid-file= \
		--conf-file=/dev/null --log-facility=- --user=root --leasefile-ro --interface=lan \
		--no-resolv --no-hosts --local=/#/ --address=/pool.ntp.org/$router \
		--domain=site.test --dhcp-range=192.168.1.150,192.168.1.199 \
		--dhcp-host=52:54:00:00:01:02,192.168.1.102 \
		--dhcp-range=::,constructor:lan,ra-only $(relay_mirrors)
}

site_advertise() { inside ip address replace 2001:db8::1/64 dev lan; }

# ---- the machines ----

# is_running NAME: whether the process in NAME.pid is still one of ours
is_running()
{
	[ -s "$site/$1.pid" ] &&
		grep -qszxF "STOCK_SITE=$site" "/proc/$(cat "$site/$1.pid")/environ"
}

end_process()
{
	! is_running "$1" || kill -KILL "$(cat "$site/$1.pid")"
	while is_running "$1"; do sleep 0.1; done
	rm -f "$site/$1.pid"
}

# Connects a machine's NICs, and prints QEMU's options for them.
plug()
{
	wires='lan lan heartbeat storage'
	[ "$1" != srv-clust ] || wires='lan storage'
	slot=0
	for wire in $wires; do
		slot=$((slot + 1))
		tap=$1-$slot
		inside test -e "/sys/class/net/$tap" || inside ip tuntap add "$tap" mode tap
		inside ip link set "$tap" master "$wire" up
		mac=52:54:00:00:0$slot:$(number "$1" | cut -c 2-)
		echo "-device pcie-root-port,id=slot$slot,chassis=$slot"
		echo "-netdev tap,id=nic$slot,ifname=$tap,script=no,downscript=no"
		echo "-device virtio-net-pci,bus=slot$slot,netdev=nic$slot,mac=$mac,romfile="
	done
}

# power_on MACHINE [OPTION…]. The chipset has Intel's TCO watchdog, and the UUID is the one that
# many real boards share.
power_on()
{
	name=$1
	shift
	! is_running "$name" || return 0
	# shellcheck disable=SC2046 # a list of options
	inside qemu-system-x86_64 -name "$name" -accel tcg,tb-size=512 -cpu qemu64,+svm,+npt \
		-m 2048 -machine q35 -global ICH9-LPC.noreboot=off -action watchdog=reset \
		-uuid 03000200-0400-0500-0006-000700080009 -nodefaults -display none -vga std \
		$(plug "$name") -device virtio-rng-pci -device virtio-scsi-pci \
		-drive "if=none,id=disk,file=$site/$name.qcow2,cache=unsafe" \
		-device scsi-hd,drive=disk -serial chardev:console \
		-chardev "file,id=console,append=on,path=$site/$name.console" \
		-qmp "unix:$site/$name.qmp,server=on,wait=off" -pidfile "$site/$name.pid" \
		-daemonize "$@" 9>&-
}

power_off()
{
	end_process "$1"
	ssh -F /dev/null -S "$site/$1.ssh" -O exit "$1" 2>/dev/null || :
}

site_power() { "power_$2" "$1"; }

site_up()
{
	router_start
	for machine in $machines; do power_on "$machine"; done
}

site_down()
{
	for machine in $machines; do power_off "$machine"; done
	for file in "$site"/*.pid; do end_process "$(basename "$file" .pid)"; done
	[ ! -e "/run/netns/$namespace" ] || ip netns delete "$namespace"
}

site_status()
{
	for machine in $machines; do
		if is_running "$machine"; then echo "$machine on tcg"; else echo "$machine off"; fi
	done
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
