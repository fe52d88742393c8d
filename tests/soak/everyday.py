"""Fixed cases for several VMs at once, ISO images, the console, uploads, renaming and removal."""
import filecmp
import os
import random
import subprocess

import clusterfile
import observe
import slowness
from admin import FILE, Command
from cases import case, other_node
from generator import ISO
from machines import LIVE, on, read, until

MIB = 1 << 20


def has_medium(run, vm):
    return 'cd.iso' in on(run.state.vms[vm], f'virsh domblklist {vm}')


@case
def several_vms(run):
    run.take('move ash elm')
    boots = run.state.boots['ash']
    run.take('stop ash elm --force')
    run.take('start ash elm')
    run.expect(run.state.boots['ash'] > boots, 'ash was saved in spite of --force')


@case
def force_hanging_stop(run):
    """The guest ignores the power button, and the first stop would wait ten minutes for it."""
    slowness.set_buttons(False, 'elm')
    first = Command(['stop', 'elm'])
    run.expect(until(lambda: observe.is_awaited('elm', run.state.vms['elm']), 120), 'the stop does not begin')
    first.finish(0)
    first.process.wait()
    run.expect(run.take('stop elm --force').commands[0].code == 0, 'elm is not powered off')


@case
def iso(run):
    """The demo guest has no CD drive until its next boot."""
    run.take(f'insert elm {ISO}')
    run.take('fail qemu elm')
    run.take('move elm')
    run.expect(has_medium(run, 'elm'), 'elm has no medium after a crash and a migration')
    on(other_node(run, run.state.vms['elm']), 'cp /vm/elm/cd.iso /root/cd.iso')
    run.take('eject elm')
    run.expect(not has_medium(run, 'elm'), 'the medium is still in the drive')
    run.take('restart elm')
    run.take('insert elm /root/cd.iso')
    run.expect(has_medium(run, 'elm'), 'the image of another node is not in the drive')
    run.take('move elm')


@case
def console(run):
    """The guest's kernel echoes what is typed."""
    def echoes(word):
        process.stdin.write(f'{word}\r'.encode())
        return word in on(run.state.vms['oak'], 'cat /var/log/libvirt/qemu/oak-console.log') and word in read(log)

    run.take('apply os:oak:linux')
    run.take('restart oak')
    log = LIVE / 'console.log'
    with open(log, 'w') as output:
        process = subprocess.Popen([LIVE / 'data/bascule', 'console', FILE, 'oak'], bufsize=0, stdin=subprocess.PIPE,
                                   stdout=output, stderr=output)
    try:
        run.expect(until(lambda: echoes(f'before-{os.getpid()}'), 90, 2), f'typing has no effect: {read(log)}')
        run.take('move oak')
        run.expect(until(lambda: echoes(f'after-{os.getpid()}'), 90, 2), f'the console did not follow: {read(log)}')
        process.stdin.write(b'\x1d')
        run.expect(process.wait(30) == 0, 'Ctrl-] does not leave the console')
    finally:
        process.kill()


@case
def upload(run):
    """bascule is killed halfway, and a byte of what has arrived is damaged."""
    def arrived():
        return [file for file in LIVE.glob('hv-?/upper/var/lib/bascule/upload/*/data.raw')
                if file.stat().st_blocks * 512 > 32 * MIB]

    source = FILE.parent / 'data.raw'
    source.write_bytes(bytes(510) + b'\x55\xaa' + random.Random(1).randbytes(100 * MIB) + bytes(30 * MIB - 512))
    with clusterfile.edit(FILE) as sections:
        sections['vm oak']['disk.data'] = 'admin:data.raw'
    run.take('apply + kill', arrived)
    run.expect(arrived(), 'nothing has arrived')
    with open(arrived()[0], 'r+b') as copy:
        copy.seek(20 * MIB)
        copy.write(b'damage')
    run.take('apply')
    run.expect(filecmp.cmp(source, LIVE / 'share/oak/disk.data.raw', False), 'the disk differs from its source')
    run.expect(not arrived(), 'the upload is left on the node')
    source.unlink()
    run.expect(Command(['check']).finish(300).code == 0, 'check needs the source')


@case
def rename_vm(run):
    """It follows the way that the refusal names. The demo guest keeps its address, so the judge is not asked."""
    def succeeds(*words):
        command = Command(list(words)).finish(1200)
        run.expect(command.code == 0, f'{words[0]} exits with {command.code}: {command.errors()}')

    run.take('apply add:fir')
    text, boots = FILE.read_text(), run.state.boots['fir']
    FILE.write_text(text.replace('[vm fir]', '[vm yew]'))
    run.expect('address of fir' in Command(['apply']).finish(300).errors(), 'a renamed section is not refused')
    FILE.write_text(text)
    run.take('remove fir')
    with clusterfile.edit(FILE) as sections:
        sections['vm yew'] = clusterfile.vm_section('fir')
    succeeds('apply', 'domain:yew:/vm/fir/fir.xml')
    run.expect(until(lambda: run.guests.ask('fir'), 90) == boots + 1, 'yew does not have the disk of fir')
    succeeds('remove', 'yew', '--disks')
    run.expect(not (LIVE / 'share/yew').exists(), 'the folder of yew is left')
    succeeds('check')
