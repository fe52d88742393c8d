"""Seeded random steps for a cluster. This module knows no bed: its caller observes the State and takes each Step."""
from dataclasses import dataclass, field, replace
from random import Random

COMMANDS = ('move', 'stop', 'start', 'restart', 'drain', 'resume', 'shutdown', 'apply', 'update',
            'insert', 'eject', 'remove', 'backup', 'restore', 'drill', 'snapshot', 'add', 'clone')
# These are one job that changes the CIB. Anything may happen to them.
SIMPLE = ('move', 'stop', 'start', 'restart', 'drain', 'resume')
# These must work while another VM's guest shuts down.
CONCURRENT = ('move', 'stop', 'start', 'restart', 'insert', 'eject', 'backup', 'restore', 'snapshot')
# These have several steps, so a command that wakes up has some left.
STEPWISE = ('restore', 'clone', 'add')

# The cluster fences the node that has one of these failures.
FATAL = ('power', 'cut', 'corosync', 'lun')
# The cluster promises to survive only one of these at a time.
SERIOUS = (*FATAL, 'qemu', 'storage', 'libvirt', 'hang', 'unmanage', 'overlay', 'snapshot', 'slowlun', 'slowssh')
FAILURES = (*SERIOUS, 'heartbeat', 'ssh', 'stray', 'pause', 'medium')
OF_A_VM = ('qemu', 'pause', 'unmanage', 'overlay', 'snapshot', 'medium', 'backup')  # the last is for Hyper-V
# `status` only has a note for these, or not even that.
NOTED = ('stray', 'snapshot', 'medium', 'nic', 'shmem', 'slowssh')
SUDDEN = ('power', 'cut', 'corosync', 'qemu')
EXTRA_VM = 'fir'
MUTE_VM = 'twin'  # a clone has no network, so nobody asks its guest
SLOW_VM = 'elm'   # `stop` and `restart` wait for its guest
ISO = 'admin:cd.iso'


@dataclass
class State:
    nodes: list
    vms: dict                                   # the node of each VM, or None if it does not run
    stopped: set = field(default_factory=set)   # the VMs that are off on purpose
    drained: set = field(default_factory=set)
    halted: bool = False
    failures: set = field(default_factory=set)  # (kind, target) of those that are in place
    backups: dict = field(default_factory=dict)  # by VM: its boot count and last confirmed write before its backup
    snapshots: dict = field(default_factory=dict)  # likewise

    def failed(self, *kinds):
        return {target for kind, target in self.failures if kind in kinds}

    def in_service(self):
        return [node for node in self.nodes if node not in self.drained | self.failed(*FATAL)]


@dataclass
class Step:
    """Written as "WORDS" or "WORDS + MEANWHILE". The second part happens when the first has begun its change."""
    words: list
    meanwhile: list = field(default_factory=list)

    @classmethod
    def parse(cls, text):
        words, _, meanwhile = text.partition(' + ')
        return cls(words.split(), meanwhile.split())

    def __str__(self):
        return ' + '.join(' '.join(part) for part in (self.words, self.meanwhile) if part)


def objects_of(words):
    return [word for word in words[1:] if not word.startswith('--')]


def vms_of(words: list[str]) -> set[str]:
    """The VMs that a command may name. The other words do no harm."""
    return {word.removeprefix('--vm=') for word in words[1:]}


def turns_back(words: list[str]) -> bool:
    return words[0] == 'restore' or '--revert' in words


def edits_only_vms(changes):
    """True for the changes of `apply` that need no absent node."""
    edits = [change.split(':') for change in changes]
    return bool(edits) and all(len(edit) > 1 and edit[0] != 'lun' and not edit[1].startswith('hv-') for edit in edits)


def must_succeed(state, words):
    """True if the cluster has no reason to refuse this command. A fenced or drained node is none: docs/nodes.md."""
    dead = state.failed(*FATAL)
    if any(kind not in FATAL for kind, _ in state.failures) or dead & set(words):
        return False
    if state.halted:
        return words[0] == 'startup' and not dead
    if not state.in_service():
        return words[0] == 'resume'
    match words:
        case ['move', *_, last]:
            destinations = {node for node in state.in_service() if last in (*state.vms, f'--to={node}')}
            return all(state.vms[vm] and destinations - {state.vms[vm]} for vm in objects_of(words))
        case ['restart' | 'insert' | 'eject', vm, *_]:
            return bool(state.vms[vm])
        case ['drain', node]:
            return bool(set(state.in_service()) - {node})
        case ['apply', *changes] if edits_only_vms(changes):
            return True
        case ['apply' | 'update', *_]:
            return not state.drained and not dead
    return True


def choose_command(random, state, commands):
    vms = sorted(state.vms.keys() - {MUTE_VM})
    vm = random.choice([vm for vm in vms if state.vms[vm]] or vms)
    destination = random.choice([node for node in state.nodes if node != state.vms[vm]])
    pair = ' '.join(random.sample(vms, 2))
    weights = {
        f'move {vm} --to={destination}': 20,
        f'move {vm}': 8,
        f'move {pair}': 4,
        f'move {pair} --to={destination}': 4,
        f'stop {vm}': 8,
        f'stop {vm} --force': 4,
        f'stop {pair}': 2,
        f'start {pair}': 4,
        f'insert {vm} {ISO}': 4,
        f'eject {vm}': 3,
        f'restart {vm}': 6,
        f'drain {random.choice(state.nodes)}': 16,
        f'apply priority:{vm}:{random.randrange(1, 4)}': 2,
        'shutdown': 0 if state.failed('hang') else 1,
        'shutdown --deadline=240': 0 if state.failed('unmanage') else 1,  # that repair needs a running cluster
        'update': 1,
        **{f'start {stopped}': 25 for stopped in sorted(state.stopped)},
        **{f'resume {drained}': 30 for drained in sorted(state.drained)},
        **{f'resume {drained} --stay': 5 for drained in sorted(state.drained)},
    }
    if all(kind in FATAL for kind, _ in state.failures):
        weights[f'apply {"remove" if EXTRA_VM in state.vms else "add"}:{EXTRA_VM}'] = 2
        weights |= {f'remove {MUTE_VM} --disks --confirm=bed': 20} if MUTE_VM in state.vms else {
            f'clone {vm} {MUTE_VM}': 3, f'add {MUTE_VM} --address=192.0.2.230 --memory=64MiB': 2}
    if EXTRA_VM in state.vms:
        weights |= {f'remove {EXTRA_VM}': 3, f'remove {EXTRA_VM} --disks': 3}
    if state.vms[vm] and vm != EXTRA_VM and vm not in state.failed('pause'):
        weights[f'backup --vm={vm}'] = 2
        weights |= {f'snapshot {vm} --revert': 8, f'snapshot {vm} --delete': 8} if vm in state.snapshots else {
            f'snapshot {vm}': 8}
    if vm in state.backups:
        weights |= {f'restore {vm}': 4 * (vm not in state.snapshots), f'drill restore --vm={vm}': 2}
    if state.failed('overlay'):  # these go on after a warning, and its repair needs the running guest
        weights = {text: weight for text, weight in weights.items() if 'shutdown' not in text and '--force' not in text}
    if state.failed('slowlun'):  # only the agent of a node in service can tell slow from lost
        weights = {text: weight for text, weight in weights.items() if not text.startswith(('drain', 'update'))}
    texts = [text for text in weights if text.split()[0] in commands]
    return random.choices(texts, [weights[text] for text in texts])[0].split()


def targets_of(kind, state):
    if len(state.failures) >= 2 or state.failed(kind) or kind in SERIOUS and state.failed(*SERIOUS):
        return []
    if state.failed('hang') or kind == 'hang' and state.failures:
        return []  # many of the others are caused, observed or repaired with virsh
    if kind == 'cut' and len(state.nodes) == 2:
        return []  # either node may win
    if kind == 'storage':
        return ['all']
    if kind in OF_A_VM:
        return [vm for vm, node in sorted(state.vms.items()) if node and node not in state.failed('libvirt')
                and vm != MUTE_VM
                and not (kind in ('overlay', 'snapshot') and vm in state.snapshots)]  # their repair merges everything
    if kind in ('stray', 'slowlun'):
        return [node for node in state.in_service() if node not in state.failed('libvirt')]
    if kind == 'lun':
        # A node counts as failed only if a quorum of others report the LUN, which drained nodes do not.
        return [] if state.drained else state.nodes
    return [node for node in state.nodes if node not in state.failed(*FATAL)]


def choose_failure(random, state, kinds):
    possible = [kind for kind in kinds if targets_of(kind, state)]
    if not possible:
        return []
    kind = random.choice(possible)
    return ['fail', kind, random.choice(targets_of(kind, state))]


def choose_repetition(random, words):
    """Only the first admin host has the edit of an `apply`. Without --to, a second move would be another one."""
    if words[0] == 'move' and not words[-1].startswith('--to='):
        return Step(words)
    host = ['second'] if words[0] != 'apply' and random.random() < 0.2 else []
    return Step(words, ['again', random.choice(['kill', 'hangup', 'cancel']), f'{random.expovariate(0.4):.1f}', *host])


def choose_pair(random, state):
    """Two commands at once on different VMs, or None."""
    restorable = SLOW_VM in state.backups and SLOW_VM not in state.snapshots
    first = [random.choice(['stop', 'restart', 'restart'] + ['restore'] * 2 * restorable), SLOW_VM]
    others = replace(state, vms={vm: node for vm, node in state.vms.items() if vm != SLOW_VM})
    second = choose_command(random, others, CONCURRENT)
    if state.vms[SLOW_VM] and must_succeed(state, first) and must_succeed(state, second):
        how = random.choice(['beside', 'midway', 'midway'])
        return Step(first, [how, *random.choice([[], ['second']]), *second])
    return None


def choose_suspension(random: Random, state: State) -> Step | None:
    """A command whose admin host sleeps during another VM's command, its repeat, or a shutdown."""
    commands = random.choice([CONCURRENT, (*STEPWISE, 'snapshot', 'restart')])
    words = choose_command(random, state, commands)
    rest = {vm: node for vm, node in state.vms.items() if vm not in vms_of(words)}
    others = []
    if len(rest.keys() - {MUTE_VM}) > 1:
        elsewhere = replace(state, vms=rest, stopped=state.stopped & rest.keys())
        others += [choose_command(random, elsewhere, CONCURRENT)] * 2
    if words[0] in STEPWISE or turns_back(words):
        others += [words, ['shutdown', '--deadline=240']]
    other = others and random.choice(others)
    if other and must_succeed(state, words) and must_succeed(state, other):
        return Step(words, ['suspend', f'{random.expovariate(0.5):.1f}', 'second', *other])
    return None


def choose(random, state, commands=COMMANDS, failures=FAILURES, interrupt=True):
    """The next Step. Without `interrupt` it has no second part, and comes from the first admin host."""
    if state.failures and (state.halted or random.random() < 0.25):
        # The other repairs may need libvirt.
        first = [('libvirt', node) for node in state.failed('libvirt')]
        return Step(['repair', *random.choice(first or sorted(state.failures))])
    if state.halted:
        return choose_repetition(random, ['startup']) if interrupt and random.random() < 0.5 else Step(['startup'])
    if random.random() < 0.12 and (failure := choose_failure(random, state, failures)):
        return Step(failure)
    words = choose_command(random, state, commands)
    if not interrupt:
        return Step(words)
    if random.random() < 0.08 and (pair := choose_pair(random, state)):
        return pair
    if not state.failures and random.random() < 0.07 and (step := choose_suspension(random, state)):
        return step
    if must_succeed(state, words) and random.random() < (0.1 if words[0] in SIMPLE else 0.4):
        return choose_repetition(random, words)
    sudden = choose_failure(random, state, [kind for kind in failures if kind in SUDDEN])
    if words[0] not in SIMPLE:
        boots = not state.failures and turns_back(words) and state.vms[words[1]]
        elsewhere = boots and not {words[1], state.vms[words[1]]} & set(sudden)
        return Step(words, sudden if elsewhere and random.random() < 0.3 else [])
    hangs = [] if state.failures else [random.choice([['hang'], ['hang', 'cancel']])]
    slow = ['guest', '15'] if words[0] in ('stop', 'restart') else random.choice(
        [['cancel'], ['abort'], ['crash'], sudden or ['kill'], *hangs])
    return random.choices([
        Step(words),
        Step(['second', *words]),
        Step(words, ['kill']),
        Step(words, ['second', *choose_command(random, state, ['move'])]),
        Step(words, sudden),
        Step(words, ['slow', *slow] if words[0] != 'start' else []),
    ], [60, 8, 8, 4, 5, 20])[0]
