"""Fixed cases in which something is slow, and the rows of the failure table in docs/dev/handover.md."""
import itertools
import os
import signal
import time

import slowness
from admin import Command
from cases import case, other_node, place
from machines import on, until
from observe import qemus

WATCHER = "'bascule-handover-*'"


def ends_with(run, text, code, words='', trigger=None):
    command = run.take(text, trigger).commands[0]
    run.expect(command.code == code and words in command.text, f'"{text}" should exit with {code} and say "{words}"')
    return command


def why_says(run, words):
    run.expect(words in Command(['why', '--since=1h']).finish(300).text, f'why does not say "{words}"')


def while_copying(run, deed):
    """A trigger that does something of its own during the copy."""
    return lambda: slowness.copying(run.state) and (deed() or True)


def long_migration(run):
    """Of elm to hv-3. The copy takes half a minute."""
    slowness.set_speed(1)
    command = Command(['second', 'move', 'elm', '--to=hv-3'])
    run.expect(until(lambda: slowness.copying(run.state), 60), 'elm does not migrate')
    return command


def blocked(run, source):
    """Aborts the migration of elm behind the back of its frozen watcher."""
    on(source, f'systemctl kill -s STOP {WATCHER}; virsh domjobabort elm', check=True)
    run.expect(until(lambda: 'blocked' in on(source, 'crm_mon -1'), 60), 'elm is not blocked')


@case
def failed_migration(run):
    ends_with(run, 'move elm + slow cancel', 3, 'elm is still running')
    why_says(run, 'The migration of elm was cancelled')
    ends_with(run, 'move elm + slow abort', 1, 'canceled by client')


@case
def thirty_failures(run):
    """A drain has two migrations at once. A guest that arrives before it is disturbed does not count."""
    commands, failures = itertools.cycle(['move elm', 'drain', 'move ash', 'move ash elm oak']), 0
    for command, how in zip(commands, ['cancel', 'crash', 'abort'] * 20):
        if command == 'drain':
            place(run, 'oak', run.state.vms['elm'])
            command = f'drain {run.state.vms["elm"]}'
        ended = run.take(f'{command} + slow {how}').commands[0]
        if run.state.drained:
            run.heal()
        elif ended.code:
            run.expect(ended.code == (3 if how == 'cancel' else 1) and 'is still running' in ended.text,
                       f'"{command}" exits with {ended.code}: {ended.errors()}')
            failures += 1
        run.expect('fail' not in on('hv-1', 'crm_mon -1f', check=True).lower(), 'the failure is still in the CIB')
        if failures == 30:
            return
    run.expect(False, f'only {failures} migrations have failed')


@case
def queued_migration(run):
    """The third VM has not begun, and stays too. Its owner's constraint holds elm until it is banned."""
    node = run.state.vms['elm']
    run.take(f'move ash oak --to={node}')
    on(node, f'crm_resource -r vm-elm --move -N {node} --force || cibadmin -C -o constraints -X \''
       f'<rsc_location id="cli-prefer-vm-elm" rsc="vm-elm" node="{node}" score="INFINITY"/>\'', check=True)
    clear = while_copying(run, lambda: on(node, 'crm_resource -r vm-elm --clear'))
    run.state.failures = {('constraint', 'elm')}
    ends_with(run, f'drain {node} + slow cancel', 3, trigger=clear)
    run.expect(set(run.state.vms.values()) == {node}, 'a VM has left after the cancel')


@case
def giving_way(run):
    """The designated controller is the third node, and has a VM. The migration is repeated after the failover."""
    third = on('hv-1', 'crmadmin -Dq 2>&1').strip()
    source = other_node(run, third)
    to = other_node(run, third, source)
    place(run, 'elm', source)
    place(run, 'oak', third)
    run.take(f'move elm --to={to} + slow fail power {third}')
    run.heal()
    fail_oak = while_copying(run, lambda: on(run.state.vms['oak'], 'crm_resource --fail -r vm-oak -N $(uname -n)'))
    ends_with(run, 'move elm + slow fail qemu oak', 0, 'gave way', fail_oak)


@case
def migration_ends_fail(run):
    for kind, end in ('power', 'hv-3'), ('cut', 'hv-3'), ('power', 'hv-2'), ('cut', 'hv-2'):
        place(run, 'elm', 'hv-2')
        ends_with(run, f'move elm --to=hv-3 + slow fail {kind} {end}', 1)
        run.heal()


@case
def guest_dies(run):
    ends_with(run, 'move elm + slow fail qemu elm', 1, 'may have restarted elm')


@case
def start_on_arrival(run):
    """After a change of the CIB, Pacemaker takes an earlier migration's record for the second half of this one."""
    for node in 'hv-2', 'hv-1', 'hv-2':
        place(run, 'elm', node)
    change = while_copying(run, lambda: on('hv-1', 'crm_attribute -N hv-3 -n note -v $$', check=True))
    run.take('move elm --to=hv-1 + slow kill', change)
    run.expect(run.state.starts['elm'] and 'elm' in run.state.migrated, 'elm has not had such a start')


@case
def resumed_node_dies(run):
    """The command does not wait for its mounts."""
    place(run, 'elm', 'hv-3')
    run.take('drain hv-3')
    ends_with(run, 'resume hv-3 + fail power hv-3', 1, 'no VM was moved')


@case
def switch_over(run):
    """The destination stops reading, and fails while the source sends the rest of a paused guest."""
    def stall():
        os.kill(next(pid for node, pid in qemus()['elm'] if node == 'hv-2'), signal.SIGSTOP)
        on('hv-1', 'virsh migrate-setmaxdowntime elm 2000000', check=True)
        run.expect(until(lambda: 'running' not in on('hv-1', 'timeout 5 virsh domstate elm'), 20), 'no switch-over')

    place(run, 'elm', 'hv-1')
    boots = run.state.boots['elm']
    run.take('move elm --to=hv-2 + slow fail power hv-2', while_copying(run, stall))
    run.expect(run.state.boots['elm'] == boots, 'elm was restarted')


@case
def migration_standby(run):
    """By hand: first the destination, then the source."""
    for vm, node in ('ash', 'hv-1'), ('oak', 'hv-1'), ('elm', 'hv-2'):
        place(run, vm, node)
    for node, code, place_then in ('hv-3', 1, 'hv-2'), ('hv-2', 0, 'hv-3'):
        boots, command = run.state.boots['elm'], long_migration(run)
        on(node, f'crm_attribute -N {node} -n standby -v on', check=True)
        command.finish(300)
        slowness.set_speed()
        on(node, f'crm_resource --wait; crm_attribute -N {node} -n standby -D; crm_resource --wait', check=True)
        run.state = run.look()
        found = command.code, run.state.vms['elm'], run.state.boots['elm'], run.state.constraints
        run.expect(found == (code, place_then, boots, []), f'after a standby of {node}: {found}')


@case
def watcher_dies(run):
    """systemd restarts one that crashes, and the job one that has been stopped. A probe elsewhere is harmless."""
    source = run.state.vms['elm']

    def stop_for_good():
        blocked(run, source)
        on(source, f'systemctl stop {WATCHER}; crm_resource --refresh -r vm-elm -N {other_node(run, source)}')
        run.expect('vm-blocked' in str(run.status()), 'status does not show the block')

    ends_with(run, 'move elm + slow abort', 1, 'is still running',
              while_copying(run, lambda: on(source, f'systemctl kill -s KILL {WATCHER}', check=True)))
    run.state.failures = {('watcher', source)}
    ends_with(run, 'move elm + slow abort', 1, 'is still running', while_copying(run, stop_for_good))
    run.take('move elm + slow kill')
    run.expect(run.state.vms['elm'] != source, 'the job of a killed command has not finished')


@case
def failure_while_blocked(run):
    """The third node, the destination and the source."""
    for node in 'hv-3', 'hv-1', 'hv-2':
        def block():
            blocked(run, 'hv-2')
            on('hv-2', f'systemd-run --on-active=3 --timer-property=AccuracySec=1s systemctl kill -s CONT {WATCHER}')

        place(run, 'elm', 'hv-2')
        run.take(f'move elm --to=hv-1 + slow fail power {node}', while_copying(run, block))
        run.heal()


@case
def adopted_migration(run):
    """Plain VirtualDomain, without an entry for migrate_to."""
    run.take('stop elm')
    on('hv-1', '''cibadmin -M -X '<primitive id="vm-elm" provider="heartbeat" type="VirtualDomain"/>' &&
        cibadmin -D -X '<op id="vm-elm-migrate_to"/>' && crm_attribute -t op_defaults -n timeout -v 300''', check=True)
    run.take('start elm')
    ends_with(run, 'move elm + slow abort', 1, 'canceled by client')
    for text in 'move elm', 'stop elm + slow guest 20':
        run.take(text)
    run.take('apply')


@case
def slow_guest(run):
    command = run.take('stop elm + slow guest 15').commands[0]
    run.expect('forced' not in command.text, 'a guest that missed the first press was powered off')
    run.take('start elm')


@case
def slower_guest(run):
    """A failover gets through while a guest takes minutes. The wait can be cancelled, and its end is reported."""
    place(run, 'elm', 'hv-2')
    place(run, 'oak', 'hv-3')

    def waiting():
        return on('hv-2', 'ls /run/bascule-job/elm.shutdown')

    with slowness.deaf_guests(300):
        ends_with(run, 'stop elm + cancel', 3, 'still running', waiting)
    with slowness.deaf_guests(130):
        stop = Command(['stop', 'elm'])
        run.expect(until(waiting, 60), 'the stop does not begin')
        old = qemus()['oak']
        on('hv-3', 'virsh destroy oak', check=True)
        run.expect(until(lambda: qemus().get('oak', old) != old, 90) and stop.running(), 'oak waits for the stop')
        run.expect(stop.finish(300).code == 0 and 'forced' not in stop.text, 'elm has not had its time')
    run.state = run.look()
    for text in 'start elm', 'apply shutdown_timeout:elm:15':
        run.take(text)
    for text in 'restart elm', 'stop elm', 'shutdown':
        ends_with(run, f'{text} + slow guest 300', 0, '"forced":true')
        run.heal()
    why_says(run, 'elm did not shut down in time')
    run.take('apply shutdown_timeout:elm:600')


@case
def ups_during_migration(run):
    """Pacemaker is busy, and one node needs long for a status."""
    place(run, 'elm', 'hv-2')
    boots, move = run.state.boots['ash'], long_migration(run)
    on('hv-2', "printf '#!/bin/sh\\nrm $0; sleep 30\\n' | install /dev/stdin /usr/local/bin/corosync-cfgtool", True)
    shutdown = Command(['shutdown', '--deadline=200'])
    run.expect(until(lambda: 'elm' not in qemus(), 100), 'elm does not shut down')
    print(f'  elm was off after {time.time() - shutdown.began:.1f} s')
    run.expect(shutdown.finish(300).code == 0 and 'forced' not in shutdown.text, f'shutdown: {shutdown.errors()}')
    run.expect(move.finish(300).code, 'the migration has not been cancelled')
    run.state = run.look()
    run.take('startup')
    run.expect(run.state.boots['ash'] == boots, 'ash was not saved')
    ends_with(run, 'shutdown --deadline=45 + slow guest 300', 0, '"forced":true')


@case
def slow_lun(run):
    """For longer than the agent lets a node be alone without its LUN."""
    node = run.state.vms['elm']
    run.take(f'fail slowlun {node}')
    run.expect(not until(lambda: qemus() != run.state.qemus, 75, 2), 'a slow LUN has cost a VM')
    run.expect({one['id'] for one in run.status()['troubles']} - {'failed-action'} == {'slow-lun'}, 'no warning alone')
    ends_with(run, 'move elm', 0)


@case
def slow_ssh(run):
    run.take(f'fail slowssh {run.state.vms["elm"]}')
    ends_with(run, 'move elm', 0)
