"""The record of changed pieces, under a guest that writes. The bed has no FUSE, so no piece is
stored.

restic skips a piece that has the same stamp in any earlier backup. So a backup equals the `nbdcopy`
of its export if no stamp of a piece ever stands for two contents.
"""
import json
import random
import shlex
import shutil
from pathlib import Path

import backups
import clusterfile
from admin import FILE
from backups import SHARED, command
from cases import case
from machines import on, until
from runner import say

PIECE_BYTES = 4 << 20
MONITOR_COMMANDS = 7
STEPS = {'write': 137, 'backup': 38, 'killed': 14, 'migrate': 3, 'fail_migration': 2, 'save': 1,
         'snapshot': 4, 'move': 1}


class Changes:
    def __init__(self, run, seed):
        self.run, self.choices = run, random.Random(seed)
        self.contents = {}  # by piece and stamp
        self.writes = []
        self.partial = self.kills = 0
        self.has_snapshot = False
        self.may_be_full = True

    def send_writes(self):
        """One virsh sends them all, which saves most of their time."""
        device = '/machine/peripheral/virtio-disk0/virtio-backend'
        calls = [f"""qemu-monitor-command ash --hmp 'qemu-io -d {device} "{write}"'"""
                 for write in self.writes]
        if calls:
            said = on(self.run.state.vms['ash'], f'virsh {shlex.quote(";".join(calls))} 2>&1')
            self.run.expect(not said.strip(), f'QEMU says: {said}')
        self.writes = []

    def on_node(self, words, check=True):
        self.send_writes()
        return on(self.run.state.vms['ash'], f'python3 /bed/packages/stampsnode.py {words}', check)

    def stale_pieces(self, last=-1):
        """Takes a backup. Returns the pieces that restic would wrongly skip, or None if it was
        killed."""
        self.run.expect(until(lambda: self.run.guests.ask('ash'), 90), 'ash does not answer')
        if not (said := self.on_node(f'backup {last}', check=last < 0)):
            return None
        taken = json.loads(said)
        self.run.expect(self.may_be_full or not taken['reason'],
                        f'a needless full read: {taken["reason"]}')
        self.may_be_full = False
        self.partial += 0 < taken['renewed'] < len(taken['stamps'])
        return [index
                for index, (stamp, digest) in enumerate(zip(taken['stamps'], taken['digests']))
                if self.contents.setdefault((index, stamp), digest) != digest]

    def backup(self):
        stale = self.stale_pieces()
        self.run.expect(not stale, f'the pieces {stale} have changed, but not their stamps')

    def killed(self):
        stale = self.stale_pieces(self.kills % MONITOR_COMMANDS)
        self.run.expect(not stale, f'the pieces {stale} have changed, but not their stamps')
        self.kills += 1
        on(self.run.state.vms['ash'], 'bascule-backup release ash', check=True)

    def write(self):
        """The guest itself uses only the first piece."""
        verb = self.choices.choice([f'write -P {self.choices.randrange(1, 256)}'] * 4 + ['write -z',
                                                                                         'discard'])
        offset = self.choices.choice([1, 1.5, 2 - 1 / 64, 2.5, 3.5]) * PIECE_BYTES
        self.writes.append(f'{verb} {int(offset)} 128k')

    def does(self, *texts):
        self.send_writes()
        for text in texts:
            command(self.run, text)
        self.run.state = self.run.look()
        self.may_be_full = True

    def migrate(self):
        self.does('move ash')

    def fail_migration(self):
        self.send_writes()
        before = self.run.state.qemus['ash']
        self.run.take('move ash + slow abort')
        self.may_be_full |= self.run.state.qemus['ash'] != before

    def save(self):
        self.does('stop ash', 'start ash')

    def snapshot(self):
        self.does('snapshot ash' + ' --delete' * self.has_snapshot)
        self.has_snapshot = not self.has_snapshot

    def move(self):
        if self.has_snapshot:
            self.snapshot()
        with clusterfile.edit(FILE) as sections:
            sections['lun second'] = {'target': 'nas', 'number': 2, 'size': '4 GiB'}
            other = 'second' if sections['vm ash']['lun'] == 'vm' else 'vm'
        self.does(f'apply lun:ash:{other}')

    def control(self):
        """The table is kept although the VM has been on another node."""
        self.backup()
        home = self.run.state.vms['ash']
        self.migrate()
        self.writes.append(f'write -P {self.choices.randrange(1, 256)} {3 * PIECE_BYTES} 4k')
        self.does(f'move ash --to={home}')
        self.on_node('adopt')
        self.run.expect(3 in self.stale_pieces(), 'the control has not failed')
        on(home, 'rm -r /run/bascule-backup/stamps', check=True)
        self.may_be_full = True


@case
def incremental(run, seed=1):
    shutil.copy(Path(__file__).with_name('stampsnode.py'), SHARED)
    changes, steps = Changes(run, seed), [name for name, count in STEPS.items()
                                          for _ in range(count)]
    changes.choices.shuffle(steps)
    changes.control()
    say('the control has failed, as it must')
    for number, name in enumerate(steps, 1):
        say(f'{number} of {len(steps)}: {name}')
        getattr(changes, name)()
    changes.backup()
    say(f'{changes.partial} backups have renewed only some stamps')
    run.expect(changes.partial > len(steps) / 10, 'too few backups have renewed only some stamps')
    if changes.has_snapshot:
        changes.snapshot()


@case
def incremental_refused(run):
    backups.use_on_demand(run)
    backups.apply(run, 1, 'need FUSE', repository=backups.FOLDER, incremental='yes')
    for node in run.state.nodes:
        run.expect('incremental = yes' not in on(node, 'cat /etc/bascule/backup/settings'),
                   f'{node} has the setting')
    backups.apply(run, repository=backups.FOLDER)
