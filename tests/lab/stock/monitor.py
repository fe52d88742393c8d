#!/usr/bin/env python3
"""monitor.py SOCKET COMMAND: runs a command of QEMU's monitor, which answers only if it fails."""
import json
import socket
import sys

with socket.socket(socket.AF_UNIX) as qemu:
    qemu.connect(sys.argv[1])
    answers = (line for line in map(json.loads, qemu.makefile()) if {'return', 'error'} & set(line))
    for command, arguments in (('qmp_capabilities', {}),
                               ('human-monitor-command', {'command-line': sys.argv[2]})):
        qemu.sendall(json.dumps({'execute': command, 'arguments': arguments}).encode())
        answer = next(answers)
        if complaint := answer.get('error') or answer['return']:
            sys.exit(f'{sys.argv[1]}: {complaint}')
