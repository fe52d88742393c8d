#!/usr/bin/env python3
"""nascuts.py [DEBIAN [CUTS]]: traces the writes of real guests on GFS2, and cuts the power of a NAS that caches them.

It needs the demo guest of `bascule lab build` (docs/dev/disks.md).
"""
import re
import shutil
import sys
import tempfile
from collections import Counter, namedtuple

from machine import CACHE, Machine, call
from powercuts import expect, results

# Each has a LUN of its own, or the flushes of one would save the others. A batch is 128 KiB.
Disk = namedtuple('Disk', 'title make format io is_control')
FULL = 'fallocate -l 2M disk.img'
DISKS = [Disk('a raw disk', FULL, 'raw', 'native', False),
         Disk('a disk with holes', 'truncate -s 16M disk.img', 'raw', 'threads', False),
         Disk('an overlay', f'{FULL} && qemu-img create -q -f qcow2 -F raw -b disk.img top.qcow2', 'qcow2', 'threads',
              False),
         Disk('the control', FULL, 'raw', 'native', True)]
LUNS = range(len(DISKS))
TRACING = '/sys/kernel/tracing'
TRACED_BATCHES = 6


def add_guest(machine):
    kernels = sorted(CACHE.parent.glob('lab/guest-*/kernel'), key=lambda path: path.stat().st_mtime)
    if not kernels:
        sys.exit('the demo guest is missing: run bascule lab build')
    shutil.copy(kernels[-1], machine.files / 'guest-kernel')
    call('sh', '-c', 'echo load | ../busybox cpio -o -H newc >guest-initrd 2>/dev/null', cwd=machine.files)


def boot(machine):
    machine.boot_repeatedly('-m', '1536')


def mount(machine):
    for lun in LUNS:
        machine.run(f'gfs2_mount $(lun_device {lun}) /mnt/{lun} && gfs2_tune /mnt/{lun}')


def serve(machine):
    machine.run(f'nas_start {" ".join(map(str, LUNS))} && log_in')


def build(machine):
    for lun in LUNS:
        machine.run(f'dd if=/dev/zero of=/srv/lun{lun}.img bs=1M count=40 conv=fsync status=none')
    serve(machine)
    for lun in LUNS:
        machine.run(f'gfs2_make $(lun_device {lun})')
    mount(machine)


def file_of(lun):
    return f'/mnt/{lun}/{"top.qcow2" if DISKS[lun].format == "qcow2" else "disk.img"}'


def make_disks(machine):
    """The control's LUN is declared safe, so its disk gets no attribute."""
    for lun, disk in enumerate(DISKS):
        machine.run(f'cd /mnt/{lun} && rm -f disk.img top.qcow2 && {disk.make} && '
                    f'{"touch .cache-safe" if disk.is_control else ":"}')
    machine.run(f'python3 -IS /run/test/fua.py set {" ".join(map(file_of, LUNS))} && sync')


def start_guests(machine, first):
    machine.run(f'mount -t tracefs trace {TRACING} && echo 1 >{TRACING}/events/block/block_rq_issue/enable')
    for lun, disk in enumerate(DISKS):
        machine.run(f'{{ guest_start {file_of(lun)} {disk.format} none {disk.io} {first} | '
                    f'while read -r n; do echo {lun} $n >>/run/batches.log; done; }} >/run/qemu.log 2>&1 &')


def judge_trace(machine, first):
    """The kernel's letters: F before W is a flush, F after it is FUA. GFS2's journal adds a few of its own."""
    machine.run(f'until [ "$(grep -c " {first + TRACED_BATCHES}.$" /run/batches.log)" = {len(DISKS)} ]; do '
                '[ ! -s /run/qemu.log ] || { cat /run/qemu.log; exit 1; }; sleep 1; done')
    trace = machine.run(f'cd {TRACING} && echo 0 >tracing_on && '
                        'grep -o "issue: 8,[0-9]* [A-Z]*" trace | sort | uniq -c')
    for lun, disk in enumerate(DISKS):
        device = machine.run(f'd=$(lun_device {lun}) && tr : , </sys/block/${{d##*/}}/dev')
        kinds = Counter({kind: int(count) for count, kind in re.findall(rf'(\d+) issue: {device} (\w+)', trace)})
        fua, plain, flushes = (sum(count for kind, count in kinds.items() if re.fullmatch(pattern, kind))
                               for pattern in ('WFS?', 'WS?', 'FF?'))
        text = f'{disk.title}: {fua} writes with FUA, {plain} without, {flushes} flushes'
        if disk.is_control:
            expect(text, plain >= 32 * TRACED_BATCHES and not fua)
        elif disk.io == 'native':
            expect(text, fua >= 32 * TRACED_BATCHES and plain < 32)
        else:
            expect(text, fua + flushes >= 32 * TRACED_BATCHES)


def cut(machine, number):
    """Returns what the control has lost. A commit of the journal just before the cut may save all its writes."""
    first = number * 1000000
    make_disks(machine)
    start_guests(machine, first)
    if number == 1:
        judge_trace(machine, first)
    machine.send('tail -n +1 -F /run/batches.log 2>/dev/null')
    confirmed = dict.fromkeys(LUNS, 0)
    while min(confirmed.values()) < first + 2 + 3 * number:
        confirmed.update([map(int, machine.line().split())])
    machine.cut_power()
    confirmed.update(map(int, line.split()) for line in machine.port if line.endswith(b'\n'))
    boot(machine)
    serve(machine)
    mount(machine)
    for lun, disk in enumerate(DISKS):
        machine.run(f'qemu-img convert -f {disk.format} -O raw {file_of(lun)} /srv/flat')
        lost = int(machine.run(f'load lost /srv/flat {first} {confirmed[lun]}'))
        text = f'cut {number}, {disk.title}: {lost} of {(confirmed[lun] - first + 1) * 32} flushed writes lost'
        if disk.is_control:
            print('#', text, flush=True)
            control_lost = lost
        else:
            expect(text, not lost)
    return control_lost


def main(debian='13', cuts='3'):
    with tempfile.TemporaryDirectory() as work, Machine(debian, work) as machine:
        add_guest(machine)
        boot(machine)
        print('#', machine.run('uname -r && qemu-system-x86_64 --version | head -n 1').replace('\n', ', '), flush=True)
        build(machine)
        lost = sum(cut(machine, number) for number in range(1, int(cuts) + 1))
        expect(f'the control has lost {lost}', lost)
    print(f'1..{len(results)}')
    return not all(results)


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))
