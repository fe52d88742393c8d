"""The runner of the named cases on made-up cases, and the real table against the sources and the manual."""
import os
import signal
import tempfile
import unittest
from pathlib import Path

import catalogue
import claims
import overdue
import results
from results import Row


class Runner(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file = self.folder / 'results.tsv'

    def run_due(self, commands, patterns=('*',), seconds=100000, jobs=1):
        return overdue.run_due(commands, patterns, seconds, 'now', self.file, self.folder, jobs)

    def test_order(self):
        rows = {'bed/a': Row('passed', 'c', '2001-02-01', '1'), 'bed/b': Row('passed', 'b', '2001-01-01', '9'),
                'bed/c': Row(), 'lab/d': Row('failed', 'c', '2001-02-01', '1'),
                'bed/e': Row('failed', 'now', '2001-03-01', '1')}
        self.assertEqual(overdue.due(rows, ['*'], 'now'), ['lab/d', 'bed/c', 'bed/b', 'bed/a'])
        self.assertEqual(overdue.due(rows, ['lab/*', 'bed/e'], 'now'), ['lab/d', 'bed/e'])

    def test_a_release_needs_a_pass_on_its_commit(self):
        rows = {'a': Row('passed', 'now'), 'b': Row('passed', 'old'), 'c': Row('failed', 'now'), 'd': Row(),
                'e': Row('passed', 'now+')}
        self.assertEqual(overdue.unproven(rows, rows, 'now'), list('bcde'))
        self.assertEqual(overdue.unproven(rows, rows, 'now+'), list('abcde'))

    def test_a_skip_is_no_result(self):
        self.run_due({'bed/a': 'true', 'bed/b': 'echo cause; false', 'bed/c': 'exit 77'})
        self.assertEqual([row[:2] for row in results.read(self.file).values()],
                         [('passed', 'now'), ('failed', 'now'), ('unknown', '-')])
        self.assertIn('cause', (self.folder / 'bed/b.log').read_text())

    def test_a_first_part_shares_only_a_success(self):
        for command, wanted in ('false', 'unknown'), ('true', 'passed'):
            self.run_due({'lab/add-vm': 'false', 'lab/remove': command}, ['lab/remove'])
            self.assertEqual(results.read(self.file)['lab/add-vm'].result, wanted)

    def test_a_long_case_waits(self):
        outcomes = self.run_due({'lab/a': 'true', 'model/b': 'true'}, seconds=1500)
        self.assertEqual((outcomes['waiting'], outcomes['passed']), (['lab/a'], ['model/b']))

    def test_side_by_side(self):
        os.mkfifo(fifo := self.folder / 'fifo')
        outcomes = self.run_due({'bed/a': f'timeout 60 cat {fifo}', 'model/b': f'timeout 60 cp /dev/null {fifo}',
                                 'lab/c': f'test "$(grep -c passed {self.file})" = 2'}, jobs=3)
        self.assertEqual(sorted(outcomes['passed']), ['bed/a', 'lab/c', 'model/b'])
        self.assertFalse(overdue.fit_together(['bed/a', 'lab/c'], 3))
        self.assertFalse(overdue.fit_together(['bed/a', 'model/b'], 1))

    def test_resume(self):
        signal.signal(signal.SIGUSR1, signal.default_int_handler)
        with self.assertRaises(KeyboardInterrupt):
            self.run_due({'bed/a': 'true', 'bed/b': f'kill -USR1 {os.getpid()}; exec sleep 600'})
        self.assertEqual(self.run_due({'bed/a': 'true', 'bed/b': 'true'})['passed'], ['bed/b'])


class Claims(unittest.TestCase):
    def test_each_cell_against_each_result(self):
        def accepted(cell, result):
            page = f'## What has run where\n| feature |\n|---|\n| move | no | {cell} | n/a | yes |\n'
            rows = {'bed/a': Row('passed'), 'bed/b': Row(result)}
            return not list(claims.contradictions(page, {'move': ('', 'a b', '')}, rows))

        cells = 'yes', 'partly', 'no', 'fails', 'mostly'
        for result, wanted in ('passed', ['yes', 'partly']), ('failed', ['fails']), ('unknown', ['partly', 'no']):
            self.assertEqual([cell for cell in cells if accepted(cell, result)], wanted)

    def test_a_claim_needs_a_case(self):
        for cell in 'yes', 'partly':
            self.assertEqual(claims.cell_objection(cell, [], {}), 'no case proves it')
            self.assertEqual(claims.cell_objection(cell, ['bed/a'], {'bed/a': Row('unknown')}), 'no case proves it')
        self.assertEqual(claims.cell_objection('no', ['bed/a'], {}), 'there is no case bed/a')


class Table(unittest.TestCase):
    def test_one_row_for_each_case(self):
        self.assertEqual(set(results.read()), set(catalogue.commands()), 'run "make check-overdue MINUTES=0"')
        self.assertLessEqual(set(catalogue.RELEASE), set(catalogue.commands()))

    def test_manual(self):
        page = claims.PAGE.read_text()
        self.assertEqual(len(claims.table_rows(page)), len(claims.EVIDENCE))
        found = list(claims.contradictions(page, claims.EVIDENCE, results.read()))
        self.assertFalse(found, '\n'.join(found))


if __name__ == '__main__':
    unittest.main()
