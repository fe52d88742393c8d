"""What users wait for on the admin host: each command, and the opening of each screen.

Two simulated clusters, 2 hypervisors with 2 VMs and 16 with 200. The machines answer at once, so the processor
time is bascule's own. Each figure is the best of ROUNDS (3), and is also given as a ratio to `bascule --version`.
Arguments choose rows by name.
"""
import os
import shutil
import subprocess
import sys
import tempfile

BASCULE = os.path.abspath(os.environ.get('BASCULE', './bascule'))
SIZES = [(2, 2), (16, 200)]
ROUNDS = int(os.environ.get('ROUNDS', 3))
GUESTS = 'paie intranet erp messagerie proxy wiki forge supervision'.split()
VM, NODE = 'paie-000', 'salle-b-02'

COMMANDS = [
    'plan', 'plan --commands', 'check', 'apply --dry-run', 'apply --yes', 'status', 'status --json', 'why',
    'report', 'history', 'nas', f'move {VM} --yes', f'drain {NODE} --yes',
    f'restart {VM} --yes --confirm={VM}', f'stop {VM} --yes --confirm={VM}', 'add neuve --address=172.24.9.9 --yes',
    f'clone {VM} copie --yes', f'snapshot {VM} --yes', f'remove {VM} --yes --confirm={VM}', 'update --dry-run',
    'shutdown --dry-run', f'drill live --vm={VM} --yes', 'teardown --dry-run',
]

PANELS = 'wait idle; key F2; wait idle'
# Each screen is timed as the difference between its script and the one that leads to it.
SCREENS = [
    ('cockpit', None, 'wait idle'),
    ('chapters', 'wait idle', 'key F2; wait idle'),
    ('each panel', PANELS, 'key Home; ' + '; '.join(['key Down; shot'] * 13)),
    ('tasks', PANELS, 'select vm; key Right; shot'),
    ('map', PANELS, 'key F7; shot'),
    ('settings', PANELS, 'key e; shot'),
    ('drills', PANELS, 'key d; shot'),
    ('menu of a VM', 'wait idle', f'select vm {VM}; key Enter; shot'),
]


def cluster_text(nodes, vms):
    lines = ['[cluster]', 'name = usine', 'address = 172.24.0.50', '[quorum]', 'lun = temoin']
    for use, third in ('enterprise', 24), ('heartbeat', 25), ('storage', 26):
        lines += [f'[network {use}]', f'use = {use}', f'subnet = 172.{third}.0.0/20']
    lines += ['[target baie]', 'kind = nas', 'iqn = iqn.2000-01.com.synology:usine', 'portal = 172.26.0.5',
              'probe_via = salle-b-01', '[lun temoin]', 'target = baie', 'number = 1', 'size = 1 GiB', 'use = quorum']
    for n in range(1, nodes + 1):
        lines += [f'[node salle-b-{n:02}]', 'roles = hypervisor', f'nic.eno1 = enterprise 172.24.0.{n + 10}/20 switch',
                  f'nic.eno2 = heartbeat 172.25.0.{n + 10}/20', f'nic.eno3 = storage 172.26.0.{n + 10}/20']
    luns = 1 + vms // 50
    for n in range(luns):
        lines += [f'[lun volume-{n}]', 'target = baie', f'number = {n + 2}', 'size = 6 TiB']
    for n in range(vms):
        lines += [f'[vm {GUESTS[n % len(GUESTS)]}-{n:03}]', f'lun = volume-{n % luns}', f'memory = {128 << n % 3} MiB',
                  f'address = 172.24.{2 + n // 250}.{n % 250 + 1}', f'priority = {n % 4}']
    return '\n'.join(lines) + '\n'


def seconds(work, arguments):
    env = dict(os.environ, XDG_STATE_HOME=f'{work}/state', TERM='dumb')
    with tempfile.TemporaryFile('w+') as said:
        child = subprocess.Popen([BASCULE] + arguments, cwd=work, env=env, stdin=subprocess.DEVNULL, stdout=said,
                                 stderr=said)
        _, status, used = os.wait4(child.pid, 0)
        if os.waitstatus_to_exitcode(status) not in (0, 3, 6):
            said.seek(0)
            sys.exit(f'bascule {" ".join(arguments)} has failed:\n{said.read()[-2000:]}')
    return used.ru_utime + used.ru_stime


def best(work, arguments, keys=None):
    """Each round begins with the built cluster."""
    times = []
    for _ in range(ROUNDS):
        shutil.rmtree(work)
        shutil.copytree(work + '.built', work)
        if keys:
            with open(f'{work}/keys', 'w') as script:
                script.write(keys.replace('; ', '\n') + '\n')
        times.append(seconds(work, arguments))
    return min(times)


def measure(work, nodes, vms):
    simulated = ['c.ini', '--world=simulated', '--speed=0']
    os.mkdir(work)
    with open(f'{work}/c.ini', 'w') as file:
        file.write(cluster_text(nodes, vms))
    rows = {'first apply': seconds(work, ['apply'] + simulated + ['--yes'])}
    shutil.copytree(work, work + '.built')
    for command in filter(is_wanted, COMMANDS):
        verb, *rest = command.split()
        rows[command.replace(f' --confirm={VM}', '')] = best(work, [verb] + simulated + rest)
    scripts = {None: 0}
    for name, before, keys in SCREENS:
        if not is_wanted(name):
            continue
        whole = f'{before}; {keys}' if before else keys
        for script in {before, whole} - set(scripts):
            scripts[script] = best(work, simulated + ['--shot=keys'], script)
        rows[f'screen: {name}'] = max(scripts[whole] - scripts[before], 0)
    if is_wanted('dry run'):
        rows['screen: dry run'] = best(work, ['c.ini', '--dry-run', '--shot=keys'], 'shot')
    return rows


def is_wanted(name):
    return len(sys.argv) == 1 or any(name.startswith(word) for word in sys.argv[1:])


def main():
    with tempfile.TemporaryDirectory() as top:
        start = min(seconds(top, ['--version']) for _ in range(9))
        small, large = (measure(f'{top}/{nodes}', nodes, vms) for nodes, vms in SIZES)
    print(f'{"":44}' + ''.join(f'{f"{nodes} x {vms}":>10} {"/ start":>7}' for nodes, vms in SIZES))
    for name in sorted(large, key=large.get, reverse=True):
        print(f'{name:44}' + ''.join(f'{t * 1000:7.0f} ms {t / start:7.0f}' for t in (small[name], large[name])))


main()
