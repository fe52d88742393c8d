# Taking an interface over from ifupdown, as Debian's installer has set it up, and giving it back.
# shellcheck shell=dash

# $ifupdown_mark
# Begins each line that bascule has commented out.
ifupdown_mark='#bascule# '

# ifupdown_files NIC
# Prints the files that configure the interface, or did so before bascule took it over. Returns 1 if there is none.
ifupdown_files()
{
	grep -Els "^($ifupdown_mark)?[[:space:]]*(iface|auto|allow-[a-z]+)[[:space:]]+$1([[:space:]]|\$)" \
		/etc/network/interfaces /etc/network/interfaces.d/* | grep .
}

# ifupdown_without NIC FILE
# Prints the file with the interface's lines commented out. Returns 1 if that would lose more than addresses and a
# gateway, or if another line names the interface.
ifupdown_without()
{
	awk -v nic="$1" -v mark="$ifupdown_mark" '
		/^[ \t]*(#|$)/ { print; next }
		$1 ~ /^(iface|mapping|auto|allow-.*|source.*|rename|no-auto-down|no-scripts)$/ { inside = 0 }
		inside { odd += $1 !~ /^(address|netmask|network|broadcast|gateway|dns-(nameservers|search|domain))$/ }
		$1 == "iface" && $2 == nic {
			inside = 1
			odd += NF != 4 || $3 " " $4 !~ /^(inet (static|dhcp|manual)|inet6 (static|auto))$/
		}
		inside || ($1 ~ /^(auto|allow-.*)$/ && $2 == nic && NF == 2) { print mark $0; next }
		{ odd += " " $0 " " ~ "[^A-Za-z0-9_]" nic "[^A-Za-z0-9_]"; print }
		END { exit odd > 0 }' "$2"
}

# ifupdown_is_plain NIC
# For an interface of ifupdown: true if systemd-networkd can replace it without a loss. That excludes bonds and VLANs,
# DNS servers that go through resolvconf, and machines where another program would then claim the interface.
ifupdown_is_plain()
{
	local file
	case $1 in *[!A-Za-z0-9_]*) return 1 ;; esac
	for file in "/sys/class/net/$1"/lower_* "/sys/class/net/$1/master" /run/dhcpcd/pid; do
		[ ! -e "$file" ] || return 1
	done
	if [ -L /etc/resolv.conf ] || have resolvconf || have NetworkManager; then
		return 1
	fi
	for file in $(ifupdown_files "$1"); do
		case $file in *cloud-init*) return 1 ;; esac
		[ -f "$file" ] && [ ! -L "$file" ] || return 1
	done
	for file in /etc/network/interfaces /etc/network/interfaces.d/*; do
		[ ! -f "$file" ] || ifupdown_without "$1" "$file" >/dev/null || return 1
	done
}

# ifupdown_yields NIC
# True if ifupdown manages the interface, and hypervisors/switch can take it over. Sets $other as nic_keeper does.
ifupdown_yields() { nic_keeper "$1" && [ "$other" = ifupdown ] && ifupdown_is_plain "$1"; }

# ifupdown_was_taken NIC
# True if bascule has commented out the interface's stanza.
ifupdown_was_taken()
{
	grep -Eqs "^${ifupdown_mark}[[:space:]]*iface[[:space:]]+$1[[:space:]]" \
		/etc/network/interfaces /etc/network/interfaces.d/*
}

# ifupdown_with NIC FILE
# Prints the file with bascule's marks removed.
ifupdown_with() { sed "s/^$ifupdown_mark//" "$2"; }

# ifupdown_edit ifupdown_without|ifupdown_with NIC
# Rewrites the interface's files. Returns 1 on failure.
ifupdown_edit()
{
	local file text
	for file in $(ifupdown_files "$2"); do
		text=$("$1" "$2" "$file" && echo .) || return 1
		printf %s "${text%.}" | put_file "$file" "$(stat -c %a "$file")"
		[ $? -ne 2 ] && sync "$file" || return 1
	done
}

# ifupdown_stop_text NIC
# Prints the commands that end the interface's DHCP client and remove its IPv4 addresses. The client is killed: ifdown
# would release the lease, and dhcpcd empties resolv.conf even after `dhcpcd -x`. dhcpcd is a group of processes.
ifupdown_stop_text()
{
	cat <<-EOF
	for file in /run/dhclient.$1.pid /run/udhcpc.$1.pid /run/dhcpcd/$1.pid; do
		[ -s \$file ] && read -r pid name _ _ group _ <"/proc/\$(cat \$file)/stat" || continue
		case \$name in '(dhcpcd)') kill -KILL -\$group ;; '(dhclient)' | '(udhcpc)') kill -KILL \$pid ;; esac
		rm -f \$file
	done
	rm -f /run/network/ifstate.$1
	[ ! -e /run/network/ifstate ] || sed -i '/^$1=/d' /run/network/ifstate
	ip -4 address flush dev $1
	EOF
}

# ifupdown_start_text NIC
# Prints the commands that bring the interface up, and wait a few seconds for its address. The DHCP client gets a
# scope of its own, or it would end with the unit that runs these commands.
ifupdown_start_text()
{
	local apart=setsid
	[ ! -d /run/systemd/system ] || apart='setsid systemd-run --quiet --collect --scope'
	cat <<-EOF
	$apart ifup --force --ignore-errors $1 </dev/null >/dev/null 2>&1 &
	for _ in 1 2 3 4 5 6 7; do sleep 1; ! ip -4 route show dev $1 | grep -q . || break; done
	EOF
}

# ifupdown_ipv6_text NIC
# Prints the commands that restore the interface's present IPv6 settings, which networkd changes on a bridge's port.
ifupdown_ipv6_text()
{
	local file
	for file in disable_ipv6 addr_gen_mode accept_ra; do
		file=/proc/sys/net/ipv6/conf/$1/$file
		! first_line "$file" || echo "echo $line >$file"
	done
}
