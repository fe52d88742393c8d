#!/usr/bin/python3 -IS
"""Written by bascule (service/install). Fences a node through its SBD devices, for the plugin external/sbd.

usage: bascule-fence-sbd reset|off|crashdump NODE 'DEVICE;...'

It succeeds only when msgwait has passed since a majority of the devices have returned the message. `sbd message`
cannot be used for that: it ignores a failed write, and counts from a write that is still waiting.
"""
import mmap
import os
import signal
import struct
import sys
import syslog
import time

COMMANDS = {"reset": 2, "off": 3, "crashdump": 5}
HEADER = struct.Struct(">8sBBxxI12xI")  # magic, version, slots, sector size, msgwait
NAME_MAX = 63


def sector_read(device: int, size: int, number: int) -> bytes:
    page = mmap.mmap(-1, size)  # direct I/O needs aligned memory
    if os.preadv(device, [page], size * number) != size:
        raise ValueError("short read")
    return page[:]


def sector_write(device: int, size: int, number: int, content: bytes) -> None:
    page = mmap.mmap(-1, size)
    page.write(content)
    if os.pwrite(device, page, size * number) != size:
        raise ValueError("short write")


def mailbox_find(device: int, size: int, slots: int, node: str) -> int:
    """After the header, each slot has a sector with its owner and one for a message."""
    for slot in range(slots):
        owner = sector_read(device, size, 1 + 2 * slot)
        if owner[0] and owner[1:1 + NAME_MAX].split(b"\0")[0].lower() == node.encode()[:NAME_MAX].lower():
            return 2 + 2 * slot
    raise ValueError(f"{node} has no slot")


def deliver(path: str, node: str, command: str, parent: int) -> int:
    """Returns the device's msgwait."""
    device = os.open(path, os.O_RDWR | os.O_SYNC | os.O_DIRECT)
    magic, version, slots, size, msgwait = HEADER.unpack_from(sector_read(device, 4096, 0))
    if (magic, version) != (b"SBD_SBD_", 2) or not 512 <= size <= 65536:
        raise ValueError("no SBD header")
    mailbox = mailbox_find(device, size, slots, node)
    message = (bytes([COMMANDS[command]]) + os.uname().nodename.lower().encode()[:NAME_MAX]).ljust(size, b"\0")
    # A device that returns after the end of this fencing must not reset a node that has rejoined.
    if os.getppid() != parent:
        raise ValueError("too late")
    sector_write(device, size, mailbox, message)
    if sector_read(device, size, mailbox) != message:
        raise ValueError("the message was not stored")
    return int(msgwait)


def messenger_start(path: str, node: str, command: str, reports: int) -> int:
    """A process that waits for a device cannot be ended, so it must not keep the output that the caller reads."""
    parent = os.getpid()
    child = os.fork()
    if child:
        return child
    try:
        nothing = os.open(os.devnull, os.O_RDWR)
        for stream in range(3):
            os.dup2(nothing, stream)
        try:
            report = f"written {deliver(path, node, command, parent)}"
        except (OSError, ValueError) as error:
            report = f"failed {path}: {getattr(error, 'strerror', None) or error}"
        os.write(reports, report.encode() + b"\n")
    finally:
        os._exit(0)


def tell(level: int, text: str) -> None:
    print(text, flush=True)
    syslog.syslog(level, text)


def fence(command: str, node: str, paths: list[str]) -> bool:
    """A device that does not answer is waited for only if it is needed. Pacemaker limits that wait."""
    needed = len(paths) // 2 + 1
    reader, writer = os.pipe()
    messengers = [messenger_start(path, node, command, writer) for path in paths]
    os.close(writer)
    waits: list[int] = []
    failures = 0
    try:
        for report in os.fdopen(reader, closefd=False):
            outcome, _, detail = report.strip().partition(" ")
            if outcome == "written":
                waits.append(int(detail))
            else:
                failures += 1
                tell(syslog.LOG_WARNING, f"{command} for {node} was not written to {detail}")
            if len(waits) == needed or failures > len(paths) - needed:
                break
        if len(waits) < needed:
            tell(syslog.LOG_ERR, f"{node} is not fenced: {needed} of {len(paths)} SBD devices must store the message")
            return False
        tell(syslog.LOG_NOTICE, f"{command} for {node} is on {needed} of {len(paths)} devices: waiting {max(waits)} s")
        time.sleep(max(waits))
        return True
    finally:
        for messenger in messengers:
            os.kill(messenger, signal.SIGKILL)


def main() -> int:
    if len(sys.argv) != 4 or sys.argv[1] not in COMMANDS or not sys.argv[2]:
        print("usage: bascule-fence-sbd reset|off|crashdump NODE 'DEVICE;...'", file=sys.stderr)
        return 2
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)  # an ended messenger keeps its process id
    syslog.openlog("bascule-fence-sbd", facility=syslog.LOG_DAEMON)
    paths = dict.fromkeys(sys.argv[3].replace(";", " ").split())
    return 0 if fence(sys.argv[1], sys.argv[2], list(paths)) else 1


if __name__ == "__main__":
    sys.exit(main())
