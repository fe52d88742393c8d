"""The parts of incremental backups that need no QEMU and no FUSE. incrementallive.py has the
others."""
import io
import json
import random
import tarfile
import time
import unittest
from array import array
from unittest import mock

from backupnode import FOLDER, ROOT, TOP, put, stand_in

import advice
import download
import node
import pieces
import repository
import stamps
from node import DAY, MIB, Failure, Record
from pieces import PIECE_BYTES

SAMPLE = (TOP / 'tests/steps/vmbackup-manifest-2.json').read_text()


class Stamps(unittest.TestCase):
    def test_extents(self):
        def dirty(*extents):
            return stamps.dirty_pieces(''.join(f'{at * MIB} {length * MIB} {state} text\n'
                                               for at, length, state in extents), 17 * MIB)

        self.assertEqual(dirty((0, 3, 0), (3, 2, 1), (5, 11, 0), (16, 1, 1)), {0, 1, 4})
        self.assertEqual(dirty((0, 4, 0), (4, 4, 1), (8, 9, 0)), {1})
        for extents in [], [(0, 16, 0)], [(0, 4, 0), (8, 13, 0)], [(0, 18, 0)]:
            self.assertRaisesRegex(Failure, 'covers', dirty, *extents)

    def test_every_piece_is_read_within_check_days(self):
        choices, began = random.Random(1), time.time()
        put(node.SETTINGS / 'settings', 'check_days = 28\n')
        for interval in 1, 7:
            table = array('q', [stamps.new_stamp()]) * 1000
            for day in range(interval, 90, interval):
                with mock.patch('time.time', return_value=began + day * DAY):
                    changed = set(choices.sample(range(1000), 20))
                    again, stamp = stamps.due_again(table, changed), stamps.new_stamp(max(table))
                self.assertLessEqual(len(again), 36 * interval)
                for index in *changed, *again:
                    table[index] = stamp
                self.assertLess(stamp - min(table), 28 * DAY * stamps.SECOND)

    def test_a_clock_that_goes_back(self):
        newest = stamps.new_stamp()
        with mock.patch('time.time', return_value=0):
            self.assertGreater(stamps.new_stamp(newest), newest)

    def test_a_short_table(self):
        table, path = stamps.Table('name', 9 * MIB, array('q', [10, 2, 3])), ROOT / 'table'
        table.save(path)
        self.assertEqual(stamps.Table.load(path), table)
        whole = path.read_bytes()
        for length in range(len(whole)):
            path.write_bytes(whole[:length])
            self.assertRaises(ValueError, stamps.Table.load, path)


class Restore(unittest.TestCase):
    PARTS = [bytes([number]) * length
             for number, length in enumerate([PIECE_BYTES, PIECE_BYTES, 700], 1)]

    def read(self, parts, cut=None, code=0):
        stream = io.BytesIO()
        with tarfile.open(fileobj=stream, mode='w', format=tarfile.PAX_FORMAT) as archive:
            for index, data in parts:
                member = tarfile.TarInfo(f'disk.img.pieces/{pieces.name_of(index)}')
                member.size, member.mtime = len(data), 0.5
                archive.addfile(member, io.BytesIO(data))
        (ROOT / 'dump').write_bytes(stream.getvalue()[:cut])
        stand_in('restic', f'case $* in *" /disk.img.pieces") cat {ROOT}/dump ;; esac; exit {code}')
        backup = repository.Backup('web', '20260401-020000', disks={'disk.img': 'snapshot'})
        job = node.Job('web', FOLDER, 'token')
        return b''.join(block
                        for reader in download.readers(backup, repository.parse_manifest(SAMPLE))
                        for block in reader.blocks(job))

    def test_version_2(self):
        first, second, last = enumerate(self.PARTS)
        self.assertTrue(self.read([first, second, last]) == b''.join(self.PARTS))
        for parts in [second, first, last], [first, last], [first, (1, b'short'),
                                                            last], [first, second, last, last]:
            self.assertRaisesRegex(Failure, 'missing or has a wrong size', self.read, parts)
        self.assertRaisesRegex(Failure, 'instead of', self.read, [first, second])
        self.assertRaisesRegex(Failure, 'instead of', self.read, [first, second, last], cut=5 * MIB)
        self.assertRaises(Failure, self.read, [first, second, last], code=1)

    def test_other_pieces_are_refused(self):
        self.assertRaises(Failure, repository.parse_manifest, SAMPLE.replace('4194304', '1024'))

    def test_only_pieces_need_version_2(self):
        self.assertEqual([repository.version_for(disks)
                          for disks in ([{}], [{}, *json.loads(SAMPLE)['disks']])], [1, 2])


class Forecast(unittest.TestCase):
    def test_on_a_large_site(self):
        put(node.SETTINGS / 'settings', 'at = 02:00\nincremental = yes\n')
        loads = [advice.Load('files', ROOT, 'a', 2048 << 30, 0),
                 advice.Load('web', ROOT, 'b', 4124 << 30, 0)]
        self.assertEqual(list(advice.nights(loads)), [('nights', '02:00', '03:39', '17:58')])
        loads[0].changes_seconds, loads[1].changes_seconds = 590, 1190
        self.assertEqual(list(advice.nights(loads)), [('nights', '02:00', '02:20', '17:58')])
        loads[0].is_running = False
        self.assertEqual(next(advice.nights(loads))[2], '07:18')

    def test_both_durations_are_kept(self):
        put(FOLDER / 'backup.last', '1 2 an error\n30\n')
        self.assertEqual(Record.load(FOLDER), Record(1, 2, 'an error', 30))
        Record(1, 2, '', 30, 4).save(FOLDER)
        self.assertEqual(Record.load(FOLDER), Record(1, 2, '', 30, 4))


unittest.main()
