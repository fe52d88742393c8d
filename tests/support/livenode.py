"""Gives the node of backupnode.py a libvirtd of its own, and a running guest that is written to
through its monitor.

Importing it runs the program again in new namespaces, where it has no network, and its mounts and
processes end with it. With the argument --obstacle, this file says why that cannot work here, if
there is a reason.
"""
import importlib.util
import os
import re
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

from backupnode import FOLDER, ROOT, TOP, put  # noqa: E402

import iothreads  # noqa: E402
import node  # noqa: E402
import qemu  # noqa: E402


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
    Path('/var/log/libvirt/qemu').mkdir(parents=True)
    node.prepare_process()
    daemon = subprocess.Popen(['libvirtd'], stderr=(ROOT / 'libvirtd.log').open('w'))
    while not node.succeeds('virsh', 'version'):
        if daemon.poll() is not None:
            sys.exit(node.read(ROOT / 'libvirtd.log'))
        time.sleep(0.2)


def virsh(*words):
    return node.run('virsh', *words, seconds=600)


def as_added(bus):
    """What vm/define writes for a VM of `bascule add --image`, without KVM and without a NIC."""
    library = node.run('sh', TOP / 'tests/support/library.sh', 'sh')
    step = (TOP / 'steps/100-vm/20-define/linux.sh').read_text()
    data = 'data' if (FOLDER / 'disk.data.raw').exists() else ''
    return node.run('sh', put('define.sh', f'''{library}\n{step}
        import_choose() {{ :; }}; import_rows() {{ :; }}; cpu_common_model() {{ :; }}
        define_has_kvm() {{ false; }}; define_cards() {{ :; }}
        vm_name=web vm_origin=image vm_image=web.img vm_memory={32 << 20} vm_cpu= vm_disks={data} lun_wwid=1
        define_dom=web folder='{FOLDER}' file=/nonexistent define_older=no
        import_hardware && hw_bus={bus} && hardware_identity $file && define_text'''))


def boot(bus='virtio', keeps_thread=False, edit=str):
    """Starts the guest as the agent does, and waits until its firmware has read the disk. Only then
    does an I/O thread serve it. With keeps_thread, the VM starts as under release 0.3.0."""
    file = put(FOLDER / 'web.xml', edit(as_added(bus)))
    if not keeps_thread and qemu.has_nbd_thread_fault(qemu.installed_version()):
        iothreads.main(str(file), str(file := ROOT / 'boot.xml'))
    virsh('create', file)
    deadline = time.monotonic() + 300
    while re.search(r'rd_req 0$', virsh('domblkstat', 'web'), re.MULTILINE):
        assert time.monotonic() < deadline, 'the firmware does not read the disk'
        time.sleep(0.1)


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
