#!/usr/bin/env python3
"""Builds a cluster of containers, and judges random steps, fixed cases or given steps on it (docs/dev/soak.md)."""
import argparse
import os
import random
import shlex
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path

import backups
import away  # noqa: F401 (it adds its cases)
import bed
import byhand  # noqa: F401 (it adds its cases)
import changes  # noqa: F401 (it adds its cases)
import differences  # noqa: F401 (it adds its cases)
import everyday  # noqa: F401 (it adds its cases)
import generator
import guests  # noqa: F401 (it adds its cases)
import interrupted  # noqa: F401 (it adds its cases)
import load  # noqa: F401 (it adds its cases)
import moves  # noqa: F401 (it adds its cases)
import networks  # noqa: F401 (it adds its cases)
import overlaps  # noqa: F401 (it adds its cases)
import program  # noqa: F401 (it adds its cases)
import rescues  # noqa: F401 (it adds its cases)
import restores  # noqa: F401 (it adds its cases)
import slow  # noqa: F401 (it adds its cases)
import snapshots  # noqa: F401 (it adds its cases)
import upkeep  # noqa: F401 (it adds its cases)
import waits  # noqa: F401 (it adds its cases)
from cases import CASES, QUICK
from machines import NODES
from runner import Runner, Violation, say

SKIPPED = 77
ON_ANY_NODES = 'incremental', 'incremental-refused'


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('step', nargs='*', help="such as 'drain hv-1' or 'move elm + fail power hv-3'")
    parser.add_argument('--case', action='append', default=[], choices=[*CASES, 'quick'])
    parser.add_argument('--seed', type=int, default=random.randrange(100000))
    parser.add_argument('--steps', type=int, default=100, help='how many random steps (default: 100)')
    parser.add_argument('--nodes', type=int, choices=(2, 3, 4), default=3)
    parser.add_argument('--keep-going', action='store_true', help='go on after a violation, if possible')
    parser.add_argument('--running', action='store_true', help='use the running bed of bed.py, and leave it running')
    parser.add_argument('--saved', metavar='FILE', help='boot from this file; if it is missing, save the new bed there')
    parser.add_argument('--settle', action='store_true', help=argparse.SUPPRESS)
    return parser.parse_args()


def take_steps(run, options):
    if not options.case and backups.use_on_demand(run):
        # Until the whole file is applied, [backup] is an edit that needs every node.
        backups.command(run, 'apply')
    for step in options.step:
        run.take(step)
    for name in [name for given in options.case for name in (QUICK if given == 'quick' else [given])]:
        say(f'case {name}')
        run.expect(run.state.nodes == NODES[:3] or name in ON_ANY_NODES,
                   'this case needs the nodes hv-1 to hv-3')
        run.heal()
        CASES[name](run)
        run.heal()
    if not options.step and not options.case:
        say(f'seed {options.seed}, {len(run.state.nodes)} nodes')
        choices = random.Random(options.seed)
        for _ in range(options.steps):
            run.take(str(generator.choose(choices, run.state)))
        run.heal()


def main_inside(options):
    run = Runner(options.keep_going)
    if options.settle:
        return 0
    try:
        take_steps(run, options)
    except Violation:
        pass
    print(f'{len(run.steps)} steps judged, {len(run.violations)} violations')
    for number, sentence in run.violations:
        print(f'step {number}: {sentence}')
    if run.violations:
        seed = '' if options.step or options.case else f' of seed {options.seed}'
        print(f'To repeat the steps{seed}: tests/soak/soak.py --nodes={options.nodes} {shlex.join(run.steps)}')
    return bool(run.violations)


def keep_evidence(cluster):
    folder = bed.CACHE / f'soak/failed/{cluster.name}-{time.strftime("%Y%m%d-%H%M%S")}'
    folder.mkdir(parents=True)
    live = cluster.live()
    for file in live / 'transcript', live / 'build.log', live / 'first/bed.ini':
        if file.exists():
            shutil.copy(file, folder)
    for node in NODES:
        for part in 'lib/pacemaker/pengine', 'log/pacemaker', 'log/journal', 'log/libvirt/qemu':
            if (source := live / node / 'upper/var' / part).exists():
                shutil.copytree(source, folder / node / source.name)
    print(f"The scheduler's inputs, the nodes' logs and bascule's output are in {folder}")


def build(cluster, nodes, release=None, file=None):
    """Saved disks get the current node program by the same apply."""
    saved = file if file and os.path.exists(file) else None
    say(f'booting {saved}' if saved else f'building a cluster of {nodes} nodes')
    cluster.up(nodes, saved)
    if saved and cluster.run(sys.executable, Path(__file__).resolve(), '--settle'):
        return False
    if release:
        (cluster.live() / 'data').rename(cluster.live() / 'next')
        cluster.install_product(release, release / 'bascule')
    with open(cluster.live() / 'build.log', 'w+') as log:
        code = cluster.run(bed.LIVE / 'data/bascule', 'apply', 'bed.ini', '--yes',
                           stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        if code:
            log.seek(0)
            print(*log.readlines()[-40:], f'apply exits with {code}', sep='')
    if file and not saved and not code:
        cluster.save(file)
    return code == 0


def main(options):
    if reason := bed.obstacle():
        print(reason, file=sys.stderr)
        return SKIPPED
    for number in signal.SIGTERM, signal.SIGHUP:
        signal.signal(number, lambda *_: sys.exit(1))
    cluster = bed.Bed(None if options.running else f'soak-{os.getpid()}')
    try:
        if options.running:
            cluster.install_product()
        release = not options.running and options.case[:1] == ['upgrade'] and bed.last_release()
        if options.running or build(cluster, options.nodes, release, options.saved):
            if cluster.run(sys.executable, Path(__file__).resolve(), *sys.argv[1:]) == 0:
                return 0
        keep_evidence(cluster)
        return 1
    finally:
        if not options.running:
            cluster.down()


if __name__ == '__main__':
    sys.exit((main_inside if 'BED_GROUP' in os.environ else main)(parse_options()))
