"""The processor time of a stopped VM's backups, against `qemu-img convert -c` with zstd, and of its restore,
against `restic restore`.

usage: bench-backup.py [MIB]    half of the disk holds this machine's libraries, and half is empty
"""
import itertools
import os
import random
import subprocess
import sys
import time
from pathlib import Path

from backupnode import FOLDER, ROOT, definition, put

import node
import repository
import take
from node import MIB

DISK = FOLDER / 'disk.img'


def fill(size_bytes):
    """Each pass over the files maps their bytes to others, so that no pass is a duplicate."""
    files = sorted(path for path in Path('/usr/lib').rglob('*.so*') if path.is_file() and not path.is_symlink())
    with DISK.open('wb') as disk:
        for shift, path in itertools.product(range(256), files):
            room = size_bytes // 2 - disk.tell()
            if not room:
                break
            disk.write(path.read_bytes()[:room].translate(bytes((byte + shift) % 256 for byte in range(256))))
        disk.truncate(size_bytes)


def stored_mib():
    return sum(path.stat().st_size for path in (ROOT / 'repository').rglob('*') if path.is_file()) / MIB


def measure(name, command):
    """Prints a row. Returns the processor seconds of the command and its children, and the MiB that it has stored."""
    began, before_mib = time.monotonic(), stored_mib()
    _, status, usage = os.wait4(os.posix_spawnp(command[0], command, os.environ), 0)
    if status:
        sys.exit(f'{name} has failed')
    seconds, added_mib = usage.ru_utime + usage.ru_stime, stored_mib() - before_mib
    print(f'{name:18}{seconds:8.1f}{time.monotonic() - began:10.1f}{usage.ru_maxrss / 1024:12.0f}{added_mib:11.2f}')
    return seconds, added_mib


def run_task(name, *task):
    row = measure(name, [sys.executable, '-B', Path(take.__file__).with_name('main.py'), 'run', 'web', FOLDER, 'token',
                         *task])
    if not (outcome := node.read(node.RUN / 'token/outcome')).startswith('ok'):
        sys.exit(outcome)
    return row


def main(size_mib):
    put(FOLDER / 'web.xml', definition('disk.img'))
    # A child inherits the peak memory of its parent, so this process must stay small.
    if not os.fork():
        fill(size_mib * MIB)
        os._exit(0)
    os.wait()
    repository.restic('init')
    print(subprocess.check_output(['restic', 'version'], text=True).partition(' compiled')[0], f'on {size_mib} MiB')
    print(f'{"":18}{"CPU s":>8}{"elapsed s":>10}{"memory MiB":>12}{"added MiB":>11}')
    copy = ROOT / 'repository/disk.qcow2'
    base, _ = measure('qemu-img',
                      ['qemu-img', 'convert', '-c', '-fraw', '-Oqcow2', '-ocompression_type=zstd', DISK, copy])
    copy.unlink()
    first, first_mib = run_task('first backup', 'backup', '')
    _, unchanged_mib = run_task('unchanged', 'backup', '')
    with DISK.open('r+b') as disk:
        os.pwrite(disk.fileno(), random.Random(1).randbytes(size_mib * MIB // 100), size_mib * MIB // 4)
    later, _ = run_task('1 % changed', 'backup', '')
    backup = repository.backups()[0]
    plain, _ = measure('restic restore',
                       repository.command('restore', '--quiet', backup.disks['disk.img'], f'--target={ROOT}/plain'))
    node.remove(ROOT / 'plain')
    restored, _ = run_task('restore', 'fetch', backup.id)
    results = (('first / qemu-img', first / base, 3), ('later / qemu-img', later / base, 1.2),
               ('% added if unchanged', 100 * unchanged_mib / first_mib, 1),
               ('restore / restic restore', restored / plain, 1.5))
    for name, value, limit in results:
        print(f'{name}: {value:.2f}, target {limit}: {"met" if value <= limit else "MISSED"}')
    return any(value > limit for _, value, limit in results)


sys.exit(main(int(sys.argv[1]) if sys.argv[1:] else 512))
