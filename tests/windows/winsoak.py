#!/usr/bin/env python3
"""Takes the soak's random steps on the model of Windows, and judges each by the model's own state.

    winsoak.py CLUSTER-FILE WORLD-FOLDER SEED STEPS

The cluster is that of etc/hyperv-servers.ini. The first violation ends the run with 1.
"""
import json
import os
import random
import subprocess
import sys
import time
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path.insert(0, str(TOP / 'tests/soak'))
import generator  # noqa: E402

COMMANDS = ('move', 'stop', 'start', 'restart', 'drain', 'resume', 'shutdown')
FAILURES = ('power', 'lun', 'storage', 'libvirt', 'heartbeat', 'stray', 'pause', 'backup')
NODES = ['hv-1', 'hv-2']
VMS = ['eight', 'seven']


class Violation(Exception):
    pass


def require(condition, text):
    if not condition:
        raise Violation(text)


def wait(what, condition):
    deadline = time.monotonic() + 120
    while not condition():
        require(time.monotonic() < deadline, f'waited in vain for {what}')
        time.sleep(0.1)


class Soak:
    def __init__(self, file, folder):
        self.file, self.folder = file, folder
        self.state = generator.State(NODES, {})
        self.output = ''

    def lab(self, verb, *words):
        subprocess.run(['sh', TOP / 'lab/winmodel/lab.sh', verb, self.folder, *words],
                       stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=True)

    def bascule(self, verb, *words):
        done = subprocess.run([os.environ['BASCULE'], verb, self.file, '--world=lab', *words],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True)
        self.output += done.stdout + done.stderr
        return done

    def world(self):
        return json.loads(Path(self.folder, 'world.json').read_text())

    def machine(self, name):
        return next(m for m in self.world()['Machines'] if m['Key'] == name)

    def guests(self):
        return {v['Name']: v | {'node': m['Key']} for m in self.world()['Machines'] for v in m['Vms']}

    def observe(self):
        guests, marks = self.guests(), self.world()['Cluster']['Properties']
        self.state.vms = {vm: None if guests[vm]['State'] in ('Off', 'Saved') else guests[vm]['node'] for vm in VMS}
        self.state.stopped = {vm for vm in VMS if f'bascule-stopped-{vm}' in marks}
        self.state.drained = {node for node in NODES if self.machine(node)['Paused']}
        self.state.halted = 'bascule-halted' in marks
        self.state.failures -= {('pause', vm) for vm in VMS if guests[vm]['State'] != 'Paused'}

    def storage(self, machine, fails):
        for network in 'storage', 'storage-2':
            self.lab('control', 'pull' if fails else 'plug', machine, network)
        gone = 'Running' if fails and machine not in NODES else 'PausedCritical'
        if not self.state.halted:
            wait('the VMs to notice', lambda: all(self.guests()[vm]['State'] != gone for vm in VMS))

    def failure(self, fails, kind, target):
        match kind:
            case 'power':
                self.lab('control', 'off' if fails else 'on', target)
                if not self.state.halted:
                    wait('the cluster to notice', lambda: (self.machine(target)['Member'] == 'Down') == fails)
            case 'lun' | 'storage':
                self.storage(target if kind == 'lun' else 'srv-clust', fails)
            case 'backup':
                self.lab('control', 'backup', target, 'begins' if fails else 'ends')
                self.lab('control', 'later', '3')  # for its merge
            case 'heartbeat':
                self.lab('control', 'pull' if fails else 'plug', target, 'heartbeat')
            case 'libvirt':
                self.lab('ssh', target, 'Stop-Service vmms' if fails else 'Start-Service vmms')
            case 'pause' if not fails or self.guests()[target]['State'] == 'Running':
                self.lab('ssh', self.state.vms[target], 'Suspend-VM' if fails else 'Resume-VM', target)
                if self.state.failed('storage') and not fails:
                    self.storage('srv-clust', True)
            case 'stray' if fails:
                self.lab('ssh', target, 'if ((Get-VM).Name -notcontains "stray") { New-VM stray }; Start-VM stray')
            case 'stray' if self.machine(target)['Up']:
                self.lab('ssh', target, 'Stop-VM stray -TurnOff; Remove-VM stray -Force')
        self.state.failures ^= {(kind, target)}

    def achieved(self, words, before):
        state, guests = self.state, self.guests()
        match words:
            case ['move', *vms, to] if to.startswith('--'):
                return all(to == f'--to={state.vms[vm]}' for vm in vms)
            case ['move', *vms]:
                return all(state.vms[vm] not in (None, before[vm]['node']) for vm in vms)
            case ['stop', *_]:
                return all(not state.vms[vm] and vm in state.stopped for vm in generator.objects_of(words))
            case ['start', *vms]:
                return all(guests[vm]['State'] == 'Running' for vm in vms)
            case ['restart', vm]:
                return guests[vm]['State'] == 'Running' and guests[vm]['Nonce'] != before[vm]['Nonce']
            case ['drain', node]:
                return node in state.drained and node not in state.vms.values()
            case ['resume', node, *_]:
                return node not in state.drained
            case ['shutdown', *_]:
                return state.halted and not any(state.vms.values())
        return not state.halted and all(state.vms[vm] for vm in set(VMS) - state.stopped)

    def command(self, words):
        named = {'stop': words[1:], 'restart': words[1:], 'shutdown': ['cluster-1', *VMS]}.get(words[0], [])
        due, before = not self.state.failures and generator.must_succeed(self.state, words), self.guests()
        code = self.bascule(*words, '--yes', *(f'--confirm={name}' for name in named)).returncode
        self.observe()
        require(code == 0 or not due, 'a healthy cluster has refused it')
        require(code != 1 or {kind for kind, _ in self.state.failures} != {'backup'}, 'a backup has made it fail')
        require(code != 0 or self.achieved(words, before), 'it reports a success that it did not have')
        for name, guest in self.guests().items():
            if name not in named and before[name]['State'] not in ('Off', 'Saved'):
                require(guest['State'] not in ('Off', 'Saved') and guest['Nonce'] == before[name]['Nonce'],
                        f'{name} was stopped without its name')
        return code

    def down(self):
        return [vm for vm in VMS if not self.state.vms[vm] and vm not in self.state.stopped]

    def judge(self):
        state = self.state
        status = json.loads(self.bascule('status', '--json').stdout)
        troubled = state.failed(*set(FAILURES) - {'stray', 'backup'})
        healthy = not (state.halted or state.drained or self.down() or troubled)
        require(not self.world()['Accidents'], self.world()['Accidents'])
        require(not any(state.vms[vm] for vm in state.stopped), 'a VM runs that was stopped on purpose')
        require((status['verdict'] == 'ok') == healthy, f'status says {status["verdict"]}')
        for vm in (vm for vm in status['vms'] if vm['name'] in VMS):
            guest = self.guests()[vm['name']]
            if vm['state'] != 'unknown' or healthy:
                shown = vm['state'] == 'running' and vm['node']
                require(shown == (guest['State'] == 'Running' and guest['node']), f'status is wrong about {vm["name"]}')

    def choose(self, dice):
        # A role that no node could take stays failed until somebody starts it.
        if self.down() and not self.state.failures and not self.state.halted:
            return ['start', self.down()[0]]
        return generator.choose(dice, self.state, COMMANDS, FAILURES, interrupt=False).words

    def run(self, seed, steps):
        dice = random.Random(seed)
        self.lab('ssh', 'hv-1', '$c = Get-Cluster; $c.SameSubnetThreshold = 1; $c.ResiliencyDefaultPeriod = 0')
        self.observe()
        for number in range(1, steps + 1):
            words = self.choose(dice)
            self.output = ''
            print(number, *words, flush=True)
            if words[0] in ('fail', 'repair'):
                self.failure(words[0] == 'fail', *words[1:])
                self.observe()
            elif code := self.command(words):
                print('  exit code', code)
            self.judge()


def main(file, folder, seed, steps):
    soak = Soak(file, folder)
    try:
        soak.run(int(seed), int(steps))
    except Violation as violation:
        sys.exit(f'{soak.output}\nseed {seed}: {violation}\n{soak.state}')


if __name__ == '__main__':
    main(*sys.argv[1:])
