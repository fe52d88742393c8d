"""Stores a disk in pieces. restic skips those that have the same stamp in the previous backup."""
import contextlib
import subprocess
import tempfile
import time
from collections.abc import Callable

import access
import node
import outcome
import pieces
import repository
from node import MIB, RUN, Failure, Job, Record
from pieces import PIECE_BYTES, View
from repository import POLL_SECONDS, STALL_SECONDS, Backup, Manifest
from stamps import Tracker

# Why a whole disk was read, besides the reasons of stamps.py.
DAMAGED = 'the repository is damaged'
NO_VIEW = 'FUSE does not work on this node: {}'
NO_PARENT = 'the repository lacks the previous backup'
RETRY = 'the previous attempt did not finish'
ALL_DUE = 'every piece has changed, or was due to be read again'


def is_on() -> bool:
    choice = node.setting('incremental')
    return choice == 'yes' if choice else access.IN_PIECES.exists()


def report(job: Job, file: str, read_bytes: int, reason: str) -> None:
    """For the journal and the admin host."""
    reason = ' '.join(reason.split())
    print(f'{job.domain}: {read_bytes // MIB} MiB of {file} read{reason and f", because {reason}"}',
          flush=True)
    with (RUN / job.token / 'read').open('a') as rows:
        rows.write(f'read\t{file}\t{read_bytes}\t{reason or "-"}\n')


def follow(job: Job, tracker: Tracker, view: View, writer: subprocess.Popen[bytes],
           watch: Callable[[], None]) -> None:
    """Until restic has ended. Calls watch() at each poll."""
    before, moved_at = job.done_bytes, time.monotonic()
    expected_bytes, has_ended = max(tracker.renewed * PIECE_BYTES, 1), False
    while not has_ended:
        with contextlib.suppress(subprocess.TimeoutExpired):
            writer.wait(POLL_SECONDS)
            has_ended = True
        try:
            while view.poll(0):
                moved_at = time.monotonic()
        except Failure as error:
            raise Failure(f'{tracker.file} could not be read to its end. {error}') from None
        if time.monotonic() - moved_at > STALL_SECONDS:
            raise Failure(f'no data could be stored for {STALL_SECONDS} s', 'repository')
        watch()
        if view.read_bytes > expected_bytes:
            expected_bytes = tracker.size_bytes
        done_bytes = tracker.size_bytes * min(view.read_bytes, expected_bytes) // expected_bytes
        job.done_bytes = before + (tracker.size_bytes if has_ended else done_bytes)
        job.report_progress()


def store(job: Job, backup: Backup, tracker: Tracker, source: str,
          watch: Callable[[], None]) -> Manifest:
    """Returns restic's summary. NoView comes before anything is stored. Never repeat any other
    failure under the same id: restic may have left a snapshot that lacks pieces."""
    name, point = tracker.file + pieces.SUFFIX, pieces.point_of(job.domain)
    is_damaged = outcome.is_damaged()
    options = [word for word in backup.store_options('disk') if word != '--force' or is_damaged]
    with contextlib.ExitStack() as stack:
        output, errors = (stack.enter_context(tempfile.TemporaryFile('w+', dir=RUN))
                          for _ in range(2))
        with View(point, 'split', name, tracker.path, source) as view:
            writer = stack.enter_context(subprocess.Popen(
                repository.command(*options, name), cwd=point, stdin=subprocess.DEVNULL,
                stdout=output, stderr=errors))
            try:
                follow(job, tracker, view, writer, watch)
            finally:
                writer.kill()
        if writer.returncode:
            errors.seek(0)
            raise repository.failure(errors.read(MIB))
        output.seek(0)
        summary = repository.summary_of(output.read(), tracker.file, tracker.size_bytes)
    skipped = view.read_bytes < tracker.size_bytes
    unexpected = RETRY if Record.load(job.folder).error else NO_PARENT
    usual = ALL_DUE if tracker.renewed == pieces.count_of(tracker.size_bytes) else unexpected
    reason = tracker.reason or (DAMAGED if is_damaged else usual)
    report(job, tracker.file, view.read_bytes, '' if skipped else reason)
    return summary | {'layout': {'piece_bytes': PIECE_BYTES}, 'skipped': skipped}
