"""What users wait for on the admin host: each command, the opening of each screen, and single keys.

Two simulated clusters, 2 hypervisors with 2 VMs and 16 with 200. The machines answer at once, so the figures are
processor time: bascule's and the simulation's. A command's figure is the best of ROUNDS (3; one for the large
cluster). The screens run in tmux, and each is timed from its key until the program rests.
Arguments choose rows by the beginning of their name.
"""
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import time

BASCULE = os.path.abspath(os.environ.get('BASCULE', './bascule'))
ROUNDS = int(os.environ.get('ROUNDS', 3))
SIZES = [(2, 2, ROUNDS), (16, 200, 1)]
SIMULATED = ['c.ini', '--world=simulated', '--speed=0']
REST_S, LIMIT_S = 0.1, 120
GUESTS = 'paie intranet erp messagerie proxy wiki forge supervision'.split()
VM, NODE = 'paie-000', 'salle-b-02'

COMMANDS = [
    'plan', 'plan --commands', 'check', 'apply --dry-run', 'apply --yes', 'status', 'status --json', 'why',
    'report', 'history', 'nas', f'move {VM} --yes', f'drain {NODE} --yes',
    f'restart {VM} --yes --confirm={VM}', f'stop {VM} --yes --confirm={VM}', 'add neuve --address=172.24.9.9 --yes',
    f'clone {VM} copie --yes', f'snapshot {VM} --yes', f'remove {VM} --yes --confirm={VM}', 'update --dry-run',
    'shutdown --dry-run', f'drill live --vm={VM} --yes', 'teardown --dry-run',
]

# One visit of the built cluster: the row's name (None on the way to a screen), the keys, and a text that must show.
TOUR = [
    ('screen: cockpit', '', 'VMs are running'),
    ('screen: cockpit, one key', 'Down Down Down', ''),
    ('screen: menu', 'Enter', '[ Cancel ]'),
    (None, 'Escape', 'F2 Chapters'),
    ('screen: panels, with their check', 'F2', 'ok  11 High availability'),
    ('screen: panel 1', 'Home', '1 · Machines'),
    ('screen: panel 1, one key', 'Tab BTab Tab BTab', '1 · Machines'),
    (None, 'Down ' * 8, '9 · Cluster'),
    ('screen: panel 10', 'Down', '10 · Virtual machines'),
    ('screen: panel 10, one key', 'Tab BTab Tab BTab', '10 · Virtual machines'),
    ('screen: map', 'F7', 'map'),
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


class Site:
    """A cluster in its folder. The state's place depends on the file's path, so each run happens in that folder."""

    def __init__(self, top, nodes, vms, rounds):
        self.work, self.rounds = f'{top}/{nodes}', rounds
        self.env = dict(os.environ, XDG_STATE_HOME=f'{self.work}/state', LC_ALL='C.UTF-8', LANGUAGE='en')
        os.mkdir(self.work)
        with open(f'{self.work}/c.ini', 'w') as file:
            file.write(cluster_text(nodes, vms))

    def seconds(self, arguments):
        with tempfile.TemporaryFile('w+') as said:
            child = subprocess.Popen([BASCULE] + arguments, cwd=self.work, env=dict(self.env, TERM='dumb'),
                                     stdin=subprocess.DEVNULL, stdout=said, stderr=said)
            _, status, used = os.wait4(child.pid, 0)
            said.seek(0)
            code, end = os.waitstatus_to_exitcode(status), said.read()[-2000:]
        # The code of a dry run that reaches its end tells what it has found.
        if code < 0 or (code and 'Dry run. Nothing was changed.' not in end):
            sys.exit(f'bascule {" ".join(arguments)} has failed with {code}:\n{end}')
        return used.ru_utime + used.ru_stime

    def build(self):
        taken = self.seconds(['apply'] + SIMULATED + ['--yes'])
        shutil.copytree(self.work, self.work + '.built')
        return taken

    def reset(self, edited=False):
        shutil.rmtree(self.work)
        shutil.copytree(self.work + '.built', self.work)
        if edited:
            with open(f'{self.work}/c.ini', 'a') as file:
                file.write('processors = 2\n')

    def best(self, arguments, edited=False):
        times = []
        for _ in range(self.rounds):
            self.reset(edited)
            times.append(self.seconds(arguments))
        return min(times)


class Terminal:
    """bascule in a tmux server of its own."""

    def __init__(self, site, arguments):
        self.site = site
        self.pid = self.tmux('new', '-dP', '-F#{pane_pid}', '-x132', '-y43', '-c', site.work,
                             'exec ' + shlex.join([BASCULE] + arguments)).strip()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.tmux('kill-server')
        while os.path.exists(f'/proc/{self.pid}/cwd'):
            time.sleep(0.02)

    def tmux(self, *words):
        return subprocess.check_output(['tmux', '-f/dev/null', '-S', f'{self.site.work}/tmux', *words],
                                       env=self.site.env, text=True)

    def used(self):
        with open(f'/proc/{self.pid}/schedstat') as file:
            return int(file.read().split()[0]) / 1e9

    def sleeps(self):
        with open(f'/proc/{self.pid}/stat') as file:
            return file.read().rpartition(')')[2].split()[0] == 'S'

    def press(self, keys, text):
        """The processor time of the cheapest key, since a refresh may fall into the time of another."""
        *before, last = keys.split() or [None]
        return min([self.answer(key, '') for key in before] + [self.answer(last, text)])

    def answer(self, key, text):
        start = self.used() if key else 0
        if key:
            self.tmux('send-keys', key)
        for _ in range(int(LIMIT_S / REST_S)):
            used = self.used()
            time.sleep(REST_S)
            if self.used() == used and self.sleeps() and text in self.tmux('capture-pane', '-p'):
                return used - start
        sys.exit(f"after '{key}', bascule does not rest on '{text}':\n{self.tmux('capture-pane', '-p')}")


def is_wanted(name):
    return len(sys.argv) == 1 or any(name.startswith(word) for word in sys.argv[1:])


def row(name, times):
    print(f'{name:44}' + ''.join(f'{t * 1000:7.0f} ms' for t in times), flush=True)


def screens_measure(sites):
    for site in sites:
        site.reset()
    paced = SIMULATED[:2] + ['--speed=1']  # at speed 0 the cockpit refreshes without a pause
    with Terminal(sites[0], paced) as small, Terminal(sites[1], paced) as large:
        for name, keys, text in TOUR:
            times = [terminal.press(keys, text) for terminal in (small, large)]
            if name:
                row(name, times)


def dry_run_seconds(site):
    site.reset(edited=True)
    with Terminal(site, SIMULATED[:2] + ['--dry-run']) as terminal:
        return terminal.press('', 'OFFLINE')


def main():
    with tempfile.TemporaryDirectory() as top:
        sites = [Site(top, *size) for size in SIZES]
        print(' ' * 44 + ''.join(f'{f"{nodes} x {vms}":>10}' for nodes, vms, _ in SIZES))
        row('--version', [site.seconds(['--version']) for site in sites])
        row('first apply', [site.build() for site in sites])
        for command in filter(is_wanted, COMMANDS):
            verb, *rest = command.split()
            row(command.replace(f' --confirm={VM}', ''), [site.best([verb] + SIMULATED + rest) for site in sites])
        if is_wanted('plan of an edit'):
            row('plan of an edit', [site.best(['plan'] + SIMULATED, edited=True) for site in sites])
        if is_wanted('screen') and not shutil.which('tmux'):
            print('The screens are not measured: tmux is not installed.')
        elif is_wanted('screen'):
            row('screen: dry run of an edit', map(dry_run_seconds, sites))
            screens_measure(sites)


main()
