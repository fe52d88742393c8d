"""Fixed cases for the migration network. The bed's LUNs do not need the storage network."""
import clusterfile
import slowness
from admin import FILE, Command
from backups import command, ended
from cases import case, place
from machines import on, set_cable, until
from observe import qemus

MIB = 1 << 20
NICS = {'heartbeat': 'eth2', 'storage': 'eth3'}
APPLY = 'apply --only=machines/isolation,validation/ports,cluster/capacity'


def storage_set(key, value):
    with clusterfile.edit(FILE) as sections:
        sections['network storage'][key] = value


def received(node):
    return {name: int(on(node, f'cat /sys/class/net/{nic}/statistics/rx_bytes')) for name, nic in NICS.items()}


def migrates_by(run, network, node, meanwhile=lambda: None):
    before, move = received(node), Command(['move', 'elm', f'--to={node}'])
    meanwhile()
    ended(run, move, 0)
    grown = {name: (count - before[name]) // MIB for name, count in received(node).items()}
    run.expect(max(grown, key=grown.get) == network, f'elm has not taken the {network} network: {grown} MiB')
    [(where, pid)] = qemus()['elm']
    with open(f'/proc/{pid}/cmdline') as words:
        run.expect(where == node and '-incoming' in words.read(), f'elm has not arrived live on {node}')


@case
def migration_network(run):
    """It works, is down from the start, and fails during the copy."""
    def cut_during_copy():
        run.expect(until(lambda: slowness.copying(run.state), 120), 'elm does not migrate')
        set_cable('hv-2', 'storage', False)

    place(run, 'elm', 'hv-1')
    storage_set('migration', 'yes')
    command(run, APPLY)
    command(run, 'move elm --to=hv-2 --dry-run', saying='over the network storage')
    migrates_by(run, 'storage', 'hv-2')
    set_cable('hv-2', 'storage', False)
    command(run, 'status', 7, 'no reply from 203.0.113.102')
    command(run, 'move elm --to=hv-1 --dry-run', saying='over the network heartbeat')
    migrates_by(run, 'heartbeat', 'hv-1')
    set_cable('hv-2', 'storage', True)
    on('hv-2', 'crm_attribute -N hv-2 -n bascule-migration -v storage,203.0.113.102,20', check=True)
    migrates_by(run, 'heartbeat', 'hv-2', cut_during_copy)
    run.expect('trying again' in on('hv-1', 'journalctl -t bascule-vm'), 'the migration has not begun again')
    set_cable('hv-2', 'storage', True)
    storage_set('migration', 'no')
    command(run, APPLY)
    migrates_by(run, 'heartbeat', 'hv-1')
