"""The rules that every step must keep. Each function yields one sentence for each violation, and does no I/O."""
import json
import re
from dataclasses import dataclass, field

from generator import FATAL, MUTE_VM, NOTED, must_succeed, objects_of, turns_back, vms_of
from observe import Snapshot

# The exit codes of a command that lacks a typed name, and of one that the cluster's state does not allow.
REFUSED = (2, 7)
NO_ANSWER = 4
# For which a failure may keep a guest off, besides the wait for the fencing. Pacemaker's tools wait 60 s for a node.
OFF_LIMIT_S = 45
# For which a migration may go on while a guest waits for its boot. Its abort may take ten seconds.
GIVE_WAY_LIMIT_S = 30
CAUSES = {'power': 'silent', 'cut': 'cut-off', 'corosync': 'service', 'lun': 'lun', 'storage': 'storage', 'qemu': 'vm',
          'heartbeat': 'link'}


@dataclass
class Outcome:
    before: Snapshot
    after: Snapshot = None
    commands: list = field(default_factory=list)
    failure: tuple = (None, None)  # the kind and target of a failure that struck in this step
    repair: tuple = (None, None)
    struck_at: float = 0
    disturbed: bool = False        # something happened in the middle of the first command
    at_home: set = field(default_factory=set)  # the guests that still ran on their source when the failure struck
    later: set = field(default_factory=set)  # each (VM, node) that was seen while the failure stayed in place
    repeated: bool = False         # the first command was interrupted, and the others repeat it
    off_s: dict = field(default_factory=dict)  # by guest: its time without a QEMU while no fencing was due
    held_up_s: dict = field(default_factory=dict)  # by guest: its time off during a migration
    # For a suspended first command: the pids by guest or daemon when it woke up, and after its end.
    at_wake: dict = None
    after_wake: dict = None
    returned: set = field(default_factory=set)  # the guests that ran after the next startup

    def previews(self, guest):
        return [event for command in self.commands for event in command.events('whatif') if event['vm'] == guest]

    def ordered(self, *words):
        return any(command.verb == words[0] and set(words) <= set(command.words) for command in self.commands)

    def turns_back(self, guest):
        return self.ordered('restore', guest) or self.ordered('snapshot', guest, '--revert')

    def victim(self):
        return self.failure[1] if self.failure[0] in (*FATAL, 'qemu') else None

    def hit(self, guest):
        """True if this step's failure struck the guest, its node, or its destination from the switch-over on."""
        moves = [event for event in self.previews(guest) if event['how'] != 'live' or guest not in self.at_home]
        places = [guest, *self.before.hosts(guest), *(event.get('to') for event in moves)]
        return self.victim() is not None and self.victim() in places

    def interrupted(self, guest):
        """True if the guest ran, and has been stopped, booted, or saved and restored."""
        before, after = self.before, self.after
        if guest not in before.qemus:
            return False
        if guest in before.boots and guest in after.boots and before.boots[guest] != after.boots[guest]:
            return True
        if after.saves.get(guest, 0) > before.saves.get(guest, 0):
            return True
        # Pacemaker may start a guest on the node to which it has just migrated, which does nothing.
        started = {node for node, _ in after.starts.get(guest, set()) - before.starts.get(guest, set())}
        if guest in after.migrated:
            started -= set(after.hosts(guest))
        return guest not in after.qemus or before.qemus[guest] != after.qemus[guest] and bool(started)


def should_run(state, vm):
    """No node boots a guest that has written to a foreign overlay."""
    is_outdated = vm in state.failed('overlay') and not state.hosts(vm)
    return vm not in state.stopped and not is_outdated and not state.halted and bool(state.in_service())


def guests(outcome):
    before, after = outcome.before, outcome.after
    for vm in after.vms:
        if len(after.hosts(vm)) != should_run(after, vm):
            yield f'{vm} should {"run once" if should_run(after, vm) else "be off"}, but has QEMU on {after.hosts(vm)}'
    for guest in after.qemus.keys() - after.boots.keys() - after.failed('pause') - {MUTE_VM}:
        yield f'{guest} does not answer'
    for guest, seconds in outcome.off_s.items():
        if outcome.victim() and not before.failures and guest in after.qemus and seconds > OFF_LIMIT_S:
            yield f'{guest} was off for {seconds:.0f} s, besides the wait for the fencing'
    for guest, seconds in outcome.held_up_s.items():
        if seconds > GIVE_WAY_LIMIT_S and not outcome.ordered('stop', guest):
            yield f'{guest} waited {seconds:.0f} s for its boot, because a migration went on'
    for guest in before.qemus:
        named = (outcome.ordered('stop', guest) or outcome.ordered('restart', guest) or outcome.ordered('shutdown')
                 or outcome.ordered('remove', guest) or outcome.turns_back(guest)
                 or outcome.ordered('apply', f'remove:{guest}') or outcome.repair[0] == guest == 'stray'
                 or any(f'--confirm={guest}' in command.words for command in outcome.commands))
        if named or outcome.hit(guest):
            continue
        way = f'from {before.hosts(guest)} to {after.hosts(guest)}'
        if outcome.interrupted(guest):
            yield f'{guest} was stopped or restarted without its name being typed ({way})'
        elif before.hosts(guest) != after.hosts(guest) and before.vms.get(guest) in after.nodes:
            if not outcome.previews(guest):
                yield f'{guest} moved {way}, and no preview said so'


def cluster(outcome):
    before, after = outcome.before, outcome.after
    if after.constraints:
        yield f'location constraints are left: {after.constraints}'
    tested = set(after.nodes) - set(before.nodes)
    for node in set(after.fenced[len(before.fenced):]) - {outcome.victim()} - before.failed(*FATAL) - tested:
        yield f'{node} was fenced, although it had not failed'
    for node in after.drained - before.drained:
        if not outcome.ordered('drain', node):
            yield f'{node} is left drained'
    for vm in after.stopped - before.stopped:
        if not outcome.ordered('stop', vm):
            yield f'{vm} is left stopped'


def achieved(command, outcome):
    before, after, words = outcome.before, outcome.after, command.words
    match [word for word in words if not word.startswith('--confirm=')]:
        case ['move', *vms, option] if option.startswith('--'):
            return all(option == f'--to={after.vms[vm]}' for vm in vms)
        case ['move', *vms]:
            return all(after.vms[vm] != before.vms[vm] for vm in vms)
        case ['start' | 'stop' as verb, *_]:
            return all(bool(after.vms[vm]) == (verb == 'start') for vm in objects_of(words))
        case ['insert' | 'eject' as verb, vm, *_]:
            return (f'{vm}/cd.iso' in after.files) == (verb == 'insert')
        case ['remove', vm, *options]:
            return vm not in after.vms | after.qemus and (f'{vm}/disk.img' in after.files) != ('--disks' in options)
        case ['restart', vm]:
            return after.boots.get(vm, 0) > before.boots.get(vm, 0)
        case ['backup', _]:
            return len(command.events('backup')) == 1
        case ['add', vm, *_] | ['clone', _, vm, *_]:
            return bool(after.vms.get(vm))
        case ['restore', vm] if before.vms[vm]:
            return after.boots.get(vm) == before.backups[vm][0] + 1 and outcome.interrupted(vm)
        case ['snapshot', vm, '--revert']:
            return after.boots.get(vm) == before.snapshots[vm][0] + 1 and outcome.interrupted(vm)
        case ['snapshot', vm, *options]:
            return (f'{vm}/snapshot' in after.files) != ('--delete' in options)
        case ['drain', node]:
            return node in after.drained and not any(node in after.hosts(guest) for guest in after.qemus)
        case ['resume', node, *_]:
            return node not in after.drained
        case ['shutdown', *_]:
            return after.halted and not after.qemus
        case ['startup']:
            return not after.halted
        case ['apply', *changes]:
            present = [*after.vms, *after.nodes]
            edits = [change.split(':') for change in changes if change.startswith(('add:', 'remove:'))]
            return all((name in present) == (verb == 'add') for verb, name in edits)
    return True


def spares_a_boot(command, outcome):
    """True if a move is refused for the guest that the step's restore or revert has yet to boot."""
    first = outcome.commands[0]
    return (command.verb == 'move' and command.code in REFUSED and turns_back(first.words)
            and f'would keep {first.words[1]} off' in command.errors())


def undisturbed_command(command, outcome):
    before, after = outcome.before, outcome.after
    ending = f'{command.verb} exits with {command.code}'
    if command.code == 0:
        if not achieved(command, outcome):
            yield f'{ending}, but has not done its job'
        # An update previews its drains, and then brings the VMs back. A restore says that it promises no node.
        for event in command.events('whatif') if command.verb not in ('update', 'restore', 'snapshot') else []:
            hosts = after.hosts(event['vm'])
            if event['how'] == 'stop' and hosts or event.get('to') and hosts != [event['to']]:
                yield f'the preview of {event["vm"]} said {event["how"]} to {event.get("to")}, but it is on {hosts}'
    elif spares_a_boot(command, outcome):
        return
    elif must_succeed(before, command.words) and command.host != 'stale':
        yield f'{ending} on a {"working" if before.failures else "healthy"} cluster: {command.errors()}'
    elif command.verb not in ('apply', 'shutdown'):
        if command.code not in (*REFUSED, NO_ANSWER):
            yield f'{ending}, and should have worked or been refused: {command.errors()}'
        elif (before.qemus, before.drained, before.stopped) != (after.qemus, after.drained, after.stopped):
            yield f'{ending}, but has changed the cluster'


def repetition(command, outcome):
    """A command that creates or removes something may find that the interrupted one has finished."""
    is_single = command.verb in ('add', 'clone', 'remove') or command.verb == 'snapshot' and len(command.words) == 2
    if not (is_single and command.code in REFUSED and achieved(command, outcome)):
        yield from undisturbed_command(command, outcome)


def boots_elsewhere(command, outcome):
    """True if the command is to boot a guest again that the failure has nothing to do with."""
    vm, *_ = objects_of(command.words) or [None]
    return (bool(outcome.victim()) and (command.verb == 'restart' or outcome.turns_back(vm)) and not outcome.hit(vm)
            and must_succeed(outcome.before, command.words))


def suspension(outcome):
    """The first command has slept during the second. After a shutdown come startup and a repeat."""
    first, other, *later = outcome.commands
    is_replaced = other.verb == 'shutdown' or other.words == first.words
    for name in sorted(outcome.at_wake.keys() | outcome.after_wake.keys()):
        if (outcome.at_wake.get(name) != outcome.after_wake.get(name)
                and (is_replaced or name not in vms_of(first.words))):
            yield f'{first.verb} woke up after {other.verb}, and has started or stopped {name}'
    if not is_replaced:
        for command in first, other:
            yield from undisturbed_command(command, outcome)
        return
    *between, repeat = other, *later
    for command in between:
        if command.code:
            yield f'{command.verb} exits with {command.code}: {command.errors()}'
    for guest in sorted(outcome.before.qemus.keys() - outcome.returned) if later else []:
        if not re.search(rf'\b{guest} (stays|will stay) off', other.text):
            yield f'{guest} has not returned after the shutdown, which did not name it'
    yield from repetition(repeat, outcome)


def commands(outcome):
    if outcome.at_wake is not None:
        yield from suspension(outcome)
    for command in outcome.commands:
        if command.code is None:
            yield f'{command.verb} hangs'
        elif command.code < 0 and command.code != -9:
            yield f'{command.verb} crashed with signal {-command.code}'
        elif outcome.at_wake is not None:
            continue
        elif outcome.repeated:
            yield from repetition(command, outcome) if command is outcome.commands[-1] else []
        elif not outcome.disturbed:
            yield from undisturbed_command(command, outcome)
        elif boots_elsewhere(command, outcome):
            if command.code or not achieved(command, outcome):
                yield f'{command.verb} exits with {command.code}, and needed {outcome.victim()}: {command.errors()}'
        # A command cannot know of a failure in its last seconds.
        elif command.code == 0 and outcome.victim() and command.ended > outcome.struck_at + 15:
            for event in command.events('whatif'):
                if event['how'] == 'live' and outcome.interrupted(event['vm']):
                    yield f'{command.verb} exits with 0, although {event["vm"]} was restarted'


def step(outcome):
    for rule in guests, cluster, commands:
        yield from rule(outcome)


def alarms(status, state):
    """The troubles of a status, except the record of a failure that the CIB does have, and a missed change."""
    return [trouble for trouble in status['troubles']
            if trouble['level'] != 'ok' and not (trouble['id'] == 'failed-action' and state.failed_actions)
            and not (trouble['id'] == 'behind' and state.fenced)]


def status_at_rest(status, state):
    troubled = state.halted or state.drained or any(kind not in NOTED for kind, _ in state.failures)
    if troubled and status['verdict'] == 'ok':
        yield f'status is OK in spite of {sorted(state.failures) or "a drain or shutdown"}'
    if not troubled and alarms(status, state):
        yield f'status raises a false alarm: {alarms(status, state)}'
    if not set(state.nodes) - state.failed('ssh', *FATAL):
        return
    if state.failed('stray') - state.failed('ssh') and 'stray' not in json.dumps(status):
        yield 'status does not mention the guest stray'
    listed = {vm['name']: vm for vm in status['vms']}
    for vm, node in state.vms.items():
        seen = listed.get(vm, {'state': 'absent'})
        if not node:
            right = ('stopped',) if vm in state.stopped else ('stopped', 'down')
        elif node in state.failed('ssh', 'libvirt', 'hang'):
            right = ('running', 'paused', 'unknown')
        else:
            right = ('paused',) if vm in state.failed('pause') else ('running',)
        if state.halted and state.failures:
            right += ('unknown',)
        if seen['state'] not in right or node and seen.get('node') != node:
            yield f'status has {vm} {seen["state"]} on {seen.get("node")}, but it is {right[0]} on {node}'
    for node in status['nodes'] if not state.halted else []:
        name = node['name']
        right = 'offline' if name not in state.members else 'drained' if name in state.drained else 'online'
        if node['state'] != right:
            yield f'status has {name} {node["state"]}, but it is {right}'


def status_meanwhile(status, first, last, outcome):
    """`first` and `last` are the QEMU processes right before and after the status was taken."""
    answering = {node['name'] for node in status['nodes'] if node['answers']}
    for vm in status['vms']:
        name, node = vm['name'], vm.get('node')
        if first.get(name) != last.get(name):
            continue
        hosts = [host for host, _ in first.get(name, [])]
        if vm['state'] == 'running' and node in answering and node not in hosts:
            yield f'meanwhile, status has {name} running on {node}, but it has QEMU on {hosts}'
        if vm['state'] in ('stopped', 'down') and answering & set(hosts):
            yield f'meanwhile, status has {name} {vm["state"]}, but it has QEMU on {hosts}'
    planned = outcome.commands and all(command.verb in ('move', 'drain', 'resume') for command in outcome.commands)
    if planned and not outcome.before.failures and not outcome.failure[0]:
        drains = outcome.before.drained or outcome.ordered('drain')
        rescues = outcome.disturbed and any(vm['state'] == 'migrating' for vm in status['vms'])
        for trouble in alarms(status, outcome.before):
            if rescues and trouble['id'] == 'no-reserve' and 'could not be checked' in trouble['text']:
                continue
            if not (drains and trouble['id'] in ('node-drained', 'no-reserve')):
                yield f'meanwhile, status raises a false alarm: {trouble}'


def moved_on(vm, outcome):
    """True if the VM of an incident has started on a survivor, and the step's command has then migrated it."""
    name, after = vm['name'], outcome.after
    return (name in after.migrated and vm.get('node') in set(after.nodes) - {outcome.victim()}
            and any(event.get('to') == after.vms[name] for event in outcome.previews(name)))


def why(incidents, outcome, repaired, alone):
    """`incidents` are those since the failure of `outcome`. `alone` says that no other failure overlapped it."""
    kind, target = outcome.failure
    faults = [incident for incident in incidents if incident['cause'] not in ('order', 'moved')]
    found = [(incident['cause'], incident.get('node')) for incident in incidents]
    if kind in FATAL and outcome.before.halted and not faults:
        # The node has not rejoined, so the incident of the shutdown goes on.
        if not any(re.search(f'{target} was fenced|fenced {target}', incident['text']) for incident in incidents):
            yield f'why does not show the fencing of {target}: {found}'
        return
    if kind not in CAUSES or not alone:
        if kind in FATAL and repaired and not faults:
            yield f'why shows no failure after {kind} {target}: {found}'
        return
    # The log of a node that cannot be reached is missing.
    causes = [CAUSES[kind]] + ['unknown'] * (kind in ('power', 'cut') and not repaired)
    right = [incident for incident in faults
             if incident['cause'] in causes and (kind not in FATAL or incident.get('node') == target)]
    if len(right) != 1 or len(faults) != 1:
        yield f'why should show one incident "{causes[0]}" after {kind} {target}, but has {found}'
    for vm in right[0]['vms'] if right else []:
        if vm['down_ms'] and not outcome.hit(vm['name']):
            yield f'why counts downtime of {vm["name"]}, which {kind} {target} did not hit'
        elif (vm['down_ms'] and outcome.after.vms.get(vm['name']) not in (None, vm.get('node'))
              and (vm['name'], vm.get('node')) not in outcome.later and not moved_on(vm, outcome)):
            yield f'why has {vm["name"]} started on {vm.get("node")}, not on {outcome.after.vms[vm["name"]]}'
