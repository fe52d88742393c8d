"""Fixed cases in which an administrator changes a guest with virsh, or a definition on one node."""
import failures
from cases import case, other_node, refused
from generator import ISO
from machines import on, until


def trouble(run, wanted):
    found = [one for one in run.status()['troubles'] if one['id'] == wanted]
    run.expect(found, f'status has no trouble {wanted}')
    return found[0]['text']


def follow_remedy(run):
    node, command = trouble(run, 'wrong-disk').partition('erge them on ')[2].split(': ', 1)
    on(node, command, check=True)


def expect_note(run, vm, words):
    note = next(one.get('note') or '' for one in run.status()['vms'] if one['name'] == vm)
    run.expect(words in note, f'the note of {vm} should have "{words}", but is "{note}"')


@case
def overlay(run):
    """The remedy that `status` prints keeps every write, also across a boot."""
    run.take('fail overlay oak')
    refused(run, 'restart oak', 'disk.overlay')
    failures.on_its_node('oak', 'virsh snapshot-create-as oak second --disk-only', True)
    follow_remedy(run)
    run.expect('snapshot' not in str(run.status()), 'the remedy has left a snapshot')
    run.take('repair overlay oak')
    run.take('restart oak')


@case
def overlay_stopped(run):
    run.take('fail overlay elm')
    for command in 'move elm', 'stop elm', f'drain {run.state.vms["elm"]}':
        refused(run, command, 'disk.overlay')
    failures.on_its_node('elm', 'virsh snapshot-create-as elm second --disk-only', True)
    run.take('stop elm --force')
    refused(run, 'start elm', 'disk.second')
    follow_remedy(run)
    run.take('repair overlay elm')
    run.take('start elm')


@case
def overlay_failover(run):
    """The other node refuses the outdated disk. After a merge, the guest has every write."""
    node = run.state.vms['elm']
    run.take('fail overlay elm')
    run.take(f'fail power {node}')
    run.expect(not run.state.hosts('elm'), 'elm has booted from its outdated disk')
    run.expect('/vm/elm/disk.overlay' in trouble(run, 'wrong-disk'), 'status does not name the overlay')
    run.take(f'repair power {node}')
    run.take('stop elm --force')
    follow_remedy(run)
    run.take('repair overlay elm')
    on(node, 'rm -rf /var/lib/libvirt/qemu/snapshot/elm && systemctl restart libvirtd', check=True)
    run.take('start elm')


@case
def local_image(run):
    for step in f'insert elm {ISO}', 'restart elm', 'fail medium elm':
        run.take(step)
    expect_note(run, 'elm', failures.LOCAL_IMAGE)
    refused(run, 'move elm', 'bascule eject')
    refused(run, f'drain {run.state.vms["elm"]}', failures.LOCAL_IMAGE)
    run.take('eject elm')
    run.take('move elm')


@case
def attached_devices(run):
    """libvirt does not migrate a guest with shared memory or a snapshot."""
    node = run.state.vms['oak']
    to = other_node(run, node)
    run.take('fail nic oak')
    expect_note(run, 'oak', f'{to}, which lacks {failures.LOCAL_BRIDGE}')
    refused(run, f'move oak --to={to}', failures.LOCAL_BRIDGE)
    run.take('restart oak')
    for kind, action in ('shmem', 'drain'), ('snapshot', 'move'):
        run.take(f'fail {kind} oak')
        expect_note(run, 'oak', kind)
        command = 'move oak' if action == 'move' else f'drain {run.state.vms["oak"]}'
        refused(run, command, 'oak')
        outcome = run.take(f'{command} --confirm=oak')
        run.expect(outcome.commands[0].code == 0 and outcome.interrupted('oak'), f'{command} should restart oak')
        run.expect(not run.state.failed_actions, 'the announced restart has left a failure')
        run.heal()


@case
def missing_definition(run):
    others = [node for node in run.state.nodes if node != run.state.vms['elm']]
    for node in others:
        on(node, 'mv /etc/bascule/vm/elm.xml /root/', check=True)
    run.expect('lacks /etc/bascule/vm/elm.xml' in trouble(run, 'no-reserve'), 'status does not name the definition')
    for node in others:
        on(node, 'mv /root/elm.xml /etc/bascule/vm/', check=True)
    run.expect(until(lambda: 'lacks' not in str(run.status()), 10), 'status still misses the definition')
