"""The cluster of daily.py: two nodes, twelve VMs and two LUNs on disk; and the ways to operate it."""
import contextlib
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

import clusterfile
import observe
from admin import FILE, Command
from machines import LIVE, await_boot, on, set_power, until

NODES = ['hv-1', 'hv-2']
# Neither the names nor the file are in the order of priority.
PRIORITIES = {f'v{number:02}': number * 5 % 12 for number in range(1, 13)}
VMS = list(PRIORITIES)
SHARE = LIVE / 'share'
SOURCES = '/bed/share/.sources'  # as the nodes see it
BASCULE = LIVE / 'data/bascule'
LIMIT_S = 1800


def expect(condition, complaint):
    if not condition:
        sys.exit(f'FAILED: {complaint}')


def run(*command, **options):
    result = subprocess.run(command, capture_output=True, text=True, timeout=LIMIT_S, **options)
    expect(result.returncode == 0, f'{command}:\n{result.stdout}{result.stderr}')
    return result.stdout


def timed(function, *arguments):
    began = time.monotonic()
    function(*arguments)
    return time.monotonic() - began


def bascule(text):
    command = Command(text.split()).finish(LIMIT_S)
    expect(command.code == 0, f'{text}: {command.errors() or command.text[-2000:]}')
    return command


def apply(only='vm,ha'):
    return bascule(f'apply --only={only}')


def by_hand(*scripts):
    """Runs each (node, script) in turn, over one SSH connection to each node."""
    def ssh(node, *words, **options):
        run('ssh', '-i', LIVE / 'key', '-o', f'UserKnownHostsFile={LIVE}/known_hosts', '-S', LIVE / f'{node}.ssh',
            '-o', 'ControlMaster=auto', '-o', 'ControlPersist=60', f'root@192.0.2.10{node[-1]}', *words, **options)

    for node, script in scripts:
        ssh(node, 'sh -e', input=f'{{\n{script}\n}}')
    for node in dict(scripts):
        ssh(node, '-O', 'exit')


def rest(*absent):
    def idle():
        return not observe.alerting() and observe.cib_at_rest(set(absent)) is not None

    expect(until(lambda: idle() and idle(), LIMIT_S, 0.3), 'the cluster does not come to rest')


def host(vm):
    (node, _), = observe.qemus()[vm]
    return node


def other(node):
    return NODES[1 - NODES.index(node)]


def expect_migrated(vms, node):
    states = on(node, 'virsh "%s"' % ';'.join(f'domstate --reason {vm}' for vm in vms))
    expect(states.count('running (migrated)') == len(vms), f'not all of {vms} have migrated to {node}: {states}')


def end_standby(node):
    """Unlike `resume`, this leaves the VMs where they are."""
    on(node, f'for name in standby bascule-drained; do crm_attribute -N {node} -n $name -D; done', check=True)
    rest()


def gather():
    """Puts the twelve VMs on one node, and returns it."""
    node = host(VMS[-1])
    if any(host(vm) != node for vm in VMS):
        bascule(f'drain {other(node)}')
        end_standby(other(node))
    return node


@contextlib.contextmanager
def stock_agent():
    """The same resources run on VirtualDomain alone, without the alert agent."""
    agent, alert = '/usr/lib/ocf/resource.d/bascule/vm', '/usr/local/sbin/bascule-alert'
    script = '#!/bin/sh\nOCF_RESOURCE_TYPE=VirtualDomain exec /usr/lib/ocf/resource.d/heartbeat/VirtualDomain "$@"'
    for node in NODES:
        on(node, f"""echo '{script}' | install /dev/stdin /root/stock &&
            mount --bind /root/stock {agent} && mount --bind /bin/true {alert}""", check=True)
    try:
        yield
    finally:
        for node in NODES:
            on(node, f'umount --lazy {agent} {alert}', check=True)


def vm_section(image='halt.img', **keys):
    return {'lun': 'vm', 'image': f'{SOURCES}/{image}', 'memory': '64 MiB', 'offline_action': 'off', 'os': 'linux',
            'firmware': 'bios', 'bus': 'virtio', **keys}


@contextlib.contextmanager
def extra_vm(section=None):
    """Yields a name that no applied file has had, and removes that VM afterwards."""
    vm = f'x{time.time_ns() // 10**8:x}'
    if section:
        with clusterfile.edit(FILE) as sections:
            sections[f'vm {vm}'] = section
    try:
        yield vm
    finally:
        on('hv-1', f'crm_resource -r vm-{vm} --meta -p target-role -v Stopped')
        for node in NODES:
            on(node, f'virsh destroy {vm}')
        rest()
        on('hv-1', f'''cibadmin --delete-all --force --xpath "//constraints/*[@rsc='vm-{vm}' or @then='vm-{vm}']"
            crm_resource -r vm-{vm} --delete -t primitive && crm_resource --refresh -r vm-{vm}''')
        rest()
        for node in NODES:
            on(node, f'rm -rf /vm*/{vm} /vm*/{vm}.moved /etc/bascule/vm/{vm}.xml')
        with clusterfile.edit(FILE) as sections:
            sections.remove_section(f'vm {vm}')
        # The file is now an earlier one, which the cockpit would refuse.
        apply('vm/copy')


def runbook(vm, steps):
    """The (node, script) of this VM's tasks. The bed has no block device for lsblk."""
    scripts = []
    for task in map(json.loads, run(BASCULE, 'plan', FILE, '--commands', '--json').splitlines()):
        if task.get('vm') == vm and task['step'] in steps:
            lines = [command['text'] for command in task['commands'] if command['type'] != 'note']
            scripts.append((task.get('node', 'hv-1'), '\n'.join(['lsblk() { echo 0x6001405000000000; }', *lines])))
    return scripts


class Cockpit(subprocess.Popen):
    """The cockpit in plain lines. It makes a change with the same code as the full screen."""

    def __init__(self):
        super().__init__([BASCULE, FILE, '--linear'], bufsize=0, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                         stderr=subprocess.STDOUT)
        self.read()
        header = (Path(__file__).resolve().parents[2] / 'base/scriptversion.h').read_text()
        version = re.search(r'SCRIPT_VERSION = (\d+)', header)[1]
        self.answer(f'version {version}\ns')  # no prompt follows the version line

    def read(self):
        self.text = ''
        while not re.search(r'(\]|confirm.*): \Z', self.text):
            data = self.stdout.read(65536)
            expect(data, f'the cockpit has ended:\n{self.text}')
            self.text += data.decode(errors='replace')

    def answer(self, line):
        self.stdin.write(f'{line}\n'.encode())
        self.read()

    def choose(self, entry):
        found = re.search(rf'^ *(\d+) +{entry}', self.text, re.M)
        expect(found, f'the cockpit does not offer {entry}:\n{self.text}')
        self.answer(found[1])

    def submit(self, fields, outcome):
        """Fills in a form and agrees to the review. Returns the seconds until the outcome."""
        began = time.monotonic()
        while label := self.text.rpartition('\n')[2].partition('[')[0].strip():
            expect('confirm' not in label, self.text)
            self.answer({'yes or no': 'yes', **fields}.get(label, ''))
        expect(outcome in self.text, self.text)
        return time.monotonic() - began


def share_on_disk(folder, nodes=NODES):
    """The nodes bind the LUNs' folder when they boot."""
    for node in nodes:
        set_power(node, False)
    run('cp', '-a', SHARE, folder)
    run('mount', '--bind', folder, SHARE)


def assemble(name, *options, source='dailyguest.s'):
    image = SHARE / '.sources' / name
    image.parent.mkdir(exist_ok=True)
    run('as', '--32', *options, '-o', LIVE / 'guest.o', Path(__file__).with_name(source))
    run('ld', '-m', 'elf_i386', '-Ttext=0x7c00', '-e', '0x7c00', '--oformat=binary', '-o', image, LIVE / 'guest.o')
    os.truncate(image, 1 << 20)


def prepare(folder):
    """Builds the cluster on bare nodes, or brings the one of an earlier run up to date."""
    if not SHARE.is_mount():
        share_on_disk(folder)
    # An interrupted run may have left a node off, too.
    for node in NODES:
        set_power(node, True)
    expect(all(map(await_boot, NODES)), 'the nodes do not boot')
    assemble('halt.img')
    assemble('busy.img', '--defsym', 'BUSY=1')
    with clusterfile.edit(FILE) as sections:
        if f'vm {VMS[0]}' not in sections:
            for vm in clusterfile.ADDRESSES:
                sections.remove_section(f'vm {vm}')
            sections['lun second'] = {'target': 'nas', 'number': 2, 'size': '4 GiB'}
            sections.read_dict({f'vm {vm}': vm_section(priority=PRIORITIES[vm]) for vm in VMS})
    if (SHARE / VMS[0]).exists():
        rest()
    run(BASCULE, 'apply', FILE, '--yes', '--confirm=bed', stdin=subprocess.DEVNULL)
    rest()
