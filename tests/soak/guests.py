"""Fixed cases for disk limits, crashes of guests, the waves of a startup, and failbacks."""
import contextlib
import signal
import socket
import time

import clusterfile
from admin import FILE, Command
from backups import command, ended
from cases import case, other_node, place
from machines import LIVE, NODES, on, set_power, await_boot, until
from observe import qemus, stored_cib
from runner import say

APPLY = 'apply --only=vm,ha'


def edit(vm, **settings):
    """An empty value deletes the key."""
    with clusterfile.edit(FILE) as sections:
        sections[f'vm {vm}'] = {key: text for key, text in {**sections[f'vm {vm}'], **settings}.items() if text}


def on_its_node(vm, script):
    return on(qemus()[vm][0][0], script, check=True)


def writes_a_second(vm, count=200):
    """The demo guest answers each line after one small write."""
    with socket.create_connection((clusterfile.ADDRESSES[vm], 1717), 60) as connection:
        answers, began = connection.makefile('rb'), time.monotonic()
        connection.sendall(b'\n' * count)
        answered = sum(bool(answers.readline()) for _ in range(count))
    rate = answered / (time.monotonic() - began)
    say(f'  {vm} makes {rate:.1f} writes a second')
    return rate


@case
def disk_limit(run):
    def expect_limit(when):
        run.expect(abs(writes_a_second('elm') / 32 - 1) <= 0.2, f'the limit is missed {when}')

    process = qemus()['elm']
    edit('elm', disk_limit='256 KiB')
    said = command(run, APPLY).text
    run.expect(qemus()['elm'] == process and 'next start' not in said, 'the limit needs a restart')
    expect_limit('at once')
    run.take('move elm')
    expect_limit('after a migration')
    run.take(f'fail power {run.state.vms["elm"]}')
    expect_limit('after a failover')
    run.heal()
    edit('elm', disk_limit='')
    command(run, APPLY)
    run.take('move elm')
    run.expect(writes_a_second('elm') > 64, 'the limit outlasts its key')
    run.expect(not any(vm.get('restart_needed') for vm in run.status()['vms']), 'status asks for a restart')


def crash(run, event, restarts, sentence):
    """The demo guest has no driver for the panic device, so QEMU's monitor writes to its port."""
    def incidents():
        return command(run, f'why elm --since={int(time.time() - began) + 2}s').events('incident')

    boots, began = run.state.boots['elm'], time.time()
    on_its_node('elm', f'virsh qemu-monitor-command --hmp elm "o /b 0x505 {event}" || :')
    until(lambda: run.guests.ask('elm') == boots + restarts, 180, 1)
    run.state = run.look()
    run.expect(run.state.boots.get('elm') == boots + restarts, f'after boot {boots}: {run.state.boots}')
    texts = [incident['text'] for incident in until(incidents, 30, 2) if incident['cause'] == 'vm']
    say(f'  {texts}')
    run.expect(len(texts) == 1 and sentence in texts[0], 'why does not explain the crash')


@case
def panic(run):
    """elm also gets the balloon of a new VM, which must not hinder its migration."""
    with open(LIVE / 'share/elm/hardware', 'a') as hardware:
        hardware.write('balloon=yes\n')
    edit('elm', panic_device='yes')
    command(run, APPLY)
    run.take('restart elm')
    run.take('move elm')
    run.expect('actual' in on_its_node('elm', 'virsh dommemstat elm'), 'elm has no balloon')
    crash(run, 1, 1, 'reported a panic')
    on_its_node('elm', '''cd /var/lib/libvirt/qemu && echo "<domainbackup mode='pull'>
        <server transport='unix' socket='$PWD/held.socket'/><disks><disk name='vda' type='file'>
        <scratch file='$PWD/held.qcow2'/></disk></disks></domainbackup>" >held.xml &&
        rm -f held.qcow2 && virsh backup-begin elm held.xml''')
    crash(run, 1, 1, 'reported a panic')
    crash(run, 2, 0, 'began to write a crash dump')


@contextlib.contextmanager
def starting(run, port=''):
    """Yields a startup whose first wave, elm, has a process. Nothing listens on the port 9."""
    run.take('shutdown')
    edit('elm', priority='9', watch_port=port)
    try:
        startup = Command(['startup'])
        run.expect(until(qemus, 300).keys() == {'elm'}, 'elm does not start first')
        yield startup
    finally:
        edit('elm', priority='', watch_port='')
    run.state = run.look()
    run.expect(len(run.state.boots) == 3, f'only these VMs answer: {run.state.boots}')
    run.expect(not [one for one in stored_cib().iter('rsc_location') if 'bascule-move' in one.get('id')],
               'a constraint is left')


def seconds_until_all_run():
    began = time.monotonic()
    until(lambda: len(qemus()) == 3, 400)
    say(f'  the second wave starts after {time.monotonic() - began:.0f} s')
    return time.monotonic() - began


@case
def waves(run):
    with starting(run, '1717') as startup:
        until(lambda: len(qemus()) > 1, 300, 0.05)
        run.expect(run.guests.ask('elm'), 'the second wave starts before elm answers')
        run.expect('without an answer' not in ended(run, startup, 0).text, 'the answer of elm was missed')


@case
def silent_wave(run):
    with starting(run, '9') as startup:
        run.expect(110 < seconds_until_all_run() < 200, 'the second wave does not start after two minutes')
        ended(run, startup, 0, 'without an answer from elm')


def node_of_startup():
    return next(one.get('id') for one in stored_cib().iter('rsc_location')
                if '.wave.' in one.get('id')).partition('.by.')[2]


@case
def interrupted_startup(run):
    """Ctrl-C; then the loss of both the admin host and the node that runs the waves."""
    with starting(run, '9') as startup:
        startup.process.send_signal(signal.SIGINT)
        run.expect(seconds_until_all_run() < 100, 'VMs still wait after Ctrl-C')
        startup.finish(300)
    with starting(run, '9') as startup:
        node = node_of_startup()
        startup.process.kill()
        startup.finish(60)
        set_power(node, False)
        run.expect(seconds_until_all_run() < 200, f'VMs still wait after the loss of {node}')
        set_power(node, True)
        await_boot(node)


@case
def failback(run):
    """oak has left the node before its failure, so it stays away."""
    node = NODES[1]
    for vm in run.state.vms:
        place(run, vm, node)
    place(run, 'oak', other_node(run, node))
    run.take(f'fail power {node}')
    run.heal()
    run.take(f'resume {node}')
    run.expect(node not in run.state.vms.values(), 'a plain resume brings VMs back')
    run.take(f'resume {node} --failback')
    back = {vm for vm, host in run.state.vms.items() if host == node}
    run.expect(back == {'ash', 'elm'}, f'{node} has {back}')
    run.take('move elm')
    run.take(f'resume {node} --failback')
    run.expect(run.state.vms['elm'] != node, 'elm returns a second time')
