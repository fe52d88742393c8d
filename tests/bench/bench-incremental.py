"""A running VM's incremental backups and their restore, beside those that read the whole disk.

usage: bench-incremental.py [MIB]    three quarters of the disk are random.

The processor time includes QEMU's. The memory is the most that the job's processes have together.
"""
import compileall
import os
import random
import shutil
import sys
import time
from pathlib import Path

from livenode import boot, guest_io, qemu_pid
from backupnode import FOLDER, ROOT, put

import node
import repository
import take
from node import MIB

DISK, PROGRAM = FOLDER / 'disk.img', ROOT / 'program'
choices = random.Random(1)


def configure(kind, **more):
    keys = {'cluster': 'one', 'repository': ROOT / kind, 'incremental': 'yes'
            if kind == 'pieces' else 'no', **more}
    put(node.SETTINGS / 'settings', ''.join(f'{key} = {text}\n' for key, text in keys.items()))


def fill(size_mib):
    with put(DISK, '').open('wb') as disk:
        for _ in range(size_mib * 3 // 4):
            disk.write(os.urandom(MIB))
        disk.truncate(size_mib * MIB)


def change(size_mib):
    """1.5 % of the disk, in two long runs and eight small areas."""
    source, kib = ROOT / 'new', size_mib * 1024 * 15 // 1000
    for length_kib in [kib * 4 // 10] * 2 + [kib // 40] * 8:
        offset = choices.randrange((size_mib * 1024 - length_kib) // 4) * 4096
        source.write_bytes(os.urandom(length_kib * 1024))
        guest_io(f'write -s {source} {offset} {length_kib}k')


def memory_mib(pid):
    children = [child for file in Path(f'/proc/{pid}/task').glob('*/children')
                for child in node.read(file).split()]
    pages = int(''.join(node.read(Path(f'/proc/{pid}/statm')).split()[1:2]) or 0)
    return pages * os.sysconf('SC_PAGE_SIZE') / MIB + sum(map(memory_mib, children))


def qemu_use():
    """Its processor seconds."""
    fields = node.read(Path(f'/proc/{qemu_pid()}/stat')).rpartition(')')[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')


def measure(name, *task):
    """Prints a row. Returns the processor seconds, the MiB that were read, and the memory."""
    node.remove(node.RUN / 'token/read')
    began, before, peak_mib = time.monotonic(), qemu_use(), 0
    command = [sys.executable, PROGRAM / 'main.py', 'run', 'web', FOLDER,
               'token', *task]
    pid = os.posix_spawn(command[0], command, os.environ,
                         file_actions=[(os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)])
    while not (ended := os.wait4(pid, os.WNOHANG))[0]:
        peak_mib = max(peak_mib, memory_mib(pid))
        time.sleep(0.2)
    if not (outcome := node.read(node.RUN / 'token/outcome')).startswith('ok'):
        sys.exit(outcome)
    seconds = ended[2].ru_utime + ended[2].ru_stime + qemu_use() - before
    row = node.read(node.RUN / 'token/read').split('\t')
    read_mib = (int(row[2]) if row[1:] else DISK.stat().st_size) / MIB
    elapsed = time.monotonic() - began
    print(f'{name:36}{seconds:8.1f}{elapsed:10.1f}{read_mib:10.0f}{peak_mib:12.0f}', flush=True)
    return seconds, read_mib, peak_mib


def back_up(kind, name, **settings):
    configure(kind, **settings)
    return measure(f'{kind}: {name}', 'backup', '')


def restore(kind):
    configure(kind)
    row = measure(f'{kind}: restore', 'export', repository.backups()[0].id, str(ROOT / 'copy'))
    guest_io('flush')
    node.run('cmp', ROOT / 'copy/disk.img', DISK, seconds=3600)
    node.remove(ROOT / 'copy')
    return row


def main(size_mib):
    fill(size_mib)
    boot()
    shutil.copytree(Path(take.__file__).parent, PROGRAM)
    compileall.compile_dir(PROGRAM, quiet=1)  # as on a node, after its first call
    configure('whole')
    repository.restic('init')
    node.run('cp', '-a', ROOT / 'whole',
             ROOT / 'pieces')  # with the same key, which costs the same to derive
    title = f'a running VM of {size_mib} MiB'
    print(f'{title:36}{"CPU s":>8}{"elapsed s":>10}{"read MiB":>10}{"memory MiB":>12}')
    kinds, rows = ('whole', 'pieces'), {}
    for kind in kinds:
        rows[kind, 'first'] = back_up(kind, 'first')
    change(size_mib)
    rows['whole', 'changed'] = back_up('whole', '1.5 % changed')
    rows['pieces', 'changed'] = back_up('pieces', '1.5 % changed', check_days=1 << 30)
    rows['pieces', 'again'] = back_up('pieces', 'only 1/30 read again')
    node.remove(node.RUN / 'stamps')
    rows['pieces', 'full'] = back_up('pieces', 'all read again')
    rows['whole', 'full'] = back_up('whole', 'all read again')
    for kind in kinds:
        rows[kind, 'restore'] = restore(kind)
    results = [('% read', 100 * rows['pieces', 'changed'][1] / size_mib, 10)]
    results += [(f'{name}: pieces / whole', rows['pieces', name][0] / rows['whole', name][0], limit)
                for name,
                limit in (('changed', 0.25), ('first', 1.3), ('full', 1.3), ('restore', 1.3))]
    results += [('memory', max(row[2] for (kind, _), row in rows.items() if kind == 'pieces'), 300)]
    for name, value, limit in results:
        print(f'{name}: {value:.2f}, target {limit}: {"met" if value <= limit else "MISSED"}')
    return any(value > limit for _, value, limit in results)


sys.exit(main(int(sys.argv[1]) if sys.argv[1:] else 1024))
