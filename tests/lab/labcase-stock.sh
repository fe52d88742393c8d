# A case of labcase.sh, on Debian as its installer leaves it (stock/site.sh). bascule runs as for
# real machines, and the case itself only reads on them. Needs root.
# FROM=PHASE begins at that phase, with the machines that an earlier run saved before it.
# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC2317

stock_phases='packages build live power quorum kernel outage advertisement'
stock_machines='srv-clust hv-1 hv-2'

stock_image()
{
	stock_disk=$images/bascule/stock/$stock_debian/base.img
	[ -s "$stock_disk" ] && [ "${FRESH:-}" != 1 ] ||
		"$top_srcdir/tests/lab/stock/image.sh" "$stock_debian" "$stock_disk" || return
	for stock_guest in "$images"/bascule/lab/guest-*/initrd; do
		[ -s "$stock_guest" ] ||
			"$top_srcdir/lab/guest/build.sh" "$images/bascule/lab/guest-stock"
	done
}

# What the admin host knows belongs to a checkpoint too.
stock_keep()
{
	lab keep "$1" && tar -C "$STOCK_SITE" -cf "$STOCK_SITE/$1.tar" home
}

stock_resume()
{
	rm -rf "${STOCK_SITE:?}/home" && tar -C "$STOCK_SITE" -xf "$STOCK_SITE/$1.tar" &&
		lab resume "$1"
}

stock_each()
{
	for machine in $stock_machines; do on "$machine" "$1" | sed "s/^/$machine: /"; done
}

stock_booted() { on "$1" 'systemctl is-system-running' | grep -qx 'running\|degraded'; }

# stock_sound MACHINE…: since their boot, no unit has failed or has waited for a time-out
stock_sound()
{
	for machine; do
		wants "$machine has booted" 900 stock_booted "$machine"
		on "$machine" 'systemctl --failed --no-legend --plain || echo no answer' >"$tmp/out"
		none "no unit has failed on $machine" "$tmp/out"
		on "$machine" 'journalctl -b -o cat _PID=1' >"$tmp/journal"
		says "$machine has logged its boot" 'Startup finished' "$tmp/journal"
		grep -i 'timed out\|result .timeout' "$tmp/journal" >"$tmp/out"
		none "no unit has timed out on $machine" "$tmp/out"
		sed -n 's/^Startup finished/# &/p' "$tmp/journal"
	done
}

stock_bare()
{
	did 'there is an image' stock_image
	did 'the machines are installed' lab install "$stock_disk"
	lab_secrets "$stock_secrets"
	echo 'chap.nas = Practice.2026' >>"$stock_secrets"
	did 'they are switched on' lab up
	# shellcheck disable=SC2086 # a list
	stock_sound $stock_machines
	stock_each 'echo $(cat /etc/debian_version /proc/sys/kernel/osrelease)' | sed 's/^/# /'
	is 'GRUB has booted them' "$(stock_each 'cat /proc/cmdline' | grep -c BOOT_IMAGE)" 3
	is 'they have no role and no masked unit' "$(stock_each '
		command -v corosync virsh iscsiadm targetcli samba chronyd
		find /etc/systemd/system -lname /dev/null')" ''
	is 'their boards have one UUID' \
		"$(stock_each 'cat /sys/class/dmi/id/product_uuid' | grep -c ' 03000200-')" 3
	is 'the watchdog is a TCO' \
		"$(on hv-1 'cat /sys/class/watchdog/watchdog0/identity')" iTCO_wdt
	is 'hv-2 has a lease' "$(on hv-2 'ip -4 -o address show dynamic' | grep -c 192.168.1.102)" 1
}

stock_packages()
{
	# shellcheck disable=SC2086 # a list
	did 'new proposes a file' lab admin "$BASCULE" new $stock_machines --yes --to="$file"
	sed 's/^/# /' "$tmp/out" "$file"
	is 'it has found the three networks' "$(grep -c '^\[network' "$file")" 3
	says 'it allows for the slow watchdog' 'msgwait = 60' "$file"
	printf '%s\n' '' '[vm seven]' 'lun = vm' 'address = 192.168.1.222' 'memory = 64 MiB' \
		>>"$file"
	did 'apply installs the packages' cluster apply --yes --through=machines
	sed 's/^/# /' "$tmp/out"
	said 'it notices the cloned disks' 'hv-1 and hv-2 have the same machine ID'
}

stock_build()
{
	did 'apply builds the cluster' cluster apply --yes
	sed 's/^/# /' "$tmp/out"
	wants 'the cluster is whole' 900 whole
	did 'a check finds nothing to do' cluster check
	# shellcheck disable=SC2086 # a list
	stock_sound $stock_machines
	stock_no_traps
}

stock_no_traps()
{
	is 'no machine can sleep' "$(stock_each 'for how in Suspend Hibernate; do
		busctl call org.freedesktop.login1 /org/freedesktop/login1 \
			org.freedesktop.login1.Manager Can$how; done' | grep -c '"n[ao]"')" 6
	for node in hv-1 hv-2; do
		is "SBD feeds the TCO of $node" "$(on $node 'cd /sys/class/watchdog &&
			cat */identity */state' | xargs)" 'iTCO_wdt active'
		is "an oops takes $node out" "$(on $node 'cat /proc/sys/kernel/panic_on_oops')" 1
		did "sssd on $node has read the setting for sudo rules" on $node \
			'systemctl -q is-active sssd &&
			grep -qa sudo_provider /var/lib/sss/db/config.ldb'
	done
}

stock_live()
{
	case_live
	is 'it has changed nodes' "$(runs_on)" "$peer "
}

stock_power()
{
	lab power "$at" off
	tell "the power of $at is cut"
	wants "the guest runs on $peer" 900 moved_to "$peer"
	counts 'it counts there'
	lab power "$at" on
	wants "$at is back" 900 whole
	stock_sound "$at"
}

stock_quorum() { case_quorum_move; }

stock_kernels() { for node in hv-1 hv-2; do on $node 'uname -r'; done | sort -u; }

stock_kernel()
{
	old_kernel=$(stock_kernels)
	did 'update ends with 0' cluster update --yes
	sed 's/^/# /' "$tmp/out"
	new_kernel=$(stock_kernels)
	is "both nodes have gone from $old_kernel to one newer kernel" \
		"$(dpkg --compare-versions "$new_kernel" gt "$old_kernel" && echo so)" so
	guest_never_restarted
	is 'nobody was fenced' "$(fenced)" "$first_fenced"
	stock_sound hv-1 hv-2
}

# The storage server comes later than any time-out of a unit would allow.
stock_outage()
{
	for machine in $stock_machines; do lab power "$machine" off; done
	tell 'the site has lost its power'
	for node in hv-1 hv-2; do lab power $node on; done
	for node in hv-1 hv-2; do wants "$node answers" 900 on $node true; done
	is_late() { [ "$(on hv-1 'cut -d. -f1 /proc/uptime')" -gt "${AWAY:-360}" ]; }
	wants 'the nodes have waited for their storage' $((${AWAY:-360} + 300)) is_late
	cluster status >"$tmp/out" 2>&1
	sed 's/^/# /' "$tmp/out"
	grep -m 1 '^[A-Z]*:' "$tmp/out" >"$tmp/first"
	says 'status begins with the cause' 'srv-clust, the storage server, does not' "$tmp/first"
	lab power srv-clust on
	tell 'the storage server is on'
	wants 'the cluster comes back by itself' 900 whole
	counts 'the guest counts again'
	# shellcheck disable=SC2086 # a list
	stock_sound $stock_machines
	wants 'status ends with 0' 600 stock_quiet status
	did 'a check finds nothing to do' cluster check
}

stock_quiet() { cluster "$1" >"$tmp/out" 2>&1; }

stock_advertisement()
{
	lab advertise
	has_ipv6() { on hv-1 'ip -6 -o address show dev enp1s0 scope global' | grep -q .; }
	wants "the installer's interface takes an address from the router" 300 has_ipv6
	bridge=$(on hv-1 'basename $(readlink /sys/class/net/enp2s0/master)')
	is "the bridge $bridge takes none" \
		"$(on hv-1 "ip -o address show dev $bridge && echo none")" none
}

case_stock()
{
	[ "$(id -u)" = 0 ] || skip_all 'the case stock needs root'
	for tool in dnsmasq socat sfdisk debugfs mmdebstrap qemu-system-x86_64; do
		command -v $tool >/dev/null || skip_all "the case stock needs $tool"
	done
	stock_debian=${BASCULE_LAB_DEBIAN:-13}
	export STOCK_SITE="$images/bascule/stock/site-$stock_debian"
	export XDG_STATE_HOME="$STOCK_SITE/home/state"
	own_lab=$top_srcdir/tests/lab/stock/site.sh
	file=$STOCK_SITE/home/site.ini
	stock_secrets=$STOCK_SITE/home/secrets
	cluster()
	{
		verb=$1
		shift
		lab admin "$BASCULE" "$verb" "$file" "$@" --secrets="$stock_secrets"
	}
	: >"$tmp/numbers"
	stock_from=${FROM:-}
	[ -n "$stock_from" ] || stock_bare
	for name in $stock_phases; do
		case $stock_from in
		'') did "the machines are saved before the phase $name" stock_keep "$name" ;;
		"$name") did "the machines are resumed at the phase $name" stock_resume "$name" ;;
		*) continue ;;
		esac
		stock_from=
		case $name in packages | build) ;; *) before_case ;; esac
		"stock_$name"
	done
}
