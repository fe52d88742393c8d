# A case of labcase.sh that starts from bare machines: they are made as Debian's installer leaves them, and a user
# with sudo builds the tutorial's cluster on them. The packages that the image lacks come from this host's apt
# sources, so it must have the same Debian release as the lab.
# shellcheck shell=sh disable=SC2016,SC2086,SC2154,SC2317

installer_nodes='srv-clust hv-1 hv-2'
installer_packages='ifupdown isc-dhcp-client'

# The lab reads these when it starts a machine.
installer_settings()
{
	export BASCULE_LAB_USER=admin
	cp "$top_srcdir/etc/tutorial.ini" "$file"
	lab_secrets "$cases/secrets"
	printf 'sudo:%s = admin\n' $installer_nodes >>"$cases/secrets"
}

# FUNCTION: calls it with each machine's name, all at once.
installer_each()
{
	each_pids=
	for each_node in $installer_nodes; do
		"$1" $each_node >"$tmp/each-$each_node" 2>&1 &
		each_pids="$each_pids $!"
	done
	each_code=0
	for each_pid in $each_pids; do wait $each_pid || each_code=1; done
	(cd "$tmp" && tail -n 20 each-*)
	return $each_code
}

installer_download()
{
	lab_release=$(on hv-1 'grep ^VERSION_ID= /etc/os-release')
	if ! grep -qxF "$lab_release" /etc/os-release; then
		echo "This host must have the Debian release of the lab ($lab_release)."
		return 1
	fi
	mkdir -p "$tmp/debs" && (cd "$tmp/debs" && apt-get -q download $installer_packages)
}

# ---- the files of an installed machine -------------------------------------------------------

# NODE: eth1 is the interface that the installer has set up. eth0 is the lab's own way in.
installer_interfaces()
{
	printf '%s\n' 'source /etc/network/interfaces.d/*' 'auto lo' 'iface lo inet loopback' \
		'auto eth0' 'iface eth0 inet static' '	address 10.0.2.15/24' 'allow-hotplug eth1'
	if [ "$1" = srv-clust ]; then
		printf '%s\n' 'iface eth1 inet static' '	address 192.168.1.100/24'
	else
		echo 'iface eth1 inet dhcp'
	fi
}

# NODE: only the ports of docs/safety.md are open, and DHCP on its server.
installer_firewall()
{
	from='ip saddr { 192.168.1.101-192.168.1.104, 10.10.10.101-10.10.10.102, 10.10.20.101-10.10.20.102 }'
	printf '%s\n' 'flush ruleset' 'table inet filter {' \
		'chain forward {' 'type filter hook forward priority filter; policy drop;' '}' \
		'chain input {' 'type filter hook input priority filter; policy drop;' \
		'ct state established,related accept' 'iifname lo accept' 'icmp type echo-request accept' \
		'iifname eth0 tcp dport 22 accept'
	if [ "$1" = srv-clust ]; then
		printf '%s\n' "$from tcp dport { 53, 88, 389, 464, 3260, 3268 } accept" \
			"$from udp dport { 53, 88, 123, 389, 464 } accept" 'udp dport 67 accept'
	else
		printf '%s\n' "$from tcp dport { 22, 21064, 49152-49215 } accept" \
			"$from udp dport { 5405, 5406 } accept"
	fi
	printf '%s\n' 'meta pkttype host limit rate 10/minute log prefix "dropped: " level info' '}' '}'
}

# The addresses are reserved, as the manual asks. Leases are short, so that they are renewed during the case.
installer_leases()
{
	printf '%s\n' 'interface eth1' 'start 192.168.1.150' 'end 192.168.1.159' 'max_leases 10' \
		'lease_file /run/udhcpd.leases' 'option subnet 255.255.255.0' 'option dns 192.168.1.100' \
		'option domain site.test' 'option lease 900'
	for lease in 1 2; do
		echo "static_lease $(on hv-$lease 'cat /sys/class/net/eth1/address') 192.168.1.10$lease"
	done
}

installer_dhcp_unit()
{
	printf '%s\n' '[Unit]' 'After=network.target' 'StartLimitIntervalSec=0' '[Service]' \
		'ExecStart=/bin/busybox udhcpd -f /etc/udhcpd.conf' 'Restart=always' 'RestartSec=2' \
		'[Install]' 'WantedBy=multi-user.target'
}

# With pam_systemd, a user's login has a session of its own, in which bascule starts its jobs differently. Only the
# user's service manager stays off: it would cost seconds of emulation at each login. So would the default password
# hash at each sudo.
installer_script='set -e
	mkdir -p /run/installer
	cd /run/installer
	tar -xmo
	rm -f /etc/systemd/system-preset/10-bascule.preset /etc/systemd/network/10-console.network
	rm -f /etc/systemd/system/systemd-networkd-wait-online.service
	rm -f /etc/systemd/system/systemd-network-generator.service
	rm -rf /usr/local/share/bascule/guest
	DEBIAN_FRONTEND=noninteractive dpkg -i *.deb
	cp -R etc /
	grep -q pam_systemd /etc/pam.d/common-session ||
		echo "session optional pam_systemd.so" >>/etc/pam.d/common-session
	ln -sf ../systemd-logind.service /lib/systemd/system/multi-user.target.wants/
	ln -sf /dev/null /etc/systemd/system/user@.service
	echo admin:admin | chpasswd --crypt-method SHA256 --sha-rounds 1000
	export SYSTEMCTL_SKIP_SYSV=1
	systemctl --no-reload disable systemd-networkd
	systemctl --no-reload enable apparmor networking nftables
	[ ! -e /etc/udhcpd.conf ] || systemctl --no-reload enable udhcpd
	nft -c -f /etc/nftables.conf
	sync'

installer_convert()
{
	tree=$tmp/tree-$1
	mkdir -p "$tree/etc/network" "$tree/etc/systemd/system" && cp "$tmp"/debs/*.deb "$tree" || return
	installer_interfaces "$1" >"$tree/etc/network/interfaces"
	installer_firewall "$1" >"$tree/etc/nftables.conf"
	if [ "$1" = srv-clust ]; then
		installer_leases >"$tree/etc/udhcpd.conf"
		installer_dhcp_unit >"$tree/etc/systemd/system/udhcpd.service"
	fi
	chmod -R a+rX "$tree"
	tar -C "$tree" -c . | lab ssh "$1" "$installer_script"
}

installer_restart()
{
	old_boot=$(on "$1" 'cat /proc/sys/kernel/random/boot_id') || return
	on "$1" 'systemctl reboot'
	until_so 600 on "$1" "! grep -q $old_boot /proc/sys/kernel/random/boot_id && test ! -e /run/nologin"
}

# NODE: the image has the packages of all roles, with their units disabled. Those of this machine's roles get the
# links that dpkg has recorded. They are not started, just as after an installation by bascule.
installer_enable()
{
	others='smbd*|nmbd*|winbind*|samba*|rtslib*'
	[ "$1" != srv-clust ] || others='corosync*|pacemaker*|sbd*|dlm*|logd*|*virt*|sssd*|*iscsi*|machines*'
	lab ssh "$1" 'set -e
		cd /var/lib/systemd/deb-systemd-helper-enabled
		for list in *.dsh-also; do
			case $list in '"$others"') continue ;; esac
			while read -r link; do
				[ -e "${link#/etc/systemd/system/}" ] && [ ! -L "$link" ] || continue
				case $link in
				*.wants/* | *.requires/*) unit=${link##*/} ;;
				*) unit=${list%.dsh-also} ;;
				esac
				[ -d "${link%/*}" ] || mkdir "${link%/*}"
				ln -s "/lib/systemd/system/$unit" "$link"
			done <"$list"
		done
		systemctl daemon-reload' </dev/null
}

# ---- the case --------------------------------------------------------------------------------

installer_leased() { on "$1" 'ip -o -4 address show dev eth1' | grep -q "192.168.1.10${1#hv-}/24 .*dynamic"; }

installer_prepare()
{
	installer_settings
	from_bare
	did 'the missing packages are downloaded' installer_download
	did 'the machines get the settings of an installed Debian' installer_each installer_convert
	did 'they restart with them' installer_each installer_restart
	did 'the packages enable their units' installer_each installer_enable
	for node in hv-1 hv-2; do
		wants "$node has its address from DHCP" 400 installer_leased $node
	done
}

# NODE UNIT…: prints the states of these units.
installer_units()
{
	units_node=$1
	shift
	on "$units_node" "systemctl is-enabled $*" | sort -u
}

# FROM ADDRESS: prints 124 if a connection to a closed port is dropped. Without a firewall it is refused at once.
installer_dropped() { on "$1" "fping -q $2 && timeout 5 bash -c 'exec 3<>/dev/tcp/$2/9'; echo \$?"; }

installer_conditions()
{
	for node in $installer_nodes; do
		on $node 'ifquery --state eth1; echo "networkd $(systemctl is-active systemd-networkd)"
			cat /sys/kernel/security/apparmor/profiles; nft list chain inet filter input
			test -e /usr/local/share/bascule/guest || echo no demo guest' >"$tmp/facts"
		says "$node: ifupdown manages eth1" eth1=eth1 "$tmp/facts"
		says "$node: systemd-networkd is off" 'networkd inactive' "$tmp/facts"
		says "$node: AppArmor enforces" 'virt-aa-helper (enforce)' "$tmp/facts"
		says "$node: the firewall drops by default" 'policy drop' "$tmp/facts"
		says "$node: there is no demo guest" 'no demo guest' "$tmp/facts"
	done
	for node in hv-1 hv-2; do
		is "$node: DHCP has written resolv.conf" "$(on $node 'grep -c "^search site.test" /etc/resolv.conf')" 1
		is "$node: the packages' units are enabled" \
			"$(installer_units $node corosync pacemaker sbd dlm libvirtd libvirt-guests sssd)" enabled
	done
	is "srv-clust: the packages' units are enabled" "$(installer_units srv-clust smbd nmbd winbind)" enabled
	is 'the storage server drops a connection' "$(installer_dropped hv-1 192.168.1.100)" 124
	is 'and so does a hypervisor' "$(installer_dropped hv-1 192.168.1.102)" 124
	"$BASCULE" check "$file" --world=lab --only=machines/reach >"$tmp/out" 2>&1 </dev/null
	said 'bascule does not log in as root' 'sudo needs a password'
}

installer_apply()
{
	installer_settings
	did 'one apply builds the cluster' cluster apply --yes
	said 'it warns of the leased addresses' DHCP
	for node in hv-1 hv-2; do
		is "$node has received the demo guest" "$(on $node 'ls /var/lib/bascule/guest' | xargs)" 'initrd kernel'
		is "$node keeps the domain's name server" \
			"$(on $node 'head -n 1 /etc/resolv.conf')" '# Written by bascule.'
	done
}

installer_drill()
{
	wants 'the guest answers steadily' 600 steady
	before_case
	drilled live "$at"
	is 'the guest has moved' "$(runs_on)" "$peer "
	is 'it was not restarted' "$(nonce)" "$first_nonce"
	on "$peer" 'cat /proc/$(cat /run/libvirt/qemu/seven.pid)/attr/current' >"$tmp/out"
	said 'AppArmor confines it there' 'libvirt-[-0-9a-f]* (enforce)'
	for node in $installer_nodes; do
		on $node 'dmesg | grep "apparmor=.DENIED\|dropped: " | tail -n 10' | sed "s/^/# $node: /"
	done
}

case_installer()
{
	installer_prepare
	installer_conditions
	installer_apply
	installer_drill
}
