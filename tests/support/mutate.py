"""Switches off random conditions, one at a time, and reports which of them the quick tests notice.

Run it with `make mutate`. It works on a copy of the built tree. The exit code is 1 if a condition was missed.
"""
import argparse
import random
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

# Sources, and a pattern that the name or the text of their tests contains. The first match counts.
AREAS = {
    'engine/action/*.c': r'unit/action/|simcluster\.sh|cockpit\.test',
    'engine/incident/*.c': r'engine/incident/|support/why\.sh',
    'engine/status/*.c': r'unit/(status|action)/|simcluster\.sh|(status|monitor|cockpit)[-\w]*\.test',
    'steps/lib/cibwrite.sh': r'support/pacemaker\.sh',
    'steps/lib/scheduler.sh': r'support/pacemaker\.sh',
}
C_PROSE = r'''/\*[\s\S]*?\*/|"(\\.|[^"\\\n])*"|'(\\.|[^'\\\n])\''''
SHELL_PROSE = r'(?m)^\s*#.*'
SHELL_SWITCHES = {
    r'\[ ((?! \]).)* \](?= \|\|)': 'true',
    r'\[ ((?! \]).)* \](?= &&|; then)': 'false',
    r'(?<!\]) \|\|\s+(gate_untried [^|]*\|\| )?return\b( \d)?': ' || true',
}


class Mutation(NamedTuple):
    file: Path
    line: int
    start: int
    end: int
    new: str


def if_conditions(code):
    """Yields the start and the end of the condition of each `if (…)`, in C or awk."""
    for match in re.finditer(r'(?<![#\w])if \(', code):
        depth = 1
        for end in range(match.end(), len(code)):
            depth += {'(': 1, ')': -1}.get(code[end], 0)
            if depth == 0:
                yield match.end(), end
                break


def mutations_of(file):
    text = file.read_text()
    code = re.sub(C_PROSE if file.suffix == '.c' else SHELL_PROSE, lambda match: ' ' * len(match[0]), text)
    # The condition is still evaluated, since it may have side effects.
    edits = [(start, end, f'({text[start:end]}) && 0') for start, end in if_conditions(code)]
    if file.suffix == '.sh':
        for pattern, new in SHELL_SWITCHES.items():
            edits += [(*match.span(), new) for match in re.finditer(pattern, code)]
    return [Mutation(file, text.count('\n', 0, edit[0]) + 1, *edit) for edit in edits]


class Copy:
    """A copy of the built tree, in which sources are changed and tests are run."""

    def __init__(self, folder, tests):
        shutil.copytree('.', folder, symlinks=True, ignore=shutil.ignore_patterns('.git', 'build-dotnet', '*.log'))
        self.folder = folder
        self.texts = {test: Path(test if test.endswith('.test') else test + '.c').read_text() for test in tests}
        self.seconds = {}  # of each test on the unchanged sources; None if it does not pass there

    def make(self, *words):
        command = ['make', '-j2', f'abs_top_srcdir={self.folder}', f'abs_top_builddir={self.folder}', *words]
        return subprocess.run(command, cwd=self.folder, stdin=subprocess.DEVNULL, capture_output=True).returncode == 0

    def passes(self, test, limit_s):
        log = self.folder / Path(test).with_suffix('.log')
        log.unlink(missing_ok=True)
        if not self.make(log.relative_to(self.folder), f'AM_LOG_FLAGS={limit_s}', f'AM_TEST_LOG_FLAGS={limit_s}'):
            sys.exit(f'mutate: {test} cannot be built; run make check')
        return ':test-result: PASS' in log.with_suffix('.trs').read_text()

    def measure(self, test):
        if not self.make('test-tools', test):
            sys.exit('mutate: the unchanged tree cannot be built; run make check')
        began = time.monotonic()
        self.seconds[test] = time.monotonic() - began if self.passes(test, 900) else None
        if self.seconds[test] is None:
            print(f'not used, since it does not pass on the unchanged sources: {test}')

    def tests_of(self, file):
        """The tests of this source that pass on the unchanged tree, the quickest first."""
        pattern = next(pattern for sources, pattern in AREAS.items() if file.match(sources))
        tests = [test for test, text in self.texts.items() if re.search(pattern, f'{test}\n{text}')]
        for test in tests:
            if test not in self.seconds:
                self.measure(test)
        return sorted(filter(self.seconds.get, tests), key=self.seconds.get)

    def judge(self, mutation):
        """Returns caught, missed or invalid, and a detail."""
        tests = self.tests_of(mutation.file)
        file = self.folder / mutation.file
        text = file.read_text()
        condition = ' '.join(text[mutation.start:mutation.end].split())
        file.write_text(text[:mutation.start] + mutation.new + text[mutation.end:])
        try:
            if not self.make('test-tools'):
                return 'invalid', f'{condition}  (does not compile)'
            for test in tests:
                if not self.passes(test, 60 + int(10 * self.seconds[test])):
                    return 'caught', f'{condition}  (by {test})'
            return 'missed', f'{condition}  ({len(tests)} tests passed)'
        finally:
            file.write_text(text)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--seed', type=int, default=1)
    parser.add_argument('--count', type=int, default=30)
    parser.add_argument('--at', action='append', metavar='FILE[:LINE]', help='choose only among these conditions')
    parser.add_argument('test', nargs='+')
    options = parser.parse_args()
    if not Path('bascule.c').exists():
        parser.error('the tree must be built in its source folder')
    files = sorted({file for sources in AREAS for file in Path().glob(sources)})
    mutations = [mutation for file in files for mutation in mutations_of(file)
                 if not options.at or {str(file), f'{file}:{mutation.line}'} & set(options.at)]
    if not mutations:
        parser.error('there is no condition at that place')
    chosen = random.Random(options.seed).sample(mutations, min(options.count, len(mutations)))
    print(f'seed {options.seed}: {len(chosen)} of {len(mutations)} conditions')

    signal.signal(signal.SIGTERM, lambda *_: sys.exit(99))
    verdicts = []
    with tempfile.TemporaryDirectory(prefix='bascule-mutate.') as folder:
        Path(folder).chmod(0o755)  # some tests run as nobody
        copy = Copy(Path(folder, 'tree'), options.test)
        for mutation in chosen:
            verdict, detail = copy.judge(mutation)
            verdicts.append(verdict)
            print(f'{verdict:8}{mutation.file}:{mutation.line}: {detail}')
    print(', '.join(f'{verdicts.count(verdict)} {verdict}' for verdict in ('caught', 'missed', 'invalid')))
    return 'missed' in verdicts


if __name__ == '__main__':
    sys.exit(main())
