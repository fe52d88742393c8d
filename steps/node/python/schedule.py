"""Which VMs are due for a backup or a drill, and which backups have expired."""
import time
from datetime import datetime, timedelta
from pathlib import Path
from xml.etree import ElementTree

import access
import expiry
import node
import outcome
import repository
import restore
from node import DAY, SETTINGS, Failure, Record, run, setting
from outcome import Outcome
from repository import Backup

PERIODS = {'last': '%s', 'daily': '%F', 'weekly': '%G-%V', 'monthly': '%Y-%m', 'yearly': '%Y'}
WEEKDAYS = 'mon tue wed thu fri sat sun'.split()


def last_slot(now: datetime, at: str) -> float:
    """When the latest daily backups were to begin."""
    today = now.replace(hour=int(at[:-3]), minute=int(at[-2:]), second=0, microsecond=0)
    return (today if today <= now else today - timedelta(days=1)).timestamp()


def days_of(domain: str) -> list[str]:
    return [day for day in WEEKDAYS if day in node.section(domain).get('backup_days', '')] or WEEKDAYS


def slot_of(domain: str, slot: float) -> float:
    """When the VM's own latest backup was to begin. One that was missed is made up for on any day."""
    then, days = datetime.fromtimestamp(slot), days_of(domain)
    while WEEKDAYS[then.weekday()] not in days:
        then -= timedelta(days=1)
    return then.timestamp()


def covered() -> dict[str, Path]:
    """The VMs with scheduled backups, and their folders, by falling priority."""
    folders = node.folders()
    ordered = sorted(folders, key=lambda domain: -int(node.section(domain).get('priority') or 0))
    return {domain: folders[domain] for domain in ordered if node.section(domain).get('backup') != 'no'}


def is_due(domain: str, folder: Path, slot: float) -> bool:
    """A new VM waits for its slot."""
    return (Record.load(folder).backup_time or (SETTINGS / 'vms' / domain).stat().st_mtime) < slot_of(domain, slot)


def due(slot: float) -> dict[str, Path]:
    """Of the whole cluster."""
    return {domain: folder for domain, folder in covered().items() if is_due(domain, folder, slot)}


def drills_due(slot: float) -> dict[str, Path]:
    """A drill that has failed is repeated with the VM's next backup."""
    days = int(setting('drill_days') or 0)
    return {domain: folder for domain, folder in covered().items()
            if days and node.section(domain).get('backup_drill') != 'no'
            and Record.load(folder).backup_time >= slot_of(domain, slot) > Outcome.load(f'drill.{domain}').ended
            and Record.load(folder).drill_time < slot - (days - 1) * DAY}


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
    settings = expiry.cluster_settings()
    if settings['read_only'] == 'yes':
        raise Failure('the repository is read-only for this cluster', 'input')
    access.require_known()
    domains = settings['vms'].split()
    series: dict[tuple[str, str], list[Backup]] = {}
    for backup in repository.inventory():
        if backup.own and backup.domain in domains:
            series.setdefault((backup.domain, backup.tags.get('series', '')), []).append(backup)
    forget([backup for backups in series.values() for backup in expired(backups, settings['keep'], time.time())
            if not restore.is_awaited(backup)])
    Outcome('prune').save('ok')
