"""What is true in the bed, from /proc, the CIB and the guests themselves. Nothing here asks bascule."""
import functools
import re
import socket
from dataclasses import dataclass, field
from xml.etree import ElementTree

from clusterfile import ADDRESSES
from generator import State
from machines import LIVE, NODES, fencings, init_of, on, processes, read


@dataclass
class Snapshot(State):
    qemus: dict = field(default_factory=dict)        # the (node, pid) of each QEMU, by guest
    boots: dict = field(default_factory=dict)        # the boot count of each guest that answers
    starts: dict = field(default_factory=dict)       # the (node, key) of each VM's start operations in the CIB
    saves: dict = field(default_factory=dict)        # how often libvirt has saved each VM
    migrated: set = field(default_factory=set)       # the guests whose QEMU has got them by a live migration
    members: set = field(default_factory=set)
    constraints: list = field(default_factory=list)  # the ids of location constraints that name one node
    files: set = field(default_factory=set)          # on the LUN, as VM/FILE
    failed_actions: bool = False
    fenced: list = field(default_factory=list)

    def hosts(self, guest):
        return [node for node, _ in self.qemus.get(guest, [])]


class Guests:
    """A demo guest answers with its boot count and with a number that it has first written to its disk."""

    def __init__(self, report):
        self.confirmed = {}
        self.report = report

    def ask(self, guest, timeout_s=2):
        """The guest's boot count, or None."""
        try:
            with socket.create_connection((ADDRESSES[guest], 1717), timeout_s) as connection:
                connection.send(b'\n')
                _, nonce, number = connection.recv(80).split()
        except (KeyError, OSError, ValueError):
            return None
        if int(number) <= self.confirmed.get(guest, 0):
            self.report(f'{guest} lost confirmed writes: it counts {int(number)} after {self.confirmed[guest]}')
        self.confirmed[guest] = int(number)
        return int(nonce, 16) & 0xffff


def qemus():
    found = {}
    for node in NODES:
        for pid in processes(node, 'qemu-system'):
            if name := re.search(r'guest=([\w.]+),', read(f'/proc/{pid}/cmdline')):
                found.setdefault(name[1], []).append((node, pid))
    return found


def guests_and_daemons() -> dict[str, list]:
    return qemus() | {f'Corosync on {node}': processes(node, 'corosync') for node in NODES}


def has_migrated(guest, node):
    return "state='running' reason='migrated'" in read(f'/proc/{init_of(node)}/root/run/libvirt/qemu/{guest}.xml')


def is_awaited(guest, node):
    """True while a command waits for the guest to shut down."""
    return bool(read(f'/proc/{init_of(node)}/root/run/bascule-job/{guest}.shutdown'))


def jobs():
    """The nodes that run a job of bascule, or the watcher of a migration."""
    return [node for node in NODES for name, path in (('timeout', '/jobs/'), ('python3', '/bascule-handover/'))
            for pid in processes(node, name) if path in read(f'/proc/{pid}/cmdline')]


def is_busy():
    """True during such a job, or a detached one on a VM's disks."""
    return bool(jobs()) or any(processes(node, 'bascule-backup') for node in NODES)


def leased():
    return any(read(f'/proc/{init_of(node)}/root/run/bascule/lease') for node in NODES)


def alerting():
    """True while the alert agent runs, which cleans up after the job of a fenced node."""
    return any(processes(node, 'bascule-alert') for node in NODES)


@functools.lru_cache(len(NODES))
def parsed(text):
    return ElementTree.fromstring(text)


def stored_cib():
    """The newest configuration on any node's disk."""
    texts = [read(LIVE / node / 'upper/var/lib/pacemaker/cib/cib.xml') for node in NODES]
    return max((parsed(text) for text in texts if text), key=lambda cib: int(cib.get('epoch')))


def has(element, name, value):
    return element.find(f".//nvpair[@name='{name}'][@value='{value}']") is not None


def is_halted(cib):
    return has(cib.find('.//crm_config'), 'stop-all-resources', 'true')


def nodes_of(cib):
    return sorted(node.get('uname') for node in cib.iterfind('.//nodes/node'))


def members_of(cib):
    return {node.get('uname') for node in cib.iter('node_state') if node.get('join') == 'member'}


def cib_at_rest(absent):
    """The CIB, if the cluster is shut down, or idle with all nodes but the absent ones; else None."""
    stored = stored_cib()
    if is_halted(stored) and not qemus().keys() - {'stray'}:
        return stored
    expected = set(nodes_of(stored)) - absent
    answer = on(min(expected), 'dc=$(crmadmin -Dq -t 3s 2>&1) && crmadmin -t 3s -S "$dc" 2>&1 && cibadmin -Q')
    state, _, text = answer.partition('\n')
    if 'S_IDLE' not in state or not text.endswith('</cib>\n'):
        return stored if is_halted(stored) and not answer else None
    cib = ElementTree.fromstring(text)
    pending = cib.find(".//lrm_rsc_op[@op-status='-1']") is not None
    return cib if members_of(cib) >= expected and not pending else None


def has_failed(operation):
    """Pacemaker 3 records a failed migration under its ordinary id."""
    name = operation.get('id')
    return '_last_failure_' in name or '_migrate_' in name and operation.get('rc-code') != '0'


def snapshot(cib):
    running = qemus()
    resources = {p.get('id')[3:]: p for p in cib.iter('primitive') if p.get('id').startswith('vm-')}
    vms = {vm: running[vm][0][0] if vm in running else None for vm in resources}
    start = ".//lrm_rsc_op[@operation_key='vm-{}_start_0']"
    return Snapshot(
        nodes=nodes_of(cib),
        vms=vms,
        stopped={vm for vm, resource in resources.items()
                 if any(has(resource, 'target-role', value) for value in ('Stopped', 'STOPPED'))},
        drained={node.get('uname') for node in cib.iterfind('.//nodes/node') if has(node, 'standby', 'on')},
        halted=is_halted(cib),
        qemus=running,
        starts={vm: {(one.get('on_node'), one.get('transition-key')) for one in cib.iterfind(start.format(vm))}
                for vm in vms},
        saves={vm: sum(read(LIVE / node / f'upper/var/log/libvirt/qemu/{vm}.log').count('reason=saved')
                       for node in NODES) for vm in vms},
        migrated={vm for vm, node in vms.items() if node and has_migrated(vm, node)},
        members=members_of(cib),
        constraints=[location.get('id') for location in cib.iter('rsc_location')
                     if location.get('node') or location.find(".//expression[@attribute='#uname']") is not None]
        + [one.get('id') for one in cib.iter() if one.get('id', '').startswith(('bascule-guard.', 'bascule-halt'))],
        failed_actions=any(map(has_failed, cib.iter('lrm_rsc_op'))),
        files={f'{file.parent.name}/{file.name}' for file in LIVE.glob('share/*/*')},
        fenced=fencings())
