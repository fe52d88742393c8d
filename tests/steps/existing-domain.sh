#!/bin/sh
# Joins a real Samba domain that bascule did not create, with the real adcli, and looks up its controllers. It takes
# a minute of processor time, so no tier runs it: as root, `tests/steps/existing-domain.sh`.
# Everything happens in private network, mount and process namespaces. systemd and sssd are stand-ins.
# shellcheck disable=SC2016,SC2154,SC1091,SC2317
if [ -z "${domain_inside:-}" ] && unshare -mnup --fork true 2>/dev/null; then
	exec env domain_inside=yes unshare -mnup --fork --mount-proc --kill-child "$0"
fi
. "${top_srcdir:=$(cd "$(dirname "$0")/../.." && pwd)}/tests/support/lib.sh"
[ -n "${domain_inside:-}" ] || skip_all "needs root, for namespaces"
for tool in samba samba-tool winbindd ldbsearch adcli; do
	command -v $tool >/dev/null || skip_all "there is no $tool"
done
mkdir "$tmp/bin" "$tmp/composed" "$tmp/units"
BASCULE_DATADIR=$top_srcdir "$top_builddir/tests/steps/stepcompose" "$tmp/composed" || exit 99

# ---- a machine of its own ----
cp -a /etc "$tmp/etc" && mount --bind "$tmp/etc" /etc && mount --bind "$tmp/units" /lib/systemd/system || exit 99
for folder in /run /var/lib /var/log /var/cache; do mount -t tmpfs none $folder || exit 99; done
mkdir -p /run/samba /var/lib/samba/private /var/log/samba /etc/sssd /etc/systemd/system/multi-user.target.wants
rm -f /etc/resolv.conf /etc/krb5.conf /etc/krb5.keytab /etc/samba/smb.conf /etc/sssd/sssd.conf
echo 'nameserver 127.0.0.9' >/etc/resolv.conf
printf '%s\n' '127.0.0.1 localhost' '192.0.2.11 kvm-a.corp.test kvm-a' >/etc/hosts
printf '[Unit]\n' >/lib/systemd/system/sssd.service
hostname kvm-a && ip link set lo up && ip link add lan type veth peer name far || exit 99
ip address add 192.0.2.10/24 dev lan && ip link set lan up && ip link set far up || exit 99
program() { printf '#!/bin/sh\n%s\n' "$2" >"$tmp/bin/$1" && chmod 755 "$tmp/bin/$1"; }
program systemctl 'exit 0'
program getent '[ "$4" = "Domain Admins" ]'

# ---- the site's domain: an OU, and an account that may only create computers in it ----
ou='OU=Cluster nodes,DC=corp,DC=test'
password=Join.2026-x
sam=/var/lib/samba/private/sam.ldb
{
	samba-tool domain provision --realm=CORP.TEST --domain=OFFICE --host-name=dc1 --host-ip=192.0.2.10 \
		--adminpass=Site.2026-x --option='interfaces = lan' --option='bind interfaces only = yes' \
		--option='server services = rpc, ldap, cldap, kdc, dns' --option='dns forwarder = ' \
		--option='vfs objects = dfs_samba4 acl_xattr xattr_tdb' &&
		samba-tool ou add "$ou" && samba-tool user add svc-join $password && samba-tool computer add TAKEN &&
		sid=$(ldbsearch -H $sam sAMAccountName=svc-join objectSid | sed -n 's/^objectSid: //p') &&
		samba-tool dsacl set --objectdn="$ou" --sddl="(OA;CI;CC;bf967a86-0de6-11d0-a285-00aa003049e2;;$sid)" &&
		ldbmodify -H $sam <<-EOF
		dn: CN=DC1,OU=Domain Controllers,DC=corp,DC=test
		changetype: modify
		add: servicePrincipalName
		servicePrincipalName: ldap/dc1.corp.test
		EOF
} >"$tmp/provision" 2>&1 || { not_ok 'the domain is provisioned' "$tmp/provision" && finish; }
samba -i -M single >"$tmp/samba.log" 2>&1 </dev/null &
listens() { [ "$(ss -Hltn 'sport = 53 or sport = 88 or sport = 389' | grep -c 192.0.2.10)" = 3 ]; }
eventually listens || { not_ok 'Samba starts' "$tmp/samba.log" && finish; }

# call STEP VERB [SETTING…]: $said is the id of the reason, $warned those of the warnings
call()
{
	{
		cat "$tmp/composed/$1.lib" "$tmp/composed/$1.sh"
		echo "bascule_nonce=N bascule_task=$1 bascule_secrets=$tmp/secrets task_undo= domain_ou='$ou'"
		echo 'node_name=kvm-a node_fqdn=kvm-a.corp.test domain_name=corp.test domain_user=svc-join'
		echo 'domain_servers=192.0.2.10 domain_logins="Domain Admins" vms= cluster_ntp= fence_params='
		verb=$2
		shift 2
		printf '%s\n' "$@" "bascule_run $verb"
	} | sed -E -e "s#^(	PATH=).*#\1$tmp/bin:$PATH#" -e 's/until_true 90/until_paced 1 0/' >"$tmp/script"
	run sh "$tmp/script"
	said=$(sed -n 's/^@N reason	//p' "$tmp/out" | cut -f 1)
	warned=$(sed -n 's/^@N warn	//p' "$tmp/out" | cut -f 1 | xargs)
}
# ends NAME "CODE REASON"
ends() { if [ "$code${said:+ $said}" = "$2" ]; then ok "$1"; else not_ok "$1: $code $said" "$tmp/out"; fi; }
attribute() { ldbsearch -H $sam "sAMAccountName=$1" "$2" | sed -n "s/^$2: //p"; }
dns() { ldbsearch -H $sam --cross-ncs objectClass=dnsNode dnsRecord | cksum; }
dns_before=$(dns)

call domain+find check domain_servers= && ends 'the old DNS server does not know the domain' '7 not-found'
call domain+find apply domain_servers=127.0.0.8 && ends 'nor does a wrong one' '1 wrong-servers'
is 'and the old one is back' "$(cat /etc/resolv.conf)" 'nameserver 127.0.0.9'
call domain+find apply && ends 'the right one is set' 0
call domain+find check && ends 'the domain is found' 0
says 'with its controller' 'node.controller	dc1.corp.test' "$tmp/out"
call domain+find check bascule_task=other domain_servers=127.0.0.8 && ends 'DNS servers that work stay' 0

printf 'domain.admin\twrong\n' >"$tmp/secrets"
call domain+member check && ends 'the node is no member' '7 no-member'
samba-tool domain passwordsettings set --account-lockout-threshold=5 >/dev/null
call domain+member apply && ends 'a wrong password stops the join' '1 no-login'
is 'and was tried once' "$(attribute svc-join badPwdCount)" 1
printf 'domain.admin\t%s\n' $password >"$tmp/secrets"

before=$(attribute 'TAKEN$' uSNChanged)
call domain+member apply node_name=taken node_fqdn=taken.corp.test && ends 'a name in use is refused' '1 taken'
call domain+member undo node_name=taken node_fqdn=taken.corp.test && ends 'that attempt is undone' 0
is 'and the account is untouched' "$(attribute 'TAKEN$' uSNChanged)" "${before:-none}"
call domain+member apply domain_ou=OU=None,DC=corp,DC=test && ends 'an OU that does not exist' '1 refused'
says 'is named by adcli' 'OU=None' "$tmp/out"

call domain+member apply && ends 'the delegated account joins' 0
is 'in the OU' "$(attribute 'KVM-A$' dn)" "CN=KVM-A,$ou"
call domain+member check && ends 'the node is a member' 0
before=$(attribute 'KVM-A$' pwdLastSet)
call domain+member apply 'domain_logins=Admins' && ends 'an unknown login group is reported' '1 no-group'
is 'and a second apply does not join again' "$(attribute 'KVM-A$' pwdLastSet)" "$before"
call domain+member apply bascule_task=other && call domain+member undo bascule_task=other
is 'a membership that was found survives undo' "$(attribute 'KVM-A$' pwdLastSet) $(ls /etc/krb5.keytab)" \
	"$before /etc/krb5.keytab"
rm /etc/krb5.keytab
call domain+member apply && ends 'after a lost keytab the own account is used again' 0
call domain+member undo && ends 'undo' 0
is 'has deleted the own account' "$(attribute 'KVM-A$' dn)$warned" ''

call domain+member apply && ends 'the node joins again' 0
rm /etc/krb5.keytab /etc/sssd/sssd.conf && mv /var/lib/bascule /var/lib/first-installation
call domain+member apply && ends 'a reinstalled node does not know its account' '1 taken'
call operate+inherit apply && call domain+member apply && ends 'unless it replaces the old one' 0
samba-tool computer delete KVM-A >/dev/null && samba-tool computer add KVM-A --computerou="$ou" >/dev/null
call domain+member undo
is 'undo keeps an account that somebody has replaced' "$(attribute 'KVM-A$' cn) $warned" 'KVM-A account-left'
is 'nothing was written into DNS' "$(dns)" "$dns_before"

production() { call validation+domains check domain_name=cluster.lan domain_production=corp.test "$@"; }
production && is 'a production domain outside the cluster' "$code $warned" '0 '
production domain_production=none.corp.test && is 'one that does not resolve' "$warned" unresolved
production "vms='dc	1	vm	192.0.2.10	present'"
is 'its only controller is a VM, and the only DNS server' "$warned" 'all-vms needs-dns'
production cluster_ntp=dc1.corp.test "fence_params='bmc	ip	bmc.CORP.test'"
is 'time and fencing depend on it' "$warned" 'needs-time needs-fence'

rm -rf /var/lib/bascule && mv /var/lib/first-installation /var/lib/bascule
call domain+find undo
is 'the old DNS server is restored' "$(cat /etc/resolv.conf)" 'nameserver 127.0.0.9'
umount /etc /lib/systemd/system -l
finish
