"""Fixed cases, one for each known way to go wrong. Each starts on three healthy nodes, and every step is judged."""
import itertools

import backups
from admin import FILE, Command
from machines import LIVE, on, processes, read
from observe import qemus

CASES = {}
# The cases of "make check-soak", in their order.
QUICK = ('drain', 'failed-migration', 'slow-guest', 'libvirt-down', 'heartbeat-down', 'paused', 'unmanaged',
         'stray-guest', 'journald-restart', 'overlay')


def case(function):
    CASES[function.__name__.replace('_', '-')] = function
    return function


for backup_case in backups.ALL:
    case(backup_case)


def other_node(run, *taken):
    return next(node for node in reversed(run.state.nodes) if node not in taken)


def place(run, vm, node):
    if run.state.vms[vm] != node:
        run.take(f'move {vm} --to={node}')


def refused(run, text, naming):
    command = run.take(text).commands[0]
    if command.code == 0 or naming not in command.errors():
        run.report(f'"{text}" should fail and name {naming}, but exits with {command.code}: {command.errors()}')


@case
def drain(run, count=2):
    """With one VM on each node, the two destinations tie. If the cluster's address leaves the node too, and the
    first destination has the fence device, the scheduler breaks that tie the other way in mid-migration."""
    for vm, node in zip(('elm', 'oak', 'ash'), run.state.nodes):
        if len(set(run.state.vms.values())) < 3:
            place(run, vm, node)
    for node in itertools.islice(itertools.cycle(run.state.nodes), count):
        run.expect(node in run.state.vms.values(), f'{node} has no VM to drain')
        on(node, f'''crm_resource -r cluster-ip --move -N {node}
            crm_resource -r fencing --move -N {min(set(run.state.nodes) - {node})}
            crm_resource --wait && crm_resource -r cluster-ip --clear && crm_resource -r fencing --clear''', check=True)
        run.take(f'drain {node}')
        run.take(f'resume {node}')


@case
def hundred_drains(run):
    drain(run, 100)


@case
def slow_move(run):
    """`status` must not call the constraint of a running move a leftover."""
    on(run.state.vms['elm'], 'virsh migrate-setspeed elm 2', check=True)
    run.take('move elm')


@case
def libvirt_down(run):
    """A failed migration to a node without libvirt would get that node fenced."""
    node = other_node(run, run.state.vms['ash'])
    run.take(f'fail libvirt {node}')
    refused(run, f'move ash --to={node}', node)


@case
def heartbeat_down(run):
    """Migrations use the heartbeat network. Without it they take the tunnel."""
    node = other_node(run, run.state.vms['elm'])
    place(run, 'oak', node)
    run.take(f'fail heartbeat {node}')
    for text in f'move elm --to={node}', f'drain {node}':
        run.expect(run.take(text).commands[0].code == 0, f'"{text}" should work through the tunnel')


@case
def destination_dies(run):
    """Pacemaker recovers nothing while the migration waits for its SSH connection."""
    def connecting():
        return any('OCF_RESOURCE_INSTANCE' in read(f'/proc/{pid}/environ') for pid in processes(source, 'virsh')
                   if 'migrate' in read(f'/proc/{pid}/cmdline') and read(f'/proc/{pid}/task/{pid}/children'))

    source = run.state.vms['elm']
    node = other_node(run, source, on(source, 'crmadmin -Dq 2>&1').strip())
    place(run, 'oak', node)
    run.take(f'move elm --to={node} + fail power {node}', connecting)


@case
def job_node_dies(run):
    """The job of a move runs on the first node. Its constraint must not outlive that node."""
    place(run, 'elm', 'hv-2')
    run.take('move elm --to=hv-1 + fail power hv-1')


@case
def job_node_dies_aside(run):
    """The migration between the two other nodes gives way, and nobody is left to repeat it."""
    place(run, 'elm', 'hv-2')
    on('hv-2', 'virsh migrate-setspeed elm 1', check=True)
    run.take('move elm --to=hv-3 + fail power hv-1', lambda: len(qemus().get('elm', [])) == 2)
    run.expect(run.state.vms['elm'] == 'hv-2', 'elm has not given way')
    on('hv-2', 'virsh migrate-setspeed elm 10000', check=True)


@case
def paused(run):
    """Pacemaker takes a paused VM for a running one."""
    run.take('fail pause oak')
    refused(run, 'apply', 'virsh resume oak')


@case
def paused_stop(run):
    """A paused guest would ignore the power button, or be restored paused."""
    for vm in 'elm', 'ash':
        run.take(f'fail pause {vm}')
        run.take(f'stop {vm}')
        run.take(f'start {vm}')


@case
def crashed(run):
    """Pacemaker takes a dead VM for a running one until its next monitor."""
    run.take('fail qemu oak')


@case
def restarts(run):
    """Now and then the monitor finds the guest off first. A refresh during that recovery got the node fenced."""
    for _ in range(8):
        run.take('restart ash')


@case
def journald_restart(run):
    """The line "Journal stopped" in the middle of a boot is no clean shutdown."""
    node = run.state.vms['oak']
    on(node, 'systemctl try-restart systemd-journald', check=True)
    run.take(f'fail power {node}')


@case
def missing_log(run):
    """The end of the first incident is only in the log of the node that fails next."""
    run.take(f'fail corosync {run.state.vms["oak"]}')
    run.take(f'fail power {run.state.vms["oak"]}')


@case
def stop_during_failure(run):
    """An ordered stop is no downtime of another node's failure."""
    run.take(f'stop oak + fail power {other_node(run, run.state.vms["oak"])}')
    run.take('start oak')


@case
def unmanaged(run):
    """Standby would unmount the LUN under an unmanaged VM."""
    run.take('fail unmanage elm')
    refused(run, f'drain {run.state.vms["elm"]}', 'elm')


@case
def stray_guest(run):
    """Standby would unmount the LUN under a guest that the cluster does not know."""
    run.take('fail stray hv-2')
    refused(run, 'drain hv-2', 'stray')
    refused(run, 'update', 'stray')


@case
def storage_away(run):
    """A stop that cannot finish would get its node fenced."""
    run.take('fail storage all')
    refused(run, 'stop ash', 'LUN vm')


@case
def storage_away_drained(run):
    """`why` must blame the storage, although a drained node does not monitor its LUNs."""
    run.take('drain hv-1')
    run.take('fail storage all')
    refused(run, 'resume hv-1', 'no path')


@case
def lun_lost(run):
    run.take(f'fail lun {run.state.vms["elm"]}')


@case
def silent_shutdown(run):
    """A node without SSH is still a member."""
    run.take('fail ssh hv-1')
    command = run.take('shutdown').commands[0]
    run.expect(command.code != 0 and 'hv-1 was not reached' in command.text, 'shutdown does not report hv-1')
    run.take('repair ssh hv-1')
    run.expect(run.take('shutdown').commands[0].code == 0, 'the advice to run it again does not work')


@case
def silent_resume(run):
    """The cluster takes a node that has just died for a member."""
    run.take('drain hv-2')
    run.take('fail ssh hv-2')
    refused(run, 'resume hv-2', 'hv-2 does not answer')


@case
def ups_shutdown(run):
    """A running check does not keep the shutdown out, and the cluster's name covers every guest."""
    run.take('fail stray hv-2')
    check = Command(['check'])
    command = run.take('shutdown --deadline=240').commands[0]
    check.finish(300)
    run.expect(command.code == 0, f'shutdown failed: {command.errors()}')


@case
def update(run):
    run.take('update')
    for node in run.state.nodes:
        run.expect(on(node, 'dpkg-query -W sample').split() == ['sample', '2'], f'{node} was not updated')


@case
def stale_file(run):
    """The second admin host still has the file without hv-4."""
    (LIVE / 'second/bed.ini').write_text(FILE.read_text())
    run.take('apply add:hv-4')
    refused(run, 'stale apply', 'hv-4')
    place(run, 'elm', 'hv-4')
    run.take('drain hv-4')
    run.take('fail power hv-4')
    refused(run, 'stale apply', 'a newer file was applied')
    run.expect('hv-4' in run.state.nodes, 'hv-4 was evicted')


@case
def swap_node(run):
    place(run, 'elm', 'hv-2')
    run.take('apply add:hv-4 remove:hv-2')
    place(run, 'elm', 'hv-4')


@case
def remove_node(run):
    place(run, 'elm', 'hv-3')
    run.take('apply remove:hv-3')
    run.take('move elm')


@case
def fencing_delay(run):
    """With two nodes, the delay follows the VMs. Its change restarts the fence device, which is no reason for an
    alarm, and must not interrupt a migration."""
    run.take('apply remove:hv-3')
    for node in run.state.nodes * 3:
        run.take(f'move elm oak ash --to={node}')
        delays = on(node, 'crm_resource -r fencing -g pcmk_delay_base', check=True)
        run.expect(f'{node}:0s' not in delays, f'{node} has all VMs, but the delays are {delays}')
