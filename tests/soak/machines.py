"""The nodes as seen from inside the bed: their power, cables, LUNs and processes."""
import contextlib
import os
import subprocess
import time
from pathlib import Path

LIVE = Path('/run/bed')
NODES = [f'hv-{number}' for number in range(1, 6)]
NETWORKS = {'lan': 1, 'heartbeat': 2, 'storage': 3}


def read(path):
    """The text of a file that may have disappeared, or ''."""
    try:
        with open(path, 'rb', buffering=0) as file:
            return file.read().decode(errors='replace')
    except OSError:
        return ''


def until(test, seconds, pause=0.2):
    """Polls until test() is true or the time is up, and returns its last result."""
    end = time.monotonic() + seconds
    while not (result := test()) and time.monotonic() < end:
        time.sleep(pause)
    return result


def group_of(node):
    return Path(os.environ['BED_GROUP'], node)


def populated(group):
    return 'populated 1' in read(group / 'cgroup.events')


def remove_group(group):
    """Kills the processes of a cgroup, and removes it."""
    (group / 'cgroup.kill').write_text('1')
    until(lambda: not populated(group), 120, 0.05)
    for folder, _, _ in os.walk(group, topdown=False):
        os.rmdir(folder)


def members(group):
    """The pids in a cgroup and below it. A folder with two links has no subfolder, which saves most of the listing."""
    pids = read(f'{group}/cgroup.procs').split()
    with contextlib.suppress(OSError):
        if os.stat(group).st_nlink != 2:
            pids += [pid for entry in os.scandir(group) if entry.is_dir() for pid in members(entry.path)]
    return pids


def processes(node, name):
    """The pids of the node's processes whose name begins with `name`."""
    return [int(pid) for pid in members(group_of(node)) if read(f'/proc/{pid}/comm').startswith(name)]


def init_of(node):
    """The pid of the node's systemd, or '' while the node is off."""
    parent = read(LIVE / node / 'pid')
    pid = read(f'/proc/{parent}/task/{parent}/children').strip()
    return pid if read(f'/proc/{pid}/comm') == 'systemd\n' else ''


def shell(node, script):
    """The command that runs a script on a node, without SSH and with no more capabilities than the node has."""
    pid = init_of(node)
    bounds = read(f'/proc/{pid}/status').partition('CapBnd:')[2].split()
    if not bounds:
        return ['false']
    keep = ''.join(f',+cap_{bit}' for bit in range(64) if int(bounds[0], 16) >> bit & 1)
    return ['nsenter', '-a', '-t', pid, 'setpriv', '--bounding-set=-all' + keep,
            'env', '-i', 'HOME=/root', 'PATH=/usr/sbin:/usr/bin:/usr/local/sbin', 'timeout', '600', 'sh', '-c', script]


def on(node, script, check=False):
    result = subprocess.run(shell(node, script), stdin=subprocess.DEVNULL, capture_output=True, text=True,
                            errors='replace')
    if check and result.returncode:
        raise RuntimeError(f'{script!r} failed on {node}: {result.stderr}')
    return result.stdout


def await_boot(node):
    return until(lambda: processes(node, 'sshd') and '192.0.2.' in on(node, 'ip -4 address'), 180, 1)


def set_flag(path, present):
    if present:
        path.touch()
    else:
        path.unlink(missing_ok=True)


def set_power(node, powered):
    set_flag(LIVE / f'power/{node}.off', not powered)
    if not powered:
        request = LIVE / f'power/{node}.reset'
        request.touch()
        until(lambda: not request.exists(), 120)


def set_cable(node, network, plugged):
    """The interface keeps its carrier, as when a switch fails. The state survives a reset."""
    port = f'{node}-{NETWORKS[network]}'
    set_flag(LIVE / 'unplugged' / port, not plugged)
    bridge = ['master', f'net{NETWORKS[network]}'] if plugged else ['nomaster']
    subprocess.run(['ip', 'link', 'set', port, *bridge], stderr=subprocess.DEVNULL)


def set_luns(node, reachable):
    """The devices and the iSCSI session fail. Files on /vm stay readable."""
    folder = LIVE / node
    old, new = ('lost', 'by-id') if reachable else ('by-id', 'lost')
    if (folder / 'disk' / old).exists():
        (folder / 'disk' / old).rename(folder / 'disk' / new)
    (folder / 'class/iscsi_session/session1/state').write_text('LOGGED_IN\n' if reachable else 'FAILED\n')
    for state in folder.glob('block/*/device/state'):
        state.write_text('running\n' if reachable else 'blocked\n')


def fencings():
    """The target of each fencing so far."""
    return read(LIVE / 'power/fenced').split()
