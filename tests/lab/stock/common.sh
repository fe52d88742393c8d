# What site.sh and walk.sh share: QEMU machines in a network namespace, which is their router.
# They set $here, $site, $namespace, $machines, $memory and $lan (three bytes of an address), and
# define `number MACHINE`, `wires MACHINE`, and `leased`, which prints the machines on DHCP.
# shellcheck shell=sh disable=SC2154

router=$lan.1

inside() { ip netns exec "$namespace" "$@"; }

# mac MACHINE SLOT
mac() { printf '52:54:00:00:%02d:%02d\n' "$2" $(($(number "$1") % 100)); }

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

# copy_disk MACHINE IMAGE: the machine's disk, with its name
copy_disk()
{
	cp --sparse=always "$2" "$site/$1.img"
	qemu-img create -q -f qcow2 -F raw -b "$1.img" "$site/$1.qcow2"
	echo "$1" | put "$1" /etc/hostname
	printf '%s\n' '127.0.0.1	localhost' "127.0.1.1	$1.site.test	$1" \
		'::1	localhost ip6-localhost ip6-loopback' | put "$1" /etc/hosts
}

# put_host_keys MACHINE: also prints the public keys
put_host_keys()
{
	mkdir -p "$site/keys/etc/ssh"
	ssh-keygen -A -f "$site/keys" >/dev/null
	for key in "$site"/keys/etc/ssh/*_key; do
		put "$1" "${key#"$site/keys"}" 600 <"$key"
		put "$1" "${key#"$site/keys"}.pub" <"$key.pub"
		cat "$key.pub"
	done
	rm -r "$site/keys"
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
		inside ip address add "$lan.$last/24" dev lan
		daemon "out-$last" socat "UNIX-LISTEN:$site/mirror-$last,fork,unlink-early" \
			"TCP:$host:$port"
		daemon "in-$last" ip netns exec "$namespace" socat \
			"TCP-LISTEN:$port,bind=$lan.$last,fork,reuseaddr" \
			"UNIX:$site/mirror-$last"
		echo "--address=/$host/$lan.$last"
	done
}

reservations()
{
	for machine in $(leased); do
		echo "--dhcp-host=$(mac "$machine" 1),$lan.$(number "$machine")"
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
	inside ip address add "$router/24" dev lan
	daemon clock ip netns exec "$namespace" python3 "$here/clock.py" "$router"
	# shellcheck disable=SC2046 # a list of options
	daemon dnsmasq ip netns exec "$namespace" dnsmasq --keep-in-foreground --pid-file= \
		--conf-file=/dev/null --log-facility=- --user=root --leasefile-ro --interface=lan \
		--no-resolv --no-hosts --local=/#/ --address="/pool.ntp.org/$router" \
		--domain=site.test --dhcp-range="$lan.150,$lan.199" \
		--dhcp-range=::,constructor:lan,ra-only $(reservations) $(relay_mirrors)
}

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
	slot=0
	for wire in $(wires "$1"); do
		slot=$((slot + 1))
		tap=$1-$slot
		inside test -e "/sys/class/net/$tap" || inside ip tuntap add "$tap" mode tap
		inside ip link set "$tap" master "$wire" up
		mac=$(mac "$1" $slot)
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
		-m "$memory" -machine q35 -global ICH9-LPC.noreboot=off -action watchdog=reset \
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
