#!/bin/sh
# hardened.sh MACHINE: runs on a lab machine as root, and makes it a server that a careful administrator has prepared.
# Its firewall drops all but the ports of bascule-machines(7), and each login gets a session from logind.
set -eu
from='ip saddr { 192.168.1.100-192.168.1.104, 10.10.10.101-10.10.10.102, 10.10.20.101-10.10.20.102 }'
if [ "$1" = srv-clust ]; then
	tcp='53, 88, 389, 464, 3260, 3268' udp='53, 88, 123, 389, 464'
else
	tcp='22, 21064, 49152-49215' udp='5405, 5406, 5413'
fi

# The admin host comes in through eth0.
cat >/etc/nftables.conf <<END
flush ruleset
table inet filter {
	chain forward {
		type filter hook forward priority filter; policy drop;
	}
	chain input {
		type filter hook input priority filter; policy drop;
		ct state established,related accept
		iifname lo accept
		iifname eth0 tcp dport 22 accept
		icmp type echo-request accept
		$from tcp dport { $tcp } accept
		$from udp dport { $udp } accept
		meta pkttype host limit rate 10/minute log prefix "dropped: " level info
	}
}
END

# In a session, bascule starts its jobs differently. The user's service manager stays off: it would cost seconds of
# emulation at each login. So would the default password hash at each sudo.
grep -q pam_systemd /etc/pam.d/common-session || echo 'session optional pam_systemd.so' >>/etc/pam.d/common-session
ln -sf ../systemd-logind.service /lib/systemd/system/multi-user.target.wants/
ln -sf /dev/null /etc/systemd/system/user@.service
echo admin:admin | chpasswd --crypt-method SHA256 --sha-rounds 1000
systemctl enable nftables
systemctl start nftables systemd-logind
sync
