# The survey of `bascule new` on Linux. It needs only sh, awk and iproute2, and follows three files of lib/.
# The console sets $survey_nonce and $survey_token, and calls one function. engine/survey/findings.h lists the rows.
# shellcheck shell=dash disable=SC2154,SC2015

survey_dir=/run/bascule-new.$survey_token
survey_seconds=300

# survey_row KIND FIELD…
survey_row()
{
	printf '@%s row' "$survey_nonce"
	printf '\t%s' "$@"
	printf '\n'
}

# survey_file KEY FILE
# Reports the first line of the file, if it has one.
survey_file() { ! first_line "$2" || survey_row host "$1" "$line"; }

# survey_each FUNCTION
# Calls it for each usable Ethernet interface: physical ones, bonds and VLANs, but no member of a bond. Sets $nic, and
# $link to the interface that carries its addresses, which is its bridge if it has one.
survey_each()
{
	local path
	for path in /sys/class/net/*; do
		nic=${path##*/}
		link=$nic
		first_line "$path/type" && [ "$line" = 1 ] || continue
		[ ! -e "$path/wireless" ] && [ ! -e "$path/bridge" ] && [ ! -e "$path/tun_flags" ] || continue
		! survey_leads_to_bmc || continue
		if [ -e "$path/master" ]; then
			[ -e "$path/master/bridge" ] || continue
			[ -e "$path/device" ] || grep -Eqs 'DEVTYPE=(bond|vlan)' "$path/uevent" || continue
			link=$(readlink "$path/master")
			link=${link##*/}
		fi
		"$1"
	done
}

# True if $nic is the USB link to the machine's own BMC.
survey_leads_to_bmc()
{
	[ "$nic" != idrac ] || return 0
	survey_has_bmc && grep -Eqsx 'DRIVER=(cdc_ether|cdc_eem|rndis_host)' "/sys/class/net/$nic/device/uevent"
}

survey_has_bmc() { [ -e /dev/ipmi0 ] || [ -e /sys/firmware/dmi/entries/38-0 ]; }

# survey_ports NIC
# Prints the interfaces at the bottom of its VLANs, bonds and bridges.
survey_ports()
{
	local lower
	for lower in "/sys/class/net/$1"/lower_*; do
		if [ ! -e "$lower" ]; then
			printf '%s ' "${1%.*}"
		elif [ ! -e "$lower/tun_flags" ]; then
			survey_ports "${lower##*/lower_}"
		fi
	done
}

# survey_addresses NAME [dev LINK]
survey_addresses()
{
	local name="$1" address flags
	shift
	ip -o address show "$@" scope global | while read -r _ _ _ address flags; do
		case " $flags " in
		*' dynamic '*) survey_row address "$name" "$address" dhcp ;;
		*) survey_row address "$name" "$address" static ;;
		esac
	done
}

survey_routes()
{
	local subnet gateway
	ip -4 route show table all type unicast | while read -r subnet _ gateway _; do
		survey_row route "$subnet" "$gateway"
	done
}

survey_neighbours()
{
	local address rest
	ip -4 neigh show | while read -r address rest; do
		case $rest in *lladdr*) survey_row seen "$address" ;; esac
	done
}

survey_is_up() { first_line "/sys/class/net/$1/flags" && [ $((line & 1)) = 1 ]; }

survey_has_carrier() { first_line "/sys/class/net/$1/carrier" && [ "$line" = 1 ]; }

survey_link()
{
	local state
	state=unknown
	! survey_is_up "$nic" || state=none
	! survey_has_carrier "$nic" || state=up
	first_line "/sys/class/net/$nic/speed" || line=
	survey_row link "$nic" "$state" "$line"
}

survey_nic()
{
	local members bridge
	first_line "/sys/class/net/$nic/bonding/slaves" || line=
	members=$line
	bridge=
	[ "$link" = "$nic" ] || bridge=$link
	nic_keeper "$nic" || :
	survey_row nic "$nic" '' '' "$other" "$bridge" "$members"
	! ifupdown_yields "$nic" || survey_row yields "$nic"
	survey_addresses "$nic" dev "$link"
	survey_row lower "$nic" "$(survey_ports "$nic")"
	survey_link
}

# Active Directory publishes DomainDnsZones in its domain. A wildcard record would answer for any name.
survey_domain()
{
	local key value servers domain
	servers=
	domain=
	while read -r key value _; do
		case $key,$value in
		nameserver,127.* | nameserver,*:* | *,.) ;;
		nameserver,*) case " $servers " in *" $value "*) ;; *) servers="$servers $value" ;; esac ;;
		search,* | domain,*) domain=${domain:-${value%.}} ;;
		esac
	done <<-END
	$(cat /etc/resolv.conf /run/systemd/resolve/resolv.conf 2>/dev/null)
	END
	survey_row host dns "${servers# }"
	survey_row host domain "$domain"
	[ -n "$domain" ] && timeout 5 getent hosts "DomainDnsZones.$domain." >/dev/null || return 0
	timeout 5 getent hosts "no-$survey_token.$domain." >/dev/null || survey_row host directory yes
}

# Asks the machine's own BMC through the kernel, never over the network.
survey_bmc()
{
	local channel address
	survey_has_bmc || return 0
	survey_row host bmc yes
	command -v ipmitool >/dev/null || return 0
	for channel in 1 2 3 8; do
		address=$(timeout 10 ipmitool lan print $channel 2>/dev/null | sed -n 's/^IP Address *: *//p')
		[ "${address:-0.0.0.0}" != 0.0.0.0 ] || continue
		survey_row host bmc_address "$address"
		return
	done
}

# Reports the watchdog that SBD will probably get: the first in hardware that accepts the usual
# time-outs.
survey_watchdog()
{
	local dog
	for dog in /sys/class/watchdog/watchdog*; do
		! first_line "$dog/min_timeout" || [ "$line" -le 30 ] || continue
		first_line "$dog/identity" && [ "${line#Software Watchdog}" = "$line" ] || continue
		survey_row host watchdog "$line"
		return
	done
	survey_file watchdog /sys/class/watchdog/watchdog0/identity
}

# Reports the machine. Changes nothing.
survey_facts()
{
	local value
	if [ "$(id -u)" != 0 ]; then
		id >&2
		return 1
	fi
	survey_file hostname /proc/sys/kernel/hostname
	survey_file vendor /sys/class/dmi/id/sys_vendor
	survey_watchdog
	survey_row host system "$(sed -n 's/^PRETTY_NAME="\(.*\)"/\1/p' /etc/os-release)"
	read -r _ value _ </proc/meminfo
	survey_row host memory $((value * 1024))
	survey_row host disk_free "$(df -B1 --output=avail /srv 2>/dev/null | sed '1d; s/ //g')"
	! grep -Eqw 'vmx|svm' /proc/cpuinfo || survey_row host virtualization yes
	! grep -qw hypervisor /proc/cpuinfo || survey_row host guest yes
	# Debian's package installs an example configuration, whose cluster is called debian.
	value=$(sed -n 's/^[[:space:]]*cluster_name:[[:space:]]*//p' /etc/corosync/corosync.conf 2>/dev/null)
	[ "$value" = debian ] && ! [ -e /etc/corosync/authkey ] || survey_row host cluster "$value"
	survey_row host gateway "$(ip -4 route show default | sed -n '1s/^default via \([^ ]*\).*/\1/p')"
	survey_row host entry "$(ssh_doors | sed -n 1p)"
	survey_domain
	survey_bmc
	survey_each survey_nic
	survey_addresses ''
	survey_routes
	survey_neighbours
	value=${SSH_CONNECTION:-}
	survey_row seen "${value%% *}"
}

# survey_undo COMMAND
# Records how to take the next change back. The last change is taken back first.
survey_undo()
{
	{ printf '%s\n' "$1" && cat "$survey_dir/undo"; } >"$survey_dir/new" && mv "$survey_dir/new" "$survey_dir/undo"
}

# survey_ipv6 SETTING VALUE
survey_ipv6()
{
	local file
	file=/proc/sys/net/ipv6/conf/$link/$1
	first_line "$file" && [ "$line" != "$2" ] || return 0
	survey_undo "echo $line >$file" && echo "$2" >"$file"
}

survey_raise_one()
{
	local beacon
	case $nic$link in *[!A-Za-z0-9_.-]*) return 0 ;; esac
	first_line "/sys/class/net/$nic/ifindex"
	# It is compared with what `ip` prints, which has no leading zeros.
	beacon=$(printf 'fe80::ba5c:%x:%x:%x' $((0x$survey_token >> 16)) "$survey_number" $((line % 65536)))
	# A router must not configure an interface that is raised only for this test.
	first_line "/proc/sys/net/ipv6/conf/$link/disable_ipv6"
	if [ "$line" = 1 ] || ! survey_is_up "$link"; then
		survey_ipv6 accept_ra 0
	fi
	survey_ipv6 disable_ipv6 0
	if ! survey_is_up "$link"; then
		survey_undo "ip link set dev $link down" && ip link set dev "$link" up || return 0
		echo "$link" >>"$survey_dir/raised"
	fi
	survey_undo "ip address del $beacon/64 dev $link" || return 0
	! ip address add "$beacon/64" dev "$link" nodad valid_lft $survey_seconds preferred_lft $survey_seconds ||
		survey_row beacon "$nic" "$beacon"
}

# survey_raise NUMBER
# Raises unused interfaces and gives every interface a temporary link-local address. If the console does not come
# back, a timer restores everything.
survey_raise()
{
	survey_number=$1
	mkdir -m 700 "$survey_dir" && : >"$survey_dir/undo" && : >"$survey_dir/raised" || return 1
	# shellcheck disable=SC2016 # for the inner shell
	setsid sh -c 'left=$2; while [ -d "$1" ] && [ $((left -= 2)) -gt 0 ]; do sleep 2; done
		[ ! -d "$1" ] || { sh "$1/undo"; rm -rf "$1"; }' survey "$survey_dir" $survey_seconds \
		</dev/null >/dev/null 2>&1 &
	survey_each survey_raise_one
}

# Solicits $survey_peers on one interface, except those that the kernel knows there already.
survey_solicit()
{
	local peer known
	survey_has_carrier "$link" || return 0
	known=" $(ip neigh show dev "$link" | sed -n 's/ .*lladdr.*//p' | tr '\n' ' ')"
	for peer in $survey_peers; do
		case $known in
		*" $peer "*) ;;
		*) echo "neigh replace $peer dev $link use" ;;
		esac
	done | ip -force -batch - 2>/dev/null
}

survey_heard()
{
	local peer rest
	ip neigh show dev "$link" | while read -r peer rest; do
		case " $survey_peers ,$rest" in *" $peer "*,*lladdr*) survey_row hears "$nic" "$peer" ;; esac
	done
}

# survey_settled SECONDS
# True if no raised interface is worth waiting for. A link takes some seconds to come up, and a switch with spanning
# tree half a minute to forward.
survey_settled()
{
	local raised
	while read -r raised; do
		if survey_has_carrier "$raised"; then
			[ "$1" -ge 35 ] || ip -6 neigh show dev "$raised" | grep -q '^fe80::ba5c:.*lladdr' || return 1
		else
			[ "$1" -ge 8 ] || return 1
		fi
	done <"$survey_dir/raised"
}

# survey_listen ADDRESS…
# Reports which of these addresses answer neighbour discovery on each interface.
survey_listen()
{
	local began rounds
	survey_peers=$*
	began=$(date +%s)
	rounds=0
	# One more round follows the wait, for an interface that has only just begun to forward.
	while [ $rounds -lt 2 ]; do
		survey_each survey_solicit
		sleep 1
		! survey_settled $(($(date +%s) - began)) || rounds=$((rounds + 1))
	done
	survey_each survey_link
	survey_each survey_heard
}

# survey_probe NIC ADDRESS…
# Asks for these addresses by ARP, and reports those that answer.
survey_probe()
{
	link=$1
	shift
	survey_peers=$*
	survey_solicit
	sleep 2
	survey_neighbours
}

# survey_reach NIC ADDRESS/PREFIX
# Gives the interface a temporary address in the portal's network, unless another machine answers for it.
survey_reach()
{
	[ -d "$survey_dir" ] || return 1
	ip neigh replace "${2%/*}" dev "$1" use
	sleep 2
	if ip neigh show "${2%/*}" dev "$1" | grep -q lladdr; then
		survey_row seen "${2%/*}"
		return
	fi
	survey_undo "ip address del $2 dev $1" &&
		ip address add "$2" dev "$1" valid_lft $survey_seconds preferred_lft $survey_seconds
}

survey_forget() { ip -6 neigh flush to "$(printf 'fe80::ba5c:%.4s:0:0/96' "$survey_token")" dev "$link" nud all; }

# Takes back all that survey_raise and survey_reach did.
survey_restore()
{
	[ -d "$survey_dir" ] || return 0
	survey_each survey_forget 2>/dev/null
	sh "$survey_dir/undo"
	rm -rf "$survey_dir"
}

# survey_content DEVICE BYTES
# Prints the type of what is on the disk, or "empty" if its first and last 4 MiB are zeroes, or nothing.
survey_content()
{
	local offset
	timeout 5 blkid -p -o value -s TYPE -s PTTYPE "$1" | grep -m 1 . && return
	for offset in 0 $(($2 - 4194304)); do
		timeout 5 dd if="$1" bs=1M skip=$offset count=4 iflag=direct,skip_bytes |
			cmp -s -n 4194304 - /dev/zero || return 0
	done
	echo empty
}

# Reports each SCSI disk once, except those of iSCSI. A standby path of an array cannot be read.
survey_disks()
{
	local disk wwid bytes state known=''
	for disk in /sys/block/sd*; do
		read -r wwid <"$disk/device/wwid" && read -r bytes <"$disk/size" || continue
		read -r state <"$disk/device/state" && [ "$state" = running ] || continue
		! read -r state <"$disk/device/access_state" || [ "${state#active}" != "$state" ] || continue
		case $wwid in naa.* | eui.*) ;; *) continue ;; esac
		[ ! -e "$disk/device/../../iscsi_session" ] && ! word_in "$wwid" "$known" || continue
		known="$known $wwid"
		survey_row disk "$wwid" $((bytes * 512)) "$(survey_content "/dev/${disk##*/}" $((bytes * 512)))"
	done 2>/dev/null
	return 0
}
