"""One emulated machine with Debian's kernel, GFS2, LIO and open-iscsi, and without a NIC (docs/dev/disks.md)."""
import hashlib
import os
import re
import shutil
import socket
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
TOP = HERE.parents[1]
CACHE = Path(os.environ.get('XDG_CACHE_HOME') or Path.home() / '.cache') / 'bascule/disk'
SUITES = {'12': 'bookworm', '13': 'trixie'}
KERNEL_LINE = 'console=ttyS0 quiet panic=-1 mitigations=off norandmaps cryptomgr.notests lpj=1000000 no_timer_check'


def call(*words, **options):
    return subprocess.run(words, check=True, text=True, stdout=subprocess.PIPE, **options).stdout


class Machine:
    """Its system disk lasts as long as the folder `work`."""

    def __init__(self, debian, work):
        recipe = hashlib.sha256((HERE / 'build.sh').read_bytes()).hexdigest()[:8]
        self.image, self.work, self.qemu = CACHE / f'{SUITES[debian]}-{recipe}', Path(work), None
        self.files = self.work / 'initrd/test'  # /run/test in the machine
        if not (self.image / 'system.img').exists():
            call(HERE / 'build.sh', SUITES[debian], self.image)
        call('qemu-img', 'create', '-fqcow2', '-Fraw', '-b', self.image / 'system.img', self.work / 'system')
        shutil.copytree(self.image / 'modules', self.work / 'initrd/modules')
        shutil.copy(self.image / 'root/bin/busybox', self.work / 'initrd')
        shutil.copy(HERE / 'init.sh', self.work / 'initrd/init')
        self.add_programs()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.cut_power()

    def add_programs(self):
        steps = self.work / 'steps'
        steps.mkdir()
        self.files.mkdir()
        call(Path(os.environ.get('top_builddir', TOP), 'tests/steps/stepcompose'), steps,
             env=os.environ | {'BASCULE_DATADIR': str(TOP)})
        for file in (*steps.glob('target+*'), *steps.glob('cluster+speed.*'), HERE / 'guest.sh',
                     *(TOP / 'steps/node' / name
                       for name in ('bin/lazytime.sh', 'python/folder.py', 'python/fua.py', 'python/window.py'))):
            shutil.copy(file, self.files)
        call('cc', '-O', '-static', '-o', self.files / 'load', HERE / 'load.c')
        resource = self.step_output('cluster+storage', 'cluster_msgwait=30 storage_xml')
        (self.files / 'mount-options').write_text(re.search('name="options" value="(.*?)"', resource)[1])

    def step_output(self, step, command):
        """Runs a function that only prints, on this host."""
        return call('sh', '-c', f'. "$0.lib"; . "$0.sh"; {command}', self.work / 'steps' / step)

    def boot(self, *options):
        self.start(*options)
        self.run('')

    def boot_repeatedly(self, *options):
        """Saves the kernel's start-up: later boots continue from the first one's memory before it mounted any disk."""
        if (self.work / 'memory').exists():
            return self.boot(*options, '-incoming', 'exec:cat memory')
        self.start(*options, '-monitor', 'stdio')
        print('migrate "exec:cat >memory"\ncont\ninfo status', file=self.qemu.stdin, flush=True)
        next(line for line in self.qemu.stdout if 'VM status' in line)
        self.run('')

    def system_options(self):
        if not (self.work / 'initrd.img').exists():
            call('sh', '-c', 'find . | ./busybox cpio -o -H newc >../initrd.img 2>/dev/null', cwd=self.work / 'initrd')
        return ['-m', '512', '-kernel', self.image / 'kernel', '-append', KERNEL_LINE]

    def start(self, *options):
        ours, theirs = socket.socketpair()
        ours.settimeout(900)
        with ours, theirs:
            self.port = ours.makefile('rwb')
            self.qemu = subprocess.Popen(
                ['qemu-system-x86_64', '-nodefaults', '-display', 'none', '-no-reboot',
                 *self.system_options(), '-initrd', 'initrd.img',
                 '-serial', 'file:console', '-chardev', f'socket,id=port,fd={theirs.fileno()}',
                 '-serial', 'chardev:port', '-drive', 'file=system,format=qcow2,if=virtio', *options],
                cwd=self.work, pass_fds=[theirs.fileno()], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.line()

    def cut_power(self):
        if self.qemu:
            self.qemu.kill()
            self.qemu.wait()

    def send(self, command):
        self.port.write(command.encode() + b'\n')
        self.port.flush()

    def line(self):
        if not (line := self.port.readline()):
            raise RuntimeError('the machine has stopped:\n' + (self.work / 'console').read_text(errors='replace'))
        return line.decode(errors='replace')

    def answer(self):
        text = ''
        while not (line := self.line()).startswith('@end '):
            text += line
        return int(line.split()[1]), text.strip()

    def run(self, command, code=0):
        """The output of a command of guest.sh, which must end with this code."""
        self.send(command)
        ended, text = self.answer()
        if ended != code:
            raise RuntimeError(f'"{command}" has ended with {ended}:\n{text}')
        return text
