"""Fixed cases for snapshots and clones of ash, which has two disks and confirms writes between all steps."""
import os
import re

from admin import Command
from backups import command, last_write, use_on_demand
from cases import case
from machines import LIVE, on, read, until
from moves import Move, hold
from runner import say

ASH = LIVE / 'share/ash'
# The calls before which the node loses its power, for tests/support/holdmove.py.
TAKING = r'^os.rename .*snapshot.part', 'Popen .*snapshot-create', r'^os.rename .*snapshot/ready'
PIVOTED = r'^os.remove .*disk.img.qcow2'
DELETING = 'Popen .*blockcommit.*vda', 'Popen .*vda --pivot', PIVOTED, r'^shutil.rmtree .*snapshot'


def write(run):
    for _ in range(20):
        run.expect(until(lambda: run.guests.ask('ash'), 90), 'ash does not answer')
    return run.guests.confirmed['ash']


def held(run, text, patterns):
    def start_until(reached):
        started = Command(text.split())
        until(lambda: reached() or not started.running(), 300, 0.3)
        run.expect(reached(), f'{text} is not held: {reached() or started.finish(1).errors()}')
        return started

    say(f'{text}, held at {patterns}')
    return hold(run, patterns, start_until)


def delete(run):
    command(run, 'snapshot ash --delete')
    run.expect(not [*ASH.glob('snapshot*'), *ASH.glob('moving*')], 'the snapshot has left files')
    run.expect(last_write(ASH / 'disk.img') >= run.guests.confirmed['ash'], 'the raw disk lacks a write')


def expect_window(run, nodes=1):
    """Only the guest's node keeps it."""
    def keepers():
        return sum('window.py' in on(node, 'systemctl show -p ExecStart bascule-window-ash')
                   for node in run.state.nodes)

    run.expect(until(lambda: keepers() == nodes, 60), f'{keepers()} nodes keep the window')
    top = ASH / 'snapshot/disk.img.qcow2'
    run.expect(not nodes or until(lambda: top.stat().st_size >> 23, 60),
               'the overlay is not allocated ahead')


@case
def snapshot_round(run):
    Move(run)
    run.take('snapshot ash')
    expect_window(run)
    before = last_write(ASH / 'disk.img')
    write(run)
    run.take('move ash')
    expect_window(run)
    node = run.state.vms['ash']
    run.take(f'fail power {node}')
    run.take(f'repair power {node}')
    run.expect(last_write(ASH / 'disk.img') == before, 'the guest has written beneath its snapshot')
    expect_window(run)
    run.take('snapshot ash --revert')
    expect_window(run)
    run.take('snapshot ash --delete')
    expect_window(run, nodes=0)
    run.take('restart ash')


@case
def snapshot_power_cuts(run):
    move = Move(run)
    for point in TAKING:
        move.cut_power(*held(run, 'snapshot ash', point))
        delete(run)
    for point in DELETING:
        command(run, 'snapshot ash')
        write(run)
        move.cut_power(*held(run, 'snapshot ash --delete', point))
        command(run, 'status', 7, 'unfinished snapshot')
        delete(run)


@case
def snapshot_interrupted(run):
    """A revert is killed between two disks, and a merge right after its pivot. A drain cancels another."""
    move = Move(run)
    command(run, 'snapshot ash')
    before, later = last_write(ASH / 'disk.img'), write(run)
    started, node = held(run, 'snapshot ash --revert', r'^os.rename .*disk.data.raw.qcow2')
    on(node, 'systemctl kill --signal=KILL bascule-job-ash')
    started.finish(120)
    run.guests.confirmed['ash'] = before
    command(run, 'start ash')
    move.goes_on(1)
    run.expect(run.guests.confirmed['ash'] < later and not (ASH / 'snapshot/revert').exists(), 'it has not reverted')
    command(run, 'snapshot ash --revert --abandon')
    started, node = held(run, 'snapshot ash --delete', PIVOTED)
    on(node, 'systemctl kill --signal=KILL bascule-job-ash')
    started.finish(120)
    move.goes_on(0)
    delete(run)
    command(run, 'snapshot ash')
    started, node = held(run, 'snapshot ash --delete', 'Popen .*blockcommit.*vda\nPopen')
    command(run, f'drain {node}', 0, 'CANCELLED')
    started.finish(120)
    move.goes_on(0)
    delete(run)


@case
def snapshot_backups(run):
    use_on_demand(run)
    command(run, 'snapshot ash')
    for stops in False, True:
        confirmed = write(run)
        if stops:
            command(run, 'stop ash --force')
        command(run, 'backup --vm=ash')
        command(run, 'restore ash --to=/vm/copy')
        run.expect(last_write(ASH / '../copy/disk.img') >= confirmed, 'the backup has the outdated disk')
        on('hv-1', 'rm -r /vm/copy', check=True)
    command(run, 'restore ash', 7, 'has a snapshot')
    delete(run)
    run.state = run.look()


@case
def snapshot_large(run):
    """Says how long the job takes for a sparse disk of 1 and of 100 GiB."""
    Move(run)
    data = ASH / 'disk.data.raw'
    (ASH / 'disk.data.raw.sparse').touch()
    for gib in 1, 100:
        node = run.state.vms['ash']
        on(node, f'virsh blockresize ash vdb {gib}G', check=True)
        # The bed's LUN has no room for the holes, so the preview would refuse.
        seconds = on(node, """mkdir -p /run/bascule-backup/t
            bash -c 'TIMEFORMAT=%R; time bascule-backup run ash /vm/ash t snapshot 0 ""' 2>&1""", check=True)
        run.expect(f'{gib << 30} ' in read(ASH / 'snapshot/ready'), 'there is no snapshot of that size')
        say(f'  {gib} GiB: {seconds.strip()} s')
        write(run)
        delete(run)
    on(node, 'virsh blockresize ash vdb 8M', check=True)
    os.remove(f'{data}.sparse')


@case
def clone(run):
    """Of a running VM with a snapshot, and then of the stopped one."""
    identity = re.findall(r'(?:<uuid>|mac address=")([^<"]+)', read(ASH / 'ash.xml'))
    command(run, 'snapshot ash')
    for stops in False, True:
        confirmed = write(run)
        if stops:
            command(run, 'stop ash --force')
        command(run, 'clone ash twin')
        twin = on(next(vm['node'] for vm in run.status()['vms'] if vm['name'] == 'twin'), 'virsh dumpxml twin')
        run.expect("<link state='down'/>" in twin, 'the clone is connected')
        run.expect(not any(text in twin for text in (*identity, '/ash')), 'the clone shares something with ash')
        run.expect(last_write(ASH / '../twin/disk.img') >= confirmed, 'the clone lacks a write')
        command(run, 'stop twin --force')
        command(run, 'remove twin --disks --confirm=bed')
    delete(run)
    run.state = run.look()
