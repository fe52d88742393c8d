"""Which VMs are due for a backup or a drill, and which backups have expired."""
import time
from datetime import datetime, timedelta
from pathlib import Path
from xml.etree import ElementTree

import access
import node
import outcome
import repository
import restore
from node import DAY, SETTINGS, Failure, Record, run, setting
from outcome import Outcome
from repository import Backup

PERIODS = {'last': '%s', 'daily': '%F', 'weekly': '%G-%V', 'monthly': '%Y-%m', 'yearly': '%Y'}


def last_slot(now: datetime, at: str) -> float:
    """When the latest daily backups were to begin."""
    today = now.replace(hour=int(at[:-3]), minute=int(at[-2:]), second=0, microsecond=0)
    return (today if today <= now else today - timedelta(days=1)).timestamp()


def covered() -> dict[str, Path]:
    return {domain: folder for domain, folder in node.folders().items() if node.section(domain).get('backup') != 'no'}


def due(slot: float) -> dict[str, Path]:
    """The VMs of the whole cluster without a backup since then, and their folders. A new VM waits for its slot."""
    return {domain: folder for domain, folder in covered().items()
            if (Record.load(folder).backup_time or (SETTINGS / 'vms' / domain).stat().st_mtime) < slot}


def drills_due(slot: float) -> dict[str, Path]:
    """A drill that has failed is repeated with the next day's backup."""
    days = int(setting('drill_days') or 0)
    return {domain: folder for domain, folder in covered().items()
            if days and node.section(domain).get('backup_drill') != 'no' and Record.load(folder).backup_time >= slot
            and Record.load(folder).drill_time < slot - (days - 1) * DAY
            and Outcome.load(f'drill.{domain}').ended < slot}


def is_elected() -> bool:
    """True on the first node in service of a quorate cluster."""
    cluster = ElementTree.fromstring(run('crm_mon', '-1', '--output-as=xml'))
    names = [member.attrib['name'] for member in cluster.findall('nodes/node[@online="true"][@standby="false"]')]
    quorate = node.attribute(cluster, 'summary/current_dc', 'with_quorum') == 'true'
    return quorate and min(names, default='') == setting('node')


def expired(backups: list[Backup], keep: str, now: float) -> list[Backup]:
    """Of one series, the newest first. A rule keeps the newest of each of its last periods that have one."""
    complete = [backup for backup in backups if backup.manifest and backup.state == 'sound']
    labelled = [backup for backup in backups if backup.tags.get('label')]
    kept = complete[:1] + labelled + [backup for backup in complete if backup.drilled][:1]
    words = keep.replace(',', ' ').split()
    for count, period in zip(words[::2], words[1::2]):
        newest: dict[str, Backup] = {}
        for backup in complete:
            if backup not in labelled:
                newest.setdefault(time.strftime(PERIODS[period], time.localtime(backup.time)), backup)
        kept += list(newest.values())[:int(count)]
    # An incomplete backup may still be running, or on its way from another repository.
    kept += [backup for backup in backups if backup not in complete and now - backup.time < 7 * DAY]
    kept += [backup for backup in backups if backup.state == 'unknown']
    return [backup for backup in backups if keep and backup not in kept]


def forget(backups: list[Backup]) -> None:
    """The manifests go first, so that an interruption leaves no backup that lacks a disk."""
    if node.is_read_only():
        raise Failure('the repository is read-only for this cluster', 'input')
    repository.restic('unlock')
    manifests = [backup.manifest for backup in backups if backup.manifest]
    others = [snapshot for backup in backups for snapshot in backup.snapshots if snapshot != backup.manifest]
    for snapshots in manifests, others:
        if snapshots:
            repository.restic('forget', *snapshots)
    if not outcome.is_damaged():
        repository.restic('prune')


def prune() -> None:
    """A VM that has left the cluster file keeps all its backups, and a new one does not displace its namesake's."""
    if outcome.is_damaged():
        raise Failure('nothing expires while the repository is damaged', 'input')
    access.require_known()
    domains = node.domains()
    series: dict[tuple[str, str], list[Backup]] = {}
    for backup in repository.inventory():
        if backup.own and backup.domain in domains:
            series.setdefault((backup.domain, backup.tags.get('series', '')), []).append(backup)
    forget([backup for backups in series.values() for backup in expired(backups, setting('keep'), time.time())
            if not restore.is_awaited(backup)])
    Outcome('prune').save('ok')
