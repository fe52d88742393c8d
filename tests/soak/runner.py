"""Takes steps inside the bed, watches the guests and `status` meanwhile, and hands the facts to the judge."""
import contextlib
import signal
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

import failures
import judge
import observe
import slowness
from admin import Command
from generator import FATAL, MUTE_VM, Step
from machines import await_boot, fencings, init_of, on, until

# These limits only tell a hang from a slow machine.
COMMAND_LIMIT_S = 300
LONG_COMMAND_LIMIT_S = 1200
REST_LIMIT_S = 240
FENCING_LIMIT_S = 150
ANSWER_LIMIT_S = 90
# A killed command keeps the other admin host out for this long.
LEASE_S = 62
# And a suspended one keeps its record for this long.
ATTENDED_S = 155
SIGNALS = {'kill': signal.SIGKILL, 'hangup': signal.SIGHUP, 'cancel': signal.SIGINT}


class Violation(Exception):
    pass


def say(text):
    print(time.strftime('%T'), text, flush=True)


def finish(command):
    return command.finish(LONG_COMMAND_LIMIT_S if command.verb in ('apply', 'update') else COMMAND_LIMIT_S)


class Runner:
    def __init__(self, keep_going=False):
        self.keep_going = keep_going
        self.steps = []
        self.violations = []     # (number of the step, sentence)
        self.in_place = {}       # the Outcome of the step that caused each failure
        self.overlapped = set()  # the failures that were in place together with another
        self.inits = {}          # for a failure that ends at boot, the pid of its node's systemd
        self.backups = {}        # as in State
        self.snapshots = {}
        self.killed_at = 0
        self.guests = observe.Guests(self.report)
        self.state = self.look()

    def report(self, *sentences):
        for sentence in sentences:
            if (len(self.steps), sentence) not in self.violations:
                self.violations.append((len(self.steps), sentence))
                say(f'  VIOLATION: {sentence}')

    def expect(self, condition, sentence):
        if not condition:
            self.report(sentence)
            raise Violation

    def await_rest(self):
        def rest():
            cib = observe.cib_at_rest({target for kind, target in self.in_place if kind in FATAL})
            return cib is not None and observe.snapshot(cib)

        def settled():
            state = not observe.alerting() and rest()
            if state:
                state.failures = set(self.in_place)
            return state and all(len(state.hosts(vm)) == judge.should_run(state, vm) for vm in state.vms) and state

        self.expect(until(lambda: not observe.jobs(), REST_LIMIT_S, 0.5), 'a job of bascule does not end')
        # Pacemaker is idle, too, until a monitor notices that a VM has died.
        state = until(settled, REST_LIMIT_S, 1.5) or rest()
        self.expect(state, 'the cluster does not come to rest with all its nodes')
        return state

    def look(self, state=None):
        """Completes a snapshot with the guests' answers, and with the failures that are still in place."""
        state = state or self.await_rest()
        for guest in state.qemus.keys() - {MUTE_VM}:
            paused = ('pause', guest) in self.in_place and (
                state.qemus[guest] == self.state.qemus.get(guest)
                or 'paused' in on(state.hosts(guest)[0], f'virsh domstate {guest}'))
            if boots := until(lambda: self.guests.ask(guest), 0 if paused else ANSWER_LIMIT_S):
                state.boots[guest] = boots
        for kind, target in list(self.in_place):
            if (kind == 'pause' and (target in state.boots or target not in state.qemus)
                    or kind == 'stray' and 'stray' not in state.qemus
                    or failures.has_ended(kind, target)
                    or kind in failures.UNTIL_BOOT and init_of(target) != self.inits[kind]):
                del self.in_place[kind, target]
        state.failures, state.backups, state.snapshots = set(self.in_place), dict(self.backups), dict(self.snapshots)
        return state

    def status(self):
        command = Command(['status']).finish(120)
        self.expect(command.events('status'), f'status gives no answer: {command.text}')
        return command.events('status')[0]

    @contextlib.contextmanager
    def watching(self, outcome):
        over = threading.Event()

        def write():
            while not over.wait(1):
                for guest in outcome.before.boots:
                    if not outcome.turns_back(guest):
                        self.guests.ask(guest, 0.3)

        def count_downtime():
            while not over.wait(1):
                kind, target = outcome.failure
                if outcome.before.in_service() == [target] and not init_of(target):
                    continue
                if kind and (kind not in FATAL or target in fencings()[len(outcome.before.fenced):]):
                    for guest in outcome.before.qemus.keys() - observe.qemus().keys():
                        outcome.off_s[guest] = outcome.off_s.get(guest, 0) + 1

        def ask_status():
            # The first pause differs from step to step, so that every phase of an action is seen in time.
            pause_s = 0.5 + len(self.steps) % 7 * 0.5
            while not over.wait(pause_s):
                first = observe.qemus()
                status = self.status()
                self.report(*judge.status_meanwhile(status, first, observe.qemus(), outcome))
                pause_s = min(pause_s + 3, 12)

        with ThreadPoolExecutor() as pool:
            watchers = [pool.submit(write), pool.submit(count_downtime), pool.submit(ask_status)]
            try:
                yield
            finally:
                over.set()
            for watcher in watchers:
                watcher.result()

    def fail(self, outcome, kind, target):
        if kind == 'qemu' and target not in observe.qemus():
            return
        outcome.failure, outcome.struck_at = (kind, target), time.time()
        self.overlapped.discard(outcome.failure)
        if self.in_place:
            self.overlapped |= {outcome.failure, *self.in_place}
        if kind not in failures.PASSING:
            self.in_place[kind, target] = outcome
        self.inits[kind] = init_of(target)
        failures.KINDS[kind](target, True)

    def await_fencing(self, outcome):
        kind, target = outcome.failure
        left_s = outcome.struck_at + FENCING_LIMIT_S - time.time()
        self.expect(until(lambda: target in fencings()[len(outcome.before.fenced):], left_s),
                    f'{target} is not fenced within {FENCING_LIMIT_S} s')
        until(lambda: init_of(target) != self.inits[kind], 30)

    def slow_command(self, outcome, step, trigger):
        match step.meanwhile:
            case ['slow', 'guest', seconds]:
                with slowness.deaf_guests(int(seconds)):
                    self.command(outcome, Step(step.words), None)
            case ['slow', *event]:
                slowness.set_speed(1, endless=event[-1] in ('cancel', 'abort', 'crash'))
                self.command(outcome, Step(step.words, event), trigger or (lambda: slowness.copying(outcome.before)))
                slowness.set_speed()
            case ['again', how, seconds, *host]:
                self.repeat(outcome, step.words, SIGNALS[how], float(seconds), host, trigger)
            case ['beside' | 'midway' as how, *words]:
                self.beside(outcome, step.words, words, how == 'midway')
            case ['suspend', seconds, *words]:
                self.suspend(outcome, step.words, float(seconds), words, trigger)
            case _:
                self.command(outcome, step, trigger)

    def await_lease(self):
        until(lambda: not observe.leased(), self.killed_at + LEASE_S - time.time(), 1)

    def repeat(self, outcome, words, number, delay_s, host, trigger):
        """The repetition comes at once. It may be refused only while the first command's job is running."""
        first = Command(words)
        outcome.commands.append(first)
        until(lambda: (trigger or first.has_begun)() or not first.running(), COMMAND_LIMIT_S, 0.05)
        outcome.disturbed = not until(lambda: not first.running(), delay_s, 0.05)
        first.process.send_signal(number)
        if finish(first).code == 0 or not outcome.disturbed:
            outcome.disturbed = False
            return
        outcome.repeated, self.killed_at = True, time.time()
        if host:
            self.await_lease()
        was_busy = observe.is_busy()
        outcome.commands.append(finish(Command([*host, *words], is_repeat=True)))
        if was_busy and outcome.commands[-1].code in judge.REFUSED:
            until(lambda: not observe.is_busy(), REST_LIMIT_S, 0.5)
            outcome.commands.append(finish(Command([*host, *words], is_repeat=True)))

    def beside(self, outcome, words, other, midway):
        """The first command's guest is deaf until the end of the other command, or its middle."""
        guest = words[-1]
        slowness.set_buttons(False, guest)
        first = Command(words)
        outcome.commands.append(first)
        until(lambda: observe.is_awaited(guest, self.state.vms[guest]) or not first.running(), COMMAND_LIMIT_S)
        migrates = midway and 'move' in other
        if migrates:
            slowness.set_speed(1, endless=True)
        second = Command(other)
        outcome.commands.append(second)
        is_due = (lambda: slowness.copying(outcome.before)) if migrates else second.has_begun
        until(lambda: midway and is_due() or not second.running(), COMMAND_LIMIT_S)
        if not first.running():
            self.report(f'{first.verb} has not waited for {guest} during {second.verb}')
        slowness.set_buttons(True, guest)
        if migrates:
            limit_s = 0 if first.verb == 'stop' else judge.GIVE_WAY_LIMIT_S + 5
            outcome.held_up_s[guest] = slowness.time_off_during_copy(guest, outcome.before, limit_s)
            slowness.set_speed()
        finish(second)
        finish(first)

    def suspend(self, outcome, words, delay_s, other, trigger):
        """The other command is tried again when the first one's lease or record has expired."""
        first = Command(words)
        outcome.commands.append(first)
        until(lambda: (trigger or first.has_begun)() or not first.running(), COMMAND_LIMIT_S, 0.05)
        if until(lambda: not first.running(), delay_s, 0.05):
            finish(first)
            return
        first.process.send_signal(signal.SIGSTOP)
        try:
            free_at = time.time() + (ATTENDED_S if other[1:] == words else LEASE_S)
            while True:
                is_last = time.time() > free_at and not observe.is_busy()
                second = finish(Command(other, is_repeat=other[1:] == words))
                if second.code not in judge.REFUSED or is_last:
                    break
                time.sleep(max(0, free_at - time.time()))
                self.expect(until(lambda: not observe.is_busy(), REST_LIMIT_S), 'a job hangs')
            outcome.commands.append(second)
            until(lambda: not observe.is_busy(), REST_LIMIT_S, 0.5)
            outcome.at_wake = observe.guests_and_daemons()
        finally:
            first.process.send_signal(signal.SIGCONT)
        finish(first)
        until(lambda: not observe.is_busy(), REST_LIMIT_S, 0.5)
        outcome.after_wake = observe.guests_and_daemons()
        if second.verb == 'shutdown':
            outcome.commands.append(finish(Command(['startup'])))
            outcome.returned = set(observe.qemus())
            outcome.commands.append(finish(Command(words, is_repeat=True)))

    def command(self, outcome, step, trigger):
        epoch = observe.stored_cib().get('epoch')
        first = Command(step.words)
        outcome.commands.append(first)
        if step.meanwhile:
            begun = trigger or (lambda: observe.stored_cib().get('epoch') != epoch)
            until(lambda: begun() or not first.running(), COMMAND_LIMIT_S, 0.05)
            outcome.disturbed = True
            match step.meanwhile:
                case ['kill']:
                    first.process.kill()
                    self.killed_at = time.time()
                case ['fail', kind, target]:
                    self.fail(outcome, kind, target)
                    # Without Corosync, a destination can still take a VM.
                    if kind in ('power', 'cut'):
                        outcome.at_home = slowness.still_at_home(outcome.before)
                case ['cancel']:
                    first.process.send_signal(signal.SIGINT)
                case ['abort' | 'crash' as how]:
                    slowness.break_migration(outcome.before, how)
                case ['hang', *cancel]:
                    if migration := slowness.copying(outcome.before):
                        guest, pid = migration
                        self.fail(outcome, 'hang', {one: node for node, one in observe.qemus()[guest]}[pid])
                    if cancel:
                        first.process.send_signal(signal.SIGINT)
                case words:
                    outcome.commands.append(Command(words))
        for command in outcome.commands:
            finish(command)

    def follow_disks(self, words, confirmed):
        """A restored disk must have every write that was confirmed before its backup began."""
        match words:
            case ['backup', option]:
                vm = option.removeprefix('--vm=')
                self.backups[vm] = self.state.boots[vm], confirmed[vm]
            case ['restore', vm]:
                self.guests.confirmed[vm] = self.backups[vm][1]
            case ['snapshot', vm]:
                self.snapshots[vm] = self.state.boots[vm], confirmed[vm]
            case ['snapshot', vm, '--revert']:
                self.guests.confirmed[vm] = self.snapshots[vm][1]
            case ['snapshot', vm, '--delete']:
                self.snapshots.pop(vm, None)
            case ['remove', vm, '--disks']:
                self.guests.confirmed.pop(vm, None)

    def ask_why(self, cause, repaired):
        def recent(incident):
            times = [incident['began'], *(line['time'] for line in incident['evidence'])]
            if incident['count'] > 1:  # the evidence is that of the first time
                times.append(incident.get('ended') or incident['time'])
            return datetime.fromisoformat(max(times)).timestamp() >= cause.struck_at - 1

        command = Command(['why', '--since=1h']).finish(COMMAND_LIMIT_S)
        self.expect(command.code in (0, judge.NO_ANSWER), f'why exits with {command.code}: {command.errors()}')
        incidents = list(filter(recent, command.events('incident')))
        # A VM that dies while it is being stopped or moved need not fail for the cluster.
        alone = cause.failure not in self.overlapped and not (cause.failure[0] == 'qemu' and cause.disturbed)
        self.report(*judge.why(incidents, cause, repaired, alone))

    def take(self, text, trigger=None):
        """Takes and judges one step, and returns its Outcome. `trigger` says when its second part is due."""
        step, outcome, began = Step.parse(text), judge.Outcome(self.state), time.time()
        self.steps.append(text)
        say(f'{len(self.steps)}: {text}')
        repaired = None
        if step.words[0] == 'second':
            self.await_lease()
        with self.watching(outcome):
            match step.words:
                case ['fail', kind, target]:
                    self.fail(outcome, kind, target)
                case ['repair', kind, target]:
                    outcome.repair, repaired = (kind, target), self.in_place.pop((kind, target), None)
                    failures.KINDS[kind](target, False)
                    if kind == 'cut' and ('heartbeat', target) in self.in_place:
                        failures.heartbeat(target, True)
                    if kind in FATAL:
                        self.expect(await_boot(target), f'{target} does not boot')
                case _:
                    confirmed = dict(self.guests.confirmed)
                    self.slow_command(outcome, step, trigger)
                    for command in outcome.commands:
                        if command.code == 0 or command.is_repeat:
                            self.follow_disks(command.words, confirmed)
            if outcome.failure[0] in FATAL:
                self.await_fencing(outcome)
            state = self.await_rest()
        self.state = outcome.after = self.look(state)
        self.report(*judge.step(outcome))
        for cause in self.in_place.values():
            cause.later |= {(vm, node) for vm, node in state.vms.items() if node}
        status = self.status()
        self.report(*judge.status_at_rest(status, state))
        if outcome.failure[0]:
            self.ask_why(outcome, outcome.failure[0] in failures.PASSING)
        if repaired:
            self.ask_why(repaired, True)
        places = ' '.join(f'{guest}@{"+".join(state.hosts(guest))}#{state.boots.get(guest, "?")}'
                          for guest in sorted(state.qemus))
        endings = ''.join(f'; exit {command.code} {command.errors() if command.code else ""}'
                          for command in outcome.commands)
        endings += ''.join(f'; {guest} off {seconds} s' for guest, seconds in outcome.off_s.items())
        say(f'  {time.time() - began:.0f} s; {places}; status {status["verdict"]}{endings}')
        if self.violations and not self.keep_going:
            raise Violation
        return outcome

    def heal(self):
        """Takes the steps that make the cluster healthy again."""
        for kind, target in sorted(self.state.failures):
            self.take(f'repair {kind} {target}')
        if self.state.halted:
            self.take('startup')
        for node in sorted(self.state.drained):
            self.take(f'resume {node}')
        for vm in sorted(self.state.stopped):
            self.take(f'start {vm}')
        for vm in sorted(self.snapshots):
            self.take(f'snapshot {vm} --delete')
