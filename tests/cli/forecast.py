"""Random edits to simulated clusters: the dry run's forecast against the run that follows it.

usage: forecast.py BASCULE CLUSTER-FILE SEED EDITS
Prints "fault: ..." for each disagreement, then a table. Files are made in the current folder.
"""
import configparser
import json
import random
import subprocess
import sys
from collections import Counter
from typing import Any, Callable, NamedTuple, Optional

Event = dict[str, Any]


class Edit(NamedTuple):
    """What was edited, and the LUNs and VMs that the forecast may name (None: all of them)."""
    what: str
    objects: Optional[set[str]]
    command: tuple[str, ...] = ('apply',)


class Cluster:
    def __init__(self, path: str, seed: int) -> None:
        self.ini = configparser.ConfigParser(interpolation=None, inline_comment_prefixes=None)
        self.ini.read(path, encoding='utf-8')
        self.random = random.Random(seed)
        self.serial = 10

    def save(self) -> None:
        with open('edited.ini', 'w', encoding='utf-8') as file:
            self.ini.write(file)

    def present(self, kind: str, **settings: str) -> list[str]:
        return [s.split()[1] for s in self.ini.sections()
                if s.startswith(kind + ' ') and 'state' not in self.ini[s]
                and all(self.ini[s].get(k) == v for k, v in settings.items())]

    def new_lun(self, use: str, size: str) -> str:
        self.serial += 1
        name = f'lun{self.serial}'
        self.ini['lun ' + name] = {'target': self.present('target')[0], 'number': str(self.serial),
                                   'size': size, 'use': use, 'letter': 'EFGHIJKLMNOP'[self.serial % 12]}
        return name

    def add_lun(self) -> Optional[Edit]:
        return Edit('add a LUN', {self.new_lun('vm', '4 GiB')})

    def move_quorum(self) -> Optional[Edit]:
        old, new = self.ini['quorum']['lun'], self.new_lun('quorum', '1 GiB')
        self.ini['quorum']['lun'] = new
        return Edit('move the quorum', {old, new})

    def add_vm(self) -> Optional[Edit]:
        self.serial += 1
        name = f'vm{self.serial}'
        used = {self.ini['vm ' + vm]['lun'] for vm in self.present('vm')}
        free = [lun for lun in self.present('lun', use='vm') if lun not in used]
        shared = self.ini['cluster']['platform'] == 'linux' and self.random.random() < 0.5
        made = set() if free or shared else {self.new_lun('vm', '4 GiB')}
        lun = self.random.choice(sorted(made) or free or self.present('lun', use='vm'))
        self.ini['vm ' + name] = {'lun': lun, 'memory': '64 MiB'}
        return Edit('add a VM', made | {name})

    def remove_vm(self) -> Optional[Edit]:
        if len(self.present('vm')) < 2:
            return None
        name = self.random.choice(self.present('vm'))
        self.ini['vm ' + name]['state'] = 'leaving'
        return Edit('remove a VM', {name})

    def remove_lun(self) -> Optional[Edit]:
        used = {self.ini[s].get('lun') for s in self.ini.sections()}
        free = [lun for lun in self.present('lun') if lun not in used]
        if not free:
            return None
        name = self.random.choice(free)
        self.ini['lun ' + name]['state'] = 'leaving'
        return Edit('remove a LUN', {name})

    def add_node(self) -> Optional[Edit]:
        self.serial += 1
        first = self.ini['node hv-1']
        self.ini[f'node hv-{self.serial}'] = {
            key: text.replace('.101/', f'.{self.serial}/').replace('.103/', f'.{self.serial + 40}/')
            for key, text in first.items() if key != 'state'}
        return Edit('add a node', None)

    def remove_node(self) -> Optional[Edit]:
        nodes = self.present('node', roles='hypervisor')
        if len(nodes) < 3:
            return None
        self.ini['node ' + self.random.choice(nodes[1:])]['state'] = 'leaving'
        return Edit('remove a node', None)

    def nothing(self) -> Optional[Edit]:
        return Edit('no edit', set())

    def undo(self) -> Optional[Edit]:
        chapter = self.random.choice(['ha', 'luns'])
        return Edit('undo ' + chapter, None, ('teardown', '--only=' + chapter))

    def edits(self) -> list[Callable[[], Optional[Edit]]]:
        kinds = [self.add_lun, self.move_quorum, self.add_vm, self.remove_vm, self.remove_lun,
                 self.add_node, self.remove_node, self.nothing, self.undo]
        return self.random.sample(kinds, len(kinds))


def run(*words: str) -> tuple[int, dict[str, Event], set[str]]:
    """The exit code, the last event of each task, and the tasks that restarted their machine."""
    done = subprocess.run([sys.argv[1], words[0], 'edited.ini', '--world=simulated', '--json', *words[1:]],
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    tasks = [json.loads(line) for line in done.stdout.splitlines() if line.startswith('{"event":"task"')]
    if not tasks:
        sys.exit(f'fault: {words} ran no task: {done.stderr}')
    return done.returncode, {t['task']: t for t in tasks}, {t['task'] for t in tasks if t['state'] == 'rebooting'}


def compare(edit: Edit, table: 'Counter[tuple[str, bool]]') -> int:
    dry_code, forecast, _ = run(*edit.command, '--dry-run')
    names = sorted({task['confirm'] for task in forecast.values() if 'confirm' in task})
    if names:
        return compare(edit._replace(command=(*edit.command, '--confirm=' + ','.join(names))), table)
    code, outcome, restarted = run(*edit.command, '--yes')
    faults = [] if code == dry_code else [f'the dry run ended with {dry_code}, the run with {code}']
    for key, task in forecast.items():
        said = task.get('forecast', task['state'])
        changed = outcome[key]['state'] in ('changed', 'undone')
        table[said, changed] += 1
        if changed != (said == 'change') and said != 'expected':
            faults.append(f'{key}: forecast {said}, then {outcome[key]["state"]}')
        if key in restarted and not task.get('restarts'):
            faults.append(f'{key}: its restart was not announced')
        name = task.get('vm', task.get('lun'))
        if said in ('change', 'expected') and name and edit.objects is not None and name not in edit.objects:
            faults.append(f'{key}: named, though the edit does not concern {name}')
    for fault in faults:
        print(f'fault: {edit.what}: {fault}')
    print(f'{edit.what}: exit {code}')
    return code


def main() -> None:
    cluster = Cluster(sys.argv[2], int(sys.argv[3]))
    table: 'Counter[tuple[str, bool]]' = Counter()
    todo: list[Callable[[], Optional[Edit]]] = [lambda: Edit('bare machines', None)]
    left = int(sys.argv[4]) + 1
    while left:
        todo = todo or cluster.edits()
        edit = todo.pop()()
        if not edit:
            continue
        left -= 1
        cluster.save()
        code = compare(edit, table)
        if edit.command[0] == 'teardown' and not code:
            compare(Edit('apply after the undo', None), table)
        elif edit.what == 'remove a node':
            leaving = next(s for s in cluster.ini.sections() if s[:5] == 'node ' and 'state' in cluster.ini[s])
            if code:
                compare(Edit('remove it by name', None, ('apply', '--confirm=' + leaving[5:])), table)
            cluster.ini.remove_section(leaving)
            cluster.save()
            compare(Edit('delete its section', None), table)
    for said in sorted({said for said, _ in table}):
        print(f'forecast {said}: {table[said, True] + table[said, False]} tasks, {table[said, True]} then changed')


if __name__ == '__main__':
    main()
