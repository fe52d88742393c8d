"""Fixed cases in which a guest must not pay for the failure of another node."""
import os
import re
import signal
from glob import glob

import backups
import failures
import judge
import slowness
from cases import case, place
from machines import init_of, on, read, until
from observe import qemus
from slow import ends_with, while_copying


@case
def destination_hangs(run):
    """Its libvirtd, with and without Ctrl-C, and then its QEMU. oak runs there beyond its monitor's time-out."""
    place(run, 'ash', 'hv-1')
    place(run, 'oak', 'hv-2')
    ends_with(run, 'move ash --to=hv-2 + slow hang cancel', 3, 'ash is still running')
    run.expect(not until(lambda: 'FAILED' in on('hv-1', 'crm_mon -1'), 100, 5), 'a monitor has failed')
    run.heal()
    ends_with(run, 'move ash --to=hv-2 + slow hang', 1, 'ash is still running')
    run.heal()
    freeze = while_copying(run, lambda: os.kill(slowness.copying(run.state)[1], signal.SIGSTOP))
    ends_with(run, 'move ash --to=hv-2 + slow cancel', 3, 'ash is still running', freeze)
    run.take('move ash --to=hv-2')


@case
def source_dies_destination_hangs(run):
    """elm fails over while libvirtd stays frozen. oak runs on there."""
    def hang():
        pid = slowness.copying(run.state)[1]
        for _, one in qemus()['elm']:
            locks = ''.join(map(read, glob(f'/proc/{one}/fdinfo/*')))
            run.expect(bool(re.search(r' 10[01] 10[1-9]$', locks, re.M)) != (one == pid),
                       'the source is not alone in locking the disk for writing')
        failures.hang('hv-2', True)
        run.inits['hang'] = init_of('hv-2')
        run.in_place['hang', 'hv-2'] = judge.Outcome(run.state, failure=('hang', 'hv-2'))

    for vm, node in ('elm', 'hv-1'), ('oak', 'hv-2'), ('ash', 'hv-3'):
        place(run, vm, node)
    outcome = run.take('move elm --to=hv-2 + slow fail corosync hv-1', while_copying(run, hang))
    run.expect(run.state.vms['elm'] != 'hv-2', 'elm has not failed over')
    run.expect(outcome.commands[0].code == 1, 'the move does not report the failover')
    failures.hang('hv-2', False)
    del run.in_place['hang', 'hv-2']
    run.state = run.look()
    run.take('move elm --to=hv-2')


@case
def destination_in_doubt(run):
    """Its probes fail for longer than the watcher would wait for a guest that may have left."""
    agent = '/usr/lib/ocf/resource.d/bascule/vm'
    script = f"""printf '#!/bin/sh\\n[ $1 = meta-data ] || exit 1\\nexec /root/vm $1' | install /dev/stdin /root/bad &&
        cp {agent} /root/vm && mount --bind /root/bad {agent} &&
        systemd-run --on-active=100 --timer-property=AccuracySec=1s umount --lazy {agent}"""
    for vm in run.state.vms:
        if run.state.vms[vm] == 'hv-2':
            place(run, vm, 'hv-1')
    run.state.failures = {('agent', 'hv-2')}
    ends_with(run, 'move elm --to=hv-2 + slow cancel', 3, 'until hv-2 confirms',
              while_copying(run, lambda: on('hv-2', script, check=True)))


@case
def bystander_dies(run):
    """While oak is off. The node is the first of the file, and has the record of oak's last migration."""
    backups.use_on_demand(run)
    for before, text in ((None, 'restart oak + fail corosync hv-1'),
                         ('snapshot oak', 'snapshot oak --revert + fail power hv-1'),
                         ('backup --vm=oak', 'restore oak + fail power hv-1')):
        for node in 'hv-1', 'hv-2':
            place(run, 'oak', node)
        if before:
            run.take(before)
        ends_with(run, text, 0, trigger=lambda: 'oak' not in qemus())
        run.heal()


@case
def startup_loses_node(run):
    run.take('shutdown')
    run.take('startup + fail power hv-1', lambda: on('hv-1', 'pidof corosync'))
    run.expect(all(run.state.vms.values()), 'a VM stays off')


@case
def job_node_restarts(run):
    """The node is back before the command gives it up, so the job runs again."""
    place(run, 'elm', 'hv-1')
    ends_with(run, 'move elm --to=hv-2 + slow fail corosync hv-1', 1, 'hv-1 has restarted')


@case
def drained_node_is_cut(run):
    """It is the first of the file. The migration may give way to its fencing."""
    run.take('drain hv-1')
    ends_with(run, 'move ash + fail cut hv-1', 0)


@case
def move_after_crash(run):
    """The second move clears the failure, while the first one's source still has its record."""
    for text in 'move elm', 'fail qemu elm', 'move elm':
        run.take(text)
