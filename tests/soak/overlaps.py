"""Fixed cases for commands that come while another one waits for a guest or copies disks."""
import shutil
import signal
import time

import observe
from admin import FILE, Command
from backups import command
from cases import case
from machines import LIVE, on, until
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
