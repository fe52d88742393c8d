"""Seeded edits of a built simulated cluster: the offline preview against the run that follows it.

usage: offline-edits.py BASCULE CLUSTER-FILE SEED EDITS
Prints "fault: ..." for each disagreement, then what was compared. Files are made in the current folder.
"""
import json
import re
import shutil
import subprocess
import sys
from collections import Counter

from forecast import Cluster, Edit

SERIES = 13  # edits that build on each other


def bascule(*words):
    return subprocess.run([sys.argv[1], *words, '--world=simulated'], stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, check=False)


def events(done, kind):
    return [json.loads(line) for line in done.stdout.splitlines() if f'"event":"{kind}"' in line]


class Edited(Cluster):
    def __init__(self, seed):
        super().__init__(sys.argv[2], seed)
        self.linux = self.ini['cluster']['platform'] == 'linux'

    def pick(self, kind, **settings):
        return self.ini[f'{kind} {self.random.choice(self.present(kind, **settings))}']

    def change(self, section, key, *values):
        values = [value for value in values if value != section.get(key)]
        if not values:
            return None
        section[key] = self.random.choice(values)
        return Edit(f'{section.name.split()[0]}.{key}', None)

    def vm_setting(self):
        self.serial += 1
        choices = [('memory', '96 MiB', '128 MiB', '256 MiB'), ('priority', '1', '5', '9'), ('processors', '2', '3'),
                   ('address', f'192.168.1.{self.serial + 130}'), ('offline_action', 'off', 'shutdown', 'save'),
                   ('shutdown_timeout', '300', '900'), ('prefer', 'hv-1'), ('disk_limit', '50 MiB', '80 MiB')]
        return self.change(self.pick('vm'), *self.random.choice(choices))

    def cluster_setting(self):
        choices = [('cluster', 'address', '192.168.1.118', '192.168.1.119'), ('domain', 'forwarder', '192.168.1.2'),
                   ('network storage', 'mtu', '9000'), ('network enterprise', 'gateway', '192.168.1.254'),
                   ('cluster', 'timezone', 'Europe/Lisbon', 'Europe/Paris')]
        if self.linux:
            choices += [('cluster', 'token', '11000', '12000'), ('cluster', 'ntp', '192.168.1.1'),
                        ('hypervisor', 'overcommit', 'allow'), ('domain', 'logins', 'Operators')]
        section, *rest = self.random.choice(choices)
        return self.change(self.ini[section], *rest)

    def grow_lun(self):
        lun = self.pick('lun', use='vm')
        return self.change(lun, 'size', f'{int(lun["size"].split()[0]) + 4} GiB')

    def grow_disk(self):
        vm = self.pick('vm')
        return self.change(vm, 'disk', f'{int(vm.get("disk", "32 MiB").split()[0]) + 32} MiB')

    def add_disk(self):
        self.serial += 1
        return self.change(self.pick('vm'), f'disk.d{self.serial}', '64 MiB')

    def move_vm(self):
        return self.change(self.pick('vm'), 'lun', self.new_lun('vm', '40 GiB'))

    def erase_vm(self):
        return self.change(self.pick('vm'), 'state', 'erased') if len(self.present('vm')) > 1 else None

    def erase_lun(self):
        edit = self.remove_lun()
        return edit and self.change(self.ini['lun ' + min(edit.objects)], 'state', 'erased')

    def return_lun(self):
        left = [name for name in self.ini.sections() if name[:4] == 'lun ' and self.ini[name].get('state') == 'leaving']
        return left and self.change(self.ini[left[0]], 'state', 'present') and self.ini[left[0]].pop('state') and \
            Edit('bring a LUN back', None)

    def quorum_to_new_nas(self):
        self.move_quorum()
        name = f'nas{self.serial}'
        self.ini['target ' + name] = {'kind': 'nas', 'iqn': f'iqn.2026-11.org.example:{name}',
                                      'portal': f'10.10.20.{self.serial + 130}'}
        self.ini['lun ' + self.ini['quorum']['lun']]['target'] = name
        return Edit('move the quorum to a new NAS', None)

    def two_edits(self):
        return self.vm_setting() and self.add_lun() and Edit('two edits', None)

    def edits(self):
        kinds = [self.add_lun, self.move_quorum, self.add_vm, self.remove_vm, self.remove_lun, self.add_node,
                 self.remove_node, self.nothing, self.vm_setting, self.vm_setting, self.cluster_setting,
                 self.cluster_setting, self.grow_lun, self.grow_disk, self.add_disk, self.move_vm, self.erase_vm,
                 self.erase_lun, self.return_lun, self.quorum_to_new_nas, self.two_edits]
        return self.random.sample(kinds, len(kinds))


def document_faults(document, listed, erased):
    """The approver's document has the same steps, and names what is erased."""
    steps = set(re.findall(r'^`([a-z-]+/[a-z-]+)`, ', document, re.MULTILINE))
    erases = ''.join(re.findall(r'^- \*\*ERASES\*\*.*', document, re.MULTILINE))
    faults = [f'the document differs in {step}' for step in steps ^ {task['step'] for task in listed.values()}]
    faults += [f'the document hides the erasure of {name}' for name in erased if not re.search(rf'\b{name}\b', erases)]
    return faults + (['the document erases too much'] if erases and not erased else [])


def compare(edit, cluster, seen):
    """Returns whether the run was completed. Every other one takes its baseline from --since."""
    since = ['--since=old.ini'] if seen['edits'] % 2 and edit.what != 'build' else []
    plan = bascule('plan', 'edited.ini', '--json', *since)
    if plan.returncode:
        sys.exit(f'fault: {edit.what}: {plan.stderr}')
    listed = {t['task']: t for t in events(plan, 'planned') if t.get('forecast') == 'expected'}
    document = bascule('plan', 'edited.ini', '--commands', '--since=old.ini').stdout if edit.what != 'build' else None
    names = ','.join(name.split()[1] for name in cluster.ini.sections() if name.split()[0] in ('vm', 'lun', 'node'))
    done = bascule('apply', 'edited.ini', '--json', '--yes', '--confirm=' + names)
    tasks = events(done, 'task')
    changed = {t['task'] for t in tasks if t['state'] in ('changed', 'undone')}
    restarted = {t['task'] for t in tasks if t['state'] == 'rebooting'}
    faults = [f'{key} was changed, but not listed' for key in changed - set(listed)]
    faults += [f'{key} restarted unannounced' for key in restarted if not listed.get(key, {}).get('restarts')]
    if not done.returncode:
        erased = {t.get('vm') or t['lun'] for key, t in listed.items() if key in changed and t['risk'] == 'destructive'}
        by_hand = {key for key, task in listed.items() if task['step'] == 'target/checklist'}
        faults += [f'{key} was listed, but not changed' for key in set(listed) - changed - by_hand]
        faults += document_faults(document, listed, erased) if document is not None else []
        seen.update(edits=edit.what != 'build', changes=len(changed), erasures=len(erased), restarts=len(restarted))
        shutil.copy('edited.ini', 'old.ini')
    for fault in sorted(faults):
        print(f'fault: {edit.what}: {fault}')
    print(f'{edit.what}: exit {done.returncode}, {len(changed)} changes')
    return not done.returncode


def series(seed, seen, wanted):
    """A run that is refused ends the series, since the machines may then be anywhere between two files."""
    cluster = Edited(seed)
    if seed % 2:
        cluster.add_node()
    shutil.rmtree('state', ignore_errors=True)
    cluster.save()
    if not compare(Edit('build', None), cluster, seen):
        sys.exit('fault: the cluster was not built')
    goal = min(seen['edits'] + SERIES, wanted)
    for make in cluster.edits() + cluster.edits():
        edit = make() if seen['edits'] < goal else None
        if not edit:
            continue
        cluster.save()
        if not compare(edit, cluster, seen):
            seen['refused'] += 1
            return
        for name in cluster.ini.sections():
            if name[:5] == 'node ' and 'state' in cluster.ini[name]:
                cluster.ini.remove_section(name)


def main():
    seen, seed, wanted = Counter(), int(sys.argv[3]) * 1000, int(sys.argv[4])
    while seen['edits'] < wanted and seen['refused'] < wanted // 4:
        seed += 1
        series(seed, seen, wanted)
    print('compared:', ', '.join(f'{seen[what]} {what}' for what in ('edits', 'changes', 'erasures', 'restarts')))


if __name__ == '__main__':
    main()
