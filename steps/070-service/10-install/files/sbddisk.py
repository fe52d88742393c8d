"""Written by bascule (service/install). The messages and records on SBD devices, and their majority.

After the header, each slot has a sector with its owner's name, and one for a message. sbd uses only the first 65 bytes
of the owner's sector, so the node's record stands behind them: docs/dev/node.md.
"""
import functools
import mmap
import os
import re
import select
import signal
import struct
import time
from collections.abc import Callable

SETTINGS = "/etc/default/sbd"
COMMANDS = {"test": 1, "reset": 2, "off": 3, "crashdump": 5}
HEADER = struct.Struct(">8sBBxxI12xI")  # magic, version, slots, sector size, msgwait
NAME_MAX = 63
RECORD, SIGN = slice(128, 192), slice(128, 136)
NO_RECORD, PAIRED, ALONE = "", "bascule 1 paired", "bascule 1 alone"
AT_ONCE = b"bascule at once"  # at the same place in a message: the LUNs are barred, so a sync would only hang


class Disk:
    def __init__(self, path: str, parent: int) -> None:
        self.path, self.parent = path, parent
        self.device = os.open(path, os.O_RDONLY | os.O_DIRECT)
        self.size = 4096
        magic, version, slots, size, msgwait = HEADER.unpack_from(self.read(0))
        if (magic, version) != (b"SBD_SBD_", 2) or not 512 <= size <= 65536:
            raise ValueError("no SBD header")
        self.slots, self.size, self.msgwait = int(slots), int(size), int(msgwait)

    @functools.cached_property
    def writer(self) -> int:
        """udev examines a disk that was open for writing, which takes time from a failover."""
        return os.open(self.path, os.O_WRONLY | os.O_SYNC | os.O_DIRECT)

    def read(self, number: int) -> bytes:
        page = mmap.mmap(-1, self.size)  # direct I/O needs aligned memory
        if os.preadv(self.device, [page], self.size * number) != self.size:
            raise ValueError("short read")
        return page[:]

    def write(self, number: int, content: bytes) -> None:
        writer = self.writer
        # A device that returns after the end of a fencing must not reset a node that has rejoined.
        if os.getppid() != self.parent:
            raise ValueError("too late")
        page = mmap.mmap(-1, self.size)
        page.write(content)
        if os.pwrite(writer, page, self.size * number) != self.size:
            raise ValueError("short write")

    def owner(self, node: str) -> int:
        """The number of the slot's first sector."""
        for number in range(1, 2 * self.slots, 2):
            sector = self.read(number)
            if sector[0] and sector[1:1 + NAME_MAX].split(b"\0")[0].lower() == node.encode()[:NAME_MAX].lower():
                return number
        raise ValueError(f"{node} has no slot")

    def message(self, node: str) -> int:
        """One of COMMANDS, or 0."""
        return self.read(self.owner(node) + 1)[0]

    def message_write(self, node: str, command: str, note: bytes = b"") -> None:
        sender = os.uname().nodename.lower().encode()[:NAME_MAX]
        self.write(self.owner(node) + 1, (bytes([COMMANDS[command]]) + sender).ljust(RECORD.start, b"\0") + note)

    def record(self, node: str) -> str:
        return self.read(self.owner(node))[RECORD].rstrip(b"\0").decode("latin-1")

    def record_write(self, node: str, record: str) -> None:
        if self.record(node) == record:
            return
        sector = bytearray(self.read(self.owner(node)))
        sector[RECORD] = record.encode().ljust(RECORD.stop - RECORD.start, b"\0")
        self.write(self.owner(node), bytes(sector))
        if self.record(node) != record:
            raise ValueError("the record was not stored")

    def sign_place(self, node: str) -> int:
        """The message of one of the last slots, which two nodes never need."""
        return 2 * self.slots + 1 - self.owner(node)

    def sign(self, node: str) -> int:
        """The time of the node's last sign of life, or 0."""
        return int.from_bytes(self.read(self.sign_place(node))[SIGN], "big")

    def sign_write(self, node: str) -> None:
        self.write(self.sign_place(node), bytes(SIGN.start) + int(time.time()).to_bytes(8, "big"))

    def runs_alone(self, node: str) -> bool:
        """So may a node with the record of a later release."""
        return self.record(node) not in (NO_RECORD, PAIRED)

    def admit(self, node: str) -> int:
        """Returns msgwait, if a message would fence the node."""
        if self.runs_alone(node):
            raise ValueError(f"{node} has recorded that it runs alone, and would not reset without its storage")
        return self.msgwait

    def deliver(self, node: str, command: str, note: bytes = b"") -> int:
        """A node that goes alone writes its record, and then reads its message. So one of the two notices the other."""
        self.message_write(node, command, note)
        if self.message(node) != COMMANDS[command]:
            raise ValueError("the message was not stored")
        return self.admit(node)


def paths_of(devices: str) -> list[str]:
    return list(dict.fromkeys(devices.replace(";", " ").split()))


def sbd_devices() -> list[str]:
    with open(SETTINGS) as file:
        return paths_of("".join(re.findall(r"""^SBD_DEVICE=["']?([^"'\n]*)""", file.read(), re.M)[-1:]))


def spawn(report: Callable[[], str]) -> tuple[int, int]:
    """Returns a new process and the pipe of its report. A process that waits for a device cannot be ended."""
    reader, writer = os.pipe()
    if not (child := os.fork()):
        try:
            # Whoever reads our output waits until all its writers have closed it.
            nothing = os.open(os.devnull, os.O_RDWR)
            for stream in range(3):
                os.dup2(nothing, stream)
            os.write(writer, report().encode())
        finally:
            os._exit(0)
    os.close(writer)
    return child, reader


class Round:
    """Runs a task on each device, in a process of its own.

    `busy` has the processes of earlier rounds by device. No device gets a second one.
    """

    def __init__(self, paths: list[str], task: Callable[[Disk], object], busy: dict[str, int] | None = None) -> None:
        self.paths = paths
        self.needed = len(paths) // 2 + 1
        self.answers: dict[str, str] = {}
        self.failures: dict[str, str] = {}
        self.busy = {} if busy is None else busy
        self.pipes: dict[int, str] = {}
        for path in paths:
            if path in self.busy and not os.waitpid(self.busy[path], os.WNOHANG)[0]:
                self.failures[path] = "it does not answer"
            else:
                self.start(path, task)

    def start(self, path: str, task: Callable[[Disk], object]) -> None:
        def report() -> str:
            try:
                return f"+{task(Disk(path, parent))}"
            except (OSError, ValueError) as error:
                return f"-{getattr(error, 'strerror', None) or error}"

        parent = os.getpid()
        self.busy[path], reader = spawn(report)
        self.pipes[reader] = path

    def is_decided(self) -> bool:
        return len(self.answers) >= self.needed or len(self.failures) > len(self.paths) - self.needed

    def wait(self, seconds: float | None = None, for_all: bool = False) -> bool:
        """True if the task has succeeded on a majority."""
        end = None if seconds is None else time.monotonic() + seconds
        while self.pipes and (for_all or not self.is_decided()):
            ready = select.select(list(self.pipes), [], [], None if end is None else max(0, end - time.monotonic()))[0]
            if not ready:
                break
            for reader in ready:
                report, path = os.read(reader, 4096).decode(), self.pipes.pop(reader)
                os.close(reader)
                os.waitpid(self.busy.pop(path), 0)
                (self.answers if report.startswith("+") else self.failures)[path] = report[1:]
        return len(self.answers) >= self.needed

    def __enter__(self) -> "Round":
        return self

    def __exit__(self, *_: object) -> None:
        for reader, path in self.pipes.items():
            os.close(reader)
            os.kill(self.busy[path], signal.SIGKILL)
