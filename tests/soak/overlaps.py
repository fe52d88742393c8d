"""Fixed cases for commands that come while another one waits for a guest or copies disks."""
import re
import shutil
import signal
import time

import backups
import observe
import slowness
from admin import FILE, Command
from backups import command
from cases import case
from machines import LIVE, await_boot, on, set_power, until
from runner import say
from slowness import set_buttons
from snapshots import held


def waiting(run, text):
    """Begins a command, which waits for the deaf elm."""
    say(f'{text}, which waits')
    set_buttons(False, 'elm')
    started = Command(text.split())
    run.expect(until(lambda: any(vm['name'] == 'elm' and vm['state'] == 'stopping' for vm in run.status()['vms']),
                     120, 2), 'elm is not stopping')
    return started


def ends(run, started, *codes):
    run.expect(started.finish(180).code in codes, f'{started.words} exits with {started.code}: {started.errors()}')


@case
def beside_a_stop(run):
    stop = waiting(run, 'stop elm')
    command(run, 'second restart oak')
    command(run, 'move ash')
    run.expect(stop.running() and observe.qemus()['elm'] == run.state.qemus['elm'], 'the stop has not waited')
    command(run, 'stop elm --force')
    ends(run, stop, 0)
    command(run, 'start elm')
    run.state = run.look()


@case
def beside_a_restart(run):
    """The second VM's turn comes after another admin host has had the lease."""
    restart = waiting(run, 'restart elm oak')
    command(run, 'second move ash')
    set_buttons(True, 'elm')
    ends(run, restart, 0)
    before, run.state = run.state, run.look()
    run.expect(all(run.state.boots[vm] == before.boots[vm] + (vm != 'ash') for vm in ('ash', 'elm', 'oak')),
               f'the boots have gone from {before.boots} to {run.state.boots}')
    restart = waiting(run, 'restart elm')
    command(run, 'stop elm --force')
    ends(run, restart, 3)
    run.expect('elm' not in run.look().qemus, 'the restart has undone the forced stop')
    command(run, 'start elm')
    run.state = run.look()


@case
def start_during_a_stop(run):
    stop = waiting(run, 'stop elm')
    stop.process.send_signal(signal.SIGHUP)
    stop.finish(60)
    command(run, 'start elm', 7, 'still at work')
    command(run, 'second cancel elm')
    command(run, 'start elm')
    run.expect(run.look().qemus['elm'] == run.state.qemus['elm'], 'elm has not kept running')
    command(run, 'stop elm --force')  # it would notice the old button
    command(run, 'start elm')
    run.state = run.look()


@case
def deadline_after_a_shutdown(run):
    plain = waiting(run, 'shutdown')
    urgent = Command('shutdown --deadline=45 --autostart'.split())
    run.expect(until(lambda: not observe.qemus(), 45, 0.5), 'a guest outlives the deadline')
    say(f'  all guests are off after {time.time() - urgent.began:.0f} s')
    ends(run, urgent, 0)
    ends(run, plain, 3, 7)
    run.expect('stop-all-resources' not in on('hv-1', 'cat /var/lib/pacemaker/cib/cib.xml', check=True),
               'no VM would return with the power')
    command(run, 'startup')
    run.state = run.look()


@case
def boot_during_migration(run):
    """The copies would never end. The last one has outlived its command."""
    backups.use_on_demand(run)
    move = run.take('restart elm + midway second move ash').commands[1]
    run.expect('gave way' in move.text, 'the migration has not given way to the restart')
    run.take('backup --vm=elm')
    move = run.take('restore elm + midway second move ash').commands[1]
    run.expect(move.code == 7, 'the move is not refused during the restore')
    run.take('stop elm')
    slowness.set_speed(1, endless=True)
    move = Command(['move', 'ash'])
    run.expect(until(lambda: slowness.copying(run.state), 120), 'ash does not migrate')
    move.finish(0)
    start = Command(['start', 'elm'])
    run.expect(until(lambda: 'elm' in observe.qemus(), 120), 'elm waits for the migration')
    slowness.set_speed()
    ends(run, start, 0)
    before, run.state = run.state, run.look()
    run.expect(run.state.vms['ash'] != before.vms['ash'] and 'ash' in run.state.migrated,
               'the migration has not been repeated')


@case
def ups_during_restore(run):
    """The restore waits for elm, and has not touched its disks. That of oak was killed."""
    backups.use_on_demand(run)
    for vm in 'elm', 'oak':
        command(run, f'backup --vm={vm}')
    killed = Command(['restore', 'oak'])
    run.expect(until(lambda: 'oak' not in observe.qemus(), 180), 'oak does not stop')
    killed.finish(0)
    until(lambda: not observe.is_busy(), 180)
    restore = waiting(run, 'restore elm')
    shutdown = Command('second shutdown --deadline=90 --autostart'.split())
    run.expect(until(shutdown.has_begun, 90), 'the shutdown does not begin')
    until(lambda: 'ash' not in observe.qemus(), 30)
    set_buttons(True, 'elm')
    ends(run, shutdown, 0)
    ends(run, restore, 3, 7)
    for powered in False, True:
        for node in run.state.nodes:
            set_power(node, powered)
    run.expect(all(map(await_boot, run.state.nodes)), 'a node does not boot')
    run.expect(until(lambda: {'ash', 'elm'} <= observe.qemus().keys(), 300, 1),
               'a VM does not return')
    run.state = run.look()
    named = re.findall(r'(\w+) (?:stays|will stay) off', shutdown.text)
    run.expect(named == ['oak'] == [*run.state.stopped], f'the shutdown has named {named}')
    for vm in 'oak', 'elm':
        run.guests.confirmed.pop(vm)
        command(run, f'restore {vm}')
    run.state = run.look()


@case
def suspended_admin_host(run):
    """During another VM's command, a shutdown, and its own repeat."""
    backups.use_on_demand(run)
    run.take('backup --vm=elm')
    for other in 'restart oak', 'shutdown --deadline=240', 'restore elm':
        outcome = run.take(f'restore elm + suspend 1 second {other}')
        run.expect(outcome.at_wake is not None, 'the restore has ended before its suspension')


@case
def suspended_past_the_lease(run):
    """Before the first job has started, and while it runs."""
    run.take('restart ash elm + suspend 0 second restart oak')
    run.take('restart ash elm + suspend 0.1 second restart oak')
    run.take('move ash + suspend 0.5 second restart oak')


@case
def two_copies(run):
    """The first clone has claimed its room, but has written nothing yet."""
    slow, node = held(run, 'clone ash slow', 'Popen .*qemu-img.*convert')
    size = (LIVE / 'share/ash/disk.img').stat().st_size
    filler = LIVE / 'share/filler/disk.img'  # its holes count as reserved
    filler.parent.mkdir()
    holes = sum(max(0, one.stat().st_size - one.stat().st_blocks * 512) for one in LIVE.glob('share/*/disk*.img'))
    with filler.open('wb') as file:
        file.truncate(shutil.disk_usage(filler).free - holes - (64 << 20) - size * 3 // 2)
    command(run, 'clone elm quick', 7, 'MiB')
    shutil.rmtree(filler.parent)
    command(run, 'clone elm quick')
    on(node, 'rm /run/move-held', check=True)
    ends(run, slow, 0)
    run.expect('[vm slow]' in FILE.read_text() and '[vm quick]' in FILE.read_text(), 'an edit of the file is lost')
    run.expect(not [*LIVE.glob('share/.claim.*')], 'a claim is left')
    for name in 'slow', 'quick':
        command(run, f'stop {name} --force')
        command(run, f'remove {name} --disks --confirm=bed')
    run.state = run.look()
