"""Opens the repository: the server's host key, the repository's pinned id, and its password."""
import contextlib
import json
import re
import shutil
import subprocess
from pathlib import Path
from urllib.parse import unquote, urlsplit

from node import ROOT, SETTINGS, Failure, read, replace, run, setting, sync
from repository import backups, restic, server, ssh_options

PIN = SETTINGS / 'pinned'  # "ID LOCATION"; machines/upgrade may have written UNKNOWN_ID
IN_PIECES = SETTINGS / 'in-pieces'  # exists if that repository's backups are incremental by default
UNKNOWN_ID = '-'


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
    if mount == ROOT:
        raise Failure(str(folder), 'not-mounted')
    if mount == Path(setting('vm_folder')) or f' {mount} gfs2 ' in read(Path('/proc/mounts')):
        raise Failure(str(folder), 'on-lun')


def identify(password: str, locking: bool = False) -> str:
    """Opens the repository, and returns its id."""
    if not server():
        require_mount(Path(setting('repository')).resolve())
    try:
        return str(json.loads(restic(f'--no-lock={not locking}', 'cat', 'config', password=password))['id'])
    except Failure as error:
        kinds = {'wrong password': 'password', 'Permission denied (': 'login', 'unable to open config': 'absent'}
        error.kind = next((kind for text, kind in kinds.items() if text in str(error)), error.kind)
        raise


# ---- its identity ----

def pinned_id() -> str:
    """Empty if this node has never opened the location."""
    known_id, _, location = read(PIN).rstrip('\n').partition(' ')
    return known_id if location == setting('repository') else ''


def pin(found_id: str) -> None:
    replace(PIN, f'{found_id} {setting("repository")}\n')


def accept(found_id: str) -> None:
    """Pins the repository that `apply` has opened. One that is new to this node keeps the kind of its newest backup,
    because a change stores most data again. Without any, it gets incremental backups."""
    if found_id != pinned_id():
        if all(backup.in_pieces for backup in backups()[:1]):
            replace(IN_PIECES, '')
        else:
            IN_PIECES.unlink(missing_ok=True)
    pin(found_id)


def recognise(password: str, locking: bool = False) -> str:
    """Like identify(), but refuses if the repository that this node knows is no longer at its place."""
    known_id = pinned_id()
    try:
        found_id = identify(password, locking)
    except Failure as error:
        if known_id and error.kind in ('absent', 'not-mounted'):
            raise Failure(f'the repository {setting("repository")} has vanished', 'changed') from None
        raise
    if known_id not in ('', UNKNOWN_ID, found_id):
        raise Failure(f'{setting("repository")} is not the repository that it was', 'changed')
    return found_id


def require_known(locking: bool = False) -> None:
    found_id = recognise('password', locking)
    if found_id == pinned_id():
        return
    if not pinned_id() and (SETTINGS / 'verified').exists():
        raise Failure('the repository has a new location: run bascule apply')
    pin(found_id)


def free_percent() -> int | None:
    found = free_space()
    return found[1] if found else None


def free_space() -> tuple[int, int] | None:
    """In bytes and in percent. Not every SFTP server tells."""
    location, login = setting('repository'), server()
    if not login:
        usage = shutil.disk_usage(location)
        return (usage.free, 100 * usage.free // (usage.used + usage.free)) if usage.total else None
    user, host, port = login
    folder = unquote(urlsplit(location).path[1:]) if location.startswith('sftp://') else location.split(':', 2)[2]
    with contextlib.suppress(subprocess.TimeoutExpired):
        said = subprocess.run(['sftp', '-b', '-', *ssh_options().split(), '-P', port, f'{user}@[{host}]'],
                              input=f'df "{folder}"\n', capture_output=True, errors='replace', timeout=60).stdout
        if found := re.search(r' (\d+) +\d+ +(\d+)%$', said):
            return int(found[1]) * 1024, 100 - int(found[2])
    return None


# ---- its password ----

def key_of(password: str) -> str:
    """The id of the repository's key that this file opens, if there is one."""
    try:
        keys = json.loads(restic('--no-lock', '--json', 'key', 'list', password=password))
    except Failure as error:
        if 'wrong password' in str(error):
            return ''
        raise
    return next(str(key['id']) for key in keys if key['current'])


def password_switch() -> None:
    """This node changes to password.new. The old key stays until all nodes have done that."""
    require_known()
    if not key_of('password.new'):
        restic('key', 'add', '--new-password-file', str(SETTINGS / 'password.new'))
    new_key, old_key = key_of('password.new'), key_of('password')
    if not new_key:
        raise Failure('the new password does not open the repository', 'repository')
    replace(SETTINGS / 'retired', f'{read(SETTINGS / "retired")}{old_key}\n')
    sync(SETTINGS / 'password.new')
    (SETTINGS / 'password.new').replace(SETTINGS / 'password')
    sync(SETTINGS)


def password_retire() -> None:
    for key in json.loads(restic('--no-lock', '--json', 'key', 'list')):
        if not key['current'] and key['id'] in read(SETTINGS / 'retired').split():
            restic('key', 'remove', key['id'])
    (SETTINGS / 'retired').unlink(missing_ok=True)
