"""prompts.py TEXT=ANSWER,... PROGRAM ARG...: runs it on a terminal, and answers the prompt after each text.

Each answer takes $THINKING_SECONDS.
"""
import contextlib
import os
import pty
import sys
import time


def more():
    text = os.read(terminal, 4096).decode(errors='replace')
    print(text, end='', flush=True)
    return text


pid, terminal = pty.fork()
if not pid:
    os.execv(sys.argv[2], sys.argv[2:])
for awaited, answer in (pair.split('=') for pair in sys.argv[1].split(',')):
    seen = ''
    while awaited not in seen or not seen.endswith(' '):
        seen += more()
    time.sleep(int(os.environ.get('THINKING_SECONDS', 0)))
    os.write(terminal, f'{answer}\n'.encode())
with contextlib.suppress(OSError):
    while more():
        pass
sys.exit(os.waitstatus_to_exitcode(os.wait()[1]))
