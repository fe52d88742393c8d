"""Runs on a node for changes.py: a backup of ash up to its stamps, and then `nbdcopy`.

usage: stampsnode.py backup N    prints stamps and digests, or dies before monitor command N
       stampsnode.py adopt       the control: an empty bitmap seems to continue this node's table
"""
import hashlib
import itertools
import json
import os
import signal
import subprocess
import sys
from pathlib import Path

sys.pycache_prefix = '/run/pycache'
sys.path.insert(0, '/usr/local/lib/bascule/current/python')
import node  # noqa: E402
import overlay  # noqa: E402
import stamps  # noqa: E402
import take  # noqa: E402
from pieces import PIECE_BYTES  # noqa: E402


def clean(job):
    assert take.release('ash', 60)
    node.remove(job.folder / take.SCRATCH)


def backup(last):
    def mortal(*arguments):
        if next(calls) == last:
            os.kill(os.getpid(), signal.SIGKILL)
        return monitor(*arguments)

    monitor, calls = stamps.monitor, itertools.count()
    stamps.monitor = mortal
    stamps.due_again = lambda *_: []  # reading again would hide a lost change
    disk = overlay.disk_under(Path(stamps.drive_of(status, 'vda')[1]))
    job = node.Job('ash', disk.parent, 'stamps')
    (node.RUN / job.token).mkdir(parents=True, exist_ok=True)
    clean(job)
    disks = take.disks_of(status.findall('domain')[0], job.folder)[:1]
    take.prepare_scratch(job, status)
    trackers = take.track(job, status, disks)
    take.choose_instant(job, status, disks, trackers)
    data = subprocess.check_output(['nbdcopy', disks[0].source, '-'])
    clean(job)
    digests = [hashlib.md5(data[at:at + PIECE_BYTES]).hexdigest()
               for at in range(0, len(data), PIECE_BYTES)]
    table = stamps.Table.load(trackers[0].path)
    print(json.dumps({'stamps': list(table.stamps), 'digests': digests,
                      'reason': trackers[0].reason, 'renewed': trackers[0].renewed}))


node.prepare_process()
status = node.live_status('ash')
match sys.argv[1:]:
    case ['backup', last]:
        backup(int(last))
    case ['adopt']:
        tracker = stamps.Tracker('ash', 'disk.img', 'vda')
        tracker.start(status)
        bitmap = stamps.Table.load(tracker.path).bitmap
        stamps.monitor('ash', 'block-dirty-bitmap-add', tracker.addition(bitmap))
