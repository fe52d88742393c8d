"""Written by bascule (service/install). The SCSI commands of a fencing by reservation (SPC-4), each on one path.

The block layer's own calls cannot read a reservation, and a process for each command would take longer than all the
rest of a fencing. A call waits for as long as its disk is away.
"""
import array
import fcntl
import os
import struct

SG_IO, SG_SCSI_RESET, DEVICE_RESET_ONLY = 0x2285, 0x2284, 0x101
HEADER = struct.Struct("iiBBHIPPPIIiPBBBBHHiII0P")  # struct sg_io_hdr
TO_DEVICE, FROM_DEVICE, TIMEOUT_MS, TRIES = -2, -3, 60000, 8
GOOD, CHECK_CONDITION, BUSY, CONFLICT, TASK_ABORTED = 0x00, 0x02, 0x08, 0x18, 0x40
ILLEGAL_REQUEST, UNIT_ATTENTION, ABORTED_COMMAND = 0x5, 0x6, 0xB
READ_KEYS, READ_RESERVATION = 0, 1
RESERVE, CLEAR, REGISTER = 1, 3, 6  # the last ignores an existing key
REGISTRANTS_ONLY = 5  # write exclusive


class Refusal(Exception):
    """`why` is a word for the steps: lib/reservation.sh."""

    def __init__(self, why: str, text: str) -> None:
        super().__init__(text)
        self.why = why


def control(path: str, request: int, argument: bytes) -> bytes:
    """udev examines a disk that was open for writing."""
    handle = os.open(path, os.O_RDONLY)
    try:
        return fcntl.ioctl(handle, request, argument)
    finally:
        os.close(handle)


def command(path: str, block: bytes, direction: int, content: bytes) -> bytes | None:
    """Returns the data, or None after a reservation conflict."""
    for _ in range(TRIES):
        data, cdb, sense = (array.array("B", one) for one in (content, block, bytes(32)))
        header = HEADER.pack(ord("S"), direction, len(cdb), len(sense), 0, len(data),
                             *(one.buffer_info()[0] for one in (data, cdb, sense)), TIMEOUT_MS, *[0] * 12)
        status, _, _, _, host, _, _ = HEADER.unpack(control(path, SG_IO, header))[13:20]
        key = (sense[1] if sense[0] & 0x7E == 0x72 else sense[2]) & 0xF if status == CHECK_CONDITION else 0
        if status == CONFLICT:
            return None
        if status == GOOD and not host:
            return data.tobytes()
        if key == ILLEGAL_REQUEST:
            raise Refusal("unsupported", f"{path} does not support the command {block[:2].hex(' ')}")
        # These follow a reset, or another node's change of the reservations.
        if status not in (BUSY, TASK_ABORTED) and key not in (UNIT_ATTENTION, ABORTED_COMMAND):
            break
    raise Refusal("silent", f"{path} has failed the command {block[:2].hex(' ')} ({status:#x}, {host:#x}, {key:#x})")


def ask(path: str, action: int) -> list[str]:
    data = command(path, struct.pack(">BB5xHx", 0x5E, action, 4096), FROM_DEVICE, bytes(4096))
    if data is None:
        raise Refusal("foreign", f"{path} has a reservation of SCSI-2")
    return ["0x" + data[at:at + 8].hex() for at in range(8, min(8 + int.from_bytes(data[4:8]), len(data)), 8)]


def change(path: str, action: int, key: str, durable: bool = False) -> bool:
    """False after a conflict. `durable` is APTPL."""
    keys = (0, int(key, 16)) if action == REGISTER else (int(key, 16), 0)
    block = struct.pack(">BBB2xIx", 0x5F, action, REGISTRANTS_ONLY if action == RESERVE else 0, 24)
    return command(path, block, TO_DEVICE, struct.pack(">QQ4xB3x", *keys, durable)) is not None


def keys(path: str) -> set[str]:
    return set(ask(path, READ_KEYS))


def holder(path: str) -> str:
    """The key that holds the reservation, or an empty text."""
    return "".join(ask(path, READ_RESERVATION)[:1])


def register(path: str, key: str, durable: bool = True) -> None:
    if not change(path, REGISTER, key, durable):
        raise Refusal("unsupported", f"{path} refuses a key")


def reset(path: str) -> None:
    """The target finishes or drops the writes that it has accepted for this LUN."""
    try:
        control(path, SG_SCSI_RESET, struct.pack("i", DEVICE_RESET_ONLY))
    except OSError as error:
        raise Refusal("no-reset", f"{path} refuses a reset: {error.strerror}") from error


def revision(path: str) -> str:
    """Of the firmware. The kernel keeps the one of its last scan."""
    data = command(path, struct.pack(">B2xHx", 0x12, 36), FROM_DEVICE, bytes(36)) or b""
    return "".join(char for char in data[32:36].decode("latin-1") if "!" <= char <= "~") or "-"
