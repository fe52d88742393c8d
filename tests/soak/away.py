"""Fixed cases: VMs change while a node is away, and fail over to it as soon as it is back."""
import clusterfile
from admin import FILE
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
def guards(run):
    """A node that another cluster claims is not repaired. A dead node stops an edit, but no repair."""
    agent, claim = '/usr/lib/ocf/resource.d/bascule/lun', '/var/lib/pcsd/pcs_settings.conf'
    damage, damaged = f'echo "# edited" >>{agent}', f'grep -x "# edited" {agent}'
    on('hv-1', damage, check=True)
    on('hv-1', f"""mkdir -p /var/lib/pcsd && echo '{{"name": "other", "nodes": ["hv-1"]}}' >{claim}""", check=True)
    ended = command(run, 'apply', 4, 'belongs to another cluster')
    run.expect(not ended.events('intent') and on('hv-1', damaged), 'the refused node was changed')
    on('hv-1', f'rm {claim}', check=True)

    dead = list(run.state.nodes)[-1]
    run.take(f'fail power {dead}')
    before = FILE.read_text()
    with clusterfile.edit(FILE) as sections:
        sections['cluster']['token'] = '12000'
    ended = command(run, 'apply', 1, f'needs all nodes, and {dead} does not answer')
    FILE.write_text(before)
    run.expect(not ended.events('intent'), 'the refused edit has begun')
    command(run, 'apply --only=service/agents --nodes=hv-1')
    run.expect(not on('hv-1', damaged), 'the survivor is not repaired')
    done(run, 'apply memory:elm:80MiB')
    run.heal()
    done(run, 'apply')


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
