#!/bin/sh
# The floor of `bascule check` on etc/servers.ini in the lab: one node's questions to other programs, each asked once.
# No answer is read and no file is compared, so any check that keeps these questions takes longer.
# Run by bench-check.sh on each node, after steps/lib/ports.sh. $ports is the text of validation/ports' program.
# Ends with 1 if a question fails.
set -eu
PATH=/usr/sbin:/usr/bin:/sbin:/bin
exec >/dev/null

every_node()
{
	dpkg-query -W
	chronyc -n sources
	ip -o address show
	fping -q -r 1 -t 1000 192.168.1.100 192.168.1.101 192.168.1.102
}

controller()
{
	ss -Hltn
	ldbsearch -H ldapi://%2Fvar%2Flib%2Fsamba%2Fprivate%2Fldap_priv%2Fldapi '(objectClass=computer)' sAMAccountName
	KRB5CCNAME=MEMORY: kinit -k -t /var/lib/samba/private/secrets.keytab 'SRV-CLUST$@CLUSTER.LAN'
	dig @127.0.0.1 hv-1.cluster.lan hv-2.cluster.lan cluster-1.cluster.lan seven.cluster.lan
}

domain()
{
	if ports_closed 10 192.168.1.100 udp/53 tcp/53 tcp/88 udp/389 tcp/389 tcp/464 tcp/3268; then return 1; fi
	adcli testjoin -D cluster.lan -S srv-clust.cluster.lan
	getent passwd administrator
	set -- srv-clust.cluster.lan hv-1.cluster.lan hv-2.cluster.lan cluster-1.cluster.lan
	getent ahosts "$@"
	getent hosts 192.168.1.100 192.168.1.101 192.168.1.102 192.168.1.109
	getent -s hosts:dns ahosts "$@"
}

luns()
{
	for disk in /dev/mapper/3*; do
		blkid -p "$disk" || dd if="$disk" bs=4096 count=1 iflag=direct status=none
		sg_persist --in --read-keys --no-inquiry --readonly "$disk"
		dd if="$disk" bs=4096 count=32 iflag=direct status=none
	done
}

login() { ssh -o BatchMode=yes -o KexAlgorithms=^ecdh-sha2-nistp256 "$@"; }

# peer OWN-NUMBER OTHER-NUMBER: the second login also tests the ports of DLM and migration.
peer()
{
	login -n "hv-$2.cluster.lan" true
	paths=
	for port in 21064 49152 49215; do paths="$paths tcp,$port,10.10.10.10$1,10.10.10.10$2"; done
	printf '%s\n' "${ports:?}" | login "10.10.10.10$2" "perl - listen 10 yes$paths" | perl -e "$ports" send
	fping -q -M -b 1472 -C 3 -p 50 -t 1000 "192.168.1.10$2" "10.10.10.10$2" "10.10.20.10$2" "10.10.21.10$2" \
		10.10.20.100 2>&1
	# As in service/fence-agents, ipmitool gets a list of one vendor.
	mkdir -p /run/bascule-floor/.local/usr/share/misc
	printf '0\n  None\n' >/run/bascule-floor/.local/usr/share/misc/enterprise-numbers.txt
	HOME=/run/bascule-floor sh "/etc/bascule/fence/bmc-$2" status "hv-$2" 2>&1
	rm -r /run/bascule-floor
}

cluster()
{
	sshd -T
	grep -als guest= /proc/[0-9]*/cmdline || :
	crm_mon -1 --output-as=xml
	cibadmin --query
	corosync-cfgtool -n
	stat -f /vm
	fping -q 192.168.1.109 192.168.1.222
	bash -c 'exec 3<>/dev/tcp/192.168.1.222/1717 && echo "?" >&3 && read -r _ <&3'
}

case $(uname -n) in
hv-1) set -- 1 2 ;;
hv-2) set -- 2 1 ;;
*)
	every_node
	controller
	exit
	;;
esac
# The questions that wait for other machines run in parallel with the others.
{
	domain
	peer "$@"
} &
every_node
luns
cluster
wait $!
