#!/usr/bin/env python3
"""imports.py [--running] [CASE…]: imports guests that boot only on the right hardware, on a bed (docs/dev/soak.md)."""
import os
import shutil
import socket
import struct
import subprocess
import sys
from pathlib import Path

import bed
import clusterfile
import importdisks
import soak
from admin import FILE, Command
from importdisks import ADDRESSES
from machines import LIVE, await_boot, on, set_power, until
from observe import qemus
from runner import say

LIMIT_S = 1200
SOURCES = '/bed/packages'  # every node has this folder


def expect(what, found, wanted=True):
    if found != wanted:
        sys.exit(f'FAILED: {what}: {found!r}, not {wanted!r}')
    say(f'ok: {what}')


def bascule(text):
    command = Command(text.split()).finish(LIMIT_S)
    expect(text, command.code and command.errors(), 0)


def add(vm, source, file, **keys):
    shutil.copy(Path(os.environ['IMPORT_SOURCES'], file), LIVE / 'packages')
    with clusterfile.edit(FILE) as sections:
        sections[f'vm {vm}'] = {'lun': 'vm', 'address': ADDRESSES[vm], 'memory': '384 MiB', 'offline_action': 'off',
                                source: f'{SOURCES}/{file}', **keys}
    bascule(f'apply priority:{vm}:0')


def ask(vm, store=''):
    def once():
        try:
            with socket.create_connection((ADDRESSES[vm], 1717), 60) as connection:
                connection.sendall(f'{store}\n'.encode())
                return dict(line.strip().partition('=')[::2] for line in connection.makefile(errors='replace'))
        except OSError:
            return {}
    return until(once, LIMIT_S, 2)


def sees(vm, **wanted):
    answer = ask(vm)
    expect(f'{vm} sees {wanted}', {key: answer.get(key) for key in wanted}, wanted)
    return answer['boot']


def host(vm):
    return qemus()[vm][0][0]


def migrates(vm, **hardware):
    hardware['boot'] = sees(vm, **hardware)
    bascule(f'move {vm}')
    sees(vm, **hardware)


def no_virtio():
    add('seven', 'image', 'seven.vhd')
    migrates('seven', controller='ata_piix', nic='e1000')
    bascule('stop seven')


def ova():
    add('app', 'export', 'app.ova')
    migrates('app', controller='mptsas', disks='2', processors='2', mac='00:50:56:00:00:0a')
    bascule('stop app')


def cloud():
    (LIVE / 'packages/user-data').write_text('#cloud-config\nbootcmd: [echo "sesame $(hostname)" >/dev/ttyS0]\n')
    add('cloud', 'image', 'cloud.qcow2', cloud_init=f'{SOURCES}/user-data')
    expect('cloud-init has set the host name and run the user data',
           until(lambda: 'sesame cloud' in on(host('cloud'), 'cat /var/log/libvirt/qemu/cloud-console.log'), 600, 3))
    expect('bascule has not printed them', 'sesame' not in (LIVE / 'transcript').read_text())
    bascule('stop cloud')


def login():
    key = LIVE / 'login'
    subprocess.run(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', key], check=True)
    if 'vm cloud' in clusterfile.load(FILE):
        bascule('remove cloud --disks')
    add('cloud', 'image', 'cloud.qcow2.gz', user='ops', ssh_key=f'admin:{key}.pub')
    ssh = ['ssh', '-F/dev/null', '-i', key, '-oBatchMode=yes', '-oStrictHostKeyChecking=accept-new',
           f'-oUserKnownHostsFile={key}.hosts', f'ops@{ADDRESSES["cloud"]}', 'sudo -n hostname']
    expect('the login', until(lambda: subprocess.run(ssh, capture_output=True).stdout, LIMIT_S, 5), b'cloud\n')
    bascule('stop cloud')
    bascule('clone cloud twin')
    seeds = [on('hv-1', f'for f in user-data meta-data network-config; do isoinfo -R -i /vm/{vm}/disk.seed -x /$f;'
                ' done') for vm in ('cloud', 'twin')]
    expect('its clone has the login', Path(f'{key}.pub').read_text().split()[1] in seeds[1])
    expect('but its own identity', [line for line in seeds[0].splitlines() if line in seeds[1]
                                    and any(word in line for word in ('instance-id', 'hostname', 'address'))], [])
    bascule('remove twin --disks --confirm=bed')
    bascule('remove cloud --disks')


def vmware():
    shutil.copy(Path(os.environ['IMPORT_SOURCES'], 'wall.vmdk'), LIVE / 'packages')
    add('wall', 'export', 'wall.vmx')
    migrates('wall', controller='vmw_pvscsi', nic='vmxnet3', uuid='564d0102-0304-0506-0708-090a0b0c0d0e')
    bascule('stop wall')


def agent():
    def is_thawed():
        question = '{"execute": "guest-fsfreeze-status"}'
        return until(lambda: 'thawed' in on(host('agent'), f"virsh qemu-agent-command agent '{question}'"), 300, 2)

    shutil.copy(Path(os.environ['IMPORT_SOURCES'], 'root.vmdk'), LIVE / 'packages')
    add('agent', 'image', 'boot.vhdx', offline_action='save', **{'disk.root': f'{SOURCES}/root.vmdk'})
    expect('its agent answers', is_thawed())
    for command in 'move agent', 'snapshot agent', 'snapshot agent --delete':
        bascule(command)
        expect('its file systems are not frozen', is_thawed())
    node = host('agent')
    bascule('stop agent')
    expect('they are frozen for a save', 'its file systems are frozen' in on(node, 'journalctl -t bascule-vm'))
    bascule('start agent')
    expect('and thawed afterwards', is_thawed())
    node = host('agent')
    bascule('restart agent')
    expect('the agent has shut it down',
           'shut down in order' in on(node, 'cat /var/log/libvirt/qemu/agent-console.log'))
    bascule('stop agent --force')


def shows(text):
    """Reads the text mode's memory, which says nothing of the forwarding."""
    def screen():
        return on(host('setup'), 'virsh qemu-monitor-command --hmp setup xp /16384hx 0xb8000').split()

    expect(f'the installer shows "{text}"', until(
        lambda: text in ''.join(chr(int(word[4:], 16)) for word in screen() if word.startswith('0x')), LIMIT_S, 5))


def press_enter(port):
    """gvnccapture sends no keys."""
    with socket.create_connection(('127.0.0.1', port), 120) as rfb:
        for answer in b'RFB 003.008\n', b'\1', b'\1', struct.pack('>BBxxIBBxxI', 4, 1, 0xff0d, 4, 0, 0xff0d):
            rfb.recv(1024)
            rfb.sendall(answer)
        rfb.sendall(struct.pack('>BBHHHH', 3, 0, 0, 0, 1, 1))
        rfb.recv(1)


def capture(name):
    subprocess.run(['gvnccapture', '-q', '127.0.0.1:7', LIVE / name], check=True, timeout=120)
    return (LIVE / name).read_bytes()


def installer():
    """Needs gvnccapture, of the package gvncviewer."""
    bascule(f'add setup --install=admin:{os.environ["IMPORT_SOURCES"]}/debian.iso --disk=64MiB --memory=800MiB '
            '--processors=1')
    forward = Command('console setup --listen=5907'.split())
    shows('Select a language')
    first = capture('first.png')
    press_enter(5907)
    shows('Select your location')
    second = capture('second.png')
    expect('a VNC client sees the second screen', second != first)
    bascule('move setup')
    expect('and the same after a migration', until(lambda: capture('moved.png') == second, 60))
    stranger = subprocess.run(['bash', '-c', 'head -c 3 </dev/tcp/127.0.0.1/5907'], user=65534, capture_output=True)
    expect('another account gets nothing', stranger.stdout, b'')
    forward.process.terminate()
    bascule(f'console setup --screenshot={LIVE}/shot.png')
    expect('the screenshot has the same size', (LIVE / 'shot.png').read_bytes()[:24], second[:24])
    bascule('console setup --ctrl-alt-del')
    bascule('stop setup --force')


def tpm():
    state = '/vm/eleven/disk.tpmstate'
    add('eleven', 'image', 'eleven.vhdx', secure_boot='windows', tpm='yes', offline_action='save')
    boot = ask('eleven', 'before-move')['boot']
    migrates('eleven', controller='ahci', nic='e1000e', secure_boot='1', tpm='before-move')
    ask('eleven', 'before-save')
    bascule('snapshot eleven')
    node = host('eleven')
    bascule('stop eleven')
    expect('no TPM state stays on the node', on(node, 'find /var/lib/libvirt/swtpm /run/bascule-tpm -type f'), '')
    refusal = on(node, f'''mv {state} {state}.away
        OCF_RESKEY_config=/etc/bascule/vm/eleven.xml /usr/lib/ocf/resource.d/bascule/vm start 2>&1
        mv {state}.away {state}''')
    expect('it does not start without its TPM state', 'is missing' in refusal and 'eleven' not in qemus())
    bascule('start eleven')
    migrates('eleven', tpm='before-save', boot=boot)
    ask('eleven', 'before-cut')
    node = host('eleven')
    expect('a change reaches the LUN in 5 s', until(lambda: 'before-cut' in on(node, f'cat {state}'), 5))
    set_power(node, False)
    expect('it fails over', until(lambda: ask('eleven').get('boot') != boot, LIMIT_S))
    sees('eleven', tpm='before-cut', secure_boot='1')
    set_power(node, True)
    await_boot(node)
    expect('the node returns', until(lambda: Command(['status']).finish(120).code == 0, LIMIT_S))
    on(node, 'echo later >>/vm/eleven/disk.nvram', check=True)  # QEMU would refuse a file of this size
    bascule('snapshot eleven --revert')
    sees('eleven', tpm='before-save', secure_boot='1')


CASES = {'no-virtio': no_virtio, 'ova': ova, 'cloud': cloud, 'login': login, 'vmware': vmware,
         'agent': agent, 'installer': installer, 'tpm': tpm}


def main(running, names):
    if set(names) - set(CASES):
        return f'{__doc__}\nThe cases are: {" ".join(CASES)}'
    if 'BED_GROUP' in os.environ:
        for name in names or CASES:
            CASES[name]()
        return 0
    if reason := bed.obstacle():
        return reason
    sources = importdisks.sources()
    cluster = bed.Bed(None if running else f'imports-{os.getpid()}')
    try:
        if not running and not soak.build(cluster, 2):
            return 1
        cluster.install_product()
        return cluster.run('env', f'IMPORT_SOURCES={sources}', sys.executable, Path(__file__).resolve(), *names)
    finally:
        if not running:
            cluster.down()


if __name__ == '__main__':
    sys.exit(main('--running' in sys.argv, [word for word in sys.argv[1:] if word != '--running']))
