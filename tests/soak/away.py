"""Fixed cases: VMs change while a node is away, and fail over to it as soon as it is back."""
from backups import command
from cases import case, refused
from machines import on


def done(run, text):
    ended = run.take(text).commands[0]
    run.expect(ended.code == 0, f'"{text}" exits with {ended.code}: {ended.errors()}')


def change_without(run, node, mib):
    done(run, f'apply memory:elm:{mib}MiB add:fir')
    for other in [other for other in run.state.nodes if other != node][1:]:
        done(run, f'drain {other}')


def fail_over_to(run, node, mib):
    """No command of the admin host changes anything between the node's return and this."""
    run.take(f'fail power {run.state.vms["elm"]}')
    run.expect(run.state.vms['elm'] == run.state.vms['fir'] == node, f'the VMs are not on {node}')
    run.expect(f'{mib * 1024} KiB' in on(node, 'virsh dominfo elm'), 'elm runs from an outdated definition')


@case
def away_fenced(run):
    run.take('fail power hv-1')
    change_without(run, 'hv-1', 80)
    run.take('repair power hv-1')
    run.expect('behind' in str(run.status()['troubles']), 'status does not say that hv-1 needs an apply')
    fail_over_to(run, 'hv-1', 80)
    done(run, 'remove fir --disks')
    run.heal()
    done(run, 'apply')
    run.expect(not any(on(node, 'ls /etc/bascule/vm | grep fir') for node in run.state.nodes), 'a node still has fir')
    command(run, 'check')


@case
def away_drained(run):
    run.take('drain hv-3')
    change_without(run, 'hv-3', 72)
    run.take('resume hv-3 --stay')
    fail_over_to(run, 'hv-3', 72)
    run.heal()
    done(run, 'remove fir --disks')


@case
def away_unknown(run):
    run.take('fail ssh hv-2')
    refused(run, 'apply memory:elm:96MiB', 'hv-2')


@case
def week(run):
    done(run, 'apply memory:oak:88MiB')
    command(run, 'revert')
    done(run, 'restart oak elm')
    run.expect('65536 KiB' in on(run.state.vms['oak'], 'virsh dominfo oak'), 'the edit is not reverted')
    boots = run.state.boots
    command(run, 'reboot hv-2')
    command(run, 'add pine --address=192.0.2.230 --memory=64MiB')
    command(run, 'remove pine --disks')
    run.state = run.look()
    run.expect(run.state.boots == boots, 'a guest has booted')
