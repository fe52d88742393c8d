#!/usr/bin/env python3
"""A cluster of containers with the real Corosync, Pacemaker, libvirt and QEMU (docs/dev/soak.md). Needs root.

usage: bed.py up [NODES]            boot 2, 3 (default) or 4 bare nodes
       bed.py save FILE             save the nodes' disks, as a power cut would leave them
       bed.py restore FILE          boot from saved disks
       bed.py down                  end the bed, and discard its disks
       bed.py bascule COMMAND ARG…  run the current binary and steps; the cluster file is supplied
       bed.py on NODE SCRIPT        run a script on a node
       bed.py in COMMAND ARG…       run a program on the admin host, in the folder of bed.ini
       bed.py power NODE on|off
       bed.py cable NODE lan|heartbeat|storage on|off
       bed.py luns NODE on|off

BED names the bed (default: the source folder's name). BED_SOURCE is the built source folder to test (default: this
one), and BASCULE its binary. BED_TOKEN is Corosync's token timeout in milliseconds, for `up`.
"""
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import machines
import standins
from machines import LIVE, NODES, read, until

HERE = Path(__file__).resolve().parent
SOURCE = Path(os.environ.get('BED_SOURCE', HERE.parent.parent)).resolve()
BINARY = Path(os.environ.get('BASCULE', SOURCE / 'bascule')).resolve()
CACHE = Path(os.environ.get('XDG_CACHE_HOME') or Path.home() / '.cache', 'bascule')
NAMESPACES = ['--net', '--mount', '--ipc', '--uts', '--pid']


def own_group():
    mounts = [line.split()[1] for line in read('/proc/mounts').splitlines() if line.split()[2] == 'cgroup2']
    return mounts and Path(mounts[0] + read('/proc/self/cgroup').rpartition('0::')[2].strip())


def obstacle():
    """Why this machine cannot run a bed, or None."""
    if os.geteuid():
        return 'the soak test needs root, to create containers'
    for program in 'mmdebstrap', 'unshare', 'nsenter', 'ip', 'ssh-keygen':
        if not shutil.which(program):
            return f'the soak test needs the program {program}'
    if tuple(map(int, re.findall(r'\d+', os.uname().release)[:2])) < (6, 6):
        return 'the soak test needs Linux 6.6 or later, for direct I/O on tmpfs'
    if not own_group() or not os.access(own_group(), os.W_OK):
        return 'the soak test needs a writable cgroup2 hierarchy'
    if not os.path.exists('/dev/net/tun'):
        return 'the soak test needs /dev/net/tun'
    if subprocess.run(['unshare', *NAMESPACES, '--time', '--fork', 'true'], capture_output=True).returncode:
        return 'the soak test needs the right to create namespaces'
    return None


def last_release():
    script = HERE.parent / 'support/release.sh'
    return Path(os.environ.get('EARLIER') or subprocess.check_output([script], text=True).strip())


class Bed:
    """A bed as seen from the host."""

    def __init__(self, name=None):
        self.name = name or os.environ.get('BED', HERE.parent.parent.name)
        self.folder = CACHE / 'soak/beds' / self.name
        # The cgroup lies below the caller's, so that the caller's limits apply.
        self.group = Path(read(self.folder / 'group') or own_group() / f'bascule-bed-{self.name}')

    def pid(self):
        parent = read(self.folder / 'pid')
        if parent not in read(self.group / 'admin/cgroup.procs').split():
            sys.exit(f"the bed '{self.name}' is not running; if it has failed, see {self.folder}/log")
        return read(f'/proc/{parent}/task/{parent}/children').strip()

    def live(self):
        return Path(f'/proc/{self.pid()}/root{LIVE}')

    def spawn(self, command, **options):
        def join():
            (self.group / 'admin/cgroup.procs').write_text('0')
            os.nice(5)

        environment = {'PATH': '/usr/sbin:/usr/bin:/sbin:/bin', 'LANG': 'C.UTF-8', 'HOME': LIVE / 'first',
                       'BASCULE_DATADIR': LIVE / 'data', 'BED_GROUP': self.group, 'PYTHONDONTWRITEBYTECODE': '1',
                       'TERM': os.environ.get('TERM', 'dumb')}
        return subprocess.Popen(command, env=environment, preexec_fn=join, **options)

    def run(self, *command, **options):
        enter = ['nsenter', *NAMESPACES, '-t', self.pid(), 'env', '-C', LIVE / 'first']
        return self.spawn([*enter, *command], **options).wait()

    def up(self, count=3, saved=None):
        if machines.populated(self.group):
            sys.exit(f"the bed '{self.name}' is running already: end it with 'bed.py down'")
        folders = subprocess.check_output([HERE / 'root.sh', CACHE], text=True).splitlines()
        self.down()
        (self.group / 'admin').mkdir(parents=True)
        self.folder.mkdir(parents=True)
        (self.folder / 'group').write_text(str(self.group))
        command = ['unshare', *NAMESPACES, '--mount-proc', '--kill-child', sys.executable, HERE / 'power.py', *folders,
                   str(count), os.environ.get('BED_TOKEN', '5000'), *([Path(saved).resolve()] if saved else [])]
        with open(self.folder / 'log', 'w') as log:
            process = self.spawn(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        (self.folder / 'pid').write_text(str(process.pid))
        ready = until(lambda: (self.live() / 'ready').exists(), 300)
        if not ready or self.run(sys.executable, HERE / 'bed.py', 'wait'):
            sys.exit(f'the nodes did not boot:\n{read(self.folder / "log")[-2000:]}')
        self.install_product()

    def down(self):
        if self.group.exists():
            machines.remove_group(self.group)
        shutil.rmtree(self.folder, ignore_errors=True)

    def save(self, file):
        omitted = ['./base', './guest', './data', './ready', './boot.sh', './hv-?/pid', './hv-?/scratch',
                   './hv-?/upper/var/log/journal/*/*', './power/fenced']
        draft = f'{file}.{self.name}'  # another bed may boot from the file meanwhile
        (self.group / 'cgroup.freeze').write_text('1')
        try:
            until(lambda: 'frozen 1' in read(self.group / 'cgroup.events'), 30, 0.02)
            subprocess.run(['tar', '--xattrs', '--numeric-owner', '--sparse', '--warning=no-file-ignored', '-cf', draft,
                            *(f'--exclude={name}' for name in omitted), '-C', self.live(), '.'], check=True)
            os.replace(draft, file)
        finally:
            (self.group / 'cgroup.freeze').write_text('0')

    def install_product(self, source=SOURCE, binary=BINARY):
        """Copies the binary and the steps if they have changed. A later build does not disturb a running test."""
        data = self.live() / 'data'
        files = [binary, HERE / 'standins.py', *(source / 'steps').rglob('*')]
        stamp = f'{source} {max(file.stat().st_mtime for file in files)}'
        if read(data / 'stamp') == stamp:
            return
        shutil.rmtree(data, ignore_errors=True)
        standins.copy_steps(source / 'steps', data / 'steps')
        shutil.copy(binary, data / 'bascule')
        (data / 'etc').symlink_to(source / 'etc')
        (data / 'guest').symlink_to('../guest')
        (data / 'stamp').write_text(stamp)

    def bascule(self, command, *arguments, **options):
        self.install_product()
        return self.run(LIVE / 'data/bascule', command, 'bed.ini', *arguments, **options)


def main_inside(words):
    match words:
        case ['wait']:
            powered = [node for node in NODES if not (LIVE / f'power/{node}.off').exists()]
            return not all(machines.await_boot(node) for node in powered)
        case ['on', node, script] if node in NODES:
            return subprocess.call(machines.shell(node, script))
        case ['power', node, 'on' | 'off' as state] if node in NODES:
            return machines.set_power(node, state == 'on')
        case ['cable', node, network, 'on' | 'off' as state] if node in NODES and network in machines.NETWORKS:
            return machines.set_cable(node, network, state == 'on')
        case ['luns', node, 'on' | 'off' as state] if node in NODES:
            return machines.set_luns(node, state == 'on')
    return __doc__


def main(words):
    if reason := obstacle():
        return reason
    bed = Bed()
    match words:
        case ['up'] | ['up', '2' | '3' | '4']:
            return bed.up(*words[1:])
        case ['save', file]:
            return bed.save(file)
        case ['restore', file]:
            return bed.up(saved=file)
        case ['down']:
            return bed.down()
        case ['bascule', _, *_]:
            return bed.bascule(*words[1:])
        case ['in', _, *_]:
            return bed.run(*words[1:])
        case ['on' | 'power' | 'cable' | 'luns', *_]:
            return bed.run(sys.executable, HERE / 'bed.py', *words)
    return __doc__


if __name__ == '__main__':
    sys.exit((main_inside if 'BED_GROUP' in os.environ else main)(sys.argv[1:]))
