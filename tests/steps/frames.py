"""frames.py SENDER EXPECTED: broadcasts a frame as the guest of a tap, and prints the taps that get it.

Each is written PORT, or PORT.VLAN for a tagged frame. The frame is repeated for a while until the result is EXPECTED.
"""
import fcntl
import os
import select
import struct
import sys
import time
from pathlib import Path

TUNSETIFF, TAP_WITHOUT_HEADER = 0x400454ca, 0x1002
FORWARDING = '3\n'
NET = Path('/sys/class/net')


def attach(name):
    tap = os.open('/dev/net/tun', os.O_RDWR)
    fcntl.ioctl(tap, TUNSETIFF, struct.pack('16sH22x', name.encode(), TAP_WITHOUT_HEADER))
    return tap


def broadcast(taps, sender):
    port, _, vlan = sender.partition('.')
    payload, heard = os.urandom(1500), []
    tag = struct.pack('!HH', 0x8100, int(vlan)) if vlan else b''
    os.write(taps[port], bytes.fromhex('ffffffffffff 020000000001') + tag + b'\x88\xb5' + payload)
    while ready := select.select(taps.values(), [], [], 0.1)[0]:
        for name, tap in taps.items():
            if tap in ready and (frame := os.read(tap, 2000)).endswith(payload):
                kind, number = struct.unpack('!HH', frame[12:16])
                heard.append(f'{name}.{number}' if kind == 0x8100 else name)
    return ' '.join(sorted(heard))


def main(sender, expected):
    taps = {path.parent.name: attach(path.parent.name) for path in NET.glob('*/tun_flags')}
    heard, end = 'the ports are not forwarding', time.monotonic() + 20
    while heard != expected and time.monotonic() < end:
        if all(state.read_text() == FORWARDING for state in NET.glob('*/brport/state')):
            heard = broadcast(taps, sender)
        else:
            time.sleep(0.05)
    print(heard)


main(*sys.argv[1:])
