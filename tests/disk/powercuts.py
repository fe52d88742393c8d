#!/usr/bin/env python3
"""powercuts.py [DEBIAN [CUTS]]: cuts the storage server's power under writers on GFS2 (docs/dev/disks.md)."""
import os
import random
import sys
import tempfile

from machine import Machine, call
from volatile import VolatileDisk

# Each LUN has a disk of its own, or the flushes of one would save the others.
EXT4, XFS, CONTROL = LUNS = range(3)
FORMATS = 'ext4', 'xfs', 'ext4'
results = []


def expect(title, condition):
    results.append(bool(condition))
    print('ok' if condition else 'not ok', len(results), '-', title, flush=True)


def image(lun):
    return f'/srv/{lun}/lun{lun}.img'


def step(machine, verb, lun, use='vm', code=0):
    return machine.run(f'lun_step {verb} {lun} /srv/{lun} {use} 32', code)


def is_async(machine, lun):
    return 'Async: 1' in machine.run(f'cat /sys/kernel/config/target/core/fileio_*/lun{lun}/info')


def make_disks(machine):
    root = machine.image / 'root'
    libraries = f'{root}/lib/x86_64-linux-gnu:{root}/usr/lib/x86_64-linux-gnu'
    for lun in LUNS:
        (disk := machine.work / f'disk{lun}').touch()
        os.truncate(disk, 2 << 30)
        call(root / 'lib/x86_64-linux-gnu/ld-linux-x86-64.so.2', '--library-path', libraries,
             root / f'sbin/mkfs.{FORMATS[lun]}', '-q', disk, env={'MKE2FS_CONFIG': str(root / 'etc/mke2fs.conf')})


def boot(machine):
    disks = [VolatileDisk(machine.work / f'disk{lun}') for lun in LUNS]
    machine.boot_repeatedly(*(word for disk in disks for word in ('-drive', disk.option)))
    for lun in LUNS:
        machine.run(f'mkdir -p /srv/{lun} && mount -t {FORMATS[lun]} /dev/vd{"bcd"[lun]} /srv/{lun}')
    return disks


def mount(machine, lun):
    machine.run(f'gfs2_mount $(lun_device {lun}) /mnt/{lun} && gfs2_tune /mnt/{lun}')


def lost(machine, lun, first, last):
    return int(machine.run(f'load lost /mnt/{lun}/disk.img {first} {last}'))


def build(machine):
    """The first LUN begins synchronous, as in earlier releases, and is converted under a writer."""
    for lun in LUNS:
        step(machine, 'apply', lun, 'quorum' if lun == EXT4 else 'vm')
    machine.run('target_open && log_in')
    for lun in LUNS:
        machine.run(f'gfs2_make $(lun_device {lun})')
        mount(machine, lun)
        machine.run(f'fallocate -l 8M /mnt/{lun}/disk.img && sync -f /mnt/{lun}')
    expect('check finds the synchronous LUN', 'serial' in step(machine, 'check', EXT4, code=7))
    machine.run('nice -n 19 load stamp /mnt/0/disk.img 1 >/run/batches & '
                'lun_step apply 0 /srv/0 vm 32; : >/run/stop; wait $! && rm /run/stop')
    last = int(machine.run('tail -n 1 /run/batches'))
    expect(f'apply converts it under {last * 32} writes', is_async(machine, EXT4) and not lost(machine, EXT4, 1, last))
    expect('then check has nothing to say', not any(step(machine, 'check', lun) for lun in LUNS))


def write_until_cut(machine, first, batches):
    """Returns the last confirmed batch of each LUN."""
    confirmed = dict.fromkeys(LUNS, 0)
    machine.send(''.join(f'load stamp /mnt/{lun}/disk.img {first} | while read -r n; do echo {lun} $n; done & '
                         for lun in LUNS) + 'wait')
    while min(confirmed.values()) < first + batches:
        confirmed.update([map(int, machine.line().split())])
    machine.cut_power()
    confirmed.update(map(int, line.split()) for line in machine.port if line.endswith(b'\n'))
    return confirmed


def copy_file(machine, lun):
    machine.run(f'cp --sparse=never {image(lun)} /srv/{lun}/copy && mv /srv/{lun}/copy {image(lun)} && sync')
    machine.run(f'/usr/local/sbin/bascule-lun-guard accept {image(lun)} && sync')
    machine.run(f'/usr/local/sbin/bascule-protect-lun test {image(lun)}', 1)


def cut_repeatedly(machine, disks, cuts):
    """Before each cut, the control loses its attribute. After the first, the other files are replaced by copies."""
    choice, control_lost = random.Random(1), 0
    for cut in range(1, cuts + 1):
        machine.run(f'chattr -S {image(CONTROL)} && sync')
        if cut == 1:
            expect('check finds the unprotected file', 'unprotected' in step(machine, 'check', CONTROL, code=7))
        first = cut * 1000000
        confirmed = write_until_cut(machine, first, choice.randrange(2, 12))
        for disk in disks:
            disk.join()
        disks = boot(machine)
        for lun in (EXT4, XFS) if cut == 1 else ():
            copy_file(machine, lun)
        machine.run('target_start && log_in')
        for lun in LUNS:
            mount(machine, lun)
            count = lost(machine, lun, first, confirmed[lun])
            text = f'{count} of {(confirmed[lun] - first + 1) * 32} confirmed writes lost'
            if lun == CONTROL:
                print(f'# cut {cut}, control: {text}')
                control_lost += count
            else:
                expect(f'cut {cut}, {FORMATS[lun]}: {text}', is_async(machine, lun) and not count)
    expect(f'the control has lost {control_lost}', control_lost)


def move_to_other_file_system(machine):
    machine.cut_power()
    boot(machine)
    machine.run(f'cp {image(CONTROL)} /run/copy && mount -t tmpfs other /srv/{CONTROL} && '
                f'mv /run/copy {image(CONTROL)} && '
                f'/usr/local/sbin/bascule-lun-guard accept {image(CONTROL)} && target_start')
    expect('a file that cannot be protected is served synchronously', not is_async(machine, CONTROL))
    expect('and check names the gain', 'stays-serial' in step(machine, 'check', CONTROL))


def main(debian='13', cuts='10'):
    with tempfile.TemporaryDirectory() as work, Machine(debian, work) as machine:
        make_disks(machine)
        disks = boot(machine)
        build(machine)
        cut_repeatedly(machine, disks, int(cuts))
        move_to_other_file_system(machine)
    print(f'1..{len(results)}')
    return not all(results)


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))
