"""Plants one fault at a time in a good move, and checks that the judge objects. Needs no bed."""
import unittest
from dataclasses import replace
from types import SimpleNamespace

import judge
from observe import Snapshot

NODES = ['hv-1', 'hv-2', 'hv-3']
PROMISED = 'snapshot elm', 'clone elm twin', 'add twin', 'remove elm', 'apply memory:elm:1GiB', 'move elm'
KEEPS_OFF = 'a live migration would keep elm off'


def elm_on(node):
    return Snapshot(nodes=NODES, members=set(NODES), vms={'elm': node}, qemus={'elm': [(node, 7)]}, boots={'elm': 1})


def move(arrives='hv-2', code=0, preview='hv-2', **changes):
    events = [{'vm': 'elm', 'how': 'live', 'to': preview}] if preview else []
    command = SimpleNamespace(host='first', verb='move', words=['move', 'elm'], code=code, errors=str,
                              events=lambda _: events)
    return judge.step(judge.Outcome(elm_on('hv-1'), replace(elm_on(arrives), **changes), [command]))


def destination_dies(at_home):
    command = SimpleNamespace(verb='move', words=[], events=lambda _: [{'vm': 'elm', 'how': 'live', 'to': 'hv-2'}])
    return judge.guests(judge.Outcome(elm_on('hv-1'), replace(elm_on('hv-1'), boots={'elm': 2}), [command],
                                      failure=('power', 'hv-2'), at_home=at_home))


def status(failures=(), **changes):
    good = {'verdict': 'ok', 'troubles': [], 'nodes': [], 'vms': [{'name': 'elm', 'state': 'running', 'node': 'hv-1'}]}
    return judge.status_at_rest(good | changes, replace(elm_on('hv-1'), failures=set(failures)))


def why(count=1, **changes):
    good = {'cause': 'silent', 'node': 'hv-1', 'vms': [{'name': 'elm', 'down_ms': 9000, 'node': 'hv-2'}]}
    outcome = judge.Outcome(elm_on('hv-1'), elm_on('hv-2'), failure=('power', 'hv-1'))
    return judge.why([good | changes] * count, outcome, repaired=True, alone=True)


def ended(text, code, events=()):
    return SimpleNamespace(host='first', verb=text.split()[0], words=text.split(), code=code, errors=str,
                           events=lambda _: events)


def why_after_move(started_on, preview='hv-2'):
    incident = {'cause': 'silent', 'node': 'hv-1', 'vms': [{'name': 'elm', 'down_ms': 9000, 'node': started_on}]}
    command = ended('move elm', 1, [{'vm': 'elm', 'how': 'live', 'to': preview}])
    outcome = judge.Outcome(elm_on('hv-1'), replace(elm_on('hv-2'), migrated={'elm'}), [command], ('power', 'hv-1'))
    return judge.why([incident], outcome, repaired=True, alone=True)


def why_of_order(text, halted):
    outcome = judge.Outcome(replace(elm_on('hv-1'), halted=halted), elm_on('hv-2'), failure=('power', 'hv-1'))
    return judge.why([{'cause': 'order', 'text': text}], outcome, repaired=True, alone=True)


def refused(text, **changes):
    state = replace(elm_on('hv-1'), **changes)
    return judge.step(judge.Outcome(state, state, [ended(text, 7)]))


def restart(code=0, off_s=5, **changes):
    """Another node dies meanwhile."""
    return judge.step(judge.Outcome(elm_on('hv-1'), replace(elm_on('hv-1'), boots={'elm': 2}, **changes),
                                    [ended('restart elm', code)], ('power', 'hv-3'), disturbed=True,
                                    off_s={'elm': off_s}))


def repeat(text, code, **changes):
    return judge.step(judge.Outcome(elm_on('hv-1'), replace(elm_on('hv-1'), **changes),
                                    [ended(text, -9), ended(text, code)], disturbed=True, repeated=True))


def said(text, code=0, words=''):
    command = ended(text, code)
    command.text, command.errors = words, lambda: words
    return command


def midway(first, held_up_s=0, code=0, words=''):
    """elm hears its button while oak is to move."""
    before = replace(elm_on('hv-1'), backups={'elm': (1, 0)})
    before.vms['oak'], before.qemus['oak'], before.boots['oak'] = 'hv-1', [('hv-1', 8)], 1
    after = replace(before, boots={'elm': 2, 'oak': 1})
    commands = [said(first), said(f'move oak --to=hv-{2 if code else 1}', code, words)]
    return judge.step(judge.Outcome(before, after, commands, held_up_s={'elm': held_up_s}))


def suspended(*others, code=0, woken=None, returned=('elm',)):
    """A restore of elm sleeps during the others. `woken` has the processes that it then changes."""
    before = replace(elm_on('hv-1'), backups={'elm': (1, 0)})
    at_wake = {'elm': [7], 'oak': [8], 'Corosync on hv-1': []}
    return judge.step(judge.Outcome(
        before, replace(before, boots={'elm': 2}), [said('restore elm', code), *others],
        at_wake=at_wake, after_wake=at_wake | (woken or {}), returned=set(returned)))


def shutdown(code=0, words=''):
    return said('shutdown', code, words), said('startup'), said('restore elm')


class Judge(unittest.TestCase):
    def test_good(self):
        self.assertEqual([*move(), *status(), *why(), *destination_dies(set())], [])
        self.assertEqual([*move(starts={'elm': {('hv-2', 'of a running guest')}}, migrated={'elm'})], [])
        self.assertEqual([*why_after_move('hv-3'), *restart(), *repeat('restart elm', 0, boots={'elm': 2})], [])
        self.assertEqual([*repeat('snapshot elm', 7, files={'elm/snapshot'})], [])

    def test_good_pairs(self):
        self.assertEqual([*midway('restart elm', 10), *midway('restore elm', 0, 7, KEEPS_OFF)], [])
        self.assertEqual([*suspended(said('eject oak'), woken={'elm': [9]})], [])
        self.assertEqual([*suspended(said('restore elm'), code=7)], [])
        self.assertEqual([*suspended(*shutdown(), code=7)], [])
        self.assertEqual([*suspended(*shutdown(words='elm will stay off'), returned=[])], [])

    def test_refusals(self):
        for text in 'update', 'apply lun:elm:second', 'apply add:hv-4', 'move elm --to=hv-3', 'drain hv-3':
            self.assertEqual([*refused(text, failures={('power', 'hv-3')})], [])
        self.assertEqual([*refused('clone elm twin', failures={('ssh', 'hv-3')})], [])

    def test_planted(self):
        for violations, words in [
            (move(boots={'elm': 2}), 'restarted'),
            (move(starts={'elm': {('hv-2', 'a restore')}}), 'restarted'),
            (move(starts={'elm': {('hv-1', 'a restore')}}, migrated={'elm'}), 'restarted'),
            (move(saves={'elm': 1}, migrated={'elm'}), 'restarted'),
            (why_of_order('hv-1 was told to stop', halted=True), 'does not show the fencing'),
            (why_of_order('hv-1 was fenced', halted=False), 'should show one incident'),
            (why_after_move('hv-1'), 'started on hv-1'),
            (why_after_move('hv-3', preview='hv-3'), 'started on hv-3'),
            *((refused(text, failures={('power', 'hv-3')}), 'on a working cluster') for text in PROMISED),
            *((refused(text, drained={'hv-3'}), 'on a healthy cluster') for text in PROMISED),
            (midway('restart elm', 35), 'waited 35 s for its boot'),
            (midway('restart elm', 0, 7, KEEPS_OFF), 'on a healthy cluster'),
            (midway('restore elm', 0, 7, 'another reason'), 'on a healthy cluster'),
            (suspended(said('eject oak'), code=7), 'restore exits with 7'),
            (suspended(said('snapshot oak', 7)), 'snapshot exits with 7'),
            (suspended(said('eject oak'), woken={'oak': []}), 'started or stopped oak'),
            (suspended(said('restore elm'), woken={'elm': []}), 'started or stopped elm'),
            (suspended(said('restore elm', 7)), 'restore exits with 7'),
            (suspended(*shutdown(), woken={'Corosync on hv-1': [9]}), 'stopped Corosync'),
            (suspended(*shutdown(), returned=[]), 'did not name it'),
            (suspended(*shutdown(1)), 'shutdown exits with 1'),
            (restart(code=1), 'needed hv-3'),
            (restart(off_s=51), 'was off for 51 s'),
            (restart(stopped={'elm'}), 'left stopped'),
            (repeat('restart elm', 0), 'has not done its job'),
            (repeat('clone elm twin', 7), 'on a healthy cluster'),
            (repeat('start elm', 7), 'on a healthy cluster'),
            (move(boots={'elm': 2}, migrated={'elm'}), 'restarted'),
            (destination_dies({'elm'}), 'restarted'),
            (move(boots={}), 'does not answer'),
            (move(qemus={'elm': [('hv-1', 7), ('hv-2', 8)]}), 'should run once'),
            (move(arrives='hv-3'), 'the preview of elm'),
            (move(preview=None), 'no preview'),
            (move(arrives='hv-1'), 'has not done its job'),
            (move(arrives='hv-1', code=7), 'on a healthy cluster'),
            (move(code=None), 'hangs'),
            (move(constraints=['cli-prefer']), 'constraints are left'),
            (move(fenced=['hv-3']), 'hv-3 was fenced'),
            (move(drained={'hv-1'}), 'left drained'),
            (status([('libvirt', 'hv-2')]), 'OK in spite of'),
            (status([('pause', 'elm')]), 'it is paused'),
            (status([('stray', 'hv-2')]), 'does not mention'),
            (status(troubles=[{'id': 'link', 'level': 'warning'}]), 'false alarm'),
            (status(nodes=[{'name': 'hv-2', 'state': 'offline'}]), 'it is online'),
            (why(cause='unknown'), 'one incident'),
            (why(node='hv-3'), 'one incident'),
            (why(count=3), 'one incident'),
            (why(vms=[{'name': 'oak', 'down_ms': 1}]), 'did not hit'),
            (why(vms=[{'name': 'elm', 'down_ms': 1, 'node': 'hv-3'}]), 'started on hv-3'),
        ]:
            self.assertIn(words, '\n'.join(violations))


if __name__ == '__main__':
    unittest.main()
