#!/usr/bin/env python3
"""domain.py [--running] [PART…]: real Samba, sssd and cloud-init, on two nodes that are controllers and hypervisors.

Each part continues from the one before it (docs/dev/soak.md).
"""
import os
import re
import shutil
import subprocess
import sys
import uuid
from pathlib import Path

import bed
import clusterfile
from admin import FILE, SECRETS
from imports import expect
from machines import LIVE, await_boot, on, set_power, until

PACKAGES = ('samba samba-ad-dc samba-ad-provision samba-dsdb-modules samba-vfs-modules attr winbind krb5-user '
            'smbclient ldb-tools bind9-dnsutils bind9-host adcli sssd-ad sssd-tools libnss-sss libpam-sss '
            'libsasl2-modules-gssapi-mit cloud-init netplan.io sudo dnsmasq-base pamtester')
PASSWORD = 'Only.for-the-bed1'
ROUTER, OUTSIDE = '192.0.2.1', '198.51.100.77'
BOTH = 'hv-1', 'hv-2'


def bascule(text, code=0):
    verb, *words = text.split()
    if verb in ('apply', 'teardown', 'add'):
        words += ['--yes', f'--secrets={SECRETS}']
    done = subprocess.run([LIVE / 'data/bascule', verb, FILE, *words], stdin=subprocess.DEVNULL, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    if done.returncode != code:
        print(done.stdout[-5000:])
    expect(text, done.returncode, code)
    return ' '.join(done.stdout.split())


def prints(what, node, script, wanted):
    """A new pair of controllers can take ten minutes to replicate in both directions."""
    until(lambda: on(node, script).split() == wanted.split(), 700, 10)
    expect(f'{node}: {what}', on(node, script).split(), wanted.split())


def boot(node):
    set_power(node, True)
    await_boot(node)


def set_roles(node, roles):
    with clusterfile.edit(FILE) as sections:
        sections[f'node {node}']['roles'] = roles


def serves(node):
    dig = f'dig +short @192.0.2.10{node[-1]}'
    prints('it resolves an outside name', node, f'{dig} backup.outside.test', OUTSIDE)
    prints('it has one address in DNS', node, f'{dig} {node}.bed.test', f'192.0.2.10{node[-1]}')
    prints('the administrator logs in, and not from the cache', node,
           f'echo {PASSWORD} | pamtester sshd administrator authenticate acct_mgmt 2>&1 | grep -Eo "cached|done"',
           'done')


def replicates():
    user = f'u{uuid.uuid4().hex[:8]}'
    for source, copy in BOTH, BOTH[::-1]:
        on(source, f'samba-tool user add {user}-{source} --random-password', check=True)
        prints(f'an account arrives from {source}', copy, 'ldbsearch -H /var/lib/samba/private/sam.ldb '
               f'sAMAccountName={user}-{source} dn | grep -c ^dn:', '1')


def build():
    """Only the first node knows the site's DNS server."""
    SECRETS.touch(0o600)
    SECRETS.write_text(f'domain.admin = {PASSWORD}\n')
    with clusterfile.edit(FILE) as sections:
        sections['domain'] = {'name': 'bed.test', 'netbios': 'SITE'}
        for vm in 'ash', 'elm', 'oak':
            sections.remove_section(f'vm {vm}')
    for node in BOTH:
        set_roles(node, 'dc hypervisor')
    on('hv-1', f'echo nameserver {ROUTER} >/etc/resolv.conf', check=True)
    bascule('apply')


def serve():
    for node in BOTH:
        serves(node)
    replicates()
    bascule('check')


def cloud():
    """A bare container stands for the guest. It has Ubuntu's group "admin", and looks for no other data source."""
    on('hv-1', 'qemu-img create -f qcow2 /bed/packages/cloud.qcow2 4M', check=True)
    for node in BOTH:
        on(node, f'ip route replace default via {ROUTER}', check=True)
    before = FILE.read_text()
    with clusterfile.edit(FILE) as sections:
        sections['vm shop'] = {'lun': 'vm', 'memory': '64 MiB', 'image': '/bed/packages/cloud.qcow2',
                               'address': '192.0.2.224', 'user': 'admin', 'ssh_key': f'admin:{LIVE}/key.pub'}
    try:
        bascule('apply --only=machines,domain,vm/disk --confirm=bed')
    finally:
        FILE.write_text(before)
    boot('hv-3')
    seed = on('hv-3', '''mkdir -p /var/lib/cloud/seed/nocloud && cd /var/lib/cloud/seed/nocloud
        for file in user-data meta-data network-config; do
            isoinfo -R -i /bed/share/shop/disk.seed -x /$file | tee $file
        done''', check=True)
    mac = re.search('macaddress: "(.*)"', seed)[1]
    on('hv-3', f'''set -e
        printf '%s\\n' 'datasource_list: [NoCloud]' 'system_info: {{network: {{renderers: [networkd]}}}}' \\
            'cloud_init_modules: [set_hostname, users_groups, ssh]' >/etc/cloud/cloud.cfg.d/99-bed.cfg
        groupadd --system admin
        systemctl stop systemd-networkd.socket systemd-networkd
        rm /etc/systemd/network/10-* /etc/cloud/cloud-init.disabled
        ip link delete cluster-lan
        ip link set eth1 down address {mac}
        cloud-init init --local
        systemctl start systemd-networkd
        cloud-init init''', check=True)
    login = subprocess.run(['ssh', '-F/dev/null', '-i', LIVE / 'key', '-oBatchMode=yes', '-oStrictHostKeyChecking=no',
                            '-oUserKnownHostsFile=/dev/null', 'admin@192.0.2.224', 'sudo -n ip route show default'],
                           stdin=subprocess.DEVNULL, capture_output=True, text=True)
    expect('admin logs in, and has sudo and a route', login.stdout.split()[:3], ['default', 'via', ROUTER])
    expect('both controllers are its DNS servers', '192.0.2.101' in seed and '192.0.2.102' in seed)
    set_power('hv-3', False)
    bascule('apply --only=machines --confirm=bed')


def restart():
    """Samba starts while its node has no address yet."""
    on('hv-2', 'ip address delete 192.0.2.102/24 dev cluster-lan; systemctl restart samba-ad-dc; '
       'ip address add 192.0.2.102/24 dev cluster-lan')
    serves('hv-2')


def repair():
    on('hv-2', 'sed -i -e "/dns forwarder/d; s/interfaces = .*/interfaces = lo eth1/" /etc/samba/smb.conf && '
       'systemctl restart samba-ad-dc', check=True)
    expect("the NIC's name is reported", 'lo eth1' in bascule('check --only=domain', 7))
    bascule('apply --only=domain')
    serves('hv-2')


def replace():
    """Follows docs/domain.md."""
    set_power('hv-1', False)
    serves('hv-2')
    prints('the first controller is fenced', 'hv-2', 'crm_mon -1 | grep -c "OFFLINE: . hv-1"', '1')
    shutil.rmtree(LIVE / 'hv-1')
    subprocess.run(['ssh-keygen', '-f', LIVE / 'known_hosts', '-R', '192.0.2.101'], capture_output=True)
    subprocess.run([Path(__file__).with_name('node.sh'), '1'], check=True)
    boot('hv-1')
    on('hv-2', 'samba-tool fsmo seize --role=all --force && samba-tool domain demote --remove-other-dead-server=hv-1',
       check=True)
    set_roles('hv-1', 'hypervisor')
    bascule('apply --replace=hv-1 --confirm=hv-1')
    serves('hv-2')


def promote():
    with clusterfile.edit(FILE) as sections:
        keys = dict(sections['node hv-1'], roles='dc hypervisor')
        del sections['node hv-1']
        sections['node hv-1'] = keys
    bascule('apply --confirm=bed')
    serves('hv-1')
    replicates()


def teardown():
    bascule('teardown --only=domain --confirm=bed --confirm=hv-1 --confirm=hv-2')
    for node in BOTH:
        expect(f'{node} has nothing of the domain left', on(node, 'grep -ls bascule /etc/resolv.conf /etc/krb5.conf; '
               'ls /var/lib/samba/private/sam.ldb; pidof samba sssd'), '')


PARTS = {part.__name__: part for part in (build, serve, cloud, restart, repair, replace, promote, teardown)}


def inside(names):
    dns = subprocess.Popen(['chroot', LIVE / 'base', 'dnsmasq', '--no-daemon', '--no-resolv', '--no-hosts',
                            '--local=/#/', f'--host-record=backup.outside.test,{OUTSIDE}'], stderr=subprocess.DEVNULL)
    try:
        for name in names or PARTS:
            PARTS[name]()
    finally:
        dns.terminate()


def main(running, names):
    if set(names) - set(PARTS):
        return f'{__doc__}\nThe parts are: {" ".join(PARTS)}'
    if 'BED_GROUP' in os.environ:
        return inside(names)
    if reason := bed.obstacle():
        return reason
    os.environ['BED_PACKAGES'] = PACKAGES
    cluster = bed.Bed(None if running else f'domain-{os.getpid()}')
    try:
        if not running:
            cluster.up(2)
        cluster.install_product()
        return cluster.run(sys.executable, Path(__file__).resolve(), *names)
    finally:
        if not running:
            cluster.down()


if __name__ == '__main__':
    sys.exit(main('--running' in sys.argv, [word for word in sys.argv[1:] if word != '--running']))
