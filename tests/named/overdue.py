#!/usr/bin/env python3
"""Runs the named cases that are most overdue, and records each result at once (docs/dev/tests.md)."""
import argparse
import fnmatch
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import catalogue
import claims
import results
from catalogue import TOP

SKIPPED = 77
LIMIT_S = 4 * 3600
# What a case is expected to take until it has passed once.
USUAL_S = {'lab': 1800, 'bed': 420, 'model': 300, 'host': 300}
LOGS = Path(os.environ.get('XDG_CACHE_HOME') or Path.home() / '.cache', 'bascule/named')


def tested_commit():
    """The last commit of anything but the results and the manual. A "+" stands for uncommitted changes."""
    def git(*words):
        paths = ['.', ':!tests/named/results.tsv', ':!*.md']
        return subprocess.check_output(['git', *words, '--', *paths], cwd=TOP, text=True).strip()

    return git('log', '-1', '--format=%H')[:8] + ('+' if git('status', '--porcelain') else '')


def expected_s(name, row):
    return int(row.seconds) if row.result == 'passed' else USUAL_S[name.split('/')[0]]


def due(rows, patterns, commit):
    """The failed cases, then those without a result, then the oldest. One that has run on this commit is due only
    if it is given by its full name."""
    def urgency(name):
        row = rows[name]
        return ['failed', 'unknown', 'passed'].index(row.result), row.date, expected_s(name, row)

    chosen = {name for pattern in patterns for name in fnmatch.filter(rows, pattern)}
    return sorted(sorted(name for name in chosen if rows[name].commit != commit or name in patterns), key=urgency)


def unproven(names, rows, commit):
    """Those that have not passed on this commit. Uncommitted changes prove nothing."""
    return [name for name in names if commit.endswith('+') or rows[name][:2] != ('passed', commit)]


def start_case(command, log, scratch):
    environment = {'BASCULE_TEST_CACHE': scratch, **os.environ, 'BASCULE_TEST_LAB': '1'}
    log.parent.mkdir(parents=True, exist_ok=True)
    with log.open('w') as output:
        return subprocess.Popen([TOP / 'tests/support/supervise.sh', str(LIMIT_S), 'sh', '-c', command], cwd=TOP,
                                env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)


def fit_together(names, jobs):
    """A lab needs the machine to itself, and so do the cases on the host."""
    return len(names) == 1 or len(names) <= jobs and all(name.startswith(('bed/', 'model/')) for name in names)


def run_due(commands, patterns, seconds, commit, file=results.FILE, logs=LOGS, jobs=1):
    """Starts each due case that is expected to end in time. Returns the names by outcome."""
    end = time.monotonic() + seconds
    rows = results.update(commands, {}, file)
    outcomes = {'passed': [], 'failed': [], 'skipped': [], 'waiting': []}
    running = {}

    def record_next():
        os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOWAIT)
        name = next(name for name, (process, _) in running.items() if process.poll() is not None)
        process, began = running.pop(name)
        result = {0: 'passed', SKIPPED: 'skipped'}.get(process.returncode, 'failed')
        took = str(round(time.monotonic() - began))
        if result != 'skipped':
            names = [name, *catalogue.included(name)] if result == 'passed' else [name]
            row = results.Row(result, commit, time.strftime('%F'), took)
            results.update(commands, dict.fromkeys(names, row), file)
        outcomes[result].append(name)
        print(f'{name}: {result} after {took} s' + ('' if result == 'passed' else f'; see {logs / name}.log'),
              flush=True)

    with tempfile.TemporaryDirectory(prefix='bascule-named.') as scratch:
        os.chmod(scratch, 0o755)  # the model's accounts run programs from there
        try:
            for name in due(rows, patterns, commit):
                while not fit_together([name, *running], jobs):
                    record_next()
                if time.monotonic() + expected_s(name, rows[name]) > end:
                    outcomes['waiting'].append(name)
                else:
                    print(f'{name}: started', flush=True)
                    running[name] = start_case(commands[name], logs / f'{name}.log', scratch), time.monotonic()
            while running:
                record_next()
        finally:
            for process, _ in running.values():
                process.terminate()
                process.wait()
    return outcomes


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('minutes', type=int, help='0 only adds and removes rows of the table')
    parser.add_argument('case', nargs='*', default=['*'], help="such as bed/drain or 'model/*'")
    parser.add_argument('--jobs', type=int, default=1, help='how many cases of the bed and the model run at once')
    parser.add_argument('--release', action='store_true', help='the cases that a release needs, and has not passed')
    options = parser.parse_args()
    commands, commit = catalogue.commands(), tested_commit()
    if options.release:
        options.case = unproven(catalogue.RELEASE, results.update(commands, {}), commit)
    for pattern in options.case:
        if not fnmatch.filter(commands, pattern):
            parser.error(f"no case matches '{pattern}'; tests/named/results.tsv lists them")
    for number in signal.SIGINT, signal.SIGTERM:
        signal.signal(number, lambda *_: sys.exit('interrupted; the same command continues'))
    outcomes = run_due(commands, options.case, options.minutes * 60, commit, jobs=options.jobs)
    for sentence in claims.contradictions(claims.PAGE.read_text(), claims.EVIDENCE, results.read()):
        print(f'docs/limits.md: {sentence}')
    if outcomes['waiting']:
        print(f'Still due, but not expected to end within {options.minutes} min: {len(outcomes["waiting"])}')
    print(', '.join(f'{len(outcomes[word])} {word}' for word in ('passed', 'failed', 'skipped')))
    if options.release and (missing := unproven(catalogue.RELEASE, results.read(), commit)):
        return f'No release: these have not passed on {commit}: {" ".join(missing)}'
    return bool(outcomes['failed'])


if __name__ == '__main__':
    sys.exit(main())
