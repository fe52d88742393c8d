"""Fixed cases in which a command goes on after a wait, or leaves its record behind."""
import signal

import clusterfile
import observe
from admin import FILE, Command
from backups import command, ended, use_on_demand
from cases import case
from clusterfile import ADDRESSES
from interrupted import TWIN, goes_back, kill, remove_twin, unfinished
from machines import on, until
from runner import Runner
from slowness import set_buttons
from snapshots import held, write

CLONED, FETCHED = '^os.rename .*/vm/twin', r'^os.rename .*\.complete'


def release(run: Runner, node: str) -> None:
    on(node, 'rm /run/move-held', check=True)
    run.expect(until(lambda: not on(node, 'systemctl list-units --no-legend "bascule-backup-*.service"'), 300, 1),
               'the job does not end')


@case
def clone_beside_a_ups_shutdown(run: Runner) -> None:
    """The copy ends while the shutdown waits for the deaf elm."""
    command(run, 'stop oak')
    clone, node = held(run, 'clone oak twin', CLONED)
    set_buttons(False, 'elm')
    shutdown = Command('second shutdown --deadline=90 --autostart'.split())
    run.expect(until(lambda: 'ash' not in observe.qemus(), 120, 0.5), 'ash does not stop')
    release(run, node)
    ended(run, shutdown, 0)
    ended(run, clone, 3, 'has ended this command')
    run.expect(not any(on(node, 'pgrep -x corosync') for node in run.state.nodes), 'the cluster runs again')
    command(run, 'startup')
    run.await_rest()
    command(run, 'clone oak twin')
    command(run, 'start oak')
    remove_twin(run)


def restore_wakes_up(run: Runner, other: str) -> None:
    restore, node = held(run, 'restore ash', FETCHED)
    restore.process.send_signal(signal.SIGSTOP)
    release(run, node)
    for node in run.state.nodes:  # as after 150 s
        on(node, "sed -i 's/ .*/ -151/' /run/bascule/intents/vm-ash", check=True)
    run.expect(unfinished(run), 'status does not call the restore unfinished')
    command(run, other)
    run.guests.confirmed['ash'] = 0
    write(run)
    qemu = observe.qemus()['ash']
    restore.process.send_signal(signal.SIGCONT)
    ended(run, restore, 3, 'finished, given up or replaced')
    run.expect(observe.qemus().get('ash') == qemu, 'the old restore has stopped ash')
    run.expect(not unfinished(run), 'its record is open again')


@case
def suspended_restore(run: Runner) -> None:
    use_on_demand(run)
    command(run, 'backup ash')
    restore_wakes_up(run, 'second restore ash')
    restore_wakes_up(run, 'second restore ash --abandon')
    command(run, 'restore ash --delete-replaced')
    run.state = run.look()


@case
def clone_beside_an_edit(run: Runner) -> None:
    def keep(rule: str) -> None:
        with clusterfile.edit(FILE) as sections:
            sections['backup']['keep'] = rule
        command(run, 'apply')

    use_on_demand(run)
    keep('2 last')
    clone, node = held(run, 'clone ash twin', CLONED)
    keep('30 daily 12 monthly')
    release(run, node)
    ended(run, clone, 0)
    command(run, 'check --only=cluster/backup')
    remove_twin(run)


@case
def old_records(run: Runner) -> None:
    use_on_demand(run)
    command(run, 'backup ash')
    restore, node = held(run, 'restore ash', '^os.rmdir .*restore.ready')
    kill(run, restore)
    release(run, node)
    run.expect(unfinished(run), 'status does not name the restore')
    command(run, 'start ash')
    run.expect(not unfinished(run), 'the start has not finished the restore')
    run.guests.confirmed['ash'] = 0
    goes_back(run, 'backup ash', lambda: command(run, 'restore ash'))
    command(run, 'restore ash --delete-replaced')

    command(run, f'add fir --address={ADDRESSES["fir"]} --memory=64MiB')
    clone, node = held(run, 'clone fir twin', CLONED)
    kill(run, clone)
    release(run, node)
    command(run, 'remove fir --disks --confirm=bed')
    run.expect('no longer has its VM' in unfinished(run), 'status does not say that fir is gone')
    command(run, 'clone fir twin --abandon --confirm=fir')
    run.expect(not unfinished(run) and not TWIN.exists(), 'the clone has left its record or its copy')
    run.state = run.look()
