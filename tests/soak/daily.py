#!/usr/bin/env python3
"""Times everyday operations in turns with the native tools, on a bed. Exits with 1 if one misses its target."""
import argparse
import json
import os
import signal
import statistics
import sys
from pathlib import Path

import bed
import dailybed
from dailyrows import OVERHEAD, ROWS

EARLIER_OVERHEADS = bed.LIVE / 'overheads.json'


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--row', action='append', choices=ROWS, help='default: all but "options"')
    parser.add_argument('--rounds', type=int, choices=range(1, 100), metavar='N', default=7)
    parser.add_argument('--saved', metavar='FILE', help='boot from this file; if it is missing, save the new bed there')
    parser.add_argument('--running', action='store_true', help='use the bed of "bed.py up 2", and leave it running')
    parser.add_argument('--prepare', help=argparse.SUPPRESS)
    parser.add_argument('--earlier', action='store_true', help=argparse.SUPPRESS)
    options = parser.parse_args()
    options.row = options.row or [row for row in ROWS if row != 'options']
    return options


def measure(contenders, rounds):
    """The order changes with each round, and with it the direction in which each contender moves the VMs."""
    figures = {}
    for number in range(rounds):
        for name in reversed(contenders) if number % 2 else contenders:
            dailybed.rest()
            result = contenders[name]()
            for suffix, seconds in (result if isinstance(result, dict) else {'': result}).items():
                figures.setdefault(name + suffix, []).append(seconds)
    dailybed.rest()
    return figures


def overhead_s(figures):
    medians = {name: statistics.median(values) for name, values in figures.items()}
    return medians.pop('bascule') - min(medians.values())


def report(row, figures, target, earlier_s=None):
    """Returns False if the target is missed. `earlier_s` is the last release's overhead."""
    medians = {name: statistics.median(values) for name, values in figures.items()}
    for name, values in figures.items():
        print(f'{row:9} {name:29} {medians[name]:6.2f} s  ({min(values):.2f} to {max(values):.2f})')
    if not target:
        return True
    if target == OVERHEAD:
        seconds, limit_s = overhead_s(figures), earlier_s + abs(earlier_s) / 3
        print(f'{row:9} {"overhead":29} {seconds:6.2f} s  (last release {earlier_s:.2f}, target {limit_s:.2f}: '
              f'{"met" if seconds <= limit_s else "MISSED"})')
        return seconds <= limit_s
    ratio = medians.pop('bascule') / min(medians.values())
    print(f'{row:9} {"ratio":29} {ratio:6.2f}    (target {target}: {"met" if ratio <= target else "MISSED"})')
    return ratio <= target


def compared(rows):
    return [row for row in rows if ROWS[row][1] == OVERHEAD]


def measure_release(options):
    print('The last release:')
    overheads = {}
    for row in compared(options.row):
        with ROWS[row][0]() as contenders:
            figures = measure(contenders, options.rounds)
        report(row, figures, None)
        overheads[row] = overhead_s(figures)
    EARLIER_OVERHEADS.write_text(json.dumps(overheads))


def main_inside(options):
    if options.prepare:
        return dailybed.prepare(options.prepare)
    if options.earlier:
        return measure_release(options)
    earlier = json.loads(EARLIER_OVERHEADS.read_text()) if compared(options.row) else {}
    print(f'Medians and ranges of {options.rounds} rounds. Two nodes share {len(os.sched_getaffinity(0))} processors.')
    met = True
    for row in options.row:
        setup, target = ROWS[row]
        with setup() as contenders:
            met &= report(row, measure(contenders, options.rounds), target, earlier.get(row))
    return not met


def main(options):
    if reason := bed.obstacle():
        return reason
    for number in signal.SIGTERM, signal.SIGHUP:
        signal.signal(number, lambda *_: sys.exit(1))
    cluster = bed.Bed(None if options.running else f'daily-{os.getpid()}')
    saved = options.saved if options.saved and os.path.exists(options.saved) else None
    program = sys.executable, '-u', Path(__file__).resolve()
    products = [(bed.SOURCE, bed.BINARY, [])]
    if compared(options.row):
        release = bed.last_release()
        products.insert(0, (release, release / 'bascule', ['--earlier']))
    try:
        if not options.running:
            cluster.up(2, saved)
        for source, binary, words in products:
            cluster.install_product(source, binary)
            if cluster.run(*program, f'--prepare={cluster.folder}/share'):
                return 1
            if options.saved and not os.path.exists(options.saved):
                cluster.save(options.saved)
            if cluster.run(*program, *sys.argv[1:], *words):
                return 1
        return 0
    finally:
        if not options.running:
            cluster.down()


if __name__ == '__main__':
    sys.exit((main_inside if 'BED_GROUP' in os.environ else main)(parse_options()))
