"""The restic repository, and how backups are stored in it (docs/dev/backups.md)."""
import calendar
import contextlib
import functools
import hmac
import json
import re
import shutil
import signal
import subprocess
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote, urlsplit

import pieces
from node import ROOT, SETTINGS, Failure, luns, read, replace, setting

MANIFEST_VERSIONS = 1, 2
POLL_SECONDS = 0.25
STALL_SECONDS = 600
ID_FORMAT = '%Y%m%d-%H%M%S'
CACHE = ROOT / 'var/cache/bascule-backup'
ORIGIN, SHARED_ORIGIN = SETTINGS / 'origin', '.backup/.origin'  # the second is on every LUN
COUNT_SECONDS = 60  # that one list may spend on reading manifests
Manifest = dict[str, Any]


def server() -> tuple[str, str, str] | None:
    """The user, host and port of an SFTP repository."""
    location = setting('repository')
    if not location.startswith('sftp:'):
        return None
    url = urlsplit(location if location.startswith('sftp://') else 'sftp://' + location.split(':')[1])
    return url.username or 'root', url.hostname or '', str(url.port or 22)


def ssh_options() -> str:
    return (f'-F none -i {SETTINGS}/id_ed25519 -o IdentitiesOnly=yes -o BatchMode=yes '
            f'-o UserKnownHostsFile={SETTINGS}/known_hosts -o GlobalKnownHostsFile=none '
            '-o StrictHostKeyChecking=yes -o ConnectTimeout=20 -o ServerAliveInterval=20 -o LogLevel=ERROR')


def sftp_command(user: str, host: str, port: str) -> str:
    return f'ssh {ssh_options()} -l {user} -p {port} {host} -s sftp'


def command(*words: str, password: str = 'password') -> list[str]:
    options = ['--repo', setting('repository'), '--password-file', str(SETTINGS / password),
               '--cache-dir', str(CACHE)]
    if login := server():
        options += ['-o', f'sftp.command={sftp_command(*login)}']
    # Without memory, the kernel would otherwise kill the largest process, which is a guest.
    return ['choom', '-n', '1000', '--', 'nice', 'restic', *options, *words]


def failure(stderr: str) -> Failure:
    """Newer versions of restic wrap their errors in JSON. Older ones may add a stack trace."""
    lines = []
    for line in stderr.partition('\nIs there a repository')[0].splitlines():
        if line.startswith('{"message_type"') and line.endswith('}'):
            message = json.loads(line)
            line = message.get('message') or str(message.get('error'))
        if line.strip() and not re.match(r'\s|github\.com|golang\.org|runtime\.|main\.', line):
            lines.append(line.splitlines()[0])
    return Failure(' '.join(lines[:2]) or 'restic was killed', 'repository')


def lost_ssh_error(stderr: str) -> str:
    """On a busy node, restic may end before it has read why ssh failed. Another login shows the reason."""
    if 'unable to start the sftp session' in stderr and 'subprocess ssh:' not in stderr and (login := server()):
        with contextlib.suppress(subprocess.TimeoutExpired):
            return subprocess.run(sftp_command(*login).split(), input='', capture_output=True, errors='replace',
                                  timeout=30).stderr
    return ''


def restic(*words: str, password: str = 'password', folder: Path | None = None, text: str = '') -> str:
    done = subprocess.run(command(*words, password=password), input=text, capture_output=True, errors='replace',
                          cwd=folder)
    if done.returncode:
        raise failure(lost_ssh_error(done.stderr) + done.stderr)
    return done.stdout


def summary_of(output: str, file: str, size_bytes: int) -> Manifest:
    """Of `restic backup`, which has to have stored the whole disk."""
    summary = dict(json.loads(output.splitlines()[-1]))
    if summary['total_bytes_processed'] != size_bytes:
        raise Failure(f'restic has stored only a part of {file}', 'repository')
    return summary


def interrupt(process: subprocess.Popen[bytes]) -> None:
    """Older versions of restic remove their lock only after this signal."""
    process.send_signal(signal.SIGINT)
    try:
        process.wait(5)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait()


# ---- backups ----

@functools.cache
def own_origin() -> str:
    """Tells this cluster from any other that was built from the same file. It derives from Corosync's key until
    `apply` has stored it. A new node finds it on the LUNs."""
    if stored := read(ORIGIN) or next(filter(None, (read(lun / SHARED_ORIGIN) for lun in luns())), ''):
        return stored.strip()
    key = ROOT / 'etc/corosync/authkey'
    secret = key.read_bytes() if key.exists() else f'{read(Path("/etc/machine-id"))}{ROOT}'.encode()
    return hmac.digest(secret, b'bascule backup origin', 'sha256').hex()[:8]


@dataclass
class Backup:
    """The snapshots with the same tags `vm`, `backup` and `origin`. Without a manifest, they remain of a failure."""
    domain: str
    id: str
    snapshots: list[str] = field(default_factory=list)
    manifest: str = ''
    tags: dict[str, str] = field(default_factory=dict)
    drilled: bool = False
    origin: str = field(default_factory=own_origin)  # empty if an earlier release has taken it
    own: bool = True
    disks: dict[str, str] = field(default_factory=dict)  # each file's snapshot. A copy has other ids than the manifest
    trees: list[str] = field(default_factory=list)
    state: str = 'sound'  # or incomplete, or unknown
    in_pieces: set[str] = field(default_factory=set)  # those of the disks

    @property
    def time(self) -> int:
        return calendar.timegm(time.strptime(self.id, ID_FORMAT))

    def fields(self) -> list[object]:
        return [self.id, self.time, 'yes' if self.drilled else 'no',
                *(self.tags.get(name, '') for name in ('consistency', 'bytes', 'memory', 'label'))]

    def listed(self) -> list[object]:
        """Its row in a list."""
        return [*self.fields(), self.state, 'own' if self.own else self.origin or 'earlier',
                self.tags.get('name', self.domain)]

    def store_options(self, part: str, **more: str) -> list[str]:
        """The arguments of restic that store one part of this backup.

        `restic forget` groups by host and path, and every VM has a /disk.img. So each VM is a host. All parts have the
        same time, so that they are kept or dropped together.
        """
        tags = {'bascule': part, 'vm': self.domain, 'backup': self.id, 'origin': self.origin, **more}
        host = setting('cluster') + ('' if part == 'manifest' else f'/{self.domain}/{self.origin}')
        return ['backup', '--json', '--quiet', '--force', '--host', host,
                '--time', time.strftime('%F %T', time.localtime(self.time)),
                *(f'--tag={name}={quote(text)}' for name, text in tags.items() if text)]


def new_id() -> str:
    return time.strftime(ID_FORMAT, time.gmtime())


def is_own(backup: Backup) -> bool:
    """Without an origin, it has to continue a series that this cluster has begun."""
    if backup.origin:
        return backup.origin == own_origin()
    return any(read(lun / backup.domain / 'backup.series') == backup.tags.get('series') for lun in luns())


def state_of(backup: Backup, deadline: float) -> str:
    """Earlier releases have the number of disks only inside the manifest."""
    cached = CACHE / f'disks-{backup.manifest}'
    count = backup.tags.get('disks') or read(cached)
    if not backup.disks or 'repaired' in backup.tags:
        return 'incomplete'
    if not count and time.monotonic() < deadline:
        with contextlib.suppress(Failure, OSError, ValueError, KeyError):
            count = str(len(parse_manifest(restic('--no-lock', 'dump', backup.manifest, '/manifest.json'))['disks']))
            replace(cached, count)
    return 'unknown' if not count else 'sound' if count == str(len(backup.disks)) else 'incomplete'


def inventory(domain: str = '') -> list[Backup]:
    """The backups of one VM or of all under this cluster's name, complete or not, the newest first."""
    found: dict[tuple[str, str, str], Backup] = {}
    cluster, taken_over = setting('cluster'), ''
    for snapshot in json.loads(restic('--no-lock', 'snapshots', '--json')) or []:
        tags = {tag.partition('=')[0]: unquote(tag.partition('=')[2]) for tag in snapshot.get('tags') or []}
        part, vm, backup_id, origin = (tags.get(name, '') for name in ('bascule', 'vm', 'backup', 'origin'))
        if snapshot.get('hostname', '').partition('/')[0] != cluster or not re.fullmatch(r'\d{8}-\d{6}', backup_id):
            continue
        if part == 'takeover' and origin == own_origin():
            taken_over = max(taken_over, backup_id)
        if not part or not re.fullmatch(r'[\w-]+', vm) or domain not in ('', vm):
            continue
        backup = found.setdefault((vm, backup_id, origin), Backup(vm, backup_id, origin=origin))
        backup.snapshots.append(snapshot['id'])
        backup.trees.append(snapshot['tree'][:8])
        backup.drilled |= part == 'drill'
        if part == 'manifest':
            backup.manifest, backup.tags = snapshot['id'], tags
        elif part == 'disk' and 'repaired' not in tags:  # `restic repair snapshots` cuts lost data out of a file
            path = Path(snapshot['paths'][0])
            if path.suffix == pieces.SUFFIX and path.parent != Path('/'):
                path = path.with_suffix('')
                backup.in_pieces.add(path.name)
            backup.disks[path.name] = snapshot['id']
    for backup in found.values():
        backup.own = is_own(backup) or backup.id <= taken_over
    ordered = sorted(found.values(), key=lambda backup: (backup.id, backup.own), reverse=True)
    deadline = time.monotonic() + COUNT_SECONDS
    for backup in ordered:
        backup.state = state_of(backup, deadline) if backup.manifest else 'incomplete'
    return ordered


def backups(domain: str = '') -> list[Backup]:
    return [backup for backup in inventory(domain) if backup.manifest]


def find(domain: str, backup_id: str, remains: bool = False) -> Backup:
    """With `remains`, also what a failed backup has left."""
    for backup in inventory(domain) if remains else backups(domain):
        if backup.id == backup_id:
            return backup
    raise Failure(f'the backup {backup_id} no longer exists')


def take_over() -> None:
    """All backups up to now count as this cluster's."""
    restic(*Backup('', new_id()).store_options('takeover'), '--stdin', '--stdin-filename', 'takeover.txt',
           text='This cluster also expires the backups from before this date.\n')


def version_for(disks: list[Manifest]) -> int:
    """Earlier releases can restore every backup that has no pieces."""
    return 2 if any('piece_bytes' in disk for disk in disks) else 1


def parse_manifest(text: str) -> Manifest:
    manifest: Manifest = json.loads(text)
    if manifest['version'] not in MANIFEST_VERSIONS:
        raise Failure(f'the manifest has version {manifest["version"]}, which needs a newer bascule')
    for disk in *manifest['disks'], *manifest.setdefault('omitted', []):
        is_known = disk.get('piece_bytes') in (None, pieces.PIECE_BYTES)
        if not is_known or not re.fullmatch(r'[^/.][^/]*', disk['file']):
            raise Failure(f'the manifest has an invalid disk: {disk["file"]}')
    return manifest


def fetch_files(backup: Backup, folder: Path) -> Manifest:
    """Restores all files but the disks into an empty folder."""
    try:
        restic('--no-lock', 'restore', backup.manifest, '--target', str(folder))
    except Failure as error:
        if 'verification failed' in str(error):
            error.kind = 'damaged'
        raise
    if any(path.is_symlink() for path in folder.rglob('*')):
        shutil.rmtree(folder)
        raise Failure(f'the backup {backup.id} contains a symbolic link')
    manifest = parse_manifest((folder / 'manifest.json').read_text())
    for disk in manifest['disks']:
        if disk['file'] not in backup.disks:
            raise Failure(f'the backup {backup.id} has lost its disk {disk["file"]}')
    return manifest
