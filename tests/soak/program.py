"""Fixed cases for the nodes' program: its upgrade, its record of boots, and the ways out of a folder's states."""
import backups
import clusterfile
from admin import FILE
from backups import SHARED, command, ended, last_write
from cases import case
from machines import LIVE, await_boot, fencings, on, read, set_power, until
from moves import Move
from observe import qemus
from snapshots import ASH, write


@case
def upgrade(run):
    """The last release has built the cluster, and is the product until this case replaces it."""
    run.expect((LIVE / 'next').exists(), 'the case upgrade must come first, and build its own cluster')
    backups.use_on_demand(run)
    command(run, 'snapshot ash')
    guests, beneath = qemus(), last_write(ASH / 'disk.img')
    with backups.held_backup(run) as backup:
        (LIVE / 'data').rename(LIVE / 'release')
        (LIVE / 'next').rename(LIVE / 'data')
        command(run, 'status')
        with clusterfile.edit(FILE) as sections:
            sections['lun second'] = {'target': 'nas', 'number': 2, 'size': '4 GiB'}
        command(run, 'apply')
        run.expect(backup.running(), 'the upgrade has ended the backup')
    ended(run, backup, 0)
    backups.released(run)
    run.expect(not (backups.ELM / 'backup.scratch').exists(), 'the new program has not cleaned up after the old one')
    run.expect(qemus() == guests, 'the upgrade has restarted or moved a guest')

    write(run)
    node = run.state.vms['ash']
    run.take(f'fail power {node}')
    run.expect(last_write(ASH / 'disk.img') == beneath, "ash has written beneath the release's snapshot")
    run.expect((ASH / '.booted/disk.img.qcow2').exists(), 'libvirt has not called its new hook')
    for text in 'snapshot ash --delete', 'snapshot ash':
        command(run, text)
        write(run)
    run.take(f'repair power {node}')
    run.take(f'move ash --to={node}')
    command(run, 'snapshot ash --delete')
    Move(run, data_disk=False).finish()


@case
def boot_by_hand(run):
    """The disk gets its time back, as if it were on GFS2."""
    node, ready = run.state.vms['elm'], backups.ELM / 'snapshot/ready'
    command(run, 'snapshot elm')
    command(run, 'stop elm --force')
    until(lambda: int(on(node, 'date +%s')) > int(read(ready).split()[1]), 10)
    on(node, '''touch -r /vm/elm/disk.img /run/time && virsh 'create --paused /etc/bascule/vm/elm.xml; destroy elm' &&
        touch -r /run/time /vm/elm/disk.img''', check=True)
    run.expect(until(lambda: 'booted' in read(ready), 60), 'the boot is not recorded')
    for text in 'status', 'start elm', 'snapshot elm --delete':
        command(run, text, 7, 'has changed beneath')
    ready.unlink()
    command(run, 'snapshot elm --delete')
    run.state = run.look()


@case
def snapshot_during_schedule(run):
    """It cancels the timer's backup, which the next run of the timer repeats."""
    backups.use_on_demand(run)
    node, before = run.state.vms['elm'], backups.listed(run)
    (SHARED / 'held').unlink(missing_ok=True)
    (SHARED / 'hold').touch()
    (backups.ELM / 'backup.last').write_text('1 0 \n')
    on(node, "sed -i 's/^backup = no/backup = yes/' /etc/bascule/backup/vms/elm", check=True)
    # The day's check drops the made-up record, and a new VM would then wait for its slot.
    on(node, 'touch -d "2 days ago" /etc/bascule/backup/vms/elm', check=True)
    with backups.wrapped(node, 'restic', backups.HELD_RESTIC):
        on(node, 'systemctl start --no-block bascule-backup', check=True)
        run.expect(until((SHARED / 'held').exists, 300), 'the timer begins no backup')
    command(run, 'snapshot elm', 0, 'runs again by itself')
    (SHARED / 'hold').unlink()
    until(lambda: 'activating' not in on(node, 'systemctl is-active bascule-backup'), 300)
    run.expect(backups.listed(run) == before, 'the cancelled backup is listed')
    on(node, 'systemctl start --no-block bascule-backup', check=True)
    run.expect(until(lambda: backups.listed(run) != before, 300, 3), 'the backup is not repeated')
    command(run, 'snapshot elm --delete')
    command(run, 'apply --only=cluster/backup')


def interrupt(run, move, point):
    """Returns the node of the move, which has died at that point and stays off."""
    started, node = move.hold(point)
    earlier = len(fencings())
    set_power(node, False)
    started.finish(0)
    run.expect(until(lambda: node in fencings()[earlier:], 300), f'{node} is not fenced')
    run.expect(until(lambda: run.guests.ask('ash'), 300), 'ash does not fail over')
    command(run, 'snapshot ash --dry-run', 7, 'another LUN is unfinished')
    return node


@case
def move_abandoned_without_its_node(run):
    move = Move(run)
    node = interrupt(run, move, 'while it mirrors')
    command(run, f'apply lun:ash:{move.old}')
    command(run, 'snapshot ash --dry-run')
    set_power(node, True)
    await_boot(node)
    move.goes_on(1)
    # Only this node knows that the other file was applied, so going back has to be confirmed now.
    command(run, 'apply', 1, 'a newer file was applied')
    command(run, f'apply lun:ash:{move.old}')
    command(run, 'apply')


@case
def move_without_its_node(run):
    """The node dies when it is too late to go back, and the move ends before it returns."""
    move = Move(run)
    node = interrupt(run, move, 'between the disks')
    command(run, move.edit)
    command(run, 'snapshot ash --dry-run')
    set_power(node, True)
    await_boot(node)
    move.goes_on(1)
    move.finish()
