"""Kills each action in the simulated world, repeats it, and compares the end with that of an undisturbed run.

usage: interrupted.py BASCULE FOLDER [VERB...]

The steps are taken from the undisturbed run. With EVERY=1, each task of an action's `apply` counts as a step, and each
kill is repeated from both admin hosts instead of from one after the other.
"""
import itertools
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

TOP = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / 'tests/support'))
import actiontable  # noqa: E402

BASCULE, TMP, EVERY = os.path.abspath(sys.argv[1]), Path(sys.argv[2]), os.environ.get('EVERY')
HOME = TMP / 'host'
FILE = HOME / 'my.ini'
WEB = '[vm web]\nlun = vm\naddress = 192.168.1.223\n'


class Case(NamedTuple):
    command: str
    before: tuple = ()  # commands, lines of the world, or functions
    recorded: bool = False
    refusal: str = ''  # of a repeat, when its only step has finished


def unlist():
    FILE.write_text(FILE.read_text().replace(WEB, ''))


CASES = (
    Case('move seven hv-2'), Case('start web', ('stop web',)), Case('stop web'), Case('restart web'),
    Case('backup seven'), Case('backup --all-vms', recorded=True), Case('drill restore --vm=web'),
    Case('restore web', recorded=True), Case('restore web', ('free\tvm\t1',), True),
    Case('restore web', ('remove web --disks',), True), Case('restore web --as=twin', recorded=True),
    Case('restore web --put-back', ('restore web',), True),
    Case('restore web --delete-replaced', ('restore web',), refusal='has no replaced disks'),
    Case('restore web --list'), Case('restore web --file=/etc/fstab'), Case('restore web --to=/srv/web'),
    Case('snapshot web', refusal='has a snapshot'), Case('snapshot web --list'),
    Case('snapshot web --revert', ('snapshot web',), True), Case('snapshot web --delete', ('snapshot web',)),
    Case('clone web twin', recorded=True),
    Case('cancel web', (f'waits\tweb\tbackup\thv-1\t{os.getpid()}\t0',)),
    Case('insert web /srv/a.iso'), Case('eject new', ('add new --install=/srv/a.iso --disk=1GiB', 'cd\tnew'), True),
    Case('add new --install=/srv/a.iso', recorded=True), Case('add web --existing', (unlist,), True),
    Case('remove web --disks', recorded=True),
    Case('drain hv-1'), Case('resume hv-1', ('drain hv-1',)),
    Case('resume hv-1 --alone', ('shutdown', 'down\thv-2')),
    Case('shutdown', recorded=True), Case('shutdown --deadline=120 --poweroff'),
    Case('startup', ('shutdown',), True), Case('startup --sbd-timers', ('shutdown',), True),
    Case('repository --check'), Case('repository --test-password'), Case('repository --dismiss'),
    Case('repository --take-over', ('vmbackup\tweb\t20200101-000000\t1577836800\tcrash\t-\tsound\tother',)),
    Case('repository --change-password', recorded=True), Case('repository --replace', recorded=True),
)


def bascule(command, *options):
    verb, *words = command.split()
    if verb != 'status':
        names = 'web', 'overwrite-web', 'hv-1', 'hv-2', CLUSTER
        words += ['--yes', f'--secrets={TMP}/secrets', *(f'--confirm={name}' for name in names)]
    return subprocess.run([BASCULE, verb, FILE, *words, '--world=simulated', '--json', *options], text=True,
                          env={**os.environ, 'XDG_STATE_HOME': str(HOME), 'LC_ALL': 'C.UTF-8', 'LANGUAGE': ''},
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def succeed(command):
    result = bascule(command)
    assert result.returncode == 0, f'{command}: {result.stdout[-1500:]}'
    return result.stdout


def world():
    return next(HOME.rglob('machines'))


def copy(source, destination):
    shutil.rmtree(destination, ignore_errors=True)
    shutil.copytree(source, destination)


def become_second_host():
    """It has the cluster file from before the command, and no state of its own."""
    for path in list(HOME.rglob('*')):
        if path.is_file() and path.name != 'machines':
            path.unlink()
    shutil.copy(TMP / 'prepared/my.ini', FILE)


def world_lines():
    """A killed process leaves a log, in which "-" removes a line."""
    lines = set()
    for line in world().read_text().splitlines():
        (lines.discard if line.startswith('-') else lines.add)(line.removeprefix('-'))
    return [line.split('\t') for line in lines]


def outcome():
    """A restore that is committed twice shows in the line `replaced`."""
    lines = [line for line in world_lines() if line[-1]]
    kinds = 'done owner stopped standby halted outside alone poweroff replaced copy mark repository'.split()
    return {*(' '.join(line) for line in lines if line[0] in kinds and not re.match('operate/|backup/', line[1])),
            *(' '.join(line[:2]) for line in lines if line[0] in ('snapshot', 'vmbackup', 'drilled')),
            *FILE.read_text().splitlines()}


def is_unfinished():
    return '"id":"unfinished"' in bascule('status').stdout


def last_status(case):
    """An action on VMs reads the status before each of its steps."""
    def is_killed(nth):
        copy(TMP / 'prepared', HOME)
        (TMP / 'faults').write_text(f'crash operate/status(hv-1) check {nth}\n')
        return bascule(case.command, f'--faults={TMP}/faults').returncode == -9

    return next(nth for nth in itertools.count(2) if not (case.recorded and is_killed(nth + 1)))


def kill_points(case, output):
    """A step's job begins after the step before it, and the last status comes after all."""
    events = [json.loads(line) for line in output.splitlines() if line.startswith('{')]
    steps = [event['task'].split('(')[0] for event in events
             if event['event'] == 'task' and event['state'] == 'changed']
    applied = [step for step in steps if not re.match('operate/|backup/', step)]
    jobs = [step for step in steps if step in ('backup/start', 'backup/launch', 'backup/snapshot')]
    for step in dict.fromkeys(steps):
        if EVERY or step not in applied[1:-1] or step in (applied[0], applied[-1]):
            yield from (f'{step} apply {nth + 1}' for nth in range(steps.count(step)))
    yield from (f'backup/follow check {nth + 1}' for nth in range(len(jobs)))
    unchanged = [event['step'] for event in events if event['event'] == 'task' and event['step'] not in steps]
    for step in dict.fromkeys(unchanged):
        if re.match('operate/|backup/', step) or not applied and step == unchanged[-1]:
            yield f'{step} check 1'
    if steps or unchanged:
        yield f'operate/status(hv-1) check {last_status(case)}'


def repeat(case, point, second, expected):
    copy(TMP / 'prepared', HOME)
    (TMP / 'faults').write_text(f'crash {point}\n')
    is_last = point.startswith('operate/status')
    assert bascule(case.command, f'--faults={TMP}/faults').returncode == -9, 'it was not killed'
    if second and not (is_last and case.recorded):
        become_second_host()
    assert is_unfinished() == (case.recorded and not is_last), 'status is wrong about an unfinished command'
    if not (is_last and case.recorded):
        result = bascule(case.command)
        assert result.returncode == 0 or case.refusal and case.refusal in result.stdout, result.stdout[-1500:]
        assert not (case.recorded and is_unfinished()), 'it stays unfinished'
    assert outcome() == expected, f'the ends differ in {outcome() ^ expected}'


def failures_of(case):
    copy(TMP / 'built', HOME)
    for item in case.before:
        if callable(item):
            item()
        elif '\t' in item:
            world().write_text(f'{world().read_text()}{item}\n')
        else:
            succeed(item)
    copy(HOME, TMP / 'prepared')
    output, expected = succeed(case.command), outcome()
    points = list(kill_points(case, output))
    print(f'{case.command}: {len(points)} kills', flush=True)
    assert points or '--list' in case.command, 'it has no step'
    hosts = False, True
    for point, second in itertools.product(points, hosts) if EVERY else zip(points, itertools.cycle(hosts)):
        try:
            repeat(case, point, second, expected)
        except AssertionError as error:
            print(f'  FAILED at {point}{", from the second host" * second}: {error}', flush=True)
            yield point


for verb, variants in actiontable.entries().items():
    for wanted in verb, *(f'{verb} .*--{variant}' for variant in variants):
        assert any(re.match(rf'{wanted}\b', case.command) for case in CASES), f'CASES lacks {wanted}'
os.umask(0o077)
HOME.mkdir()
(TMP / 'secrets').write_text('backup.password = only-for-this-test\nbackup.new_password = and-this-one-too\n')
FILE.write_text(f'{(TOP / "etc/tutorial.ini").read_text()}{WEB}[backup]\nrepository = /mnt/b\nsingle_files = yes\n')
CLUSTER = re.search(r'^name *= *(\S+)', FILE.read_text(), re.M)[1]
succeed('apply')
succeed('backup web')
copy(HOME, TMP / 'built')
sys.exit(bool([point for case in CASES if case.command.split()[0] in sys.argv[3:] or not sys.argv[3:]
               for point in failures_of(case)]))
