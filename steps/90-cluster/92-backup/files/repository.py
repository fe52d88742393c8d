"""The restic repository, and how backups are stored in it (docs/dev/backups.md)."""
import calendar
import json
import re
import shutil
import subprocess
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote, urlsplit

from node import ROOT, SETTINGS, Failure, read, replace, run, setting

MANIFEST_VERSION = 1
ID_FORMAT = '%Y%m%d-%H%M%S'
Manifest = dict[str, Any]


def server() -> tuple[str, str, str] | None:
    """The user, host and port of an SFTP repository."""
    location = setting('repository')
    if not location.startswith('sftp:'):
        return None
    url = urlsplit(location if location.startswith('sftp://') else 'sftp://' + location.split(':')[1])
    return url.username or 'root', url.hostname or '', str(url.port or 22)


def command(*words: str, password: str = 'password') -> list[str]:
    options = ['--repo', setting('repository'), '--password-file', str(SETTINGS / password),
               '--cache-dir', str(ROOT / 'var/cache/bascule-backup')]
    if login := server():
        user, host, port = login
        options += ['-o', f'sftp.command=ssh -F none -i {SETTINGS}/id_ed25519 -o IdentitiesOnly=yes -o BatchMode=yes '
                    f'-o UserKnownHostsFile={SETTINGS}/known_hosts -o GlobalKnownHostsFile=none '
                    '-o StrictHostKeyChecking=yes -o ConnectTimeout=20 -o ServerAliveInterval=20 -o LogLevel=ERROR '
                    f'-l {user} -p {port} {host} -s sftp']
    return ['nice', 'restic', *options, *words]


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


def restic(*words: str, password: str = 'password', folder: Path | None = None, text: str = '') -> str:
    done = subprocess.run(command(*words, password=password), input=text, capture_output=True, errors='replace',
                          cwd=folder)
    if done.returncode:
        raise failure(done.stderr)
    return done.stdout


# ---- access ----

def trust_server(host: str, port: str) -> None:
    """Stores the server's host key, if it has the fingerprint that the cluster file gives."""
    offered = SETTINGS / 'known_hosts.offered'
    try:
        keys = [key for key in run('ssh-keyscan', '-T', '20', '-p', port, host).splitlines() if key[:1] != '#']
    except Failure:
        raise Failure(f'no SSH server answers on {host}, port {port}', 'repository') from None
    keys.sort(key=lambda key: ' ssh-ed25519 ' not in key)
    offered.write_text('\n'.join(keys) + '\n')
    fingerprints = [line.split()[1] for line in run('ssh-keygen', '-lf', offered).splitlines()]
    offered.unlink()
    if setting('host_key') not in fingerprints:
        raise Failure(fingerprints[0], 'host-key')
    replace(SETTINGS / 'known_hosts', keys[fingerprints.index(setting('host_key'))] + '\n')


def require_mount(folder: Path) -> None:
    mount = next(path for path in (folder, *folder.parents) if path.is_mount())
    if mount == Path('/'):
        raise Failure(str(folder), 'not-mounted')
    if mount == Path(setting('vm_folder')) or f' {mount} gfs2 ' in read(Path('/proc/mounts')):
        raise Failure(str(folder), 'on-lun')


def identify(password: str) -> str:
    """Opens the repository, and returns its id."""
    if not server():
        require_mount(Path(setting('repository')).resolve())
    try:
        return str(json.loads(restic('--no-lock', 'cat', 'config', password=password))['id'])
    except Failure as error:
        kinds = {'wrong password': 'password', 'Permission denied (': 'login', 'unable to open config': 'absent'}
        error.kind = next((kind for text, kind in kinds.items() if text in str(error)), error.kind)
        raise


# ---- backups ----

@dataclass
class Backup:
    """The snapshots with the same tags `vm` and `backup`. Without a manifest they are the remains of a failure."""
    domain: str
    id: str
    snapshots: list[str] = field(default_factory=list)
    manifest: str = ''
    tags: dict[str, str] = field(default_factory=dict)
    drilled: bool = False

    @property
    def time(self) -> int:
        return calendar.timegm(time.strptime(self.id, ID_FORMAT))

    def fields(self) -> list[object]:
        """Its row in a list."""
        return [self.id, self.time, 'yes' if self.drilled else 'no',
                *(self.tags.get(name, '') for name in ('consistency', 'bytes', 'memory', 'label'))]

    def store_options(self, part: str, **more: str) -> list[str]:
        """The arguments of restic that store one part of this backup."""
        tags = {'bascule': part, 'vm': self.domain, 'backup': self.id, **more}
        return ['backup', '--json', '--quiet', '--force', '--host', setting('cluster'),
                *(f'--tag={name}={quote(text)}' for name, text in tags.items() if text)]


def inventory() -> list[Backup]:
    """All backups of this cluster, complete or not, the newest first."""
    found: dict[tuple[str, str], Backup] = {}
    for snapshot in json.loads(restic('--no-lock', 'snapshots', '--json', '--host', setting('cluster'))) or []:
        tags = {tag.partition('=')[0]: unquote(tag.partition('=')[2]) for tag in snapshot.get('tags') or []}
        if not {'bascule', 'vm'} <= tags.keys() or not re.fullmatch(r'\d{8}-\d{6}', tags.get('backup', '')):
            continue
        backup = found.setdefault((tags['vm'], tags['backup']), Backup(tags['vm'], tags['backup']))
        backup.snapshots.append(snapshot['id'])
        backup.drilled |= tags['bascule'] == 'drill'
        if tags['bascule'] == 'manifest':
            backup.manifest, backup.tags = snapshot['id'], tags
    return sorted(found.values(), key=lambda backup: backup.id, reverse=True)


def backups(domain: str) -> list[Backup]:
    return [backup for backup in inventory() if backup.domain == domain and backup.manifest]


def find(domain: str, backup_id: str) -> Backup:
    for backup in backups(domain):
        if backup.id == backup_id:
            return backup
    raise Failure(f'the backup {backup_id} no longer exists')


def parse_manifest(text: str) -> Manifest:
    manifest: Manifest = json.loads(text)
    if manifest['version'] != MANIFEST_VERSION:
        raise Failure(f'the manifest has version {manifest["version"]}, which needs a newer bascule')
    for disk in manifest['disks']:
        if not re.fullmatch(r'[^/.][^/]*', disk['file']) or not re.fullmatch(r'[0-9a-f]{8,64}', disk['snapshot']):
            raise Failure(f'the manifest has an invalid disk: {disk["file"]}')
    return manifest


def fetch_files(backup: Backup, folder: Path) -> Manifest:
    """Restores all files but the disks into an empty folder."""
    restic('--no-lock', 'restore', backup.manifest, '--target', str(folder))
    if any(path.is_symlink() for path in folder.rglob('*')):
        shutil.rmtree(folder)
        raise Failure(f'the backup {backup.id} contains a symbolic link')
    return parse_manifest((folder / 'manifest.json').read_text())
