"""Holds each action at each of its waits in the simulated world, and lets something else happen meanwhile.

usage: waits.py BASCULE FOLDER COUNT [PATTERN]

COUNT pairs are drawn with the seed $SEED; 0 means all. PATTERN selects among their names. A wait is met in two ways:
`hold` while the job still runs, and `pause` as if the admin host had slept until long after the job.

The end must be that of the two in some order. Otherwise the waiting command must have been ended, or refused like a
new one. It may then have changed nothing since its wait, and it must be possible to give it up.
"""
import collections
import functools
import json
import os
import random
import re
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from typing import Callable, NamedTuple

TOP = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / 'tests/support'))
import actiontable  # noqa: E402

BASCULE, TMP = os.path.abspath(sys.argv[1]), Path(sys.argv[2])
HOME = TMP / 'host'
FILE = HOME / 'my.ini'
WEB = '[vm web]\nlun = vm\naddress = 192.168.1.229\n'
CLUSTERS = {'linux': ('tutorial', '[backup]\nrepository = /mnt/b\nkeep = 2 last\nsingle_files = yes\n'),
            'hyperv': ('hyperv-csv', '')}
EDITS = {
    'keep': lambda text: text.replace('2 last', '30 daily'),
    'priority': lambda text: text.replace('[vm web]\n', '[vm web]\npriority = 7\n'),
    'new-vm': lambda text: text + '[vm extra]\nlun = vm\naddress = 192.168.1.230\n',
    'twin': lambda text: text + '[vm twin]\nlun = vm\naddress = 192.168.1.231\n' * ('[vm twin]' not in text),
    'leaving': lambda text: text.replace('[vm web]\n', '[vm web]\nstate = leaving\n'),
    'broken': lambda text: text + '[nonsense\n',
}


class Waiter(NamedTuple):
    platform: str
    command: str
    before: tuple = ()


# A deed is a command, "edit NAME", or a line of the world. {same} stands for the waiting command.
ON_BOTH = (('stop web',), ('restart web',), ('restart web seven',), ('clone web twin',), ('snapshot web',),
           ('snapshot web --revert', ('snapshot web',)), ('snapshot web --delete', ('snapshot web',)))
WAITERS = (
    *(Waiter(platform, *case) for platform in CLUSTERS for case in ON_BOTH),
    *(Waiter('linux', *case) for case in (
        ('restore web',), ('restore web', ('stop web',)), ('restore web', ('free\tvm\t1',)),
        ('restore web', ('remove web --disks',)), ('restore web --as=twin',), ('restore web seven',),
        ('restore web --put-back', ('restore web',)), ('restore web --delete-replaced', ('restore web',)),
        ('restore web --file=/etc/fstab',), ('restore web --to=/srv/web',), ('backup web',), ('backup --all-vms',),
        ('drill restore --vm=web',), ('repository --check',))),
)
OTHERS = (
    '{same}', '{same} --abandon', 'move web', 'start web', 'stop web', 'stop web --force', 'stop seven', 'restart web',
    'start web; stop web', 'cancel web', 'backup web', 'drill restore --vm=web', 'restore web',
    'restore web --put-back', 'snapshot web', 'snapshot web --revert', 'snapshot web --delete', 'clone seven twin',
    'clone web other', 'add new --install=/srv/a.iso --disk=1GiB', 'insert web /srv/a.iso; eject web',
    'remove web --disks', 'remove seven', 'drain hv-1', 'drain hv-2; resume hv-2', 'shutdown', 'shutdown; startup',
    'shutdown --deadline=45 --autostart', 'repository --replace', 'apply', 'edit keep', 'edit keep; apply',
    'edit priority; apply', 'edit new-vm; apply', 'edit twin', 'edit leaving; apply', 'edit broken',
    'down\thv-1', 'down\thv-2', 'unreachable\thv-2', 'lost\tvm', 'hypervisor\thv-1\tsilent',
)


class Result(NamedTuple):
    code: int
    text: str = ''


def begin(command, *options):
    verb, *words = command.split()
    if verb != 'status':
        names = 'web', 'seven', 'twin', 'overwrite-web'
        names += (re.search(r'^name *= *(\S+)', FILE.read_text(), re.M)[1],) * (verb in ('shutdown', 'repository'))
        words += ['--yes', f'--secrets={TMP}/secrets', *(f'--confirm={name}' for name in names)]
    with open(TMP / ('held' if options else 'output'), 'w') as output:
        return subprocess.Popen([BASCULE, verb, FILE, *words, '--world=simulated', '--json', *options],
                                env={**os.environ, 'XDG_STATE_HOME': str(HOME), 'LC_ALL': 'C.UTF-8', 'LANGUAGE': ''},
                                stdin=subprocess.DEVNULL, stdout=output, stderr=output)


def world_add(*lines):
    with next(HOME.rglob('machines')).open('a') as world:
        world.writelines(f'{line}\n' for line in lines)


def world_lines():
    """A process that has not ended leaves a log, in which "-" removes a line."""
    lines = set()
    for line in next(HOME.rglob('machines')).read_text().splitlines():
        (lines.discard if line.startswith('-') else lines.add)(line.removeprefix('-'))
    return [line.split('\t') for line in lines if not line.endswith('\t')]


def has_crashed(result):
    """Lack of memory and a sanitizer end the program with 1 too, but without a closing event."""
    last = ''.join(re.findall(r'^{.*?"event":"([a-z-]+)"', result.text, re.M)[-1:])
    is_closed = last in ('error', 'status') or last.endswith('-end')
    return result.code not in (0, 1, 2, 3, 4, 7) or result.code and not is_closed


def do(deed):
    if '\t' in deed:
        world_add(deed)
    elif deed.startswith('edit '):
        FILE.write_text(EDITS[deed.split()[1]](FILE.read_text()))
    else:
        result = Result(begin(deed).wait(300), (TMP / 'output').read_text())
        assert not has_crashed(result), f"'{deed}' has crashed with {result.code}: {result.text[-500:]}"
        return result
    return Result(0)


def outcome():
    """Without dates and the VMs' nodes. A restore that is committed twice shows in the line `replaced`."""
    found = collections.Counter(line for line in FILE.read_text().splitlines() if line)
    lines = world_lines()
    for line in lines:
        if line[0] == 'stopped' and not any(re.match(rf'done ha/role\({line[1]}\)', ' '.join(one)) for one in lines):
            continue  # the mark of a removed VM means nothing
        if line[0] in ('stopped', 'standby', 'halted', 'outside', 'down', 'repository', 'snapshot', 'vmbackup',
                       'replaced', 'drilled') or line[0] == 'done' and re.match(r'ha/role|vm/define', line[1]):
            found[' '.join(line[:2])] += 1
        if line[0] == 'replaced' or line[0] == 'applied' and line[2:3] in (['backup.keep'], ['vm.priority']):
            found[' '.join(line)] += 1
    return found


def copy(source, destination):
    shutil.rmtree(destination, ignore_errors=True)
    shutil.copytree(source, destination)


@functools.cache
def after(platform, deeds):
    """The folder with the cluster after these deeds, their results, and the outcome."""
    if deeds:
        folder, results, _ = after(platform, deeds[:-1])
        copy(folder, HOME)
        results += (do(deeds[-1]),)
    else:
        example, more = CLUSTERS[platform]
        shutil.rmtree(HOME, ignore_errors=True)
        HOME.mkdir()
        FILE.write_text((TOP / f'etc/{example}.ini').read_text() + WEB + more)
        for command in 'apply', *['backup web seven'] * bool(more):
            assert not (result := do(command)).code, result.text[-1500:]
        results = ()
    folder = TMP / f'after-{next(NUMBERS)}'
    copy(HOME, folder)
    return folder, results, outcome()


def waits_of(waiter):
    """They are taken from an undisturbed run. A forced stop does not wait."""
    result = after(waiter.platform, (*waiter.before, waiter.command))[1][-1]
    assert not result.code, f'{waiter}: {result.text[-1500:]}'
    events = [json.loads(line) for line in result.text.splitlines() if line.startswith('{')]
    seen = collections.Counter()
    for step in (event['step'] for event in events if event['event'] == 'task' and event['state'] == 'changed'):
        if step in ('backup/start', 'backup/launch', 'backup/snapshot'):
            step = 'backup/follow check'
        elif step in ('operate/stop', 'operate/reboot') and '--revert' not in waiter.command:
            step += ' apply'
        else:
            continue
        seen[step] += 1
        yield from (f'{how} {step} {seen[step]}' for how in ('hold', 'pause'))
    assert seen, f'{waiter} does not wait'


def meanwhile(waiter, wait, deeds):
    """Returns the results of the deeds and of the waiter, and the outcome just before that went on."""
    copy(after(waiter.platform, waiter.before)[0], HOME)
    (TMP / 'faults').write_text(f'{wait}\n')
    held = begin(waiter.command, f'--faults={TMP}/faults')
    try:
        state = os.waitid(os.P_PID, held.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        assert state.si_code == os.CLD_STOPPED, 'it was not held'
        for path in *HOME.rglob('lock'), *HOME.rglob('journal.db*'):  # the deeds are another admin host's
            path.unlink()
        if wait.startswith('pause'):
            world_add(*('-' + '\t'.join(line) for line in world_lines() if line[0] == 'attended'))
        results = []
        for deed in deeds:
            results.append(do(deed))
        before = outcome()
        held.send_signal(signal.SIGCONT)
        return results, Result(held.wait(300), (TMP / 'held').read_text()), before
    finally:
        held.kill()
        held.wait()


class Part(NamedTuple):
    """A restore of two VMs is one command for each, and each is judged by its own lines of the outcome."""
    waiter: Waiter
    owns: Callable = lambda line: True

    def of(self, lines):
        return collections.Counter({line: count for line, count in lines.items() if self.owns(line)})

    def order(self, first, then):
        """Its exit code and its outcome, between these deeds."""
        _, results, end = after(self.waiter.platform, (*self.waiter.before, *first, self.waiter.command, *then))
        return results[len(self.waiter.before) + len(first)].code, self.of(end)


def parts_of(waiter):
    if waiter.command != 'restore web seven':
        return [Part(waiter)]
    return [Part(waiter._replace(command='restore web'), lambda line: 'seven' not in line),
            Part(waiter._replace(command='restore seven'), lambda line: 'seven' in line)]


def is_unfinished(waiter):
    return re.search(rf"'bascule {waiter.command.split()[0]} [^']*' is unfinished", do('status').text)


def has_lost_its_vm(part, deeds, own):
    """A new restore would add the removed VM again, which is another action than the one that was confirmed."""
    vm = 'web' if 'edit leaving' in deeds else 'seven'
    return vm in part.waiter.command.split() and f"the cluster file has no VM '{vm}'" in own.text


def cannot_see_its_guest(other, own):
    """Exit code 0 would claim that the guest runs."""
    return other.endswith('\tsilent') and 'should be running now, but its state is: unknown' in own.text


def has_changed_nothing(wait, before, end):
    """A stop that was under way at the wait may have ended."""
    added = list((end - before).elements())
    if wait.startswith('hold operate/stop') and len(added) == 1 and added[0].startswith('stopped '):
        return not before - end
    return end == before


def is_ended(own):
    return own.code == 3 or re.search('has ended this command|was cancelled', own.text)


def is_refused(part, deeds, own):
    """True if the part need not have gone on. It looks at the cluster as the waiter has left it."""
    if is_ended(own):
        return re.search(r'shutdown|cancel|--force|--abandon|restore|--revert|remove|clone|backup', ' '.join(deeds))
    if own.code == 4 and any(re.match(r'(down|unreachable|lost|hypervisor)\t|shutdown', deed) for deed in deeds):
        return True  # only these deeds leave it a machine that does not answer
    return has_lost_its_vm(part, deeds, own) or do(f'{part.waiter.command} --dry-run').code


def gives_up(waiter, parts):
    if is_unfinished(waiter):
        texts = [do(f'{part.waiter.command} --abandon').text[-500:] for part in parts]
        assert not is_unfinished(waiter), f'it cannot be given up: {texts}'


def judge_part(part, wait, done, own, before, end, refused):
    """Returns true if the part has done its work, and false for a clean refusal."""
    if refused and (end == before if is_ended(own) else has_changed_nothing(wait, before, end)):
        return False
    if done == (part.waiter.command,) and (0, end) == part.order((), ()):
        return True  # a repeat that has finished the waiter has the same place
    ends = []
    for place in range(len(done), -1, -1):
        code, expected = part.order(done[:place], done[place:])
        if expected == end and not code:
            return True
        if own.code and code and not ends and end == before:  # it would be refused after the deeds
            return False
        ends.append((code, dict(expected - end), dict(end - expected)))
    assert False, f'no order ends so. Their exit codes, what they have and what they lack: {ends}'


def judge(waiter, wait, other):
    deeds = tuple(other.format(same=waiter.command).split('; '))
    results, own, before = meanwhile(waiter, wait, deeds)
    end, parts = outcome(), parts_of(waiter)
    try:
        assert own.code != 2 and not has_crashed(own), 'it has crashed'
        assert not own.code or is_ended(own) or re.search(r'"hint":"[^"]', own.text), 'it does not say how to go on'
        if '{same}' in other and not results[0].code:
            # A VM that still awaits its turn has no record to give up.
            part = parts[0] if '--abandon' in other else Part(waiter)
            assert part.of(end) == part.of(before), 'it has gone on although it was finished or given up'
        refused = [own.code and is_refused(part, deeds, own) for part in parts]
        if own.code and 'edit broken' not in deeds:
            gives_up(waiter, parts)
        # A refused command has no place in the order.
        done = tuple(deed for deed, result in zip(deeds, results) if result.code not in (2, 7))
        worked = [judge_part(part, wait, done, own, part.of(before), part.of(end), is_so)
                  for part, is_so in zip(parts, refused)]
        # Once the disks are replaced, a start or a stop does all that is left, and ends the waiter.
        is_excused = own.code in (0, 3) or cannot_see_its_guest(other, own)
        assert len(parts) == 1 or is_excused or not all(worked), 'it has failed although its work is done'
    except AssertionError as error:
        codes = [result.code for result in results]
        lines = [line for line in own.text.splitlines() if '"error"' in line]
        raise AssertionError(f'{error}\n  exit codes: {own.code}, and meanwhile {codes}\n  {lines[-1:]}') from None


def main():
    count, pattern = int(sys.argv[3]), ''.join(sys.argv[4:])
    for verb in actiontable.entries():
        assert any(re.search(rf'(^|; ){verb}\b', other) for other in OTHERS), f'OTHERS lacks {verb}'
    os.umask(0o077)
    (TMP / 'secrets').write_text('backup.password = only-for-this-test\n')
    names = {waiter: f'{waiter.platform}: {"; ".join((*waiter.before, waiter.command))}' for waiter in WAITERS}
    waiters = [waiter for waiter in WAITERS if re.search(pattern.split(' / ')[0], names[waiter])]
    pairs = [(f'{names[waiter]} / {wait} / {other}', waiter, wait, other)
             for waiter in waiters for wait in waits_of(waiter) for other in OTHERS
             if waiter.platform == 'linux' or not re.search('backup|restore|repository|keep|cancel|abandon', other)]
    pairs = [pair for pair in pairs if re.search(pattern.replace('$ / ', ' / '), pair[0])]
    chosen = sorted(random.Random(os.environ['SEED']).sample(pairs, min(count, len(pairs)))) or pairs
    failures = 0
    for name, *pair in chosen:
        try:
            judge(*pair)
        except AssertionError as error:
            print(f'FAILED {name}: {error}', flush=True)
            failures += 1
    print(f'{len(chosen)} of {len(pairs)} pairs, {failures} failed')
    return bool(failures or not chosen)


NUMBERS = iter(range(1 << 30))
sys.exit(main())
