"""Which VMs this node has to back up now, and which backups have expired."""
import os
import time
from datetime import datetime, timedelta
from pathlib import Path
from xml.etree import ElementTree

import node
import repository
from node import DAY, SETTINGS, Record, run, setting
from repository import Backup

PERIODS = {'last': '%s', 'daily': '%F', 'weekly': '%G-%V', 'monthly': '%Y-%m', 'yearly': '%Y'}


def last_slot(now: datetime, at: str) -> float:
    """When the latest daily backups were to begin."""
    today = now.replace(hour=int(at[:2]), minute=int(at[3:]), second=0, microsecond=0)
    return (today if today <= now else today - timedelta(days=1)).timestamp()


def due(slot: float) -> dict[str, Path]:
    """The VMs of the whole cluster without a backup since then, and their folders. A new VM waits for its slot."""
    found = {}
    for domain in node.domains():
        folder = run('bascule-job', 'folder', domain).rstrip('\n')
        if node.section(domain).get('backup') == 'no' or not os.path.isdir(folder):
            continue
        if (Record.load(Path(folder)).backup_time or (SETTINGS / 'vms' / domain).stat().st_mtime) < slot:
            found[domain] = Path(folder)
    return found


def is_elected() -> bool:
    """True on the first node in service of a quorate cluster."""
    cluster = ElementTree.fromstring(run('crm_mon', '-1', '--output-as=xml'))
    names = [member.attrib['name'] for member in cluster.findall('nodes/node[@online="true"][@standby="false"]')]
    quorate = node.attribute(cluster, 'summary/current_dc', 'with_quorum') == 'true'
    return quorate and min(names, default='') == setting('node')


def expired(backups: list[Backup], keep: str, now: float) -> list[Backup]:
    """Of one series, the newest first. A rule keeps the newest of each of its last periods that have one."""
    complete = [backup for backup in backups if backup.manifest]
    labelled = [backup for backup in complete if backup.tags.get('label')]
    kept = complete[:1] + labelled + [backup for backup in complete if backup.drilled][:1]
    words = keep.split()
    for count, period in zip(words[::2], words[1::2]):
        newest: dict[str, Backup] = {}
        for backup in complete:
            if backup not in labelled:
                newest.setdefault(time.strftime(PERIODS[period], time.localtime(backup.time)), backup)
        kept += list(newest.values())[:int(count)]
    # A backup without a manifest may still be running.
    kept += [backup for backup in backups if not backup.manifest and now - backup.time < 7 * DAY]
    return [backup for backup in backups if keep and backup not in kept]


def forget(backups: list[Backup]) -> None:
    """The manifests go first, so that an interruption leaves no backup that lacks a disk."""
    repository.restic('unlock')
    manifests = [backup.manifest for backup in backups if backup.manifest]
    others = [snapshot for backup in backups for snapshot in backup.snapshots if snapshot != backup.manifest]
    for snapshots in manifests, others:
        if snapshots:
            repository.restic('forget', *snapshots)
    repository.restic('prune')


def prune() -> None:
    """A VM that has left the cluster file keeps all its backups, and a new one does not displace its namesake's."""
    domains = node.domains()
    series: dict[tuple[str, str], list[Backup]] = {}
    for backup in repository.inventory():
        if backup.domain in domains:
            series.setdefault((backup.domain, backup.tags.get('series', '')), []).append(backup)
    forget([backup for backups in series.values() for backup in expired(backups, setting('keep'), time.time())])
