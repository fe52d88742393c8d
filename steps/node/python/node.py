"""The settings of this node, its VMs, and the record of each VM's last backup."""
import contextlib
import fcntl
import os
import re
import select
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree

import folder as vm_folder
from folder import Folder, Task

ROOT = Path(os.environ.get('BASCULE_BACKUP_ROOT', '/'))  # for tests
SETTINGS = ROOT / 'etc/bascule/backup'
RUN = ROOT / 'run/bascule-backup'
PROGRAM = '/usr/local/sbin/bascule-backup'
MIB = 1 << 20
MARGIN_BYTES = 64 * MIB  # stays free on a LUN
DAY = 24 * 60 * 60
SCHEDULED = 'scheduled'  # the token of the timer's jobs
read = vm_folder.read


class Failure(Exception):
    """The kind selects the advice that the admin host adds to the text."""

    def __init__(self, text: str, kind: str = 'other') -> None:
        super().__init__(' '.join(text.split())[:400].rstrip('.'))
        self.kind = kind


def run(*command: str | Path, seconds: float = 120) -> str:
    try:
        done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, errors='replace', timeout=seconds)
    except subprocess.TimeoutExpired:
        raise Failure(f'{command[0]} {command[1]} did not end within {seconds} s') from None
    if done.returncode:
        raise Failure(f'{command[0]} {command[1]}: {done.stderr}')
    return done.stdout


def succeeds(*command: str | Path, seconds: float = 120) -> bool:
    try:
        run(*command, seconds=seconds)
    except Failure:
        return False
    return True


def replace(path: Path, text: str) -> None:
    part = path.with_name(f'{path.name}.{os.getpid()}.part')
    part.write_text(text)
    sync(part)
    part.replace(path)


def sync(*paths: Path) -> None:
    for path in paths:
        descriptor = os.open(path, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def settle_times(*paths: Path) -> None:
    """With lazytime, each node may have its own modification time of a file. Setting it makes all agree."""
    for path in paths:
        status = path.stat()
        os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns))
    sync(*paths)


def remove(path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


@contextlib.contextmanager
def locked(folder: Path) -> Iterator[None]:
    """On GFS2, this lock is cluster-wide."""
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


def read_settings(path: Path) -> dict[str, str]:
    return dict(re.findall(r'^(.+?) = ?(.*)$', read(path), re.MULTILINE))


def setting(key: str) -> str:
    return read_settings(SETTINGS / 'settings').get(key, '')


def is_read_only() -> bool:
    return setting('read_only') == 'yes'


def domains() -> list[str]:
    return sorted(path.name for path in (SETTINGS / 'vms').iterdir() if not path.suffix)


def section(domain: str) -> dict[str, str]:
    """The VM's section of the cluster file."""
    return read_settings(SETTINGS / 'vms' / domain)


def folders() -> dict[str, Path]:
    """Those of the VMs that exist, by domain."""
    found = {domain: run('bascule-job', 'folder', domain).rstrip('\n') for domain in domains()}
    return {domain: Path(folder) for domain, folder in found.items() if os.path.isdir(folder)}


def luns() -> list[Path]:
    first = Path(setting('vm_folder') or ROOT / 'vm')
    return [path for path in (first, *sorted(first.parent.glob(f'{first.name}-*')))
            if (path.is_mount() if ROOT == Path('/') else path.is_dir())]


def size_bytes(text: str) -> int:
    number, _, unit = text.partition(' ')
    return int(number) << 10 * 'BKMGTP'.index(unit[:1] or 'B')


def live_status(domain: str) -> ElementTree.Element | None:
    """libvirt's status file of a domain that runs on this node."""
    folder = ROOT / 'run/libvirt/qemu'
    pid, status = read(folder / f'{domain}.pid').strip(), read(folder / f'{domain}.xml')
    return ElementTree.fromstring(status) if pid and status and Path('/proc', pid).exists() else None


def admit(domain: str, folder: Path, task: Task) -> None:
    """Fails if the state of the folder forbids the task. A job asks before it writes any mark."""
    if refusal := Folder(folder, live_status(domain) is not None).refusal(task):
        rule, sign = refusal
        raise Failure(rule.text.format(sign), rule.kind)


def attribute(element: ElementTree.Element, path: str, name: str) -> str:
    found = element.find(path)
    return '' if found is None else found.get(name, '')


def free_bytes(folder: Path) -> int:
    return shutil.disk_usage(folder).free


def reserved_bytes(lun: Path) -> int:
    sections = {path.name: section(path.name) for path in lun.iterdir() if not path.is_symlink()}
    return vm_folder.reserved_bytes(lun, {domain: size_bytes(keys['memory']) for domain, keys in sections.items()
                                          if keys.get('offline_action') == 'save'})


def floor_bytes(folder: Path) -> int:
    """What has to stay free in this folder's file system. The node's own system needs more than a LUN."""
    mount = next(path for path in (folder.resolve(), *folder.resolve().parents) if path.is_mount())
    return 1024 * MIB if mount in (Path('/'), Path('/var')) else reserved_bytes(mount) + MARGIN_BYTES


def spare_bytes(folder: Path) -> int:
    return free_bytes(folder) - floor_bytes(folder)


def require_room(folder: Path, needed_bytes: int) -> None:
    missing = needed_bytes - free_bytes(folder)
    if missing > 0:
        raise Failure(f'{folder} needs {missing // MIB + 1} MiB more free space', 'room')


def require_memory(needed_bytes: int) -> None:
    """For a VM that the cluster does not know of."""
    available_kib = int(read(Path('/proc/meminfo')).partition('MemAvailable:')[2].split()[0])
    missing = needed_bytes + 256 * MIB - available_kib * 1024
    if missing > 0:
        raise Failure(f'the node needs {missing // MIB + 1} MiB more free memory', 'memory')


@contextlib.contextmanager
def claim(folder: Path, subject: str, size_bytes: int, check: Callable[[], None] | None = None) -> Iterator[None]:
    """Keeps that much from other jobs. No other claim comes between check() and this one."""
    path = folder / (vm_folder.CLAIM + subject.split('/')[0])
    with contextlib.ExitStack() as stack:
        with locked(folder):
            if check:
                check()
            with contextlib.suppress(OSError):  # a full LUN has nothing to claim, and a way out must still work
                stack.callback(path.unlink, missing_ok=True)
                path.write_text(f'{size_bytes} {subject}\n')
                fcntl.flock(stack.enter_context(path.open()), fcntl.LOCK_EX)
        yield


def claim_memory(token: str, size_bytes: int) -> contextlib.AbstractContextManager[None]:
    RUN.mkdir(parents=True, exist_ok=True)
    return claim(RUN, token, size_bytes,
                 lambda: require_memory(size_bytes + sum(size for size, _ in vm_folder.live_claims(RUN))))


@dataclass
class Job:
    domain: str
    folder: Path
    token: str
    total_bytes: int = 0
    done_bytes: int = 0
    reported: float = field(default=0, init=False)

    def receipt(self, is_copy: bool = False) -> str:
        """Empty for a job whose command keeps no record."""
        record_id, found, _ = self.token.partition('_')
        return f'{record_id} {"copy" if is_copy else "own"}\n' if found else ''

    def report_progress(self) -> None:
        if time.monotonic() - self.reported < 1 and self.done_bytes < self.total_bytes:
            return
        self.reported = time.monotonic()
        self.publish(f'{self.done_bytes} {self.total_bytes}')
        percent = 100 * self.done_bytes // max(self.total_bytes, 1)
        Path(os.environ.get('JOB_PROGRESS', os.devnull)).write_text(f'{percent}\n')

    def publish(self, progress: str) -> None:
        replace(RUN / self.token / 'progress', progress + '\n')

    def require_valid(self) -> None:
        if not succeeds('bascule-job', 'valid', self.domain):
            raise Failure('the VM was started meanwhile', 'cancelled')


class StepJob(Job):
    """A job of `apply`, whose step reads its output."""

    def publish(self, progress: str) -> None:
        print('progress', progress, flush=True)


def prepare_process() -> None:
    os.umask(0o077)
    os.environ.update(LC_ALL='C.UTF-8', LIBVIRT_DEFAULT_URI='qemu:///system')


@contextlib.contextmanager
def step_job(domain: str, folder: Path) -> Iterator[StepJob]:
    """The step takes the last line for the reason of a failure."""
    prepare_process()
    try:
        yield StepJob(domain, folder, '')
    except (Failure, OSError) as error:
        sys.exit(str(error))


def qemu_img(job: Job, size_bytes: int, verb: str, *words: str | Path, watch: Callable[[], None] | None = None) -> None:
    """Adds its progress to that of the job, and calls watch() four times a second."""
    before, output = job.done_bytes, b''
    with subprocess.Popen(['qemu-img', verb, '-p', *words], stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as tool:
        assert tool.stdout
        try:
            while True:
                if select.select([tool.stdout], [], [], 0.25)[0]:
                    if not (more := os.read(tool.stdout.fileno(), 4096)):
                        break
                    output += more
                if percents := re.findall(rb'(\d+)\.\d+/100%', output):
                    job.done_bytes = before + size_bytes * int(percents[-1]) // 100
                    job.report_progress()
                if watch:
                    watch()
            if tool.wait():
                raise Failure(os.fsdecode(re.sub(rb'\(\S+/100%\)', b'', output)))
        finally:
            tool.kill()


@dataclass
class Record:
    """The file backup.last in the VM's folder. `status` reads it, and so never waits for the repository."""
    backup_time: int = 0
    drill_time: int = 0
    error: str = ''
    seconds: int = 0  # of the last backup that has read everything
    changes_seconds: int = 0  # of the last one that has read only changes

    @classmethod
    def load(cls, folder: Path) -> 'Record':
        found = re.match(r'(\d+) (\d+) (.*)\n?(\d*) ?(\d*)', read(folder / 'backup.last'))
        if not found:
            return cls()
        return cls(int(found[1]), int(found[2]), found[3], int(found[4] or 0), int(found[5] or 0))

    def save(self, folder: Path) -> None:
        times = f'{self.seconds} {self.changes_seconds}' if self.changes_seconds else self.seconds
        replace(folder / 'backup.last',
                f'{self.backup_time} {self.drill_time} {self.error}\n{times}\n')
