#!/bin/sh
# crm-debian.sh TOKEN WATCHDOG, on a practice machine, before crm makes a cluster there.
# What Debian's crmsh 4.4 takes for granted and is not there: a template of SUSE's, a home that hacluster
# may write to, the folder where it looks for csync2's files, an scp that lets the other side's shell
# expand braces, certificates for csync2, a machine that tells its maker, a join that knows the
# transport that its init has chosen. With a second link corosync refuses its configuration, which
# has no names of nodes: it gets one.
set -e
mkdir -p /usr/share/fillup-templates /etc/csync2
install -d -m 700 -o hacluster -g haclient ~hacluster/.ssh
cp /etc/default/sbd /usr/share/fillup-templates/sysconfig.sbd
ln -sf /etc/csync2.cfg /etc/csync2/csync2.cfg
ln -sf /etc/csync2.key_hagroup /etc/csync2/key_hagroup
printf '#!/bin/sh\nexec /usr/bin/scp -O "$@"\n' >/usr/local/bin/scp
chmod 755 /usr/local/bin/scp
dmidecode -s system-version || { printf '#!/bin/sh\necho QEMU\n' >/usr/local/sbin/dmidecode; chmod 755 /usr/local/sbin/dmidecode; }
openssl req -batch -new -x509 -nodes -days 3650 -newkey rsa:2048 -subj /CN=csync2 \
	-keyout /etc/csync2_ssl_key.pem -out /etc/csync2_ssl_cert.pem
sed -i 's/== "udpu"/in ("udpu", "knet")/' /usr/lib/python3/dist-packages/crmsh/corosync.py
sed -i -e 's/^\(  corosync.totem.token:\).*/\1 '"$1/" -e 's/^\(  corosync.totem.crypto_hash:\).*/\1 sha256/' \
	-e 's/^\(  sbd.watchdog_timeout:\).*/\1 '"$2/" /etc/crm/profiles.yml
