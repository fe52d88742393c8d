"""Runs a task, for the admin host or for the timer, and records how it has ended."""
import contextlib
import re
import signal
import subprocess
import time
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from xml.etree import ElementTree

import access
import check
import clone
import drill
import extract
import node
import outcome
import overlay
import pieces
import repository
import restore
import schedule
import snapshot
import take
from folder import BUSY, Folder, State, Task
from node import DAY, PROGRAM, RUN, SCHEDULED, Failure, Job, Record
from outcome import Outcome

Work = Callable[..., list[object] | None]
JOB_CODES = {
    75: Failure(BUSY, 'busy'),
    77: Failure('the VM still runs under the resource agent VirtualDomain', 'agent'),
}
CANCELLED = Failure('the job was cancelled or killed', 'cancelled')
DRILL_SECONDS = '600'


def take_over(_: Job) -> None:
    access.require_known()
    repository.take_over()


VM_TASKS: dict[str, Work] = {
    'backup': take.take, 'fetch': restore.fetch, 'commit': restore.commit, 'export': restore.export,
    'drill': drill.drill, 'verify': restore.verify, 'overwrite': restore.overwrite, 'create': restore.create,
    'put-back': restore.put_back, 'delete-replaced': restore.delete_replaced, 'clone': clone.clone,
    'snapshot': snapshot.create, 'snapshot-revert': snapshot.revert, 'snapshot-delete': snapshot.delete,
}
# These touch no VM's folder, and so run beside its job.
OTHER_TASKS: dict[str, Work] = {
    'extract': extract.extract, 'check': lambda _: check.check_all(), 'take-over': take_over,
    'dismiss': lambda _: outcome.clear('restore.*', 'drill.*', 'thaw.*'),
}
RESTORES = 'fetch', 'commit', 'export', 'verify', 'overwrite', 'create', 'extract'
# What `status` calls the job, if not "restore".
KINDS = {'backup': 'backup', 'drill': 'drill', 'clone': 'clone', 'snapshot': 'snapshot', 'snapshot-revert': 'snapshot',
         'snapshot-delete': 'merge'}


def row(*fields: object) -> str:
    return '\t'.join(re.sub(r'[\t\n]', ' ', str(field)) or '-' for field in fields)


def attempt(task: Work, *arguments: object) -> str:
    """Returns the row of its result."""
    try:
        return row('ok', *(task(*arguments) or []))
    except Failure as error:
        return row(error.kind, error)
    except (OSError, ValueError, KeyError, ElementTree.ParseError) as error:
        return row('other', f'{type(error).__name__}: {error}')


# ---- inside the VM's job (bascule-job) ----

def clean(job: Job) -> None:
    """Also removes what a job has left whose node died."""
    pieces.unmount(pieces.point_of(job.domain))
    if not take.release(job.domain, 5):
        node.succeeds('systemd-run', '--collect', f'--unit=bascule-release-{job.domain}', PROGRAM, 'release',
                      job.domain)
        raise Failure('libvirt or the guest agent does not end the previous backup', 'busy')
    drill.discard(job.domain, job.folder)
    node.remove(job.folder / take.SCRATCH)
    if not Folder(job.folder).signs(State.FETCHED):
        node.remove(job.folder / restore.PART)
    with contextlib.suppress(OSError):
        job.folder.rmdir()  # of a VM that could not be restored


def needed_bytes(domain: str, folder: Path, task: str) -> int:
    """For the preview of a snapshot or a clone. Fails if the task would."""
    node.admit(domain, folder, Task.named(task))
    if task == 'clone':
        return sum(disk.size_bytes for disk in clone.disks_of(domain, folder))
    if task == 'snapshot-revert':
        snapshot.require_revertible(folder)
        return 0
    snapshot.require_possible(domain, folder)
    return snapshot.largest_bytes(domain, folder)


def work(job: Job, task: str, arguments: list[str]) -> list[object] | None:
    if (RUN / job.token / 'cancelled').exists():
        raise CANCELLED  # while this job's unit was starting
    node.admit(job.domain, job.folder, Task.named(task))
    if task in ('fetch', 'verify') and restore.renew(job, task, *arguments):
        return []
    clean(job)
    if job.folder.exists() and node.live_status(job.domain) is None:
        restore.swap(job.domain, job.folder)
        with node.locked(job.folder):
            overlay.finish_revert(job.domain, job.folder)
    return VM_TASKS[task](job, *arguments)


# ---- around it ----

def cancel_job(domain: str) -> None:
    """When systemd stops a unit, its signal also reaches a process that starts in the same moment."""
    while subprocess.call(['bascule-job', 'cancel', domain], stdin=subprocess.DEVNULL) == -signal.SIGTERM:
        time.sleep(0.1)


def run_in_vm_job(job: Job, task: str, *arguments: str) -> str:
    """The table says which task does not wait for hours behind a backup or a drill."""
    folder = Folder(job.folder, node.live_status(job.domain) is not None, node.ROOT / 'run/bascule-job' / job.domain)
    try:
        if folder.job_state() and not folder.refusal(Task.named(task)):
            cancel_job(job.domain)
        code = subprocess.call(['bascule-job', 'run', job.domain, KINDS.get(task, 'restore'),
                                PROGRAM, str(job.folder), job.token, task, *arguments], stdin=subprocess.DEVNULL)
    except Failure:  # this unit is being stopped
        (RUN / job.token / 'cancelled').touch()
        cancel_job(job.domain)
        code = 1
    refusal = JOB_CODES.get(code, CANCELLED)
    if code and refusal is CANCELLED:
        take.release(job.domain, 5)  # its clean-up may have been killed too
    return node.read(RUN / job.token / 'outcome') or row(refusal.kind, refusal)


def record(job: Job, task: str, kind: str, text: str) -> None:
    """For `status`. A job that could not begin says nothing about the backups, unless nobody has seen its refusal."""
    if kind in ('damaged', 'changed') or (task == 'check' and kind not in ('ok', 'cancelled')):
        outcome.fail('check', text, 'damaged' if kind == 'damaged' else 'failed')
    if task == 'backup' and kind not in ('ok', 'busy'):
        last = Record.load(job.folder)
        last.error = text
        last.save(job.folder)
    if task != 'drill' and task not in RESTORES:
        return
    name = f'{"drill" if task == "drill" else "restore"}.{job.domain}'
    refused = kind in ('input', 'path', 'drive', 'content', 'room', 'memory', 'agent') and job.token != SCHEDULED
    if task == 'extract' and Outcome.load(name).state == 'failed':
        return  # single files say nothing about a failed restore of the whole VM
    if kind == 'ok':
        outcome.clear(name)
    elif kind not in ('busy', 'cancelled') and not refused:
        outcome.fail(name, text, 'files' if task == 'extract' else 'failed')


def supervise(domain: str, folder: str, token: str, task: str, *arguments: str) -> str:
    """Runs a task, and publishes its result after the clean-up. Returns "ok", or a Failure's kind."""
    (RUN / token).mkdir(parents=True, exist_ok=True)
    job = Job(domain, Path(folder), token)
    if task in OTHER_TASKS:
        result = attempt(OTHER_TASKS[task], job, *arguments)
    else:
        job.folder = Path(node.run('bascule-job', 'folder', domain).rstrip('\n') or folder)
        result = run_in_vm_job(job, task, *arguments)
    kind, _, text = result.partition('\t')
    print(f'{task} of {domain}: {kind}: {text}', flush=True)
    with contextlib.suppress(OSError):  # the LUN may be full, or unmounted by now
        record(job, task, kind, text)
    node.replace(RUN / token / 'result', result + '\n')
    if 'already locked' in text:
        repository.restic('unlock')  # only the locks of dead processes
    return kind


# ---- the timer ----

def maintain(name: str, task: Work) -> str:
    """A prune has to wait for the other nodes' backups, but not for days."""
    kind, _, text = attempt(task).partition('\t')
    print(f'{name}: {kind}: {text}', flush=True)
    last = Outcome.load(name)
    if name == 'prune' and 'already locked' in text and time.time() - last.passed < 2 * DAY:
        return 'busy'
    if kind != 'ok':
        outcome.fail(name, text, 'damaged' if kind == 'damaged' else 'failed')
    return kind


def maintain_repository(slot: float) -> set[str]:
    """Nothing expires unless the day's check has passed."""
    def has_passed(name: str) -> bool:
        last = Outcome.load(name)
        return last.state == 'ok' and last.passed >= slot

    if outcome.is_damaged():
        return {'damaged'}
    results = set() if has_passed('check') else {maintain('check', check.check_part)}
    if not node.setting('keep'):
        outcome.clear('prune')
    # Pruning locks the repository, so the other nodes get half a day to finish.
    elif has_passed('check') and not has_passed('prune') and (not schedule.due(slot) or time.time() - slot > DAY / 2):
        results.add(maintain('prune', schedule.prune))
    return results


def run_schedule() -> bool:
    """The elected node tries all VMs, and bascule-job refuses those that run elsewhere."""
    def run(domain: str, folder: Path, *task: str) -> str:
        if (not elected and node.live_status(domain) is None) or Folder(folder).refusal(Task.SCHEDULED):
            return 'busy'
        node.remove(RUN / SCHEDULED)
        return supervise(domain, str(folder), SCHEDULED, *task)

    if node.is_read_only():
        return True
    slot = schedule.last_slot(datetime.now(), node.setting('at'))
    elected, results = schedule.is_elected(), set()
    for domain, folder in schedule.due(slot).items():
        if Record.load(folder).backup_time < slot:
            results.add(run(domain, folder, 'backup', ''))
    if elected and node.luns():
        results |= maintain_repository(slot)
    # One drill at a time, so that the next backups do not wait behind many.
    for domain, folder in schedule.drills_due(slot).items():
        backup_id = time.strftime(repository.ID_FORMAT, time.gmtime(Record.load(folder).backup_time))
        if (kind := run(domain, folder, 'drill', backup_id, DRILL_SECONDS)) != 'busy':
            results.add(kind)
            break
    return results <= {'ok', 'busy'}
