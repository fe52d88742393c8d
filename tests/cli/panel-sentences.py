"""panel-sentences.py CHECK.json SHOTS: prints each claim of a panel that the check does not support."""
import json
import re
import sys

CHAPTERS = 'machines domain hypervisors target initiator luns service validation cluster vm ha'.split()
NAMES = r'(?<!Each )(?<![-\w])([-\w]+(?:, [-\w]+)*(?: and [-\w]+)?)'
# A sentence, the steps that it stands for, and what it names.
CLAIMS = [
    (NAMES + r' (?:has its|have their) IP addresses', 'machines/address', 'node'),
    (NAMES + r' (?:is a domain member|are domain members)', 'domain/join domain/member', 'node'),
    (NAMES + r' (?:is|are) ready for VMs', 'hypervisors/switch', 'node'),
    (NAMES + r' exports? (?:its|their) LUNs to the nodes only', 'target/access', 'node'),
    (r'has found the LUNs? ([^.]+)', 'target/probe', 'lun'),
    (r'Every node sees the LUNs? ([^.]+)', 'initiator/connect initiator/attach initiator/found', 'lun'),
    (NAMES + r' (?:has|have) passed the restart test', 'initiator/reboot', 'node'),
    (r'The LUNs? ([^.]+) (?:is|are) formatted', 'luns/format luns/quorum', 'lun'),
    (NAMES + r' (?:has|have) read the test file', 'luns/readback', 'node'),
    (NAMES + r' (?:has|have) the cluster service', 'service/install', 'node'),
    (NAMES + r' form the cluster', 'cluster/create cluster/found', 'node'),
    (NAMES + r' (?:has its disk|have their disks) on shared storage', 'vm/disk', 'vm'),
    (r'The cluster manages (?:the VMs )?' + NAMES, 'ha/role ha/found', 'vm'),
    (NAMES + r' (?:is|are) running\.', 'ha/start ha/found', 'vm'),
]


def read_check(path):
    events = [json.loads(line) for line in open(path, encoding='utf-8') if line.startswith('{')]
    tasks = {e['task']: e for e in events if e['event'] == 'task'}
    warnings = {(e['step'].split('/')[0], e['text']) for e in events if e['event'] == 'warn' and 'step' in e}
    return list(tasks.values()), warnings


def read_panels(path):
    """For each shot: the state in its frame, its mark in the rail, and its text on one line."""
    for number, shot in enumerate(open(path, encoding='utf-8').read().split('-- 200x60\n')[1:], 1):
        lines = shot.splitlines()
        column = lines[1].index('┬')
        state = re.search(r'(?:─ ([^─]*) )?─┐$', lines[1])[1] or ''
        mark = re.search(rf'^│ (\S*) +{number} \w', shot, re.M)[1]
        yield state, mark, ' '.join(' '.join(line[column + 1:-1] for line in lines[2:57]).split())


def claims_judge(text, tasks):
    for pattern, steps, subject in CLAIMS:
        said = re.search(pattern, text)
        own = [t for t in tasks if t['step'] in steps.split()]
        if said and (set(re.split(', | and ', said[1])) != {t[subject] for t in own} or
                     any(t['state'] != 'ok' for t in own)):
            yield f'nothing supports "{said[0]}"'


def panel_judge(chapter, state, mark, text, tasks, warnings):
    own = [t for t in tasks if t['step'].startswith(chapter + '/')]
    done = bool(own) and all(t['state'] in ('ok', 'skipped') for t in own)
    if chapter in ('vm', 'ha') and not any('vm' in t for t in tasks):
        done = False
        if 'No VM yet' not in text:
            yield 'it does not say that there is no VM'
    if state.startswith('ok') != done or mark.startswith('ok') != done:
        yield f'its state is "{state}" and its mark "{mark}"'
    if mark.endswith('*') != bool(warnings):
        yield f'its mark is "{mark}" with {len(warnings)} warnings'
    yield from (f'it hides the warning "{w}"' for w in warnings if w[1:60] not in text)
    yield from claims_judge(text, tasks)
    if any(t['step'] == 'target/checklist' for t in own) and 'yourself' not in text:
        yield "it does not leave the NAS's access list to the user"
    if chapter == 'validation' and (counts := re.search(r'(\d+) tests? passed.*(none|\d+) failed', text)):
        failed = {t['step'] for t in own if t['state'] in ('failed', 'unknown')}
        if counts[2] != str(len(failed) or 'none'):
            yield f'it says "{counts[0]}", but {len(failed)} failed'


def main():
    tasks, warnings = read_check(sys.argv[1])
    panels = list(read_panels(sys.argv[2]))
    if len(panels) != len(CHAPTERS) or not tasks:
        print(f'{len(panels)} panels and {len(tasks)} tasks')
    for chapter, (state, mark, text) in zip(CHAPTERS, panels):
        for problem in panel_judge(chapter, state, mark, text, tasks, [w for c, w in warnings if c == chapter]):
            print(f'{chapter}: {problem}')
    said = sum(bool(re.search(claim[0], text)) for claim in CLAIMS for _, _, text in panels)
    if all(t['state'] in ('ok', 'skipped') for t in tasks) and said < 4:
        print(f'a built cluster gets only {said} of the known sentences')


main()
