"""Compares the table "What has run where" of the manual with the recorded results."""
import fnmatch

from catalogue import TOP

PAGE = TOP / 'docs/limits.md'
COLUMNS = 'lab', 'bed', 'model'
DENIALS = 'no', 'n/a'
ANSWERS = 'yes', 'partly', 'fails', *DENIALS

# For each row, by the beginning of its feature: the cases that prove it in the lab, on the bed and on the model.
EVIDENCE = {
    'build a cluster': ('flow wizard', 'upgrade', 'tutorial_*'),
    'build on Debian as': ('stock stock-12', '', ''),
    'create a domain': ('tutorial existing-domain', 'controllers', 'oldest existing'),
    'drills': ('flow debian-12 power-hand live panic partition partition-heartbeat split', 'drills', 'drills'),
    '`status`': ('operate-drain operate-shutdown storage-away heartbeat',
                 'drain restarts paused-stop silent-shutdown libvirt-down', 'operate'),
    '`why`': ('rolling reboot', 'journald-restart update keys', 'why update away'),
    '`shutdown --deadline`': ('', 'ups-shutdown', 'operate'),
    'a migration that fails': ('cancelled', 'failed-migration', 'operate'),
    'slow storage': ('throttled sbd-timers', 'slow-lun', ''),
    'a storage server without': ('data-disk wrong-lun unreadable', '', 'data_disk erasing'),
    'add or remove LUNs': ('grow remove quorum-move quorum-device', 'week', 'changes witness'),
    'add, remove or replace a node': ('add-node operate-replace', 'swap-node mixed', 'changes update'),
    'change VMs and grow': ('grow-away', 'away-*', 'away'),
    'upgrade a cluster': ('release upgrade', 'upgrade', 'upgrade'),
    "upgrade the nodes' system": ('debian-upgrade', 'mixed', 'use'),
    'bonds': ('servers-failures two-paths cut-paths', '', 'site'),
    'four portals': ('four-portals', '', 'arrays'),
    'an attached LUN': ('attached', '', 'arrays'),
    'a migration network': ('storage-migration', 'migration-network', 'site'),
    'the packet filter': ('closed', 'drain', ''),
    'renew the keys': ('', 'keys', ''),
    'fencing by reservation': ('reserved-cuts splits slow-split woken agent-killed winner-lost target-restart '
                               'path-before-release tgt reservation-drill', '', ''),
    'fence devices': ('servers-failures', '', ''),
    '`new`': ('new runbook', '', 'new update runbook'),
    '`adopt`': ('adopt-*', 'adopted-migration', 'adopt'),
    'import an image': ('firmware', 'import-no-virtio import-tpm iso', 'vms life'),
    "a VM's VLAN": ('firmware trunk', '', 'site'),
    'import an export': ('', 'import-ova import-cloud import-installer', 'vms'),
    'import a libvirt domain': ('imported', '', ''),
    'save a VM': ('saved-once large-down', 'move-saved import-agent', 'operate'),
    '`console`': ('firmware', 'console iso upload', 'life'),
    'grow a disk': ('move-grow', 'move-and-grow', 'life'),
    'replace the NAS': ('replace-nas', '', 'nas'),
    'VM backups': ('vm-backup restore', 'backup-folder backup-drill', ''),
    'incremental backups': ('incremental incremental-12', 'incremental', ''),
    'check and repair the repository': ('vm-rebuild', 'repository-repair disaster', ''),
    'snapshots': ('snapshot*', 'snapshot-round clone', 'use'),
    "the cockpit's VM panels": ('', '', ''),
    "the wizard's Build": ('', '', ''),
    'fallback tunnel': ('heartbeat', 'heartbeat-down', ''),
    '[changes with `virsh`]': ('overlay overlay-failover', 'overlay overlay-failover', ''),
    'a power cut of a target': ('write-cache write-cache-12', '', ''),
    'placement wishes': ('', '', 'update'),
    'exercises': ('exercise-* course', '', 'course exercises'),
}


def table_rows(page):
    section = page.split('## What has run where')[1].split('\n## ')[0]
    table = section[section.index('| feature |'):].split('\n\n')[0]
    lines = table.splitlines()
    return [[cell.strip() for cell in line.strip('|').split('|')] for line in lines[2:]]


def cell_objection(cell, patterns, rows):
    if cell not in ANSWERS:
        return 'a cell must be one of: ' + ', '.join(ANSWERS)
    for pattern in patterns:
        if not fnmatch.filter(rows, pattern):
            return f'there is no case {pattern}'
    found = {rows[name].result for pattern in patterns for name in fnmatch.filter(rows, pattern)}
    if 'failed' in found:
        return None if cell == 'fails' else 'a case has failed, so it must say "fails"'
    if cell == 'fails':
        return 'no case has failed'
    if found == {'passed'}:
        return 'all its cases have passed' if cell in DENIALS else None
    if 'passed' not in found:
        return None if cell in DENIALS else 'no case proves it'
    return 'a case has no result, so it can say "partly" at most' if cell == 'yes' else None


def contradictions(page, evidence, rows):
    for feature, *cells in table_rows(page):
        key = next((key for key in evidence if feature.startswith(key)), None)
        if key is None:
            yield f'"{feature}" has no cases in tests/named/claims.py'
            continue
        for place, cell, names in zip(COLUMNS, cells, evidence[key]):
            if objection := cell_objection(cell, [f'{place}/{name}' for name in names.split()], rows):
                yield f'"{feature}" says "{cell}" for the {place}, but {objection}'
