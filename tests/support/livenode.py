"""Gives the node of backupnode.py a libvirtd of its own, and a paused guest that is written to
through its monitor.

Importing it runs the program again in new namespaces, where it has no network, and its mounts and
processes end with it. With the argument --obstacle, this file says why that cannot work here, if
there is a reason.
"""
import importlib.util
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

UNSHARE = ['unshare', '--mount', '--net', '--pid', '--fork', '--kill-child', '--mount-proc']
PROGRAMS = 'libvirtd virsh qemu-system-x86_64 qemu-nbd nbdcopy restic fusermount3 jq'.split()
QEMU_CONF = '''user = "root"
group = "root"
security_driver = "none"
stdio_handler = "file"
dynamic_ownership = 0
remember_owner = 0
cgroup_controllers = []
namespaces = []
'''


def obstacle():
    if os.geteuid():
        return 'it needs root'
    missing = [name for name in PROGRAMS if not shutil.which(name)]
    missing += [name for name in ('pyfuse3', 'nbd') if not importlib.util.find_spec(name)]
    if missing:
        return f'it needs {", ".join(missing)}'
    if subprocess.run([*UNSHARE, 'sh', '-c', ': <>/dev/fuse'], capture_output=True).returncode:
        return 'it needs /dev/fuse, and the right to create namespaces'
    return ''


if __name__ == '__main__':
    sys.exit(print(obstacle(), end=''))
if os.getpid() != 1:
    if reason := obstacle():
        sys.exit(f'{sys.argv[0]} cannot run: {reason}')
    os.execvp(UNSHARE[0], [*UNSHARE, sys.executable, '-B', *sys.argv])
if child := os.fork():  # libvirt waits until the first process has reaped a QEMU that has ended
    while (ended := os.wait())[0] != child:
        pass
    sys.exit(os.waitstatus_to_exitcode(ended[1]))

from backupnode import FOLDER, ROOT, definition, put  # noqa: E402

import node  # noqa: E402


def start_libvirtd():
    """Its folders and its account exist only in this namespace."""
    for folder in '/run', '/var/lib', '/var/cache', '/var/log', '/sys/fs/cgroup':
        subprocess.run(['mount', '-t', 'tmpfs', 'none', folder], check=True)
    for name in 'upper', 'work':
        Path('/run', name).mkdir()
    subprocess.run(['mount', '-t', 'overlay', '-o',
                    'lowerdir=/etc,upperdir=/run/upper,workdir=/run/work', 'none',
                    '/etc'], check=True)
    shutil.rmtree('/etc/libvirt', ignore_errors=True)
    put('/etc/libvirt/qemu.conf', QEMU_CONF)
    put('/etc/libvirt/libvirtd.conf', 'auth_unix_rw = "none"\n')
    for file, entry in ('passwd', '64055:64055::/:/bin/false'), ('group', '64055:'):
        with open(f'/etc/{file}', 'a') as accounts:
            accounts.write(f'libvirt-qemu:x:{entry}\n')
    (ROOT / 'run/libvirt').symlink_to('/run/libvirt')
    node.prepare_process()
    daemon = subprocess.Popen(['libvirtd'], stderr=(ROOT / 'libvirtd.log').open('w'))
    while not node.succeeds('virsh', 'version'):
        if daemon.poll() is not None:
            sys.exit(node.read(ROOT / 'libvirtd.log'))
        time.sleep(0.2)


def virsh(*words):
    return node.run('virsh', *words, seconds=600)


def boot():
    """disk.img is a virtio disk with an I/O thread. disk.data.raw, if it exists, is on SATA."""
    drives = ('disk.img', 'vda', 'virtio', 'iothread="1"'), ('disk.data.raw', 'sda', 'sata', '')
    disks = ''.join(f'<disk type="file"><driver name="qemu" type="raw" discard="unmap" {more}/>'
                    f'<source file="{FOLDER / file}"/><target dev="{target}" bus="{bus}"/></disk>'
                    for file, target, bus, more in drives if (FOLDER / file).exists())
    text = definition(devices=disks, more='<memory unit="MiB">32</memory><iothreads>1</iothreads>'
                                          '<os><type arch="x86_64" machine="q35">hvm</type></os>')
    text = text.replace('<domain>', '<domain type="qemu">').replace('<uuid>1</uuid>', '')
    virsh('create', '--paused', put(FOLDER / 'web.xml', text))


def power_off():
    if node.live_status('web') is not None:
        virsh('destroy', 'web')


def guest_io(*commands, device='/machine/peripheral/virtio-disk0/virtio-backend'):
    """Runs commands of qemu-io, such as "write -P 7 0 4k", on the guest's side of its disk."""
    said = virsh('; '.join(f"""qemu-monitor-command web --hmp 'qemu-io -d {device} "{command}"'"""
                           for command in commands))
    assert not said.strip(), said


def qemu_pid():
    return int(node.read(ROOT / 'run/libvirt/qemu/web.pid'))


start_libvirtd()
