"""Holds the unchanged program of vm/move or of a snapshot right before one of its calls.
A .pth file on the node imports this.

/run/hold-move has regular expressions, one on each line, for Python's audit events. Once they have matched in turn,
/run/move-held appears, and the program waits until that is deleted.
"""
import os
import re
import sys
import time

HELD = r'\S*/python/(move|main)\.py run |-B \S*/python/window\.py '


def hook(event, arguments):
    if patterns and patterns[0].search(f'{event} {arguments}'):
        del patterns[0]
        if not patterns:
            os.rename('/run/hold-move', '/run/move-held')
            while os.path.exists('/run/move-held'):
                time.sleep(0.2)


if re.match(HELD, ' '.join(sys.orig_argv[1:])) and os.path.exists('/run/hold-move'):
    with open('/run/hold-move') as file:
        patterns = [re.compile(line) for line in file.read().splitlines()]
    sys.addaudithook(hook)
