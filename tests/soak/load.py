"""A fixed case for the figures of load: among twelve guests, one eats each resource."""
import contextlib
import os
import re
import signal
import socket
import tempfile
import threading
import time

import clusterfile
import dailybed
from admin import FILE, Command
from cases import case
from dailybed import host
from machines import await_boot, on, processes, set_power, until
from runner import say

# For each figure: its eater, and its order in the cockpit.
EATERS = {
    'cpu_percent': ('spinner', 'by processor use'),
    'memory_bytes': ('toucher', 'by memory use'),
    'disk_bytes_per_s': ('writer', 'by disk traffic'),
    'network_bytes_per_s': ('elm', 'by network traffic'),
}
SYMBOLS = {'spinner': 'CPU', 'toucher': 'MEMORY', 'writer': 'DISK', **{f'idle{n}': 'IDLE' for n in range(6)}}
TOUCHED_BYTES = 512 << 20
FRAME_BYTES, HEADER_BYTES, FRAMES_PER_S = 1442, 42, 100
TOLERANCE = 0.2


def prepare(run, folder):
    """The kernel counts no disk traffic on tmpfs, so the LUN moves to a disk."""
    dailybed.share_on_disk(folder, run.state.nodes)
    for node in run.state.nodes:
        set_power(node, True)
    run.expect(all(map(await_boot, run.state.nodes)), 'the nodes do not boot')
    dailybed.rest()
    with clusterfile.edit(FILE) as sections:
        for vm, symbol in SYMBOLS.items():
            dailybed.assemble(f'{vm}.img', '--defsym', f'{symbol}=1', source='loadguest.s')
            sections[f'vm {vm}'] = dailybed.vm_section(f'{vm}.img')
        sections['vm toucher']['memory'] = '768 MiB'
    dailybed.apply()
    dailybed.rest()


@contextlib.contextmanager
def traffic():
    def send():
        began, frames = time.monotonic(), 0
        with socket.socket(type=socket.SOCK_DGRAM) as sender:
            while not done.wait(began + frames / FRAMES_PER_S - time.monotonic()):
                sender.sendto(bytes(FRAME_BYTES - HEADER_BYTES), (clusterfile.ADDRESSES['elm'], 9))
                frames += 1

    done = threading.Event()
    threading.Thread(target=send).start()
    try:
        yield
    finally:
        done.set()


def counter(vm, key):
    """The time, and one of libvirt's own statistics."""
    text = on(host(vm), f'virsh domstats {vm} && echo now=$(date +%s.%N)', check=True)
    return [float(re.search(rf'\b{name}=(\S+)', text)[1]) for name in ('now', key)]


def rate(before, after):
    return (after[1] - before[1]) / (after[0] - before[0])


def loads(status):
    return {vm['name']: vm.get('load', {}) for vm in status['vms']}


def measure():
    return Command(['status', '--load']).finish(300).events('status')[0]


@contextlib.contextmanager
def watching():
    """Yields a function that returns the statuses so far."""
    def statuses():
        watch.text = os.pread(watch.output.fileno(), 1 << 24, 0).decode()
        return watch.events('status')

    watch = Command(['status', '--load', '--watch'])
    try:
        yield statuses
    finally:
        watch.finish(0)


def accuracy(run):
    """libvirt's counters are read right after two statuses in a row, so that both rates cover the same time."""
    keys, readings = (('spinner', 'cpu.time'), ('writer', 'block.0.wr.bytes')), []
    with watching() as statuses:
        for count in 1, 2:
            run.expect(until(lambda: len(statuses()) >= count, 300), 'status --watch prints nothing')
            readings.append([counter(*key) for key in keys])
        found = loads(statuses()[1])
    nanoseconds, written = map(rate, *readings)
    run.expect(len(found) == 12, f'status has {len(found)} guests')
    for figure, true in zip(EATERS, (nanoseconds / 1e7, TOUCHED_BYTES, written, FRAME_BYTES * FRAMES_PER_S)):
        shown = found[EATERS[figure][0]].get(figure, -1)
        say(f'  {figure}: {shown}, in truth {true:.0f}')
        run.expect(0 < true and abs(shown - true) <= TOLERANCE * true, f'{figure} is wrong')


def order(run):
    with dailybed.Cockpit() as cockpit:
        cockpit.answer('l')
        for vm, entry in EATERS.values():
            cockpit.answer('s')
            cockpit.choose(entry)
            first = re.search(r'^ *\d+ +VM (\S+):', cockpit.text, re.M)[1]
            run.expect(first == vm, f'{entry}, {first} comes first:\n{cockpit.text}')
        cockpit.terminate()


def move(run):
    """The guest writes at most 32 KiB at each of the 18.2 ticks of a second."""
    def samples():
        return [(vm.get('node'), vm.get('load', {}).get('disk_bytes_per_s'))
                for status in statuses() for vm in status['vms'] if vm['name'] == 'writer']

    with watching() as statuses:
        run.expect(until(samples, 300, 1), 'status --watch prints nothing')
        dailybed.bascule('move writer')
        node = host('writer')
        run.expect(until(lambda: samples()[-1][0] == node and samples()[-1][1], 300, 1), 'no rate after the move')
        say(f'  {samples()}')
        run.expect(all((value or 0) < 18.2 * 32768 * (1 + TOLERANCE) for _, value in samples()), 'a spike')


def without_libvirt(run):
    """In maintenance mode, so that the cluster does not react to it."""
    on('hv-1', 'crm_attribute -n maintenance-mode -v true', check=True)
    dailybed.rest()
    daemons = [pid for node in run.state.nodes for pid in processes(node, 'libvirtd')]
    try:
        for pid in daemons:
            os.kill(pid, signal.SIGSTOP)
        status = measure()
    finally:
        for pid in daemons:
            os.kill(pid, signal.SIGCONT)
        on('hv-1', 'crm_attribute -n maintenance-mode -D', check=True)
    run.expect({node['hypervisor'] for node in status['nodes']} == {'silent'}, 'libvirt still answers')
    found = loads(status)
    for figure, (vm, _) in EATERS.items():
        run.expect(max(found, key=lambda name: found[name].get(figure, -1)) == vm, f'{figure}: {found}')
    dailybed.rest()


@case
def load(run):
    """It deletes the LUN's files, so it comes last in its run."""
    with tempfile.TemporaryDirectory(dir='/var/tmp') as folder:
        prepare(run, f'{folder}/share')
        with traffic():
            for part in accuracy, order, move, without_libvirt:
                say(part.__name__.replace('_', ' '))
                part(run)
