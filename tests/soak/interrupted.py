"""Fixed cases in which a command loses its admin host, and is repeated."""
import shutil
import signal
import sys
from pathlib import Path

import machines
from admin import FILE, SECRETS, Command
from backups import command, ended, last_write, use_on_demand
from cases import case, other_node
from clusterfile import ADDRESSES
from machines import LIVE, init_of, on, read, until
from overlaps import waiting
from runner import say
from snapshots import ASH, held, write

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / 'support'))
import actiontable  # noqa: E402

TWIN, PART = ASH.with_name('twin'), ASH.with_name('ash.clone.part')
JOBS = '''for job in /run/bascule/jobs/*; do [ ! -d $job ] || [ -s $job/code ] || echo $job; done
    systemctl list-units --no-legend "bascule-backup-*.service" '''


def node_jobs(run):
    return {read(path) for node in run.state.nodes
            for path in Path(f'/proc/{init_of(node)}/root/run/bascule/jobs').glob('*/pid')} - {''}


def is_at(run, step):
    return any(f'\topen\t{step}' in read(path) for node in run.state.nodes
               for path in Path(f'/proc/{init_of(node)}/root/var/lib/bascule/intents').glob('*'))


def unfinished(run):
    return ' '.join(trouble['text'] for trouble in run.status()['troubles'] if trouble['id'] == 'unfinished')


def interrupt(run, text, step=None, how=signal.SIGKILL):
    """At that step of its record, or else once a node has its first job."""
    say(f'{text}, interrupted at {step or "its first job"}')
    earlier, started = node_jobs(run), Command(text.split())
    until(lambda: (is_at(run, step) if step else node_jobs(run) - earlier) or not started.running(), 300, 0.02)
    started.process.send_signal(how)
    ended(run, started, -how if how == signal.SIGKILL else 3)


def repeat(run, text):
    """The lease of a killed command keeps the second admin host out for a minute."""
    if text.startswith('second'):
        until(lambda: not any(on(node, 'find /run/bascule/lease -mmin -1') for node in run.state.nodes), 90, 2)
    repeated = command(run, text)
    if text.startswith('second'):
        shutil.copy(LIVE / 'second/bed.ini', FILE)
    run.expect(not unfinished(run), f'{text} stays unfinished')
    return repeated


class Round:
    def __init__(self, run):
        self.run, self.verbs = run, set()

    def take(self, text, step=None, host='', boots='', how=signal.SIGKILL):
        """Only the guests in `boots` may have another boot count afterwards. Returns the new state."""
        run, verb = self.run, text.split()[0]
        interrupt(run, text, step, how)
        if step:
            run.expect(f'bascule {verb} ' in unfinished(run), f'status does not name {text}')
        else:
            until(lambda: not any(on(node, JOBS) for node in run.state.nodes), 600, 1)
        repeat(run, f'{host} {text}'.strip())
        self.verbs.add(verb)
        if verb != 'shutdown':
            before, run.state = run.state.boots, run.look()
            for vm in before.keys() - set(boots.split()):
                run.expect(run.state.boots.get(vm) == before[vm], f'{text} has stopped or booted {vm}')
        return run.state


def goes_back(run, marking, returning):
    """ash must run again, with the writes before the first command and without those after it."""
    before = write(run)
    command(run, marking)
    later = write(run)
    run.guests.confirmed['ash'] = before
    returning()
    run.expect(until(lambda: run.guests.ask('ash'), 90), 'ash is off')
    run.expect(run.guests.confirmed['ash'] < later, 'ash has kept its newer data')


def remove_twin(run):
    command(run, 'stop twin --force')
    command(run, 'remove twin --disks --confirm=bed')
    run.state = run.look()


@case
def interrupted(run):
    """Each entry of the action table, once."""
    use_on_demand(run)
    each, node = Round(run), other_node(run, run.state.vms['elm'])
    goes_back(run, 'snapshot ash',
              lambda: each.take('snapshot ash --revert', 'snapshot-revert', 'second', 'ash', signal.SIGHUP))
    command(run, 'snapshot ash --delete')
    goes_back(run, 'backup ash', lambda: each.take('restore ash', 'operate/start', boots='ash'))
    run.expect(not list(ASH.glob('*.before.1')), 'the restore was committed twice')
    command(run, 'restore ash --delete-replaced')
    each.take('backup ash elm', 'backup elm')
    each.take('drill restore --vm=elm')
    each.take(f'repository --replace --confirm=bed --secrets={SECRETS}', 'apply')
    run.expect(each.take('clone ash twin', 'apply').vms.get('twin'), 'the clone does not run')
    command(run, 'stop twin --force')
    each.take('remove twin --disks --confirm=bed', 'apply')
    run.expect(not TWIN.exists() and 'twin' not in FILE.read_text(), 'the clone is not removed')
    each.take(f'add fir --address={ADDRESSES["fir"]} --memory=64MiB', 'apply')
    run.expect('fir' in run.state.boots, 'fir does not answer')
    run.take('remove fir --disks --confirm=bed')
    run.expect(each.take(f'move elm --to={node}').vms['elm'] == node, 'elm has not moved')
    stop = waiting(run, 'stop elm')
    each.take('cancel elm')
    ended(run, stop, 3)
    command(run, 'stop elm --force')  # its next boot hears the button again
    command(run, 'start elm')
    run.expect('elm' in each.take('stop elm', boots='elm').stopped, 'elm has not stopped')
    each.take('insert elm admin:cd.iso')
    run.expect(each.take('start elm').boots.get('elm'), 'elm has not started')
    for text, loaded in ('restart elm', True), ('eject elm', False):
        each.take(text, boots='elm' * loaded)
        run.expect(('cd.iso' in on(run.state.vms['elm'], 'virsh domblklist elm')) == loaded, 'the medium is wrong')
    node = run.state.vms['elm']
    run.expect(node not in each.take(f'drain {node}').vms.values(), 'the node is not empty')
    run.expect(each.take(f'resume {node}').vms['elm'] == node, 'elm has not come back')
    each.take('shutdown', 'operate/leave')
    each.take('startup', 'operate/release', boots=' '.join(run.state.vms))
    run.expect(run.state.boots.keys() == run.state.vms.keys(), 'a guest has not started')
    run.expect(not (missing := actiontable.entries().keys() - each.verbs), f'not interrupted: {missing}')


def kill(run, started):
    started.process.kill()
    ended(run, started, -signal.SIGKILL)


def clone_cancelled_and_continued(run):
    started, node = held(run, 'clone ash twin', 'Popen .*convert')
    run.expect(not unfinished(run), 'a running command counts as unfinished')
    started.process.send_signal(signal.SIGINT)
    ended(run, started, 3, 'cancelled')
    run.expect(not (PART.exists() or TWIN.exists() or unfinished(run)), 'Ctrl-C has left something')
    started, node = held(run, 'clone ash twin', '^os.rename .*/vm/twin')
    kill(run, started)
    run.expect(f'still runs on {node}' in unfinished(run), 'status does not name the job')
    inode, started = (PART / 'disk.img').stat().st_ino, Command('second clone ash twin'.split())
    until(lambda: not unfinished(run) or not started.running(), 120, 1)
    on(node, 'rm /run/move-held')
    ended(run, started, 0)
    run.expect((TWIN / 'disk.img').stat().st_ino == inode, 'the disk was copied again')
    shutil.copy(LIVE / 'second/bed.ini', FILE)
    remove_twin(run)


def clone_abandoned(run):
    started, node = held(run, 'clone ash twin', 'Popen .*convert')
    kill(run, started)
    on(node, 'rm /run/move-held')
    run.expect(until(lambda: 'left /vm/twin' in unfinished(run), 120, 1), 'status does not show the copy')
    repeat(run, 'clone ash twin --abandon --confirm=ash')
    run.expect(not list(ASH.parent.glob('twin*')), 'the copy is not deleted')


def restore_keeps_its_copy(run):
    """The node dies when the new disks are in place, so only their receipt says that."""
    command(run, 'backup ash')
    started, node = held(run, 'restore ash', r'^os.rename .*\.complete')
    kill(run, started)
    on(node, 'rm /run/move-held')
    run.expect(until(lambda: 'restore.part' in unfinished(run), 120, 1), 'status does not show the copy')
    inode, newest = (ASH / 'restore.part/disk.img').stat().st_ino, write(run)
    started, node = held(run, 'restore ash', '^os.rmdir .*restore.ready')
    machines.set_power(node, False)
    ended(run, started, 4, 'ash now runs on no node')
    machines.set_power(node, True)
    machines.await_boot(node)
    run.guests.confirmed['ash'] = 0
    run.await_rest()
    repeat(run, 'restore ash')
    run.expect((ASH / 'disk.img').stat().st_ino == inode, 'the backup was fetched again')
    run.expect(last_write(ASH / 'disk.img.before') >= newest, 'the replaced disk is not the original')
    run.expect(until(lambda: run.guests.ask('ash'), 90), 'ash is off')
    command(run, 'restore ash --delete-replaced')


@case
def interrupted_copies(run):
    use_on_demand(run)
    clone_cancelled_and_continued(run)
    clone_abandoned(run)
    restore_keeps_its_copy(run)
    run.state = run.look()
