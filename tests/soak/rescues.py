"""Fixed cases in which a guest must not pay for the failure of another node."""
import os
import signal

import backups
import slowness
from cases import case, place
from machines import on, until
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
def move_after_crash(run):
    """The second move clears the failure, while the first one's source still has its record."""
    for text in 'move elm', 'fail qemu elm', 'move elm':
        run.take(text)
