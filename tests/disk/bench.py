#!/usr/bin/env python3
"""bench.py [12] [13]: a guest's data path against the bare disk, on Debian's kernels (docs/dev/disks.md)."""
import os
import re
import sys
import tempfile
from pathlib import Path
from xml.dom import minidom

from machine import SUITES, TOP, Machine

sys.path.insert(0, str(TOP / 'steps/node/python'))
import overlay  # noqa: E402

FILE_MIB = 16
SNAPSHOT_MIB = 128  # the guest overwrites all of it, and so needs more than one window
PATTERNS = {'1 at once': (4096, 1), '32 at once': (4096, 32), 'MiB/s': (1 << 20, 2)}
NEIGHBOUR = 'neighbour, ms'
COLUMNS = [f'{kind}, {pattern}' for kind in ('reads', 'writes') for pattern in PATTERNS] + [NEIGHBOUR]


def show(title, *cells):
    print(f'{title:46}', *(f'{cell:>10}' for cell in cells), flush=True)


def make_disk(machine, name, mib, cache_mib, fua=0):
    """It takes 5 ms for each request or flush, and any number at once. Only Linux 6.12 can switch its FUA off."""
    settings = (f'size={mib} cache_size={cache_mib} memory_backed=1 irqmode=2 '
                f'completion_nsec=5000000 fua={fua} power=1')
    machine.run(f'cd /sys/kernel/config/nullb && mkdir {name} && cd {name} && '
                f'for one in {settings}; do [ ! -e ${{one%=*}} ] || echo ${{one#*=}} >${{one%=*}}; done')
    return f'/dev/{name}'


def measure(machine, title, file, neighbour, write='write'):
    figures = []
    for mode in write, 'read':
        for size, depth in PATTERNS.values():
            machine.run('[ ! -e /srv/lun0.img ] || dd if=/srv/lun0.img iflag=nocache count=0')
            duration_ms = 40 if size > 4096 else 100 if mode == 'read' else 200
            figures.append(int(machine.run(f'load {mode} {file} {size} {depth} {duration_ms}')))
    longest = machine.run(f'load neighbour {neighbour} & load {write} {file} 4096 32 200 >/dev/null; '
                          ': >/run/stop; wait $! && rm /run/stop')
    figures = [*figures[3:], *figures[:3], float(longest)]
    show(title, *figures)
    return dict(zip(COLUMNS, figures))


def vm_drivers(machine):
    """The options of qemu-img for a new VM's disk, and for its overlay after a boot. Also creates that overlay."""
    text = machine.step_output('vm+define', 'hw_bus=virtio hw_iothread=yes define_disk disk.img')
    domain = minidom.parseString(f'<domain>{text}</domain>').documentElement
    drive, source, driver = (domain.getElementsByTagName(tag)[0] for tag in ('disk', 'source', 'driver'))

    def options():
        return '-f {} -t {} -i {}'.format(*map(driver.getAttribute, ('type', 'cache', 'io')))

    raw, disk = options(), Path(machine.work, 'large.img')
    disk.touch()
    os.truncate(disk, SNAPSHOT_MIB << 20)
    overlay.create(machine.files / 'overlay', disk)
    overlay.put_on(domain, drive, source, disk)
    return raw, options()


def qemu_writes(machine, title, options, file, count, beside=':'):
    """Each goes to the next cluster. `beside` starts with QEMU, whose pid is $qemu."""
    text = machine.run(f'qemu-img bench -w --pattern=1 {options} -c {count} -d 32 -S 64k {file} & '
                       f'qemu=$!; {beside} & wait $qemu && wait $!')
    rate = round(count / float(re.search(r'completed in (\S+)', text)[1]))
    show(title, *[''] * 4, rate)
    return rate


def mount(machine, device):
    machine.run(f'gfs2_make {device} && gfs2_mount {device} /mnt && cd /mnt && '
                f'fallocate -l {FILE_MIB}M disk.img && fallocate -l 1M other.img && sync -f .')


def snapshot_ratios(machine, options, raw_rate):
    """The window gets no head start: its program starts when the guest begins to write."""
    top, threads = '/mnt/snapshot/large.img.qcow2', options.replace('native', 'threads')
    reserve, keeper = (SNAPSHOT_MIB + 2) << 20, 'python3 -B /run/test/window.py /mnt'
    machine.run(f'fallocate -l {SNAPSHOT_MIB}M /mnt/large.img && mkdir /mnt/snapshot && '
                f'echo {reserve} {reserve} >/mnt/snapshot/reserve && '
                f'{keeper} none && python3 -c "import ctypes"')
    renew = f'cp /run/test/overlay {top} && sync -f {top}'
    machine.run(renew)
    qemu_writes(machine, 'snapshot, first writes, untuned', threads, top, 64)
    qemu_writes(machine, 'snapshot, later writes, untuned', threads, top, 64)
    machine.run(renew)
    without = qemu_writes(machine, 'snapshot, first writes, without a window', options, top, 256)
    machine.run(renew)
    first = qemu_writes(machine, 'snapshot, first writes', options, top, SNAPSHOT_MIB * 16,
                        f'{keeper} $qemu')
    later = qemu_writes(machine, 'snapshot, later writes', options, top, 960)
    machine.run(f'qemu-img check {top} && rm -r /mnt/snapshot /mnt/large.img')
    return [('snapshot, later writes / raw disk', later / raw_rate, 0.7),
            ('snapshot, first writes / without a window', first / without, 20)]


def array_ratios(machine, raw_options, overlay_options):
    disk = make_disk(machine, 'array', 512, 0)
    bare = measure(machine, 'bare disk without a cache', disk, disk)
    mount(machine, disk)
    qemu_writes(machine, 'QEMU on GFS2, untuned', raw_options, '/mnt/disk.img', 320)
    machine.run('gfs2_tune /mnt')
    rate = qemu_writes(machine, 'QEMU on GFS2', raw_options, '/mnt/disk.img', 960)
    tuned = measure(machine, 'GFS2', '/mnt/disk.img', '/mnt/other.img')
    ratios = [('GFS2, reads / bare disk', tuned['reads, 32 at once'] / bare['reads, 32 at once'], 0.9),
              ('GFS2, writes of QEMU / bare disk', rate / bare['writes, 32 at once'], 0.9),
              *snapshot_ratios(machine, overlay_options, rate)]
    machine.run('umount /mnt')
    return ratios


def measure_server(machine, title):
    figures = measure(machine, title, '/mnt/disk.img', '/mnt/other.img')
    machine.run('dd if=/mnt/other.img of=/dev/null bs=1M iflag=direct')
    show('  the same blocks again', *(machine.run(f'load read /mnt/other.img 4096 {depth} 20') for depth in (1, 32)))
    return figures


def format_disk(machine, disk, folder):
    machine.run(f'mkfs.ext4 -q -F -b 4096 -N 64 -J size=4 -E nodiscard,lazy_itable_init=0 '
                f'{disk} && mkdir -p {folder} && mount {disk} {folder}')


def fua_ratio(machine):
    """A second LUN, on a disk that makes a write durable without a flush."""
    disk = make_disk(machine, 'fua', 2048, 64, fua=1)
    bare = int(machine.run(f'load durable {disk} 4096 32 200'))
    show('bare disk with FUA, durable writes', *[''] * 4, bare)
    format_disk(machine, disk, '/run/fua')
    machine.run('umount /mnt && lun_step apply 1 /run/fua vm 64 && '
                'for host in /sys/class/scsi_host/*; do echo - - 1 >$host/scan; done && '
                'until lun_device 1; do sleep 0.1; done')
    mount(machine, machine.run('lun_device 1'))
    machine.run('gfs2_tune /mnt')
    rate = int(machine.run('load write /mnt/disk.img 4096 32 200'))
    show('storage server and GFS2 on it', *[''] * 4, rate)
    return rate / bare


def server_ratios(machine):
    """A quorum LUN stays synchronous, as all LUNs of earlier releases are."""
    disk = make_disk(machine, 'server', 2048, 64)
    bare = measure(machine, 'bare disk with a cache, durable writes', disk, disk, 'durable')
    format_disk(machine, disk, '/srv')
    machine.run('lun_step apply 0 /srv quorum 400 && target_open && log_in')
    mount(machine, machine.run('lun_device 0'))
    untuned = measure_server(machine, 'storage server and GFS2, untuned')
    machine.run('lun_step apply 0 /srv vm 400 && gfs2_tune /mnt')
    tuned = measure_server(machine, 'storage server and GFS2')
    machine.run('step cluster/speed apply lun_name=vm luns="$(printf "vm\\t-\\t0\\tvm")" hypervisor_path=/mnt '
                'lun_wwid=$(cat /sys/block/sda/device/wwid)')
    figures = machine.run('cat /mnt/.bascule-speed').split()[1:]
    show('  as validation reports it', *(f'{one} ms' if '.' in one else one for one in figures))
    return [('server, reads / bare disk', tuned['reads, 32 at once'] / bare['reads, 32 at once'], 0.9),
            ('server, sequential reads / bare disk',
             tuned['reads, MiB/s'] / bare['reads, MiB/s'], 0.9),
            ('server, writes / bare disk',
             tuned['writes, 32 at once'] / bare['writes, 32 at once'], 0.9),
            ('server, writes / bare disk, with FUA', fua_ratio(machine), 0.9),
            ('server, writes / untuned', tuned['writes, 32 at once'] / untuned['writes, 32 at once'], 20),
            ("server, neighbour's wait, untuned / tuned", untuned[NEIGHBOUR] / tuned[NEIGHBOUR], 10)]


def fua_cost(machine, storage, device):
    mount(machine, device)
    rates = []
    for title, command in ('cache = safe', 'gfs2_tune /mnt'), ('FUA', 'python3 -IS /run/test/fua.py set /mnt/disk.img'):
        machine.run(f'{command} && sync')
        rates.append([int(machine.run(f'load write /mnt/disk.img {size} {depth} 100'))
                      for size, depth in PATTERNS.values()])
        show(f'{storage} with a write cache, {title}', *[''] * 3, *rates[-1])
    machine.run('lsattr /mnt/disk.img | grep -q S && umount /mnt')
    return [(f'{storage}, FUA / cache = safe, {pattern}', durable / cached, None)
            for pattern, cached, durable in zip(PATTERNS, *rates)]


def cache_ratios(machine):
    """The array takes as long with FUA as without, and so shows the node's own cost. The NAS answers from its memory,
    and syncs one write with FUA at a time."""
    ratios = fua_cost(machine, 'array', make_disk(machine, 'array', 512, 64, fua=1))
    format_disk(machine, make_disk(machine, 'nas', 2048, 64), '/srv')
    machine.run('dd if=/dev/zero of=/srv/lun0.img bs=1M count=64 conv=fsync status=none && nas_start 0 && log_in')
    return ratios + fua_cost(machine, 'NAS', machine.run('lun_device 0'))


def bench(debian):
    with tempfile.TemporaryDirectory() as work, Machine(debian, work) as machine:
        drivers = vm_drivers(machine)
        machine.boot('-m', '1024', '-icount', 'shift=0,sleep=off')
        # The clock races while the machine waits for its system disk.
        machine.run('cat /usr/bin/qemu-img /sbin/iscsistart /lib/*/libc.so.6 /usr/lib/*/libglib-2.0.so.0 >/dev/null')
        show(f'Debian {debian}, Linux {machine.run("uname -r")}', *(name.split(', ')[0] for name in COLUMNS))
        show('requests of 4 KiB a second, on a modelled disk', *(name.split(', ')[1] for name in COLUMNS))
        ratios = array_ratios(machine, *drivers) + server_ratios(machine)
    with tempfile.TemporaryDirectory() as work, Machine(debian, work) as machine:
        machine.boot('-m', '1024', '-icount', 'shift=0,sleep=off')
        ratios += cache_ratios(machine)
    show('', 'ratio', 'target')
    for title, ratio, target in ratios:
        show(title, f'{ratio:.2f}', *((target, 'met' if ratio >= target else 'missed') if target else ()))


if __name__ == '__main__':
    if not set(sys.argv[1:]) <= set(SUITES):
        sys.exit(__doc__)
    for release in sys.argv[1:] or SUITES:
        bench(release)
