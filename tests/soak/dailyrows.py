"""The rows of daily.py. Each prepares the cluster, and yields its contenders: functions that return seconds."""
import contextlib
import os
import random
import re
import time
from functools import partial

import clusterfile
from admin import FILE, Command
from dailybed import (LIMIT_S, NODES, PRIORITIES, SHARE, SOURCES, VMS, Cockpit, apply, bascule, by_hand, end_standby,
                      expect, expect_migrated, extra_vm, gather, host, other, rest, run, runbook, stock_agent, timed,
                      vm_section)
from machines import await_boot, group_of, init_of, on, processes, read, set_power, until

ROWS = {}
# The target of a row whose safety checks take a fixed time: they cost at most a third more than in the last release.
OVERHEAD = 'overhead'
MONITOR_INTERVAL_S = 15


def row(name, target):
    """The target is the greatest ratio of bascule's median to the best other one, or OVERHEAD."""
    def register(function):
        ROWS[name] = contextlib.contextmanager(function), target
    return register


@row('failover', 1.3)
def failover():
    def ours():
        lost = gather()
        node, since = other(lost), int(time.time())
        domains = f'/proc/{init_of(node)}/root/run/libvirt/qemu'
        set_power(lost, False)
        expect(until(lambda: all(os.path.exists(f'{domains}/{vm}.pid') for vm in VMS), LIMIT_S, 1), 'no failover')
        rest(lost)
        log = on(node, f'journalctl -o short-unix --since @{since} -t pacemaker-controld')
        fenced = re.search(rf'^(\S+) .*Peer {lost} was terminated', log, re.M)
        started = re.findall(r'^(\S+) .*Result of start operation for vm-.*: ok', log, re.M | re.I)
        order = re.findall(r'Initiating start operation vm-(\w+)_start_0', log)
        expect(fenced and len(started) == len(VMS), f'the log has not one fencing and all starts:\n{log}')
        expect(order == sorted(VMS, key=PRIORITIES.get, reverse=True), f'the VMs have started in the order {order}')
        meanwhile = log[fenced.end():log.rindex('Initiating start operation vm-')]
        expect(not re.search('aborted by .*Configuration change', meanwhile), f'the starts were held up:\n{meanwhile}')
        set_power(lost, True)
        await_boot(lost)
        return float(started[-1]) - float(fenced[1])

    def create(parallel):
        node, each = gather(), f'printf "%s\\n" {" ".join(VMS)} | xargs -I@ -P'
        on(node, 'crm_attribute -n maintenance-mode -v true', check=True)
        rest()
        on(node, f'{each} 12 virsh destroy @', check=True)
        seconds = timed(on, node, f'{each} {parallel} virsh create /etc/bascule/vm/@.xml', True)
        on(node, 'crm_attribute -n maintenance-mode -D', check=True)
        return seconds

    yield {'bascule': ours, **{f'virsh create, {count} at once': partial(create, count) for count in (2, 4, 12)}}


@row('move', OVERHEAD)
def move():
    vm = VMS[0]

    def ours():
        to = other(host(vm))
        seconds = timed(bascule, f'move {vm} --to={to}')
        expect_migrated([vm], to)
        return seconds

    @stock_agent()
    def theirs():
        to = other(host(vm))
        script = f'crm_resource -r vm-{vm} --move -N {to}; crm_resource --wait; crm_resource -r vm-{vm} --clear'
        seconds = timed(by_hand, ('hv-1', script))
        expect_migrated([vm], to)
        return seconds

    yield {'bascule': ours, 'crm_resource': theirs}


@row('drain', OVERHEAD)
def drain():
    def measure(empty):
        node = gather()
        seconds = empty(node)
        expect_migrated(VMS, other(node))
        end_standby(node)
        return seconds

    @stock_agent()
    def standby(node):
        return timed(by_hand, ('hv-1', f'crm_attribute -N {node} -n standby -v on; crm_resource --wait'))

    yield {'bascule': partial(measure, lambda node: timed(bascule, f'drain {node}')),
           'standby': partial(measure, standby)}


@row('add', OVERHEAD)
def add():
    def ours():
        with extra_vm() as vm, Cockpit() as cockpit:
            cockpit.answer('+')
            cockpit.choose('Another disk image')
            return cockpit.submit({'Virtual machine': vm, 'Disk image': f'{SOURCES}/halt.img', 'Memory': '64 MiB',
                                   'Processors': 1, 'LUN': 'vm', 'Guest system': 'linux', 'Firmware': 'bios'},
                                  f'{vm} is running')

    def theirs():
        with extra_vm(vm_section()) as vm:
            seconds = timed(by_hand, *runbook(vm, ['vm/disk', 'vm/define', 'vm/copy', 'ha/role', 'ha/start']))
            expect(host(vm), f'{vm} does not run')
            return seconds

    yield {'bascule': ours, 'runbook': theirs}


@row('change', OVERHEAD)
def change():
    sizes = (f'{mib} MiB' for mib in range(65, 1024))

    def ours():
        with Cockpit() as cockpit:
            cockpit.choose(f'VM {vm}:')
            cockpit.choose('Edit')
            return cockpit.submit({'Memory': next(sizes)}, f'{vm} has its new settings')

    def theirs():
        kept = {file: file.read_text() for file in (FILE, SHARE / vm / f'{vm}.xml')}
        with clusterfile.edit(FILE) as sections:
            sections[f'vm {vm}']['memory'] = next(sizes)
        # The runbook is for a new VM, which it leaves stopped.
        scripts = [(node, re.sub('.*"target-role".*', '', script))
                   for node, script in runbook(vm, ['vm/define', 'vm/copy', 'ha/role'])]
        seconds = timed(by_hand, *scripts)
        for file, text in kept.items():
            file.write_text(text)
        return seconds

    with extra_vm(vm_section()) as vm:
        apply()
        yield {'bascule': ours, 'runbook': theirs}


@row('monitors', 0.5)
def monitors():
    """The processor time of Pacemaker, all its agents and libvirtd in one interval of the VMs' monitors."""
    node = gather()

    def used():
        pacemaker = read(group_of(node) / 'system.slice/pacemaker.service/cpu.stat').split()[1]
        libvirt = read(f'/proc/{processes(node, "libvirtd")[0]}/stat').split()[13:15]
        return int(pacemaker) / 1e6 + sum(map(int, libvirt)) / os.sysconf('SC_CLK_TCK')

    def measure():
        before = used()
        time.sleep(MONITOR_INTERVAL_S)
        return used() - before

    yield {'bascule': measure, 'VirtualDomain': stock_agent()(measure)}


@contextlib.contextmanager
def large_image():
    """2 GiB without a hole or a block of zeros."""
    raw, block = SHARE / '.sources/large.raw', random.Random(1).randbytes(1 << 20)
    with open(raw, 'wb') as file:
        file.writelines([raw.with_name('halt.img').read_bytes(), *[block] * 2047])
    on('hv-1', f'cd {SOURCES} && qemu-img convert -O qcow2 large.raw large.qcow2 && rm large.raw && sync large.qcow2',
       check=True)
    try:
        yield 'large.qcow2'
    finally:
        raw.with_suffix('.qcow2').unlink()


def task_seconds(command, task):
    """From the beginning of the task's change until it is verified."""
    def times(kind):
        return [event['at_ms'] for event in command.events(kind) if event['task'] == task]

    return (times('task')[-1] - times('intent')[0]) / 1000


@row('import', 1.2)
def import_image():
    def ours():
        with extra_vm(vm_section(image)) as vm:
            return task_seconds(apply('vm/disk'), f'vm/disk({vm})')

    def theirs():
        seconds = timed(on, 'hv-1', f'qemu-img convert -t none -O raw {SOURCES}/{image} /vm/copy', True)
        (SHARE / 'copy').unlink()
        return seconds

    with large_image() as image:
        yield {'bascule': ours, 'qemu-img convert': theirs}


@row('clone', 1.6)
def clone():
    """Until the copy is in place. Defining and starting it is the row `add`."""
    def ours():
        with extra_vm() as twin:
            command = Command(['clone', vm, twin])
            until(lambda: (SHARE / twin).exists() or not command.running(), LIMIT_S, 0.05)
            seconds = time.time() - command.began
            expect(command.finish(LIMIT_S).code == 0, command.errors())
            return seconds

    def theirs():
        seconds = timed(by_hand, ('hv-1', f'qemu-img convert -t none -f raw -O raw /vm/{vm}/disk.img /vm/copy'))
        (SHARE / 'copy').unlink()
        return seconds

    with large_image() as image, extra_vm(vm_section(image)) as vm:
        apply()
        bascule(f'stop {vm} --force')
        yield {'bascule': ours, 'qemu-img convert': theirs}


@row('lun', 1.2)
def lun():
    def ours():
        with clusterfile.edit(FILE) as sections:
            sections[f'vm {vm}']['lun'], = {'vm', 'second'} - {sections[f'vm {vm}']['lun']}
        seconds = task_seconds(apply(), f'vm/move({vm})')
        on('hv-1', f'rm -r /vm*/{vm}.moved', check=True)
        return seconds

    def theirs():
        script = f'virsh blockcopy {vm} vda /vm/copy --format=raw --transient-job --wait --finish'
        seconds = timed(on, host(vm), script, True)
        (SHARE / 'copy').unlink()
        return seconds

    with large_image() as image, extra_vm(vm_section(image)) as vm:
        apply()
        yield {'bascule': ours, 'virsh blockcopy': theirs}


@contextlib.contextmanager
def busy_guest():
    """Yields a function that moves a guest which outruns the link, with more options for `virsh migrate`."""
    def measure(options=''):
        pair = f'<nvpair id="vm-{vm}-late-migrate_options" value="{" ".join([usual, *options.split()])}"/>'
        on('hv-1', f"cibadmin --modify --xml-text '{pair}'", check=True)
        rest()
        to = other(host(vm))
        command = bascule(f'move {vm} --to={to}')
        expect_migrated([vm], to)
        job = dict(re.findall(r'(\w+): (\d+)', on(to, f'virsh domjobinfo {vm} --completed --rawstats')))
        expect(options or int(job['memory_iteration']) > 3, 'the guest has not outrun the link')
        expect(options or command.events('progress'), 'the move has shown no progress')
        return {'': command.ended - command.began, ', downtime': int(job['downtime']) / 1000}

    with extra_vm(vm_section('busy.img', memory='128 MiB')) as vm, contextlib.ExitStack() as cleanup:
        apply()
        usual = re.search(f'vm-{vm}-late-migrate_options.* value="(.*)"', on('hv-1', 'cibadmin -Q'))[1]
        for node in NODES:
            port = 'dev', f'{node}-2', 'root'
            run('tc', 'qdisc', 'replace', *port, 'tbf', 'rate', '1gbit', 'burst', '1mb', 'latency', '20ms')
            cleanup.callback(run, 'tc', 'qdisc', 'delete', *port)
        on('hv-1', 'crm_attribute -N hv-1 -n bascule-link -v 1000', check=True)
        cleanup.callback(on, 'hv-1', 'crm_attribute -N hv-1 -n bascule-link -v 10000')
        yield measure


@row('busy', None)
def busy():
    with busy_guest() as measure:
        yield {'bascule': measure}


@row('options', None)
def migration_options():
    with busy_guest() as measure:
        yield {'bascule': measure,
               'parallel': partial(measure, '--parallel --parallel-connections 4'),
               'zstd': partial(measure, '--parallel --parallel-connections 4 --compressed --comp-methods zstd'),
               'xbzrle': partial(measure, '--compressed --comp-methods xbzrle')}
