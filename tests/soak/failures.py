"""Causes and repairs each kind of failure. The docstring of each function says what fails."""
import os
import re
import signal

import machines
import observe
from clusterfile import ADDRESSES, load
from machines import LIVE, NODES, on, processes, read, until

LIBVIRT = 'libvirtd.service libvirtd.socket libvirtd-ro.socket libvirtd-admin.socket'
LOCAL_IMAGE = '/var/lib/libvirt/images/local-'
LOCAL_BRIDGE = 'br-local'
# These repair themselves.
PASSING = ('corosync', 'qemu')
# These end when their node boots.
UNTIL_BOOT = ('libvirt', 'hang', 'ssh')


def power(node, failed):
    """The node has no power."""
    machines.set_power(node, not failed)


def cut(node, failed):
    """The node loses both cluster links. It is reset for the repair, since it has formed a partition of its own."""
    if not failed:
        machines.set_power(node, False)
    for network in 'lan', 'heartbeat':
        machines.set_cable(node, network, not failed)
    machines.set_power(node, True)


def heartbeat(node, failed):
    """The node loses the heartbeat network."""
    def noticed():
        links = on(node, 'corosync-cfgtool -s').partition('LINK ID 1')[0]
        diverted = not failed or on(node, 'ip route show table 5413')
        return not links or diverted and bool(re.search(r'\sconnected', links)) != failed

    machines.set_cable(node, 'heartbeat', not failed)
    until(noticed, 30, 2)


def corosync(node, _):
    """Corosync crashes."""
    for pid in processes(node, 'corosync'):
        os.kill(pid, signal.SIGKILL)


def qemu(vm, _):
    """The VM's process crashes."""
    for _, pid in observe.qemus().get(vm, []):
        os.kill(pid, signal.SIGKILL)


def lun(node, failed):
    """The node alone loses its LUNs."""
    machines.set_luns(node, not failed)


def storage(_, failed):
    """All nodes lose their LUNs. On a drained node, only the initiator would log that."""
    def noticed(node):
        return not on(node, 'cat /run/bascule/lun-vm/told').startswith('1' if failed else '0')

    line = ('Kernel reported iSCSI connection 1:0 error (1020) state (3)' if failed
            else 'connection1:0 is operational after recovery')
    for node in NODES:
        machines.set_luns(node, not failed)
    for node in NODES:
        on(node, f'logger -t iscsid "{line}"')
    until(lambda: all(map(noticed, NODES)), 60, 2)


def slowlun(node, failed):
    """Each read of a LUN's device takes seven seconds on this node."""
    script = r"""printf '%s\n' '#!/bin/sh' 'case $1 in if=/dev/disk/*) sleep 7 ;; esac' 'exec /usr/bin/dd "$@"'"""
    on(node, f'{script} | install /dev/stdin /usr/sbin/dd' if failed else 'rm /usr/sbin/dd')
    if failed:
        until(lambda: on(node, 'cat /run/bascule/lun-vm/slow'), 30, 1)
    else:
        on(node, 'cd /run/bascule/lun-vm && flock lock rm -f slow')


def slowssh(node, failed):
    """The node needs ten seconds to begin each command of an admin host."""
    on(node, "echo 'case $SSH_CLIENT in *.10[1-4]?[1-9]*) ;; *) sleep 10 ;; esac' >/etc/ssh/sshrc" if failed
       else 'rm /etc/ssh/sshrc')


def libvirt(node, failed):
    """The hypervisor does not answer. Its guests go on."""
    on(node, f'systemctl {"stop" if failed else "start"} {LIBVIRT}', check=failed)


def hang(node, failed):
    """libvirtd takes connections, and never answers. An idle one may have exited, so it is started first."""
    if failed:
        on(node, 'timeout 30 virsh uri')
    for pid in processes(node, 'libvirtd'):
        os.kill(pid, signal.SIGSTOP if failed else signal.SIGCONT)


def ssh(node, failed):
    """A member refuses SSH connections."""
    on(node, f'systemctl {"stop" if failed else "start"} ssh', check=failed)


def pause(vm, failed):
    """The VM is paused behind the cluster's back."""
    for node, _ in observe.qemus().get(vm, []):
        on(node, f'virsh {"suspend" if failed else "resume"} {vm}', check=failed)


def unmanage(vm, failed):
    """The cluster is told to leave the VM alone."""
    change = '-p is-managed -v false' if failed else '-d is-managed'
    any(on(node, f'crm_resource -r vm-{vm} --meta {change} >/dev/null && echo done') for node in NODES)


def stray(node, failed):
    """A guest that the cluster does not know runs from the shared LUN."""
    if not failed:
        on(node, 'virsh destroy stray')
        return
    domain = read(LIVE / 'share/oak/oak.xml').replace('oak', 'stray').replace(ADDRESSES['oak'], ADDRESSES['stray'])
    (LIVE / 'share/stray.xml').write_text(re.sub(r'<uuid>.*</uuid>|<mac [^>]*>', '', domain))
    on(node, 'mkdir -p /vm/stray && cp /vm/oak/kernel /vm/oak/initrd /vm/stray && truncate -s 1M /vm/stray/disk.img &&'
       'virsh create /vm/stray.xml', check=True)


def on_its_node(vm, script, check=False):
    return ''.join(on(node, script, check=check) for node, _ in observe.qemus().get(vm, []))


def overlay(vm, failed):
    """An administrator takes a snapshot with virsh, so the guest writes to a file that its definition lacks."""
    on_its_node(vm, f'virsh snapshot-create-as {vm} overlay --disk-only' if failed else
                f'virsh blockcommit {vm} vda --active --pivot --delete; virsh snapshot-delete {vm} overlay --metadata',
                failed)


def snapshot(vm, failed):
    """Such an overlay has been merged, but libvirt still has the snapshot, and refuses to migrate."""
    on_its_node(vm, f'virsh snapshot-create-as {vm} merged --disk-only && virsh blockcommit {vm} vda --active --pivot'
                ' --delete' if failed else f'virsh snapshot-delete {vm} merged --metadata', failed)


def medium(vm, failed):
    """The guest's CD drive, if it has one, gets an image that only its node has. Saved memory would keep that."""
    drive = f"$(virsh domblklist {vm} --details | awk '/cdrom/ {{ print $3 }}')"
    if not failed:
        on_its_node(vm, f'virsh change-media {vm} {drive} --eject --force')
    elif load(LIVE / 'first/bed.ini')[f'vm {vm}']['offline_action'] != 'save':
        on_its_node(vm, f'image=$(mktemp {LOCAL_IMAGE}XXXX.iso) && truncate -s 1M $image &&'
                    f'virsh change-media {vm} {drive} $image --update --force')


def nic(vm, _):
    """The guest gets a NIC on a bridge that only its node has. It cannot let go of it before its next boot."""
    on_its_node(vm, f'ip link add {LOCAL_BRIDGE} type bridge;'
                f'virsh attach-interface {vm} bridge {LOCAL_BRIDGE} --model virtio', True)


def shmem(vm, _):
    """The guest gets a device that prevents its migration, until its next boot."""
    device = '<shmem name="soak"><model type="ivshmem-plain"/><size unit="M">1</size></shmem>'
    on_its_node(vm, f"echo '{device}' >/run/device.xml && virsh attach-device {vm} /run/device.xml", True)


def has_ended(kind, vm):
    """True if what the administrator has done to the running guest is gone."""
    signs = {'snapshot': 'merged.xml', 'medium': LOCAL_IMAGE, 'nic': LOCAL_BRIDGE, 'shmem': '<shmem'}
    script = f'cd /run/libvirt/qemu; cat {vm}.xml; find /var/lib/libvirt/qemu/snapshot/{vm} -newer {vm}.pid; true'
    return kind in signs and signs[kind] not in on_its_node(vm, script)


KINDS = {function.__name__: function
         for function in (power, cut, heartbeat, corosync, qemu, lun, storage, libvirt, ssh, pause, unmanage, stray,
                          overlay, snapshot, medium, nic, shmem, slowlun, slowssh, hang)}
